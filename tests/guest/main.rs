//! Tests `wavetank test` on correct servers, on servers with a planted mistake, and on third-party libraries.

#![cfg(not(target_arch = "wasm32"))]

mod builtin_server;
mod builtin_server_as_guest;
mod debugging;
mod deciding_steps;
mod failure_recordings;
#[cfg(unix)]
#[path = "../common/folders.rs"]
mod folders;
#[cfg(unix)]
mod go_lab;
#[path = "../common/interpreter.rs"]
mod interpreter;
mod line_marks;
mod lookahead_run;
mod planted_mistakes;
mod protocol_slips;
mod solution_patches;
mod stage_rules;
mod story;
mod third_party;
mod timeout_units;
mod unseen_servers;
mod unusual_servers;

use std::ffi::OsString;
use std::time::Duration;
use wavetank_guest::{
    CourseStage, GuestLaunchConfig, GuestLineTransport, GuestTestFailure, GuestTestKind, GuestTestSuite,
    StageOutcome,
};

/// The time limit for one step. It is ample even on a machine that runs many tests at once.
const LIMIT: Duration = Duration::from_secs(60);

const RANDOM_STEP_TESTS: u64 = 400;

type ProgramLauncher<'a> = &'a (dyn Fn() -> Result<Box<dyn GuestLineTransport>, String> + Sync);

fn is_long() -> bool {
    std::env::var_os("WAVETANK_LONG").is_some()
}

/// Returns the first case of each kind in a catalogue. The long tier takes all of them.
fn one_of_each<T, K: Ord>(mut cases: Vec<T>, kind: impl Fn(&T) -> K) -> Vec<T> {
    let mut kinds = std::collections::BTreeSet::new();
    cases.retain(|case| kinds.insert(kind(case)) || is_long());
    cases
}

fn process(words: &[OsString]) -> impl Fn() -> Result<Box<dyn GuestLineTransport>, String> + Sync + use<> {
    let launch = GuestLaunchConfig { words: words.to_vec(), limit: LIMIT, stop: Default::default() };
    move || Ok(Box::new(launch.start()?) as Box<dyn GuestLineTransport>)
}

fn stage(suite: &GuestTestSuite, stage: CourseStage, seed: u64) -> StageOutcome {
    suite.stage(stage, seed, &mut |_, _, _| true)
}

/// Runs part of a stage: its fixed step tests, the first random ones and one seed of each scenario, or one
/// fault run.
fn sample(suite: &GuestTestSuite, stage: CourseStage, seed: u64, drills: u64) -> StageOutcome {
    suite.stage(stage, seed, &mut |kind, done, all| {
        kind == GuestTestKind::StepTest && done + RANDOM_STEP_TESTS < all + drills
    })
}

/// Returns the failure of the first stage that fails.
fn first_failure(start: ProgramLauncher) -> Option<GuestTestFailure> {
    let suite = GuestTestSuite::new(start, LIMIT, 1).stopping_early();
    CourseStage::ALL.into_iter().find_map(|one| stage(&suite, one, 0).failure)
}

fn failure_in(start: ProgramLauncher, one: CourseStage, seed: u64) -> Option<GuestTestFailure> {
    stage(&GuestTestSuite::new(start, LIMIT, 1).stopping_early(), one, seed).failure
}

#[track_caller]
fn passed_steps(name: &str, outcome: StageOutcome) -> u64 {
    match outcome.failure {
        Some(failure) => panic!("{name} is accused: {}", failure.to_terminal_text()),
        None => outcome.steps,
    }
}

/// Asserts that a sample of each stage's tests passes. The long tier runs whole stages.
#[track_caller]
fn assert_sample_passes(name: &str, start: ProgramLauncher, seed: u64) {
    if is_long() {
        return assert_no_false_alarm(name, start);
    }
    let suite = GuestTestSuite::new(start, LIMIT, 1);
    let steps: u64 =
        CourseStage::ALL.into_iter().map(|one| passed_steps(name, sample(&suite, one, seed, 20))).sum();
    assert!(steps > 3000, "{name} took only {steps} steps");
    println!("{name}: no error in {steps} steps");
}

/// Asserts that all stages pass, with ten fault runs for the last. The long tier repeats whole stages for a
/// million steps.
#[track_caller]
fn assert_no_false_alarm(name: &str, start: ProgramLauncher) {
    let suite = GuestTestSuite::new(start, LIMIT, 2);
    let steps_of = |outcome| passed_steps(name, outcome);
    let mut steps: u64 = CourseStage::ALL[..6].iter().map(|one| steps_of(stage(&suite, *one, 0))).sum();
    steps += (0..10).map(|seed| steps_of(suite.test_fault_run(seed, true))).sum::<u64>();
    let mut seed = 0;
    while is_long() && steps < 1_000_000 {
        seed += 1;
        steps += CourseStage::ALL.into_iter().map(|one| steps_of(stage(&suite, one, seed))).sum::<u64>();
    }
    assert!(steps > 50_000, "{name} took only {steps} steps");
    println!("{name}: no error in {steps} steps");
}
