//! The target of fuzzing and shrinking, and the observer that detects it.

use super::violation_fingerprint::ViolationFingerprint;
use std::fmt;
use wavetank_check::goal::{Goal, GoalMonitor};
use wavetank_check::{Property, PropertyChecker};
use wavetank_raft::{Guard, GuardObserver};
use wavetank_sim::{Event, StepFactsForChecker, World, WorldObserver};
use wavetank_timeline::{RunTimestamp, moment};

/// The violation or goal that fuzzing looks for, and that shrinking preserves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SoughtViolationOrGoal {
    /// A violation of any property.
    Any,
    /// A violation of this property.
    Property(Property),
    /// A state in which this goal holds.
    Goal(Goal),
    /// A run whose first violation has this fingerprint.
    Like(ViolationFingerprint),
}

impl fmt::Display for SoughtViolationOrGoal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SoughtViolationOrGoal::Any => f.write_str("violated"),
            SoughtViolationOrGoal::Property(property) => property.fmt(f),
            SoughtViolationOrGoal::Goal(goal) => goal.fmt(f),
            SoughtViolationOrGoal::Like(like) => like.property.fmt(f),
        }
    }
}

/// Observes a run, and records when it first reaches the target.
pub(super) struct FuzzTargetMonitor {
    pub(super) checker: PropertyChecker,
    target: FuzzTargetCondition,
    pub(super) found: Option<RunTimestamp>,
}

enum FuzzTargetCondition {
    Any,
    Property(Property),
    Goal(GoalMonitor),
}

impl FuzzTargetMonitor {
    /// Returns a monitor for a run that starts with `world`.
    pub(super) fn new(target: &SoughtViolationOrGoal, world: &World) -> FuzzTargetMonitor {
        FuzzTargetMonitor::with_checker(target, world, PropertyChecker::new(world))
    }

    /// Continues with a checker that has seen the run so far.
    pub(super) fn with_checker(
        target: &SoughtViolationOrGoal,
        world: &World,
        checker: PropertyChecker,
    ) -> FuzzTargetMonitor {
        let target = match target {
            SoughtViolationOrGoal::Any | SoughtViolationOrGoal::Like(_) => FuzzTargetCondition::Any,
            SoughtViolationOrGoal::Property(property) => FuzzTargetCondition::Property(*property),
            SoughtViolationOrGoal::Goal(goal) => FuzzTargetCondition::Goal(GoalMonitor::new(goal.clone())),
        };
        let mut seeker = FuzzTargetMonitor { checker, target, found: None };
        seeker.check_target(world);
        seeker
    }

    pub(super) fn check_target(&mut self, world: &World) {
        let broken = self.checker.violations();
        let found = match &mut self.target {
            _ if self.found.is_some() => false,
            FuzzTargetCondition::Any => !broken.is_empty(),
            FuzzTargetCondition::Property(property) => {
                broken.iter().any(|violation| violation.property == *property)
            }
            FuzzTargetCondition::Goal(monitor) => monitor.observe(&(world, &self.checker)),
        };
        if found {
            self.found = Some(moment(world));
        }
    }
}

impl GuardObserver for FuzzTargetMonitor {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for FuzzTargetMonitor {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>) {
        self.checker.happened(world, step, event);
        self.check_target(world);
    }
}
