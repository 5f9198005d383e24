//! `wavetank merge`: adds up the shards of a fuzzing campaign, lists missing seeds, and shrinks one run for
//! each finding.

use crate::campaign::lab_coverage::describe_lab_coverage;
use crate::campaign::shard_file::{
    CampaignFinding, CampaignFindingCause, CampaignSettings, CampaignShard, CampaignTotals, shard_of,
};
use crate::campaign::watchdog::FuzzRunAbortReason;
use crate::exit::{CliError, CliOutcome, CliResult, file_error, write_error};
use crate::formatting::{format_duration, format_table, json_line, pluralise};
use crate::fuzz_text::format_counts;
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::progress::ProgressLine;
use crate::shared_arguments::recording_files::describe_recording_error;
use crate::shared_arguments::value_parsers::{output_folder, thread_count};
use crate::terminal::{StyledTerminalText, print_report};
use clap::Args;
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::time::Duration;
use wavetank_explain::sentences::EventCategory;
use wavetank_fuzz::{
    ShrinkError, ShrinkResult, SoughtViolationOrGoal, ViolationFingerprint, for_seeds, shrink,
};
use wavetank_guest::GuestTestFailure;
use wavetank_sim::Seed;
use wavetank_timeline::{Recording, RunDocument};

#[derive(Args)]
#[command(after_help = HELP_NOTES)]
pub struct MergeShardsArgs {
    /// Folders that `wavetank fuzz --out-dir` has written to
    #[arg(value_name = "DIR", required = true)]
    folders: Vec<PathBuf>,
    /// Write a small run of each find to this folder [default: the first DIR]
    #[arg(long, value_name = "DIR", value_parser = output_folder())]
    out_dir: Option<PathBuf>,
    /// Maximum number of recordings to try for each find
    #[arg(long, value_name = "N", default_value_t = 20_000)]
    replays: u32,
    /// Also print how often each kind of event happened
    #[arg(long)]
    counts: bool,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

const HELP_NOTES: &str = "\
Ends with 1 if something was found, else with 3 if seeds are missing. A find is one cause, as far as can be told: the \
property, the rule that decided, and the kinds of the events that violate it. Drop its file onto the page to open it.";

/// The shards of a campaign, added up.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct MergedCampaign {
    format: &'static str,
    version: u32,
    recipe: CampaignSettings,
    /// The number of shard files that were added up.
    shards: usize,
    /// The number of files skipped because another file covers all their seeds.
    repeated: usize,
    worked_ms: u64,
    missing: Vec<UnrunCampaignSeeds>,
    runs: u64,
    simulated_us: u64,
    counts: std::collections::BTreeMap<String, u64>,
    finds: Vec<MergedFindingSummary>,
}

/// The seeds of a campaign that no shard has run.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct UnrunCampaignSeeds {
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
struct MergedFindingSummary {
    what: CampaignFindingCause,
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
    failure: Option<GuestTestFailure>,
}

pub fn merge(arguments: &MergeShardsArgs) -> CliResult {
    let (files, repeated) = drop_covered_shards(read_shards(&arguments.folders)?)?;
    let mut sums = CampaignTotals::default();
    let mut worked_ms = 0;
    let missing = find_missing_seeds(&files);
    let recipe = files[0].1.recipe.clone();
    let shards = files.len();
    for (_, shard) in files {
        worked_ms += shard.worked_ms;
        sums.add(shard.sums);
    }

    let finds = shrink_findings(sums.finds, arguments.replays)?;
    let folder = arguments.out_dir.as_ref().unwrap_or(&arguments.folders[0]);
    let finds = finds.into_iter().map(|find| save_finding(find, folder)).collect::<Result<Vec<_>, _>>()?;

    let CampaignTotals { runs, simulated_us, counts, .. } = sums;
    let (format, version) = ("wavetank-merge", 1);
    let merged = MergedCampaign {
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
        print_report(&json_line(&merged))?;
    } else {
        merged.format_text(arguments.counts).print()?;
    }
    Ok(match () {
        () if interrupt::is_requested() => CliOutcome::Interrupted,
        () if !merged.finds.is_empty() => CliOutcome::Negative,
        () if !merged.missing.is_empty() => CliOutcome::LimitReached,
        () => CliOutcome::Success,
    })
}

type ShardWithPath = (PathBuf, CampaignShard);

/// Reads all shards in the folders. Fails with a list of every file that is damaged or has other settings.
fn read_shards(folders: &[PathBuf]) -> Result<Vec<ShardWithPath>, CliError> {
    let (mut files, mut wrong): (Vec<ShardWithPath>, Vec<String>) = Default::default();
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
            match CampaignShard::read(&path) {
                Ok(shard) => files.extend(shard.map(|shard| (path, shard))),
                Err(CliError::Message(why)) => wrong.push(why),
                Err(why) => return Err(why),
            }
        }
    }

    if let Some((first, shard)) = files.first() {
        let other = |(path, there): &ShardWithPath| {
            let other = there.recipe.describe_difference(&shard.recipe)?;
            Some(format!("{}: not of the same campaign as {}: {other}.", path.display(), first.display()))
        };
        wrong.extend(files.iter().filter_map(other));
    }
    if wrong.is_empty() { Ok(files) } else { Err(CliError::Message(wrong.join("\n"))) }
}

/// Sorts shards by seed, and drops those that another shard covers. Also returns how many were dropped. A
/// partial overlap is an error.
fn drop_covered_shards(mut files: Vec<ShardWithPath>) -> Result<(Vec<ShardWithPath>, usize), CliError> {
    files.sort_by_key(|(_, shard)| (shard.from, Reverse(shard.next_seed())));
    let (mut distinct, mut repeated): (Vec<ShardWithPath>, usize) = Default::default();
    for (path, shard) in files {
        match distinct.last() {
            Some((_, last)) if shard.next_seed() <= last.next_seed() => {
                repeated += usize::from(shard.sums.runs > 0)
            }
            Some((other, last)) if shard.from.0 < last.next_seed() => {
                return Err(CliError::Message(format!(
                    "{} and {} have both run the seeds {}..{}, and others of their own, so they can't be added up. \
                     Remove one of them.",
                    other.display(),
                    path.display(),
                    shard.from,
                    last.next_seed()
                )));
            }
            _ => distinct.push((path, shard)),
        }
    }
    Ok((distinct, repeated))
}

/// Returns the missing seeds of each campaign that the shards belong to.
fn find_missing_seeds(files: &[ShardWithPath]) -> Vec<UnrunCampaignSeeds> {
    let campaigns = files.iter().filter_map(|(_, shard)| Some((shard.campaign?, shard.shard[1])));
    let campaigns: BTreeSet<_> = campaigns.collect();
    let lack = |([from, to], of): ([Seed; 2], u64)| {
        let gaps = find_gaps(from.0..to.0, files);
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
        UnrunCampaignSeeds {
            campaign: [from, to],
            of,
            seeds: gaps.iter().map(|gap| gap.end - gap.start).sum(),
            shards,
        }
    };
    campaigns.into_iter().map(lack).filter(|missing| missing.seeds > 0).collect()
}

/// Returns the ranges of `seeds` that none of the sorted shards has run.
fn find_gaps(seeds: Range<u64>, files: &[ShardWithPath]) -> Vec<Range<u64>> {
    let mut gaps = Vec::new();
    let mut next = seeds.start;
    for (_, shard) in
        files.iter().filter(|(_, shard)| shard.next_seed() > seeds.start && shard.from.0 < seeds.end)
    {
        if shard.from.0 > next {
            gaps.push(next..shard.from.0);
        }
        next = next.max(shard.next_seed());
    }
    if next < seeds.end {
        gaps.push(next..seeds.end);
    }
    gaps
}

/// Shrinks the recording of each finding, keeping its kind of violation.
fn shrink_findings(mut finds: Vec<CampaignFinding>, replays: u32) -> Result<Vec<CampaignFinding>, CliError> {
    interrupt::enable_graceful_stop();
    let large = finds.clone();
    let mut progress = ProgressLine::new();
    let mut trouble = None;
    let one = |number: u64| {
        let CampaignFinding {
            what: CampaignFindingCause::Violation(like), recording: Some(recording), ..
        } = &large[number as usize]
        else {
            return None;
        };
        Some(shrink(recording, &SoughtViolationOrGoal::Like(like.clone()), replays, |_, _| {
            !interrupt::is_requested()
        }))
    };

    for_seeds(0..large.len() as u64, thread_count(None), one, |number, shrunk| {
        progress.show(|| format!("{} of {} finds made small", number + 1, large.len()));
        match shrunk {
            Some(Ok(ShrinkResult { recording, .. })) => finds[number as usize].recording = Some(recording),
            // Keep the original recording.
            None | Some(Err(ShrinkError::CalledOff)) => {}
            Some(Err(why)) => trouble = trouble.take().or(Some((large[number as usize].seed, why))),
        }
        true
    });

    match trouble {
        Some((seed, ShrinkError::Recording(why))) => {
            Err(CliError::Message(format!("seed {seed}: {}", describe_recording_error(&why))))
        }
        Some((seed, why)) => Err(CliError::Message(format!(
            "seed {seed}: the recording does not show what was found ({why}). This is a bug in wavetank."
        ))),
        None => Ok(finds),
    }
}

/// Writes a finding's run, if it has one, into `folder`, and returns its summary.
fn save_finding(find: CampaignFinding, folder: &Path) -> Result<MergedFindingSummary, CliError> {
    let CampaignFinding { what, runs, seed, recording, failure, run } = find;
    let written = match (&what, &recording) {
        (CampaignFindingCause::Violation(like), Some(recording)) => {
            Some(save_violation(like, recording, folder)?)
        }
        (CampaignFindingCause::Guest(check), _) => {
            run.as_ref().map(|run| save_guest(check, run, folder)).transpose()?
        }
        _ => None,
    };
    let recording = recording.or_else(|| Some(run?.branch()?.recording.clone()));
    Ok(MergedFindingSummary {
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
fn save_violation(
    like: &ViolationFingerprint,
    recording: &Recording,
    folder: &Path,
) -> Result<PathBuf, CliError> {
    fs::create_dir_all(folder).map_err(|why| write_error(folder, &why))?;
    let [property, rule, kinds] = describe_fingerprint(like);
    let path =
        folder.join(format!("{}-{rule}-{}.wavetank.json", like.property.word(), kinds.replace(", ", "-")));
    let document = RunDocument::with_digests(recording).map_err(|why| file_error(&path, why))?;
    let document = RunDocument { name: format!("{property} ({rule})"), ..document };
    OutputFile::new(&path).write_text(&document.to_json())?;
    Ok(path)
}

fn save_guest(check: &str, run: &RunDocument, folder: &Path) -> Result<PathBuf, CliError> {
    fs::create_dir_all(folder).map_err(|why| write_error(folder, &why))?;
    // The name comes from a file, and must not lead out of the folder.
    let name: String = check.chars().filter(char::is_ascii_alphanumeric).collect();
    let path = folder.join(format!("{name}.wavetank.json"));
    OutputFile::new(&path).write_text(&run.to_json())?;
    Ok(path)
}

/// The property, the rule and the kinds of events of a fingerprint.
fn describe_fingerprint(like: &ViolationFingerprint) -> [String; 3] {
    let rule = like.rule.map_or("none", |rule| rule.name());
    let kinds: Vec<&str> = like.kinds.iter().map(|kind: &EventCategory| kind.name()).collect();
    [like.property.to_string(), rule.to_owned(), kinds.join(", ")]
}

impl MergedCampaign {
    /// Formats the merged campaign as text.
    fn format_text(&self, shows_counts: bool) -> StyledTerminalText {
        let MergedCampaign { recipe, shards, repeated, runs, simulated_us, .. } = self;
        let mut text = format!(
            "{} (wavetank {}): {}, {} in {} of work.\n",
            pluralise(*shards as u64, "shard"),
            recipe.wavetank,
            pluralise(*runs, "run"),
            pluralise(simulated_us / 60_000_000, "simulated minute"),
            format_duration(Duration::from_millis(self.worked_ms))
        );

        if *repeated > 0 {
            let _ = writeln!(
                text,
                "Counted once: {} with seeds that another one has.",
                pluralise(*repeated as u64, "shard")
            );
        }
        for UnrunCampaignSeeds { campaign: [from, to], of, seeds, shards } in &self.missing {
            let _ = writeln!(
                text,
                "Missing: {} of {from}..{to}, in these shards of {of}: {shards}",
                pluralise(*seeds, "seed")
            );
        }
        text += &describe_lab_coverage(&self.counts);
        if shows_counts {
            text += &format_counts(self.counts.iter().map(|(what, times)| (what.as_str(), *times)));
        }

        let mut text = StyledTerminalText::plain(text);
        if self.finds.is_empty() {
            let untested = recipe.describe_untested(&self.counts);
            let outcome = if untested.is_empty() { CliOutcome::Success } else { CliOutcome::LimitReached };
            text.push_verdict(outcome, &format!("Nothing was found.\n{untested}"));
            return text;
        }
        let heads = ["runs", "violated", "rule", "events", "smallest run"].map(String::from);
        let rows = [heads].into_iter().chain(self.finds.iter().map(MergedFindingSummary::row));
        text.push_verdict(CliOutcome::Negative, "These were found:\n");
        text.push_str(&format_table(rows, [0]));
        for failure in self.finds.iter().flat_map(|find| &find.failure) {
            text.push_str(&format!("\n{}", failure.to_terminal_text()));
        }
        text
    }
}

impl MergedFindingSummary {
    fn row(&self) -> [String; 5] {
        let [violated, rule, kinds] = match &self.what {
            CampaignFindingCause::Violation(like) => describe_fingerprint(like),
            CampaignFindingCause::Guest(check) => ["your server".into(), check.clone(), String::new()],
            CampaignFindingCause::Unfinished(FuzzRunAbortReason::Panic(place)) => {
                [format!("panic at {place}"), String::new(), String::new()]
            }
            CampaignFindingCause::Unfinished(FuzzRunAbortReason::TimeLimit) => {
                ["over the time limit".into(), String::new(), String::new()]
            }
        };
        let run = match (&self.file, self.actions) {
            (Some(file), Some(actions)) => format!("{}: {file}", pluralise(actions as u64, "action")),
            _ => format!("seed {}", self.seed),
        };
        [self.runs.to_string(), violated, rule, kinds, run]
    }
}
