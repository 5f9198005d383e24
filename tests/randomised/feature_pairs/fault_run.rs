//! One test run of a feature combination. The combination's name and the run's number determine its options
//! and actions.

use super::combined_checker::{CheckPremiseCounts, FeaturePairChecker};
use super::feature_actions::{self, DelayedActions};
use super::features::{FeatureCombination, PortableRng, RaftFeature, options};
use std::collections::BTreeMap;
use wavetank::sim::{Action, Setup, SimOptions, World};
use wavetank::timeline::{Recording, StartState, TimedAction, moment};

/// The period of faults and operations. It starts after there has been time to elect a leader.
const TROUBLE_US: (u64, u64) = (600_000, 3_000_000);
/// How long the cluster runs undisturbed afterwards: five election timeouts, and sometimes long enough for
/// all of the checker's deadlines.
const PEACE_US: [u64; 4] = [2_500_000, 2_500_000, 2_500_000, 7_000_000];

/// The result of one test run.
pub struct FeaturePairRunResult {
    pub premise_counts: CheckPremiseCounts,
    /// The first failure, with the path of its recording.
    pub failure: Option<String>,
}

/// A step that is scheduled in a test run.
enum ScheduledTestAction {
    Act(Action),
    Use(RaftFeature),
    Fault,
    Request,
    LoseTimeoutNow,
    Repair,
}

/// The scheduled steps, in order of time.
#[derive(Default)]
struct TestActionSchedule {
    steps: BTreeMap<(u64, u32), ScheduledTestAction>,
    planned: u32,
}

impl TestActionSchedule {
    fn add(&mut self, at_us: u64, step: ScheduledTestAction) {
        self.steps.insert((at_us, self.planned), step);
        self.planned += 1;
    }

    fn add_deeds(&mut self, now_us: u64, deeds: DelayedActions) {
        for (in_us, action) in deeds {
            // No fault may last beyond the period of faults.
            let at_us = (now_us + in_us).min(TROUBLE_US.1.max(now_us));
            self.add(at_us, ScheduledTestAction::Act(action));
        }
    }
}

/// Simulates and checks one run of a combination.
pub fn run_combination(cell: FeatureCombination, run_number: u64) -> FeaturePairRunResult {
    let dice = &mut PortableRng::of(cell, run_number);
    let (mut early, mut late) = options(cell, dice);
    let servers = dice.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 7]);
    // Some runs have no writes, so that a leader may lack an entry of its own term.
    let reads_only = dice.one_in(4);
    if reads_only {
        (early.workload_every_us, late.workload_every_us) = (0, 0);
    }
    let setup = Setup { options: early, ..Setup::new(servers, dice.seed()) };
    let end_us = TROUBLE_US.1 + dice.pick(&PEACE_US);
    let mut agenda = agenda(cell, late, end_us, dice);

    let mut world = World::new(&setup);
    let mut watcher = FeaturePairChecker::new(&world);
    let mut actions = Vec::new();
    while let Some(((at_us, _), step)) = agenda.steps.pop_first() {
        world.run_until(at_us, &mut watcher);
        let now_us = world.now_us();
        match step {
            ScheduledTestAction::Act(action) => {
                actions.push(TimedAction { when: moment(&world), action: action.clone() });
                // A refused action is recorded as an event, so the result can be ignored.
                let _ = world.act(&action, &mut watcher);
            }
            ScheduledTestAction::Use(feature) => {
                agenda.add_deeds(now_us, feature_actions::use_of(feature, &world, dice))
            }
            ScheduledTestAction::Fault => agenda.add_deeds(now_us, feature_actions::fault(&world, dice)),
            ScheduledTestAction::Request => {
                agenda.add(now_us, ScheduledTestAction::Act(feature_actions::request(reads_only, dice)))
            }
            ScheduledTestAction::LoseTimeoutNow => {
                agenda.add_deeds(now_us, feature_actions::lose_timeout_now(&world))
            }
            ScheduledTestAction::Repair => agenda.add_deeds(now_us, feature_actions::repair(&world)),
        }
        if watcher.wrong().is_some() {
            break;
        }
    }
    world.run_until(end_us, &mut watcher);
    let wrong = watcher.wrong().map(|wrong| {
        let mut recording = Recording::new(setup, StartState::Empty);
        (recording.actions, recording.end) = (actions, moment(&world));
        format!("{wrong}\n    {}", save_recording(cell, run_number, &recording))
    });
    FeaturePairRunResult { premise_counts: watcher.held(), failure: wrong }
}

/// Schedules a run, in which both features are repeatedly exercised at nearly the same moment.
fn agenda(
    cell: FeatureCombination,
    late: SimOptions,
    end_us: u64,
    dice: &mut PortableRng,
) -> TestActionSchedule {
    let (from_us, to_us) = TROUBLE_US;
    let mut agenda = TestActionSchedule::default();
    let switch_us = cell.later().map(|_| dice.between(900_000, 1_800_000));
    let mut encounters: Vec<u64> =
        (0..dice.between(2, 4)).map(|_| dice.between(from_us, to_us - 300_000)).collect();
    if let Some(switch_us) = switch_us {
        agenda.add(switch_us, ScheduledTestAction::Act(Action::SetOptions { options: late.into() }));
        encounters.push(switch_us);
    }
    for at_us in encounters {
        for feature in cell.features() {
            let apart_ms = dice.pick(&[0, 0, 5, 30, 100, 300]);
            let early_us = dice.between(0, 60_000);
            let at_us = match switch_us {
                // The other feature should be in use when this one is switched on.
                Some(switch_us) if cell.later() == Some(feature) => switch_us.max(at_us),
                Some(switch_us) if switch_us == at_us => at_us - early_us,
                _ => at_us,
            };
            let at_us = at_us + dice.between(0, apart_ms * 1000);
            agenda.add(at_us, ScheduledTestAction::Use(feature));
            if feature == RaftFeature::Transfer && dice.one_in(4) {
                // Drop the TimeoutNow just after it is sent.
                agenda.add(at_us + 1, ScheduledTestAction::LoseTimeoutNow);
            }
        }
    }
    for _ in 0..dice.between(0, 2) {
        agenda.add(dice.between(from_us, to_us - 500_000), ScheduledTestAction::Fault);
    }
    for _ in 0..dice.between(4, 10) {
        agenda.add(dice.between(300_000, end_us), ScheduledTestAction::Request);
    }
    agenda.add(to_us, ScheduledTestAction::Repair);
    agenda
}

/// Saves the recording of a failed run, and returns a text with its path.
fn save_recording(cell: FeatureCombination, run_number: u64, recording: &Recording) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() { c } else { '-' };
    let name: String = cell.to_string().replace(" × ", "-").chars().map(plain).collect();
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../target/seams");
    let file = folder.join(format!("{name}-{run_number}.json"));
    match std::fs::create_dir_all(&folder).and_then(|()| std::fs::write(&file, recording.to_json())) {
        Ok(()) => format!("the recording: {}", file.display()),
        Err(why) => format!("the recording could not be written: {why}"),
    }
}
