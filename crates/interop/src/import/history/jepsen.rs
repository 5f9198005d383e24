//! Imports Jepsen's histories (github.com/jepsen-io/history) from `history.edn`, `jepsen.log` or JSON. Each
//! operation is two events of a process: its invocation and its completion.
//!
//! - `:ok` happened, `:fail` did not and is left out, `:info` may have happened at any time since, or not at all; so may
//!   what was never completed.
//! - Keys and versions are unwrapped, and values are compared as EDN defines equality (`jepsen_values.rs`).
//! - The events of the nemesis are annotations (`jepsen_faults.rs`).

use super::edn::{EdnParser, EdnValue, unquoted};
use super::jepsen_faults::{NemesisEvent, find_fault_periods};
use super::jepsen_values::{
    JepsenValueShape, JepsenValueShapeDetector, check_versions, split_key, unquote_values,
};
use super::monotonic_clock::MonotonicClock;
use super::unknown_fields::UnknownFields;
use super::{ClientNumbering, ImportedHistory, REGISTER, add_initial_writes};
use crate::import::input::without_colours;
use crate::import::timestamps::parse_timestamp;
use std::collections::{BTreeSet, HashMap};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::shortened_to;
use wavetank_check::history::{ClientHistory, HistoryOperation, OperationResult, OperationReturn};
use wavetank_sim::kv::{KvOutput, Op};

/// Jepsen's standard fields. Any other field might hold the key.
const STANDARD_FIELDS: [&str; 10] =
    ["index", "time", "type", "process", "f", "value", "key", "error", "exception", "node"];
/// The event types as they appear in `jepsen.log`.
const KINDS: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];
/// The canonical form of the empty string.
const EMPTY: &str = "\"\"";
/// The maximum length of a value quoted in an annotation or error, in characters.
const FAULT_MAX: usize = 60;

/// An event of a history.
struct JepsenEvent<'a> {
    process: EdnValue<'a>,
    /// The event type: `invoke`, `ok`, `fail` or `info`.
    kind: &'a str,
    f: String,
    key: Option<EdnValue<'a>>,
    value: EdnValue<'a>,
    /// The event's time, from an arbitrary origin.
    at_us: Option<u64>,
    /// Whether the time is a fraction, which is taken for seconds.
    is_in_seconds: bool,
    /// The names and values of the event's non-standard fields.
    others: Vec<(String, String)>,
}

impl JepsenEvent<'_> {
    /// Whether the event comes from the nemesis, Jepsen's fault injector. Unlike a client, it logs `info`
    /// without an invocation.
    fn is_fault(&self, has_invoked: bool) -> bool {
        let is_number = self.process.number().is_some();
        self.process.as_text() == Some("nemesis") || !is_number && self.kind == "info" && !has_invoked
    }
}

/// Whether a text is a `jepsen.log` with operations, rather than EDN or JSON.
pub(super) fn is_log(text: &str) -> bool {
    !text.trim_start().starts_with(['{', '[', '(', ';', '#']) && text.contains(":invoke")
}

pub(super) fn read(text: &str, initial: Option<&str>) -> Result<ImportedHistory, String> {
    let mut survey = JepsenValueShapeDetector::default();
    each_event(text, &mut |event| {
        if event.kind == "invoke" && event.key.is_none() && !event.is_fault(false) {
            survey.add_invocation(&event.f, &event.value);
        }
        Ok(())
    })?;

    let mut builder = JepsenHistoryBuilder { shape: survey.shape(), ..JepsenHistoryBuilder::default() };
    each_event(text, &mut |event| builder.add_event(&event))?;
    let mut history = builder.finish(initial)?;
    history.remarks.extend(survey.is_mixed().then(|| say!("history-pairs-are-values")));
    // EDN and JSON that were cut off are refused. A line of a log does not show it.
    if is_log(text) && !text.trim_end_matches([' ', '\t']).ends_with('\n') {
        history.remarks.push(say!("history-open-line"));
    }
    Ok(history)
}

fn each_event(
    text: &str,
    see: &mut dyn FnMut(JepsenEvent) -> Result<(), LocalizedText>,
) -> Result<(), String> {
    let wrong = |line: usize, why: LocalizedText| String::from(say!("history-in-line", line, why));
    if is_log(text) {
        let text = without_colours(text);
        let mut events =
            (1..).zip(text.lines()).filter_map(|(line, text)| Some((line, event_from_log_line(text)?)));
        return events.try_for_each(|(line, event)| see(event).map_err(|why| wrong(line, why)));
    }

    let mut reader = EdnParser::new(text);
    while let Some(value) = reader.next().map_err(|why| wrong(reader.line_number(), why))? {
        let event = event_from_map(&value).ok_or_else(|| say!("history-jepsen-event"));
        event.and_then(&mut *see).map_err(|why| wrong(reader.line_number(), why))?;
    }
    Ok(())
}

/// Converts Jepsen's nanoseconds, fractional seconds or a date to microseconds.
fn time_us(time: &EdnValue) -> Option<u64> {
    match time {
        EdnValue::Tagged(_, date) => time_us(date),
        EdnValue::Text(date) => parse_timestamp(date)?.try_into().ok(),
        _ if let Some(ns) = time.number() => (ns / 1000).try_into().ok(),
        _ => read_seconds(time).map(|seconds| (seconds * 1e6) as u64),
    }
}

fn read_seconds(time: &EdnValue) -> Option<f64> {
    match time {
        EdnValue::Word(word) if time.number().is_none() => word.parse().ok(),
        _ => None,
    }
}

/// Returns the name and the value of each field of a map.
fn list_fields(map: &EdnValue) -> impl Iterator<Item = (String, String)> {
    let fields = map.fields().iter();
    fields.filter_map(|(name, value)| Some((name.as_text()?.into(), value.canonical().unwrap_or_default())))
}

/// Reads an event from an EDN or JSON map.
fn event_from_map<'a>(map: &EdnValue<'a>) -> Option<JepsenEvent<'a>> {
    let field = |name| map.get(name).cloned();
    let kind = match field("type")? {
        EdnValue::Keyword(kind) | EdnValue::Text(std::borrow::Cow::Borrowed(kind)) => {
            kind.trim_start_matches(':')
        }
        _ => return None,
    };
    let others = list_fields(map).filter(|(name, _)| !STANDARD_FIELDS.contains(&name.as_str()));
    Some(JepsenEvent {
        process: field("process")?,
        kind,
        f: field("f")?.as_text()?.trim_start_matches(':').into(),
        key: field("key"),
        value: field("value").unwrap_or(EdnValue::Nil),
        at_us: map.get("time").and_then(time_us),
        is_in_seconds: map.get("time").and_then(read_seconds).is_some(),
        others: others.collect(),
    })
}

/// Reads an event from a log line that contains process, type, function and value. Returns `None` for other
/// lines.
fn event_from_log_line(line: &str) -> Option<JepsenEvent<'_>> {
    let words = || line.split_whitespace();
    let at = words().position(|word| KINDS.contains(&word))?;
    let process = words().nth(at.checked_sub(1)?)?;
    let kind = words().nth(at)?;
    let process = process.strip_prefix(':').map_or(EdnValue::Word(process), EdnValue::Keyword);
    let mut rest = EdnParser::new(&line[line.find(kind)? + kind.len()..]);
    let f = rest.parse_whole_value()?.as_text()?.into();
    // Unparsable text here is an error message, in an event whose value is never used.
    let value = rest.parse_whole_value().unwrap_or(EdnValue::Nil);
    let at_us = parse_timestamp(line).and_then(|us| us.try_into().ok());
    Some(JepsenEvent {
        process,
        kind: &kind[1..],
        f,
        key: None,
        value,
        at_us,
        is_in_seconds: false,
        others: Vec::new(),
    })
}

/// Pairs Jepsen's invocations and completions into the operations of a history.
#[derive(Default)]
struct JepsenHistoryBuilder {
    clock: MonotonicClock,
    /// The first timestamp in the file.
    begin_us: Option<u64>,
    has_seconds: bool,
    clients: ClientNumbering,
    operations: Vec<HistoryOperation>,
    places: Vec<usize>,
    /// The operation of each process that is not completed yet.
    open: HashMap<String, usize>,
    /// The number of events read so far.
    events: usize,
    /// The indexes of failed operations, which had no effect.
    failed: Vec<usize>,
    shape: JepsenValueShape,
    /// The versions of completed operations, by their position in the file.
    versions: HashMap<usize, i64>,
    /// The unknown fields of operations without a key. One of them may be meant as the key.
    ignored: UnknownFields,
    faults: Vec<NemesisEvent>,
}

impl JepsenHistoryBuilder {
    fn add_event(&mut self, event: &JepsenEvent) -> Result<(), LocalizedText> {
        let place = self.events;
        self.events += 1;
        self.has_seconds |= event.is_in_seconds;
        let since = event.at_us.map(|at_us| at_us.saturating_sub(*self.begin_us.get_or_insert(at_us)));
        let at_us = self.clock.next_timestamp(since);

        let process = unquoted(event.process.canonical().as_deref().unwrap_or("nil")).to_owned();
        if event.is_fault(self.open.contains_key(&process)) {
            self.record_fault(event, at_us);
            return Ok(());
        }
        if event.kind == "invoke" {
            return self.invoke(process, event, at_us, place);
        }

        let open = self
            .open
            .remove(&process)
            .ok_or_else(|| say!("history-not-invoked", process = shortened_to(FAULT_MAX, process)))?;
        match event.kind {
            "ok" => self.complete(open, event, at_us)?,
            "fail" => self.failed.push(open),
            "info" => {}
            kind => return Err(say!("history-jepsen-kind", kind = shortened_to(FAULT_MAX, kind.into()))),
        }
        Ok(())
    }

    /// Splits an event's value into key, version and value. Returns `None` if it lacks the history's shape.
    fn split_key_version_value<'a>(
        &self,
        event: &JepsenEvent<'a>,
    ) -> Option<(Option<String>, Option<i64>, EdnValue<'a>)> {
        let (key, value) = match &event.key {
            Some(key) => (key.canonical(), event.value.clone()),
            None if self.shape.keyed => {
                split_key(&event.f, &event.value).map(|(key, value)| (key.canonical(), value))?
            }
            None => (None, event.value.clone()),
        };
        match value.as_pair() {
            Some((version, value)) if self.shape.versioned => Some((key, version.number(), value.clone())),
            None if self.shape.versioned && value != EdnValue::Nil => None,
            _ => Some((key, None, value)),
        }
    }

    fn invoke(
        &mut self,
        process: String,
        event: &JepsenEvent,
        call_us: u64,
        place: usize,
    ) -> Result<(), LocalizedText> {
        let (key, _, value) =
            self.split_key_version_value(event).ok_or_else(|| say!("history-mixed-keys"))?;
        if key.is_none() {
            let in_read = list_fields(&value).filter(|_| event.f == "read");
            for (name, value) in event.others.iter().cloned().chain(in_read) {
                self.ignored.add(place, &name, value);
            }
        }

        let op = to_kv_operation(&event.f, key.unwrap_or_else(|| REGISTER.into()), &value)?;
        let client = self.clients.number(say!("history-process", process = process.as_str()).into());
        // If the process never completed its previous operation, that one stays unanswered and may still take
        // effect.
        self.open.insert(process, self.operations.len());
        self.operations.push(HistoryOperation { client, op, call_us, done: None });
        self.places.push(place);
        Ok(())
    }

    fn complete(&mut self, open: usize, event: &JepsenEvent, at_us: u64) -> Result<(), LocalizedText> {
        let unwrapped = self.split_key_version_value(event);
        self.versions
            .extend(unwrapped.as_ref().and_then(|(_, version, _)| Some((self.places[open], (*version)?))));

        let answer = match (&self.operations[open].op, unwrapped) {
            (Op::Get { .. }, None) => return Err(say!("history-mixed-keys")),
            (Op::Get { .. }, Some((.., read))) => {
                KvOutput::Value(read.canonical().filter(|read| event.f != "get" || read != EMPTY))
            }
            (Op::Cas { expect, .. }, _) => KvOutput::Cas { swapped: true, was: expect.clone() },
            // Reads would be compared with a value that was never stored.
            (Op::Put { value, .. }, Some((.., stored @ EdnValue::List(_))))
                if stored.canonical().as_ref() != Some(value) =>
            {
                return Err(say!("history-write-changes"));
            }
            _ => KvOutput::Done,
        };
        self.operations[open].done = Some(OperationReturn { at_us, answer: answer.into() });
        Ok(())
    }

    fn record_fault(&mut self, event: &JepsenEvent, at_us: u64) {
        let with = event.value.canonical().map(|value| format!(" {}", unquoted(&value))).unwrap_or_default();
        let text = shortened_to(FAULT_MAX, format!("{}{with}", event.f));
        let targets_all = event.value.as_text() == Some("all");
        self.faults.push(NemesisEvent { f: event.f.clone(), targets_all, at_us, text });
    }

    fn finish(mut self, initial: Option<&str>) -> Result<ImportedHistory, LocalizedText> {
        let annotations = find_fault_periods(&self.faults, self.clock.next_timestamp(None));

        let mut remarks = Vec::new();
        if !self.failed.is_empty() {
            remarks.push(say!("history-failed", count = self.failed.len()));
        }
        if self.begin_us.is_none() && self.events > 0 {
            remarks.push(say!("history-no-times"));
        }
        remarks.extend(self.has_seconds.then(|| say!("history-jepsen-seconds")));

        let mut kept = vec![true; self.operations.len()];
        self.failed.iter().for_each(|at| kept[*at] = false);
        remarks.extend(read_of_failed_write(&self.operations, &kept, &self.places));
        let stays = |at: &usize| kept[*at];
        let places = (0..self.places.len()).filter(stays).map(|at| self.places[at]).collect();
        let operations = self.operations.into_iter().enumerate().filter(|(at, _)| kept[*at]);
        let mut history = ImportedHistory {
            history: ClientHistory(operations.map(|(_, operation)| operation).collect()),
            clients: self.clients.names,
            places,
            annotations,
            remarks,
        };

        let remark = self.ignored.check(&history)?;
        history.remarks.extend(remark);

        let initial = initial
            .map(|text| EdnParser::new(text).parse_whole_value().unwrap_or(EdnValue::Text(text.into())));
        add_initial_writes(&mut history, initial.as_ref().and_then(EdnValue::canonical).as_deref());
        unquote_values(&mut history.history.0);
        if self.shape.versioned {
            let versions =
                (0..).zip(&history.places).filter_map(|(at, place)| Some((at, *self.versions.get(place)?)));
            let unchecked =
                check_versions(&mut history.history.0[..history.places.len()], &versions.collect());
            history.remarks.push(say!("history-versioned", unchecked));
        }
        Ok(history)
    }
}

/// Names the first failed write whose value was read, although no other operation wrote it.
fn read_of_failed_write(
    operations: &[HistoryOperation],
    kept: &[bool],
    places: &[usize],
) -> Option<LocalizedText> {
    fn written(operation: &HistoryOperation) -> Option<(&String, &String)> {
        match &operation.op {
            Op::Put { key, value } | Op::Cas { key, value, .. } => Some((key, value)),
            _ => None,
        }
    }

    let mut unexplained: BTreeSet<(&String, &String)> = BTreeSet::new();
    for operation in operations {
        if let (
            Op::Get { key },
            Some(OperationReturn { answer: OperationResult::Output(KvOutput::Value(Some(value))), .. }),
        ) = (&operation.op, &operation.done)
        {
            unexplained.insert((key, value));
        }
    }

    let done = operations.iter().zip(kept).filter(|(_, kept)| **kept);
    done.filter_map(|(operation, _)| written(operation)).for_each(|write| _ = unexplained.remove(&write));
    let is_source =
        |(operation, place)| Some((written(operation).filter(|write| unexplained.contains(write))?, place));
    let ((_, value), place) = operations.iter().zip(places).find_map(is_source)?;
    Some(say!(
        "history-failed-write-read",
        value = shortened_to(FAULT_MAX, unquoted(value).into()),
        event = place + 1
    ))
}

/// Converts a Jepsen function and its argument to a key-value operation.
fn to_kv_operation(f: &str, key: String, value: &EdnValue) -> Result<Op, LocalizedText> {
    Ok(match (f, value.canonical()) {
        ("read" | "get", _) => Op::Get { key },
        ("write", Some(value)) => Op::Put { key, value },
        // Stores with only string values treat the empty string as a missing key.
        ("put", Some(value)) if value != EMPTY => Op::Put { key, value },
        ("write" | "put" | "delete", _) => Op::Delete { key },
        ("append", Some(value)) => Op::Append { key, value },
        ("cas", _) => {
            let both =
                value.as_pair().and_then(|(expect, value)| Some((expect.canonical(), value.canonical()?)));
            let (expect, value) = both.ok_or_else(|| say!("history-cas-values"))?;
            Op::Cas { key, expect, value }
        }
        _ => return Err(say!("history-unknown-operation", name = shortened_to(FAULT_MAX, f.into()))),
    })
}
