//! The target of fuzzing and shrinking, and the observer that detects it.

use super::fingerprint::Fingerprint;
use crate::check::goal::{Goal, Lookout};
use crate::check::{Checker, Property};
use crate::raft::{Guard, Observer};
use crate::sim::{Event, Stepped, Watch, World};
use crate::timeline::{Stamp, moment};
use std::fmt;

/// The violation or goal that fuzzing looks for, and that shrinking preserves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A violation of any property.
    Any,
    /// A violation of this property.
    Property(Property),
    /// A state in which this goal holds.
    Goal(Goal),
    /// A run whose first violation has this fingerprint.
    Like(Fingerprint),
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Any => f.write_str("violated"),
            Target::Property(property) => property.fmt(f),
            Target::Goal(goal) => goal.fmt(f),
            Target::Like(like) => like.property.fmt(f),
        }
    }
}

/// Observes a run, and records when it first reaches the target.
pub(super) struct Seeker {
    pub(super) checker: Checker,
    target: Seek,
    pub(super) found: Option<Stamp>,
}

enum Seek {
    Any,
    Property(Property),
    Goal(Lookout),
}

impl Seeker {
    /// Returns a monitor for a run that starts with `world`.
    pub(super) fn new(target: &Target, world: &World) -> Seeker {
        Seeker::of(target, world, Checker::new(world))
    }

    /// Continues with a checker that has seen the run so far.
    pub(super) fn of(target: &Target, world: &World, checker: Checker) -> Seeker {
        let target = match target {
            Target::Any | Target::Like(_) => Seek::Any,
            Target::Property(property) => Seek::Property(*property),
            Target::Goal(goal) => Seek::Goal(Lookout::new(goal.clone())),
        };
        let mut seeker = Seeker { checker, target, found: None };
        seeker.look(world);
        seeker
    }

    pub(super) fn look(&mut self, world: &World) {
        let broken = self.checker.violations();
        let found = match &mut self.target {
            _ if self.found.is_some() => false,
            Seek::Any => !broken.is_empty(),
            Seek::Property(property) => broken.iter().any(|violation| violation.property == *property),
            Seek::Goal(lookout) => lookout.look(&(world, &self.checker)),
        };
        if found {
            self.found = Some(moment(world));
        }
    }
}

impl Observer for Seeker {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl Watch for Seeker {
    fn happened(&mut self, world: &World, step: &Stepped, event: Option<Event>) {
        self.checker.happened(world, step, event);
        self.look(world);
    }
}
