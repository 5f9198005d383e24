//! Sets a node's state from outside, so that it can stand for a server that runs elsewhere. This is not in the paper.

use super::Snapshot;
use super::log::Log;
use super::node::Node;
use super::persistence::HardState;
use super::role::Role;
use super::types::Index;
use std::sync::Arc;

/// The state of Figure 2, with a snapshot (§7).
pub struct NodeState {
    /// currentTerm and votedFor.
    pub hard: HardState,
    /// The log after the snapshot.
    pub log: Log,
    /// The snapshot, if there is one.
    pub snapshot: Option<Arc<Snapshot>>,
    /// The last entry that is on disk.
    pub durable_index: Index,
    /// commitIndex.
    pub commit: Index,
    /// lastApplied.
    pub applied: Index,
    /// The role, with its volatile state.
    pub role: Role,
}

impl Node {
    /// Replaces the state without taking a step. The indexes have to lie within the log.
    pub fn overwrite(&mut self, state: NodeState) {
        self.current_term = state.hard.term;
        self.voted_for = state.hard.voted_for;
        self.log = state.log;
        self.snapshot = state.snapshot;
        self.writes.durable_index = state.durable_index;
        self.commit_index = state.commit;
        self.last_applied = state.applied;
        self.role = state.role;
    }
}
