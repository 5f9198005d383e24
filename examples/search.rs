//! Finds a shortest run with two leaders in one term, if servers may vote twice: `cargo run --example search`.

use std::error::Error;
use wavetank::check::Property;
use wavetank::explore::{SearchConfig, SearchStepGranularity, new_manual_run, replay, search};
use wavetank::raft::{Rule, Rules};

const SERVERS: u8 = 3;
/// One step is a timeout, a restart, or a request together with its reply.
const STEP: SearchStepGranularity = SearchStepGranularity::Gesture;

fn main() -> Result<(), Box<dyn Error>> {
    let rules = Rules::without(&[Rule::OneVotePerTerm]);
    let goal = "violated(ElectionSafety)".parse()?;
    let found = search(&SearchConfig { rules, ..SearchConfig::new(SERVERS, STEP, goal) }, |_progress| true);
    let steps = found.run.ok_or("no run within the search's bounds reaches the goal")?;

    println!("Found after {} states:", found.progress.states);
    for (number, step) in (1..).zip(&steps) {
        println!("  {number}. {step}");
    }

    // The search works on a small model. The simulator confirms what it has found.
    let run = replay(new_manual_run(SERVERS, rules)?, STEP, &steps, |_run| {})?;
    for violation in run.violations() {
        println!("{} is violated by {}.", violation.property, violation.servers);
    }

    assert!(run.violations().iter().any(|violation| violation.property == Property::ElectionSafety));
    Ok(())
}

#[test]
fn the_example_runs() -> Result<(), Box<dyn Error>> {
    main()
}
