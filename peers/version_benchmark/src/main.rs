//! Prints one measurement of one build of Wavetank. `cargo xtask bench --builds` compiles this source against
//! two versions of the library and runs them alternately, so it may use only the API that both have.
//!
//! It measures CPU time where it can, which a busy machine disturbs less than wall-clock time.

mod cpu_time;
mod fault_run_generator;

use cpu_time::measure_seconds;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Instant;
use wavetank::check::PropertyChecker;
use wavetank::check::goal::Goal;
use wavetank::explore::{SearchConfig, SearchStepGranularity, search};
use wavetank::raft::Unobserved;
use wavetank::sim::{Setup, SimOptions, World};
use wavetank::timeline::{Recording, Run, RunDriver, SeekTarget, StartState, Timeline};

const USAGE: &str = "\
usage: builds MEASUREMENT [SEED]
  storms FOLDER NUMBER       makes recordings of storms over all of Raft
  digests FOLDER             the digest of each recording
  checks FOLDER              simulated minutes a second, with all checks
  replay FOLDER              the same, with events, digest and trace
  world, requests            simulated seconds a second: five servers, no observer; with 10 requests a second
  traced, traced-requests    the same with checks, events, digest and trace
  search, search2            distinct states a second, on one thread and on two
  seek                       milliseconds to any moment of an hour, 95th percentile";

/// Simulated seconds of each run.
const SECONDS: u64 = 1000;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let number = |text: Option<&&str>| text.and_then(|text| text.parse().ok()).unwrap_or(1);
    let measured = match words[..] {
        ["storms", folder, count] => {
            return fault_run_generator::write_recordings(Path::new(folder), number(Some(&count)));
        }
        ["digests", folder] => return digests(folder),
        ["checks", folder] => replayed(folder, checked),
        ["replay", folder] => replayed(folder, |recording| drop(Run::replay(recording))),
        ["world", ref seed @ ..] => unobserved(&setup(0, number(seed.first()))),
        ["requests", ref seed @ ..] => unobserved(&setup(100_000, number(seed.first()))),
        ["traced", ref seed @ ..] => traced(&setup(0, number(seed.first()))),
        ["traced-requests", ref seed @ ..] => traced(&setup(100_000, number(seed.first()))),
        ["search"] => states(1),
        ["search2"] => states(2),
        ["seek"] => seek(),
        _ => {
            eprintln!("{USAGE}");
            return ExitCode::FAILURE;
        }
    };
    println!("{measured}");
    ExitCode::SUCCESS
}

fn setup(workload_every_us: u64, seed: u64) -> Setup {
    Setup { options: SimOptions { workload_every_us, ..SimOptions::raftscope() }, ..Setup::new(5, seed) }
}

/// The recordings of a folder, by name.
fn recordings(folder: &str) -> Vec<(String, Recording)> {
    let entries = std::fs::read_dir(folder).expect("there is such a folder");
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    // Skip the hidden files that macOS leaves.
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort();
    let read = |path: &PathBuf| {
        let text = std::fs::read_to_string(path).expect("a recording is a text");
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        Some((name, Recording::from_json(&text).ok()?))
    };
    paths.iter().filter_map(read).collect()
}

fn digests(folder: &str) -> ExitCode {
    for (name, recording) in recordings(folder) {
        match Run::replay(&recording) {
            Ok(run) => println!("{name} {} {}", run.digest(), run.violations().len()),
            Err(why) => println!("{name} {why}"),
        }
    }
    ExitCode::SUCCESS
}

/// Replays a folder's recordings, and returns simulated minutes per second.
fn replayed(folder: &str, replay: impl Fn(&Recording)) -> f64 {
    let recordings = recordings(folder);
    let us: u64 = recordings.iter().map(|(_, recording)| recording.end.at_us).sum();
    us as f64 / 60e6 / measure_seconds(|| recordings.iter().for_each(|(_, recording)| replay(recording)))
}

/// Replays a recording with the property checker, but without a trace.
fn checked(recording: &Recording) {
    let mut world = World::new(&recording.setup);
    let mut checker = PropertyChecker::new(&world);
    for stamped in &recording.actions {
        go_to((stamped.when.at_us, stamped.when.k), &mut world, &mut checker);
        let _ = world.act(&stamped.action, &mut checker);
    }
    go_to((recording.end.at_us, recording.end.k), &mut world, &mut checker);
}

/// Runs all events before the given moment.
fn go_to((at_us, k): (u64, u32), world: &mut World, checker: &mut PropertyChecker) {
    if at_us > world.now_us() {
        world.run_until(at_us - 1, checker);
    }
    while world.next_us().is_some_and(|next_us| next_us <= at_us)
        && (world.now_us() < at_us || world.at_instant() < k)
        && k > 0
    {
        world.step(checker);
    }
    world.pass_to(at_us);
}

fn unobserved(setup: &Setup) -> f64 {
    let mut world = World::new(setup);
    SECONDS as f64 / measure_seconds(|| world.run_until(SECONDS * 1_000_000, &mut Unobserved))
}

fn traced(setup: &Setup) -> f64 {
    let mut run = Run::new(setup).expect("the setup makes a run");
    SECONDS as f64 / measure_seconds(|| run.run_until(SECONDS * 1_000_000))
}

/// Returns the distinct states per wall-clock second of an exhaustive search of Figure 2 within small bounds.
fn states(threads: usize) -> f64 {
    let goal: Goal = "violated".parse().expect("it is a goal");
    let within = SearchConfig {
        threads,
        states_max: 2_000_000,
        ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal)
    };
    let start = Instant::now();
    let states = search(&within, |_| true).progress.states;
    states as f64 / start.elapsed().as_secs_f64()
}

fn seek() -> f64 {
    const SEEKS: u64 = 300;
    let mut timeline = Timeline::new(&setup(100_000, 1), StartState::Empty).expect("the setup makes a run");
    timeline.run_until(3_600_000_000);
    let events = timeline.events_known();
    let mut times: Vec<f64> = Vec::new();
    for n in 0..SEEKS {
        let to = n.wrapping_mul(0x9e37_79b9_7f4a_7c15) % events;
        times.push(1e3 * measure_seconds(|| while !timeline.seek(SeekTarget::Events(to), u64::MAX / 2) {}));
    }
    times.sort_by(f64::total_cmp);
    times[times.len() * 95 / 100]
}
