//! Replays the steps of a search in the simulator's manual mode, where they lead to the same states.

use super::model;
use super::model_server::{disk_matters, unique_command, waits_for_own_disk};
use super::step::{RpcToSend, SearchStep, SearchStepGranularity};
use wavetank_base::i18n::say;
use wavetank_raft::{Message, MessageBody, Options, Rules, ServerId, Timer, TimerRange};
use wavetank_sim::{Action, ActionRefusal, Endpoint, PacketContent, PacketName, Server, Setup, SimOptions};
use wavetank_timeline::{RecordingError, Run};

/// Returns the simulator's options that match the searched model.
fn model_sim_options() -> SimOptions {
    let options = model::options();
    SimOptions {
        raft: Options {
            election: options.election,
            heartbeat_us: options.heartbeat_us,
            noop: options.noop,
            backtracking: options.backtracking,
            max_entries: options.max_entries,
            ..Options::default()
        },
        fsync: TimerRange { min_us: 0, max_us: 0 },
        ..SimOptions::default()
    }
}

/// Returns the run of a new cluster in manual mode, with the options of the searched model.
///
/// # Errors
/// When `servers` is not a valid cluster size.
pub fn new_manual_run(servers: u8, rules: Rules) -> Result<Run, RecordingError> {
    let setup = Setup { rules_off: rules, options: model_sim_options(), ..Setup::new(servers, 1) };
    let mut run = Run::new(&setup)?;
    // A new run never refuses this action.
    let _ = run.act(Action::Manual { on: true });
    Ok(run)
}

/// Returns a copy of `run` from which a search can start: the clock is stopped, all writes are complete,
/// messages in flight are dropped, all links work, and the options are those of the searched model.
///
/// # Errors
/// If the run is restricted to the paper's features, or its servers run other code than ours.
pub fn bring_to_rest(run: &Run) -> Result<Run, String> {
    run.world().check_own_code()?;
    if run.world().options().paper {
        return Err(say!("goal-not-from-paper").into());
    }

    let mut replayer = SearchStepReplayer {
        run: run.clone(),
        held: Vec::new(),
        granularity: SearchStepGranularity::Gesture,
    };
    // An action that would change nothing is refused, so refusals are ignored here.
    let _ = replayer.run.act(Action::Manual { on: true });
    while replayer.run.step().is_some() {}
    let _ = replayer.run.act(Action::SetOptions { options: model_sim_options().into() });
    for server in replayer.run.world().ids() {
        let _ = replayer.run.act(Action::Resume { server });
    }
    while replayer.run.step().is_some() {}

    let _ = replayer.run.act(Action::Heal);
    let plain = model_sim_options().link;
    let world = replayer.run.world();
    let ways = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    let is_other =
        |&(from, to): &_| world.network().link(Endpoint::Server(from), Endpoint::Server(to)) != plain;
    let others: Vec<(ServerId, ServerId)> = ways.filter(is_other).collect();
    for (from, to) in others {
        let _ = replayer.run.act(Action::SetLink { from: Some(from), to: Some(to), link: plain });
    }

    let _ = replayer.drop_unheld_messages();
    Ok(replayer.run)
}

/// Replays steps on a run at rest ([`new_manual_run`], [`bring_to_rest`]), and calls `then` after each.
///
/// # Errors
/// If a step is not possible, which means that no search from this run has found it.
pub fn replay(
    run: Run,
    granularity: SearchStepGranularity,
    steps: &[SearchStep],
    mut then: impl FnMut(&Run),
) -> Result<Run, SearchStepReplayError> {
    let mut replayer = SearchStepReplayer { run, held: Vec::new(), granularity };
    for step in steps {
        replayer.replay_step(step)?;
        replayer.drop_unheld_messages()?;
        then(&replayer.run);
    }
    Ok(replayer.run)
}

/// Why a step of a search could not be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchStepReplayError {
    /// The world refused an action.
    Refused(ActionRefusal),
    /// A message that the step needs is not in flight.
    NothingThere,
}

impl std::fmt::Display for SearchStepReplayError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            SearchStepReplayError::Refused(why) => why.fmt(f),
            SearchStepReplayError::NothingThere => say!("goal-no-such-message").fmt(f),
        }
    }
}

impl std::error::Error for SearchStepReplayError {}

/// Translates the steps of a search into actions on a run, and tracks the held messages.
struct SearchStepReplayer {
    run: Run,
    held: Vec<PacketName>,
    granularity: SearchStepGranularity,
}

impl SearchStepReplayer {
    fn act(&mut self, action: Action) -> Result<(), SearchStepReplayError> {
        self.run.act(action).map_err(SearchStepReplayError::Refused)?;
        self.finish_writes()
    }

    /// Completes exactly the disk writes that the model completes ([`crate::ModelServer::step`]). Other servers with
    /// pending writes are paused meanwhile, which stops their disks.
    fn finish_writes(&mut self) -> Result<(), SearchStepReplayError> {
        loop {
            let rules = self.run.world().rules();
            let servers = self.run.world().servers();
            let Some(next) = servers.iter().position(|server| finishes_write(server, rules)) else {
                return Ok(());
            };

            let writes = |server: &&Server| server.is_active() && !server.disk.queue.is_empty();
            let before: Vec<ServerId> = servers[..next].iter().filter(writes).map(|s| s.node.id()).collect();
            for &server in &before {
                self.run.act(Action::Pause { server }).map_err(SearchStepReplayError::Refused)?;
            }
            self.run.step();
            for &server in &before {
                self.run.act(Action::Resume { server }).map_err(SearchStepReplayError::Refused)?;
            }
        }
    }

    fn replay_step(&mut self, step: &SearchStep) -> Result<(), SearchStepReplayError> {
        match step {
            SearchStep::Timeout(server) => self.act(Action::Fire { server: *server, timer: Timer::Election }),
            SearchStep::Beat(server) => self.act(Action::Fire { server: *server, timer: Timer::Heartbeat }),
            SearchStep::Request(server, which) => {
                let node = &self.run.world().servers()[server.slot()].node;
                let op = unique_command(node.term(), node.log().last_index().next(), *which);
                self.act(Action::Propose { server: *server, op })
            }
            SearchStep::Restart(server) => {
                let server = *server;
                if self.run.world().server(server).is_some_and(|server| server.up) {
                    self.act(Action::Crash { server })?;
                }
                self.act(Action::Restart { server })
            }
            SearchStep::Rpc(ask) => {
                let request = self.send_request(*ask)?;
                self.deliver_with_reply(request)
            }
            SearchStep::Send(ask) => self.send_request(*ask).map(|_| ()),
            SearchStep::HoldRequest(ask) => {
                let request = self.send_request(*ask)?;
                self.hold(request)
            }
            SearchStep::HoldReply(ask) => {
                let request = self.send_request(*ask)?;
                match self.deliver(request)? {
                    Some(reply) => self.hold(reply),
                    None => Ok(()),
                }
            }
            SearchStep::Release(message) => {
                let held = self.find_in_flight(message)?;
                self.held.retain(|&name| name != held);
                self.deliver_with_reply(held)
            }
            SearchStep::Mislead(leader, follower, next) => {
                self.act(Action::Mislead { leader: *leader, follower: *follower, next: *next })
            }
            SearchStep::Deliver(Message {
                from,
                to,
                body: MessageBody::AppendEntries { entries, .. },
                ..
            }) if self.granularity == SearchStepGranularity::Gesture => {
                let usual = self.run.world().options().clone();
                let smaller = SimOptions {
                    raft: Options { max_entries: entries.len() as u32, ..usual.raft },
                    ..usual.clone()
                };
                self.act(Action::SetOptions { options: smaller.into() })?;
                let message = self.send_request(RpcToSend::all(*from, *to))?;
                self.act(Action::SetOptions { options: usual.into() })?;
                self.act(Action::Deliver { message })
            }
            SearchStep::Deliver(message) => {
                let message = self.find_in_flight(message)?;
                self.act(Action::Deliver { message })
            }
            SearchStep::Drop(message) => {
                let message = self.find_in_flight(message)?;
                self.act(Action::Drop { message })
            }
        }
    }

    /// Finds a message in flight by its content. If several are equal, returns the oldest.
    fn find_in_flight(&self, message: &Message) -> Result<PacketName, SearchStepReplayError> {
        let packets = self.run.world().network().packets();
        let same =
            packets.filter(|packet| matches!(&packet.content, PacketContent::Raft(it) if it == message));
        let names = same.map(|packet| packet.name).filter(|name| self.may_arrive(name));
        names.min_by_key(|name| (name.sent_us, name.k)).ok_or(SearchStepReplayError::NothingThere)
    }

    fn may_arrive(&self, name: &PacketName) -> bool {
        self.granularity == SearchStepGranularity::Message || self.held.contains(name)
    }

    /// Sends an RPC, and returns the name of its packet.
    fn send_request(&mut self, ask: RpcToSend) -> Result<PacketName, SearchStepReplayError> {
        let RpcToSend { from, to, heartbeat } = ask;
        let events = self.run.world().events();
        self.act(Action::Send { from, to, empty: heartbeat })?;

        let new = self.run.events().iter().filter(|event| event.id.0 >= events);
        let mut sent = new.flat_map(|event| event.sent.iter().copied());
        let way = (Endpoint::Server(from), Endpoint::Server(to));
        sent.find(|name| (name.from, name.to) == way).ok_or(SearchStepReplayError::NothingThere)
    }

    /// Delivers a message, and then its reply if there is one.
    fn deliver_with_reply(&mut self, message: PacketName) -> Result<(), SearchStepReplayError> {
        match self.deliver(message)? {
            Some(reply) => self.act(Action::Deliver { message: reply }),
            None => Ok(()),
        }
    }

    /// Delivers a message, and returns the name of its reply if there is one.
    fn deliver(&mut self, message: PacketName) -> Result<Option<PacketName>, SearchStepReplayError> {
        let from = self.run.world().events();
        self.act(Action::Deliver { message })?;

        let network = self.run.world().network();
        let is_reply = |name: &PacketName| {
            let content = network.packet(*name).map(|packet| &packet.content);
            matches!(content, Some(PacketContent::Raft(reply)) if !reply.is_request())
        };
        let new = self.run.events().iter().filter(|event| event.id.0 >= from);
        let mut sent = new.flat_map(|event| event.sent.iter().copied());
        Ok(sent.find(|name| (name.from, name.to) == (message.to, message.from) && is_reply(name)))
    }

    fn hold(&mut self, message: PacketName) -> Result<(), SearchStepReplayError> {
        self.held.push(message);
        self.act(Action::Hold { message })
    }

    /// Drops the messages that servers sent on their own. Does nothing if each message is a step.
    fn drop_unheld_messages(&mut self) -> Result<(), SearchStepReplayError> {
        if self.granularity == SearchStepGranularity::Message {
            return Ok(());
        }

        let packets = self.run.world().network().packets();
        let mut others: Vec<PacketName> = packets.map(|packet| packet.name).collect();
        others.retain(|name| !self.held.contains(name));
        wavetank_base::collections::sort(&mut others);
        others.into_iter().try_for_each(|message| self.act(Action::Drop { message }))
    }
}

/// Returns whether a server's next write completes now: either something waits for it, or its timing cannot
/// be observed.
fn finishes_write(server: &Server, rules: Rules) -> bool {
    if !server.is_active() {
        return false;
    }
    let Some(next) = server.disk.queue.front() else { return false };
    let awaited = server.waiting.iter().any(|waiting| waiting.after >= next.write.token);
    !disk_matters(rules) || waits_for_own_disk(&server.node, rules) || awaited
}
