//! `wavetank test` on servers that are right, on servers with a known mistake, and on other people's.

mod foreign;
mod live;
mod own;
mod patches;
mod planted;
mod replay;

use std::ffi::OsString;
use std::time::Duration;
use wavetank_guest::{Failure, Launch, Outcome, Program, Stage, Suite};

/// Far more than a step takes, even on a machine that runs many tests at once.
const LIMIT: Duration = Duration::from_secs(60);

type Start<'a> = &'a (dyn Fn() -> Result<Box<dyn Program>, String> + Sync);

fn is_long() -> bool {
    std::env::var_os("WAVETANK_LONG").is_some()
}

fn is_full() -> bool {
    std::env::var_os("WAVETANK_FULL").is_some()
}

fn process(words: &[OsString]) -> impl Fn() -> Result<Box<dyn Program>, String> + Sync + use<> {
    let launch = Launch { words: words.to_vec(), limit: LIMIT, stop: Default::default() };
    move || Ok(Box::new(launch.start()?) as Box<dyn Program>)
}

fn stage(suite: &Suite, stage: Stage, seed: u64) -> Outcome {
    suite.stage(stage, seed, &mut |_, _, _| true)
}

/// What a learner would be told first.
fn first_failure(start: Start) -> Option<Failure> {
    let suite = Suite::new(start, LIMIT, 2);
    Stage::ALL.into_iter().find_map(|one| stage(&suite, one, 0).failure)
}

/// All stages pass, with ten storms for the last. In the long tier, whole stages pass for a million steps.
#[track_caller]
fn assert_no_false_alarm(name: &str, start: Start) {
    let suite = Suite::new(start, LIMIT, 2);
    let steps_of = |outcome: Outcome| match outcome.failure {
        Some(failure) => panic!("{name} is accused: {}", failure.told()),
        None => outcome.steps,
    };
    let mut steps: u64 = Stage::ALL[..6].iter().map(|one| steps_of(stage(&suite, *one, 0))).sum();
    steps += (0..10).map(|seed| steps_of(suite.storm(seed, true))).sum::<u64>();
    let mut seed = 0;
    while is_long() && steps < 1_000_000 {
        seed += 1;
        steps += Stage::ALL.into_iter().map(|one| steps_of(stage(&suite, one, seed))).sum::<u64>();
    }
    assert!(steps > 50_000, "{name} took only {steps} steps");
    println!("{name}: no error in {steps} steps");
}
