//! Storms: the random faults of `wavetank fuzz` on a cluster of guests, which has to recover afterwards.

use crate::checks::Check;
use crate::explore::shrink_with;
use crate::raft::ServerSet;
use crate::recovery::{SECOND_US, replicate};
use crate::sim::chaos::{self, calm, meddle};
use crate::sim::{Action, Options, Seed, Setup, Workload};
use crate::timeline::{Recording, Stamp, Stamped, Start};
use crate::trial::{Examinee, Trial, empty};

/// How long the faults of a storm last.
pub const STORM_US: u64 = 4 * SECOND_US;
/// Shrinking ends after this many steps of the guest, which is a few seconds in Python.
const SHRINK_STEPS_MAX: usize = 60_000;

/// The trouble of a storm, without the guests' start and without the calm at its end.
#[derive(Clone, Debug)]
pub struct Storm(Recording);

fn begin(examinee: Examinee, setup: &Setup) -> Trial {
    Trial::new(examinee, setup, &empty(setup.servers), ServerSet::first(setup.servers), false)
}

/// Ends the trouble, and says what it was.
fn finish(trial: &mut Trial) -> Storm {
    let setup = trial.world.setup().clone();
    let actions = trial.actions.iter().skip(setup.servers.into()).cloned().collect();
    for action in calm(&trial.world) {
        trial.act(action);
    }
    replicate(trial, true);
    Storm(Recording { actions, ..Recording::new(setup, Start::Empty) })
}

/// Actions of one instant follow each other at once, so the time alone says when to replay each.
fn pass_to(trial: &mut Trial, at_us: u64) {
    if at_us > trial.world.now_us() {
        trial.pass(at_us - trial.world.now_us());
    }
}

impl Storm {
    pub fn draw(examinee: Examinee, seed: u64) -> (Storm, Trial) {
        let (setup, plan) = chaos::plan(Seed(seed), if seed.is_multiple_of(2) { 3 } else { 5 }, STORM_US);
        // The other options are those of our own server.
        let Options { link, client_timeout_us, client_attempts, .. } = setup.options;
        let options = Options { link, client_timeout_us, client_attempts, ..Options::default() };
        let mut trial = begin(examinee, &Setup { options, ..setup });
        trial.act(Action::Workload(Workload {
            clients: 2,
            every_us: 300_000,
            reads_ppm: 400_000,
            ..Workload::default()
        }));
        for (at_us, action) in plan {
            pass_to(&mut trial, at_us);
            match action {
                Action::SetOptions { options } => {
                    trial.act(Action::SetLink { from: None, to: None, link: options.link })
                }
                // Only our own server can be told to do these.
                Action::Send { .. } | Action::StepDown { .. } => false,
                action => trial.act(action),
            };
            meddle(&trial.world).map(|action| trial.act(action));
        }
        pass_to(&mut trial, STORM_US);
        // A replay is calm from its last action on, so this one marks the end.
        trial.act(Action::Workload(Workload::none()));
        (finish(&mut trial), trial)
    }

    fn play(&self, examinee: Examinee) -> (Storm, Trial) {
        let mut trial = begin(examinee, &self.0.setup);
        for Stamped { when: Stamp { at_us, .. }, action } in &self.0.actions {
            pass_to(&mut trial, *at_us);
            trial.act(action.clone());
        }
        (finish(&mut trial), trial)
    }

    pub fn replay(&self, examinee: Examinee) -> Trial {
        self.play(examinee).1
    }

    pub fn shrink(self, examinee: Examinee, check: Check) -> Storm {
        let mut steps = 0;
        let mut attempt = |simpler: &Recording, _: &Recording, _| {
            if simpler.setup.servers < 3 {
                return (None, true);
            }
            let (Storm(played), trial) = Storm(simpler.clone()).play(examinee);
            let host = trial.host();
            steps += host.turns.len();
            let fails = host.finding.as_ref().is_some_and(|finding| finding.check == check);
            (fails.then_some(played), steps < SHRINK_STEPS_MAX)
        };
        Storm(shrink_with(self.0, u32::MAX, &mut attempt).recording)
    }
}
