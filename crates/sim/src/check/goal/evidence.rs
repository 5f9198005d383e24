//! A moment of a cluster of which only a part is known, as in the logs of a real system. Throughout, `None` means unknown.

use crate::check::Property;
use crate::raft::{RoleName, ServerId, ServerSet};

/// What is known of a server.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known {
    /// Whether it runs.
    pub up: Option<bool>,
    /// Its role; a server that is down has none.
    pub role: Option<Option<RoleName>>,
    /// currentTerm.
    pub term: Option<u64>,
    /// votedFor.
    pub vote: Option<Option<ServerId>>,
    /// The leader of its term.
    pub leader: Option<Option<ServerId>>,
    /// The index of its last entry.
    pub last: Option<u64>,
    /// commitIndex.
    pub commit: Option<u64>,
    /// The voters of its configuration.
    pub voters: Option<ServerSet>,
}

/// What is known of the first commit at an index. Both terms are 0 if there was none.
#[derive(Clone, Copy, Debug, Default)]
pub struct Committed {
    /// Whether there was one.
    pub happened: Option<bool>,
    /// The term of the entry.
    pub of: Option<u64>,
    /// The term in which it happened.
    pub within: Option<u64>,
}

/// What a [`Scene`](super::Scene) is to a simulated run.
pub trait Evidence {
    /// The servers, S1 first; nine at most.
    fn servers(&self) -> &[Known];
    /// The term of a server's entry, and an index up to which the following entries have it too.
    fn stretch(&self, id: ServerId, index: u64) -> Option<(u64, u64)>;
    /// Who was elected first in a term, if anybody was.
    fn leader_of(&self, term: u64) -> Option<Option<ServerId>>;
    /// What was committed at an index.
    fn committed(&self, index: u64) -> Committed;
    /// Whether a property has been violated.
    fn violated(&self, property: Property) -> Option<bool>;
}
