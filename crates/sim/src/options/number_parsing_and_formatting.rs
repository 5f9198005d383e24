//! Parses and formats durations, ranges and percentages.

use super::durations::TypedDuration;
use wavetank_base::i18n::say;
use wavetank_raft::TimerRange;

/// Parses a duration into microseconds. A bare number means milliseconds.
///
/// # Errors
/// A message that describes the expected input.
pub fn ms(text: &str) -> Result<u64, String> {
    TypedDuration::parse(text, "ms")
        .ok()
        .and_then(TypedDuration::round)
        .ok_or_else(|| say!("panel-enter-time").into())
}

/// Parses `150-300`, `1-2s` or a single `150`.
///
/// # Errors
/// A message that describes the expected input.
pub fn range(text: &str) -> Result<TimerRange, String> {
    let (min, max) = text.split_once(['-', '–']).unwrap_or((text, text));
    TypedDuration::parse_all(&[min, max])
        .and_then(|ends| Some(TimerRange { min_us: ends[0].round()?, max_us: ends[1].round()? }))
        .ok_or_else(|| say!("panel-enter-range").into())
}

/// Parses a percentage from 0 to 100, with or without `%`, into parts per million.
///
/// # Errors
/// A message that describes the expected input.
pub fn percent(text: &str) -> Result<u32, String> {
    let ppm = decimal(text.trim().trim_end_matches('%'), 10_000).and_then(|ppm| u32::try_from(ppm).ok());
    ppm.filter(|&ppm| ppm <= 1_000_000).ok_or_else(|| say!("panel-enter-percent").into())
}

/// Parses a whole number.
///
/// # Errors
/// A message that describes the expected input.
pub fn whole(text: &str) -> Result<u32, String> {
    text.trim().parse().map_err(|_| say!("panel-enter-whole").into())
}

/// Parses a decimal number, multiplies it by `unit` and rounds. Integer arithmetic keeps the tables for
/// parsing floats out of the page.
#[must_use]
pub fn decimal(text: &str, unit: u64) -> Option<u64> {
    let text = text.trim();
    let (whole, parts) = text.split_once('.').unwrap_or((text, ""));
    let digits = whole.bytes().chain(parts.bytes());
    if !(1..=15).contains(&text.len()) || text == "." || !digits.clone().all(|digit| digit.is_ascii_digit()) {
        return None;
    }

    let value = digits.fold(0, |value, digit| value * 10 + u128::from(digit - b'0'));
    let scale = 10_u128.pow(parts.len() as u32);
    u64::try_from((value * u128::from(unit) + scale / 2) / scale).ok()
}

/// Microseconds as milliseconds, with as few decimals as it takes.
#[must_use]
pub fn ms_text(us: u64) -> String {
    let decimals = format!("{:03}", us % 1000);
    let decimals = decimals.trim_end_matches('0');
    if decimals.is_empty() { (us / 1000).to_string() } else { format!("{}.{decimals}", us / 1000) }
}

/// Formats a range in the form that [`range`] parses.
#[must_use]
pub fn range_text(range: TimerRange) -> String {
    if range.min_us == range.max_us {
        return ms_text(range.min_us);
    }
    format!("{}-{}", ms_text(range.min_us), ms_text(range.max_us))
}

/// Parts in a million as a percentage.
#[must_use]
pub fn percent_text(ppm: u32) -> String {
    (f64::from(ppm) / 10_000.0).to_string()
}
