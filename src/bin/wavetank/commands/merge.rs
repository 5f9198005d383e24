//! `wavetank merge`: adds up the shards of a fuzzing campaign, lists missing seeds, and shrinks one run for
//! each finding.

use crate::arguments::recording::describe_recording_error;
use crate::arguments::values::{output_folder, threads};
use crate::campaign::shard::{Find, Recipe, Shard, Sums, What, shard_of};
use crate::campaign::watchdog::AbortReason;
use crate::exit::{CliError, CliOutcome, CliResult, file_error, write_error};
use crate::formatting::{count, format_table, json_line, lasting};
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::progress::ProgressLine;
use crate::terminal::{StyledText, report};
use clap::Args;
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::time::Duration;
use wavetank::explain::Kind;
use wavetank::explore::{Fingerprint, NotShrunk, Shrunk, Target, for_seeds, shrink};
use wavetank::sim::Seed;
use wavetank::timeline::{Document, Recording};
use wavetank_guest::Failure;

#[derive(Args)]
#[command(after_help = AFTER)]
pub struct MergeArgs {
    /// Folders that `wavetank fuzz --out-dir` has written to
    #[arg(value_name = "DIR", required = true)]
    folders: Vec<PathBuf>,
    /// Write a small run of each find to this folder [default: the first DIR]
    #[arg(long, value_name = "DIR", value_parser = output_folder())]
    out_dir: Option<PathBuf>,
    /// Maximum number of recordings to try for each find
    #[arg(long, value_name = "N", default_value_t = 20_000)]
    replays: u32,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

const AFTER: &str = "\
Ends with 1 if something was found, else with 3 if seeds are missing. A find is one cause, as far as can be told: the \
property, the rule that decided, and the kinds of the events that violate it. Drop its file onto the page to open it.";

/// The shards of a campaign, added up.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Merged {
    format: &'static str,
    version: u32,
    recipe: Recipe,
    /// The number of shard files that were added up.
    shards: usize,
    /// The number of files skipped because another file covers all their seeds.
    repeated: usize,
    worked_ms: u64,
    missing: Vec<Missing>,
    runs: u64,
    simulated_us: u64,
    counts: std::collections::BTreeMap<String, u64>,
    finds: Vec<Shown>,
}

/// The seeds of a campaign that no shard has run.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Missing {
    /// The campaign's range of seeds, which is divided into `of` shards.
    campaign: [Seed; 2],
    of: u64,
    seeds: u64,
    /// The shards that are not done, as ranges: `3-7,12`.
    shards: String,
}

/// One finding in the output of `merge`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Shown {
    what: What,
    runs: u64,
    seed: Seed,
    /// The number of actions in the shrunk run. Like the next three fields, `None` if the run panicked or
    /// hung.
    actions: Option<usize>,
    servers: Option<u8>,
    length_us: Option<u64>,
    file: Option<String>,
    /// The failed check, if the campaign tested a user's server.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<Failure>,
}

pub fn merge(arguments: &MergeArgs) -> CliResult {
    let (files, repeated) = distinct(read(&arguments.folders)?)?;
    let mut sums = Sums::default();
    let mut worked_ms = 0;
    let missing = missing(&files);
    let recipe = files[0].1.recipe.clone();
    let shards = files.len();
    for (_, shard) in files {
        worked_ms += shard.worked_ms;
        sums.add(shard.sums);
    }

    let finds = small(sums.finds, arguments.replays)?;
    let folder = arguments.out_dir.as_ref().unwrap_or(&arguments.folders[0]);
    let finds = finds.into_iter().map(|find| show(find, folder)).collect::<Result<Vec<_>, _>>()?;

    let Sums { runs, simulated_us, counts, .. } = sums;
    let (format, version) = ("wavetank-merge", 1);
    let merged = Merged {
        format,
        version,
        recipe,
        shards,
        repeated,
        worked_ms,
        missing,
        runs,
        simulated_us,
        counts,
        finds,
    };

    if arguments.json {
        report(&json_line(&merged))?;
    } else {
        merged.told().print()?;
    }
    Ok(match () {
        () if interrupt::asked() => CliOutcome::Interrupted,
        () if !merged.finds.is_empty() => CliOutcome::Negative,
        () if !merged.missing.is_empty() => CliOutcome::LimitReached,
        () => CliOutcome::Success,
    })
}

type File = (PathBuf, Shard);

/// Reads all shards in the folders. Fails with a list of every file that is damaged or has other settings.
fn read(folders: &[PathBuf]) -> Result<Vec<File>, CliError> {
    let (mut files, mut wrong): (Vec<File>, Vec<String>) = Default::default();
    for folder in folders {
        let entries =
            fs::read_dir(folder).map_err(|why| file_error(folder, format!("can't be read ({why}).")))?;
        let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
        let is_shard = |path: &PathBuf| {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            name.starts_with("shard-") && name.ends_with(".json")
        };
        let paths: BTreeSet<PathBuf> = paths.filter(is_shard).collect();
        if paths.is_empty() {
            return Err(file_error(
                folder,
                "there is no shard in it. `wavetank fuzz --out-dir` writes them.",
            ));
        }

        for path in paths {
            match Shard::read(&path) {
                Ok(shard) => files.extend(shard.map(|shard| (path, shard))),
                Err(CliError::Message(why)) => wrong.push(why),
                Err(why) => return Err(why),
            }
        }
    }

    if let Some((first, shard)) = files.first() {
        let other = |(path, there): &File| {
            let other = there.recipe.difference(&shard.recipe)?;
            Some(format!("{}: not of the same campaign as {}: {other}.", path.display(), first.display()))
        };
        wrong.extend(files.iter().filter_map(other));
    }
    if wrong.is_empty() { Ok(files) } else { Err(CliError::Message(wrong.join("\n"))) }
}

/// Sorts shards by seed, and drops those that another shard covers. Also returns how many were dropped. A
/// partial overlap is an error.
fn distinct(mut files: Vec<File>) -> Result<(Vec<File>, usize), CliError> {
    files.sort_by_key(|(_, shard)| (shard.from, Reverse(shard.next())));
    let (mut distinct, mut repeated): (Vec<File>, usize) = Default::default();
    for (path, shard) in files {
        match distinct.last() {
            Some((_, last)) if shard.next() <= last.next() => repeated += usize::from(shard.sums.runs > 0),
            Some((other, last)) if shard.from.0 < last.next() => {
                return Err(CliError::Message(format!(
                    "{} and {} have both run the seeds {}..{}, and others of their own, so they can't be added up. \
                     Remove one of them.",
                    other.display(),
                    path.display(),
                    shard.from,
                    last.next()
                )));
            }
            _ => distinct.push((path, shard)),
        }
    }
    Ok((distinct, repeated))
}

/// Returns the missing seeds of each campaign that the shards belong to.
fn missing(files: &[File]) -> Vec<Missing> {
    let campaigns = files.iter().filter_map(|(_, shard)| Some((shard.campaign?, shard.shard[1])));
    let campaigns: BTreeSet<_> = campaigns.collect();
    let lack = |([from, to], of): ([Seed; 2], u64)| {
        let gaps = gaps(from.0..to.0, files);
        let shard = |seed| shard_of(&(from.0..to.0), seed, of);
        let mut shards: Vec<(u64, u64)> = Vec::new();
        for gap in &gaps {
            let (first, last) = (shard(gap.start), shard(gap.end - 1));
            match shards.last_mut() {
                Some((_, before)) if first <= *before + 1 => *before = last,
                _ => shards.push((first, last)),
            }
        }

        let range = |&(first, last): &(u64, u64)| {
            if first == last { first.to_string() } else { format!("{first}-{last}") }
        };
        let shards = shards.iter().map(range).collect::<Vec<_>>().join(",");
        Missing { campaign: [from, to], of, seeds: gaps.iter().map(|gap| gap.end - gap.start).sum(), shards }
    };
    campaigns.into_iter().map(lack).filter(|missing| missing.seeds > 0).collect()
}

/// Returns the ranges of `seeds` that none of the sorted shards has run.
fn gaps(seeds: Range<u64>, files: &[File]) -> Vec<Range<u64>> {
    let mut gaps = Vec::new();
    let mut next = seeds.start;
    for (_, shard) in files.iter().filter(|(_, shard)| shard.next() > seeds.start && shard.from.0 < seeds.end)
    {
        if shard.from.0 > next {
            gaps.push(next..shard.from.0);
        }
        next = next.max(shard.next());
    }
    if next < seeds.end {
        gaps.push(next..seeds.end);
    }
    gaps
}

/// Shrinks the recording of each finding, keeping its kind of violation.
fn small(mut finds: Vec<Find>, replays: u32) -> Result<Vec<Find>, CliError> {
    interrupt::heeded();
    let large = finds.clone();
    let mut progress = ProgressLine::new();
    let mut trouble = None;
    let one = |number: u64| {
        let Find { what: What::Violation(like), recording: Some(recording), .. } = &large[number as usize]
        else {
            return None;
        };
        Some(shrink(recording, &Target::Like(like.clone()), replays, |_, _| !interrupt::asked()))
    };

    for_seeds(0..large.len() as u64, threads(None), one, |number, shrunk| {
        progress.show(|| format!("{} of {} finds made small", number + 1, large.len()));
        match shrunk {
            Some(Ok(Shrunk { recording, .. })) => finds[number as usize].recording = Some(recording),
            // Keep the original recording.
            None | Some(Err(NotShrunk::CalledOff)) => {}
            Some(Err(why)) => trouble = trouble.take().or(Some((large[number as usize].seed, why))),
        }
        true
    });

    match trouble {
        Some((seed, NotShrunk::Recording(why))) => {
            Err(CliError::Message(format!("seed {seed}: {}", describe_recording_error(&why))))
        }
        Some((seed, why)) => Err(CliError::Message(format!(
            "seed {seed}: the recording does not show what was found ({why}). This is a bug in wavetank."
        ))),
        None => Ok(finds),
    }
}

/// Writes a finding's run, if it has one, into `folder`, and returns its summary.
fn show(find: Find, folder: &Path) -> Result<Shown, CliError> {
    let Find { what, runs, seed, recording, failure, run } = find;
    let written = match (&what, &recording) {
        (What::Violation(like), Some(recording)) => Some(save(like, recording, folder)?),
        (What::Guest(check), _) => run.as_ref().map(|run| save_guest(check, run, folder)).transpose()?,
        _ => None,
    };
    let recording = recording.or_else(|| Some(run?.branch()?.recording.clone()));
    Ok(Shown {
        failure,
        what,
        runs,
        seed,
        actions: recording.as_ref().map(|recording| recording.actions.len()),
        servers: recording.as_ref().map(|recording| recording.setup.servers),
        length_us: recording.as_ref().map(|recording| recording.end.at_us),
        file: written.map(|path| path.display().to_string()),
    })
}

/// Writes a run as a document for the page, named after its violation.
fn save(like: &Fingerprint, recording: &Recording, folder: &Path) -> Result<PathBuf, CliError> {
    fs::create_dir_all(folder).map_err(|why| write_error(folder, &why))?;
    let [property, rule, kinds] = words(like);
    let path =
        folder.join(format!("{}-{rule}-{}.wavetank.json", like.property.word(), kinds.replace(", ", "-")));
    let document = Document::with_digests(recording).map_err(|why| file_error(&path, why))?;
    let document = Document { name: format!("{property} ({rule})"), ..document };
    OutputFile::new(&path).write_text(&document.to_json())?;
    Ok(path)
}

fn save_guest(check: &str, run: &Document, folder: &Path) -> Result<PathBuf, CliError> {
    fs::create_dir_all(folder).map_err(|why| write_error(folder, &why))?;
    // The name comes from a file, and must not lead out of the folder.
    let name: String = check.chars().filter(char::is_ascii_alphanumeric).collect();
    let path = folder.join(format!("{name}.wavetank.json"));
    OutputFile::new(&path).write_text(&run.to_json())?;
    Ok(path)
}

/// The property, the rule and the kinds of events of a fingerprint.
fn words(like: &Fingerprint) -> [String; 3] {
    let rule = like.rule.map_or("none", |rule| rule.name());
    let kinds: Vec<&str> = like.kinds.iter().map(|kind: &Kind| kind.name()).collect();
    [like.property.to_string(), rule.to_owned(), kinds.join(", ")]
}

impl Merged {
    /// Formats the merged campaign as text.
    fn told(&self) -> StyledText {
        let Merged { recipe, shards, repeated, runs, simulated_us, .. } = self;
        let mut text = format!(
            "{} (wavetank {}, semantics {}): {}, {} in {} of work.\n",
            count(*shards as u64, "shard"),
            recipe.wavetank,
            recipe.semantics,
            count(*runs, "run"),
            count(simulated_us / 60_000_000, "simulated minute"),
            lasting(Duration::from_millis(self.worked_ms))
        );

        if *repeated > 0 {
            let _ = writeln!(
                text,
                "Counted once: {} with seeds that another one has.",
                count(*repeated as u64, "shard")
            );
        }
        for Missing { campaign: [from, to], of, seeds, shards } in &self.missing {
            let _ = writeln!(
                text,
                "Missing: {} of {from}..{to}, in these shards of {of}: {shards}",
                count(*seeds, "seed")
            );
        }
        for (what, times) in self.counts.iter().filter(|(_, times)| **times > 0) {
            let _ = writeln!(text, "{times:>12} {what}");
        }

        let mut text = StyledText::plain(text);
        if self.finds.is_empty() {
            text.push_verdict(CliOutcome::Success, "Nothing was found.\n");
            return text;
        }
        let heads = ["runs", "violated", "rule", "events", "smallest run"].map(String::from);
        let rows = [heads].into_iter().chain(self.finds.iter().map(Shown::row));
        text.push_verdict(CliOutcome::Negative, &format_table(rows, [0]));
        for failure in self.finds.iter().flat_map(|find| &find.failure) {
            text.push_str(&format!("\n{}", failure.told()));
        }
        text
    }
}

impl Shown {
    fn row(&self) -> [String; 5] {
        let [violated, rule, kinds] = match &self.what {
            What::Violation(like) => words(like),
            What::Guest(check) => ["your server".into(), check.clone(), String::new()],
            What::Unfinished(AbortReason::Panic(place)) => {
                [format!("panic at {place}"), String::new(), String::new()]
            }
            What::Unfinished(AbortReason::TimeLimit) => {
                ["over the time limit".into(), String::new(), String::new()]
            }
        };
        let run = match (&self.file, self.actions) {
            (Some(file), Some(actions)) => format!("{}: {file}", count(actions as u64, "action")),
            _ => format!("seed {}", self.seed),
        };
        [self.runs.to_string(), violated, rule, kinds, run]
    }
}
