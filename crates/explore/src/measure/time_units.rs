//! Converts times with units to milliseconds, the unit of the simulator's options.

use crate::sim::options::number_parsing_and_formatting::{decimal, ms_text};

/// What separates the ends of a range, and the round trips of three sites.
const SEPARATORS: [char; 3] = ['-', '–', '/'];

/// Turns `500ms-1s` into `500-1000`. A bare number has the unit of the last one, as in `1-2s`.
pub(super) fn convert_to_ms(value: &str) -> Option<String> {
    let (_, last_unit) = split_unit(value.rsplit(SEPARATORS).next()?);
    let mut separators = value.matches(SEPARATORS);
    let mut converted = String::new();
    for time in value.split(SEPARATORS) {
        let (number, unit) = split_unit(time);
        let unit_us = match if unit.is_empty() { last_unit } else { unit } {
            "us" | "µs" => 1,
            "ms" | "" => 1000,
            "s" => 1_000_000,
            "m" | "min" => 60_000_000,
            _ => return None,
        };
        converted += &ms_text(decimal(number, unit_us)?);
        converted += separators.next().unwrap_or_default();
    }
    Some(converted)
}

fn split_unit(time: &str) -> (&str, &str) {
    let time = time.trim();
    time.split_at(time.find(char::is_alphabetic).unwrap_or(time.len()))
}
