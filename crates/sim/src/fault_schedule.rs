//! Fault schedules, which inject a fault periodically: "crash a random server every 5 s".
//!
//! An action sets a schedule. Its faults follow from that action, the seed and the world, so a recording
//! holds only that action.

use super::action::Action;
use super::event::EventId;
use super::scheduled_fault_kinds::ScheduledFaultKind;
use serde::Serialize;

/// A running schedule that injects one kind of fault periodically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PeriodicFaultSchedule {
    /// The fault to inject.
    pub fault: ScheduledFaultKind,
    /// The period, in microseconds.
    pub every_us: u64,
    /// How long each fault lasts, in microseconds. `None` makes it permanent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_us: Option<u64>,
    /// The time of the next injection, in microseconds.
    pub next_us: u64,
    /// The number of injections attempted so far.
    pub done: u64,
    /// The event that set the schedule.
    #[serde(skip)]
    pub cause: EventId,
}

impl PeriodicFaultSchedule {
    /// Returns the action that sets this schedule.
    #[must_use]
    pub fn action(&self) -> Action {
        Action::Schedule { fault: self.fault, every_us: self.every_us, for_us: self.for_us }
    }
}

/// The planned end of a temporary fault.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ScheduledRecovery {
    /// When the fault ends, in microseconds.
    pub at_us: u64,
    /// The action that undoes the fault.
    pub action: Action,
    /// The event in which the fault began.
    pub cause: EventId,
}

/// All schedules of a world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultSchedules {
    /// Sorted by [`ScheduledFaultKind::number`].
    running: Vec<PeriodicFaultSchedule>,
    /// Sorted by time, and then by the order in which the faults began.
    endings: Vec<ScheduledRecovery>,
    /// The time of the next injection or recovery, or [`u64::MAX`] if there is none.
    next_us: u64,
}

impl Default for FaultSchedules {
    fn default() -> FaultSchedules {
        FaultSchedules { running: Vec::new(), endings: Vec::new(), next_us: u64::MAX }
    }
}

/// An injection or a recovery whose time has come.
pub(super) enum DueFaultOrRecovery {
    /// A temporary fault ends.
    Ending(ScheduledRecovery),
    /// A schedule injects its fault. Holds the schedule as it was before its counters advanced.
    Schedule(PeriodicFaultSchedule),
}

impl FaultSchedules {
    /// The schedules in force.
    #[must_use]
    pub fn running(&self) -> &[PeriodicFaultSchedule] {
        &self.running
    }

    /// Returns the planned ends of temporary faults, earliest first.
    #[must_use]
    pub fn endings(&self) -> &[ScheduledRecovery] {
        &self.endings
    }

    /// Returns the time of the next injection or recovery, or [`u64::MAX`] if there is none.
    #[inline]
    pub(super) fn next_us(&self) -> u64 {
        self.next_us
    }

    /// The schedule in force of this kind of fault.
    #[must_use]
    pub fn of(&self, fault: ScheduledFaultKind) -> Option<&PeriodicFaultSchedule> {
        self.running.iter().find(|schedule| schedule.fault.number() == fault.number())
    }

    /// Starts a schedule. It replaces one of the same kind, and inherits its count of injections.
    pub(super) fn begin(&mut self, schedule: PeriodicFaultSchedule) {
        let done = self.of(schedule.fault).map_or(0, |known| known.done);
        self.end(schedule.fault);
        let place = self.running.partition_point(|known| known.fault.number() < schedule.fault.number());
        self.running.insert(place, PeriodicFaultSchedule { done, ..schedule });
        self.update_next_us();
    }

    /// Stops the schedule of this kind. Faults already injected still end as planned.
    pub(super) fn end(&mut self, fault: ScheduledFaultKind) {
        self.running.retain(|schedule| schedule.fault.number() != fault.number());
        self.update_next_us();
    }

    /// Stops all schedules.
    pub(super) fn end_all(&mut self) {
        self.running.clear();
        self.update_next_us();
    }

    /// Plans the end of a fault. A `Heal` replaces any planned `Heal`, which would end the new fault too.
    pub(super) fn end_later(&mut self, ending: ScheduledRecovery) {
        if ending.action == Action::Heal {
            self.endings.retain(|known| known.action != Action::Heal);
        }
        let place = self.endings.partition_point(|known| known.at_us <= ending.at_us);
        self.endings.insert(place, ending);
        self.update_next_us();
    }

    /// Keeps only the planned recoveries for which `keep` is true.
    pub(super) fn keep_endings(&mut self, keep: impl FnMut(&ScheduledRecovery) -> bool) {
        self.endings.retain(keep);
        self.update_next_us();
    }

    /// Takes the next item that is due by `now_us`. Recoveries come before injections.
    pub(super) fn take_due(&mut self, now_us: u64) -> Option<DueFaultOrRecovery> {
        let due = if self.endings.first().is_some_and(|ending| ending.at_us <= now_us) {
            Some(DueFaultOrRecovery::Ending(self.endings.remove(0)))
        } else {
            self.running.iter_mut().find(|schedule| schedule.next_us <= now_us).map(|schedule| {
                let due = *schedule;
                schedule.next_us = now_us + schedule.every_us;
                schedule.done += 1;
                DueFaultOrRecovery::Schedule(due)
            })
        };
        self.update_next_us();
        due
    }

    fn update_next_us(&mut self) {
        let endings = self.endings.iter().map(|ending| ending.at_us);
        let times = self.running.iter().map(|schedule| schedule.next_us).chain(endings);
        self.next_us = times.min().unwrap_or(u64::MAX);
    }
}
