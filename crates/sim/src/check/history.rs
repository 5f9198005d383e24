//! A history of clients' operations and their results, which is the input of the linearizability check.
//!
//! As JSON a history is an array of operations, in any order:
//!
//! ```json
//! [{"client":1,"key":"x","op":"put","value":"1","ok":true,"call":0,"ret":4200},
//!  {"client":2,"key":"x","op":"get","out":"1","ok":true,"call":1000,"ret":5000},
//!  {"client":1,"key":"x","op":"cas","value":"2","expect":"1","call":6000,"ret":null}]
//! ```
//!
//! | field | meaning |
//! |---|---|
//! | `client` | the client's number. A client has one operation at a time, and abandons an unanswered one before its next. Client 0 is anonymous, and its operations may overlap |
//! | `key` | a string; the store's single value has the key `""` |
//! | `op` | `put`, `append`, `get`, `cas`, `delete` or `increment` |
//! | `value` | the value that `put`, `append` or `cas` writes |
//! | `expect` | the value that `cas` expects; null or absent if it expects no value |
//! | `out` | the value that `get` read, `cas` found or `increment` produced; null for no value. A `cas` may omit it, and then only its success is known |
//! | `ok` | true, except for a `cas` that did not find the expected value |
//! | `call` | the time of the call, in microseconds |
//! | `ret` | the time of the response, in microseconds. If null, the operation may take effect at any time after its call, or never, and has neither `out` nor `ok` |
//!
//! Operations that are known to have failed are left out. An operation that returns in the microsecond in
//! which another is called precedes it.

use crate::i18n::{Arg, Said, say};
use crate::kv::{Op, Output};
use crate::spelling::{printable, shortened, shortened_to};
use serde::de::value::MapAccessDeserializer;
use serde::de::{self, Error, MapAccess, SeqAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// One client operation, with its call time and its response.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(into = "Fields")]
pub struct Operation {
    /// The client's number, or 0 for an anonymous client.
    pub client: u32,
    /// The requested operation on one key.
    pub op: Op,
    /// The time of the call, in microseconds.
    pub call_us: u64,
    /// The response. If `None`, the operation may take effect at any time after the call, or never.
    pub done: Option<Done>,
}

/// The response to an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Done {
    /// The time of the response, in microseconds.
    pub at_us: u64,
    /// The operation's result.
    pub answer: Answer,
}

/// The result of an operation, as far as the history records it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The store's complete output.
    Output(Output),
    /// A compare-and-set failed, and the value that it found is not recorded.
    Mismatch,
}

impl From<Output> for Answer {
    fn from(output: Output) -> Answer {
        Answer::Output(output)
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Output(output) => output.fmt(f),
            Answer::Mismatch => say!("kv-mismatch").fmt(f),
        }
    }
}

/// The operations of all clients, in any order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct History(pub Vec<Operation>);

impl History {
    /// Reads a history from JSON.
    ///
    /// # Errors
    /// A message with the line and column of the error, or with the operations that overlap.
    pub fn parse(text: &str) -> Result<History, String> {
        let history: History = serde_json::from_str(text)
            .map_err(|error| shortened(say!("error-history-unreadable", why = error.to_string()).into()))?;
        history.check_clients().map(|()| history)
    }

    /// Checks that no client has two operations in progress at once.
    ///
    /// # Errors
    /// A message that names two overlapping operations.
    pub fn check_clients(&self) -> Result<(), String> {
        let Some((one, other)) = self.overlap() else { return Ok(()) };
        Err(say!(
            "error-history-overlap",
            first = self.0[one].told(),
            second = self.0[other].told(),
            first_number = one + 1,
            second_number = other + 1
        )
        .into())
    }

    /// Finds two operations of one client where the second was called before the first returned. Unanswered
    /// operations count as abandoned.
    fn overlap(&self) -> Option<(usize, usize)> {
        let of_clients = (0..self.0.len()).filter(|at| self.0[*at].client != 0);
        let mut operations: Vec<usize> = of_clients.collect();
        let returned = |at: &usize| self.0[*at].done.as_ref().map(|done| done.at_us);
        crate::collections::sort_by_key(&mut operations, |at| {
            (self.0[*at].client, self.0[*at].call_us, returned(at))
        });

        // The most recent operation that has a response.
        let mut waited: Option<usize> = None;
        for at in operations {
            let same = waited.filter(|before| self.0[*before].client == self.0[at].client);
            if let Some(before) = same
                && returned(&before) > Some(self.0[at].call_us)
            {
                return Some((before, at));
            }
            if returned(&at).is_some() {
                waited = Some(at);
            }
        }
        None
    }

    /// The history as JSON, an operation in each line.
    #[must_use]
    pub fn to_json(&self) -> String {
        let lines: Vec<String> =
            self.0.iter().filter_map(|operation| serde_json::to_string(operation).ok()).collect();
        format!("[{}]\n", lines.join(",\n "))
    }
}

/// The maximum length of an operation's description, in characters.
const TOLD_MAX: usize = 240;

impl Operation {
    /// Describes the operation for use in a sentence. A long description is shortened in the middle.
    #[must_use]
    pub fn told(&self) -> String {
        shortened_to(TOLD_MAX, printable(&self.to_string()).into())
    }

    /// Like [`Operation::told`], with the given name for the client, or with none.
    #[must_use]
    pub fn told_of(&self, client: Option<&str>) -> String {
        shortened_to(TOLD_MAX, printable(&self.words(client).to_string()).into())
    }

    fn words(&self, client: Option<&str>) -> Said {
        let op = match client {
            None => Arg::from(&self.op),
            Some(client) => say!("property-operation-of", client, op = &self.op).into(),
        };
        let time = |number: u64| say!("time-us", number);
        let call = time(self.call_us);

        match &self.done {
            Some(Done { at_us, answer }) => {
                let answer = match answer {
                    Answer::Output(output) => output.in_sentence(output.to_string()),
                    Answer::Mismatch => say!("quoted", text = answer.to_string()).into(),
                };
                let ret = time(*at_us);
                say!("property-operation-done", op, call, answer, ret)
            }
            None => say!("property-operation-open", op, call),
        }
    }
}

impl fmt::Display for Operation {
    /// For a sentence: `C1's x = 1 (called at 2,000 µs, returned ‘OK’ at 5,300 µs)`. The times are those of the file.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let client = (self.client != 0).then(|| format!("C{}", self.client));
        self.words(client.as_deref()).fmt(f)
    }
}

/// The values of the JSON field `op`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Put,
    Append,
    Get,
    Cas,
    Delete,
    Increment,
}

/// An operation's JSON fields. In a nested `Option`, the outer one says whether the field is present.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Fields {
    #[serde(deserialize_with = "client")]
    client: u32,
    #[serde(deserialize_with = "text")]
    key: String,
    op: Kind,
    #[serde(default, deserialize_with = "written", skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    expect: Option<Option<String>>,
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    out: Option<Option<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ok: Option<bool>,
    call: u64,
    #[serde(deserialize_with = "nullable", serialize_with = "plain")]
    ret: Option<u64>,
}

impl<'de> Deserialize<'de> for History {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<History, D::Error> {
        deserializer.deserialize_seq(Whole)
    }
}

struct Whole;

impl<'de> Visitor<'de> for Whole {
    type Value = History;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-array"))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut operations: A) -> Result<History, A::Error> {
        let mut history = History::default();
        while let Some(operation) = operations.next_element()? {
            history.0.push(operation);
        }
        Ok(history)
    }
}

impl<'de> Deserialize<'de> for Operation {
    // A derived implementation would also accept an array of the fields' values.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Operation, D::Error> {
        deserializer.deserialize_map(Named)
    }
}

struct Named;

impl<'de> Visitor<'de> for Named {
    type Value = Operation;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-operation"))
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<Operation, A::Error> {
        let fields = Fields::deserialize(MapAccessDeserializer::new(fields))?;
        fields.try_into().map_err(A::Error::custom)
    }
}

/// Accepts only a string, with a translated error for any other type.
struct Text;

impl Visitor<'_> for Text {
    type Value = String;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-text"))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<String, E> {
        Ok(text.into())
    }

    fn visit_string<E: de::Error>(self, text: String) -> Result<String, E> {
        Ok(text)
    }
}

fn text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    deserializer.deserialize_string(Text)
}

fn client<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    struct Number;

    impl Visitor<'_> for Number {
        type Value = u32;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(f, "{}", say!("error-history-expects-client"))
        }

        fn visit_u64<E: de::Error>(self, number: u64) -> Result<u32, E> {
            u32::try_from(number).map_err(|_| E::invalid_value(Unexpected::Unsigned(number), &self))
        }
    }

    deserializer.deserialize_u32(Number)
}

/// Accepts a string or null.
struct Maybe;

impl<'de> Visitor<'de> for Maybe {
    type Value = Option<String>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-text-or-null"))
    }

    fn visit_unit<E: de::Error>(self) -> Result<Option<String>, E> {
        Ok(None)
    }

    fn visit_none<E: de::Error>(self) -> Result<Option<String>, E> {
        Ok(None)
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<Option<String>, D::Error> {
        text(deserializer).map(Some)
    }
}

fn written<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    deserializer.deserialize_option(Maybe)
}

fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Option<String>>, D::Error> {
    deserializer.deserialize_option(Maybe).map(Some)
}

// A custom deserialiser makes `ret` mandatory, so that a forgotten field is not taken for an unanswered
// operation.
fn nullable<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u64>, D::Error> {
    Option::deserialize(deserializer)
}

#[expect(clippy::ref_option, reason = "serde asks for this form")]
fn plain<S: Serializer>(ret: &Option<u64>, serializer: S) -> Result<S::Ok, S::Error> {
    ret.serialize(serializer)
}

impl TryFrom<Fields> for Operation {
    type Error = String;

    fn try_from(fields: Fields) -> Result<Operation, String> {
        let done = fields.done()?;
        let Fields { client, key, op, value, expect, call, .. } = fields;
        let name = format!("{op:?}").to_lowercase();

        let takes_value = matches!(op, Kind::Put | Kind::Append | Kind::Cas);
        if takes_value != value.is_some() {
            return Err(say!("error-history-value", op = name, needed = takes_value).into());
        }
        let expect = expect.flatten();
        if op != Kind::Cas && expect.is_some() {
            return Err(say!("error-history-expect", op = name).into());
        }

        let value = value.unwrap_or_default();
        let op = match op {
            Kind::Put => Op::Put { key, value },
            Kind::Append => Op::Append { key, value },
            Kind::Get => Op::Get { key },
            Kind::Cas => Op::Cas { key, expect, value },
            Kind::Delete => Op::Delete { key },
            Kind::Increment => Op::Increment { key },
        };
        Ok(Operation { client, op, call_us: call, done })
    }
}

impl Fields {
    /// Validates and returns the response, or `None` for an unanswered operation.
    fn done(&self) -> Result<Option<Done>, String> {
        let Fields { op, out, ok, call, ret, .. } = self;
        let Some(at_us) = *ret else {
            return match (out, ok) {
                (None | Some(None), None) => Ok(None),
                _ => Err(say!("error-history-no-ret").into()),
            };
        };

        if at_us < *call {
            return Err(say!(
                "error-history-ret-before-call",
                ret = at_us.to_string(),
                call = call.to_string()
            )
            .into());
        }

        let output = match (op, ok, out) {
            (_, None, _) => return Err(say!("error-history-lacks", field = "ok").into()),
            (Kind::Cas, Some(false), None) => return Ok(Some(Done { at_us, answer: Answer::Mismatch })),
            // A successful compare-and-set found the expected value.
            (Kind::Cas, Some(true), None) => {
                Output::Cas { swapped: true, was: self.expect.clone().flatten() }
            }
            (Kind::Get | Kind::Increment, _, None) => {
                return Err(say!("error-history-lacks", field = "out").into());
            }
            (Kind::Cas, Some(swapped), Some(was)) => Output::Cas { swapped: *swapped, was: was.clone() },
            (_, Some(false), _) => {
                return Err(say!("error-history-failed").into());
            }
            (Kind::Get | Kind::Increment, _, Some(value)) => Output::Value(value.clone()),
            (_, _, Some(Some(_))) => return Err(say!("error-history-out").into()),
            _ => Output::Done,
        };
        Ok(Some(Done { at_us, answer: output.into() }))
    }
}

impl From<Operation> for Fields {
    fn from(Operation { client, op, call_us: call, done }: Operation) -> Fields {
        let (key, op, value, expect) = match op {
            Op::Put { key, value } => (key, Kind::Put, Some(value), None),
            Op::Set { value } => (String::new(), Kind::Put, Some(value), None),
            Op::Append { key, value } => (key, Kind::Append, Some(value), None),
            Op::Cas { key, expect, value } => (key, Kind::Cas, Some(value), Some(expect)),
            Op::Delete { key } => (key, Kind::Delete, None, None),
            Op::Increment { key } => (key, Kind::Increment, None, None),
            // `Submit` and `Register` have no key, and never occur in a history.
            Op::Get { key } | Op::Submit { text: key } => (key, Kind::Get, None, None),
            Op::Register { .. } => (String::new(), Kind::Get, None, None),
        };

        let ret = done.as_ref().map(|done| done.at_us);
        let (out, ok) = match done.map(|done| done.answer) {
            None => (None, None),
            Some(Answer::Mismatch) => (None, Some(false)),
            Some(Answer::Output(output)) => match output {
                Output::Value(value) => (Some(value), Some(true)),
                Output::Cas { swapped, was } => (Some(was), Some(swapped)),
                Output::Done | Output::NoSession | Output::Outdated => (None, Some(true)),
            },
        };
        Fields { client, key, op, value, expect, out, ok, call, ret }
    }
}
