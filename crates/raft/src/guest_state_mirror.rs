//! Support for guests, which are servers that run somebody else's code. None of this is in the paper.
//!
//! A guest's node takes no steps: it only copies the state that the guest reports. Guests also have messages,
//! timers and terms that our released types cannot express. Each is stored as a reserved value, which only
//! this file knows.

use super::log::Log;
use super::message::{Message, MessageBody};
use super::node::Node;
use super::persistence::HardState;
use super::role::Role;
use super::types::{Index, ReadId, Term, Timer};
use super::{Configuration, HeartbeatRound, Snapshot, SnapshotChunk, SnapshotWrite};
use std::sync::Arc;

impl Node {
    /// Copies a guest's reported state into this node. `disk` is the guest's durable log.
    ///
    /// commitIndex is clamped, because checks and pictures assume that it stays within the log, and otherwise
    /// never decreases.
    pub fn copy_guest_state(
        &mut self,
        hard: HardState,
        role: Role,
        log: Log,
        commit: Index,
        applied: Index,
        disk: &Log,
    ) {
        let mut durable = log.last_index().min(disk.last_index());
        let compacted = log.base_index().max(disk.base_index());
        while durable > compacted && log.get(durable) != disk.get(durable) {
            durable = durable.prev();
        }

        self.commit_index = self.commit_index.max(commit).min(log.last_index());
        self.last_applied = self.last_applied.max(applied).min(log.last_index());
        self.writes.durable_index = durable;
        self.current_term = hard.term;
        self.voted_for = hard.voted_for;
        self.role = role;
        self.log = log;
    }

    /// Replaces the start of a guest's log by a snapshot. Index 0 means that it has none.
    pub fn copy_guest_snapshot(&mut self, snapshot: &Arc<Snapshot>) -> SnapshotWrite {
        self.snapshot = Some(Arc::clone(snapshot)).filter(|it| it.index > Index(0));
        self.commit_index = self.commit_index.max(snapshot.index);
        self.last_applied = self.last_applied.max(snapshot.index);
        self.log.compact_for_guest(Arc::clone(snapshot))
    }
}

impl Log {
    /// Compacts the log, and keeps the entries after the snapshot if they follow it. Returns that as a write.
    pub fn compact_for_guest(&mut self, snapshot: Arc<Snapshot>) -> SnapshotWrite {
        let keep = self.term_at(snapshot.index) == Some(snapshot.term);
        self.compact(snapshot.index, snapshot.term, snapshot.configuration, keep);
        SnapshotWrite { snapshot, keep }
    }
}

impl Snapshot {
    /// A guest's snapshot. Its bytes are unknown, and so left empty, which ours never are.
    #[must_use]
    pub fn of_guest(index: Index, term: Term, configuration: Configuration) -> Snapshot {
        Snapshot { index, term, configuration, data: Arc::default() }
    }

    /// Returns the number of its bytes. `None` if it is a guest's.
    #[must_use]
    pub fn known_size(&self) -> Option<usize> {
        Some(self.data.len()).filter(|size| *size > 0)
    }
}

/// The read that marks a message of a guest's own type. No node asks for it, so all ignore the reply.
const UNKNOWN_READ: ReadId = ReadId(u64::MAX);

/// The protocol that defines a message's type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftOrUnknownMessage {
    /// One of Raft's RPCs.
    Raft,
    /// A type that only the sending guest knows. The body is a placeholder.
    Unknown,
}

impl MessageBody {
    /// The placeholder body of a message in [`RaftOrUnknownMessage::Unknown`].
    pub const UNKNOWN: MessageBody =
        MessageBody::ReadIndexReply { asked: Term(0), read: UNKNOWN_READ, index: None };

    /// A guest's InstallSnapshot, of which only the last entry is known.
    #[must_use]
    pub fn guest_snapshot(last_index: Index, last_term: Term) -> MessageBody {
        MessageBody::InstallSnapshot {
            last_index,
            last_term,
            configuration: Configuration::NOBODY,
            offset: 0,
            data: SnapshotChunk(Arc::default()),
            done: true,
            round: HeartbeatRound(0),
        }
    }

    /// Whether this came from [`MessageBody::guest_snapshot`].
    #[must_use]
    pub fn is_guest_snapshot(&self) -> bool {
        matches!(self, MessageBody::InstallSnapshot { configuration, .. } if *configuration == Configuration::NOBODY)
    }
}

impl Message {
    /// Returns whether this is one of Raft's messages or a guest's own.
    #[must_use]
    pub fn protocol(&self) -> RaftOrUnknownMessage {
        match self.body {
            MessageBody::ReadIndexReply { read: UNKNOWN_READ, .. } => RaftOrUnknownMessage::Unknown,
            _ => RaftOrUnknownMessage::Raft,
        }
    }
}

/// The term of a log entry, which a guest may not reveal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuestEntryTerm {
    /// The entry's real term.
    Known(Term),
    /// The guest reports only the commands that it applies.
    Unknown,
}

impl GuestEntryTerm {
    /// No real entry has term 0.
    const RESERVED: Term = Term(0);

    /// Interprets the term that is stored in a log entry.
    #[must_use]
    pub fn of(stored: Term) -> GuestEntryTerm {
        if stored == GuestEntryTerm::RESERVED {
            GuestEntryTerm::Unknown
        } else {
            GuestEntryTerm::Known(stored)
        }
    }

    /// Returns the term to store in a log entry.
    #[must_use]
    pub fn to_term(self) -> Term {
        match self {
            GuestEntryTerm::Known(term) => term,
            GuestEntryTerm::Unknown => GuestEntryTerm::RESERVED,
        }
    }
}

/// The kinds of timer that a guest can set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuestTimer {
    /// The election timeout.
    Election,
    /// The heartbeat interval.
    Heartbeat,
    /// The earliest of the timers that the guest has defined itself.
    Custom,
}

impl GuestTimer {
    /// Returns the simulator's timer that runs for this one. A guest's node never checks its quorum, so that
    /// timer is free.
    #[must_use]
    pub const fn to_timer(self) -> Timer {
        match self {
            GuestTimer::Election => Timer::Election,
            GuestTimer::Heartbeat => Timer::Heartbeat,
            GuestTimer::Custom => Timer::Quorum,
        }
    }
}
