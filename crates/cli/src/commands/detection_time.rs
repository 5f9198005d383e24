//! `wavetank power`: measures how much simulated time the fuzzer needs to detect that a rule is off.
//!
//! A fuzzer that finds nothing proves little unless it is known to find bugs, so each rule is turned off in
//! turn. `wavetank fuzz` runs as a child process, so that another build can be measured too.

use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::interrupt;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::parse_length_us;
use crate::terminal::print_report;
use clap::Args;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use wavetank_check::Property;
use wavetank_examples::broken_rules;
use wavetank_fuzz::{ENDING_US, FAULT_DURATION_US};
use wavetank_raft::Rule;

#[derive(Args)]
pub struct BugDetectionTimeArgs {
    /// Which faults occur: figure2 or all
    #[arg(long, default_value = "all", value_parser = ["figure2", "all"])]
    plan: String,
    /// Measure only this rule; can be repeated [default: every rule that some property needs]
    #[arg(long, value_name = "RULE")]
    rule: Vec<Rule>,
    /// How often each rule is to be found
    #[arg(long, value_name = "N", default_value = "9", value_parser = clap::value_parser!(u16).range(1..=1000))]
    times: u16,
    /// How much simulated time to spend until a rule counts as not found
    #[arg(long, value_name = "TIME", default_value = "100m", value_parser = parse_length_us)]
    budget: u64,
    /// Measure this build of wavetank, such as an earlier one [default: this program]
    #[arg(long, value_name = "FILE")]
    program: Option<PathBuf>,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

/// The fields that are needed from the output of `wavetank fuzz --json`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct FuzzSubprocessResult {
    simulated_us: u64,
    violations: BTreeMap<Property, u64>,
    first: Option<FirstFailingSeed>,
}

#[derive(Deserialize)]
struct FirstFailingSeed {
    seed: String,
}

pub fn print_detection_times(arguments: &BugDetectionTimeArgs) -> CliResult {
    interrupt::enable_graceful_stop();
    let program = match &arguments.program {
        Some(program) => program.clone(),
        None => std::env::current_exe().map_err(|why| {
            CliError::Message(format!("this program can't find itself ({why}). Use --program."))
        })?,
    };

    let needed = |rule: &Rule| broken_rules::of(*rule).any(|row| row.falls.is_some());
    let every: Vec<Rule> = Rule::ALL.iter().copied().filter(needed).collect();
    let rules = if arguments.rule.is_empty() { &every } else { &arguments.rule };

    let mut progress = ProgressLine::new();
    let mut rows = Vec::new();
    for (done, &rule) in rules.iter().enumerate() {
        progress.show(|| format!("{done} of {} rules; now {rule}", rules.len()));
        let found = measure_detection(&program, rule, arguments);
        if interrupt::is_requested() {
            break;
        }
        rows.push((rule, found?));
    }
    drop(progress);

    if !rows.is_empty() {
        print_report(&markdown_table(&rows, arguments.budget))?;
    }
    Ok(if interrupt::is_requested() { CliOutcome::Interrupted } else { CliOutcome::Success })
}

/// How quickly the fuzzer detects that one rule is off.
struct RuleDetectionTime {
    /// The median simulated time until a violation.
    median_us: u64,
    /// The properties that were violated first.
    violated: BTreeSet<Property>,
}

/// Measures the detection time repeatedly, each time from the next unused seed. Times are capped at the
/// budget.
fn measure_detection(
    program: &Path,
    rule: Rule,
    arguments: &BugDetectionTimeArgs,
) -> Result<RuleDetectionTime, CliError> {
    let (times, budget_us) = (usize::from(arguments.times), arguments.budget);
    let (mut waits, mut violated) = (Vec::new(), BTreeSet::new());
    let (mut seed, mut waited_us) = (0, 0);
    // Once more than half of the times equal the budget, the median is known.
    let enough = |waits: &[u64]| {
        2 * waits.iter().filter(|&&us| us == budget_us).count() > times || waits.len() == times
    };

    while !enough(&waits) && !interrupt::is_requested() {
        let seeds = (budget_us - waited_us).div_ceil(FAULT_DURATION_US + ENDING_US);
        let result = run_fuzz_process(program, rule, seed..seed + seeds, arguments)?;
        waited_us += result.simulated_us;
        let found = result.first.and_then(|first| first.seed.parse::<u64>().ok());
        seed = found.map_or(seed + seeds, |found| found + 1);

        let shows = |property: &Property| found.is_some() && shows_missing(rule, *property);
        let shown: Vec<Property> = result.violations.into_keys().filter(shows).collect();
        if !shown.is_empty() || waited_us >= budget_us {
            violated.extend(shown);
            waits.push(waited_us.min(budget_us));
            waited_us = 0;
        }
    }

    waits.resize(times, budget_us);
    Ok(RuleDetectionTime { median_us: median(&mut waits), violated })
}

/// Returns the upper median, so that a detection time is never understated.
fn median(of: &mut [u64]) -> u64 {
    of.sort_unstable();
    of[of.len() / 2]
}

/// Whether violating `property` counts as detecting `rule`. For a rule that only protects liveness, only
/// Liveness counts.
fn shows_missing(rule: Rule, property: Property) -> bool {
    let keeps_going = broken_rules::of(rule).all(|row| row.falls == Some(Property::Liveness));
    !keeps_going || property == Property::Liveness
}

fn run_fuzz_process(
    program: &Path,
    rule: Rule,
    seeds: std::ops::Range<u64>,
    arguments: &BugDetectionTimeArgs,
) -> Result<FuzzSubprocessResult, CliError> {
    let mut fuzz = Command::new(program);
    fuzz.args(["fuzz", "--json", "--plan", &arguments.plan, "--off", rule.name()]);
    fuzz.arg("--seeds").arg(format!("{}..{}", seeds.start, seeds.end));
    if let Some(threads) = arguments.threads {
        fuzz.arg("--threads").arg(threads.to_string());
    }

    let output = fuzz.stdin(Stdio::null()).output();
    let output = output.map_err(|why| file_error(program, format!("can't be run ({why}).")))?;
    serde_json::from_slice(&output.stdout).map_err(|_| {
        let output = String::from_utf8_lossy(&output.stderr);
        file_error(program, format!("its `fuzz` gave no result. It said: {}", output.trim()))
    })
}

/// Formats the detection times as a Markdown table.
fn markdown_table(rows: &[(Rule, RuleDetectionTime)], budget_us: u64) -> String {
    let minutes = |us: u64| {
        let bound = if us >= budget_us { "≥ " } else { "" };
        format!("{bound}{:.2}", us as f64 / 60e6)
    };
    let mut text = "| rule off | minutes | violated first |\n|---|---:|---|\n".to_string();
    for (rule, RuleDetectionTime { median_us, violated }) in rows {
        let violated: Vec<String> = violated.iter().map(Property::to_string).collect();
        let _ = writeln!(text, "| `{rule}` | {} | {} |", minutes(*median_us), violated.join(", "));
    }

    let mut all: Vec<u64> = rows.iter().map(|(_, found)| found.median_us).collect();
    let _ = writeln!(text, "| **median** | {} | |", minutes(median(&mut all)));
    text
}
