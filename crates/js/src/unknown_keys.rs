//! Finds the keys of an argument that deserialising it would ignore.
//!
//! Only ranges ignore keys, which they must so that stored runs open; all other objects refuse them.
//! `tests/npm/unknown_keys.test.mjs` checks that on actions and options. `serde_ignored` would need no
//! list of names, but would compile each deserialiser into the page a second time.

use crate::i18n::say;
use crate::spelling::shortened;
use serde_json::{Map, Value};

/// The fields of options and actions that hold a range.
const RANGES: [&str; 3] = ["election", "fsync", "latency"];
const RANGE_KEYS: [&str; 2] = ["minUs", "maxUs"];

/// Returns a warning for each unknown key in a JSON text. Invalid JSON is left for its parser to report.
///
/// # Errors
/// When a range has only unknown keys, so that all of it would be ignored.
pub fn check(text: &str) -> Result<Vec<String>, String> {
    let mut warnings = Vec::new();
    visit("", &serde_json::from_str(text).unwrap_or_default(), &mut warnings)?;
    Ok(warnings)
}

fn visit(name: &str, value: &Value, warnings: &mut Vec<String>) -> Result<(), String> {
    match value {
        Value::Object(range) if RANGES.contains(&name) => check_range(name, range, warnings),
        Value::Object(fields) => fields.iter().try_for_each(|(name, field)| visit(name, field, warnings)),
        Value::Array(items) => items.iter().try_for_each(|item| visit("", item, warnings)),
        _ => Ok(()),
    }
}

fn check_range(name: &str, range: &Map<String, Value>, warnings: &mut Vec<String>) -> Result<(), String> {
    let has_known_key = RANGE_KEYS.iter().any(|key| range.contains_key(*key));
    for key in range.keys().filter(|key| !RANGE_KEYS.contains(&key.as_str())) {
        let key = shortened(key.clone());
        if !has_known_key {
            return Err(say!("error-range-key", name, key).into());
        }
        warnings.push(say!("error-range-key-ignored", name, key).into());
    }
    Ok(())
}
