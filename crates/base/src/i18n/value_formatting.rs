//! Formats the numbers, times and lists in messages.

use super::say;

/// Formats a number with thousands separators: 1,234,567.
pub(super) fn format_number(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats a duration: "850 µs", "12.5 ms", "1.2 s".
pub(super) fn format_duration(us: u64) -> String {
    match us {
        0..1000 => say!("time-us", number = us),
        1000..1_000_000 => say!("time-ms", number = format_decimal(us / 100, 1)),
        _ => say!("time-s", number = format_decimal(us / 100_000, 1)),
    }
    .to_string()
}

/// Formats a time since the start of a run: "195.21 ms", "12.345 s". It is truncated, never rounded up, so
/// that all displays agree.
pub(super) fn format_timestamp(us: u64) -> String {
    if us < 10_000_000 {
        let text = format!("{}.{:02}", us / 1000, us % 1000 / 10);
        say!("time-ms", number = text).to_string()
    } else {
        let text = format!("{}.{:03}", us / 1_000_000, us % 1_000_000 / 1000);
        say!("time-s", number = text).to_string()
    }
}

/// Formats a fixed-point number with `digits` decimal places, without trailing zeros.
fn format_decimal(units: u64, digits: u32) -> String {
    let one = 10_u64.pow(digits);
    match units % one {
        0 => (units / one).to_string(),
        rest => {
            let rest = format!("{rest:0width$}", width = digits as usize);
            format!("{}.{}", units / one, rest.trim_end_matches('0'))
        }
    }
}

/// Formats a list, such as "S1, S2 and S3", with the current language's separators.
pub(super) fn format_list(all: &[String]) -> String {
    let Some((last, others)) = all.split_last() else { return say!("list-none").to_string() };
    let Some((first, others)) = others.split_first() else { return last.clone() };
    let some = others
        .iter()
        .fold(first.clone(), |some, next| say!("list-next", some, next = next.as_str()).to_string());
    say!("list-last", some, last = last.as_str()).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_times_and_lists_read_like_prose() {
        assert_eq!([0, 999, 1000, 1_234_567].map(format_number), ["0", "999", "1,000", "1,234,567"]);
        assert_eq!(
            [850, 1000, 12_500, 150_000, 1_240_000].map(format_duration),
            ["850 µs", "1 ms", "12.5 ms", "150 ms", "1.2 s"]
        );
        assert_eq!(
            [0, 195_219, 9_999_999, 10_000_000, 80_812_999].map(format_timestamp),
            ["0.00 ms", "195.21 ms", "9999.99 ms", "10.000 s", "80.812 s"]
        );
        let names = |count: usize| {
            let names = ["S1", "S2", "S3", "S4"];
            format_list(&names[..count].iter().map(|name| name.to_string()).collect::<Vec<_>>())
        };
        assert_eq!([0, 1, 2, 4].map(names), ["none", "S1", "S1 and S2", "S1, S2, S3 and S4"]);
    }
}
