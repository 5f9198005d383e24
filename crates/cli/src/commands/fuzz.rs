//! `wavetank fuzz`: random faults, a run for each seed, until a property is violated.
//!
//! A seed gives the same run only within one version, because `sim::chaos` may generate other faults in the
//! next. So the version is printed beside each seed. A recording stays valid across versions.

mod arguments;
mod campaign;

pub use arguments::FuzzArgs;

use crate::campaign::shard_writer::estimate_progress;
use crate::commands::run_recording::{collect_violations, format_violation};
use crate::exit::{CliError, CliOutcome, CliResult};
use crate::formatting::{json_line, pluralise};
use crate::fuzz_text::{describe_untested, format_counts};
use crate::interrupt;
use crate::output_file::print_beside;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::thread_count;
use crate::terminal::StyledTerminalText;
use arguments::FaultEndingArg;
use campaign::{check_canary, run_shard};
use clap::ValueEnum;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Instant;
use wavetank_base::i18n::all;
use wavetank_check::{Property, Violation};
use wavetank_fuzz::{ENDING_US, EventCounts, FuzzConfig, FuzzFeatureSet, FuzzReport, fuzz_seeds};
use wavetank_raft::{Rule, Rules};
use wavetank_sim::SimOptions;
use wavetank_timeline::{RUN_US_MAX, SEMANTICS};

/// Printed beside seeds, which give the same runs only within one version.
const VERSION: &str = env!("CARGO_PKG_VERSION");

pub fn fuzz(arguments: &FuzzArgs) -> CliResult {
    let outputs = arguments.out.iter().chain(&arguments.keep);
    check_outputs(outputs.clone(), [])?;

    // A recording can't be longer than `RUN_US_MAX`, so a longer run could not be replayed.
    let ending_us = if let FaultEndingArg::Never = arguments.ending { 0 } else { ENDING_US };
    if arguments.length + ending_us > RUN_US_MAX {
        return Err(CliError::Message(format!(
            "--length: a run continues for {} s after its faults, and can last at most {} s in all. Use {}s or less, or \
             --ending never.",
            ending_us / 1_000_000,
            RUN_US_MAX / 1_000_000,
            (RUN_US_MAX - ending_us) / 1_000_000
        )));
    }

    let seeds = arguments.own_seeds();
    if let Some(folder) = &arguments.out_dir {
        return run_shard(arguments, folder, seeds);
    }

    check_canary(arguments, seeds.start)?;
    let mut config = arguments.fuzz_config(seeds);
    let restrict = |options: &mut SimOptions| arguments.apply_paper_flag(options);
    let mut result = fuzz_seeds(
        &config,
        thread_count(arguments.threads),
        restrict,
        progress_callback(&config, arguments.budget),
    );
    if arguments.seeds.is_none() && arguments.is_time_up() {
        // Without `--seeds`, running out of time is the normal end.
        config.seeds.end = config.seeds.start + result.runs;
        result.cancelled = false;
    }

    let words = if arguments.json {
        StyledTerminalText::plain(format_json(&config, arguments, &result))
    } else {
        format_text(&config, arguments, &result)
    };
    print_beside(&words, outputs)?;
    for (run, path) in [(&result.first, &arguments.out), (&result.held, &arguments.keep)] {
        if let (Some(run), Some(path)) = (run, path) {
            arguments.saving.save(&run.recording, path)?;
        }
    }

    Ok(match result {
        FuzzReport { cancelled: true, .. } if interrupt::is_requested() => CliOutcome::Interrupted,
        FuzzReport { hits: 1.., .. } if !arguments.finds_ok => CliOutcome::Negative,
        FuzzReport { cancelled: true, .. } => CliOutcome::LimitReached,
        _ => CliOutcome::Success,
    })
}

/// Returns a callback that shows progress, and stops the fuzzer at the deadline.
fn progress_callback(
    config: &FuzzConfig,
    until: Option<Instant>,
) -> impl FnMut(&FuzzReport) -> bool + Send + use<> {
    let of = config.seeds.end - config.seeds.start;
    let (mut progress, begun) = (ProgressLine::with_bar(), Instant::now());
    move |report| {
        progress.show_fraction(|| {
            estimate_progress((report.runs, report.runs, of), begun.elapsed(), report.hits, until)
        });
        until.is_none_or(|until| Instant::now() < until)
    }
}

/// Returns the command line that repeats the run of one seed.
fn repeat_command(arguments: &FuzzArgs, seed: u64) -> String {
    let mut text = format!("wavetank fuzz --seeds {seed}..{}", seed.saturating_add(1));
    if let Some(plan) = arguments.plan.and_then(|plan| plan.to_possible_value()) {
        let _ = write!(text, " --plan {}", plan.get_name());
    }
    let length = arguments.length;
    let _ = match (length % 1_000_000, length % 1000) {
        (0, _) => write!(text, " --length {}s", length / 1_000_000),
        (_, 0) => write!(text, " --length {}ms", length / 1000),
        _ => write!(text, " --length {length}us"),
    };
    if let Some(ending) = arguments.ending.to_possible_value().filter(|ending| ending.get_name() != "drawn") {
        let _ = write!(text, " --ending {}", ending.get_name());
    }
    if let Some(servers) = arguments.servers {
        let _ = write!(text, " --servers {servers}");
    }
    for rule in &arguments.off {
        let _ = write!(text, " --off {rule}");
    }
    if arguments.paper {
        text.push_str(" --paper");
    }
    text
}

/// Formats the result as text: what was run, and then the verdict.
fn format_text(config: &FuzzConfig, arguments: &FuzzArgs, result: &FuzzReport) -> StyledTerminalText {
    let mut text = StyledTerminalText::default();
    if arguments.counts {
        text.push_str(&format_counts(result.counts.iter()));
    }

    let seeds = &config.seeds;
    let _ = writeln!(
        text,
        "Seeds {}..{} (wavetank {VERSION}): {}, {}.",
        seeds.start,
        seeds.end,
        pluralise(result.runs, "run"),
        pluralise(result.simulated_us / 60_000_000, "simulated minute")
    );
    if result.cancelled {
        let _ = writeln!(
            text,
            "{}, with {} left.",
            if interrupt::is_requested() { "Stopped by Ctrl-C" } else { "The time was up" },
            pluralise(seeds.end - seeds.start - result.runs, "seed")
        );
    }
    if let Some(run) = &result.held
        && arguments.keep.is_some()
    {
        let _ = writeln!(text, "All properties held with seed {}. Its recording is kept.", run.seed);
    } else if arguments.keep.is_some() {
        text.push_str("There was no run without a violation, so none is kept.\n");
    }
    text.push_str("\n");
    text.append(format_verdict(config, arguments, result));
    text
}

/// Describes the first violation and how to repeat it, or says that there was none.
fn format_verdict(config: &FuzzConfig, arguments: &FuzzArgs, result: &FuzzReport) -> StyledTerminalText {
    let Some(hit) = &result.first else {
        if result.runs == 0 {
            return StyledTerminalText::verdict(CliOutcome::LimitReached, "No run was finished.\n");
        }
        let untested =
            describe_untested(config.off, config.plan, arguments.paper, |name| result.counts.of(name));
        return match untested.as_str() {
            "" => StyledTerminalText::verdict(CliOutcome::Success, "All properties held.\n"),
            _ => StyledTerminalText::verdict(
                CliOutcome::LimitReached,
                &format!("No property was violated, but that proves little.\n{untested}"),
            ),
        };
    };

    let mut text = StyledTerminalText::default();
    for (violation, events) in collect_violations(&hit.recording) {
        text.push_verdict(CliOutcome::Negative, &format_violation(&violation, &events));
    }
    if arguments.all {
        let first = result.violations.iter().map(|(property, runs)| format!("{property} in {runs}"));
        let _ = writeln!(text, "Runs with a violation: {}. Violated first: {}.", result.hits, all(first));
    }
    let _ = writeln!(text, "Seed {} (wavetank {VERSION}) gives the run above.", hit.seed);
    let _ = writeln!(text, "To repeat it: {}", repeat_command(arguments, hit.seed));
    text.push_str("Another version may make another run of this seed. --out FILE keeps the run itself.\n");
    text
}

/// The output of `fuzz --json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FuzzResultJson<'a> {
    format: &'static str,
    version: u32,
    /// The program's version, within which the seeds give these runs.
    wavetank: &'static str,
    semantics: u32,
    seeds: [String; 2],
    plan: FuzzFeatureSet,
    length_us: u64,
    ending: wavetank_fuzz::HealingMode,
    servers: Option<u8>,
    off: Rules,
    /// The rules that were off, but that no run broke.
    untested: Vec<&'static str>,
    paper: bool,
    runs: u64,
    simulated_us: u64,
    counts: &'a EventCounts,
    hits: u64,
    /// Whether Ctrl-C or `--budget` stopped the fuzzer before the last seed.
    interrupted: bool,
    violations: &'a BTreeMap<Property, u64>,
    /// The first seed whose run violated no property.
    held: Option<String>,
    first: Option<FirstViolationJson<'a>>,
}

#[derive(Serialize)]
struct FirstViolationJson<'a> {
    seed: String,
    violation: Option<&'a Violation>,
    again: String,
}

fn format_json(config: &FuzzConfig, arguments: &FuzzArgs, result: &FuzzReport) -> String {
    let line = FuzzResultJson {
        format: "wavetank-fuzz",
        version: 1,
        wavetank: VERSION,
        semantics: SEMANTICS,
        seeds: [config.seeds.start, config.seeds.end].map(|seed| seed.to_string()),
        plan: config.plan,
        length_us: config.until_us,
        ending: config.ending,
        servers: arguments.servers,
        off: config.off,
        untested: config.off.off().map(Rule::name).filter(|name| result.counts.of(name) == 0).collect(),
        paper: arguments.paper,
        runs: result.runs,
        simulated_us: result.simulated_us,
        counts: &result.counts,
        hits: result.hits,
        interrupted: result.cancelled,
        violations: &result.violations,
        held: result.held.as_ref().map(|run| run.seed.to_string()),
        first: result.first.as_ref().map(|hit| FirstViolationJson {
            seed: hit.seed.to_string(),
            violation: hit.violation.as_ref(),
            again: repeat_command(arguments, hit.seed),
        }),
    };
    json_line(&line)
}
