//! Runs fault schedules: picks each fault's target, injects it, and undoes it later.

use super::{World, WorldObserver};
use crate::action::Action;
use crate::action_refusal::ActionRefusal;
use crate::event::{EventId, EventKind};
use crate::fault_schedule::{DueFaultOrRecovery, PeriodicFaultSchedule, ScheduledRecovery};
use crate::ids::Endpoint;
use crate::range_checks::SPAN_US_MAX;
use crate::rng::{RandomSamplePurpose, sample, within};
use crate::scheduled_fault_kinds::ScheduledFaultKind;
use crate::server::Server;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{ServerId, ServerSet};

/// The shortest period of a schedule, in microseconds.
const EVERY_US_MIN: u64 = 1000;

impl World {
    /// Validates an action that sets or ends a schedule.
    pub(super) fn check_schedule(
        &self,
        fault: ScheduledFaultKind,
        every_us: u64,
        for_us: Option<u64>,
    ) -> Result<(), ActionRefusal> {
        let nonsense = |why: LocalizedText| Err(ActionRefusal::Nonsense { why });
        let known = self.schedules.of(fault);
        match (every_us, for_us) {
            (0, _) if known.is_none() => nonsense(say!("cannot-end-schedule", fault = fault.name())),
            (0, _) => Ok(()),
            (every_us, _) if !(EVERY_US_MIN..=SPAN_US_MAX).contains(&every_us) => {
                nonsense(say!("cannot-schedule-so-often"))
            }
            (_, Some(for_us)) if !(1..=SPAN_US_MAX).contains(&for_us) => {
                nonsense(say!("cannot-schedule-so-long"))
            }
            (_, Some(_)) if !fault.ends() => nonsense(say!("cannot-schedule-end-of-transfer")),
            (_, None) if fault == ScheduledFaultKind::StallDisk => {
                nonsense(say!("cannot-schedule-endless-stall"))
            }
            _ if known.is_some_and(|known| {
                (known.fault, known.every_us, known.for_us) == (fault, every_us, for_us)
            }) =>
            {
                Err(ActionRefusal::Already)
            }
            _ => Ok(()),
        }
    }

    pub(super) fn set_schedule(
        &mut self,
        fault: ScheduledFaultKind,
        every_us: u64,
        for_us: Option<u64>,
        cause: EventId,
    ) {
        if every_us == 0 {
            return self.schedules.end(fault);
        }
        let next_us = self.now_us + every_us;
        self.schedules.begin(PeriodicFaultSchedule { fault, every_us, for_us, next_us, done: 0, cause });
    }

    /// Carries out the next due injection or recovery.
    pub(super) fn do_scheduled<W: WorldObserver>(&mut self, observer: &mut W) -> Option<EventId> {
        match self.schedules.take_due(self.now_us)? {
            DueFaultOrRecovery::Ending(ScheduledRecovery { action, cause, .. }) => {
                Some(self.act_with_cause(&action, Some(cause), observer).0)
            }
            DueFaultOrRecovery::Schedule(schedule) => Some(self.inject_fault(&schedule, observer)),
        }
    }

    /// Injects a schedule's fault. If there is no target, the event shows the schedule's own action as
    /// refused.
    fn inject_fault<W: WorldObserver>(
        &mut self,
        schedule: &PeriodicFaultSchedule,
        observer: &mut W,
    ) -> EventId {
        let action = match self.sample_action(schedule) {
            Ok(action) => action,
            Err(refusal) => {
                let what = || EventKind::Acted { action: schedule.action(), refused: Some(refusal) };
                let draft = self.begin_event(None, [Some(schedule.cause), None], what, observer);
                return self.finish_event(&draft, observer);
            }
        };

        let (id, done) = self.act_with_cause(&action, Some(schedule.cause), observer);
        let undo = recovery_action(&action).filter(|_| done.is_ok());
        if let Some((for_us, action)) = schedule.for_us.zip(undo) {
            let at_us = self.now_us + for_us;
            self.schedules.end_later(ScheduledRecovery { at_us, action, cause: id });
        }
        id
    }

    /// Samples the action for a schedule's next injection.
    fn sample_action(&self, schedule: &PeriodicFaultSchedule) -> Result<Action, ActionRefusal> {
        let nothing = |why: LocalizedText| ActionRefusal::Nonsense { why };
        let nobody = || nothing(say!("cannot-no-server-runs"));
        let word = |k| {
            let number = schedule.fault.number();
            sample(self.setup.seed, RandomSamplePurpose::Schedule, number, schedule.done, k)
        };
        let one_of = |these: Vec<ServerId>| {
            let last = these.len().checked_sub(1)?;
            these.get(within(word(0), 0, last as u64) as usize).copied()
        };
        let those = |which: fn(&&Server) -> bool| -> Vec<ServerId> {
            self.servers.iter().filter(which).map(|server| server.node.id()).collect()
        };

        match schedule.fault {
            ScheduledFaultKind::Crash => {
                let server = one_of(those(|server| server.up)).ok_or_else(nobody)?;
                Ok(Action::Crash { server })
            }
            ScheduledFaultKind::CrashLeader => self.admin_target(None).map(|server| Action::Crash { server }),
            ScheduledFaultKind::Pause => {
                let server = one_of(those(|server| server.is_active())).ok_or_else(nobody)?;
                Ok(Action::Pause { server })
            }
            ScheduledFaultKind::Cut => {
                let here = those(|server| !server.retired);
                let pairs = here.iter().flat_map(|from| here.iter().map(move |to| (*from, *to)));
                let whole = pairs.filter(|&(from, to)| {
                    from != to && !self.network.is_cut(Endpoint::Server(from), Endpoint::Server(to))
                });
                let whole: Vec<(ServerId, ServerId)> = whole.collect();
                let last = whole.len().checked_sub(1).ok_or_else(|| nothing(say!("cannot-no-link-left")))?;
                let (from, to) = whole[within(word(0), 0, last as u64) as usize];
                Ok(Action::Cut { from, to })
            }
            ScheduledFaultKind::Partition => {
                let here = those(|server| !server.retired);
                if here.len() < 2 {
                    return Err(nothing(say!("cannot-partition-one")));
                }
                let mut order = here.clone();
                wavetank_base::collections::sort_by_key(&mut order, |id| (word(u64::from(id.number())), *id));
                let one: ServerSet = order.drain(..here.len() / 2).collect();
                Ok(Action::Partition { groups: vec![one, order.into_iter().collect()] })
            }
            ScheduledFaultKind::Links(preset) => Ok(Action::LinkPreset { preset }),
            ScheduledFaultKind::StallDisk => {
                let server = one_of(those(|server| server.up)).ok_or_else(nobody)?;
                Ok(Action::StallDisk { server, for_us: schedule.for_us.unwrap_or_default() })
            }
            ScheduledFaultKind::Transfer => {
                let leader = self.admin_target(None)?;
                let voters = self.servers[leader.slot()].node.configuration().all_voters();
                let others = those(|server| server.up).into_iter();
                let others = others.filter(|&id| id != leader && voters.contains(id)).collect();
                let to = one_of(others).ok_or_else(|| nothing(say!("cannot-no-other-voter")))?;
                Ok(Action::Transfer { to, at: None })
            }
        }
    }

    /// Cancels the planned recoveries of faults that another action has already ended.
    pub(super) fn drop_stale_recoveries(&mut self) {
        if self.schedules.endings().is_empty() {
            return;
        }
        let mut schedules = std::mem::take(&mut self.schedules);
        schedules.keep_endings(|ending| self.check(&ending.action).is_ok());
        self.schedules = schedules;
    }
}

/// Returns the action that undoes a fault.
fn recovery_action(action: &Action) -> Option<Action> {
    match *action {
        Action::Crash { server } => Some(Action::Restart { server }),
        Action::Pause { server } => Some(Action::Resume { server }),
        Action::Cut { from, to } => Some(Action::Mend { from, to }),
        Action::Partition { .. } | Action::LinkPreset { .. } => Some(Action::Heal),
        _ => None,
    }
}
