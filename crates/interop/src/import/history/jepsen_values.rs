//! Interprets the values in a Jepsen history. A pair can be `[key value]`, `[version value]` or itself a
//! value, and only the whole history shows which.

use super::edn::{EdnValue, unquoted};
use std::collections::{BTreeMap, HashMap, HashSet};
use wavetank_base::i18n::say;
use wavetank_check::history::{HistoryOperation, OperationResult, OperationReturn};
use wavetank_sim::kv::{KvOutput, Op};

/// How invocations wrap their values.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct JepsenValueShape {
    /// `[key value]`, as in a test of independent keys.
    pub(super) keyed: bool,
    /// `[version value]`, with nil as the version until the operation completes, as in Jepsen's test of etcd.
    pub(super) versioned: bool,
}

/// Counts the forms of all invocations' values to infer the [`JepsenValueShape`].
#[derive(Default)]
pub(super) struct JepsenValueShapeDetector {
    with_key: usize,
    without_key: usize,
    /// The number of writes. `versioned` counts those of the form `[nil value]`: at the top level, and inside
    /// `[key …]`.
    writes: usize,
    versioned: [usize; 2],
}

impl JepsenValueShapeDetector {
    pub(super) fn add_invocation(&mut self, f: &str, value: &EdnValue) {
        let inner = split_key(f, value).filter(|(key, _)| *key != EdnValue::Nil).map(|(_, inner)| inner);
        *(if inner.is_some() { &mut self.with_key } else { &mut self.without_key }) += 1;
        if !matches!(f, "read" | "get") {
            // `[nil 1]` is a `cas` that expects nothing.
            let is_versioned = |value: &EdnValue| matches!(value.as_pair(), Some((EdnValue::Nil, rest)) if f != "cas" || rest.as_pair().is_some());
            self.writes += 1;
            self.versioned[0] += usize::from(is_versioned(value));
            self.versioned[1] += usize::from(inner.as_ref().is_some_and(is_versioned));
        }
    }

    pub(super) fn shape(&self) -> JepsenValueShape {
        let keyed = self.with_key > 0 && self.without_key == 0;
        JepsenValueShape {
            keyed,
            versioned: self.writes > 0 && self.versioned[usize::from(keyed)] == self.writes,
        }
    }

    /// Whether some values are pairs that are not taken for a key and its value.
    pub(super) fn is_mixed(&self) -> bool {
        self.with_key > 0 && self.without_key > 0
    }
}

/// Splits `[key value]`, or the `[key expected new]` of a `cas`. Returns `None` for other values.
pub(super) fn split_key<'a>(f: &str, value: &EdnValue<'a>) -> Option<(EdnValue<'a>, EdnValue<'a>)> {
    let EdnValue::List(values) = value else { return None };
    match &values[..] {
        [key, rest @ ..] if f == "cas" && rest.len() == 2 => Some((key.clone(), EdnValue::List(rest.into()))),
        [key, value] if f != "cas" || value.as_pair().is_some() => Some((key.clone(), value.clone())),
        _ => None,
    }
}

/// The key of an operation, and the values that it writes, expects and reads.
fn key_and_values(operation: &mut HistoryOperation) -> (Option<&mut String>, Vec<&mut String>) {
    let (key, mut values) = match &mut operation.op {
        Op::Put { key, value } | Op::Append { key, value } => (Some(key), vec![value]),
        Op::Cas { key, expect, value } => (Some(key), expect.iter_mut().chain([value]).collect()),
        Op::Get { key } | Op::Delete { key } => (Some(key), Vec::new()),
        _ => (None, Vec::new()),
    };
    if let Some(OperationReturn {
        answer: OperationResult::Output(KvOutput::Value(read) | KvOutput::Cas { was: read, .. }),
        ..
    }) = &mut operation.done
    {
        values.extend(read);
    }
    (key, values)
}

/// Strips quotes and colons from keys and values, unless that would make two of them equal, such as `1` and
/// `"1"`. In a history with appends, values are always stripped.
pub(super) fn unquote_values(operations: &mut [HistoryOperation]) {
    let appends = operations.iter().any(|operation| matches!(operation.op, Op::Append { .. }));
    let mut keys = Vec::new();
    let mut values = Vec::new();
    for (key, own) in operations.iter_mut().map(key_and_values) {
        keys.extend(key);
        values.extend(own);
    }

    for (all, is_forced) in [(keys, false), (values, appends)] {
        let mut seen = HashMap::new();
        if is_forced
            || all.iter().all(|text| *seen.entry(unquoted(text)).or_insert(text.as_str()) == text.as_str())
        {
            all.into_iter().for_each(|text| *text = unquoted(text).into());
        }
    }
}

/// Makes versions part of the values, so that each write has to follow the one with the version before its own. `versions` has that of
/// each completed operation. Returns the number of keys whose versions are not checked, because the version of a write is unknown.
pub(super) fn check_versions(operations: &mut [HistoryOperation], versions: &HashMap<usize, i64>) -> usize {
    let mut written: HashMap<String, BTreeMap<i64, String>> = HashMap::new();
    let mut unchecked = HashSet::new();
    for (at, operation) in operations.iter().enumerate() {
        match (&operation.op, versions.get(&at)) {
            (Op::Get { .. }, _) => {}
            (Op::Put { key, value } | Op::Cas { key, value, .. }, Some(version)) => {
                written.entry(key.clone()).or_default().insert(*version, value.clone());
            }
            (op, _) => unchecked.extend(op.key().map(String::from)),
        }
    }

    let named = |value: &str, version: i64| {
        String::from(say!("history-version-value", value, version = version.to_string()))
    };
    for (at, operation) in operations.iter_mut().enumerate() {
        let key = operation.op.key().filter(|key| !unchecked.contains(*key)).map(String::from);
        let (Some(key), Some(&version), Some(done)) = (key, versions.get(&at), &mut operation.done) else {
            continue;
        };
        // A version older than every write is the initial value.
        let Some(all) = written.get(&key).filter(|all| all.range(..=version).next().is_some()) else {
            continue;
        };

        let before = all.range(..version).next_back();
        let (expect, value) = match (&operation.op, before) {
            (Op::Put { value, .. }, None) => {
                operation.op = Op::Put { key, value: named(value, version) };
                continue;
            }
            (Op::Put { value, .. }, Some((last, old))) => (Some(named(old, *last)), value),
            (Op::Cas { expect: Some(old), value, .. }, Some((last, _))) => (Some(named(old, *last)), value),
            (Op::Cas { expect, value, .. }, _) => (expect.clone(), value),
            _ => {
                if let OperationResult::Output(KvOutput::Value(Some(read))) = &mut done.answer {
                    *read = named(read, version);
                }
                continue;
            }
        };

        done.answer = KvOutput::Cas { swapped: true, was: expect.clone() }.into();
        operation.op = Op::Cas { key, expect, value: named(value, version) };
    }
    unchecked.len()
}
