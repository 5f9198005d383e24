//! Decides whether an unknown field of operations without a key may be their key.
//!
//! Such operations are checked as one register, which gives a wrong verdict if they are about several keys. A
//! field is certainly no key if a value that was written under one of its values is read under another.

use super::{ImportedHistory, REGISTER};
use std::collections::{BTreeMap, HashSet};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::shortened_to;
use wavetank_check::history::{HistoryOperation, OperationResult};
use wavetank_sim::kv::{KvOutput, Op};

/// The most fields that a remark names, and the longest name in characters.
const FIELDS_SHOWN: usize = 8;
const NAME_MAX: usize = 30;

/// The values of each unknown field, by the place of their operation in the file.
#[derive(Default)]
pub(super) struct UnknownFields(BTreeMap<String, BTreeMap<usize, String>>);

impl UnknownFields {
    pub(super) fn add(&mut self, place: usize, name: &str, value: String) {
        self.0.entry(name.into()).or_default().insert(place, value);
    }

    /// Returns the remark that the fields were ignored, if there are any.
    ///
    /// # Errors
    /// If one of the fields may be the key.
    pub(super) fn check(&self, history: &ImportedHistory) -> Result<Option<LocalizedText>, LocalizedText> {
        let quote = |name: &String| format!("‘{}’", shortened_to(NAME_MAX, name.clone()));
        if let Some((name, _)) = self.0.iter().find(|(_, values)| may_be_key(history, values)) {
            return Err(say!("history-key-unclear", field = quote(name)));
        }

        let fields = all(self.0.keys().take(FIELDS_SHOWN).map(quote));
        Ok((!self.0.is_empty()).then(|| say!("history-no-key", register = REGISTER, fields)))
    }
}

fn may_be_key(history: &ImportedHistory, values: &BTreeMap<usize, String>) -> bool {
    let operations = history.places.iter().zip(&history.history.0);
    let keyed: Option<Vec<(&String, &HistoryOperation)>> =
        operations.map(|(place, operation)| Some((values.get(place)?, operation))).collect();
    let Some(keyed) = keyed else { return false };

    let mut writes = HashSet::new();
    let mut reads = Vec::new();
    for (key, operation) in &keyed {
        match (&operation.op, operation.done.as_ref().map(|done| &done.answer)) {
            (Op::Put { value, .. } | Op::Cas { value, .. } | Op::Append { value, .. }, _) => {
                writes.insert((*key, value));
            }
            (_, Some(OperationResult::Output(KvOutput::Value(Some(value))))) => reads.push((*key, value)),
            _ => {}
        }
    }

    let written: HashSet<&String> = writes.iter().map(|(_, value)| *value).collect();
    let crosses_keys = reads.iter().any(|read| written.contains(read.1) && !writes.contains(read));
    let varies = keyed.windows(2).any(|pair| pair[0].0 != pair[1].0);
    let observes = keyed.iter().any(|(_, it)| matches!(it.op, Op::Get { .. } | Op::Cas { .. }));
    varies && observes && !crosses_keys
}
