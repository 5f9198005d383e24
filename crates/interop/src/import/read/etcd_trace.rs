//! Reads the trace that etcd's raft writes for its TLA+ specification.
//!
//! One event a line, with the server's state after it: `state_trace.go` in etcd-io/raft, built with the tag `with_tla`; an example is
//! `tla/example.ndjson` there. All servers are in one file, in order.

use super::server_log_preprocessor::{ServerLogLine, ServerLogParser, split_json};
use crate::import::cluster_log::{ImportedMessage, ImportedRole, LogFactKind, ServerIndex};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::HashMap;
use wavetank_base::collections;

#[derive(Deserialize)]
struct EtcdTraceLine<'a> {
    /// Seconds since 1970.
    ts: Option<f64>,
    #[serde(borrow)]
    event: EtcdTraceEvent<'a>,
}

#[derive(Deserialize)]
struct EtcdTraceEvent<'a> {
    #[serde(borrow)]
    name: Cow<'a, str>,
    #[serde(borrow)]
    nid: Cow<'a, str>,
    #[serde(borrow)]
    state: EtcdTraceHardState<'a>,
    #[serde(borrow)]
    role: Cow<'a, str>,
    /// The index of the last entry.
    log: u64,
    #[serde(borrow, default)]
    conf: Vec<Vec<Cow<'a, str>>>,
    #[serde(borrow)]
    msg: Option<EtcdTraceMessage<'a>>,
}

#[derive(Deserialize)]
struct EtcdTraceHardState<'a> {
    term: u64,
    #[serde(borrow)]
    vote: Cow<'a, str>,
    commit: u64,
}

#[derive(Deserialize)]
struct EtcdTraceMessage<'a> {
    #[serde(borrow, rename = "type")]
    kind: Cow<'a, str>,
    term: u64,
    #[serde(borrow)]
    from: Cow<'a, str>,
    #[serde(borrow)]
    to: Cow<'a, str>,
    entries: u64,
    index: u64,
    #[serde(default, rename = "logTerm")]
    log_term: u64,
    #[serde(default)]
    commit: u64,
    reject: bool,
}

/// A server's state in its previous trace line, for detecting changes.
#[derive(Default)]
struct PreviousServerState {
    term: u64,
    role: Option<ImportedRole>,
    vote: Option<ServerIndex>,
    commit: Option<u64>,
    log: Option<u64>,
    voters: Vec<ServerIndex>,
}

#[derive(Default)]
pub(super) struct EtcdTraceReader {
    sequence: Option<FactSequenceId>,
    servers: HashMap<ServerIndex, PreviousServerState>,
}

impl ServerLogParser for EtcdTraceReader {
    fn is_own(line: &str) -> bool {
        line.contains("\"nid\"") && line.contains("\"event\"")
    }

    fn record(
        &mut self,
        ServerLogLine { text, line: number, .. }: ServerLogLine,
        draft: &mut ImportedFileFacts,
    ) {
        let parse =
            |(_, json)| EtcdTraceLine::deserialize(&mut serde_json::Deserializer::from_str(json)).ok();
        let Some(EtcdTraceLine { ts, event }) = split_json(text).and_then(parse) else {
            return draft.count_skipped(SkipReason::Details);
        };

        let strand = *self.sequence.get_or_insert_with(|| draft.add_sequence(None, None, 0));
        let server = draft.get_or_add_server(&event.nid);
        let before = self.servers.entry(server).or_default();
        let at_us = ts.map(|seconds| (seconds * 1e6) as i64);
        if event.name == "InitState" {
            *before = PreviousServerState::default();
            draft.add_fact(strand, server, number, at_us, LogFactKind::Started);
        }

        // Emit a received message before the state changes that it caused, and a sent message after them.
        let message = event.msg.as_ref().map(|message| convert_message(message, draft));
        let received = event.name.starts_with("Receive");
        if received && let Some(message) = message.clone() {
            draft.add_fact(strand, server, number, at_us, LogFactKind::Received { message });
        }
        for what in before.changes(&event, draft) {
            draft.add_fact(strand, server, number, at_us, what);
        }
        if !received && let Some(message) = message {
            draft.add_fact(strand, server, number, at_us, LogFactKind::Sent { message });
        }
    }
}

fn convert_message(message: &EtcdTraceMessage, draft: &mut ImportedFileFacts) -> Box<ImportedMessage> {
    Box::new(ImportedMessage {
        kind: message.kind.as_ref().into(),
        from: draft.get_or_add_server(&message.from),
        to: draft.get_or_add_server(&message.to),
        term: message.term,
        index: message.index,
        log_term: message.log_term,
        commit: message.commit,
        entries: message.entries,
        reject: message.reject,
    })
}

impl PreviousServerState {
    /// Returns a fact for each change since the server's previous line, and remembers the new state.
    fn changes(&mut self, event: &EtcdTraceEvent, draft: &mut ImportedFileFacts) -> Vec<LogFactKind> {
        let EtcdTraceEvent { state, log, .. } = event;
        let term = state.term;
        let role = match event.role.as_ref() {
            "StateLeader" => ImportedRole::Leader,
            "StateCandidate" => ImportedRole::Candidate,
            "StatePreCandidate" => ImportedRole::PreCandidate,
            _ => ImportedRole::Follower,
        };

        let mut changes = Vec::new();
        let is_new = term != self.term;
        if is_new {
            // A new term clears the vote.
            (self.term, self.vote) = (term, None);
            changes.push(LogFactKind::Term { term });
        }
        if self.role.replace(role) != Some(role) || is_new {
            changes.push(LogFactKind::Role { role, term });
        }

        let vote = (state.vote != "0").then(|| draft.get_or_add_server(&state.vote));
        if vote != self.vote
            && let Some(candidate) = vote
        {
            changes.push(LogFactKind::Vote { term, candidate, logs: None });
        }
        self.vote = vote.or(self.vote);

        if self.log.replace(*log) != Some(*log) {
            changes.push(LogFactKind::LogEnd { index: *log });
        }
        if self.commit.replace(state.commit) != Some(state.commit) {
            changes.push(LogFactKind::Commit { index: state.commit });
        }

        // In joint consensus there are two lists: the second is that of the configuration before.
        let mut voters: Vec<ServerIndex> =
            event.conf.iter().flatten().map(|id| draft.get_or_add_server(id)).collect();
        collections::sort(&mut voters);
        voters.dedup();
        if !voters.is_empty() && voters != self.voters {
            self.voters.clone_from(&voters);
            changes.push(LogFactKind::Voters { voters: voters.into() });
        }
        changes
    }
}
