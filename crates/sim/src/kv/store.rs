//! The state machine of one server: a table, and the sessions of the clients.

use super::{KvCommand, KvOutput, Op};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// One server's key-value state machine. Clones are cheap, since the tables are copied on write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KvStore {
    table: Arc<BTreeMap<String, String>>,
    submitted: u32,
    /// The sessions, keyed by client number.
    sessions: Arc<BTreeMap<u8, ClientSession>>,
}

/// A client's session, which keeps its commands from taking effect twice (D6.3). A client has one pending
/// command at a time, so only the last response is cached.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClientSession {
    /// The serial number of the client's last command.
    pub serial: u32,
    /// The response to the last command.
    pub output: KvOutput,
    /// The log index of the last command.
    pub used: u64,
    /// The session expires after this many entries without a command from the client. 0 means never.
    pub life: u32,
    /// Whether the session has expired. It keeps its serial number, so that a delayed duplicate can't reopen
    /// it.
    pub ended: bool,
}

/// The result of applying a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KvApplyResult {
    /// The response for the client.
    pub output: KvOutput,
    /// Whether the command was executed, rather than rejected or answered from the session's cache.
    pub carried_out: bool,
}

impl KvStore {
    /// The value of a key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&str> {
        self.table.get(key).map(String::as_str)
    }

    /// All keys with their values, in order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.table.iter().map(|(key, value)| (key.as_str(), value.as_str()))
    }

    /// Returns the number of [`Op::Submit`] operations applied.
    #[must_use]
    pub fn submitted(&self) -> u32 {
        self.submitted
    }

    /// Returns all sessions, including expired ones, keyed by client number.
    #[must_use]
    pub fn sessions(&self) -> &BTreeMap<u8, ClientSession> {
        &self.sessions
    }

    /// The store as bytes, for a snapshot: the same bytes for equal stores.
    #[must_use]
    pub fn encode(&self) -> Arc<[u8]> {
        serde_json::to_vec(self).unwrap_or_default().into()
    }

    /// Decodes a snapshot. Returns `None` if the bytes are not a valid store.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<KvStore> {
        serde_json::from_str(std::str::from_utf8(bytes).ok()?).ok()
    }

    /// This store as if no client had ever opened a session.
    #[must_use]
    pub fn without_sessions(self) -> KvStore {
        KvStore { sessions: Arc::default(), ..self }
    }

    /// Applies the command at log index `index`. Sessions filter duplicates only if `once` is true.
    ///
    /// The same commands in the same order give the same store on every server, because even session expiry
    /// depends only on the log (D6.3).
    pub fn apply(&mut self, index: u64, command: &KvCommand, once: bool) -> KvApplyResult {
        self.end_sessions(index);

        let KvCommand { client, serial, session, op } = command;
        if let Op::Register { life } = *op {
            let new =
                ClientSession { serial: *serial, output: KvOutput::Done, used: index, life, ended: false };
            // A delayed registration must not reset the session to an earlier serial number.
            if self.sessions.get(client).is_none_or(|known| known.serial < *serial) {
                Arc::make_mut(&mut self.sessions).insert(*client, new);
            }
            return KvApplyResult { output: KvOutput::Done, carried_out: false };
        }

        if !*session || !once {
            return KvApplyResult { output: self.carry_out(op), carried_out: true };
        }

        let output = match self.sessions.get(client) {
            None => KvOutput::NoSession,
            Some(known) if known.serial > *serial => KvOutput::Outdated,
            Some(known) if known.ended => KvOutput::NoSession,
            Some(known) if known.serial == *serial => known.output.clone(),
            Some(&ClientSession { life, .. }) => {
                let output = self.carry_out(op);
                let new = ClientSession {
                    serial: *serial,
                    output: output.clone(),
                    used: index,
                    life,
                    ended: false,
                };
                Arc::make_mut(&mut self.sessions).insert(*client, new);
                return KvApplyResult { output, carried_out: true };
            }
        };
        KvApplyResult { output, carried_out: false }
    }

    fn end_sessions(&mut self, index: u64) {
        let ends = |session: &ClientSession| {
            !session.ended && session.life > 0 && index - session.used > u64::from(session.life)
        };
        if self.sessions.values().any(ends) {
            for session in Arc::make_mut(&mut self.sessions).values_mut().filter(|session| ends(session)) {
                (session.ended, session.output) = (true, KvOutput::Done);
            }
        }
    }

    /// Executes an operation without checking any session.
    pub fn carry_out(&mut self, op: &Op) -> KvOutput {
        match op {
            Op::Get { key } => return KvOutput::Value(self.table.get(key).cloned()),
            Op::Put { key, value } => match self.table_mut().get_mut(key) {
                Some(old) => old.clone_from(value),
                None => drop(self.table_mut().insert(key.clone(), value.clone())),
            },
            Op::Delete { key } => {
                self.table_mut().remove(key);
            }
            Op::Append { key, value } => self.table_mut().entry(key.clone()).or_default().push_str(value),
            Op::Cas { key, expect, value } => {
                let was = self.table.get(key).cloned();
                let swapped = was == *expect;
                if swapped {
                    self.table_mut().insert(key.clone(), value.clone());
                }
                return KvOutput::Cas { swapped, was };
            }
            Op::Set { value } => {
                self.table_mut().insert(String::new(), value.clone());
            }
            Op::Submit { .. } => self.submitted += 1,
            Op::Increment { key } => {
                let number = self.get(key).and_then(|value| value.parse::<i64>().ok()).unwrap_or(0);
                let value = number.wrapping_add(1).to_string();
                self.table_mut().insert(key.clone(), value.clone());
                return KvOutput::Value(Some(value));
            }
            Op::Register { .. } => {}
        }
        KvOutput::Done
    }

    fn table_mut(&mut self) -> &mut BTreeMap<String, String> {
        Arc::make_mut(&mut self.table)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn command(serial: u32, op: Op) -> KvCommand {
        KvCommand { client: 1, serial, session: true, op }
    }

    fn increment(serial: u32) -> KvCommand {
        command(serial, Op::Increment { key: "n".into() })
    }

    #[test]
    fn a_command_that_comes_twice_is_applied_once_and_answered_the_same() {
        let mut store = KvStore::default();
        assert_eq!(store.apply(1, &increment(1), true).output, KvOutput::NoSession);
        store.apply(2, &command(2, Op::Register { life: 0 }), true);
        let one = KvOutput::Value(Some("1".into()));
        assert_eq!(store.apply(3, &increment(3), true).output, one);
        assert_eq!(store.apply(4, &increment(3), true).output, one);
        assert_eq!(store.get("n"), Some("1"));
        assert_eq!(store.apply(5, &increment(4), true).output, KvOutput::Value(Some("2".into())));
        assert_eq!(store.apply(6, &increment(3), true).output, KvOutput::Outdated);
        assert_eq!(
            store.apply(7, &increment(4), false).output,
            KvOutput::Value(Some("3".into())),
            "sessions unheeded"
        );
    }

    #[test]
    fn a_session_ends_after_its_life_in_entries_and_is_opened_anew_behind_what_went_before() {
        let mut store = KvStore::default();
        store.apply(1, &command(1, Op::Register { life: 3 }), true);
        store.apply(2, &increment(2), true);
        assert_eq!(
            store.apply(5, &increment(3), true).output,
            KvOutput::Value(Some("2".into())),
            "3 entries later"
        );
        assert_eq!(store.apply(9, &increment(4), true).output, KvOutput::NoSession, "4 entries later");
        store.apply(10, &command(5, Op::Register { life: 3 }), true);
        assert_eq!(
            store.apply(11, &increment(4), true).output,
            KvOutput::Outdated,
            "an old one that comes late"
        );
        assert_eq!(store.apply(12, &increment(6), true).output, KvOutput::Value(Some("3".into())));
    }

    #[test]
    fn late_copies_of_a_registration_and_a_command_wake_no_session_that_has_ended() {
        let mut store = KvStore::default();
        let register = command(1, Op::Register { life: 3 });
        store.apply(1, &register, true);
        store.apply(2, &increment(2), true);
        assert_eq!(store.apply(9, &increment(2), true).output, KvOutput::NoSession);
        store.apply(10, &register, true);
        assert_eq!(store.apply(11, &increment(2), true).output, KvOutput::NoSession);
        assert_eq!(store.get("n"), Some("1"), "it took effect once, long ago");
    }

    #[test]
    fn an_old_registration_that_comes_late_changes_nothing() {
        let mut store = KvStore::default();
        store.apply(1, &command(1, Op::Register { life: 0 }), true);
        store.apply(2, &increment(2), true);
        store.apply(3, &command(1, Op::Register { life: 0 }), true);
        assert_eq!(store.apply(4, &increment(2), true).output, KvOutput::Value(Some("1".into())));
        assert_eq!(store.get("n"), Some("1"));
    }

    #[test]
    fn a_store_survives_its_bytes_sessions_included() {
        let mut store = KvStore::default();
        store.apply(1, &command(1, Op::Register { life: 9 }), true);
        store.apply(2, &command(2, Op::Put { key: "a\"\n".into(), value: "ü".into() }), true);
        assert_eq!(KvStore::decode(&store.encode()), Some(store.clone()));
        assert_eq!(KvStore::decode(b"{}"), None);
        assert!(store.without_sessions().sessions().is_empty());
    }

    #[test]
    fn the_store_does_what_each_operation_says() {
        let text = |s: &str| s.to_string();
        let mut store = KvStore::default();
        let mut apply = |op| store.carry_out(&op).to_string();
        assert_eq!(apply(Op::Get { key: text("x") }), "(nothing)");
        assert_eq!(apply(Op::Put { key: text("x"), value: text("1") }), "OK");
        assert_eq!(apply(Op::Append { key: text("x"), value: text("2") }), "OK");
        assert_eq!(apply(Op::Get { key: text("x") }), "12");
        assert_eq!(
            apply(Op::Cas { key: text("x"), expect: Some(text("9")), value: text("3") }),
            "not changed; the value was 12"
        );
        assert_eq!(apply(Op::Cas { key: text("x"), expect: Some(text("12")), value: text("3") }), "OK");
        assert_eq!(
            apply(Op::Cas { key: text("y"), expect: Some(text("1")), value: text("3") }),
            "not changed; there was no value"
        );
        assert_eq!(apply(Op::Delete { key: text("x") }), "OK");
        assert_eq!(apply(Op::Get { key: text("x") }), "(nothing)");
        assert_eq!(apply(Op::Set { value: text("5") }), "OK");
        assert_eq!(apply(Op::Submit { text: text("UPDATE status=active") }), "OK");
        assert_eq!((store.get(""), store.submitted()), (Some("5"), 1));
    }
}
