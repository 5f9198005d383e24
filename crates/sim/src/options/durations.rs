//! The one parser of durations, for addresses, fields, the console, experiments and the command line.

/// How many digits after the point count. Further digits are only checked for being all 0.
const DIGITS_MAX: usize = 18;
/// The longest duration, in microseconds. Many of them can be added without an overflow.
const US_MAX: u128 = 1_000_000_000_000_000;

/// A duration as it was typed, before it is rounded to microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypedDuration {
    /// The whole microseconds.
    pub us: u128,
    /// Whether a part of a microsecond remains.
    pub has_fraction: bool,
    rounds_up: bool,
}

/// What is wrong with a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DurationError<'a> {
    /// The number has no unit.
    NoUnit,
    /// The text after the number is no unit of time.
    UnknownUnit(&'a str),
    /// The text has no valid number.
    NoNumber,
}

impl TypedDuration {
    /// Parses a duration such as `1.5s`. A bare number has `default_unit`, and is refused if that is empty.
    pub fn parse<'a>(text: &'a str, default_unit: &'a str) -> Result<TypedDuration, DurationError<'a>> {
        let (number, unit) = split_unit(text.trim());
        let unit = if unit.is_empty() { default_unit } else { unit };
        let unit_us = match unit.to_ascii_lowercase().as_str() {
            "us" | "µs" | "μs" => 1,
            "ms" => 1000,
            "s" => 1_000_000,
            "m" | "min" => 60_000_000,
            "h" => 3_600_000_000,
            "" => return Err(DurationError::NoUnit),
            _ => return Err(DurationError::UnknownUnit(unit)),
        };
        let (tenths, has_rest) = scale_decimal(number, 10 * unit_us).ok_or(DurationError::NoNumber)?;
        Ok(TypedDuration {
            us: tenths / 10,
            has_fraction: has_rest || tenths % 10 > 0,
            rounds_up: tenths % 10 >= 5,
        })
    }

    /// Parses several durations. A bare number has the unit of the last, as in `1-2s`, or else milliseconds.
    #[must_use]
    pub fn parse_all(texts: &[&str]) -> Option<Vec<TypedDuration>> {
        let (_, unit) = split_unit(texts.last()?.trim());
        texts
            .iter()
            .map(|text| TypedDuration::parse(text, if unit.is_empty() { "ms" } else { unit }).ok())
            .collect()
    }

    /// Returns the whole microseconds, or `None` if no run could last that long.
    #[must_use]
    pub fn floor(self) -> Option<u64> {
        (self.us <= US_MAX).then_some(self.us as u64)
    }

    /// Like [`TypedDuration::floor`], to the nearest microsecond.
    #[must_use]
    pub fn round(self) -> Option<u64> {
        Some(self.floor()? + u64::from(self.rounds_up))
    }
}

/// Splits `10ms` into `10` and `ms`.
#[must_use]
pub fn split_unit(text: &str) -> (&str, &str) {
    let end = text.find(|letter: char| !letter.is_ascii_digit() && letter != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    (number, unit.trim())
}

/// Multiplies a decimal number by `unit`. Returns the whole part, and whether a fraction remains. An overflow
/// saturates, so that callers reject the result as too large.
#[must_use]
pub fn scale_decimal(number: &str, unit: u64) -> Option<(u128, bool)> {
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    if whole.len() + part.len() == 0 || !whole.bytes().chain(part.bytes()).all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let (part, finer) = part.split_at(part.len().min(DIGITS_MAX));
    let digits = whole.bytes().chain(part.bytes()).map(|digit| u128::from(digit - b'0'));
    let scaled = digits
        .fold(0_u128, |sum, digit| sum.saturating_mul(10).saturating_add(digit))
        .saturating_mul(unit.into());
    let one = 10_u128.pow(part.len() as u32);
    Some((scaled / one, scaled % one > 0 || finer.bytes().any(|digit| digit != b'0')))
}
