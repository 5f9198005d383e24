//! Generates runs with random faults from a seed. They change whenever [`chaos`] does, so runs that must stay
//! fixed are stored as recordings (`golden_fault_runs.rs`).

use wavetank::check::Checker;
use wavetank::explore::weather as weather_by_hand;
use wavetank::sim::{Action, Seed, Setup, World, chaos};
use wavetank::timeline::{Recording, Run, Start, moment};

/// The length of each run, in microseconds.
pub const STORM_US: u64 = 20_000_000;

/// Returns a seed's fault run, with only the features of Figure 2.
pub fn storm(seed: u64) -> Run {
    weather(chaos::plan(Seed(seed), 0, STORM_US))
}

/// Returns a seed's fault run, with Raft's extensions too.
pub fn storm_of_all(seed: u64) -> Run {
    weather(chaos::plan_of_all(Seed(seed), 0, STORM_US))
}

/// Returns a seed's fault run as the fuzzer makes it, including steps in manual mode. It is short, since its
/// recording grows quickly.
pub fn storm_by_hand(seed: u64) -> Run {
    let until_us = STORM_US / 10;
    let (setup, actions) = chaos::plan_of_all(Seed(seed), 0, until_us);
    let mut world = World::new(&setup);
    let mut checker = Checker::new(&world);
    let actions = weather_by_hand(&mut world, actions, until_us, &mut checker);
    let recording = Recording { actions, end: moment(&world), ..Recording::new(setup, Start::Empty) };
    let run = Run::replay(&recording).expect("it makes a run");
    assert_eq!(run.world().events(), world.events(), "the recording is all that was done");
    run
}

/// Applies the planned actions. After every third, also perturbs a message in flight.
fn weather((setup, actions): (Setup, Vec<(u64, Action)>)) -> Run {
    let mut run = Run::new(&setup).expect("a plan makes a run");
    run.keep_events(0);
    for (number, (at_us, action)) in actions.into_iter().enumerate() {
        run.run_until(at_us);
        // A refused action is recorded as an event too.
        let _ = run.act(action);
        if number % 3 == 0
            && let Some(action) = chaos::meddle(run.world())
        {
            let _ = run.act(action);
        }
    }
    run.run_until(STORM_US);
    run
}
