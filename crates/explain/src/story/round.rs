//! The events that one line of the story tells, and what they have in common.

use super::conditions::Condition;
use crate::raft::{Index, RoleName, Rule, ServerId, ServerSet, Term};
use crate::sim::{ClientId, Event, EventKind};
use std::sync::Arc;

/// Events that are told in one sentence, such as the votes for one candidate.
#[derive(Clone, Debug)]
pub struct Round {
    /// Oldest first, and never empty.
    pub(super) events: Vec<Arc<Event>>,
    pub(super) topic: Topic,
    /// Whether this only repeats something, or is the work of background clients.
    pub(super) is_routine: bool,
    /// Whether Raft's guarantees have held so far, so that an index and a term identify an entry.
    pub(super) is_sound: bool,
}

impl Round {
    /// The round's latest event, which is its moment in the story.
    #[must_use]
    pub fn last(&self) -> &Event {
        &self.events[self.events.len() - 1]
    }

    /// The round's events, oldest first.
    #[must_use]
    pub fn events(&self) -> &[Arc<Event>] {
        &self.events
    }

    /// For a round of votes, the term of their election.
    #[must_use]
    pub fn election(&self) -> Option<Term> {
        if let Topic::Vote { term, .. } = self.topic { Some(term) } else { None }
    }

    pub(super) fn servers(&self) -> ServerSet {
        self.events.iter().filter_map(|event| event.server).collect()
    }

    pub(super) fn is_action(&self) -> bool {
        matches!(self.last().what, EventKind::Acted { .. })
    }
}

/// What an event adds to the story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    /// The event's own sentence says it.
    Event,
    /// A link gets new settings. One command may set many.
    Link,
    /// An action drops a message.
    Drop,
    /// A vote or pre-vote is granted, or denied by a rule.
    Vote {
        candidate: ServerId,
        term: Term,
        is_pre_vote: bool,
        denied_by: Option<Rule>,
    },
    /// An AppendEntries of an older term is rejected.
    OldLeader {
        leader: ServerId,
        term: Term,
    },
    Replication(Replication),
    /// A server answers a read that bypasses the log.
    Read,
    /// A client without a side retries across a partition.
    Crossing {
        client: ClientId,
        to: ServerId,
    },
    /// A client gets its answer, or gives up.
    Result,
    Condition(Condition),
}

impl Topic {
    /// Whether several servers may do this in response to one broadcast.
    pub(super) fn is_shared(self) -> bool {
        matches!(self, Topic::Vote { .. } | Topic::OldLeader { .. } | Topic::Replication(_))
    }
}

/// The first and the last index of some entries.
pub(super) type Span = (Index, Index);

/// What an accepted AppendEntries changes at its receiver (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Replication {
    pub(super) leader: ServerId,
    /// The role that the receiver gives up.
    pub(super) lost_role: Option<RoleName>,
    /// The overwritten entries, and the term of the last.
    pub(super) deleted: Option<(Span, Term)>,
    pub(super) stored: Option<Span>,
    /// Whether the leader had already committed the first stored entry.
    pub(super) is_late: bool,
    /// The entries that the receiver learns to be committed.
    pub(super) learned: Option<Span>,
}
