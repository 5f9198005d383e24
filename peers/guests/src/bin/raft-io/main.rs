//! Adapts the `raft-io` crate to `wavetank test`. Its PreVote and stickiness cannot be turned off, so there
//! are no flags.

mod messages;
mod storage;

use guests::protocol::{
    Body, ClientCommandOrNoop, Effect, Entry, GuestStartInput, Message, ReportedServerState, Role, ServerId,
};
use guests::{ELECTION_TICKS, HEARTBEAT_TICKS, RaftLibraryAdapter, Result};
use raft_io::{Action, Error, Event, RaftConfig, RaftLog, RaftNode};

use messages::{RaftIoMessageFields, export_entries};
use storage::Storage;

fn main() -> Result<()> {
    if std::env::args().len() > 1 {
        return Err("usage: raft-io".into());
    }
    guests::serve(&["preVote", "stickiness"], RaftIoGuest::new)
}

struct RaftIoGuest {
    node: RaftNode<Storage>,
}

impl RaftIoGuest {
    fn new(start: GuestStartInput) -> Result<Self> {
        let config = RaftConfig::new(start.id.0, start.voters())
            .with_election_timeout(*ELECTION_TICKS.start(), *ELECTION_TICKS.end())
            .with_heartbeat_interval(HEARTBEAT_TICKS)
            .with_seed(start.seed);
        Ok(Self { node: RaftNode::with_log(config, Storage::new(&start)?) })
    }

    /// Steps the node. `request` is the received message behind `event`, if any.
    fn step(&mut self, event: Event, request: Option<&Body>) -> Result<Vec<Effect<RaftIoMessageFields>>> {
        let actions = match self.node.step(event) {
            Err(Error::NotLeader { .. }) => Vec::new(),
            result => result?,
        };
        // The library syncs during the step, and so before any of its actions.
        let saves = self.node.log().take_saves();
        let mut effects: Vec<_> = saves.into_iter().map(|save| Effect::Save { save }).collect();
        for action in actions {
            effects.push(match action {
                Action::Send { to, message } => messages::export(ServerId(to), message, request)?,
                Action::Apply { index, .. } => Effect::Apply { apply: index },
                other => return Err(format!("raft-io asked for an unexpected {other:?}").into()),
            });
        }
        Ok(effects)
    }
}

impl RaftLibraryAdapter for RaftIoGuest {
    type Extra = RaftIoMessageFields;

    fn tick(&mut self) -> Result<Vec<Effect<RaftIoMessageFields>>> {
        self.step(Event::Tick, None)
    }

    fn receive(
        &mut self,
        from: ServerId,
        message: Message<RaftIoMessageFields>,
    ) -> Result<Vec<Effect<RaftIoMessageFields>>> {
        match messages::import(from.0, &message, self.node.members()) {
            Some(imported) => self.step(Event::Message(imported), Some(&message.body)),
            None => Ok(Vec::new()),
        }
    }

    fn propose(&mut self, command: ClientCommandOrNoop) -> Result<Vec<Effect<RaftIoMessageFields>>> {
        self.step(Event::Propose(command.to_bytes()), None)
    }

    fn state(&self) -> ReportedServerState {
        ReportedServerState {
            role: match self.node.role() {
                raft_io::Role::Follower => Role::Follower,
                raft_io::Role::Candidate => Role::Candidate,
                raft_io::Role::Leader => Role::Leader,
            },
            current_term: self.node.term(),
            // The node hides its vote, but stores every change of it.
            voted_for: self.node.log().hard_state().voted_for.map(ServerId),
            commit_index: self.node.commit_index(),
            leader: self.node.leader().map(ServerId),
            log: None,
            progress: None,
        }
    }

    fn entries(&self, from: u64) -> Result<Vec<Entry>> {
        let log = self.node.log();
        Ok(export_entries(&log.entries(from, log.last_index())))
    }
}
