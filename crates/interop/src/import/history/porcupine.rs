//! Imports histories of the linearizability checker Porcupine (github.com/anishathalye/porcupine): its HTML
//! page, which MIT's 6.5840 tester annotates with faults, or its `[]Operation` as JSON.
//!
//! The page has only descriptions of operations, such as `get('x') -> '1'`. Those of the course's key-value
//! stores, with and without versions, and of Porcupine's own tests are supported.
//!
//! Porcupine treats a call and a return at the same time as concurrent, so calls are sorted first.

use super::monotonic_clock::MonotonicClock;
use super::{ClientNumbering, ImportedHistory, REGISTER, TimeIntervalNote};
use serde::Deserialize;
use serde_json::Value;
use std::collections::HashMap;
use wavetank_base::i18n::say;
use wavetank_base::spelling::{shortened, shortened_to};
use wavetank_check::history::{HistoryOperation, OperationResult, OperationReturn};
use wavetank_sim::kv::{KvOutput, Op};

/// The metadata with which our Porcupine export marks an unanswered operation.
pub const UNANSWERED: &str = "unanswered";

/// The text before the JSON data in Porcupine's HTML page.
const DATA: &str = "const data = ";

/// The maximum length of a description quoted in an error, in characters.
const WORDS_MAX: usize = 120;

pub(super) fn read(text: &str) -> Result<ImportedHistory, String> {
    if text.trim_start().starts_with('<') {
        let (drawn, notes) = parse_page(text)?;
        return history_from_page(&drawn, notes);
    }
    history_from_operations(serde_json::from_str(text).map_err(unreadable)?)
}

fn unreadable(why: serde_json::Error) -> String {
    shortened(say!("error-history-unreadable", why = why.to_string()).into())
}

/// Extracts the operations and annotations from Porcupine's HTML page.
pub(in crate::import) fn parse_page(
    text: &str,
) -> Result<(Vec<PorcupinePageOperation>, Vec<PorcupineAnnotation>), String> {
    // Parse only the first JSON value, since the page's script follows it.
    let first = |(_, data)| serde_json::Deserializer::from_str(data).into_iter::<PorcupinePageData>().next();
    let page = text.split_once(DATA).and_then(first).ok_or_else(|| String::from(say!("history-page-cut")))?;
    let (partitions, notes) = match page.map_err(unreadable)? {
        PorcupinePageData::Noted { partitions, annotations } => {
            (partitions.unwrap_or_default(), annotations.unwrap_or_default())
        }
        PorcupinePageData::Partitions(partitions) => (partitions, Vec::new()),
    };
    Ok((partitions.into_iter().flat_map(|partition| partition.history).collect(), notes))
}

/// Whether the start of a page shows that it has annotations but no operations, as in MIT's Raft lab.
pub(in crate::import) fn has_only_notes(head: &str) -> bool {
    head.split_once(DATA).is_some_and(|(_, data)| data.starts_with(r#"{"Partitions":[]"#))
}

/// The data in Porcupine's HTML page. Older pages have only the partitions, and porcupine-rs writes field
/// names in camel case.
#[derive(Deserialize)]
#[serde(untagged)]
enum PorcupinePageData {
    #[serde(rename_all = "PascalCase")]
    Noted {
        #[serde(default, alias = "partitions")]
        partitions: Option<Vec<PorcupineHistoryPartition>>,
        #[serde(default, alias = "annotations")]
        annotations: Option<Vec<PorcupineAnnotation>>,
    },
    Partitions(Vec<PorcupineHistoryPartition>),
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineHistoryPartition {
    #[serde(default, alias = "history")]
    history: Vec<PorcupinePageOperation>,
}

/// An operation in the HTML page. `Start` and `End` are ranks among all timestamps, in steps of 100.
/// Porcupine 1.0.0 has real timestamps there, and no `Original…` fields.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(in crate::import) struct PorcupinePageOperation {
    #[serde(alias = "clientId")]
    client_id: i64,
    #[serde(alias = "start")]
    start: i64,
    #[serde(default, alias = "originalStart")]
    original_start: String,
    #[serde(alias = "end")]
    end: i64,
    #[serde(default, alias = "originalEnd")]
    original_end: String,
    #[serde(alias = "description")]
    description: String,
}

/// An annotation in the HTML page. `Start` and `End` are as in [`PorcupinePageOperation`].
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(in crate::import) struct PorcupineAnnotation {
    #[serde(default, alias = "tag")]
    pub tag: String,
    #[serde(alias = "start")]
    pub start: i64,
    #[serde(alias = "end")]
    pub end: i64,
    #[serde(default, alias = "description")]
    pub description: String,
}

/// Porcupine's `HistoryOperation` as Go serialises it to JSON.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineOperation {
    #[serde(default)]
    client_id: i64,
    input: PorcupineInput,
    call: i64,
    #[serde(default)]
    output: Value,
    r#return: i64,
    #[serde(default)]
    metadata: Value,
}

/// A request to the key-value store of MIT's course.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineInput {
    op: u8,
    #[serde(default)]
    key: String,
    #[serde(default)]
    value: String,
}

/// An operation with its times in nanoseconds.
struct TimedOperation {
    client: i64,
    place: usize,
    call_ns: i64,
    ret_ns: i64,
    op: Op,
    /// `None` if the operation was not answered, or its result is unknown.
    answer: Option<OperationResult>,
}

fn history_from_operations(written: Vec<PorcupineOperation>) -> Result<ImportedHistory, String> {
    let mut timed = Vec::with_capacity(written.len());
    for (place, PorcupineOperation { client_id, input, call, output, r#return, metadata }) in
        written.into_iter().enumerate()
    {
        let PorcupineInput { op, key, value } = input;
        let unanswered = metadata == UNANSWERED;
        let returned = || output.get("Value").and_then(Value::as_str).unwrap_or_default();
        let (op, answer) = match op {
            0 => (Op::Get { key }, KvOutput::Value(non_empty(returned()))),
            1 => (write_operation(key, &value), KvOutput::Done),
            2 => (Op::Append { key, value }, KvOutput::Done),
            other => {
                return Err(say!("history-unknown-number", number = u64::from(other)).into());
            }
        };
        let answer = (!unanswered).then_some(answer.into());
        timed.push(TimedOperation { client: client_id, place, call_ns: call, ret_ns: r#return, op, answer });
    }
    build_history(timed, Vec::new())
}

fn history_from_page(
    drawn: &[PorcupinePageOperation],
    notes: Vec<PorcupineAnnotation>,
) -> Result<ImportedHistory, String> {
    if drawn.is_empty() {
        return Err(say!("history-page-without", notes = notes.len()).into());
    }

    let parsed: Option<Vec<ParsedPorcupineOperation>> =
        drawn.iter().map(|drawn| ParsedPorcupineOperation::of(&drawn.description)).collect();
    let Some(parsed) = parsed else {
        let strange = drawn.iter().find(|drawn| ParsedPorcupineOperation::of(&drawn.description).is_none());
        let name =
            strange.map(|drawn| shortened_to(WORDS_MAX, drawn.description.clone())).unwrap_or_default();
        return Err(say!("history-unknown-description", name).into());
    };

    let versions = ValuesByVersion::of(&parsed);
    let time = |original: &str, place: i64| original.parse().unwrap_or(place);
    let timed: Vec<TimedOperation> = parsed
        .into_iter()
        .zip(drawn)
        .enumerate()
        .map(|(place, (parsed, drawn))| {
            let (op, answer) = versions.operation(parsed);
            let call_ns = time(&drawn.original_start, drawn.start);
            let ret_ns = time(&drawn.original_end, drawn.end);
            TimedOperation { client: drawn.client_id, place, call_ns, ret_ns, op, answer }
        })
        .collect();

    let mut known: Vec<(i64, i64)> = drawn
        .iter()
        .zip(&timed)
        .flat_map(|(drawn, timed)| [(drawn.start, timed.call_ns), (drawn.end, timed.ret_ns)])
        .collect();
    wavetank_base::collections::sort(&mut known);

    // Skip the empty annotations that the tester writes when it ends an interval that never began.
    let notes = notes.into_iter().filter(|note| !note.description.is_empty());
    let notes = notes.map(|note| {
        (interpolate_time(&known, note.start), interpolate_time(&known, note.end), note.description)
    });
    build_history(timed, notes.collect())
}

/// Estimates the time of the rank `place` by interpolating between the known pairs of rank and time.
fn interpolate_time(known: &[(i64, i64)], place: i64) -> i64 {
    let after = known.partition_point(|(other, _)| *other < place);
    let next = known.get(after);
    let before = after.checked_sub(1).and_then(|at| known.get(at));
    match (before, next) {
        (_, Some((other, at_ns))) if *other == place => *at_ns,
        (Some((from, from_ns)), Some((to, to_ns))) => {
            let [part, whole, length] =
                [place.saturating_sub(*from), to.saturating_sub(*from), to_ns.saturating_sub(*from_ns)]
                    .map(i128::from);
            from_ns.saturating_add((length * part / whole.max(1)) as i64)
        }
        (Some((_, at_ns)), None) | (None, Some((_, at_ns))) => *at_ns,
        (None, None) => 0,
    }
}

/// Builds the history, with times converted to distinct microseconds since the first call.
fn build_history(
    timed: Vec<TimedOperation>,
    notes: Vec<(i64, i64, String)>,
) -> Result<ImportedHistory, String> {
    if let Some(wrong) = timed.iter().find(|timed| timed.ret_ns < timed.call_ns) {
        return Err(say!("history-returns-before", number = wrong.place + 1).into());
    }

    let mut moments: Vec<(i64, bool, usize)> = Vec::with_capacity(2 * timed.len());
    for (at, operation) in timed.iter().enumerate() {
        moments.push((operation.call_ns, false, at));
        moments.push((operation.ret_ns, true, at));
    }
    wavetank_base::collections::sort(&mut moments);

    let begin_ns = moments.first().map_or(0, |moment| moment.0);
    let since = |at_ns: i64| (i128::from(at_ns) - i128::from(begin_ns)).max(0) as u64 / 1000;
    let mut clock = MonotonicClock::default();
    let mut times = vec![(0, 0); timed.len()];
    for (at_ns, returns, at) in moments {
        let at_us = clock.next_timestamp(Some(since(at_ns)));
        *if returns { &mut times[at].1 } else { &mut times[at].0 } = at_us;
    }

    let mut clients = ClientNumbering::default();
    let mut history = ImportedHistory::default();
    for (TimedOperation { client, place, op, answer, .. }, (call_us, at_us)) in timed.into_iter().zip(times) {
        let client = clients.number(say!("history-client", client = client.to_string()).into());
        let done = answer.map(|answer| OperationReturn { at_us, answer });
        history.history.0.push(HistoryOperation { client, op, call_us, done });
        history.places.push(place);
    }
    history.clients = clients.names;

    let notes = notes.into_iter();
    history.annotations = notes
        .map(|(from, to, text)| TimeIntervalNote { from_us: since(from), to_us: since(to.max(from)), text })
        .collect();
    Ok(history)
}

/// Maps the empty string to `None`, as these stores do not distinguish them.
fn non_empty(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.into())
}

fn write_operation(key: String, value: &str) -> Op {
    match non_empty(value) {
        Some(value) => Op::Put { key, value },
        None => Op::Delete { key },
    }
}

/// An operation parsed from its description in the HTML page.
#[derive(Clone, Copy, Debug, PartialEq)]
enum ParsedPorcupineOperation<'a> {
    /// The key and the value read. The empty string means a missing key.
    Get(&'a str, &'a str),
    Put(&'a str, &'a str),
    Append(&'a str, &'a str),
    /// The expected value, the new value and the result.
    Cas(&'a str, &'a str, &'a str),
    /// A versioned read: key, value, version and result.
    GetVersion(&'a str, &'a str, u64, &'a str),
    /// A conditional write: key, value, expected version and result.
    PutVersion(&'a str, &'a str, u64, &'a str),
}

impl<'a> ParsedPorcupineOperation<'a> {
    fn of(words: &'a str) -> Option<ParsedPorcupineOperation<'a>> {
        let pair = |text: &'a str| text.split_once("', '");
        if let Some(rest) = words.strip_prefix("get('") {
            let (key, out) = rest.split_once("') -> ")?;
            if let Some(answer) = out.strip_prefix("('").and_then(|out| out.strip_suffix("')")) {
                let (answer, came_out) = answer.rsplit_once("', '")?;
                let (value, version) = answer.rsplit_once("', '")?;
                return Some(ParsedPorcupineOperation::GetVersion(
                    key,
                    value,
                    version.parse().ok()?,
                    came_out,
                ));
            }
            return Some(ParsedPorcupineOperation::Get(key, quoted(out)?));
        }

        if let Some(rest) = words.strip_prefix("put('") {
            if let Some((rest, came_out)) =
                rest.strip_suffix("')").and_then(|rest| rest.rsplit_once("') -> ('"))
            {
                let (key, rest) = pair(rest)?;
                let (value, version) = rest.rsplit_once("', '")?;
                return Some(ParsedPorcupineOperation::PutVersion(
                    key,
                    value,
                    version.parse().ok()?,
                    came_out,
                ));
            }
            let rest = rest.strip_suffix("')")?;
            // A put without a key writes a register whose initial value is 0.
            return Some(
                pair(rest).map_or(ParsedPorcupineOperation::Put(REGISTER, not_zero(rest)), |(key, value)| {
                    ParsedPorcupineOperation::Put(key, value)
                }),
            );
        }

        if let Some(rest) = words.strip_prefix("append('") {
            let (key, value) = pair(rest.strip_suffix("')")?)?;
            return Some(ParsedPorcupineOperation::Append(key, value));
        }
        if let Some(out) = words.strip_prefix("get() -> ") {
            return Some(ParsedPorcupineOperation::Get(REGISTER, not_zero(quoted(out)?)));
        }
        if let Some(out) = words.strip_prefix("read() -> ") {
            return Some(ParsedPorcupineOperation::Get(REGISTER, if out == "null" { "" } else { out }));
        }
        if let Some(value) = words.strip_prefix("write(") {
            return Some(ParsedPorcupineOperation::Put(REGISTER, value.strip_suffix(')')?));
        }
        let (values, came_out) = words.strip_prefix("cas(")?.split_once(") -> ")?;
        let (expect, value) = values.split_once(", ")?;
        Some(ParsedPorcupineOperation::Cas(expect, value, came_out))
    }
}

fn quoted(text: &str) -> Option<&str> {
    text.strip_prefix('\'')?.strip_suffix('\'')
}

fn not_zero(value: &str) -> &str {
    if value == "0" { "" } else { value }
}

/// The value of each version of a key, as far as clients have read them.
///
/// A versioned store writes only if the key has the expected version. This is modelled as a compare-and-set
/// on value and version together. If nobody read a version, its value is irrelevant, and the version alone
/// represents it.
struct ValuesByVersion<'a>(HashMap<(&'a str, u64), &'a str>);

impl<'a> ValuesByVersion<'a> {
    fn of(parsed: &[ParsedPorcupineOperation<'a>]) -> ValuesByVersion<'a> {
        let mut values = HashMap::new();
        for parsed in parsed {
            if let ParsedPorcupineOperation::GetVersion(key, value, version, "OK") = *parsed {
                values.entry((key, version)).or_insert(value);
            }
        }
        ValuesByVersion(values)
    }

    fn text(&self, key: &str, version: u64, value: Option<&str>) -> String {
        let read = self.0.get(&(key, version)).copied();
        match value.or(read).filter(|_| read.is_some()) {
            Some(value) => say!("history-version-value", value, version = version.to_string()).into(),
            None => say!("history-version", version = version.to_string()).into(),
        }
    }

    fn operation(&self, parsed: ParsedPorcupineOperation) -> (Op, Option<OperationResult>) {
        let done = |output: KvOutput| Some(output.into());
        match parsed {
            ParsedPorcupineOperation::Get(key, out) => {
                (Op::Get { key: key.into() }, done(KvOutput::Value(non_empty(out))))
            }
            ParsedPorcupineOperation::Put(key, value) => {
                (write_operation(key.into(), value), done(KvOutput::Done))
            }
            ParsedPorcupineOperation::Append(key, value) => {
                (Op::Append { key: key.into(), value: value.into() }, done(KvOutput::Done))
            }
            ParsedPorcupineOperation::Cas(expect, value, came_out) => {
                let expect = Some(String::from(expect));
                let answer = match came_out {
                    "ok" => done(KvOutput::Cas { swapped: true, was: expect.clone() }),
                    "fail" => Some(OperationResult::Mismatch),
                    _ => None,
                };
                (Op::Cas { key: REGISTER.into(), expect, value: value.into() }, answer)
            }
            ParsedPorcupineOperation::GetVersion(key, value, version, came_out) => {
                let answer = match came_out {
                    "OK" => done(KvOutput::Value(Some(self.text(key, version, Some(value))))),
                    "ErrNoKey" => done(KvOutput::Value(None)),
                    _ => None,
                };
                (Op::Get { key: key.into() }, answer)
            }
            ParsedPorcupineOperation::PutVersion(key, value, version, came_out) => {
                let expect = (version > 0).then(|| self.text(key, version, None));
                let answer = match came_out {
                    "OK" => done(KvOutput::Cas { swapped: true, was: expect.clone() }),
                    "ErrVersion" | "ErrNoKey" => Some(OperationResult::Mismatch),
                    // `ErrMaybe` and any other result leave the outcome unknown.
                    _ => None,
                };
                let value = self.text(key, version.saturating_add(1), Some(value));
                (Op::Cas { key: key.into(), expect, value }, answer)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_are_read_from_their_descriptions() {
        let table = [
            ("get('k') -> 'x 0 1 y'", Some(ParsedPorcupineOperation::Get("k", "x 0 1 y"))),
            ("put('k', 'it's, ' so')", Some(ParsedPorcupineOperation::Put("k", "it's, ' so"))),
            ("append('k', '')", Some(ParsedPorcupineOperation::Append("k", ""))),
            ("get('k') -> ('v', '3', 'OK')", Some(ParsedPorcupineOperation::GetVersion("k", "v", 3, "OK"))),
            (
                "get('k') -> ('', '0', 'ErrNoKey')",
                Some(ParsedPorcupineOperation::GetVersion("k", "", 0, "ErrNoKey")),
            ),
            (
                "put('k', 'a', 'b', '3') -> ('ErrMaybe')",
                Some(ParsedPorcupineOperation::PutVersion("k", "a', 'b", 3, "ErrMaybe")),
            ),
            ("get() -> '0'", Some(ParsedPorcupineOperation::Get(REGISTER, ""))),
            ("put('100')", Some(ParsedPorcupineOperation::Put(REGISTER, "100"))),
            ("read() -> null", Some(ParsedPorcupineOperation::Get(REGISTER, ""))),
            ("cas(1, 2) -> fail", Some(ParsedPorcupineOperation::Cas("1", "2", "fail"))),
            ("lock() -> ok", None),
            ("put('", None),
            ("", None),
        ];
        for (words, expected) in table {
            assert_eq!(ParsedPorcupineOperation::of(words), expected, "{words}");
        }
    }

    #[test]
    fn the_time_of_a_note_lies_between_those_of_its_neighbours() {
        let known = [(100, 1000), (200, 2000), (400, 6000)];
        assert_eq!(
            [0, 100, 300, 400, 900].map(|place| interpolate_time(&known, place)),
            [1000, 1000, 4000, 6000, 6000]
        );
    }
}
