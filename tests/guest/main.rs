//! Tests `wavetank test` on correct servers, on servers with a planted mistake, and on third-party libraries.

mod fairness;
mod foreign;
#[cfg(unix)]
mod lab;
mod live;
mod own;
mod patches;
mod planted;
mod replay;

use std::ffi::OsString;
use std::time::Duration;
use wavetank_guest::{Failure, Launch, Outcome, Program, Stage, Suite, TrialKind};

/// The time limit for one step. It is ample even on a machine that runs many tests at once.
const LIMIT: Duration = Duration::from_secs(60);

const RANDOM_DRILLS: u64 = 400;

type Start<'a> = &'a (dyn Fn() -> Result<Box<dyn Program>, String> + Sync);

fn is_long() -> bool {
    std::env::var_os("WAVETANK_LONG").is_some()
}

fn process(words: &[OsString]) -> impl Fn() -> Result<Box<dyn Program>, String> + Sync + use<> {
    let launch = Launch { words: words.to_vec(), limit: LIMIT, stop: Default::default() };
    move || Ok(Box::new(launch.start()?) as Box<dyn Program>)
}

fn stage(suite: &Suite, stage: Stage, seed: u64) -> Outcome {
    suite.stage(stage, seed, &mut |_, _, _| true)
}

/// Runs part of a stage: its fixed step tests, the first random ones and one seed of each scenario, or one
/// fault run.
fn sample(suite: &Suite, stage: Stage, seed: u64, drills: u64) -> Outcome {
    suite.stage(stage, seed, &mut |kind, done, all| {
        kind == TrialKind::Drill && done + RANDOM_DRILLS < all + drills
    })
}

/// Returns the failure of the first stage that fails.
fn first_failure(start: Start) -> Option<Failure> {
    let suite = Suite::new(start, LIMIT, 1).stopping_early();
    Stage::ALL.into_iter().find_map(|one| stage(&suite, one, 0).failure)
}

fn failure_in(start: Start, one: Stage, seed: u64) -> Option<Failure> {
    stage(&Suite::new(start, LIMIT, 1).stopping_early(), one, seed).failure
}

#[track_caller]
fn passed_steps(name: &str, outcome: Outcome) -> u64 {
    match outcome.failure {
        Some(failure) => panic!("{name} is accused: {}", failure.told()),
        None => outcome.steps,
    }
}

/// Asserts that a sample of each stage's tests passes. The long tier runs whole stages.
#[track_caller]
fn assert_sample_passes(name: &str, start: Start, seed: u64) {
    if is_long() {
        return assert_no_false_alarm(name, start);
    }
    let suite = Suite::new(start, LIMIT, 1);
    let steps: u64 =
        Stage::ALL.into_iter().map(|one| passed_steps(name, sample(&suite, one, seed, 20))).sum();
    assert!(steps > 3000, "{name} took only {steps} steps");
    println!("{name}: no error in {steps} steps");
}

/// Asserts that all stages pass, with ten fault runs for the last. The long tier repeats whole stages for a
/// million steps.
#[track_caller]
fn assert_no_false_alarm(name: &str, start: Start) {
    let suite = Suite::new(start, LIMIT, 2);
    let steps_of = |outcome| passed_steps(name, outcome);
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
