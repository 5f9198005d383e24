//! `wavetank fuzz --out-dir`: runs one shard of a fuzzing campaign, and keeps its results in a file. The
//! process can be killed at any moment; any machine that sees the folder can resume it.

use super::arguments::FuzzArgs;
use crate::campaign::shard_file::{CampaignSettings, CampaignShard, CampaignTotals};
use crate::campaign::shard_writer::{CampaignShardWriter, describe_shard, open_shard};
use crate::campaign::watchdog::{FuzzRunAbortReason, FuzzRunWatchdog};
use crate::exit::{CliError, CliOutcome, CliResult};
use crate::formatting::pluralise;
use crate::interrupt;
use crate::shared_arguments::value_parsers::thread_count;
use crate::terminal::{print_diagnostic, print_error, print_report};
use std::env;
use std::ffi::OsString;
use std::ops::Range;
use std::path::Path;
use std::process::{Command, exit};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;
use wavetank_fuzz::{FuzzConfig, for_seeds, fuzz_seeds};
use wavetank_raft::Rule;
use wavetank_sim::{Digest, Seed};
use wavetank_timeline::SEMANTICS;

/// The maximum simulated length of the run of seed 0, whose digest identifies a build.
const PROBE_US: u64 = 10_000_000;

/// The maximum number of runs in which `--canary` has to find its violation.
const CANARY_RUNS: u64 = 1000;

/// Runs a shard, or resumes it from its file.
pub fn run_shard(arguments: &FuzzArgs, folder: &Path, seeds: Range<u64>) -> CliResult {
    let wanted = CampaignShard::new(
        collect_settings(arguments)?,
        arguments.seeds.clone(),
        arguments.shard.unwrap_or((1, 1)),
        &seeds,
    );
    let (path, mut shard) = open_shard(folder, wanted)?;
    if shard.canary.is_none() && !shard.is_done() {
        shard.canary = check_canary(arguments, shard.next_seed())?;
    }

    let writer = CampaignShardWriter::new(path, shard, arguments.budget);
    let writer = Arc::new(Mutex::new(writer));
    // Save at once, so that a random first seed survives an early kill.
    lock(&writer).save()?;

    let watchdog = FuzzRunWatchdog::new(arguments.run_limit, abort_handler(&writer, arguments));
    let config = arguments.fuzz_config(0..0);
    while !lock(&writer).shard.is_done() && should_continue(arguments) {
        run_remaining_seeds(arguments, &config, &writer, &watchdog);
        let writer = &mut *lock(&writer);
        writer.error.take().map_or(Ok(()), Err)?;
        // Without `--seeds`, the shard ends at the seed where the time ran out.
        if arguments.seeds.is_none() && arguments.is_time_up() {
            writer.shard.end = Some(Seed(writer.shard.next_seed()));
        }
        writer.save()?;
    }

    let writer = &*lock(&writer);
    print_report(&describe_shard(&writer.path, &writer.shard))?;
    Ok(match () {
        () if interrupt::is_requested() => CliOutcome::Interrupted,
        () if writer.shard.sums.failed_runs() > 0 && !arguments.finds_ok => CliOutcome::Negative,
        () if !writer.shard.is_done() => CliOutcome::LimitReached,
        () => CliOutcome::Success,
    })
}

fn should_continue(arguments: &FuzzArgs) -> bool {
    !arguments.is_time_up() && !interrupt::is_requested()
}

/// Collects everything besides the seed that determines a run.
fn collect_settings(arguments: &FuzzArgs) -> Result<CampaignSettings, CliError> {
    let config = arguments.fuzz_config(0..1);
    let probe = FuzzConfig { until_us: config.until_us.min(PROBE_US), ..config.clone() };
    let result = fuzz_seeds(&probe, 1, |options| arguments.apply_paper_flag(options), |_| true);

    let mut digest = Digest::default();
    if let Some(run) = result.first.or(result.held) {
        digest.bytes(run.recording.to_json().as_bytes());
    }
    result.counts.iter().for_each(|(_, times)| digest.word(times));
    if result.cancelled {
        return Err(CliError::Interrupted("stopped by Ctrl-C before the first run.".into()));
    }

    Ok(CampaignSettings {
        wavetank: env!("CARGO_PKG_VERSION").into(),
        semantics: SEMANTICS,
        digest: digest.to_string(),
        plan: config.plan,
        length_us: config.until_us,
        ending: config.ending,
        servers: arguments.servers,
        off: config.off,
        paper: arguments.paper,
        guest: false,
    })
}

/// Checks that the campaign can find bugs at all: with the rule of `--canary` off, some run has to violate a
/// property.
pub fn check_canary(arguments: &FuzzArgs, from: u64) -> Result<Option<Rule>, CliError> {
    let Some(rule) = arguments.canary else { return Ok(None) };
    let config = arguments.fuzz_config(from..from.saturating_add(CANARY_RUNS));
    if !config.off.is_on(rule) {
        return Err(CliError::Message(format!("--canary: ‘{rule}’ is off anyway. Choose another rule.")));
    }

    let off = config.off.set(rule, false);
    let config = FuzzConfig { off, all: false, ..config };
    let result = fuzz_seeds(
        &config,
        thread_count(arguments.threads),
        |options| arguments.apply_paper_flag(options),
        |_| true,
    );
    match result.hits {
        _ if result.cancelled => Err(CliError::Interrupted("stopped by Ctrl-C before the first run.".into())),
        0 => Err(CliError::Message(format!(
            "--canary: this campaign is blind. {} with the rule ‘{rule}’ off violated no property, so it would mean \
             nothing if no other violation was found. Use longer runs (--length), another --plan, or another rule.",
            pluralise(result.runs, "run")
        ))),
        _ => Ok(Some(rule)),
    }
}

fn lock(writer: &Mutex<CampaignShardWriter>) -> MutexGuard<'_, CampaignShardWriter> {
    writer.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Runs the remaining seeds, until the time is up, Ctrl-C is pressed, or the shard can't be saved.
fn run_remaining_seeds(
    arguments: &FuzzArgs,
    config: &FuzzConfig,
    writer: &Arc<Mutex<CampaignShardWriter>>,
    watchdog: &FuzzRunWatchdog,
) {
    let (seeds, given_up) = {
        let shard = &lock(writer).shard;
        (shard.next_seed()..shard.end.map_or(u64::MAX, |end| end.0), shard.given_up.clone())
    };
    let run = |seed: u64| {
        if let Some((_, why)) = given_up.iter().find(|(lost, _)| lost.0 == seed) {
            return Some(CampaignTotals::from_aborted_run(seed, why.clone()));
        }
        watchdog.watch_run(seed, || {
            let one = FuzzConfig { seeds: seed..seed + 1, ..config.clone() };
            let result = fuzz_seeds(&one, 1, |options| arguments.apply_paper_flag(options), |_| true);
            // A cancelled run is incomplete, so it is not counted.
            (!result.cancelled).then(|| CampaignTotals::from_report(result))
        })
    };

    for_seeds(seeds, thread_count(arguments.threads), run, |_, sums| {
        sums.is_some_and(|sums| lock(writer).add_run(sums, arguments.save_every))
            && should_continue(arguments)
    });
}

/// Returns the handler for a run that panics or hangs. It records the seed in the shard, and restarts the
/// program.
fn abort_handler(
    writer: &Arc<Mutex<CampaignShardWriter>>,
    arguments: &FuzzArgs,
) -> impl Fn(u64, FuzzRunAbortReason) + Send + Sync + use<> {
    let writer = Arc::clone(writer);
    let until = arguments.budget;
    move |seed, why| {
        let writer = &mut *lock(&writer);
        let what = match &why {
            FuzzRunAbortReason::Panic(place) => format!("panicked at {place}"),
            FuzzRunAbortReason::TimeLimit => "took longer than --run-limit".into(),
        };
        print_diagnostic(&format!(
            "the run of seed {seed} {what}. It counts as a find, and the others go on."
        ));

        writer.shard.given_up.push((Seed(seed), why));
        if let Err(CliError::Message(why)) = writer.save() {
            print_diagnostic(&why);
            exit(2);
        }

        let mut words: Vec<OsString> = env::args_os().skip(1).collect();
        if let Some(until) = until {
            let left = until.saturating_duration_since(Instant::now()).as_millis().max(1);
            words.extend(["--budget".into(), format!("{left}ms").into()]);
        }
        restart_process(&words)
    }
}

/// Replaces this process with a new one, which is the only way to end a stuck thread.
fn restart_process(words: &[OsString]) -> ! {
    let mut again = Command::new(env::current_exe().unwrap_or_else(|_| "wavetank".into()));
    again.args(words);
    #[cfg(unix)]
    let why = std::os::unix::process::CommandExt::exec(&mut again);
    #[cfg(not(unix))]
    let why = match again.status() {
        Ok(status) => exit(status.code().unwrap_or(2)),
        Err(why) => why,
    };
    print_error(&format!("the program can't start itself again ({why}). Start it again, and it goes on."));
    exit(2)
}
