//! Fault runs ("storms" in reports): the random faults of `wavetank fuzz` hit a cluster of servers under
//! test, which must recover afterwards.

use crate::checks::{Check, Stage};
use crate::explore::shrink_with;
use crate::host::Examinee;
use crate::raft::ServerSet;
use crate::recovery::{SECOND_US, replicate};
use crate::sim::chaos::{self, calm, meddle};
use crate::sim::{Action, Options, Seed, Setup, Workload};
use crate::timeline::{Recording, Stamp, Stamped, Start};
use crate::trial::{Trial, empty};

/// How long a run injects faults, before scaling to the tested server's election timeout.
pub const STORM_US: u64 = 4 * SECOND_US;
/// Shrinking ends after this many server steps, which take a few seconds in Python.
const SHRINK_STEPS_MAX: usize = 60_000;

/// The replayable faults of one run, without the servers' start and the final healing.
#[derive(Clone, Debug)]
pub struct Storm(Recording);

fn begin(examinee: Examinee, setup: &Setup) -> Trial {
    // A learner's server that can only vote, or only follow, needs built-in servers as candidates and
    // leaders.
    let ours = if matches!(examinee.stage, Stage::Vote | Stage::Follow) { 2 } else { 0 };
    let trial =
        Trial::new(examinee, setup, &empty(setup.servers), ServerSet::first(setup.servers - ours), false);
    // Deferred replies get no deadline, since a paused server would miss it.
    trial.host().patience_us = None;
    trial
}

/// Runs until `end_us` or the first error, heals all faults, and checks recovery. Returns the faults that
/// were injected.
fn finish(trial: &mut Trial, end_us: u64) -> Storm {
    trial.pass(end_us.saturating_sub(trial.world.now_us()));
    let end = Stamp { at_us: trial.world.now_us(), k: 0 };
    let setup = trial.world.setup().clone();
    let actions = trial.actions.iter().skip(trial.world.guest_seats().len() as usize).cloned().collect();

    for action in calm(&trial.world) {
        trial.act(trial.timing().action(action));
    }
    // A run that tolerates errors only looks for property violations, so it skips the liveness check.
    if !trial.host().tolerates_errors() {
        replicate(trial, true);
    }
    Storm(Recording { actions, end, ..Recording::new(setup, Start::Empty) })
}

impl Storm {
    pub fn draw(examinee: Examinee, seed: u64) -> (Storm, Trial) {
        let (setup, plan) = chaos::plan(Seed(seed), if seed.is_multiple_of(2) { 3 } else { 5 }, STORM_US);
        // The plan's other options only apply to built-in servers.
        let Options { link, client_timeout_us, client_attempts, .. } = setup.options;
        let timing = examinee.timing;
        let options =
            timing.options(Options { link, client_timeout_us, client_attempts, ..Options::default() });

        let mut trial = begin(examinee, &Setup { options, ..setup });
        trial.act(Action::Workload(Workload {
            clients: 2,
            every_us: timing.long(300_000),
            reads_ppm: 400_000,
            ..Workload::default()
        }));

        for (at_us, action) in plan {
            trial.pass_to(timing.long(at_us));
            // Only built-in servers support these actions.
            if !matches!(action, Action::Send { .. } | Action::StepDown { .. }) {
                let action = match action {
                    Action::SetOptions { options } => {
                        Action::SetLink { from: None, to: None, link: options.link }
                    }
                    action => action,
                };
                trial.act(timing.action(action));
            }
            meddle(&trial.world).map(|action| trial.act(action));
        }
        (finish(&mut trial, timing.long(STORM_US)), trial)
    }

    fn play(&self, examinee: Examinee) -> (Storm, Trial) {
        let mut trial = begin(examinee, &self.0.setup);
        for Stamped { when: Stamp { at_us, .. }, action } in &self.0.actions {
            trial.pass_to(*at_us);
            trial.act(action.clone());
        }
        (finish(&mut trial, self.0.end.at_us), trial)
    }

    pub fn replay(&self, examinee: Examinee) -> Trial {
        self.play(examinee).1
    }

    pub fn shrink(self, examinee: Examinee, check: Check) -> Storm {
        let mut steps = 0;
        let mut attempt = |simpler: &Recording, _: &Recording, _| {
            if simpler.setup.servers < 3 || simpler.setup.check().is_err() {
                return (None, true);
            }

            let (Storm(played), trial) = Storm(simpler.clone()).play(examinee);
            let host = trial.host();
            steps += host.answers.0.len();
            let fails = host.finding.as_ref().is_some_and(|finding| finding.check == check);
            (fails.then_some(played), steps < SHRINK_STEPS_MAX)
        };
        Storm(shrink_with(self.0, u32::MAX, &mut attempt).recording)
    }
}
