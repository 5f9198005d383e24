//! Imports histories in Wavetank's own JSON format. For files from other sources, it also accepts one
//! operation per line, numbers instead of strings, named clients and unknown fields.

use super::time_conversion::{has_bare_times, to_microseconds};
use super::unknown_fields::UnknownFields;
use super::{ClientNumbering, ImportedHistory, REGISTER};
use serde::Deserialize;
use serde_json::{Map, Value};
use wavetank_base::i18n::say;
use wavetank_base::spelling::shortened;
use wavetank_check::history::{ClientHistory, HistoryOperation};

/// The fields that are read. All others are ignored.
const FIELDS: [&str; 9] = ["client", "key", "op", "value", "expect", "out", "ok", "call", "ret"];

/// Alternative names of operations, each with ours.
const NAMES: [(&str, &str); 3] = [("read", "get"), ("write", "put"), ("incr", "increment")];

type OperationFields = Map<String, Value>;

pub(super) fn read(text: &str) -> Result<ImportedHistory, String> {
    match serde_json::from_str::<ClientHistory>(text) {
        Ok(history) => Ok(with_overlap_remark(ImportedHistory::of(history))),
        Err(strict) => read_leniently(text, &strict.to_string()),
    }
}

/// Adds a warning if one client's operations overlap. They are still checked, but suggest a mistake in the
/// recording.
fn with_overlap_remark(mut history: ImportedHistory) -> ImportedHistory {
    history
        .remarks
        .extend(history.history.check_clients().err().map(|overlap| say!("history-overlap", overlap)));
    history
}

fn unreadable(why: impl Into<String>) -> String {
    shortened(say!("error-history-unreadable", why = why.into()).into())
}

/// Parses the operations, each with the byte offset of its end (0 in an array).
fn parse_operations(
    text: &str,
    is_array: bool,
    strict: &str,
) -> Result<Vec<(usize, OperationFields)>, String> {
    if is_array {
        // Prefer the strict parser's clearer message for wrong types. It may miss a syntax error, since it
        // stops at the first unknown field.
        let wrong =
            |why: serde_json::Error| unreadable(if why.is_data() { strict.into() } else { why.to_string() });
        return Ok(serde_json::from_str::<Vec<_>>(text)
            .map_err(wrong)?
            .into_iter()
            .map(|fields| (0, fields))
            .collect());
    }

    let mut stream = serde_json::Deserializer::from_str(text).into_iter();
    let mut all = Vec::new();
    while let Some(fields) = stream.next() {
        all.push((stream.byte_offset(), fields.map_err(|why| unreadable(why.to_string()))?));
    }
    Ok(all)
}

fn read_leniently(text: &str, strict: &str) -> Result<ImportedHistory, String> {
    let is_array = text.trim_start().starts_with('[');
    let mut operations = parse_operations(text, is_array, strict)?;
    let is_unit_open = has_bare_times(&operations);
    let calls = to_microseconds(&mut operations);

    let mut builder = JsonHistoryBuilder::default();
    for (place, (end, fields)) in operations.into_iter().enumerate() {
        builder.add_operation(place, fields).map_err(|why| {
            let why = why.to_string();
            unreadable(match is_array {
                // The strict parser's message includes the column.
                true if strict.starts_with(&why) => strict.to_owned(),
                true => say!("history-in-operation", number = place + 1, why).into(),
                false => say!("history-in-line", line = text[..end].lines().count(), why).into(),
            })
        })?;
    }

    let JsonHistoryBuilder { clients, imported: mut history, failed, ignored } = builder;
    history.clients = clients.names;
    history.remarks.extend((failed > 0).then(|| say!("history-failed", count = failed)));
    let remark = ignored.check(&history)?;
    history.remarks.extend(remark);

    let mut history = with_overlap_remark(history);
    if let Some(calls) = calls {
        // The clock may be too coarse to show which came first, so a return and a call at the same time overlap.
        let returns = history.history.0.iter_mut().filter_map(|operation| operation.done.as_mut());
        returns.for_each(|done| done.at_us += u64::from(calls.contains(&done.at_us)));
        history.remarks.extend(is_unit_open.then(|| say!("history-seconds")));
        history.remarks.push(say!("history-times-converted"));
    }
    Ok(history)
}

#[derive(Default)]
struct JsonHistoryBuilder {
    clients: ClientNumbering,
    imported: ImportedHistory,
    failed: usize,
    /// The unknown fields of operations without a key. One of them may be meant as the key.
    ignored: UnknownFields,
}

impl JsonHistoryBuilder {
    fn add_operation(&mut self, place: usize, mut fields: Map<String, Value>) -> serde_json::Result<()> {
        if !fields.contains_key("key") {
            for (name, value) in fields.iter().filter(|(name, _)| !FIELDS.contains(&name.as_str())) {
                self.ignored.add(place, name, value.to_string());
            }
        }
        if let Some(name) = ["call", "ret"].into_iter().find(|name| {
            fields.get(*name).is_some_and(|time| !time.is_u64() && (!time.is_null() || *name == "call"))
        }) {
            return Err(serde::de::Error::custom(say!("history-no-time", field = name)));
        }

        fields.retain(|name, _| FIELDS.contains(&name.as_str()));
        for name in ["key", "value", "expect", "out"] {
            if let Some(value) = fields.get_mut(name) {
                *value = as_text(value.take());
            }
        }

        let client = match fields.get("client") {
            // Client 0 is anonymous.
            None | Some(Value::Null) => 0,
            Some(Value::String(name)) if name.trim().is_empty() => 0,
            Some(Value::Number(number)) if number.as_u64() == Some(0) => 0,
            Some(Value::Number(number)) => self.clients.number(format!("C{number}")),
            Some(name) => self.clients.number(as_text(name.clone()).as_str().unwrap_or_default().into()),
        };
        fields.insert("client".into(), client.into());

        fields.entry("key").or_insert_with(|| REGISTER.into());
        if let Some(Value::String(name)) = fields.get_mut("op") {
            *name = name.to_lowercase();
            if let Some((_, ours)) = NAMES.iter().find(|(theirs, _)| theirs == name) {
                *name = (*ours).into();
            }
        }

        let is_cas = fields.get("op").is_some_and(|op| op == "cas");
        if !is_cas && fields.get("ok") == Some(&Value::Bool(false)) {
            self.failed += 1;
            return Ok(());
        }
        let answered = fields.get("ret").is_some_and(|ret| !ret.is_null());
        if answered && !is_cas {
            fields.entry("ok").or_insert(true.into());
        }

        self.imported.history.0.push(HistoryOperation::deserialize(Value::Object(fields))?);
        self.imported.places.push(place);
        Ok(())
    }
}

/// Converts any JSON value but null to a string.
fn as_text(value: Value) -> Value {
    match value {
        Value::Null | Value::String(_) => value,
        other => Value::String(other.to_string()),
    }
}
