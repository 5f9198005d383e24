//! Generates runs with random faults from a seed. They change whenever [`chaos`] does, so runs that must stay
//! fixed are stored as recordings (`golden_fault_runs.rs`).

use wavetank::check::PropertyChecker;
use wavetank::explore::inject_faults as weather_by_hand;
use wavetank::sim::{Action, Seed, Setup, World, chaos};
use wavetank::timeline::{Recording, Run, StartState, moment};

/// The length of each run, in microseconds.
pub const FAULT_RUN_US: u64 = 20_000_000;

/// Returns a seed's fault run, with only the features of Figure 2.
pub fn fault_run(seed: u64) -> Run {
    inject_faults(chaos::plan(Seed(seed), 0, FAULT_RUN_US))
}

/// Returns a seed's fault run, with Raft's extensions too.
pub fn extended_fault_run(seed: u64) -> Run {
    inject_faults(chaos::plan_with_extensions(Seed(seed), 0, FAULT_RUN_US))
}

/// Returns a seed's fault run as the fuzzer makes it, including steps in manual mode. It is short, since its
/// recording grows quickly.
pub fn manual_fault_run(seed: u64) -> Run {
    let until_us = FAULT_RUN_US / 10;
    let (setup, actions) = chaos::plan_with_extensions(Seed(seed), 0, until_us);
    let mut world = World::new(&setup);
    let mut checker = PropertyChecker::new(&world);
    let actions = weather_by_hand(&mut world, actions, until_us, &mut checker);
    let recording = Recording { actions, end: moment(&world), ..Recording::new(setup, StartState::Empty) };
    let run = Run::replay(&recording).expect("it makes a run");
    assert_eq!(run.world().events(), world.events(), "the recording is all that was done");
    run
}

/// Applies the planned actions. After every third, also perturbs a message in flight.
fn inject_faults((setup, actions): (Setup, Vec<(u64, Action)>)) -> Run {
    let mut run = Run::new(&setup).expect("a plan makes a run");
    run.keep_events(0);
    for (number, (at_us, action)) in actions.into_iter().enumerate() {
        run.run_until(at_us);
        // A refused action is recorded as an event too.
        let _ = run.act(action);
        if number % 3 == 0
            && let Some(action) = chaos::perturb_message(run.world())
        {
            let _ = run.act(action);
        }
    }
    run.run_until(FAULT_RUN_US);
    run
}
