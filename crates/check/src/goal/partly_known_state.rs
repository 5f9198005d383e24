//! A partly known state of a cluster, as the logs of a real system give it. Throughout, `None` means unknown.

use crate::Property;
use wavetank_raft::{RoleName, ServerId, ServerSet};

/// A server's state, in which any field may be unknown.
#[derive(Clone, Copy, Debug, Default)]
pub struct PartialServerState {
    /// Whether the server is running.
    pub up: Option<bool>,
    /// The server's role, or `Some(None)` if it is down.
    pub role: Option<Option<RoleName>>,
    /// currentTerm.
    pub term: Option<u64>,
    /// votedFor.
    pub vote: Option<Option<ServerId>>,
    /// The leader of the server's current term.
    pub leader: Option<Option<ServerId>>,
    /// The index of the last log entry.
    pub last: Option<u64>,
    /// commitIndex.
    pub commit: Option<u64>,
    /// The voters in the server's configuration.
    pub voters: Option<ServerSet>,
}

/// What is known of the first commit at an index. Both terms are 0 if there was none.
#[derive(Clone, Copy, Debug, Default)]
pub struct PartialCommitInfo {
    /// Whether an entry was committed at the index.
    pub happened: Option<bool>,
    /// The term of the entry.
    pub of: Option<u64>,
    /// The term in which the entry was committed.
    pub within: Option<u64>,
}

/// A partly known cluster state on which goals are evaluated. [`GoalContext`](super::GoalContext) is its counterpart for
/// simulated runs.
pub trait PartialClusterState {
    /// The servers, S1 first; nine at most.
    fn servers(&self) -> &[PartialServerState];
    /// The term of a server's entry, and an index up to which the following entries have it too.
    fn stretch(&self, id: ServerId, index: u64) -> Option<(u64, u64)>;
    /// Returns the first leader of `term`, or `Some(None)` if it had none.
    fn leader_of(&self, term: u64) -> Option<Option<ServerId>>;
    /// Returns what is known of the first commit at `index`.
    fn committed(&self, index: u64) -> PartialCommitInfo;
    /// Whether a property has been violated.
    fn violated(&self, property: Property) -> Option<bool>;
}
