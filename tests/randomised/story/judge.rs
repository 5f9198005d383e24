//! Judges each message of the story, by its name, its arguments and the English words of its reason.

mod elections;
mod logs;
mod moves;
mod requests;
mod states;

use std::collections::BTreeSet;
use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::i18n::{LocalizedText, LocalizedTextArgument};
use wavetank::kv::{KvCommand, KvOutput, Op};
use wavetank::raft::quorum::is_quorum;
use wavetank::raft::{
    ConfigChange, Index, MessageBody, Node, Payload, ReadMode, Role, RoleName, Rule, ServerId, ServerSet,
    Term,
};
use wavetank::sim::{
    Action, ClientId, DropReason, Endpoint, Event, EventKind, PacketContent, RequestOutcome, Server,
    ServerImplementationKind, ServerSummary,
};
use wavetank::story::Round;
use wavetank::timeline::Run;
use wavetank::why_questions::RunHeadline;

pub fn servers_in(text: &str) -> Vec<ServerId> {
    text.split(|it: char| !it.is_ascii_alphanumeric())
        .filter(|it| it.starts_with('S'))
        .filter_map(|it| it.parse().ok())
        .collect()
}

/// Returns the first index at which a step has replaced or added an entry.
pub fn first_change(before: &Node, after: &Node) -> u64 {
    let from = before.log().first_index().max(after.log().first_index()).0;
    (from..)
        .find(|it| before.log().get(Index(*it)).is_none_or(|old| Some(old) != after.log().get(Index(*it))))
        .unwrap()
}

/// Whether `text` names these entries of a log, by their indexes or by what they hold.
fn names(text: &str, node: &Node, from: u64, to: u64) -> bool {
    let holds = |index| match node.log().get(Index(index)).map(|entry| &entry.payload) {
        Some(Payload::Noop) => text.contains("no-op"),
        Some(Payload::Configuration(_)) => {
            ["configuration", "addition", "motion of", "removal"].iter().any(|it| text.contains(it))
        }
        Some(Payload::Command(bytes)) => match KvCommand::decode(bytes).unwrap().op {
            Op::Register { .. } => text.contains("session"),
            op => text.contains(&String::from_iter(op.as_typed().chars().take(40))),
        },
        // A snapshot has taken its place.
        None => index < node.log().first_index().0,
    };
    let range = if from == to { format!("entry {from}") } else { format!("entries {from}–{to}") };
    from <= to && (text.replace(',', "").contains(&range) || (from..=to).all(holds))
}

/// Whether `holds` stays true of a server for a second, or until a schedule acts.
fn stays(run: &Run, id: ServerId, holds: impl Fn(&Node) -> bool) -> bool {
    let mut copy = run.clone();
    while copy.world().now_us() < run.world().now_us() + 1_000_000 && copy.step().is_some() {
        if matches!(copy.events().back().unwrap().what, EventKind::Acted { .. }) {
            break;
        }
        if !holds(&copy.world().server(id).unwrap().node) {
            return false;
        }
    }
    true
}

/// Judges the sentences of a caption that belong to no round. Returns the name of one that is untrue.
pub fn check_caption(
    told: &RunHeadline,
    run: &Run,
    judged: &mut BTreeSet<&'static str>,
) -> Result<(), &'static str> {
    let world = run.world();
    for text in [&told.text, &told.detail] {
        let (name, holds) = if text.starts_with("Nothing has changed") {
            let mut changes = run.events().iter().rev().take(1000).filter_map(|it| it.change.as_ref());
            let state = |it: &ServerSummary| (it.up, it.role == RoleName::Leader, it.last_index, it.commit);
            ("story-idle", changes.all(|it| state(&it.before) == state(&it.after)))
        } else if text.contains("disk is slow") {
            let write = &world.server(servers_in(text)[0]).unwrap().disk.queue[0];
            let is_slow = 2 * (write.done_us - write.from_us) >= world.options().raft.election.min_us;
            ("story-slow-disk", is_slow && world.leaders().is_empty())
        } else {
            continue;
        };
        judged.insert(name);
        holds.then_some(()).ok_or(name)?;
    }
    Ok(())
}

/// Whether every message from one server to another is lost.
fn loses_all(run: &Run, from: ServerId, to: ServerId) -> bool {
    from != to
        && run.world().network().link(Endpoint::Server(from), Endpoint::Server(to)).loss_ppm == 1_000_000
}

/// Returns the sender of the message that arrives in this event, if it is down by now.
fn find_crashed_sender(event: &Event, run: &Run) -> Option<ServerId> {
    let EventKind::Delivered { message, .. } = event.what else { return None };
    message.from.server().filter(|id| !run.world().server(*id).unwrap().up)
}

/// Judges an event's own sentence, told or not, if its message comes from a server that is down.
pub fn check_event(event: &Event, run: &Run) -> Result<(), String> {
    let Some(sender) = find_crashed_sender(event, run) else { return Ok(()) };
    let text = sentence(event, EventDescriptionContext::of(run)).text.to_string();
    let speaks = text.split(". ").filter_map(|it| it.strip_prefix(&format!("{sender} "))).any(|rest| {
        let verb = rest.split(' ').next().unwrap();
        verb.ends_with('s') && !["is", "has", "was"].contains(&verb) || rest.starts_with("has opened")
    });
    if speaks { Err(format!("a crashed server speaks: {text}")) } else { Ok(()) }
}

/// A message, with its arguments as English text.
#[derive(Clone, Copy)]
struct Said<'a>(&'a LocalizedText);

impl Said<'_> {
    fn text(self, name: &str) -> String {
        self.0
            .args()
            .iter()
            .find(|it| it.0 == name)
            .unwrap_or_else(|| panic!("{name} in {:?}", self.0))
            .1
            .to_string()
    }

    fn servers(self, name: &str) -> ServerSet {
        servers_in(&self.text(name)).into_iter().collect()
    }

    fn server(self, name: &str) -> ServerId {
        servers_in(&self.text(name))[0]
    }

    fn number(self, name: &str) -> u64 {
        self.text(name).replace(',', "").parse().unwrap()
    }

    fn has(self, words: &str) -> bool {
        self.0.to_string().contains(words)
    }

    /// Returns the verdict on the first of these phrases that the message has, or `None` if it has none.
    fn reason(self, verdicts: &[(&str, bool)]) -> Option<bool> {
        verdicts.iter().find(|(words, _)| self.has(words)).map(|(_, holds)| *holds)
    }
}

/// A run just after the last event of a round, and the nodes as they were before that event.
pub struct Judge<'a> {
    pub run: &'a Run,
    pub round: &'a Round,
    pub before: &'a [Node],
    /// In a round of a script, its first event, and the server that the line begins with.
    pub in_move: Option<(u64, Option<ServerId>)>,
}

impl Judge<'_> {
    /// Judges a message and the story's messages within it. Returns the name of one that is untrue.
    pub fn check(
        &self,
        message: &LocalizedText,
        judged: &mut BTreeSet<&'static str>,
    ) -> Result<(), &'static str> {
        let judges = [
            Self::giving_up,
            Self::shortfall,
            Self::wipe,
            Self::election,
            Self::log,
            Self::client,
            Self::action,
            Self::condition,
            Self::outcome,
            Self::open_issue,
        ];
        let holds = judges.iter().find_map(|judge| judge(self, Said(message)));
        judged.insert(message.name());
        if !holds.ok_or("a sentence that cannot be judged")? {
            return Err(message.name());
        }
        message.args().iter().try_for_each(|(_, argument)| self.check_argument(argument, judged))
    }

    /// Returns what the whole text of the round should have said, but doesn't.
    pub fn find_omission(&self, text: &str) -> Option<&'static str> {
        let event = self.round.last();
        let world = self.run.world();
        let is_built_in = event.source == ServerImplementationKind::BuiltIn;
        if is_built_in && text.contains("succeeded") && find_crashed_sender(event, self.run).is_some() {
            return (!text.contains("before it crashed")).then_some("the sender's crash");
        }

        let is_stalled = |it: &Server| !it.disk.lies && it.disk.stalls_until_us > world.now_us();
        let has_added = text.contains(" add ") || text.contains(" adds ");
        if has_added && event.waiting > 0 && event.server.is_some_and(|id| is_stalled(self.server(id))) {
            return (!text.contains("slow disk")).then_some("the stalled disk");
        }

        // Only the general remark follows the headline, although the cluster is plainly stuck.
        let is_unexplained = text.contains("the outcome is unknown. Without an answer");
        let can_commit = |leader: &Server| {
            let is_saving =
                |id: &ServerId| self.node(*id).durable_index() < self.node(*id).log().last_index();
            let reached = self.reached(leader.node.id());
            let stuck = reached.iter().filter(|id| is_stalled(self.server(*id)) && is_saving(id));
            let stuck = stuck.filter(|id| {
                let node = self.node(*id);
                node.term() == leader.node.term()
                    && node.durable_index() == leader.node.commit()
                    && leader.node.commit() < leader.node.log().last_index()
            });
            leader.node.is_leader() && is_quorum(leader.node.configuration(), reached.minus(stuck.collect()))
        };
        (is_unexplained && !self.running().any(can_commit)).then_some("the reason for giving up")
    }

    fn check_argument(
        &self,
        argument: &LocalizedTextArgument,
        judged: &mut BTreeSet<&'static str>,
    ) -> Result<(), &'static str> {
        match argument {
            LocalizedTextArgument::Said(inner) if inner.name().starts_with("story-") => {
                self.check(inner, judged)
            }
            LocalizedTextArgument::All(all) => all.iter().try_for_each(|it| self.check_argument(it, judged)),
            _ => Ok(()),
        }
    }

    fn server(&self, id: ServerId) -> &Server {
        self.run.world().server(id).unwrap()
    }

    fn node(&self, id: ServerId) -> &Node {
        &self.server(id).node
    }

    fn running(&self) -> impl Iterator<Item = &Server> {
        self.run.world().servers().iter().filter(|it| it.is_active())
    }

    fn reached(&self, id: ServerId) -> ServerSet {
        let ids = self.running().map(|it| it.node.id());
        ids.filter(|other| self.is_open(id, *other) && self.is_open(*other, id)).collect()
    }

    fn is_open(&self, from: ServerId, to: ServerId) -> bool {
        !self.run.world().network().cuts()[from.slot()].contains(to) && !loses_all(self.run, from, to)
    }

    /// Whether no link between two servers carries any message.
    fn is_all_lost(&self) -> bool {
        let ids = || self.run.world().ids();
        ids().all(|from| ids().all(|to| from == to || loses_all(self.run, from, to)))
    }

    fn has_majority(&self, id: ServerId) -> bool {
        is_quorum(self.node(id).configuration(), self.reached(id))
    }

    fn actors(&self) -> ServerSet {
        self.round.events().iter().filter_map(|it| it.server).collect()
    }

    /// The node that has taken the last step, before and after it.
    fn step(&self) -> Option<(&Node, &Node)> {
        let id = self.round.last().server?;
        Some((self.before.get(id.slot())?, self.node(id)))
    }

    fn body(&self) -> Option<&MessageBody> {
        let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &self.round.last().what
        else {
            return None;
        };
        Some(&message.body)
    }

    /// Whether nobody wins a term, although messages can get through.
    fn is_split(&self, term: Term) -> bool {
        !self.is_all_lost()
            && self.run.checker().leader_of(term).is_none()
            && self
                .run
                .world()
                .ids()
                .all(|id| stays(self.run, id, |later| later.term() != term || !later.is_leader()))
    }
}
