//! Adapts TiKV's `raft` crate to `wavetank test`: `raft-rs [--pre-vote] [--check-quorum]`.

mod messages;

use guests::protocol::{
    ClientCommandOrNoop, Effect, Entry, GuestStartInput, LogTail, Message, PeerReplicationProgress,
    PersistentStateUpdate, ReportedServerState, Role, ServerId,
};
use guests::{ELECTION_TICKS, HEARTBEAT_TICKS, RaftLibraryAdapter, Result};
use raft::storage::MemStorage;
use raft::{Config, GetEntriesContext, INVALID_ID, RawNode, Ready, StateRole};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

use messages::{RaftRsMessageFields, export_entries, import_entries};

fn main() -> Result<()> {
    let mut config = Config {
        heartbeat_tick: HEARTBEAT_TICKS as usize,
        election_tick: *ELECTION_TICKS.start() as usize,
        max_election_tick: *ELECTION_TICKS.end() as usize + 1,
        // The default is one entry a message.
        max_size_per_msg: 64 * 1024,
        ..Config::default()
    };
    for flag in std::env::args().skip(1) {
        match flag.as_str() {
            "--pre-vote" => config.pre_vote = true,
            "--check-quorum" => config.check_quorum = true,
            _ => return Err("usage: raft-rs [--pre-vote] [--check-quorum]".into()),
        }
    }
    let mut uses = Vec::new();
    if config.pre_vote {
        uses.push("preVote");
    }
    if config.check_quorum {
        // The library has one option for both.
        uses.extend(["checkQuorum", "stickiness"]);
    }
    guests::serve(&uses, |start| RaftRsGuestServer::new(&config, start))
}

struct RaftRsGuestServer {
    node: RawNode<MemStorage>,
    rng: StdRng,
    /// Replaces the timeout that the library draws from the system's randomness.
    election_ticks: u32,
}

impl RaftRsGuestServer {
    fn new(config: &Config, start: GuestStartInput) -> Result<Self> {
        let storage = MemStorage::new_with_conf_state((start.voters(), Vec::new()));
        storage.wl().mut_hard_state().term = start.disk.current_term;
        storage.wl().mut_hard_state().vote = start.disk.voted_for.map_or(INVALID_ID, |id| id.0);
        storage.wl().append(&import_entries(1, &start.disk.log))?;
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&Config { id: start.id.0, ..config.clone() }, storage, &logger)?;
        let mut rng = StdRng::seed_from_u64(start.seed);
        let election_ticks = rng.random_range(ELECTION_TICKS);
        Ok(Self { node, rng, election_ticks })
    }

    /// Carries out what the library asks for after an input.
    fn drain(&mut self) -> Result<Vec<Effect<RaftRsMessageFields>>> {
        let mut effects = Vec::new();
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            if ready.ss().is_some() || self.node.raft.term != self.node.store().rl().hard_state().term {
                self.election_ticks = self.rng.random_range(ELECTION_TICKS);
            }
            effects.extend(self.save(&ready)?.map(|save| Effect::Save { save }));
            let mut messages = [ready.take_messages(), ready.take_persisted_messages()].concat();
            let mut committed = ready.take_committed_entries();
            let mut rest = self.node.advance(ready);
            messages.extend(rest.take_messages());
            committed.extend(rest.take_committed_entries());
            for message in &messages {
                effects.push(messages::export(message, &self.node.raft)?);
            }
            effects.extend(committed.iter().map(|entry| Effect::Apply { apply: entry.index }));
            self.node.advance_apply();
        }
        Ok(effects)
    }

    /// Returns `None` if at most the commit index has changed, which the protocol's disk does not keep.
    fn save(&self, ready: &Ready) -> Result<Option<PersistentStateUpdate>> {
        let mut storage = self.node.store().wl();
        storage.append(ready.entries())?;
        if let Some(hard_state) = ready.hs() {
            storage.set_hardstate(hard_state.clone());
        }
        let entries = ready.entries();
        Ok(ready.must_sync().then(|| PersistentStateUpdate {
            current_term: storage.hard_state().term,
            voted_for: server_id(storage.hard_state().vote),
            log: entries.first().map(|first| LogTail { from: first.index, entries: export_entries(entries) }),
        }))
    }

    fn progress(&self) -> PeerReplicationProgress {
        let raft = &self.node.raft;
        let peers = || raft.prs().iter().filter(|(id, _)| **id != raft.id);
        PeerReplicationProgress {
            next_index: peers().map(|(id, peer)| (ServerId(*id), peer.next_idx)).collect(),
            match_index: peers().map(|(id, peer)| (ServerId(*id), peer.matched)).collect(),
        }
    }
}

impl RaftLibraryAdapter for RaftRsGuestServer {
    type Extra = RaftRsMessageFields;

    fn tick(&mut self) -> Result<Vec<Effect<RaftRsMessageFields>>> {
        self.node.raft.set_randomized_election_timeout(self.election_ticks as usize);
        self.node.tick();
        self.drain()
    }

    fn receive(
        &mut self,
        from: ServerId,
        message: Message<RaftRsMessageFields>,
    ) -> Result<Vec<Effect<RaftRsMessageFields>>> {
        let Some(mut message) = messages::import(&message, self.node.raft.term) else {
            return Ok(Vec::new());
        };
        message.from = from.0;
        message.to = self.node.raft.id;
        let is_stale = message.term < self.node.raft.term;
        self.node.step(message)?;
        let mut effects = self.drain()?;
        if is_stale {
            effects.iter_mut().for_each(messages::mark_refusal);
        }
        Ok(effects)
    }

    fn propose(&mut self, command: ClientCommandOrNoop) -> Result<Vec<Effect<RaftRsMessageFields>>> {
        // A follower would forward the command, which the protocol has by then counted as refused.
        if self.node.raft.state == StateRole::Leader {
            self.node.propose(Vec::new(), command.to_bytes())?;
        }
        self.drain()
    }

    fn state(&self) -> ReportedServerState {
        let raft = &self.node.raft;
        ReportedServerState {
            role: match raft.state {
                StateRole::Follower => Role::Follower,
                StateRole::PreCandidate => Role::PreCandidate,
                StateRole::Candidate => Role::Candidate,
                StateRole::Leader => Role::Leader,
            },
            current_term: raft.term,
            voted_for: server_id(raft.vote),
            commit_index: raft.raft_log.committed,
            leader: server_id(raft.leader_id),
            log: None,
            progress: (raft.state == StateRole::Leader).then(|| self.progress()),
        }
    }

    fn entries(&self, from: u64) -> Result<Vec<Entry>> {
        Ok(export_entries(&self.node.raft.raft_log.entries(from, None, GetEntriesContext::empty(false))?))
    }
}

fn server_id(id: u64) -> Option<ServerId> {
    (id != INVALID_ID).then_some(ServerId(id))
}
