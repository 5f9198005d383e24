//! A node that only shows the state of a server whose code runs elsewhere. It takes no steps.

use super::log::Log;
use super::message::{Body, Message};
use super::node::Node;
use super::persistence::HardState;
use super::role::Role;
use super::types::{Index, ReadId, Term};

impl Node {
    /// Takes over a reported state, of which `disk` is the saved log. Checks and pictures rely on a commitIndex
    /// that never falls and is within the log, so it is kept that way.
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
        (self.term, self.voted_for, self.role, self.log) = (hard.term, hard.voted_for, role, log);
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
