//! `wavetank test` on servers that are right, on servers with a known mistake, and on other people's.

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

/// Far more than a step takes, even on a machine that runs many tests at once.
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

/// Plays a stage's table of cases, its first random drills and one seed of each scene, or one storm.
fn sample(suite: &Suite, stage: Stage, seed: u64, drills: u64) -> Outcome {
    suite.stage(stage, seed, &mut |kind, done, all| {
        kind == TrialKind::Drill && done + RANDOM_DRILLS < all + drills
    })
}

/// What a learner would be told first.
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

/// A sample of each stage passes. The long tier plays whole stages.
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

/// All stages pass, with ten storms for the last. In the long tier, whole stages pass for a million steps.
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
