//! The commands that the store carries out, their results, and their encoding.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedTextArgument, say};

/// The longest key or value, in bytes.
pub const TEXT_MAX: usize = 4096;

/// An operation on the key-value store.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub enum Op {
    /// Sets a key's value.
    Put {
        /// The key.
        key: String,
        /// The new value.
        value: String,
    },
    /// Reads a key. By default a read goes through the log, so it sees every earlier write.
    Get {
        /// The key.
        key: String,
    },
    /// Removes a key.
    Delete {
        /// The key.
        key: String,
    },
    /// Appends to a key's value.
    Append {
        /// The key.
        key: String,
        /// The string to append.
        value: String,
    },
    /// Compare-and-set: writes `value` only if the key has the expected value.
    Cas {
        /// The key.
        key: String,
        /// The expected value, or `None` if the key must be absent.
        expect: Option<String>,
        /// The value to write.
        value: String,
    },
    /// Sets the empty key, to imitate Raft programs that replicate a single value.
    Set {
        /// The new value.
        value: String,
    },
    /// Any text, replicated as it is. The store only counts these.
    Submit {
        /// The text.
        text: String,
    },
    /// Adds one to a key, where a non-numeric value counts as 0. It is not idempotent, so it reveals
    /// duplicates.
    Increment {
        /// The key.
        key: String,
    },
    /// Opens or reopens the client's session (D6.3). Clients send this automatically.
    Register {
        /// The session expires after this many entries without a command from the client. 0 means never.
        life: u32,
    },
}

/// A client's request, as stored in a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KvCommand {
    /// The client's number, or 0 for manual proposals and entries of the initial state.
    pub client: u8,
    /// The request's serial number, which a retry reuses.
    pub serial: u32,
    /// Whether the command belongs to a session, and so takes effect at most once (D6.3).
    pub session: bool,
    /// The requested operation.
    pub op: Op,
}

/// The store's response to a command.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum KvOutput {
    /// The operation succeeded, and returns no value.
    Done,
    /// The value of the key, or none.
    Value(Option<String>),
    /// Whether compare-and-set found what was expected, and what it found.
    Cas {
        /// Whether the value was set.
        swapped: bool,
        /// The key's previous value.
        was: Option<String>,
    },
    /// Rejected, because the client's session is missing or expired. An earlier attempt may or may not have
    /// been applied.
    NoSession,
    /// Rejected, because a later command of the same client has been applied.
    Outdated,
}

impl Op {
    /// Writes `value` under `key`.
    pub fn put(key: impl Into<String>, value: impl Into<String>) -> Op {
        Op::Put { key: key.into(), value: value.into() }
    }

    /// Reads `key`.
    pub fn get(key: impl Into<String>) -> Op {
        Op::Get { key: key.into() }
    }

    /// Returns the key that the operation reads or writes, if any.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        match self {
            Op::Put { key, .. }
            | Op::Get { key }
            | Op::Delete { key }
            | Op::Append { key, .. }
            | Op::Cas { key, .. }
            | Op::Increment { key } => Some(key),
            Op::Set { .. } => Some(""),
            Op::Submit { .. } | Op::Register { .. } => None,
        }
    }
}

/// The compact form that JSON fields and exports for programs contain. People read [`Op::as_typed`].
impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Put { key, value } => write!(f, "{key}←{value}"),
            Op::Get { key } => write!(f, "{key}?"),
            Op::Delete { key } => write!(f, "{key}←∅"),
            Op::Append { key, value } => write!(f, "{key}+={value}"),
            Op::Cas { key, expect: Some(expect), value } => write!(f, "{key}:{expect}→{value}"),
            Op::Cas { key, expect: None, value } => write!(f, "{key}:∅→{value}"),
            Op::Set { value } => write!(f, "←{value}"),
            Op::Submit { text } => f.write_str(text),
            Op::Increment { key } => write!(f, "{key}++"),
            Op::Register { .. } => say!("kv-open-session").fmt(f),
        }
    }
}

impl fmt::Display for KvOutput {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            KvOutput::Done | KvOutput::Cas { swapped: true, .. } => f.write_str("OK"),
            KvOutput::Value(Some(value)) => f.write_str(value),
            KvOutput::Value(None) => say!("kv-nothing").fmt(f),
            KvOutput::Cas { was: Some(was), .. } => say!("kv-not-changed", was = was.as_str()).fmt(f),
            KvOutput::Cas { was: None, .. } => say!("kv-not-changed-nothing").fmt(f),
            KvOutput::NoSession => say!("kv-no-session").fmt(f),
            KvOutput::Outdated => say!("kv-outdated").fmt(f),
        }
    }
}

impl Op {
    /// The operation as a person types it: `x = 1`, `get x`, `cas x 1 2`.
    #[must_use]
    pub fn as_typed(&self) -> String {
        match self {
            Op::Put { key, value } => format!("{key} = {value}").trim_start().into(),
            Op::Get { key } if key.is_empty() => "get".into(),
            Op::Get { key } => format!("get {key}"),
            Op::Delete { key } => format!("delete {key}"),
            Op::Append { key, value } => format!("append {key} {value}"),
            Op::Cas { key, expect, value } => {
                format!("cas {key} {} {value}", expect.as_deref().unwrap_or("-"))
            }
            Op::Set { value } => format!("set {value}"),
            Op::Increment { key } => format!("increment {key}"),
            Op::Submit { .. } | Op::Register { .. } => self.to_string(),
        }
    }

    /// Whether this is a filler command such as `2.3` (term and index), as in the entries of typed states and
    /// searches.
    #[must_use]
    pub fn is_placeholder(&self) -> bool {
        let Op::Submit { text } = self else { return false };
        let name = text.split_once(" of leader ").map_or(text.as_str(), |(name, _)| name);
        let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        name.split_once('.').is_some_and(|(term, index)| is_number(term) && is_number(index))
    }

    /// Prepares `text`, which is this operation written out or shortened, for a sentence. Anything but a one-word assignment gets quotes,
    /// or it would read as part of the sentence.
    #[must_use]
    pub fn in_sentence(&self, text: String) -> String {
        match self {
            Op::Put { key, value } if !key.is_empty() && !value.is_empty() && !value.contains(' ') => text,
            _ => say!("quoted", text).into(),
        }
    }
}

impl KvOutput {
    /// Prepares `text`, which is this output written out or shortened, for a sentence: in quotes, unless there is no value.
    #[must_use]
    pub fn in_sentence(&self, text: String) -> String {
        if *self == KvOutput::Value(None) { say!("property-nothing") } else { say!("quoted", text) }.into()
    }
}

impl From<&Op> for LocalizedTextArgument {
    fn from(op: &Op) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(op.in_sentence(op.as_typed()))
    }
}

impl From<&KvOutput> for LocalizedTextArgument {
    fn from(output: &KvOutput) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(output.to_string())
    }
}

impl KvCommand {
    /// Encodes the command for the log: kind, client, serial number, then length-prefixed strings. The
    /// encoding is frozen, since digests depend on it.
    #[must_use]
    pub fn encode(&self) -> Arc<[u8]> {
        let (kind, texts): (u8, [Option<&str>; 3]) = match &self.op {
            Op::Put { key, value } => (0, [Some(key), Some(value), None]),
            Op::Get { key } => (1, [Some(key), None, None]),
            Op::Delete { key } => (2, [Some(key), None, None]),
            Op::Append { key, value } => (3, [Some(key), Some(value), None]),
            Op::Cas { key, expect: Some(expect), value } => (4, [Some(key), Some(value), Some(expect)]),
            Op::Cas { key, expect: None, value } => (5, [Some(key), Some(value), None]),
            Op::Set { value } => (6, [Some(value), None, None]),
            Op::Submit { text } => (7, [Some(text), None, None]),
            Op::Increment { key } => (8, [Some(key), None, None]),
            Op::Register { .. } => (9, [None, None, None]),
        };

        let texts = texts.into_iter().flatten();
        let mut bytes = Vec::with_capacity(6 + texts.clone().map(|text| 4 + text.len()).sum::<usize>());
        bytes.extend([kind | if self.session { IN_SESSION } else { 0 }, self.client]);
        bytes.extend(self.serial.to_le_bytes());
        if let Op::Register { life } = self.op {
            bytes.extend(life.to_le_bytes());
        }
        for text in texts {
            bytes.extend((text.len() as u32).to_le_bytes());
            bytes.extend(text.as_bytes());
        }
        bytes.into()
    }

    /// Decodes a command. Returns `None` if the bytes are not a valid one.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<KvCommand> {
        let mut rest = KvCommandDecoder(bytes);
        let [kind, client] = *rest.take(2)? else { return None };
        let serial = rest.number()?;
        let (kind, session) = (kind & !IN_SESSION, kind & IN_SESSION != 0);

        if kind == 9 {
            let life = rest.number()?;
            return rest.0.is_empty().then_some(KvCommand {
                client,
                serial,
                session,
                op: Op::Register { life },
            });
        }

        let mut text = || rest.text();
        let op = match kind {
            0 => Op::Put { key: text()?, value: text()? },
            1 => Op::Get { key: text()? },
            2 => Op::Delete { key: text()? },
            3 => Op::Append { key: text()?, value: text()? },
            4 => {
                let (key, value) = (text()?, text()?);
                Op::Cas { key, expect: Some(text()?), value }
            }
            5 => Op::Cas { key: text()?, expect: None, value: text()? },
            6 => Op::Set { value: text()? },
            7 => Op::Submit { text: text()? },
            8 => Op::Increment { key: text()? },
            _ => return None,
        };
        rest.0.is_empty().then_some(KvCommand { client, serial, session, op })
    }
}

/// The bit of the kind byte that marks a command as part of a session.
const IN_SESSION: u8 = 0x80;

struct KvCommandDecoder<'a>(&'a [u8]);

impl<'a> KvCommandDecoder<'a> {
    fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    fn number(&mut self) -> Option<u32> {
        Some(u32::from_le_bytes(self.take(4)?.try_into().ok()?))
    }

    fn text(&mut self) -> Option<String> {
        let length = self.number()? as usize;
        String::from_utf8(self.take(length)?.to_vec()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn op() -> impl Strategy<Value = Op> {
        let text = || ".{0,6}";
        prop_oneof![
            (text(), text()).prop_map(|(key, value)| Op::Put { key, value }),
            text().prop_map(|key| Op::Get { key }),
            text().prop_map(|key| Op::Delete { key }),
            (text(), text()).prop_map(|(key, value)| Op::Append { key, value }),
            (text(), proptest::option::of(text()), text()).prop_map(|(key, expect, value)| Op::Cas {
                key,
                expect,
                value
            }),
            text().prop_map(|value| Op::Set { value }),
            text().prop_map(|text| Op::Submit { text }),
            text().prop_map(|key| Op::Increment { key }),
            any::<u32>().prop_map(|life| Op::Register { life }),
        ]
    }

    proptest! {
        #[test]
        fn a_command_survives_its_bytes(client: u8, serial: u32, session: bool, op in op()) {
            let command = KvCommand { client, serial, session, op };
            prop_assert_eq!(KvCommand::decode(&command.encode()), Some(command));
        }

        #[test]
        fn bytes_that_are_no_command_are_refused_and_never_panic(bytes in proptest::collection::vec(prop_oneof![0..10u8, Just(0x89)], 0..40)) {
            if let Some(command) = KvCommand::decode(&bytes) {
                prop_assert_eq!(&command.encode()[..], &bytes[..]);
            }
        }
    }

    #[test]
    fn people_read_what_they_type_and_programs_the_compact_form() {
        let cas = Op::Cas { key: "x".into(), expect: None, value: "2".into() };
        let ops = [Op::put("x", "1"), Op::get("x"), cas, Op::Set { value: "5".into() }];
        assert_eq!(ops.each_ref().map(Op::as_typed), ["x = 1", "get x", "cas x - 2", "set 5"]);
        assert_eq!(ops.each_ref().map(Op::to_string), ["x←1", "x?", "x:∅→2", "←5"]);
        let describe = |output: KvOutput| output.in_sentence(output.to_string());
        assert_eq!([KvOutput::Value(None), KvOutput::Done].map(describe), ["nothing", "‘OK’"]);
    }

    #[test]
    fn the_encoding_is_frozen() {
        let command = KvCommand {
            client: 1,
            serial: 2,
            session: false,
            op: Op::Put { key: "x".into(), value: "10".into() },
        };
        assert_eq!(command.encode()[..], [0, 1, 2, 0, 0, 0, 1, 0, 0, 0, b'x', 2, 0, 0, 0, b'1', b'0']);
    }
}
