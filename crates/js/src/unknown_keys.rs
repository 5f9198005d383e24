//! Finds the keys of an argument that deserialising it would ignore.
//!
//! Only ranges ignore keys, which they must so that stored runs open; all other objects refuse them.
//! `tests/npm/unknown_keys.test.mjs` checks that on actions and options. `serde_ignored` would need no
//! list of names, but would compile each deserialiser into the page a second time.

use serde_json::Value;
use wavetank_base::i18n::say;
use wavetank_base::spelling::shortened;

/// The fields of options and actions that hold a range.
const RANGES: [&str; 3] = ["election", "fsync", "latency"];
const RANGE_KEYS: [&str; 2] = ["minUs", "maxUs"];

/// Returns a message about the first unknown key. Invalid JSON is left for its parser to report.
pub fn describe_unknown_key(json: &str) -> Option<String> {
    find("", &serde_json::from_str(json).ok()?)
}

fn find(name: &str, value: &Value) -> Option<String> {
    match value {
        Value::Object(range) if RANGES.contains(&name) => {
            let key = range.keys().find(|key| !RANGE_KEYS.contains(&key.as_str()))?;
            Some(say!("error-range-key", name, key = shortened(key.clone())).into())
        }
        Value::Object(fields) => fields.iter().find_map(|(name, field)| find(name, field)),
        Value::Array(items) => items.iter().find_map(|item| find("", item)),
        _ => None,
    }
}
