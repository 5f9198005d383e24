//! Formats counts, durations, tables, JSON and shell words for reports.

use serde::Serialize;
use std::time::Duration;

/// Formats a number with its noun: `1 run`, `2 runs`.
pub fn count(number: u64, what: &str) -> String {
    format!("{number} {what}{}", if number == 1 { "" } else { "s" })
}

/// Formats a duration in at most two units, such as `3 min 05 s`.
pub fn lasting(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..60 => format!("{seconds} s"),
        seconds @ 60..3600 => format!("{} min {:02} s", seconds / 60, seconds % 60),
        seconds => format!("{} h {:02} min", seconds / 3600, seconds / 60 % 60),
    }
}

/// Serialises a result as one line of JSON.
pub fn json_line(result: &impl Serialize) -> String {
    serde_json::to_string(result).map_or_else(|why| why.to_string(), |line| line + "\n")
}

/// A word as it is typed in a shell.
pub fn quoted(word: &str) -> String {
    let is_plain = |letter: char| {
        letter.is_alphanumeric() || "-_./=:,+@".contains(letter) || cfg!(windows) && letter == '\\'
    };
    match () {
        () if !word.is_empty() && word.chars().all(is_plain) => word.into(),
        () if cfg!(windows) => format!("\"{word}\""),
        () => format!("'{}'", word.replace('\'', r"'\''")),
    }
}
