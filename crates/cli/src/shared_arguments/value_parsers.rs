//! Parses the values of flags: times, sizes, seeds, shards and goals.

use crate::formatting::mark_fault;
use clap::builder::{PathBufValueParser, TypedValueParser};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use wavetank_check::goal::{Goal, GoalParseError};
use wavetank_sim::options::durations::{DurationError, TypedDuration, scale_decimal, split_unit};
use wavetank_timeline::RUN_US_MAX;

/// Parses a simulated time, such as `10s`, `1500ms` or `0.5s`, into microseconds.
pub fn parse_time_us(text: &str) -> Result<u64, String> {
    match parse_microseconds(text)? {
        (whole, _) if whole > u128::from(RUN_US_MAX) => Err(too_long_message()),
        (whole, true) if whole == u128::from(RUN_US_MAX) => Err(too_long_message()),
        (_, true) => Err("use whole microseconds; simulated time has nothing shorter".into()),
        (whole, false) => Ok(whole as u64),
    }
}

/// Parses a real duration greater than 0.
pub fn parse_duration(text: &str) -> Result<Duration, String> {
    match parse_microseconds(text)? {
        (0, _) => Err("use a time longer than 0, such as 10m".into()),
        (us, _) => Ok(Duration::from_micros(u64::try_from(us).unwrap_or(u64::MAX))),
    }
}

/// Parses a real duration, and returns the instant that far from now.
pub fn parse_deadline(text: &str) -> Result<Instant, String> {
    Instant::now()
        .checked_add(parse_duration(text)?)
        .ok_or_else(|| "this is longer than any machine runs".into())
}

/// Parses a time into whole microseconds, and whether a fraction of one remains.
fn parse_microseconds(text: &str) -> Result<(u128, bool), String> {
    const EXAMPLES: &str = "use a time such as 10s, 1500ms or 2m";
    let typed = TypedDuration::parse(text, "").map_err(|why| match why {
        DurationError::NoUnit => format!("the unit is missing; {EXAMPLES}"),
        DurationError::UnknownUnit(unit) => format!("‘{unit}’ is not a unit of time; use us, ms, s, m or h"),
        DurationError::NoNumber => format!("this is not a time; {EXAMPLES}"),
    })?;
    Ok((typed.us, typed.has_fraction))
}

fn too_long_message() -> String {
    format!("a run can last at most {} h ({RUN_US_MAX} us)", RUN_US_MAX / 3_600_000_000)
}

/// Parses a simulated time greater than 0 into microseconds.
pub fn parse_length_us(text: &str) -> Result<u64, String> {
    match parse_time_us(text)? {
        0 => Err("use a time longer than 0, such as 60s".into()),
        us => Ok(us),
    }
}

/// Parses a size, such as `2GiB` or `100MB`, into bytes, rounding down.
pub fn parse_size(text: &str) -> Result<u64, String> {
    const EXAMPLES: &str = "use a size such as 500MiB or 2GiB";
    let (number, unit) = split_unit(text);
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
    let (bytes, _) = scale_decimal(number, unit).ok_or_else(|| format!("this is not a size; {EXAMPLES}"))?;
    u64::try_from(bytes).map_err(|_| format!("the maximum is {} bytes", u64::MAX))
}

/// Parses a half-open range of seeds, such as `0..1000`.
pub fn parse_seeds(text: &str) -> Result<Range<u64>, String> {
    let (from, to) = text.split_once("..").ok_or("use two numbers such as 0..1000")?;
    let (from, to) = (parse_integer(from)?, parse_integer(to)?);
    if from >= to {
        return Err(format!("{from}..{to} is empty; the second number has to be larger"));
    }
    Ok(from..to)
}

/// Parses `2/8`, the second of eight shards.
pub fn parse_shard(text: &str) -> Result<(u64, u64), String> {
    let (which, of) = text.split_once('/').ok_or("use a part such as 2/8, the second of eight")?;
    let (which, of) = (parse_integer(which)?, parse_integer(of)?);
    if which == 0 || which > of {
        return Err(format!("there is no part {which} of {of}; parts are 1 to {of}"));
    }
    Ok((which, of))
}

fn parse_integer(text: &str) -> Result<u64, String> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let number = digits.then(|| text.parse().ok()).flatten();
    number.ok_or_else(|| format!("‘{text}’ is not a whole number from 0 to {}", u64::MAX))
}

/// Parses a goal. An error quotes the part around the mistake, with a caret under it.
pub fn parse_goal(text: &str) -> Result<Goal, String> {
    const SHOWN: usize = 76;
    const SHOWN_BEFORE: usize = 60;
    text.parse().map_err(|GoalParseError { column, what }| {
        let skipped = column.saturating_sub(SHOWN_BEFORE);
        let mut shown = text.chars().skip(skipped).take(SHOWN);
        let before = shown.by_ref().take((column - skipped).saturating_sub(1));
        let before = String::from_iter((skipped > 0).then_some('…').into_iter().chain(before));
        let marked = mark_fault([&before, "", &String::from_iter(shown)]);
        format!("{what}\n\n{marked}\n`wavetank help goals` explains goals.")
    })
}

/// Returns the value of `--threads`, or else the number of cores.
pub fn thread_count(asked: Option<u16>) -> usize {
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    asked.map_or_else(cores, usize::from)
}

/// Returns the parser of a folder to write to. It refuses `-`, which elsewhere means standard output.
pub fn output_folder() -> impl TypedValueParser<Value = PathBuf> {
    PathBufValueParser::new().try_map(|path| {
        if path == Path::new("-") {
            Err("standard output is no folder; use ./- for one of that name")
        } else {
            Ok(path)
        }
    })
}
