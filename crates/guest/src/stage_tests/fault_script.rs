//! Replays and shrinks the faults of a fault run, for every kind of server under test.

use crate::cluster::guest_host::GuestHost;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::stages_and_checks::JudgeCheck;
use wavetank_fuzz::shrink_with;
use wavetank_sim::Setup;
use wavetank_sim::chaos::heal_all;
use wavetank_timeline::{Recording, RunTimestamp, StartState, TimedAction};

/// Shrinking ends after this many steps of the servers, which take a few seconds.
const SHRINK_STEPS_MAX: u64 = 60_000;
/// Starting a run costs about as much as this many steps.
const STEPS_PER_START: u64 = 100;

/// A server under test, as far as its fault runs differ from those of other kinds.
pub trait FaultRunSubject: Copy {
    type Host: GuestHost;

    /// Starts a cluster of empty servers.
    fn begin(self, setup: &Setup) -> GuestTestRun<Self::Host>;
    /// Checks that the cluster works again, once all faults are healed.
    fn check_recovery(self, trial: &mut GuestTestRun<Self::Host>);
    /// Whether a simpler run is worth the time of a replay.
    fn is_worth_replaying(self, simpler: &Recording, best: &Recording) -> bool;
}

/// The replayable faults of one run, without the servers' start and the final healing.
#[derive(Clone, Debug)]
pub struct GuestFaultScript(Recording);

impl GuestFaultScript {
    /// Runs until `end_us` or the run's end, heals all faults, and checks recovery. Returns the faults that
    /// were injected.
    pub fn finish<S: FaultRunSubject>(
        subject: S,
        trial: &mut GuestTestRun<S::Host>,
        end_us: u64,
    ) -> GuestFaultScript {
        trial.advance_by(end_us.saturating_sub(trial.world.now_us()));
        let end = RunTimestamp { at_us: trial.world.now_us(), k: 0 };
        let setup = trial.world.setup().clone();
        let actions = trial.actions.iter().skip(trial.world.guest_ids().len() as usize).cloned().collect();

        for action in heal_all(&trial.world) {
            trial.act(trial.timing().scale_action(action));
        }
        subject.check_recovery(trial);
        GuestFaultScript(Recording { actions, end, ..Recording::new(setup, StartState::Empty) })
    }

    fn play<S: FaultRunSubject>(&self, subject: S) -> (GuestFaultScript, GuestTestRun<S::Host>) {
        let mut trial = subject.begin(&self.0.setup);
        for TimedAction { when, action } in &self.0.actions {
            trial.advance_to(when.at_us);
            trial.act(action.clone());
        }
        (GuestFaultScript::finish(subject, &mut trial, self.0.end.at_us), trial)
    }

    pub fn replay<S: FaultRunSubject>(&self, subject: S) -> GuestTestRun<S::Host> {
        self.play(subject).1
    }

    /// Returns a shorter run that still ends with a failure of `check`.
    pub fn shrink<S: FaultRunSubject>(self, subject: S, check: JudgeCheck) -> GuestFaultScript {
        let mut steps = 0;
        let mut attempt = |simpler: &Recording, best: &Recording, _| {
            let is_valid = simpler.setup.servers >= 3 && simpler.setup.check().is_ok();
            if !is_valid || !subject.is_worth_replaying(simpler, best) {
                return (None, true);
            }

            let (GuestFaultScript(played), trial) = GuestFaultScript(simpler.clone()).play(subject);
            let host = trial.host();
            steps += host.count_steps().max(STEPS_PER_START);
            let fails = host.fatal_finding().is_some_and(|finding| finding.check == check);
            (fails.then_some(played), steps < SHRINK_STEPS_MAX)
        };
        GuestFaultScript(shrink_with(self.0, u32::MAX, &mut attempt).recording)
    }
}
