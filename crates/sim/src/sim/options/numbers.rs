//! Times, ranges and chances as people write them.

use crate::i18n::say;
use crate::raft::TimerRange;

/// Milliseconds with at most three decimals, as microseconds.
///
/// # Errors
/// A sentence that says what to write.
pub fn ms(text: &str) -> Result<u64, String> {
    decimal(text, 1000).ok_or_else(|| say!("panel-enter-time").into())
}

/// `150-300` or a single `150`, in milliseconds.
///
/// # Errors
/// A sentence that says what to write.
pub fn range(text: &str) -> Result<TimerRange, String> {
    let (min, max) = text.split_once(['-', '–']).unwrap_or((text, text));
    match (ms(min), ms(max)) {
        (Ok(min_us), Ok(max_us)) => Ok(TimerRange { min_us, max_us }),
        _ => Err(say!("panel-enter-range").into()),
    }
}

/// A percentage from 0 to 100, with or without its sign, as parts in a million.
///
/// # Errors
/// A sentence that says what to write.
pub fn percent(text: &str) -> Result<u32, String> {
    let ppm = decimal(text.trim().trim_end_matches('%'), 10_000).and_then(|ppm| u32::try_from(ppm).ok());
    ppm.filter(|&ppm| ppm <= 1_000_000).ok_or_else(|| say!("panel-enter-percent").into())
}

/// A whole number.
///
/// # Errors
/// A sentence that says what to write.
pub fn whole(text: &str) -> Result<u32, String> {
    text.trim().parse().map_err(|_| say!("panel-enter-whole").into())
}

/// A number with decimals, in whole parts of a unit. Whole numbers do it: to read any f64, the page would
/// load ten kilobytes of tables.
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

/// A range as [`range`] reads it.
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
