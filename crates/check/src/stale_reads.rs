//! Notes the reads that return a value which a committed write had replaced before they began. That is no
//! violation by itself: a local read may be stale (D6.4). Any other read is stale only if it isn't linearizable,
//! because it may miss a committed write that no client knows about yet (§8).

use super::leader_completeness::LeaderCompletenessChecker;
use super::segmented_vec::SegmentedVec;
use std::collections::BTreeMap;
use wavetank_raft::{Index, Payload, ReadMode};
use wavetank_sim::kv::{KvCommand, KvOutput, KvStore, Op};
use wavetank_sim::{Client, ClientId, FinishedRequest, RequestOutcome, World};

/// A read that returned an outdated value.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StaleRead {
    /// The key's committed value when the read began, if it had one.
    pub committed: Option<String>,
    /// When the read returned, its client, and its serial number.
    request: (u64, ClientId, u32),
}

#[derive(Clone, Debug, Default)]
pub(super) struct StaleReads {
    pending: BTreeMap<ClientId, WatchedRead>,
    found: SegmentedVec<StaleRead>,
}

#[derive(Clone, Debug)]
struct WatchedRead {
    serial: u32,
    mode: ReadMode,
    /// The committed state when the read began.
    state: CommittedState,
}

/// The state machine after a prefix of the committed log.
#[derive(Clone, Debug)]
struct CommittedState {
    store: KvStore,
    applied: Index,
}

impl CommittedState {
    /// Returns the state after all committed entries. No server need have it, since the leader may have crashed.
    fn latest(world: &World, log: &LeaderCompletenessChecker) -> Option<CommittedState> {
        let server = world.servers().iter().filter(|server| server.up).max_by_key(|server| server.applied)?;
        let mut state = CommittedState { store: server.store.clone(), applied: server.applied };
        while state.apply_next(log) {}
        Some(state)
    }

    /// Applies the next committed entry. Returns whether there was one.
    fn apply_next(&mut self, log: &LeaderCompletenessChecker) -> bool {
        let Some(committed) = log.get(self.applied.next()) else { return false };
        self.applied = self.applied.next();
        if let Payload::Command(bytes) = &committed.entry.payload
            && let Some(command) = KvCommand::decode(bytes)
        {
            self.store.apply(self.applied.0, &command, command.session);
        }
        true
    }
}

impl StaleReads {
    /// Follows a client's step. Unless Raft `is_broken`, only reads that ask no majority can be stale.
    /// `is_inconsistent` says whether the step brought an answer that isn't linearizable.
    pub(super) fn check(
        &mut self,
        client: &Client,
        world: &World,
        log: &LeaderCompletenessChecker,
        is_broken: bool,
        is_inconsistent: bool,
    ) {
        if let Some(done) = client.finished.back()
            && self.pending.get(&client.id).is_some_and(|read| read.serial == done.serial)
            && let Some(read) = self.pending.remove(&client.id)
            && (read.mode == ReadMode::Local || is_inconsistent)
            && let Some(stale) = judge(done, read.state, log)
        {
            self.found.insert(stale, |read| read.request);
        }

        if let Some(call) = &client.call
            && (matches!(call.mode, ReadMode::Local | ReadMode::Lease)
                || is_broken && call.mode != ReadMode::Log)
            && !self.pending.contains_key(&client.id)
            && let Some(state) = CommittedState::latest(world, log)
        {
            self.pending.insert(client.id, WatchedRead { serial: call.serial, mode: call.mode, state });
        }
    }

    pub(super) fn find(&self, done: &FinishedRequest) -> Option<&StaleRead> {
        self.found.find((done.returned_us, done.client, done.serial), |read| read.request)
    }
}

/// A read is stale if its key had the returned value at no time between its call and its answer.
fn judge(
    done: &FinishedRequest,
    mut state: CommittedState,
    log: &LeaderCompletenessChecker,
) -> Option<StaleRead> {
    let (Op::Get { key }, RequestOutcome::Done(KvOutput::Value(value))) = (&done.op, &done.outcome) else {
        return None;
    };

    let committed = state.store.get(key).map(String::from);
    while state.store.get(key) != value.as_deref() {
        if !state.apply_next(log) {
            return Some(StaleRead { committed, request: (done.returned_us, done.client, done.serial) });
        }
    }
    None
}
