//! The interface to guests: servers that run somebody else's code. The world passes them inputs, and copies
//! their reported state into a node.

use super::World;
use crate::event::{Event, EventId};
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use wavetank_raft::{Effect, HardState, Index, Input, LogSuffix, RoleName, ServerId, ServerSet};

/// Executes the steps of a world's guests. The bounds preserve the auto traits of [`World`].
pub trait GuestDriver: Debug + Send + Sync + RefUnwindSafe {
    /// Feeds an input to a guest. If this returns `None`, the world pauses that server.
    fn step(&self, call: &GuestStepInput) -> Option<GuestStepResult>;
}

/// An input for a guest. An event has at most one.
#[derive(Debug)]
pub struct GuestStepInput<'a> {
    /// The world before the step.
    pub world: &'a World,
    /// The guest.
    pub server: ServerId,
    /// The input to handle.
    pub input: &'a Input,
    /// The number of the event.
    pub id: EventId,
    /// The event being built, if the observer wants events.
    pub event: Option<&'a Event>,
}

/// A guest's state after a step, and the step's effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuestStepResult {
    /// The guest's role.
    pub role: RoleName,
    /// currentTerm and votedFor.
    pub hard: HardState,
    /// The leader, as far as the guest knows.
    pub leader: Option<ServerId>,
    /// The votes that the guest has received as a candidate.
    pub granted: ServerSet,
    /// commitIndex.
    pub commit: Index,
    /// The changed suffix of the log, if any.
    pub log: Option<LogSuffix>,
    /// A leader's nextIndex and matchIndex for each server, S1 first.
    pub progress: Vec<(Index, Index)>,
    /// Writes, which are durable at once, and messages, timers and entries to apply. [`Effect::Restore`] compacts
    /// the log, before `log` changes it.
    pub effects: Vec<Effect>,
}
