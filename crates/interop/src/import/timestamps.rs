//! Finds and parses timestamps in log lines.
//!
//! `chrono` does the calendar arithmetic. The fields are scanned here, because its parsers take one fixed
//! layout, whereas logs vary in their separators, fractions and zones.

use chrono::{DateTime, Datelike, NaiveDate};

/// Parses a leading timestamp such as `2026-12-18T18:45:24.741Z`, `2026/12/18 18:48:03.496114` or
/// `2026-12-18T18:45:24.741+0100` into Unix microseconds. A missing zone means UTC, since only differences
/// matter.
pub(super) fn parse_timestamp(text: &str) -> Option<i64> {
    let number = |from: usize, to: usize| {
        let digits = text.get(from..to)?;
        digits.bytes().all(|byte| byte.is_ascii_digit()).then(|| digits.parse::<i64>().ok())?
    };
    if !matches!(text.as_bytes().get(4..14)?, [b'-' | b'/', _, _, b'-' | b'/', _, _, _, _, _, b':']) {
        return None;
    }

    let year = number(0, 4)?;
    let month = number(5, 7)?;
    let day = number(8, 10)?;
    let hour = number(11, 13)?;
    let minute = number(14, 16)?;
    let second = number(17, 19)?;
    if !(1..=31).contains(&day) || hour > 23 || minute > 59 || second > 60 {
        return None;
    }

    let mut rest = text.get(19..)?;
    let mut micros = 0;
    if let Some(fraction) = rest.strip_prefix(['.', ',']) {
        let end = fraction.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(fraction.len());
        micros = format!("{:0<6.6}", &fraction[..end]).parse().ok()?;
        rest = &fraction[end..];
    }

    let seconds =
        ((days_since_epoch(year, month, day)? * 24 + hour) * 60 + minute) * 60 + second - zone_offset(rest)?;
    Some(seconds * 1_000_000 + micros)
}

/// Returns the first timestamp in a line.
pub(super) fn first_in_line(line: &str) -> Option<i64> {
    all(line).next().or_else(|| without_year(line))
}

/// Returns the last timestamp in a line's prefix. That is the server's own, since log collectors prepend
/// theirs.
pub(super) fn last_in_prefix(prefix: &str) -> Option<i64> {
    all(prefix).last().or_else(|| without_year(prefix))
}

/// The placeholder for timestamps without a year: a leap year in which no Raft log was written.
const NO_YEAR: i32 = 1972;

/// Parses a timestamp of syslog or journalctl, such as `Mar  2 10:00:00`.
fn without_year(text: &str) -> Option<i64> {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let words: Vec<&str> = text.split_whitespace().take(6).collect();
    words.windows(3).find_map(|words| {
        let month = MONTHS.iter().position(|month| words[0].ends_with(month))? + 1;
        parse_timestamp(&format!("{NO_YEAR}-{month:02}-{:0>2}T{}", words[1], words[2]))
    })
}

/// Whether a time was written without its year.
pub(super) fn lacks_year(at_us: i64) -> bool {
    DateTime::from_timestamp_micros(at_us).is_some_and(|time| time.year() == NO_YEAR)
}

fn all(text: &str) -> impl Iterator<Item = i64> {
    text.match_indices(['-', '/']).filter_map(|(at, _)| parse_timestamp(text.get(at.checked_sub(4)?..)?))
}

/// Parses a zone (`Z`, `+0100`, `+01:00` or none) into seconds east of UTC.
fn zone_offset(text: &str) -> Option<i64> {
    let sign = match text.bytes().next() {
        Some(b'+') => 1,
        Some(b'-') => -1,
        _ => return Some(0),
    };
    let digits: String = text[1..].chars().filter(|letter| *letter != ':').take(4).collect();
    let number: i64 = digits.parse().ok()?;
    Some(sign * (number / 100 * 3600 + number % 100 * 60))
}

/// Returns the days from 1970 to a date. A day beyond the month's end carries over into the next month.
fn days_since_epoch(year: i64, month: i64, day: i64) -> Option<i64> {
    let first_of_month = NaiveDate::from_ymd_opt(year.try_into().ok()?, month.try_into().ok()?, 1)?;
    Some(i64::from(first_of_month.to_epoch_days()) + day - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_times_without_a_year_are_recognised_as_such() {
        for text in ["Jan  1 00:00:00", "Feb 29 12:00:00", "Dec 31 23:59:59"] {
            assert!(lacks_year(first_in_line(text).unwrap()), "{text}");
        }
        for text in ["1971-12-31T23:59:59Z", "1973-01-01T00:00:00Z"] {
            assert!(!lacks_year(first_in_line(text).unwrap()), "{text}");
        }
        assert!(!lacks_year(i64::MIN) && !lacks_year(i64::MAX));
    }

    #[test]
    fn times_are_read_as_logs_write_them() {
        // The expected values come from `date -u -d … +%s`.
        let table = [
            ("1970-01-01T00:00:00Z", 0),
            ("2000-02-29T12:00:00.5Z", 951_825_600_500_000),
            ("2026-12-18T18:45:24.741Z", 1_797_619_524_741_000),
            ("2026/12/18 18:45:24.741123", 1_797_619_524_741_123),
            ("2026-12-18T19:45:24.741+0100", 1_797_619_524_741_000),
            ("2026-12-18T13:15:24.741-05:30", 1_797_619_524_741_000),
            ("2026-12-18T18:45:24.741123456Z and more", 1_797_619_524_741_123),
        ];
        for (text, us) in table {
            assert_eq!(parse_timestamp(text), Some(us), "{text}");
        }
        for text in
            ["", "soon", "2026-13-01T00:00:00Z", "2026-12-18", "+026-12-18T18:45:24", "2026-12-18T18:45:é4.7"]
        {
            assert_eq!(parse_timestamp(text), None, "{text}");
        }
    }
}
