//! The log of a NATS server with `debug: true`: its Raft groups, one for JetStream's metadata and one for each replicated stream and
//! consumer.
//!
//! The sentences are those of `server/raft.go` in nats-io/nats-server. Seen with 2.9.10 and 2.15.1.

use super::lines::{LineReader, parts};
use crate::import::account::{Role, Server, What};
use crate::import::clock::moment;
use crate::import::draft::{Draft, Left, StrandId};
use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Nats {
    groups: HashMap<String, Group>,
    /// The server's name, told before the ID that Raft has for it.
    name: Option<String>,
    node: Option<(String, String)>,
}

/// A Raft group as this server sees it.
struct Group {
    strand: StrandId,
    own: Server,
    /// The term in which the server last stood for election.
    term: u64,
    /// The last request for a vote from each candidate, by where the answer goes: term and candidate.
    asked: HashMap<String, (u64, Server)>,
}

impl LineReader for Nats {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        let text = |pattern| parts(line, pattern).map(|[_, text]: [&str; 2]| text.trim().to_string());
        self.name = text("{} [INF]   Name: {}").or(self.name.take());
        if let (Some(node), Some(name)) = (text("{} [INF]   Node: {}"), &self.name) {
            self.node = Some((node, name.clone()));
        }
        let Some([head, peer, group, said]) = parts(line, "{} RAFT [{} - {}] {}") else {
            return draft.left_out(Left::Lines);
        };
        // `[1234] 2026/12/18 18:48:03.496114 [DBG]`; the time can be turned off.
        let at_us = head.split_once("] ").and_then(|(_, time)| moment(time));
        if !self.groups.contains_key(group) {
            let own = draft.server(peer);
            let strand = draft.strand(Some(group.into()), Some(own), at_us.unwrap_or_default());
            self.groups.insert(group.into(), Group { strand, own, term: 0, asked: HashMap::new() });
        }
        if let Some((_, name)) = self.node.as_ref().filter(|(node, _)| node == peer) {
            let own = draft.server(peer);
            draft.label(own, name);
        }
        let Some(group) = self.groups.get_mut(group) else { return };
        if group.raft(said, number, at_us, draft).is_none() {
            draft.left_out(Left::Details);
        }
    }
}

/// The value of a field in Go's notation of a structure: `{term:3 lastTerm:2}`.
fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let fields = text.split(['{', ' ', '}']);
    fields.filter_map(|field| field.split_once(':')).find(|(key, _)| *key == name).map(|(_, value)| value)
}

impl Group {
    /// Tells what a sentence says; nothing if that is nothing that an account holds.
    fn raft(&mut self, said: &str, at: u64, at_us: Option<i64>, draft: &mut Draft) -> Option<()> {
        let own = self.own;
        let number = |name| field(said, name)?.parse::<u64>().ok();
        let (server, what) = if said.starts_with("Started (") {
            (own, What::Started)
        } else if said == "Switching to leader" {
            // A log that begins after the election does not say in which term it was.
            (self.term > 0).then_some(())?;
            (own, What::Role { role: Role::Leader, term: self.term })
        } else if said == "Switching to follower" {
            (own, What::Role { role: Role::Follower, term: self.term })
        } else if said.starts_with("Sending out voteRequest") {
            let term = number("term")?;
            self.term = self.term.max(term);
            draft.tell(self.strand, own, at, at_us, What::Role { role: Role::Candidate, term });
            draft.tell(self.strand, own, at, at_us, What::LogEnd { index: number("lastIndex")? });
            (own, What::Vote { term, candidate: own, logs: None })
        } else if said.starts_with("Received a voteRequest") {
            let (term, candidate) = (number("term")?, draft.server(field(said, "candidate")?));
            self.asked.insert(field(said, "reply")?.into(), (term, candidate));
            return Some(());
        } else if said.starts_with("Sending a voteResponse") {
            // The answer's own term is that of the voter before its vote in 2.9, so that of the request counts.
            let reply = said.rsplit('"').nth(1)?;
            let (term, candidate) = *self.asked.get(reply)?;
            match field(said, "granted")? {
                "true" => (own, What::Vote { term, candidate, logs: None }),
                // Who refuses may be in a later term already.
                _ => (own, What::Refused { term: number("term")?.max(term), candidate }),
            }
        } else if said.starts_with("Received a voteResponse") {
            // In 2.9 it can't be told which election an answer belongs to.
            if field(said, "empty").is_none() {
                draft.left_out(Left::Answers);
                return Some(());
            }
            let (term, voter) = (number("term")?, draft.server(field(said, "peer")?));
            match field(said, "granted")? {
                "true" => (voter, What::Vote { term, candidate: own, logs: None }),
                _ => (voter, What::Refused { term, candidate: own }),
            }
        } else if let Some([_, _, index]) = parts(said, "Installing snapshot of {} bytes [{}:{}]") {
            // It has applied everything up to there, so that is committed.
            (own, What::Commit { index: index.parse().ok()? })
        } else if let Some([term, _]) = parts(said, "AppendEntry did not match [{}:{}")
            .or_else(|| parts(said, "Stepping down from candidate, detected higher term: {} vs {}"))
        {
            // A server that joins after an election casts no vote. These lines show that it is at least in this term.
            (own, What::Term { term: term.parse().ok()? })
        } else {
            return None;
        };
        draft.tell(self.strand, server, at, at_us, what);
        Some(())
    }
}
