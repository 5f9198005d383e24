//! The target of fuzzing and shrinking, and the observer that detects it.

use super::fingerprint::ViolationFingerprint;
use crate::check::goal::{Goal, GoalMonitor};
use crate::check::{Property, PropertyChecker};
use crate::raft::{Guard, GuardObserver};
use crate::sim::{Event, StepReport, World, WorldObserver};
use crate::timeline::{RunTimestamp, moment};
use std::fmt;

/// The violation or goal that fuzzing looks for, and that shrinking preserves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FuzzTarget {
    /// A violation of any property.
    Any,
    /// A violation of this property.
    Property(Property),
    /// A state in which this goal holds.
    Goal(Goal),
    /// A run whose first violation has this fingerprint.
    Like(ViolationFingerprint),
}

impl fmt::Display for FuzzTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FuzzTarget::Any => f.write_str("violated"),
            FuzzTarget::Property(property) => property.fmt(f),
            FuzzTarget::Goal(goal) => goal.fmt(f),
            FuzzTarget::Like(like) => like.property.fmt(f),
        }
    }
}

/// Observes a run, and records when it first reaches the target.
pub(super) struct TargetMonitor {
    pub(super) checker: PropertyChecker,
    target: TargetCondition,
    pub(super) found: Option<RunTimestamp>,
}

enum TargetCondition {
    Any,
    Property(Property),
    Goal(GoalMonitor),
}

impl TargetMonitor {
    /// Returns a monitor for a run that starts with `world`.
    pub(super) fn new(target: &FuzzTarget, world: &World) -> TargetMonitor {
        TargetMonitor::with_checker(target, world, PropertyChecker::new(world))
    }

    /// Continues with a checker that has seen the run so far.
    pub(super) fn with_checker(
        target: &FuzzTarget,
        world: &World,
        checker: PropertyChecker,
    ) -> TargetMonitor {
        let target = match target {
            FuzzTarget::Any | FuzzTarget::Like(_) => TargetCondition::Any,
            FuzzTarget::Property(property) => TargetCondition::Property(*property),
            FuzzTarget::Goal(goal) => TargetCondition::Goal(GoalMonitor::new(goal.clone())),
        };
        let mut seeker = TargetMonitor { checker, target, found: None };
        seeker.check_target(world);
        seeker
    }

    pub(super) fn check_target(&mut self, world: &World) {
        let broken = self.checker.violations();
        let found = match &mut self.target {
            _ if self.found.is_some() => false,
            TargetCondition::Any => !broken.is_empty(),
            TargetCondition::Property(property) => {
                broken.iter().any(|violation| violation.property == *property)
            }
            TargetCondition::Goal(monitor) => monitor.observe(&(world, &self.checker)),
        };
        if found {
            self.found = Some(moment(world));
        }
    }
}

impl GuardObserver for TargetMonitor {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for TargetMonitor {
    fn happened(&mut self, world: &World, step: &StepReport, event: Option<Event>) {
        self.checker.happened(world, step, event);
        self.check_target(world);
    }
}
