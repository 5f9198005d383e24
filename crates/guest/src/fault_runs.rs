//! Fault runs ("storms" in reports): the random faults of `wavetank fuzz` hit a cluster of servers under
//! test, which must recover afterwards.

use crate::explore::shrink_with;
use crate::liveness::{SECOND_US, replicate};
use crate::protocol_host::GuestUnderTest;
use crate::raft::ServerSet;
use crate::sim::chaos::{self, heal_all, perturb_message};
use crate::sim::{Action, Seed, Setup, SimOptions, Workload};
use crate::stages_and_checks::{CourseStage, JudgeCheck};
use crate::test_cluster_run::{GuestTestRun, empty_followers};
use crate::timeline::{Recording, RunTimestamp, StartState, TimedAction};

/// How long a run injects faults, before scaling to the tested server's election timeout.
pub const FAULTS_DURATION_US: u64 = 4 * SECOND_US;
/// Shrinking ends after this many server steps, which take a few seconds in Python.
const SHRINK_STEPS_MAX: usize = 60_000;

/// The replayable faults of one run, without the servers' start and the final healing.
#[derive(Clone, Debug)]
pub struct GuestFaultScript(Recording);

fn begin(examinee: GuestUnderTest, setup: &Setup) -> GuestTestRun {
    // A learner's server that can only vote, or only follow, needs built-in servers as candidates and
    // leaders.
    let ours = if matches!(examinee.stage, CourseStage::Vote | CourseStage::Follow) { 2 } else { 0 };
    let trial = GuestTestRun::new(
        examinee,
        setup,
        &empty_followers(setup.servers),
        ServerSet::first(setup.servers - ours),
        false,
    );
    // Deferred replies get no deadline, since a paused server would miss it.
    trial.host().max_delay_us = None;
    trial
}

/// Runs until `end_us` or the first error, heals all faults, and checks recovery. Returns the faults that
/// were injected.
fn run_and_check_recovery(trial: &mut GuestTestRun, end_us: u64) -> GuestFaultScript {
    trial.advance_by(end_us.saturating_sub(trial.world.now_us()));
    let end = RunTimestamp { at_us: trial.world.now_us(), k: 0 };
    let setup = trial.world.setup().clone();
    let actions = trial.actions.iter().skip(trial.world.guest_ids().len() as usize).cloned().collect();

    for action in heal_all(&trial.world) {
        trial.act(trial.timing().scale_action(action));
    }
    // A run that tolerates errors only looks for property violations, so it skips the liveness check.
    if !trial.host().tolerates_errors() {
        replicate(trial, true);
    }
    GuestFaultScript(Recording { actions, end, ..Recording::new(setup, StartState::Empty) })
}

impl GuestFaultScript {
    pub fn sample(examinee: GuestUnderTest, seed: u64) -> (GuestFaultScript, GuestTestRun) {
        let (setup, plan) =
            chaos::plan(Seed(seed), if seed.is_multiple_of(2) { 3 } else { 5 }, FAULTS_DURATION_US);
        // The plan's other options only apply to built-in servers.
        let SimOptions { link, client_timeout_us, client_attempts, .. } = setup.options;
        let timing = examinee.timing;
        let options = timing.scale_options(SimOptions {
            link,
            client_timeout_us,
            client_attempts,
            ..SimOptions::default()
        });

        let mut trial = begin(examinee, &Setup { options, ..setup });
        trial.act(Action::Workload(Workload {
            clients: 2,
            every_us: timing.scale_long(300_000),
            reads_ppm: 400_000,
            ..Workload::default()
        }));

        for (at_us, action) in plan {
            trial.advance_to(timing.scale_long(at_us));
            // Only built-in servers support these actions.
            if !matches!(action, Action::Send { .. } | Action::StepDown { .. }) {
                let action = match action {
                    Action::SetOptions { options } => {
                        Action::SetLink { from: None, to: None, link: options.link }
                    }
                    action => action,
                };
                trial.act(timing.scale_action(action));
            }
            perturb_message(&trial.world).map(|action| trial.act(action));
        }
        (run_and_check_recovery(&mut trial, timing.scale_long(FAULTS_DURATION_US)), trial)
    }

    fn play(&self, examinee: GuestUnderTest) -> (GuestFaultScript, GuestTestRun) {
        let mut trial = begin(examinee, &self.0.setup);
        for TimedAction { when: RunTimestamp { at_us, .. }, action } in &self.0.actions {
            trial.advance_to(*at_us);
            trial.act(action.clone());
        }
        (run_and_check_recovery(&mut trial, self.0.end.at_us), trial)
    }

    pub fn replay(&self, examinee: GuestUnderTest) -> GuestTestRun {
        self.play(examinee).1
    }

    pub fn shrink(self, examinee: GuestUnderTest, check: JudgeCheck) -> GuestFaultScript {
        let mut steps = 0;
        let mut attempt = |simpler: &Recording, _: &Recording, _| {
            if simpler.setup.servers < 3 || simpler.setup.check().is_err() {
                return (None, true);
            }

            let (GuestFaultScript(played), trial) = GuestFaultScript(simpler.clone()).play(examinee);
            let host = trial.host();
            steps += host.answers.0.len();
            let fails = host.finding.as_ref().is_some_and(|finding| finding.check == check);
            (fails.then_some(played), steps < SHRINK_STEPS_MAX)
        };
        GuestFaultScript(shrink_with(self.0, u32::MAX, &mut attempt).recording)
    }
}
