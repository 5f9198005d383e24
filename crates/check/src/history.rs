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

use serde::de::value::MapAccessDeserializer;
use serde::de::{self, Error, MapAccess, SeqAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_base::spelling::{printable, shortened, shortened_to};
use wavetank_sim::kv::{KvOutput, Op};

/// One client operation, with its call time and its response.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(into = "JsonOperation")]
pub struct HistoryOperation {
    /// The client's number, or 0 for an anonymous client.
    pub client: u32,
    /// The requested operation on one key.
    pub op: Op,
    /// The time of the call, in microseconds.
    pub call_us: u64,
    /// The response. If `None`, the operation may take effect at any time after the call, or never.
    pub done: Option<OperationReturn>,
}

/// The response to an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OperationReturn {
    /// The time of the response, in microseconds.
    pub at_us: u64,
    /// The operation's result.
    pub answer: OperationResult,
}

/// The result of an operation, as far as the history records it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OperationResult {
    /// The store's complete output.
    Output(KvOutput),
    /// A compare-and-set failed, and the value that it found is not recorded.
    Mismatch,
}

impl From<KvOutput> for OperationResult {
    fn from(output: KvOutput) -> OperationResult {
        OperationResult::Output(output)
    }
}

impl fmt::Display for OperationResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OperationResult::Output(output) => output.fmt(f),
            OperationResult::Mismatch => say!("kv-mismatch").fmt(f),
        }
    }
}

/// The operations of all clients, in any order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct ClientHistory(pub Vec<HistoryOperation>);

impl ClientHistory {
    /// Reads a history from JSON.
    ///
    /// # Errors
    /// A message with the line and column of the error, or with the operations that overlap.
    pub fn parse(text: &str) -> Result<ClientHistory, String> {
        let history: ClientHistory = serde_json::from_str(text)
            .map_err(|error| shortened(say!("error-history-unreadable", why = error.to_string()).into()))?;
        history.check_clients().map(|()| history)
    }

    /// Checks that no client has two operations in progress at once.
    ///
    /// # Errors
    /// A message that names two overlapping operations.
    pub fn check_clients(&self) -> Result<(), String> {
        let Some((one, other)) = self.find_overlap() else { return Ok(()) };
        Err(say!(
            "error-history-overlap",
            first = self.0[one].describe(),
            second = self.0[other].describe(),
            first_number = one + 1,
            second_number = other + 1
        )
        .into())
    }

    /// Finds two operations of one client where the second was called before the first returned. Unanswered
    /// operations count as abandoned.
    fn find_overlap(&self) -> Option<(usize, usize)> {
        let of_clients = (0..self.0.len()).filter(|at| self.0[*at].client != 0);
        let mut operations: Vec<usize> = of_clients.collect();
        let returned = |at: &usize| self.0[*at].done.as_ref().map(|done| done.at_us);
        wavetank_base::collections::sort_by_key(&mut operations, |at| {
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
const DESCRIPTION_MAX: usize = 240;

impl HistoryOperation {
    /// Describes the operation for use in a sentence. A long description is shortened in the middle.
    #[must_use]
    pub fn describe(&self) -> String {
        shortened_to(DESCRIPTION_MAX, printable(&self.to_string()).into())
    }

    /// Like [`HistoryOperation::describe`], with the given name for the client, or with none.
    #[must_use]
    pub fn describe_with_client(&self, client: Option<&str>) -> String {
        shortened_to(DESCRIPTION_MAX, printable(&self.description(client).to_string()).into())
    }

    fn description(&self, client: Option<&str>) -> LocalizedText {
        let op = match client {
            None => LocalizedTextArgument::from(&self.op),
            Some(client) => say!("property-operation-of", client, op = &self.op).into(),
        };
        let time = |number: u64| say!("time-us", number);
        let call = time(self.call_us);

        match &self.done {
            Some(OperationReturn { at_us, answer }) => {
                let answer = match answer {
                    OperationResult::Output(output) => output.in_sentence(output.to_string()),
                    OperationResult::Mismatch => say!("quoted", text = answer.to_string()).into(),
                };
                let ret = time(*at_us);
                say!("property-operation-done", op, call, answer, ret)
            }
            None => say!("property-operation-open", op, call),
        }
    }
}

impl fmt::Display for HistoryOperation {
    /// For a sentence: `C1's x = 1 (called at 2,000 µs, returned ‘OK’ at 5,300 µs)`. The times are those of the file.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let client = (self.client != 0).then(|| format!("C{}", self.client));
        self.description(client.as_deref()).fmt(f)
    }
}

/// The values of the JSON field `op`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum JsonOperationKind {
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
struct JsonOperation {
    #[serde(deserialize_with = "client")]
    client: u32,
    #[serde(deserialize_with = "text")]
    key: String,
    op: JsonOperationKind,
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

impl<'de> Deserialize<'de> for ClientHistory {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<ClientHistory, D::Error> {
        deserializer.deserialize_seq(HistoryJsonVisitor)
    }
}

struct HistoryJsonVisitor;

impl<'de> Visitor<'de> for HistoryJsonVisitor {
    type Value = ClientHistory;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-array"))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut operations: A) -> Result<ClientHistory, A::Error> {
        let mut history = ClientHistory::default();
        while let Some(operation) = operations.next_element()? {
            history.0.push(operation);
        }
        Ok(history)
    }
}

impl<'de> Deserialize<'de> for HistoryOperation {
    // A derived implementation would also accept an array of the fields' values.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<HistoryOperation, D::Error> {
        deserializer.deserialize_map(OperationJsonVisitor)
    }
}

struct OperationJsonVisitor;

impl<'de> Visitor<'de> for OperationJsonVisitor {
    type Value = HistoryOperation;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-history-expects-operation"))
    }

    fn visit_map<A: MapAccess<'de>>(self, fields: A) -> Result<HistoryOperation, A::Error> {
        let fields = JsonOperation::deserialize(MapAccessDeserializer::new(fields))?;
        fields.try_into().map_err(A::Error::custom)
    }
}

/// Accepts only a string, with a translated error for any other type.
struct StrictStringVisitor;

impl Visitor<'_> for StrictStringVisitor {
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
    deserializer.deserialize_string(StrictStringVisitor)
}

fn client<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    struct ClientNumberVisitor;

    impl Visitor<'_> for ClientNumberVisitor {
        type Value = u32;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(f, "{}", say!("error-history-expects-client"))
        }

        fn visit_u64<E: de::Error>(self, number: u64) -> Result<u32, E> {
            u32::try_from(number).map_err(|_| E::invalid_value(Unexpected::Unsigned(number), &self))
        }
    }

    deserializer.deserialize_u32(ClientNumberVisitor)
}

/// Accepts a string or null.
struct OptionalStringVisitor;

impl<'de> Visitor<'de> for OptionalStringVisitor {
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
    deserializer.deserialize_option(OptionalStringVisitor)
}

fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Option<String>>, D::Error> {
    deserializer.deserialize_option(OptionalStringVisitor).map(Some)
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

impl TryFrom<JsonOperation> for HistoryOperation {
    type Error = String;

    fn try_from(fields: JsonOperation) -> Result<HistoryOperation, String> {
        let done = fields.validated_response()?;
        let JsonOperation { client, key, op, value, expect, call, .. } = fields;
        let name = format!("{op:?}").to_lowercase();

        let takes_value =
            matches!(op, JsonOperationKind::Put | JsonOperationKind::Append | JsonOperationKind::Cas);
        if takes_value != value.is_some() {
            return Err(say!("error-history-value", op = name, needed = takes_value).into());
        }
        let expect = expect.flatten();
        if op != JsonOperationKind::Cas && expect.is_some() {
            return Err(say!("error-history-expect", op = name).into());
        }

        let value = value.unwrap_or_default();
        let op = match op {
            JsonOperationKind::Put => Op::Put { key, value },
            JsonOperationKind::Append => Op::Append { key, value },
            JsonOperationKind::Get => Op::Get { key },
            JsonOperationKind::Cas => Op::Cas { key, expect, value },
            JsonOperationKind::Delete => Op::Delete { key },
            JsonOperationKind::Increment => Op::Increment { key },
        };
        Ok(HistoryOperation { client, op, call_us: call, done })
    }
}

impl JsonOperation {
    /// Validates and returns the response, or `None` for an unanswered operation.
    fn validated_response(&self) -> Result<Option<OperationReturn>, String> {
        let JsonOperation { op, out, ok, call, ret, .. } = self;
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
            (JsonOperationKind::Cas, Some(false), None) => {
                return Ok(Some(OperationReturn { at_us, answer: OperationResult::Mismatch }));
            }
            // A successful compare-and-set found the expected value.
            (JsonOperationKind::Cas, Some(true), None) => {
                KvOutput::Cas { swapped: true, was: self.expect.clone().flatten() }
            }
            (JsonOperationKind::Get | JsonOperationKind::Increment, _, None) => {
                return Err(say!("error-history-lacks", field = "out").into());
            }
            (JsonOperationKind::Cas, Some(swapped), Some(was)) => {
                KvOutput::Cas { swapped: *swapped, was: was.clone() }
            }
            (_, Some(false), _) => {
                return Err(say!("error-history-failed").into());
            }
            (JsonOperationKind::Get | JsonOperationKind::Increment, _, Some(value)) => {
                KvOutput::Value(value.clone())
            }
            (_, _, Some(Some(_))) => return Err(say!("error-history-out").into()),
            _ => KvOutput::Done,
        };
        Ok(Some(OperationReturn { at_us, answer: output.into() }))
    }
}

impl From<HistoryOperation> for JsonOperation {
    fn from(HistoryOperation { client, op, call_us: call, done }: HistoryOperation) -> JsonOperation {
        let (key, op, value, expect) = match op {
            Op::Put { key, value } => (key, JsonOperationKind::Put, Some(value), None),
            Op::Set { value } => (String::new(), JsonOperationKind::Put, Some(value), None),
            Op::Append { key, value } => (key, JsonOperationKind::Append, Some(value), None),
            Op::Cas { key, expect, value } => (key, JsonOperationKind::Cas, Some(value), Some(expect)),
            Op::Delete { key } => (key, JsonOperationKind::Delete, None, None),
            Op::Increment { key } => (key, JsonOperationKind::Increment, None, None),
            // `Submit` and `Register` have no key, and never occur in a history.
            Op::Get { key } | Op::Submit { text: key } => (key, JsonOperationKind::Get, None, None),
            Op::Register { .. } => (String::new(), JsonOperationKind::Get, None, None),
        };

        let ret = done.as_ref().map(|done| done.at_us);
        let (out, ok) = match done.map(|done| done.answer) {
            None => (None, None),
            Some(OperationResult::Mismatch) => (None, Some(false)),
            Some(OperationResult::Output(output)) => match output {
                KvOutput::Value(value) => (Some(value), Some(true)),
                KvOutput::Cas { swapped, was } => (Some(was), Some(swapped)),
                KvOutput::Done | KvOutput::NoSession | KvOutput::Outdated => (None, Some(true)),
            },
        };
        JsonOperation { client, key, op, value, expect, out, ok, call, ret }
    }
}
