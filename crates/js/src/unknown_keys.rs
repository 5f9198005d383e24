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

/// The messages about an argument's unknown keys.
#[derive(Default)]
pub struct UnknownKeys {
    /// One for each key.
    pub warnings: Vec<String>,
    /// For the first range with only unknown keys, all of which would be ignored.
    pub error: Option<String>,
}

impl UnknownKeys {
    /// Invalid JSON is left for its parser to report.
    pub fn find(json: &str) -> UnknownKeys {
        let mut found = UnknownKeys::default();
        found.visit("", &serde_json::from_str(json).unwrap_or_default());
        found
    }

    fn visit(&mut self, name: &str, value: &Value) {
        match value {
            Value::Object(range) if RANGES.contains(&name) => self.check_range(name, range),
            Value::Object(fields) => fields.iter().for_each(|(name, field)| self.visit(name, field)),
            Value::Array(items) => items.iter().for_each(|item| self.visit("", item)),
            _ => {}
        }
    }

    fn check_range(&mut self, name: &str, range: &Map<String, Value>) {
        let has_known_key = RANGE_KEYS.iter().any(|key| range.contains_key(*key));
        for key in range.keys().filter(|key| !RANGE_KEYS.contains(&key.as_str())) {
            let key = shortened(key.clone());
            if !has_known_key && self.error.is_none() {
                self.error = Some(say!("error-range-key", name, key = key.clone()).into());
            }
            self.warnings.push(say!("error-range-key-ignored", name, key).into());
        }
    }
}
