//! Collects the keys and message types in a guest's answers, so that a failure can name those that Wavetank
//! ignored. The protocol allows unknown names, so a misspelt one otherwise looks like a mistake in Raft.

use crate::verdict_text::say;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use wavetank_base::i18n::{LocalizedText, all};
use wavetank_base::spelling::{nearest, shortened_to};

/// How many unknown names are kept of each kind of object, and how many of them one sentence lists.
const NAMES_KEPT: usize = 50;
const NAMES_LISTED: usize = 5;
/// How many characters of a name are shown.
const NAME_MAX: usize = 60;

/// A kind of JSON object: its name, and the keys that the protocol gives it.
type Shape = (&'static str, &'static [&'static str]);

const HELLO: Shape = ("hello", &["protocol", "uses", "electionTimeout", "language", "hint", "printed"]);
const ANSWER: Shape = ("answer", &["state", "do", "error", "printed", "fields", "ran"]);
const STATE: Shape = (
    "state",
    &["role", "currentTerm", "votedFor", "commitIndex", "log", "leader", "nextIndex", "matchIndex"],
);
const SAVED: Shape = ("saved", &["currentTerm", "votedFor", "log"]);
const LOG: Shape = ("log", &["from", "entries"]);
const ENTRY: Shape = ("entry", &["term", "command"]);
/// In the order in which the codec looks for them.
const EFFECTS: [Shape; 6] = [
    ("send", &["send", "to"]),
    ("reply", &["reply", "id"]),
    ("save", &["save"]),
    ("apply", &["apply"]),
    ("timer", &["timer", "minMs", "maxMs"]),
    ("cancel", &["cancel"]),
];
const MESSAGES: [Shape; 6] = [
    ("RequestVote", &["type", "term", "candidateId", "lastLogIndex", "lastLogTerm"]),
    ("RequestVoteReply", &["type", "term", "voteGranted"]),
    (
        "AppendEntries",
        &["type", "term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
    ),
    ("AppendEntriesReply", &["type", "term", "success", "matchIndex"]),
    ("PreVote", &["type", "term", "candidateId", "lastLogIndex", "lastLogTerm"]),
    ("PreVoteReply", &["type", "term", "voteGranted"]),
];

/// The names in the answers of one run.
#[derive(Clone, Debug, Default)]
pub struct UsedNames {
    /// By the name of the shape.
    keys: BTreeMap<&'static str, UsedKeys>,
    unknown_types: BTreeSet<String>,
}

#[derive(Clone, Debug)]
struct UsedKeys {
    shape: Shape,
    /// The protocol's keys that have not appeared.
    unused: Vec<&'static str>,
    unknown: BTreeSet<String>,
}

impl UsedNames {
    pub fn of_hello(answer: &Value) -> UsedNames {
        let mut names = UsedNames::default();
        names.add_keys(HELLO, answer);
        names
    }

    pub fn add_answer(&mut self, answer: &Value) {
        self.add_keys(ANSWER, answer);
        self.add_state(STATE, &answer["state"]);
        for effect in answer["do"].as_array().into_iter().flatten() {
            if let Some(shape) = EFFECTS.into_iter().find(|(name, _)| effect.get(name).is_some()) {
                self.add_keys(shape, effect);
            }
            self.add_state(SAVED, &effect["save"]);
            self.add_message(&effect["send"]);
            self.add_message(&effect["reply"]);
        }
    }

    fn add_state(&mut self, shape: Shape, state: &Value) {
        self.add_keys(shape, state);
        self.add_keys(LOG, &state["log"]);
        self.add_last_entry(&state["log"]);
    }

    fn add_message(&mut self, message: &Value) {
        let Some(kind) = message["type"].as_str() else { return };
        match MESSAGES.into_iter().find(|(name, _)| *name == kind) {
            Some(shape) => {
                self.add_keys(shape, message);
                self.add_last_entry(message);
            }
            None => keep_name(&mut self.unknown_types, kind),
        }
    }

    /// One entry stands for its list, since a guest may report its whole log in every step.
    fn add_last_entry(&mut self, object: &Value) {
        if let Some(entry) = object["entries"].as_array().and_then(|entries| entries.last()) {
            self.add_keys(ENTRY, entry);
        }
    }

    fn add_keys(&mut self, shape: Shape, object: &Value) {
        let Some(object) = object.as_object() else { return };
        let (name, known) = shape;
        let new = || UsedKeys { shape, unused: known.to_vec(), unknown: BTreeSet::new() };
        let keys = self.keys.entry(name).or_insert_with(new);

        // Null means the same as a missing key.
        for (key, _) in object.iter().filter(|(_, value)| !value.is_null()) {
            if known.contains(&key.as_str()) {
                keys.unused.retain(|unused| unused != key);
            } else {
                keep_name(&mut keys.unknown, key);
            }
        }
    }

    /// Returns sentences that name what was ignored.
    pub fn describe_ignored(&self) -> Vec<LocalizedText> {
        let mut sentences = Vec::new();
        if !self.unknown_types.is_empty() {
            let types = list_names(self.unknown_types.iter());
            let known = all(MESSAGES.map(|(name, _)| format!("`{name}`")));
            sentences.push(say!("verdict-ignored-types", types, known));
        }
        sentences.extend(self.keys.values().flat_map(UsedKeys::describe_ignored));
        sentences
    }
}

impl UsedKeys {
    fn describe_ignored(&self) -> Vec<LocalizedText> {
        let (name, known) = self.shape;
        let kind = if EFFECTS.contains(&self.shape) { "effect" } else { name };
        let place = || say!("verdict-ignored-place", kind, name);

        let mut sentences = Vec::new();
        let mut others = Vec::new();
        for key in &self.unknown {
            match nearest(key, self.unused.iter().copied()) {
                Some(meant) => {
                    sentences.push(say!("verdict-ignored-key", key = key.as_str(), place = place(), meant));
                }
                None => others.push(key),
            }
        }

        // A message's extra fields are meant for the guest's own peers, unless one may be holding its entries.
        let expects_extras = MESSAGES.contains(&self.shape) && !self.unused.contains(&"entries");
        if !others.is_empty() && !expects_extras {
            let keys = list_names(others.into_iter());
            let known = all(known.iter().map(|key| format!("`{key}`")));
            sentences.push(say!("verdict-ignored-keys", keys, place = place(), known));
        }
        sentences
    }
}

fn keep_name(names: &mut BTreeSet<String>, name: &str) {
    if names.len() < NAMES_KEPT && !names.contains(name) {
        names.insert(shortened_to(NAME_MAX, name.into()));
    }
}

fn list_names<'a>(names: impl Iterator<Item = &'a String>) -> String {
    let mut names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
    if names.len() > NAMES_LISTED {
        names.splice(NAMES_LISTED.., ["…".into()]);
    }
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn describe(answer: &Value) -> String {
        let mut names = UsedNames::default();
        names.add_answer(answer);
        names.describe_ignored().iter().map(ToString::to_string).collect()
    }

    #[test]
    fn an_ignored_key_is_named_with_its_place() {
        let table = [
            (json!({"effects": []}), "`effects` in an answer, where it recognises only `state`, `do`,"),
            (json!({"state": {"log": {"entries": [{"cmd": "x"}]}}}), "`cmd` in a log entry, where"),
            (json!({"state": {"leader": "S1", "leaders": 1}}), "`leaders` in `state`, where"),
            (json!({"do": [{"save": {"VotedFor": "S1"}}]}), "`VotedFor` in `save`. Did you mean `votedFor`?"),
            (json!({"do": [{"save": {}, "reply": {}}]}), "`save` in the effect `reply`, where"),
            (json!({"do": [{"send": {"type": "AppendEntries", "items": []}}]}), "`items` in `AppendEntries`"),
            (json!({"a": 1, "b": 1, "c": 1, "e": 1, "f": 1, "g": 1}), "`e`, `f`, … in an answer"),
        ];
        for (answer, expected) in table {
            assert!(describe(&answer).contains(expected), "{}", describe(&answer));
        }
    }

    #[test]
    fn null_and_a_messages_extra_field_are_not_named() {
        let reply = json!({"type": "AppendEntriesReply", "conflictIndex": 3});
        assert_eq!(describe(&json!({"do": [{"reply": reply, "to": null}]})), "");
    }

    #[test]
    fn every_key_of_the_schemas_state_and_answers_is_known() {
        let schema: Value =
            serde_json::from_str(include_str!("../../../../docs/protocol.schema.json")).unwrap();
        for (definition, known) in [("state", STATE.1), ("answer", &[HELLO.1, ANSWER.1].concat())] {
            for key in schema["$defs"][definition]["properties"].as_object().unwrap().keys() {
                assert!(known.contains(&key.as_str()), "{key}");
            }
        }
    }
}
