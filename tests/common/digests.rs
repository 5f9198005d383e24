//! Storms of a seed, as [`chaos`] plans them now. What is to stay the same for ever is kept as recordings
//! (`golden_storms.rs`).

use wavetank::check::Checker;
use wavetank::explore::weather as weather_by_hand;
use wavetank::sim::{Action, Seed, Setup, World, chaos};
use wavetank::timeline::{Recording, Run, Start, moment};

/// How long each one lasts, in microseconds.
pub const STORM_US: u64 = 20_000_000;

/// The storm of that seed in Figure 2's world.
pub fn storm(seed: u64) -> Run {
    weather(chaos::plan(Seed(seed), 0, STORM_US))
}

/// The storm of that seed over all of Raft.
pub fn storm_of_all(seed: u64) -> Run {
    weather(chaos::plan_of_all(Seed(seed), 0, STORM_US))
}

/// The storm of that seed as a hunt makes it, with what is done by hand while time stands still: a short one, since its
/// recording is long.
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

/// What is planned, and after every third action one with a message that happens to be on its way.
fn weather((setup, actions): (Setup, Vec<(u64, Action)>)) -> Run {
    let mut run = Run::new(&setup).expect("a plan makes a run");
    run.keep_events(0);
    for (number, (at_us, action)) in actions.into_iter().enumerate() {
        run.run_until(at_us);
        // What misses is an event too.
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
