//! Converts the times in an experiment's settings to milliseconds, the only unit of an experiment's text.

use crate::shared_arguments::value_parsers::parse_time_us;
use wavetank::sim::options::number_parsing_and_formatting::ms_text;
use wavetank::sim::options::{self, OptionFieldAccessor};

/// The parameters of experiments that are times, besides the options of a run.
const TIME_PARAMETERS: [&str; 7] = ["timeout", "limit", "every", "for", "within", "duration", "disk"];

/// Turns `limit=10s` into `limit=10000`, also after `vary=`. Anything else is left for the experiment's parser to judge.
pub fn convert_setting(setting: &str) -> String {
    match setting.split_once('=') {
        Some(("vary", inner)) => format!("vary={}", convert_setting(inner)),
        Some((name, values)) if is_time(name.trim()) => {
            let values: Vec<String> = values
                .split(',')
                .map(|value| convert_value(value.trim()).unwrap_or_else(|| value.into()))
                .collect();
            format!("{name}={}", values.join(","))
        }
        _ => setting.into(),
    }
}

fn is_time(name: &str) -> bool {
    TIME_PARAMETERS.iter().any(|known| known.eq_ignore_ascii_case(name))
        || options::rows()
            .filter(|row| matches!(row.field, OptionFieldAccessor::Time(_) | OptionFieldAccessor::Range(_)))
            .any(|row| {
                row.name.eq_ignore_ascii_case(name) || options::short(row.name).eq_ignore_ascii_case(name)
            })
}

/// Converts a time or a range of times. `None` if it needs no conversion, or is malformed.
fn convert_value(value: &str) -> Option<String> {
    if !value.trim_end_matches("ms").contains(char::is_alphabetic) {
        return None;
    }
    let Some((low, high)) = value.split_once(['-', '–']) else { return convert_time(value, "ms") };

    // In `1-2s`, the unit applies to both ends.
    let unit = high.trim_start_matches(|letter: char| !letter.is_alphabetic());
    Some(format!("{}-{}", convert_time(low, unit)?, convert_time(high, "ms")?))
}

fn convert_time(text: &str, default_unit: &str) -> Option<String> {
    let text = text.trim();
    parse_time_us(text).or_else(|_| parse_time_us(&format!("{text}{default_unit}"))).ok().map(ms_text)
}
