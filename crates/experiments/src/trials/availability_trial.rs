//! Measures availability under a recurring fault.

use super::running_trial::RunningTrial;
use super::trial_outcome::UnfinishedCause;
use crate::metric::MILLION;
use crate::settings::trial_parameters::{TrialFault, TrialSetting};
use wavetank_raft::{Guard, ServerSet};
use wavetank_sim::{
    Action, BACKGROUND_MAX, Client, DynEventSink, Event, EventSink, RequestOutcome, ScheduledFaultKind,
    StepFactsForChecker, Workload, World,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum FaultPhase {
    Start,
    End,
}

impl TrialSetting {
    /// Returns the number of faults that are due in a trial, which ends at the last write's deadline.
    pub(crate) fn count_due_faults(&self) -> u64 {
        let end_us = (self.duration_us / self.within_us + 1) * self.within_us;
        (end_us - 1) / self.every_us
    }

    /// Returns the times at which the fault starts, and those at which a site returns. The simulator ends
    /// other faults itself.
    fn list_fault_phases(&self) -> impl Iterator<Item = (u64, FaultPhase)> {
        let has_end = self.has_site_fault() && self.for_us < self.every_us;
        let count = match self.fault {
            None => 0,
            // The site never returns.
            Some(_) if self.has_site_fault() && !has_end => 1,
            Some(_) => self.count_due_faults(),
        };
        (1..=count).map(|number| number * self.every_us).flat_map(move |start_us| {
            let end = has_end.then_some((start_us + self.for_us, FaultPhase::End));
            [(start_us, FaultPhase::Start)].into_iter().chain(end)
        })
    }
}

impl RunningTrial<'_> {
    /// Five clients take turns, and each writes once per deadline. A turn that a client misses because it is
    /// still waiting counts as late.
    pub(crate) fn count_punctual_writes(&mut self) -> Result<u32, UnfinishedCause> {
        let TrialSetting { fault, every_us, for_us, within_us, duration_us, .. } = *self.setting;
        self.act(Action::Workload(Workload {
            clients: BACKGROUND_MAX,
            every_us: within_us,
            ..Workload::default()
        }))?;
        if let Some(TrialFault::Scheduled(fault)) = fault {
            self.act(Action::Schedule { fault, every_us, for_us: fault.ends().then_some(for_us) })?;
        }

        let clients = u64::from(BACKGROUND_MAX);
        let turns = clients * (duration_us / within_us);
        let mut phases = self.setting.list_fault_phases().peekable();
        let mut tally = WriteAvailabilityTracker::new(self.from);
        // For each client, the number of events before its latest turn.
        let mut events_before = [0; BACKGROUND_MAX as usize];
        for turn in 1..=turns + clients {
            let due_us = within_us * turn / clients;
            while let Some((at_us, phase)) = phases.next_if(|(at_us, _)| *at_us < due_us) {
                self.advance_to(at_us)?;
                self.apply_fault(phase)?;
            }
            self.advance_to(due_us)?;

            let slot = ((turn - 1) % clients) as usize;
            if turn > clients {
                let client = &self.world.clients()[slot + 1];
                let is_punctual = client.finished.back().is_some_and(|it| {
                    it.called_us + within_us == due_us && matches!(it.outcome, RequestOutcome::Done(_))
                });
                self.disturbances.has_stuck_client |= !is_punctual && is_stuck(&self.world, client);
                tally.count(is_punctual, events_before[slot]);
                let (from, late_turns) = tally.longest_outage;
                self.from = from;
                self.lasts_us = Some(within_us + late_turns * within_us / clients);
            }
            events_before[slot] = self.world.events();
        }

        Ok((tally.punctual * u64::from(MILLION) / turns) as u32)
    }

    fn apply_fault(&mut self, phase: FaultPhase) -> Result<(), UnfinishedCause> {
        let site = self.setting.site(self.setting.fault_site);
        if self.setting.has_site_fault() && phase == FaultPhase::Start && site.contains(self.first_leader) {
            self.disturbances.has_missed_leader |=
                self.world.leader().is_some_and(|it| !site.contains(it.node.id()));
        }

        match (self.setting.fault, phase) {
            (None, _) => Ok(()),
            (Some(TrialFault::Scheduled(fault)), _) => self.await_injection(fault),
            (Some(TrialFault::CutSite), FaultPhase::Start) => {
                let others = ServerSet::from_iter(self.setting.ids()).minus(site);
                self.act(Action::Partition { groups: vec![site, others] })
            }
            (Some(TrialFault::CutSite), FaultPhase::End) => self.act(Action::Heal),
            (Some(TrialFault::CrashSite), _) => {
                let action = if phase == FaultPhase::Start { Action::crash } else { Action::restart };
                site.minus(self.setting.down_servers()).iter().try_for_each(|server| self.act(action(server)))
            }
        }
    }

    /// Runs the events of this instant up to the scheduled fault, and notes if the simulator skips it.
    fn await_injection(&mut self, fault: ScheduledFaultKind) -> Result<(), UnfinishedCause> {
        let mut detector = ActionDetector { has_acted: false };
        while self.world.schedules().of(fault).is_some_and(|it| it.next_us == self.world.now_us()) {
            self.check_event_limit()?;
            detector.has_acted = false;
            self.world.step(&mut DynEventSink::of(&mut detector, &mut Vec::new()));
        }
        self.disturbances.skipped_faults += u32::from(!detector.has_acted);
        Ok(())
    }
}

/// Returns whether a client is directed to a leader that can't reach a majority, and won't step down.
fn is_stuck(world: &World, client: &Client) -> bool {
    let Some(leader) = world.server(client.target).and_then(|server| server.node.leader()) else {
        return false;
    };
    let unreachable = world.network().cuts()[leader.slot()].iter().count();
    !world.options().raft.check_quorum && 2 * unreachable >= world.servers().len()
}

/// Notes whether an action has succeeded.
struct ActionDetector {
    has_acted: bool,
}

impl EventSink for ActionDetector {
    fn watches(&self) -> bool {
        false
    }

    fn hear(&mut self, _: &World, step: &StepFactsForChecker, _: Option<Event>, _: &mut Vec<Guard>) {
        self.has_acted |= step.acted;
    }
}

/// Counts punctual writes and finds the longest outage. An outage is a pair: the number of events before the
/// last punctual write, and the number of late writes after it.
struct WriteAvailabilityTracker {
    punctual: u64,
    outage: (u64, u64),
    longest_outage: (u64, u64),
}

impl WriteAvailabilityTracker {
    fn new(events_before: u64) -> WriteAvailabilityTracker {
        WriteAvailabilityTracker {
            punctual: 0,
            outage: (events_before, 0),
            longest_outage: (events_before, 0),
        }
    }

    fn count(&mut self, is_punctual: bool, events_before: u64) {
        self.punctual += u64::from(is_punctual);
        self.outage = if is_punctual { (events_before, 0) } else { (self.outage.0, self.outage.1 + 1) };
        if self.outage.1 > self.longest_outage.1 {
            self.longest_outage = self.outage;
        }
    }
}
