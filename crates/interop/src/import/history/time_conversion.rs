//! Converts a history's fractional seconds and dates to whole microseconds.

use crate::import::timestamps::parse_timestamp;
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use wavetank_base::collections;

/// The fields of an operation that hold times.
const FIELDS: [&str; 2] = ["call", "ret"];

/// Reads a time in seconds. Dates count from `origin_us`, so that an `f64` keeps their microseconds.
fn parse_seconds(time: &Value, origin_us: &mut Option<i64>) -> Option<f64> {
    let Value::String(text) = time else { return time.as_f64() };
    let of_date = parse_timestamp(text).map(|us| (us - *origin_us.get_or_insert(us)) as f64 / 1e6);
    of_date.or_else(|| text.parse().ok().filter(|seconds: &f64| seconds.is_finite()))
}

fn list_times(operations: &[(usize, Map<String, Value>)]) -> impl Iterator<Item = &Value> {
    operations.iter().flat_map(|(_, fields)| FIELDS.iter().filter_map(|name| fields.get(*name)))
}

/// Whether any time is a number, in quotes or not. Unlike a date, it doesn't tell its unit.
pub(super) fn has_bare_times(operations: &[(usize, Map<String, Value>)]) -> bool {
    list_times(operations)
        .any(|time| time.is_number() || time.as_str().is_some_and(|it| parse_timestamp(it).is_none()))
}

/// If any time is a fraction or a date, rewrites all as microseconds since the first, and returns the set of
/// call times. Different times stay at least 2 µs apart.
pub(super) fn to_microseconds(operations: &mut [(usize, Map<String, Value>)]) -> Option<BTreeSet<u64>> {
    let mut origin_us = None;
    list_times(operations).any(|time| time.is_f64() || time.is_string()).then_some(())?;

    let mut sorted: Vec<f64> =
        list_times(operations).filter_map(|time| parse_seconds(time, &mut origin_us)).collect();
    collections::sort_by(&mut sorted, f64::total_cmp);
    sorted.dedup();

    let first = *sorted.first()?;
    let mut next_us = 0_u64;
    let apart = |time: &f64| {
        let us = (((time - first) * 1e6).round() as u64).min(u64::MAX / 2).max(next_us);
        next_us = us + 2;
        us
    };
    let microseconds: Vec<u64> = sorted.iter().map(apart).collect();

    for (_, fields) in operations.iter_mut() {
        for time in
            fields.iter_mut().filter(|(name, _)| FIELDS.contains(&name.as_str())).map(|(_, time)| time)
        {
            if let Some(own) = parse_seconds(time, &mut origin_us) {
                *time = microseconds[sorted.partition_point(|other| *other < own)].into();
            }
        }
    }

    Some(operations.iter().filter_map(|(_, fields)| fields.get("call")?.as_u64()).collect())
}
