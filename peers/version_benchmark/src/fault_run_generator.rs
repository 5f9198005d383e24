//! Generates recordings of runs with random faults, for both builds to replay.

use std::path::Path;
use std::process::ExitCode;
use wavetank::check::PropertyChecker;
use wavetank::explore::{FAULT_DURATION_US, FuzzFeatureSet, inject_faults};
use wavetank::raft::Rules;
use wavetank::sim::World;
use wavetank::timeline::{Recording, StartState, moment};

/// Writes `count` recordings into a folder, one for each seed from 0.
pub fn write_recordings(folder: &Path, count: u64) -> ExitCode {
    std::fs::create_dir_all(folder).expect("the folder can be made");
    for seed in 0..count {
        let (setup, actions) = FuzzFeatureSet::All.sample(seed, 0, FAULT_DURATION_US, Rules::ALL_ON, |_| {});
        let mut world = World::new(&setup);
        let mut checker = PropertyChecker::new(&world);
        let actions = inject_faults(&mut world, actions, FAULT_DURATION_US, &mut checker);
        let recording =
            Recording { actions, end: moment(&world), ..Recording::new(setup, StartState::Empty) };
        std::fs::write(folder.join(format!("{seed:04}.json")), recording.to_json())
            .expect("a recording can be written");
    }
    ExitCode::SUCCESS
}
