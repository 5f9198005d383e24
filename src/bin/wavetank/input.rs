//! What people type, and the files that they name.

use crate::output::{CliError, complain, file_error};
use clap::Args;
use std::fs::File;
use std::io::{self, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use wavetank::i18n::say;
use wavetank::raft::{Rule, Rules};
use wavetank::sim::Action;
use wavetank::timeline::link::{LinkError, is_link};
use wavetank::timeline::shelf::runs_in;
use wavetank::timeline::{
    BranchData, DOCUMENT, Document, DocumentError, FORMAT, RUN_US_MAX, Recording, RecordingError, SEMANTICS,
    Stamp, TEXT_MAX,
};
use wavetank::{explain, import};

/// The arguments that name a recording and change how it is replayed.
#[derive(Args)]
pub struct Source {
    /// The run: a file saved on the page, a recording, or a link; `-` is standard input
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// Run until this time, such as 10s, 1500ms or 2m [default: the end of the recording]
    #[arg(long, value_name = "TIME", value_parser = time)]
    until: Option<u64>,
    /// Turn this rule off for the whole run (`wavetank rules` lists them); can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    off: Vec<Rule>,
    /// Turn this rule on for the whole run; can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    on: Vec<Rule>,
    /// Restrict the run to Figure 2 of the paper, with one entry per AppendEntries
    #[arg(long)]
    paper: bool,
}

impl Source {
    /// Reads the recording, and applies `--on`, `--off`, `--paper` and `--until`.
    pub fn recording(&self) -> Result<Recording, CliError> {
        let mut recording = recording(&self.file)?;
        self.change_rules(&mut recording)?;
        if self.paper {
            restrict_to_paper(&mut recording);
        }
        if let Some(at_us) = self.until {
            recording.end = Stamp { at_us, k: u32::MAX };
            recording.actions.retain(|stamped| stamped.when <= recording.end);
        }
        recording.check().map_err(|why| file_error(&self.file, describe_recording_error(&why)))?;
        Ok(recording)
    }

    /// Applies `--on` and `--off` to the setup, and to every action that switches rules.
    fn change_rules(&self, recording: &mut Recording) -> Result<(), CliError> {
        if let Some(rule) = self.off.iter().find(|rule| self.on.contains(rule)) {
            return Err(CliError::Message(format!(
                "‘{rule}’ can't be both on and off. Remove --on or --off."
            )));
        }

        let changed = |rules: Rules| {
            let off = self.off.iter().fold(rules, |rules, &rule| rules.set(rule, false));
            self.on.iter().fold(off, |rules, &rule| rules.set(rule, true))
        };
        recording.setup.rules_off = changed(recording.setup.rules_off);
        for stamped in &mut recording.actions {
            if let Action::SetRules { off } = &mut stamped.action {
                *off = changed(*off);
            }
        }
        Ok(())
    }
}

/// Restricts the protocol to Figure 2, keeping timings, network, disks and clients. Actions that need an
/// extension are refused during the replay, as the trace shows.
fn restrict_to_paper(recording: &mut Recording) {
    let setup = &mut recording.setup;
    setup.options = setup.options.clone().restricted_to_paper();
    for stamped in &mut recording.actions {
        if let Action::SetOptions { options } = &mut stamped.action {
            **options = (**options).clone().restricted_to_paper();
        }
    }
}

/// Reads a recording from a file or a shared link. Of a document with several branches, returns the current
/// one.
pub fn recording(path: &Path) -> Result<Recording, CliError> {
    let link = path.to_str().filter(|text| is_link(text) && !path.exists());
    let (name, text) = match link {
        // A link is too long to quote in an error message.
        Some(link) => (Path::new("the link"), link.to_owned()),
        None => (path, text(path, TEXT_MAX as u64)?),
    };
    if let runs @ 2.. = runs_in(&text).len() {
        let advice = "Save one line as a file of its own, or add the whole file on the page under Runs.";
        return Err(file_error(name, format!("this file holds {runs} runs, one in each line. {advice}")));
    }

    let document = Document::from_text(&text).map_err(|why| file_error(name, told_of_document(&why)))?;
    let branch = document.branches.into_iter().nth(document.current as usize);
    let branch = branch.ok_or_else(|| file_error(name, "there is no branch in it."))?;
    say_how_it_stands(name, &branch)?;
    Ok(branch.recording)
}

/// Warns on standard error if a recording made under older semantics may replay differently.
fn say_how_it_stands(name: &Path, branch: &BranchData) -> Result<(), CliError> {
    let made_by = branch.recording.semantics;
    if made_by < SEMANTICS {
        let standing = branch.standing().map_err(|why| file_error(name, describe_recording_error(&why)))?;
        if let Some(sentence) = explain::standing(standing, made_by) {
            complain(&format!("{}: {sentence}", name.display()));
        }
    }
    Ok(())
}

/// Words a document's error, with advice for users of the command line.
fn told_of_document(why: &DocumentError) -> String {
    match why {
        DocumentError::Newer(version) | DocumentError::Link(LinkError::Newer(version)) => format!(
            "the run has version {version}, but this wavetank reads only up to version {DOCUMENT}. Use the version that \
             saved it, or a later one."
        ),
        DocumentError::Recording(why) => describe_recording_error(why),
        DocumentError::Branch(number, why) => format!("branch {number}: {}", describe_recording_error(why)),
        why => why.to_string(),
    }
}

/// Words a recording's error, with advice for users of the command line.
pub fn describe_recording_error(why: &RecordingError) -> String {
    match why {
        RecordingError::Newer(format) => format!(
            "the recording has format {format}, but this wavetank reads only up to format {FORMAT}. Use the version that \
             made it, or a later one."
        ),
        RecordingError::NewerMeaning(semantics) => format!(
            "the recording was made by a later version, which simulates differently (semantics {semantics}; this \
             wavetank has {SEMANTICS}). Use the version that made it, or a later one."
        ),
        why => why.to_string(),
    }
}

/// Opens a file, or standard input.
fn source(path: &Path) -> Result<Box<dyn Read>, CliError> {
    if path == Path::new("-") {
        return Ok(Box::new(io::stdin()));
    }
    File::open(path).map(|file| Box::new(file) as Box<dyn Read>).map_err(|why| read_error(path, &why))
}

pub fn read_error(path: &Path, why: &io::Error) -> CliError {
    file_error(path, format!("can't be read ({why})."))
}

/// Shows a file piece by piece, however long it is.
pub fn pieces(path: &Path, mut take: impl FnMut(&[u8]) -> Result<(), CliError>) -> Result<(), CliError> {
    let mut input = source(path)?;
    let mut piece = vec![0; 1 << 18];
    loop {
        match input.read(&mut piece) {
            Ok(0) => return Ok(()),
            Ok(length) => take(&piece[..length])?,
            Err(why) if why.kind() == io::ErrorKind::Interrupted => {}
            Err(why) => return Err(read_error(path, &why)),
        }
    }
}

/// The text of a file of at most that many bytes, in any of the forms that [`import::text`] reads.
pub fn text(path: &Path, bytes_max: u64) -> Result<String, CliError> {
    // UTF-16 takes twice as many.
    let (mut bytes, most) = (Vec::new(), bytes_max + bytes_max.min(32 << 20));
    source(path)?.take(most + 1).read_to_end(&mut bytes).map_err(|why| read_error(path, &why))?;
    if bytes.len() as u64 > most {
        return Err(file_error(path, say!("file-too-long", most = bytes_max.to_string())));
    }
    import::text(&bytes, bytes_max as usize).map_err(|why| file_error(path, why))
}

/// The files in a folder and its subfolders, by name. Hidden ones and links to folders are left out.
pub fn files_in(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(|why| read_error(folder, &why))? {
        let entry = entry.map_err(|why| read_error(folder, &why))?;
        if entry.file_name().as_encoded_bytes().starts_with(b".") {
            continue;
        }
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_in(&entry.path())?);
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

/// Parses a simulated time, such as `10s`, `1500ms` or `0.5s`, into microseconds.
pub fn time(text: &str) -> Result<u64, String> {
    match span(text)? {
        (whole, _) if whole > u128::from(RUN_US_MAX) => Err(longest()),
        (whole, true) if whole == u128::from(RUN_US_MAX) => Err(longest()),
        (_, true) => Err("use whole microseconds; simulated time has nothing shorter".into()),
        (whole, false) => Ok(whole as u64),
    }
}

/// Parses a real duration greater than 0.
pub fn wait(text: &str) -> Result<Duration, String> {
    match span(text)? {
        (0, _) => Err("use a time longer than 0, such as 10m".into()),
        (us, _) => Ok(Duration::from_micros(u64::try_from(us).unwrap_or(u64::MAX))),
    }
}

/// Parses a real duration, and returns the instant that far from now.
pub fn deadline(text: &str) -> Result<Instant, String> {
    Instant::now().checked_add(wait(text)?).ok_or_else(|| "this is longer than any machine runs".into())
}

/// Parses a time into whole microseconds, and whether a fraction of one remains.
fn span(text: &str) -> Result<(u128, bool), String> {
    const EXAMPLES: &str = "use a time such as 10s, 1500ms or 2m";
    let (number, unit) = parted(text);
    let us = match unit {
        "us" | "µs" => 1,
        "ms" => 1000,
        "s" => 1_000_000,
        "m" | "min" => 60_000_000,
        "h" => 3_600_000_000,
        "" => return Err(format!("the unit is missing; {EXAMPLES}")),
        other => return Err(format!("‘{other}’ is not a unit of time; use us, ms, s, m or h")),
    };
    scaled(number, us).ok_or_else(|| format!("this is not a time; {EXAMPLES}"))
}

fn longest() -> String {
    format!("a run can last at most {} h ({RUN_US_MAX} us)", RUN_US_MAX / 3_600_000_000)
}

/// Splits `10ms` into `10` and `ms`.
fn parted(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    (number, unit.trim())
}

/// How many digits after the point count. Further digits are only checked for being all 0.
const DIGITS_MAX: usize = 18;

/// Multiplies a decimal number by `unit`. Returns the whole part, and whether a fraction remains. An overflow
/// saturates, so that callers reject the result as too large.
fn scaled(number: &str, unit: u64) -> Option<(u128, bool)> {
    let (whole, part) = number.split_once('.').unwrap_or((number, "0"));
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if !digits(whole) || !digits(part) {
        return None;
    }

    let (part, finer) = part.split_at(part.len().min(DIGITS_MAX));
    let one = 10_u128.pow(part.len() as u32);
    let whole = whole.parse().unwrap_or(u128::MAX).saturating_mul(one);
    let scaled = whole.saturating_add(part.parse().ok()?).saturating_mul(u128::from(unit));
    Some((scaled / one, scaled % one > 0 || finer.bytes().any(|digit| digit != b'0')))
}

/// Parses a simulated time greater than 0 into microseconds.
pub fn length(text: &str) -> Result<u64, String> {
    match time(text)? {
        0 => Err("use a time longer than 0, such as 60s".into()),
        us => Ok(us),
    }
}

/// Parses a size, such as `2GiB` or `100MB`, into bytes, rounding down.
pub fn bytes(text: &str) -> Result<u64, String> {
    const EXAMPLES: &str = "use a size such as 500MiB or 2GiB";
    let (number, unit) = parted(text);
    let unit = match unit.to_ascii_lowercase().as_str() {
        "b" => 1,
        "kib" | "k" => 1 << 10,
        "mib" | "m" => 1 << 20,
        "gib" | "g" => 1 << 30,
        "kb" => 1000,
        "mb" => 1_000_000,
        "gb" => 1_000_000_000,
        "" => return Err(format!("the unit is missing; {EXAMPLES}")),
        _ => return Err(format!("this is not a size; {EXAMPLES}")),
    };
    let (bytes, _) = scaled(number, unit).ok_or_else(|| format!("this is not a size; {EXAMPLES}"))?;
    u64::try_from(bytes).map_err(|_| format!("the maximum is {} bytes", u64::MAX))
}

/// Parses a half-open range of seeds, such as `0..1000`.
pub fn seeds(text: &str) -> Result<Range<u64>, String> {
    let (from, to) = text.split_once("..").ok_or("use two numbers such as 0..1000")?;
    let (from, to) = (whole(from)?, whole(to)?);
    if from >= to {
        return Err(format!("{from}..{to} is empty; the second number has to be larger"));
    }
    Ok(from..to)
}

/// Parses `2/8`, the second of eight shards.
pub fn shard(text: &str) -> Result<(u64, u64), String> {
    let (which, of) = text.split_once('/').ok_or("use a part such as 2/8, the second of eight")?;
    let (which, of) = (whole(which)?, whole(of)?);
    if which == 0 || which > of {
        return Err(format!("there is no part {which} of {of}; parts are 1 to {of}"));
    }
    Ok((which, of))
}

fn whole(text: &str) -> Result<u64, String> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let number = digits.then(|| text.parse().ok()).flatten();
    number.ok_or_else(|| format!("‘{text}’ is not a whole number from 0 to {}", u64::MAX))
}
