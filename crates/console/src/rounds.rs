//! Rounds: whole elections and replications, as people tell them. Each expands into the actions of manual mode.
//!
//! **A round changes the term, vote and log of only the servers that it names.** It loses the requests to all others,
//! and crosses no cut link. A refusal by Raft is its outcome, and only an impossible line is an error.
//! A round only chooses which messages arrive: the narrator tells what the servers did.

mod election;
mod replication;
mod retry;
mod stage;

pub use stage::MessageKind;

use super::executor::ConsoleActionExecutor;
use super::output::{ConsoleOutput, describe_refusal, error};
use super::server_ref::{Resolver, ServerRef};
use replication::Replication;
use stage::{Stage, raft_message};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_explain::story::{Aim, MoveStory};
use wavetank_raft::{Index, MAX_SERVERS, MessageBody, ServerId, ServerSet};
use wavetank_sim::{Action, ClientId, Endpoint, Packet};
use wavetank_timeline::{Run, RunTimestamp};

/// A command that delivers or drops messages while time is stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RoundCommand {
    /// Without `voters`, all are asked.
    Elect {
        /// The server that times out.
        candidate: ServerRef,
        /// The servers that get its request.
        voters: Option<Vec<ServerRef>>,
    },
    /// The fields are those of a `Replication`, before the servers' names are resolved.
    Replicate {
        /// The server that sends.
        leader: ServerRef,
        /// The servers that get its entries.
        followers: Option<Vec<ServerRef>>,
        /// The last entry that is sent.
        up_to: Option<Index>,
        /// Whether each follower's last reply is left waiting.
        is_unanswered: bool,
        /// Whether the answers to clients are lost.
        is_unconfirmed: bool,
    },
    /// Delivers the oldest message of a kind.
    Deliver {
        /// The sender.
        from: ServerRef,
        /// The receiver.
        to: ServerRef,
        /// The kind of message.
        kind: MessageKind,
    },
    /// Drops every message in flight.
    DropAll,
    /// Makes a waiting client send its request again.
    Retry(ClientId),
}

impl RoundCommand {
    /// Whether the round needs manual mode, in which the messages wait for it.
    pub fn stops_time(&self) -> bool {
        *self != RoundCommand::DropAll
    }

    pub(super) fn execute(&self, executor: &mut ConsoleActionExecutor) -> Vec<ConsoleOutput> {
        let was_running = !executor.run.run().world().is_manual();
        let since = executor.run.run().world().events();
        let mut sentences = match self.play(&mut Stage(executor)) {
            Ok(aim) => MoveStory::tell(executor.run.run(), since, aim).sentences,
            Err(why) => return vec![error(why)],
        };
        if was_running && self.stops_time() {
            sentences.push(say!("round-time-stopped").into());
        }
        sentences.iter().map(|it| ConsoleOutput::Text(format!("{it}{}", say!("full-stop")))).collect()
    }

    /// Plays the round in a script, and returns what it has tried to do.
    pub fn play_on(&self, run: &mut Run) -> Result<Aim, LocalizedText> {
        self.play(&mut Stage(&mut unobserved(run, &mut |_, _| ())))
    }

    fn play(&self, stage: &mut Stage) -> Result<Aim, LocalizedText> {
        let names = Resolver::of(stage.world());
        let resolve =
            |servers: &Option<Vec<ServerRef>>| servers.as_deref().map(|it| names.all(it)).transpose();
        match *self {
            RoundCommand::Elect { candidate, ref voters } => {
                election::elect(stage, names.one(candidate)?, resolve(voters)?)
            }
            RoundCommand::Replicate { leader, ref followers, up_to, is_unanswered, is_unconfirmed } => {
                let leader = names.one(leader)?;
                Replication { leader, followers: resolve(followers)?, up_to, is_unanswered, is_unconfirmed }
                    .play(stage)
            }
            RoundCommand::Retry(client) => retry::retry(stage, client),
            RoundCommand::Deliver { from, to, kind } => {
                let (from, to) = names.two(from, to)?;
                deliver(stage, from, to, kind)
            }
            RoundCommand::DropAll => {
                stage.drop_where(|_| true);
                Ok(Aim::Messages)
            }
        }
    }
}

/// Lets the clients' requests and answers arrive, which would otherwise wait for ever while time is stopped.
pub fn serve_clients(run: &mut Run) {
    Stage(&mut unobserved(run, &mut |_, _| ())).serve_clients(ServerSet::first(MAX_SERVERS));
}

fn unobserved<'a>(
    run: &'a mut Run,
    ignore: &'a mut dyn FnMut(RunTimestamp, &Action),
) -> ConsoleActionExecutor<'a> {
    ConsoleActionExecutor { run, before_action: ignore, updates_links: false }
}

fn deliver(stage: &mut Stage, from: ServerId, to: ServerId, kind: MessageKind) -> Result<Aim, LocalizedText> {
    let message = stage
        .waiting(from, to)
        .find(|packet| MessageKind::of(packet) == Some(kind))
        .ok_or_else(|| describe_missing(stage, from, to, kind))?
        .name;
    if stage.is_cut(from, to) {
        return Err(say!("round-link-cut", from, to));
    }
    stage.world().check(&Action::Deliver { message }).map_err(|why| describe_refusal(&why))?;

    stage.stop_time();
    stage.deliver(message);
    Ok(Aim::Messages)
}

/// Says that no message of a kind waits on a link, and which commands move those that do.
fn describe_missing(stage: &Stage, from: ServerId, to: ServerId, kind: MessageKind) -> LocalizedText {
    let mut waiting = Vec::new();
    for packet in stage.world().network().between(Endpoint::Server(from), Endpoint::Server(to)) {
        let command = match MessageKind::of(packet) {
            _ if packet.held => format!("release {from} {to}"),
            Some(kind) => format!("deliver {from} {to} {}", kind.name()),
            None => format!("deliver {from} {to}"),
        };
        let message = say!("round-waiting", name = name_message(packet), is_held = packet.held, command);
        if !waiting.contains(&message) {
            waiting.push(message);
        }
    }
    match waiting.is_empty() {
        true => say!("round-no-message", kind = kind.name(), from, to),
        false => say!("round-other-messages", kind = kind.name(), from, to, waiting = all(waiting)),
    }
}

fn name_message(packet: &Packet) -> &'static str {
    match (MessageKind::of(packet), raft_message(packet).map(|message| &message.body)) {
        (_, Some(MessageBody::RequestVoteReply { .. } | MessageBody::PreVoteReply { .. })) => "vote-reply",
        (Some(kind), _) => kind.name(),
        (None, _) => "other",
    }
}
