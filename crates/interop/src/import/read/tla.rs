//! Reads traces of TLA+ specifications: TLC's counterexamples as text or from `-dumpTrace json`
//! (`_JsonTrace.tla` in tlaplus/tlaplus), and the ITF traces of Apalache and Quint.
//!
//! Variables must have the names of Ongaro's raft.tla: currentTerm, state, votedFor, log and commitIndex.
//! Tested with TLC 2.15 and Quint 0.30.

use super::FormatReader;
use super::line_splitter::LineBasedLogReader;
use crate::import::cluster_log::{ImportedEntryKind, ImportedRole, IndexAndTerm, LogFactKind, ServerIndex};
use crate::import::hash_functions::hash_bytes;
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use crate::import::tla_value::TlaValue;
use serde_json::Value as Json;
use std::collections::{BTreeMap, HashMap};
use wavetank_base::i18n::say;

/// The variables of a state.
type TlaVariables = BTreeMap<String, TlaValue>;

/// The longest state in TLC's output, in bytes.
const STATE_MAX: usize = 8 << 20;

const READ: [&str; 5] = ["currentTerm", "state", "votedFor", "log", "commitIndex"];

/// Turns successive TLA+ states into facts by comparing each with the previous one.
#[derive(Default)]
struct TlaStateTracker {
    sequence: Option<FactSequenceId>,
    servers: HashMap<ServerIndex, TlaServerState>,
}

#[derive(Clone, Default)]
struct TlaServerState {
    term: u64,
    role: Option<ImportedRole>,
    vote: Option<String>,
    /// The entries, each with its hash. `None` if the specification has no `log`, or an entry has no term.
    log: Option<Vec<(IndexAndTerm, u64)>>,
    commit: Option<u64>,
}

impl TlaStateTracker {
    /// Records a fact for each change since the previous state.
    fn add_state(&mut self, at: u64, state: &TlaVariables, draft: &mut ImportedFileFacts) {
        let terms = state.get("currentTerm").map(TlaValue::by_name).unwrap_or_default();
        let terms: Option<Vec<_>> =
            terms.into_iter().map(|(name, term)| Some((name, term.number()?))).collect();
        let Some(terms) = terms.filter(|terms| !terms.is_empty()) else {
            return draft.report_damage(at, say!("foreign-no-term"));
        };

        if self.sequence.is_none() {
            let others = state.keys().filter(|name| !READ.contains(&name.as_str()));
            others.for_each(|_| draft.count_skipped(SkipReason::Variables));
        }

        let strand = *self.sequence.get_or_insert_with(|| draft.add_sequence(None, None, 0));
        let names: Vec<&String> = terms.iter().map(|(name, _)| name).collect();
        for (name, term) in &terms {
            let server = draft.get_or_add_server(name);
            let of = |variable: &str| {
                let all = state.get(variable).map(TlaValue::by_name).unwrap_or_default();
                all.into_iter().find(|(other, _)| other == name).map(|(_, value)| value)
            };
            let before = self.servers.entry(server).or_default();
            let now = TlaServerState::of(*term, &of);
            for what in before.changes(&now, &names, draft) {
                draft.add_fact(strand, server, at, None, what);
            }
            *before = now;
        }
    }
}

impl TlaServerState {
    fn of<'a>(term: u64, of: &dyn Fn(&str) -> Option<&'a TlaValue>) -> TlaServerState {
        let role = of("state").and_then(TlaValue::scalar_text).and_then(|word| {
            let word = word.to_lowercase();
            let roles = [
                ("leader", ImportedRole::Leader),
                ("precandidate", ImportedRole::PreCandidate),
                ("candidate", ImportedRole::Candidate),
                ("follower", ImportedRole::Follower),
            ];
            roles.into_iter().find(|(name, _)| word.contains(name)).map(|(_, role)| role)
        });

        let entry = |(index, entry): (u64, &TlaValue)| {
            let term = entry.field("term").unwrap_or(entry).number()?;
            Some((IndexAndTerm { index, term }, hash_bytes(format!("{entry:?}").as_bytes())))
        };
        let log = match of("log") {
            Some(TlaValue::Sequence(entries)) => (1..).zip(entries).map(entry).collect(),
            _ => None,
        };

        let vote = of("votedFor").and_then(TlaValue::scalar_text);
        let commit = of("commitIndex").and_then(TlaValue::number);
        TlaServerState { term, role, vote, log, commit }
    }

    /// Returns the facts that lead from this state to `now`. A votedFor that is not in `servers`, such as
    /// `Nil`, is no vote.
    fn changes(
        &self,
        now: &TlaServerState,
        servers: &[&String],
        draft: &mut ImportedFileFacts,
    ) -> Vec<LogFactKind> {
        let mut changes = Vec::new();
        let term = now.term;
        // Only a restart resets commitIndex to 0.
        if now.commit == Some(0) && self.commit > Some(0) {
            changes.push(LogFactKind::Started);
        }
        if term != self.term {
            changes.push(LogFactKind::Term { term });
        }
        if (now.role, term) != (self.role, self.term)
            && let Some(role) = now.role
        {
            changes.push(LogFactKind::Role { role, term });
        }
        let vote = now.vote.as_ref().filter(|_| (&now.vote, term) != (&self.vote, self.term));
        if let Some(candidate) = vote.filter(|vote| servers.contains(vote)) {
            changes.push(LogFactKind::Vote {
                term,
                candidate: draft.get_or_add_server(candidate),
                logs: None,
            });
        }

        if let Some(log) = &now.log {
            let old = self.log.as_deref().unwrap_or_default();
            let same = old.iter().zip(log).take_while(|(was, is)| was == is).count();
            if same == log.len() && same < old.len() {
                changes.push(LogFactKind::LogEnd { index: same as u64 });
            }
            changes.extend(log[same..].iter().map(|&(last, content)| LogFactKind::Entry {
                last,
                kind: ImportedEntryKind::Data,
                content,
            }));
        }
        changes.extend(
            now.commit.filter(|_| now.commit != self.commit).map(|index| LogFactKind::Commit { index }),
        );
        changes
    }
}

/// Reads TLC's text output, in which a state is a list of `/\ variable = value`. A value may span lines.
#[derive(Default)]
pub(super) struct TlcOutputReader {
    states: TlaStateTracker,
    /// The current state's first line number, and its variables so far.
    state: Option<(u64, TlaVariables)>,
    variable: String,
    /// The size of the state so far, in bytes.
    bytes: usize,
}

impl LineBasedLogReader for TlcOutputReader {
    fn line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts) {
        // `State 2: <Next …>`, and with `-tool` only `2: <Next …>`. A behaviour that ends in stuttering or a loop has no new state there.
        let heading = line.strip_prefix("State ").unwrap_or(line).split_once(':');
        if let Some((_, action)) = heading.filter(|(count, _)| count.parse::<u64>().is_ok()) {
            self.end(draft);
            let is_new = !["Stuttering", "Back to state"].iter().any(|end| action.contains(end));
            (self.state, self.bytes) = (is_new.then(|| (number, TlaVariables::new())), 0);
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
                self.parse_buffered_variable(draft);
            }
            self.variable.push_str(line);
            self.variable.push('\n');
        }
    }

    fn end(&mut self, draft: &mut ImportedFileFacts) {
        self.parse_buffered_variable(draft);
        if let Some((at, state)) = self.state.take() {
            self.states.add_state(at, &state, draft);
        }
    }
}

impl TlcOutputReader {
    /// Parses the buffered text of one variable into the current state.
    fn parse_buffered_variable(&mut self, draft: &mut ImportedFileFacts) {
        let text = std::mem::take(&mut self.variable);
        let Some((at, state)) = self.state.as_mut().filter(|_| !text.is_empty()) else { return };
        let named = text.trim_start_matches("/\\").split_once('=');
        match named.and_then(|(name, value)| Some((name.trim(), TlaValue::of_text(value)?))) {
            Some((name, value)) => drop(state.insert(name.into(), value)),
            None => draft.report_damage(*at, say!("foreign-no-value")),
        }
    }
}

/// Reads a trace that is one JSON document: ITF, or TLC's list of numbered states.
pub(super) struct TlaJsonReader;

impl FormatReader for TlaJsonReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let Some(document) = super::parse_json_document(bytes, last, draft) else { return 0 };
        // The first versions of TLC that wrote JSON had no other fields around the counterexample.
        let found = document.get("counterexample").unwrap_or(&document);
        let all = document.get("states").or(found.get("state")).and_then(Json::as_array);
        let Some(all) = all else {
            draft.report_damage(1, say!("foreign-no-json"));
            return bytes.len();
        };

        let mut states = TlaStateTracker::default();
        for (number, state) in (1..).zip(all) {
            let state = state.get(1).unwrap_or(state);
            let variables =
                state.as_object().into_iter().flatten().filter(|(name, _)| !name.starts_with('#'));
            // Quint puts the names of modules before those of variables.
            let name = |name: &String| name.rsplit("::").next().unwrap_or(name).to_string();
            let state =
                variables.map(|(variable, value)| (name(variable), TlaValue::of_itf(value))).collect();
            states.add_state(number, &state, draft);
        }
        bytes.len()
    }
}
