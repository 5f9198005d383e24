//! `wavetank fuzz --out-dir`: runs one shard of a fuzzing campaign, and keeps its results in a file. The
//! process can be killed at any moment; any machine that sees the folder can resume it.

use crate::fuzz::FuzzArgs;
use crate::interrupt;
use crate::limits::count;
use crate::output::{
    CliError, CliOutcome, CliResult, ProgressLine, complain, file_error, report, threads, write_error,
};
use crate::shard::{Recipe, Shard, Sums};
use crate::watchdog::{AbortReason, Watchdog};
use std::env;
use std::ffi::OsString;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Command, exit};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use wavetank::explore::{Hunt, for_seeds, hunt};
use wavetank::raft::Rule;
use wavetank::sim::{Digest, Seed};
use wavetank::timeline::SEMANTICS;

/// The maximum simulated length of the run of seed 0, whose digest identifies a build.
const PROBE_US: u64 = 10_000_000;

/// The maximum number of runs in which `--canary` has to find its violation.
const CANARY_RUNS: u64 = 1000;

/// Runs a shard, or resumes it from its file.
pub fn work(arguments: &FuzzArgs, folder: &Path, seeds: Range<u64>) -> CliResult {
    let wanted =
        Shard::new(recipe(arguments)?, arguments.seeds.clone(), arguments.shard.unwrap_or((1, 1)), &seeds);
    let (path, mut shard) = open_shard(folder, wanted)?;
    if shard.canary.is_none() && !shard.is_done() {
        shard.canary = canary(arguments, shard.next())?;
    }

    let writer = ShardWriter::new(path, shard, arguments.budget);
    let writer = Arc::new(Mutex::new(writer));
    // Save at once, so that a random first seed survives an early kill.
    lock(&writer).keep()?;

    let watchdog = Watchdog::new(arguments.run_limit, give_up(&writer, arguments));
    let config = arguments.hunt(0..0);
    while !lock(&writer).shard.is_done() && go_on(arguments) {
        go_through(arguments, &config, &writer, &watchdog);
        let writer = &mut *lock(&writer);
        writer.trouble.take().map_or(Ok(()), Err)?;
        // Without `--seeds`, the shard ends at the seed where the time ran out.
        if arguments.seeds.is_none() && arguments.is_over() {
            writer.shard.end = Some(Seed(writer.shard.next()));
        }
        writer.keep()?;
    }

    let writer = &*lock(&writer);
    report(&describe_shard(&writer.path, &writer.shard))?;
    Ok(match () {
        () if interrupt::asked() => CliOutcome::Interrupted,
        () if writer.shard.sums.hits() > 0 && !arguments.finds_ok => CliOutcome::Negative,
        () if !writer.shard.is_done() => CliOutcome::LimitReached,
        () => CliOutcome::Success,
    })
}

/// Returns the path of the shard's file, and the shard saved there, or `wanted` if there is no file yet.
pub fn open_shard(folder: &Path, wanted: Shard) -> Result<(PathBuf, Shard), CliError> {
    fs::create_dir_all(folder).map_err(|why| write_error(folder, &why))?;
    let [which, of] = wanted.shard;
    let path = folder.join(format!("shard-{which}-of-{of}.json"));
    let shard = match Shard::read(&path)? {
        Some(there) => continued(there, &wanted, &path)?,
        None => wanted,
    };
    Ok((path, shard))
}

fn go_on(arguments: &FuzzArgs) -> bool {
    !arguments.is_over() && !interrupt::asked()
}

/// Returns the saved shard if it has the same settings and seeds as `wanted`.
fn continued(there: Shard, wanted: &Shard, path: &Path) -> Result<Shard, CliError> {
    let other = there.recipe.difference(&wanted.recipe).or_else(|| {
        let seeds =
            |shard: &Shard| shard.campaign.map_or("random".into(), |[from, to]| format!("{from}..{to}"));
        let (one, two) = (seeds(&there), seeds(wanted));
        (one != two).then(|| format!("the seeds are {one} there and {two} here"))
    });
    match other {
        Some(other) => {
            Err(file_error(path, format!("belongs to another campaign: {other}. Choose another folder.")))
        }
        None => Ok(there),
    }
}

/// Collects everything besides the seed that determines a run.
fn recipe(arguments: &FuzzArgs) -> Result<Recipe, CliError> {
    let config = arguments.hunt(0..1);
    let probe = Hunt { until_us: config.until_us.min(PROBE_US), ..config.clone() };
    let result = hunt(&probe, 1, |options| arguments.restrict(options), |_| true);

    let mut digest = Digest::default();
    if let Some(run) = result.first.or(result.held) {
        digest.bytes(run.recording.to_json().as_bytes());
    }
    result.counts.iter().for_each(|(_, times)| digest.word(times));
    if result.cancelled {
        return Err(CliError::Interrupted("stopped by Ctrl-C before the first run.".into()));
    }

    Ok(Recipe {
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
pub fn canary(arguments: &FuzzArgs, from: u64) -> Result<Option<Rule>, CliError> {
    let Some(rule) = arguments.canary else { return Ok(None) };
    let config = arguments.hunt(from..from.saturating_add(CANARY_RUNS));
    if !config.off.is_on(rule) {
        return Err(CliError::Message(format!("--canary: ‘{rule}’ is off anyway. Choose another rule.")));
    }

    let off = config.off.set(rule, false);
    let config = Hunt { off, all: false, ..config };
    let result = hunt(&config, threads(arguments.threads), |options| arguments.restrict(options), |_| true);
    match result.hits {
        _ if result.cancelled => Err(CliError::Interrupted("stopped by Ctrl-C before the first run.".into())),
        0 => Err(CliError::Message(format!(
            "--canary: this campaign is blind. {} with the rule ‘{rule}’ off violated no property, so it would mean \
             nothing if no other violation was found. Use longer runs (--length), another --plan, or another rule.",
            count(result.runs, "run")
        ))),
        _ => Ok(Some(rule)),
    }
}

/// Adds the results of runs to a shard, shows progress, and saves the file periodically.
pub struct ShardWriter {
    pub path: PathBuf,
    pub shard: Shard,
    /// When the file was last written.
    kept: Instant,
    /// The error that stopped the work, if any.
    pub trouble: Option<CliError>,
    /// The shard's number of runs when this process started, and the time of that start.
    begun: (u64, Instant),
    until: Option<Instant>,
    progress: ProgressLine,
}

fn lock(writer: &Mutex<ShardWriter>) -> MutexGuard<'_, ShardWriter> {
    writer.lock().unwrap_or_else(PoisonError::into_inner)
}

impl ShardWriter {
    pub fn new(path: PathBuf, shard: Shard, until: Option<Instant>) -> ShardWriter {
        let now = Instant::now();
        let begun = (shard.sums.runs, now);
        ShardWriter { path, shard, kept: now, trouble: None, begun, until, progress: ProgressLine::new() }
    }

    /// Saves the shard and returns `true`. If another worker has saved more progress on the same shard,
    /// adopts that progress instead and returns `false`.
    pub fn keep(&mut self) -> Result<bool, CliError> {
        self.shard.worked_ms += self.kept.elapsed().as_millis() as u64;
        self.kept = Instant::now();
        if let Some(there) = Shard::read(&self.path)? {
            let far = |shard: &Shard| (shard.sums.runs, shard.is_done(), shard.given_up.len());
            if there.from != self.shard.from || far(&there) > far(&self.shard) {
                self.shard = there;
                return Ok(false);
            }
        }

        let next = self.shard.next();
        self.shard.given_up.retain(|(seed, _)| seed.0 >= next);
        self.shard.save(&self.path)?;
        Ok(true)
    }

    /// Adds the next seed's result. Returns `false` if saving failed, or another worker's progress was
    /// adopted.
    pub fn take(&mut self, sums: Sums, every: Duration) -> bool {
        self.shard.sums.add(sums);
        let ShardWriter { shard, begun: (before, since), until, progress, .. } = self;
        progress.show(|| {
            let done = shard.sums.runs;
            let all = shard.end.map_or(u64::MAX, |end| end.0) - shard.from.0;
            // `done` can be below `before` after another worker's shard was adopted.
            how_far((done.saturating_sub(*before), done, all), since.elapsed(), shard.sums.hits(), *until)
        });

        if self.kept.elapsed() < every {
            return true;
        }
        self.keep().unwrap_or_else(|why| {
            self.trouble = Some(why);
            false
        })
    }
}

/// Runs the remaining seeds, until the time is up, Ctrl-C is pressed, or the shard can't be saved.
fn go_through(arguments: &FuzzArgs, config: &Hunt, writer: &Arc<Mutex<ShardWriter>>, watchdog: &Watchdog) {
    let (seeds, given_up) = {
        let shard = &lock(writer).shard;
        (shard.next()..shard.end.map_or(u64::MAX, |end| end.0), shard.given_up.clone())
    };
    let run = |seed: u64| {
        if let Some((_, why)) = given_up.iter().find(|(lost, _)| lost.0 == seed) {
            return Some(Sums::lost(seed, why.clone()));
        }
        watchdog.during(seed, || {
            let one = Hunt { seeds: seed..seed + 1, ..config.clone() };
            let result = hunt(&one, 1, |options| arguments.restrict(options), |_| true);
            // A cancelled run is incomplete, so it is not counted.
            (!result.cancelled).then(|| Sums::of(result))
        })
    };

    for_seeds(seeds, threads(arguments.threads), run, |_, sums| {
        sums.is_some_and(|sums| lock(writer).take(sums, arguments.save_every)) && go_on(arguments)
    });
}

/// Returns the handler for a run that panics or hangs. It records the seed in the shard, and restarts the
/// program.
fn give_up(
    writer: &Arc<Mutex<ShardWriter>>,
    arguments: &FuzzArgs,
) -> impl Fn(u64, AbortReason) + Send + Sync + use<> {
    let writer = Arc::clone(writer);
    let until = arguments.budget;
    move |seed, why| {
        let writer = &mut *lock(&writer);
        let what = match &why {
            AbortReason::Panic(place) => format!("panicked at {place}"),
            AbortReason::TimeLimit => "took longer than --run-limit".into(),
        };
        complain(&format!("the run of seed {seed} {what}. It counts as a find, and the others go on."));

        writer.shard.given_up.push((Seed(seed), why));
        if let Err(CliError::Message(why)) = writer.keep() {
            complain(&why);
            exit(2);
        }

        let mut words: Vec<OsString> = env::args_os().skip(1).collect();
        if let Some(until) = until {
            let left = until.saturating_duration_since(Instant::now()).as_millis().max(1);
            words.extend(["--budget".into(), format!("{left}ms").into()]);
        }
        start_again(&words)
    }
}

/// Replaces this process with a new one, which is the only way to end a stuck thread.
fn start_again(words: &[OsString]) -> ! {
    let mut again = Command::new(env::current_exe().unwrap_or_else(|_| "wavetank".into()));
    again.args(words);
    #[cfg(unix)]
    let why = std::os::unix::process::CommandExt::exec(&mut again);
    #[cfg(not(unix))]
    let why = match again.status() {
        Ok(status) => exit(status.code().unwrap_or(2)),
        Err(why) => why,
    };
    complain(&format!("the program can't start itself again ({why}). Start it again, and it goes on."));
    exit(2)
}

/// How far it is, how fast it goes, and how long it will take: with the runs of this process, all that were done, and
/// all there are to do.
pub fn how_far(
    (own, done, all): (u64, u64, u64),
    worked: Duration,
    hits: u64,
    until: Option<Instant>,
) -> String {
    const CELLS: u32 = 24;
    let rate = own as f64 / worked.as_secs_f64().max(0.001);
    let by_runs = Duration::from_secs_f64(((all - done) as f64 / rate.max(0.001)).min(1e9));
    let by_time = until.map(|until| until.saturating_duration_since(Instant::now()));
    let (part, left) = match by_time {
        Some(left) if left < by_runs => {
            (worked.as_secs_f64() / (worked + left).as_secs_f64().max(0.001), left)
        }
        _ => (done as f64 / all.max(1) as f64, by_runs),
    };
    let full = (part * f64::from(CELLS)) as u32;
    let bar: String = (0..CELLS).map(|cell| if cell < full { '█' } else { '░' }).collect();
    format!(
        "{bar} {}, {rate:.0} a second, {} left, {hits} with a violation",
        count(done, "run"),
        lasting(left)
    )
}

/// Formats a duration in at most two units, such as `3 min 05 s`.
pub fn lasting(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..60 => format!("{seconds} s"),
        seconds @ 60..3600 => format!("{} min {:02} s", seconds / 60, seconds % 60),
        seconds => format!("{} h {:02} min", seconds / 3600, seconds / 60 % 60),
    }
}

/// Summarises a shard's progress and findings as text.
pub fn describe_shard(path: &Path, shard: &Shard) -> String {
    let Shard { sums, from, .. } = shard;
    let (runs, minutes) =
        (count(sums.runs, "run"), count(sums.simulated_us / 60_000_000, "simulated minute"));
    let mut text = format!("{}: seeds {from}..{}, {runs}, {minutes}.\n", path.display(), shard.next());
    if let Some(end) = shard.end.filter(|_| !shard.is_done()) {
        let left = count(end.0 - shard.next(), "seed");
        text.push_str(&format!("{left} left. The same command continues there.\n"));
    }
    text.push_str(&match sums.hits() {
        0 => "Nothing was found.\n".to_owned(),
        hits => format!("Something was found in {}. `wavetank merge` shows what.\n", count(hits, "run")),
    });
    text
}
