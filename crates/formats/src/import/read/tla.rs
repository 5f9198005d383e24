//! Reads traces of TLA+ specifications: TLC's counterexamples as text or from `-dumpTrace json`
//! (`_JsonTrace.tla` in tlaplus/tlaplus), and the ITF traces of Apalache and Quint.
//!
//! Variables must have the names of Ongaro's raft.tla: currentTerm, state, votedFor, log and commitIndex.
//! Tested with TLC 2.15 and Quint 0.30.

use super::Reader;
use super::lines::LineReader;
use crate::i18n::say;
use crate::import::account::{Kind, Last, Role, Server, What};
use crate::import::checksums::content;
use crate::import::draft::{Draft, Left, StrandId};
use crate::import::tla::Value;
use serde_json::Value as Json;
use std::collections::{BTreeMap, HashMap};

/// The variables of a state.
type State = BTreeMap<String, Value>;

/// The longest state in TLC's output, in bytes.
const STATE_MAX: usize = 8 << 20;

const READ: [&str; 5] = ["currentTerm", "state", "votedFor", "log", "commitIndex"];

/// Turns successive TLA+ states into facts by comparing each with the previous one.
#[derive(Default)]
struct States {
    strand: Option<StrandId>,
    servers: HashMap<Server, Before>,
}

#[derive(Clone, Default)]
struct Before {
    term: u64,
    role: Option<Role>,
    vote: Option<String>,
    /// The entries, each with its hash. `None` if the specification has no `log`, or an entry has no term.
    log: Option<Vec<(Last, u64)>>,
    commit: Option<u64>,
}

impl States {
    /// Records a fact for each change since the previous state.
    fn tell(&mut self, at: u64, state: &State, draft: &mut Draft) {
        let terms = state.get("currentTerm").map(Value::by_name).unwrap_or_default();
        let terms: Option<Vec<_>> =
            terms.into_iter().map(|(name, term)| Some((name, term.number()?))).collect();
        let Some(terms) = terms.filter(|terms| !terms.is_empty()) else {
            return draft.damaged(at, say!("foreign-no-term"));
        };

        if self.strand.is_none() {
            let others = state.keys().filter(|name| !READ.contains(&name.as_str()));
            others.for_each(|_| draft.left_out(Left::Variables));
        }

        let strand = *self.strand.get_or_insert_with(|| draft.strand(None, None, 0));
        let names: Vec<&String> = terms.iter().map(|(name, _)| name).collect();
        for (name, term) in &terms {
            let server = draft.server(name);
            let of = |variable: &str| {
                let all = state.get(variable).map(Value::by_name).unwrap_or_default();
                all.into_iter().find(|(other, _)| other == name).map(|(_, value)| value)
            };
            let before = self.servers.entry(server).or_default();
            let now = Before::of(*term, &of);
            for what in before.changes(&now, &names, draft) {
                draft.tell(strand, server, at, None, what);
            }
            *before = now;
        }
    }
}

impl Before {
    fn of<'a>(term: u64, of: &dyn Fn(&str) -> Option<&'a Value>) -> Before {
        let role = of("state").and_then(Value::word).and_then(|word| {
            let word = word.to_lowercase();
            let roles = [
                ("leader", Role::Leader),
                ("precandidate", Role::PreCandidate),
                ("candidate", Role::Candidate),
                ("follower", Role::Follower),
            ];
            roles.into_iter().find(|(name, _)| word.contains(name)).map(|(_, role)| role)
        });

        let entry = |(index, entry): (u64, &Value)| {
            let term = entry.field("term").unwrap_or(entry).number()?;
            Some((Last { index, term }, content(format!("{entry:?}").as_bytes())))
        };
        let log = match of("log") {
            Some(Value::Sequence(entries)) => (1..).zip(entries).map(entry).collect(),
            _ => None,
        };

        let vote = of("votedFor").and_then(Value::word);
        let commit = of("commitIndex").and_then(Value::number);
        Before { term, role, vote, log, commit }
    }

    /// Returns the facts that lead from this state to `now`. A votedFor that is not in `servers`, such as
    /// `Nil`, is no vote.
    fn changes(&self, now: &Before, servers: &[&String], draft: &mut Draft) -> Vec<What> {
        let mut changes = Vec::new();
        let term = now.term;
        // Only a restart resets commitIndex to 0.
        if now.commit == Some(0) && self.commit > Some(0) {
            changes.push(What::Started);
        }
        if term != self.term {
            changes.push(What::Term { term });
        }
        if (now.role, term) != (self.role, self.term)
            && let Some(role) = now.role
        {
            changes.push(What::Role { role, term });
        }
        let vote = now.vote.as_ref().filter(|_| (&now.vote, term) != (&self.vote, self.term));
        if let Some(candidate) = vote.filter(|vote| servers.contains(vote)) {
            changes.push(What::Vote { term, candidate: draft.server(candidate), logs: None });
        }

        if let Some(log) = &now.log {
            let old = self.log.as_deref().unwrap_or_default();
            let same = old.iter().zip(log).take_while(|(was, is)| was == is).count();
            if same == log.len() && same < old.len() {
                changes.push(What::LogEnd { index: same as u64 });
            }
            changes.extend(log[same..].iter().map(|&(last, content)| What::Entry {
                last,
                kind: Kind::Data,
                content,
            }));
        }
        changes.extend(now.commit.filter(|_| now.commit != self.commit).map(|index| What::Commit { index }));
        changes
    }
}

/// Reads TLC's text output, in which a state is a list of `/\ variable = value`. A value may span lines.
#[derive(Default)]
pub(super) struct Tlc {
    states: States,
    /// The current state's first line number, and its variables so far.
    state: Option<(u64, State)>,
    variable: String,
    /// The size of the state so far, in bytes.
    bytes: usize,
}

impl LineReader for Tlc {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        // `State 2: <Next …>`, and with `-tool` only `2: <Next …>`. A behaviour that ends in stuttering or a loop has no new state there.
        let heading = line.strip_prefix("State ").unwrap_or(line).split_once(':');
        if let Some((_, action)) = heading.filter(|(count, _)| count.parse::<u64>().is_ok()) {
            self.end(draft);
            let is_new = !["Stuttering", "Back to state"].iter().any(|end| action.contains(end));
            (self.state, self.bytes) = (is_new.then(|| (number, State::new())), 0);
        } else if self.state.is_none() {
            // Ignore TLC's other output before and after the states.
        } else if line.trim().is_empty() || line.starts_with("@!@!@") {
            self.end(draft);
        } else if self.bytes > STATE_MAX {
            draft.refusal =
                Some(say!("foreign-state-too-large", line = number.to_string(), megabytes = STATE_MAX >> 20));
        } else {
            self.bytes += line.len() + 1;
            if line.starts_with("/\\ ") {
                self.variable(draft);
            }
            self.variable.push_str(line);
            self.variable.push('\n');
        }
    }

    fn end(&mut self, draft: &mut Draft) {
        self.variable(draft);
        if let Some((at, state)) = self.state.take() {
            self.states.tell(at, &state, draft);
        }
    }
}

impl Tlc {
    /// Parses the buffered text of one variable into the current state.
    fn variable(&mut self, draft: &mut Draft) {
        let text = std::mem::take(&mut self.variable);
        let Some((at, state)) = self.state.as_mut().filter(|_| !text.is_empty()) else { return };
        let named = text.trim_start_matches("/\\").split_once('=');
        match named.and_then(|(name, value)| Some((name.trim(), Value::of_text(value)?))) {
            Some((name, value)) => drop(state.insert(name.into(), value)),
            None => draft.damaged(*at, say!("foreign-no-value")),
        }
    }
}

/// Reads a trace that is one JSON document: ITF, or TLC's list of numbered states.
pub(super) struct Trace;

impl Reader for Trace {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
        let Some(document) = super::document(bytes, last, draft) else { return 0 };
        // The first versions of TLC that wrote JSON had no other fields around the counterexample.
        let found = document.get("counterexample").unwrap_or(&document);
        let all = document.get("states").or(found.get("state")).and_then(Json::as_array);
        let Some(all) = all else {
            draft.damaged(1, say!("foreign-no-json"));
            return bytes.len();
        };

        let mut states = States::default();
        for (number, state) in (1..).zip(all) {
            let state = state.get(1).unwrap_or(state);
            let variables =
                state.as_object().into_iter().flatten().filter(|(name, _)| !name.starts_with('#'));
            // Quint puts the names of modules before those of variables.
            let name = |name: &String| name.rsplit("::").next().unwrap_or(name).to_string();
            let state = variables.map(|(variable, value)| (name(variable), Value::of_itf(value))).collect();
            states.tell(number, &state, draft);
        }
        bytes.len()
    }
}
