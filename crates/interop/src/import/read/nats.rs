//! Reads the log of a NATS server with `debug: true`. It has one Raft group for JetStream's metadata, and one
//! for each replicated stream and consumer.
//!
//! The messages come from `server/raft.go` in nats-io/nats-server. Tested with 2.9.10 and 2.15.1.

use super::line_splitter::match_pattern;
use super::server_log_preprocessor::{
    FactSequencesByServer, PendingServerNames, ServerLogLine, ServerLogParser,
};
use crate::import::cluster_log::{ImportedRole, LogFactKind, ServerIndex};
use crate::import::election_causes::{KnownElectionCause, find_higher_term};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use crate::import::timestamps;
use std::collections::HashMap;

/// The most requests for votes, and the most names, that are remembered.
const REMEMBERED_MAX: usize = 1024;

#[derive(Default)]
pub(super) struct NatsLogReader {
    sequences: FactSequencesByServer,
    groups: HashMap<FactSequenceId, NatsRaftGroup>,
    pending: PendingServerNames,
    /// The servers' names, by the IDs that Raft has for them.
    names: HashMap<String, String>,
}

/// A Raft group as one server sees it.
#[derive(Default)]
struct NatsRaftGroup {
    /// The term of the server's election, while it is a candidate.
    candidate_term: Option<u64>,
    /// The server's highest known term, and whether it was seen since the last start.
    reached: Option<(u64, bool)>,
    /// The term and candidate of each unanswered vote request, by its reply address.
    asked: HashMap<String, (u64, ServerIndex)>,
}

impl ServerLogParser for NatsLogReader {
    fn is_own(line: &str) -> bool {
        match_pattern::<3>(line, "{}RAFT [{} - {}] ").is_some()
            || ["[INF]   Name: ", "[INF]   Node: ", "[INF] Starting nats-server"]
                .iter()
                .any(|sign| line.contains(sign))
    }

    fn record(
        &mut self,
        ServerLogLine { text, line, is_open }: ServerLogLine,
        draft: &mut ImportedFileFacts,
    ) {
        let Some([head, peer, group, message]) = match_pattern(text, "{}RAFT [{} - {}] {}") else {
            self.name(text);
            return draft.count_skipped(SkipReason::Lines);
        };

        // The prefix looks like `[1234] 2026/12/18 18:48:03.496114 [DBG]`. Its time is optional.
        let at_us = timestamps::last_in_prefix(head);
        let own = draft.get_or_add_server(peer);
        let message = message.trim_end();
        if let Some(name) = self.names.get(peer) {
            draft.set_label(own, name);
        }

        let strand = self.sequences.sequence_for(own, Some(group), at_us, draft);
        let is_unbalanced = || message.matches('{').count() != message.matches('}').count();
        let is_cut = is_open && (is_unbalanced() || KnownElectionCause::from_log_message(message).is_some());
        let facts = if is_cut {
            None
        } else {
            self.groups.entry(strand).or_default().parse_message(own, message, draft)
        };
        match facts {
            Some(facts) => {
                facts.into_iter().for_each(|(server, what)| draft.add_fact(strand, server, line, at_us, what))
            }
            None => draft.count_skipped(SkipReason::Details),
        }
    }
}

impl NatsLogReader {
    fn name(&mut self, text: &str) {
        if let Some((prefix, name)) = text.split_once("[INF]   Name: ") {
            self.pending.remember(prefix, name.trim());
        } else if let Some((prefix, id)) = text.split_once("[INF]   Node: ")
            && let Some(name) = self.pending.claim(prefix).filter(|_| self.names.len() < REMEMBERED_MAX)
        {
            self.names.insert(id.trim().into(), name);
        }
    }
}

/// The value of a field in Go's notation of a structure: `{term:3 lastTerm:2}`.
fn go_struct_field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let fields = text.split(['{', ' ', '}']);
    fields.filter_map(|field| field.split_once(':')).find(|(key, _)| *key == name).map(|(_, value)| value)
}

impl NatsRaftGroup {
    /// Returns the facts in a log message, each with its server, or `None` if the message is irrelevant.
    fn parse_message(
        &mut self,
        own: ServerIndex,
        message: &str,
        draft: &mut ImportedFileFacts,
    ) -> Option<Vec<(ServerIndex, LogFactKind)>> {
        let number = |name| go_struct_field(message, name)?.parse::<u64>().ok();
        let fact = if message.starts_with("Started (") {
            (self.candidate_term, self.reached) = (None, self.reached.map(|(term, _)| (term, false)));
            (own, LogFactKind::Started)
        } else if message == "Switching to leader" {
            // A log that begins after the election does not say in which term it was.
            (own, LogFactKind::Role { role: ImportedRole::Leader, term: self.candidate_term.take()? })
        } else if message == "Switching to follower" {
            self.candidate_term = None;
            let (term, _) = self.reached.filter(|(_, is_current)| *is_current)?;
            (own, LogFactKind::Role { role: ImportedRole::Follower, term })
        } else if message.starts_with("Sending out voteRequest") {
            let term = number("term")?;
            let index = number("lastIndex")?;
            (self.candidate_term, self.reached) = (Some(term), Some((term, true)));
            let vote = LogFactKind::Vote { term, candidate: own, logs: None };
            let stands = [
                LogFactKind::Role { role: ImportedRole::Candidate, term },
                LogFactKind::LogEnd { index },
                vote,
            ];
            return Some(stands.map(|what| (own, what)).into());
        } else if message.starts_with("Received a voteRequest") {
            let term = number("term")?;
            let candidate = draft.get_or_add_server(go_struct_field(message, "candidate")?);
            if self.asked.len() == REMEMBERED_MAX {
                self.asked.clear();
            }
            self.asked.insert(go_struct_field(message, "reply")?.into(), (term, candidate));
            return Some(Vec::new());
        } else if message.starts_with("Sending a voteResponse") {
            // Use the request's term: in NATS 2.9 the response has the voter's term from before the vote.
            let (term, candidate) = self.asked.remove(message.strip_suffix('"')?.rsplit('"').next()?)?;
            match go_struct_field(message, "granted")? {
                "true" => (own, LogFactKind::Vote { term, candidate, logs: None }),
                // A server that refuses may already be in a later term.
                _ => (own, LogFactKind::Refused { term: number("term")?.max(term), candidate }),
            }
        } else if message.starts_with("Received a voteResponse") {
            // In NATS 2.9, a response does not show which election it belongs to.
            if go_struct_field(message, "empty").is_none() {
                draft.count_skipped(SkipReason::Answers);
                return Some(Vec::new());
            }
            let term = number("term")?;
            let voter = draft.get_or_add_server(go_struct_field(message, "peer")?);
            match go_struct_field(message, "granted")? {
                "true" => (voter, LogFactKind::Vote { term, candidate: own, logs: None }),
                _ => (voter, LogFactKind::Refused { term, candidate: own }),
            }
        } else if KnownElectionCause::from_log_message(message).is_some() {
            let higher = find_higher_term(message).and_then(|term| term.parse().ok());
            self.reached = higher.map(|term| (term, true)).or(self.reached);
            (own, LogFactKind::Remark { text: message.into() })
        } else if let Some([_, _, index]) = match_pattern(message, "Installing snapshot of {} bytes [{}:{}]")
        {
            // A snapshot covers only applied entries, so they are committed.
            (own, LogFactKind::Commit { index: index.parse().ok()? })
        } else {
            // A server that joins after an election casts no vote. These lines show that it is at least in this term.
            let [term, _] = match_pattern(message, "AppendEntry did not match [{}:{}").or_else(|| {
                match_pattern(message, "Stepping down from candidate, detected higher term: {} vs {}")
            })?;
            let term =
                term.parse().ok().filter(|term| self.reached.is_none_or(|(known, _)| *term >= known))?;
            self.reached = Some((term, true));
            (own, LogFactKind::Term { term })
        };
        Some(vec![fact])
    }
}
