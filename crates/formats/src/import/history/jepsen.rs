//! Jepsen's histories (github.com/jepsen-io/history): each operation is two events of a process, its invocation and its
//! completion. They come as `history.edn`, as lines of `jepsen.log`, or as JSON.
//!
//! - `:ok` happened, `:fail` did not and is left out, `:info` may have happened at any time since, or not at all; so may
//!   what was never completed.
//! - Values that a test of independent keys wraps, `[key value]`, are unwrapped.
//! - A process that is no number is the nemesis: its events are annotations.

use super::clock::Clock;
use super::edn::{Reader, Value};
use super::{Account, Annotation, Clients, REGISTER};
use crate::check::history::{Done, History, Operation};
use crate::i18n::{Said, say};
use crate::kv::{Op, Output};
use crate::spelling::shortened_to;
use std::collections::HashMap;

/// The kinds of events, as a log has them between white space.
const KINDS: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];
/// So much is shown of a value that the nemesis used, in letters.
const FAULT_MAX: usize = 60;

/// An event of a history.
struct Event<'a> {
    process: Value<'a>,
    /// invoke, ok, fail or info.
    kind: &'a str,
    f: String,
    key: Option<Value<'a>>,
    value: Value<'a>,
    /// Since the start of the test, or of any other time.
    at_us: Option<u64>,
}

/// Whether a text is a log of Jepsen's with operations in it, and no data.
pub(super) fn is_log(text: &str) -> bool {
    !text.trim_start().starts_with(['{', '[', '(', ';', '#']) && text.contains(":invoke")
}

pub(super) fn read(text: &str) -> Result<Account, String> {
    let mut told = Told::default();
    let wrong = |line: usize, why: Said| String::from(say!("history-in-line", line, why));
    if is_log(text) {
        for (line, text) in (1..).zip(text.lines()) {
            if let Some(event) = of_log(text) {
                told.hear(event).map_err(|why| wrong(line, why))?;
            }
        }
        return Ok(told.account());
    }
    let mut reader = Reader::new(text);
    while let Some(value) = reader.next().map_err(|why| wrong(reader.line(), why))? {
        let event = of_map(&value).ok_or_else(|| say!("history-jepsen-event"));
        event.and_then(|event| told.hear(event)).map_err(|why| wrong(reader.line(), why))?;
    }
    Ok(told.account())
}

/// An event as a map. Its time is in nanoseconds.
fn of_map<'a>(map: &Value<'a>) -> Option<Event<'a>> {
    let field = |name| map.get(name).cloned();
    let kind = match field("type")? {
        Value::Keyword(kind) | Value::Text(std::borrow::Cow::Borrowed(kind)) => kind.trim_start_matches(':'),
        _ => return None,
    };
    let at_us = field("time").and_then(|time| time.number()).and_then(|time| u64::try_from(time).ok());
    Some(Event {
        process: field("process")?,
        kind,
        f: field("f")?.held()?.trim_start_matches(':').into(),
        key: field("key"),
        value: field("value").unwrap_or(Value::Nil),
        at_us: at_us.map(|ns| ns / 1000),
    })
}

/// An event as a line of a log, if it is one: somewhere in it stand process, kind, function and value, and perhaps an error.
fn of_log(line: &str) -> Option<Event<'_>> {
    let words = || line.split_whitespace();
    let at = words().position(|word| KINDS.contains(&word))?;
    let (process, kind) = (words().nth(at.checked_sub(1)?)?, words().nth(at)?);
    let process = process.strip_prefix(':').map_or(Value::Word(process), Value::Keyword);
    let mut rest = Reader::new(&line[line.find(kind)? + kind.len()..]);
    let f = rest.first()?.held()?;
    // What can't be read is an error's text, and stands where nobody looks for a value.
    let value = rest.first().unwrap_or(Value::Nil);
    Some(Event { process, kind: &kind[1..], f, key: None, value, at_us: time_of(line) })
}

/// The time at the beginning of a line, `2018-02-07 15:29:03,262`. Whole days count from an arbitrary one.
fn time_of(line: &str) -> Option<u64> {
    let text = line.get(..23)?;
    let number = |from: usize, to: usize| text.get(from..to)?.parse::<u64>().ok();
    let (year, month, day) = (number(0, 4)?, number(5, 7)?, number(8, 10)?);
    // Days since 0000-03-01 in the calendar of today: the leap day is the last one of a year that begins in March.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year.checked_sub(1)?, month + 9) };
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    let seconds = days * 86_400 + number(11, 13)? * 3600 + number(14, 16)? * 60 + number(17, 19)?;
    Some(seconds * 1_000_000 + number(20, 23)? * 1000)
}

/// An operation that was invoked and not completed yet.
struct Open {
    operation: usize,
    /// Whether its value is a pair of a key and a value.
    pair: bool,
}

/// What was told so far.
#[derive(Default)]
struct Told {
    clock: Clock,
    /// The first time that was told.
    begin_us: Option<u64>,
    clients: Clients,
    operations: Vec<Operation>,
    places: Vec<usize>,
    open: HashMap<u32, Open>,
    /// How many events there were.
    events: usize,
    /// What never happened.
    failed: Vec<usize>,
    /// Whether values are pairs of a key and a value.
    pairs: Option<bool>,
    /// The nemesis' work: what has begun, by the rest of its name, and when.
    faults: Vec<(String, Annotation)>,
    annotations: Vec<Annotation>,
}

impl Told {
    fn hear(&mut self, event: Event) -> Result<(), Said> {
        let place = self.events;
        self.events += 1;
        let since = event.at_us.map(|at_us| at_us.saturating_sub(*self.begin_us.get_or_insert(at_us)));
        let at_us = self.clock.at(since);
        let Some(process) = event.process.number() else {
            self.fault(&event, at_us);
            return Ok(());
        };
        let client = self.clients.number(say!("history-process", process = process.to_string()).into());
        if event.kind == "invoke" {
            return self.invoke(client, &event, at_us, place);
        }
        let Some(open) = self.open.remove(&client) else {
            return Err(say!("history-not-invoked", process = process.to_string()));
        };
        match event.kind {
            "ok" => {
                let answer = answer(&self.operations[open.operation].op, &event, open.pair)?;
                self.operations[open.operation].done = Some(Done { at_us, answer: answer.into() });
            }
            "fail" => self.failed.push(open.operation),
            "info" => {}
            kind => return Err(say!("history-jepsen-kind", kind)),
        }
        Ok(())
    }

    fn invoke(&mut self, client: u32, event: &Event, call_us: u64, place: usize) -> Result<(), Said> {
        let (op, pair) = operation(event)?;
        if *self.pairs.get_or_insert(pair) != pair {
            return Err(say!("history-mixed-keys"));
        }
        // One that it never completed may still take effect.
        self.open.insert(client, Open { operation: self.operations.len(), pair });
        self.operations.push(Operation { client, op, call_us, done: None });
        self.places.push(place);
        Ok(())
    }

    /// The nemesis did something: each time there are two events, when it begins and when it is done.
    fn fault(&mut self, event: &Event, at_us: u64) {
        let with = event.value.held().map(|value| format!(" {value}")).unwrap_or_default();
        let text = shortened_to(FAULT_MAX, format!("{}{with}", event.f));
        let fault = Annotation { from_us: at_us, to_us: at_us, text };
        let same = |name: &str| self.faults.iter().position(|(other, _)| other == name);
        if let Some(name) = event.f.strip_prefix("stop") {
            if let Some(begun) = same(name) {
                let (_, begun) = self.faults.remove(begun);
                self.annotations.push(Annotation { to_us: at_us, ..begun });
            }
        } else if let Some(name) = event.f.strip_prefix("start") {
            match same(name) {
                Some(begun) => self.faults[begun].1.text = fault.text,
                None => self.faults.push((name.into(), fault)),
            }
        } else if let Some(begun) = same(&event.f) {
            let (_, begun) = self.faults.remove(begun);
            self.annotations.push(Annotation { to_us: at_us, text: fault.text, ..begun });
        } else {
            self.faults.push((event.f.clone(), fault));
        }
    }

    fn account(mut self) -> Account {
        let end_us = self.clock.at(None);
        let last = self.faults.into_iter().map(|(_, fault)| Annotation { to_us: end_us, ..fault });
        self.annotations.extend(last);
        let mut remarks = Vec::new();
        if !self.failed.is_empty() {
            remarks.push(say!("history-failed", count = self.failed.len()));
        }
        if self.begin_us.is_none() && self.events > 0 {
            remarks.push(say!("history-no-times"));
        }
        let mut kept = vec![true; self.operations.len()];
        self.failed.iter().for_each(|at| kept[*at] = false);
        let stays = |at: &usize| kept[*at];
        let places = (0..self.places.len()).filter(stays).map(|at| self.places[at]).collect();
        let operations = self.operations.into_iter().enumerate().filter(|(at, _)| kept[*at]);
        Account {
            history: History(operations.map(|(_, operation)| operation).collect()),
            clients: self.clients.names,
            places,
            annotations: self.annotations,
            remarks,
        }
    }
}

/// What is asked, and whether its value is a pair of a key and a value.
fn operation(event: &Event) -> Result<(Op, bool), Said> {
    let f = event.f.as_str();
    let (key, value, pair) = match (&event.key, &event.value) {
        (Some(key), value) => (key.held(), value, false),
        (None, Value::List(pair)) => match &pair[..] {
            [key, value] if f != "cas" || matches!(value, Value::List(_)) => (key.held(), value, true),
            _ => (None, &event.value, false),
        },
        (None, value) => (None, value, false),
    };
    let key = key.unwrap_or_else(|| REGISTER.into());
    let written = value.held();
    let op = match (f, written) {
        ("read" | "get", _) => Op::Get { key },
        ("write", Some(value)) => Op::Put { key, value },
        ("write", None) => Op::Delete { key },
        // To stores that know texts alone, the empty one is the same as none.
        ("put", Some(value)) if !value.is_empty() => Op::Put { key, value },
        ("put", _) | ("delete", _) => Op::Delete { key },
        ("append", Some(value)) => Op::Append { key, value },
        ("cas", _) => match value {
            Value::List(values) if values.len() == 2 => {
                let value = values[1].held().ok_or_else(|| say!("history-cas-values"))?;
                Op::Cas { key, expect: values[0].held(), value }
            }
            _ => return Err(say!("history-cas-values")),
        },
        _ => return Err(say!("history-unknown-operation", name = shortened_to(FAULT_MAX, f.into()))),
    };
    Ok((op, pair))
}

fn answer(op: &Op, event: &Event, pair: bool) -> Result<Output, Said> {
    Ok(match op {
        Op::Get { .. } => {
            let value = match &event.value {
                Value::List(values) if pair && values.len() == 2 => &values[1],
                _ if pair => return Err(say!("history-mixed-keys")),
                value => value,
            };
            let empty = |value: &String| event.f == "get" && value.is_empty();
            Output::Value(value.held().filter(|value| !empty(value)))
        }
        Op::Cas { expect, .. } => Output::Cas { swapped: true, was: expect.clone() },
        _ => Output::Done,
    })
}
