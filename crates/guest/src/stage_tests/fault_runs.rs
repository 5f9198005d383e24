//! Fault runs ("storms" in reports): the random faults of `wavetank fuzz` hit a cluster of servers under
//! test, which must recover afterwards.

use super::fault_script::{FaultRunSubject, GuestFaultScript};
use super::liveness::{SECOND_US, replicate};
use crate::cluster::protocol_host::{GuestUnderTest, JsonProtocolGuestHost};
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::stages_and_checks::CourseStage;
use wavetank_raft::ServerSet;
use wavetank_sim::chaos::{self, perturb_message};
use wavetank_sim::{Action, Seed, Setup, SimOptions, Workload};
use wavetank_timeline::Recording;

/// How long a run injects faults, before scaling to the tested server's election timeout.
pub const FAULTS_DURATION_US: u64 = 4 * SECOND_US;

impl FaultRunSubject for GuestUnderTest<'_> {
    type Host = JsonProtocolGuestHost;

    fn begin(self, setup: &Setup) -> GuestTestRun {
        // A learner's server that can only vote, or only follow, needs built-in servers as candidates and
        // leaders.
        let ours = if matches!(self.stage, CourseStage::Vote | CourseStage::Follow) { 2 } else { 0 };
        let guests = ServerSet::first(setup.servers - ours);
        let trial = GuestTestRun::new(self, setup, &empty_followers(setup.servers), guests, false);
        // Deferred replies get no deadline, since a paused server would miss it.
        trial.host().max_delay_us = None;
        trial
    }

    fn check_recovery(self, trial: &mut GuestTestRun) {
        // A run that tolerates errors only looks for property violations.
        if !trial.host().tolerates_errors() {
            replicate(trial, true);
        }
    }

    fn is_worth_replaying(self, _: &Recording, _: &Recording) -> bool {
        true
    }
}

/// Plays the fault run of this seed.
pub fn sample_fault_run(examinee: GuestUnderTest, seed: u64) -> (GuestFaultScript, GuestTestRun) {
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

    let mut trial = examinee.begin(&Setup { options, ..setup });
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
    (GuestFaultScript::finish(examinee, &mut trial, timing.scale_long(FAULTS_DURATION_US)), trial)
}
