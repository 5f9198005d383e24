//! Reads the trace that etcd's raft writes for its TLA+ specification.
//!
//! One event a line, with the server's state after it: `state_trace.go` in etcd-io/raft, built with the tag `with_tla`; an example is
//! `tla/example.ndjson` there. All servers are in one file, in order.

use super::server_log::{LogReader, Record, split_json};
use crate::collections;
use crate::import::account::{Message, Role, Server, What};
use crate::import::draft::{Draft, Left, StrandId};
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::HashMap;

#[derive(Deserialize)]
struct Line<'a> {
    /// Seconds since 1970.
    ts: Option<f64>,
    #[serde(borrow)]
    event: Event<'a>,
}

#[derive(Deserialize)]
struct Event<'a> {
    #[serde(borrow)]
    name: Cow<'a, str>,
    #[serde(borrow)]
    nid: Cow<'a, str>,
    #[serde(borrow)]
    state: State<'a>,
    #[serde(borrow)]
    role: Cow<'a, str>,
    /// The index of the last entry.
    log: u64,
    #[serde(borrow, default)]
    conf: Vec<Vec<Cow<'a, str>>>,
    #[serde(borrow)]
    msg: Option<Told<'a>>,
}

#[derive(Deserialize)]
struct State<'a> {
    term: u64,
    #[serde(borrow)]
    vote: Cow<'a, str>,
    commit: u64,
}

#[derive(Deserialize)]
struct Told<'a> {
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
struct Before {
    term: u64,
    role: Option<Role>,
    vote: Option<Server>,
    commit: Option<u64>,
    log: Option<u64>,
    voters: Vec<Server>,
}

#[derive(Default)]
pub(super) struct EtcdTrace {
    strand: Option<StrandId>,
    servers: HashMap<Server, Before>,
}

impl LogReader for EtcdTrace {
    fn is_own(line: &str) -> bool {
        line.contains("\"nid\"") && line.contains("\"event\"")
    }

    fn record(&mut self, Record { text, line: number, .. }: Record, draft: &mut Draft) {
        let parse = |(_, json)| Line::deserialize(&mut serde_json::Deserializer::from_str(json)).ok();
        let Some(Line { ts, event }) = split_json(text).and_then(parse) else {
            return draft.left_out(Left::Lines);
        };

        let strand = *self.strand.get_or_insert_with(|| draft.strand(None, None, 0));
        let server = draft.server(&event.nid);
        let before = self.servers.entry(server).or_default();
        let at_us = ts.map(|seconds| (seconds * 1e6) as i64);
        if event.name == "InitState" {
            *before = Before::default();
            draft.tell(strand, server, number, at_us, What::Started);
        }

        // Emit a received message before the state changes that it caused, and a sent message after them.
        let message = event.msg.as_ref().map(|message| told(message, draft));
        let received = event.name.starts_with("Receive");
        if received && let Some(message) = message.clone() {
            draft.tell(strand, server, number, at_us, What::Received { message });
        }
        for what in before.changes(&event, draft) {
            draft.tell(strand, server, number, at_us, what);
        }
        if !received && let Some(message) = message {
            draft.tell(strand, server, number, at_us, What::Sent { message });
        }
    }
}

fn told(message: &Told, draft: &mut Draft) -> Box<Message> {
    Box::new(Message {
        kind: message.kind.as_ref().into(),
        from: draft.server(&message.from),
        to: draft.server(&message.to),
        term: message.term,
        index: message.index,
        log_term: message.log_term,
        commit: message.commit,
        entries: message.entries,
        reject: message.reject,
    })
}

impl Before {
    /// Returns a fact for each change since the server's previous line, and remembers the new state.
    fn changes(&mut self, event: &Event, draft: &mut Draft) -> Vec<What> {
        let Event { state, log, .. } = event;
        let term = state.term;
        let role = match event.role.as_ref() {
            "StateLeader" => Role::Leader,
            "StateCandidate" => Role::Candidate,
            "StatePreCandidate" => Role::PreCandidate,
            _ => Role::Follower,
        };

        let mut changes = Vec::new();
        let is_new = term != self.term;
        if is_new {
            // A new term clears the vote.
            (self.term, self.vote) = (term, None);
            changes.push(What::Term { term });
        }
        if self.role.replace(role) != Some(role) || is_new {
            changes.push(What::Role { role, term });
        }

        let vote = (state.vote != "0").then(|| draft.server(&state.vote));
        if vote != self.vote
            && let Some(candidate) = vote
        {
            changes.push(What::Vote { term, candidate, logs: None });
        }
        self.vote = vote.or(self.vote);

        if self.log.replace(*log) != Some(*log) {
            changes.push(What::LogEnd { index: *log });
        }
        if self.commit.replace(state.commit) != Some(state.commit) {
            changes.push(What::Commit { index: state.commit });
        }

        // In joint consensus there are two lists: the second is that of the configuration before.
        let mut voters: Vec<Server> = event.conf.iter().flatten().map(|id| draft.server(id)).collect();
        collections::sort(&mut voters);
        voters.dedup();
        if !voters.is_empty() && voters != self.voters {
            self.voters.clone_from(&voters);
            changes.push(What::Voters { voters: voters.into() });
        }
        changes
    }
}
