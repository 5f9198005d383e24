//! Guests: servers whose code is not ours. The world asks them what they do, and shows it in a node.

use super::World;
use crate::raft::{Effect, HardState, Index, Input, RoleName, ServerId, ServerSet, Suffix};
use crate::sim::event::{Event, EventId};
use std::fmt::Debug;
use std::panic::RefUnwindSafe;

/// Whoever answers for the guests of a world. The bounds are those that users of [`World`] rely on.
pub trait Guests: Debug + Send + Sync + RefUnwindSafe {
    /// What a guest does with an input. Without an answer, the server is paused.
    fn step(&self, call: &Call) -> Option<Report>;
}

/// An input for a guest. An event has at most one.
#[derive(Debug)]
pub struct Call<'a> {
    /// The world before the step.
    pub world: &'a World,
    /// The guest.
    pub server: ServerId,
    /// What happens to it.
    pub input: &'a Input,
    /// The number of the event.
    pub id: EventId,
    /// The event so far, if somebody watches.
    pub event: Option<&'a Event>,
}

/// A guest's state after a step, and what it wants done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// Its role.
    pub role: RoleName,
    /// Its term and vote.
    pub hard: HardState,
    /// Whom it takes for the leader.
    pub leader: Option<ServerId>,
    /// Whose votes have reached it as a candidate.
    pub granted: ServerSet,
    /// Its commitIndex.
    pub commit: Index,
    /// The end of its log, if that has changed.
    pub log: Option<Suffix>,
    /// A leader's nextIndex and matchIndex for each server, S1 first.
    pub progress: Vec<(Index, Index)>,
    /// Writes, which are durable at once, and messages, timers and entries to apply.
    pub effects: Vec<Effect>,
}
