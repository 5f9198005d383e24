//! Support for guests, which are servers that run somebody else's code: a node that only copies a guest's
//! reported state, and a placeholder for message types that the guest invented. None of this is in the paper.

use super::log::Log;
use super::message::{Body, Message};
use super::node::Node;
use super::persistence::HardState;
use super::role::Role;
use super::types::{Index, ReadId, Term};

impl Node {
    /// Copies a guest's reported state into this node. `disk` is the guest's durable log.
    ///
    /// commitIndex is clamped, because checks and pictures assume that it never decreases and stays within
    /// the log.
    #[doc(hidden)]
    pub fn mirror(
        &mut self,
        hard: HardState,
        role: Role,
        log: Log,
        commit: Index,
        applied: Index,
        disk: &Log,
    ) {
        let mut durable = log.last_index().min(disk.last_index());
        while log.get(durable) != disk.get(durable) {
            durable = durable.prev();
        }

        self.commit = self.commit.max(commit).min(log.last_index());
        self.applied = self.applied.max(applied).min(log.last_index());
        self.writes.durable_index = durable;
        self.term = hard.term;
        self.voted_for = hard.voted_for;
        self.role = role;
        self.log = log;
    }
}

impl Body {
    /// Stands for a message of a type that only its sender's code knows. No node asks for this read, so all ignore it.
    #[doc(hidden)]
    pub const UNKNOWN: Body = Body::ReadIndexReply { asked: Term(0), read: ReadId(u64::MAX), index: None };
}

impl Message {
    /// Whether only its sender's code knows its type.
    #[doc(hidden)]
    #[must_use]
    pub fn is_unknown(&self) -> bool {
        matches!(self.body, Body::ReadIndexReply { read: ReadId(u64::MAX), .. })
    }
}
