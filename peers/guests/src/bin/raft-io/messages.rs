//! Translates between the messages of raft-io and those of Figure 2.

use guests::Result;
use guests::protocol::{
    AppendReply, AppendRequest, Body, ClientCommandOrNoop, Effect, Entry, Message, ServerId, VoteReply,
    VoteRequest,
};
use raft_io::{
    AppendEntries, AppendEntriesReply, EntryKind, LogEntry, Message as Native, PreVote, PreVoteReply,
    RequestVote, RequestVoteReply,
};
use serde::{Deserialize, Serialize};

#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RaftIoMessageFields {
    /// In a granted PreVote: the voter's own term, which raft-io sends in place of the request's.
    #[serde(skip_serializing_if = "Option::is_none")]
    voter_term: Option<u64>,
    /// In a refusal of entries: where the leader should go on.
    #[serde(skip_serializing_if = "Option::is_none")]
    conflict: Option<LogConflictHint>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct LogConflictHint {
    index: u64,
    term: u64,
}

/// raft-io's no-op is a configuration entry that repeats the voters.
pub fn export_entries(entries: &[LogEntry]) -> Vec<Entry> {
    let command = |entry: &LogEntry| match entry.kind {
        EntryKind::Normal => ClientCommandOrNoop::from_bytes(&entry.command),
        EntryKind::Config => ClientCommandOrNoop(None),
    };
    entries.iter().map(|entry| Entry { term: entry.term, command: command(entry) }).collect()
}

pub fn import_entries(first_index: u64, entries: &[Entry], voters: &[u64]) -> Vec<LogEntry> {
    let import = |(entry, index): (&Entry, u64)| match entry.command.0 {
        Some(_) => LogEntry::new(entry.term, index, entry.command.to_bytes()),
        None => LogEntry::config(entry.term, index, voters),
    };
    entries.iter().zip(first_index..).map(import).collect()
}

/// `request` is the message that the server is handling, if any.
pub fn export(to: ServerId, message: Native, request: Option<&Body>) -> Result<Effect<RaftIoMessageFields>> {
    let mut extra = RaftIoMessageFields::default();
    let body = match (message, request) {
        (Native::PreVote(PreVote { term, last_log_index, last_log_term, .. }), _) => {
            Body::PreVote(VoteRequest { term, last_log_index, last_log_term })
        }
        (Native::PreVoteReply(reply), Some(Body::PreVote(request))) if reply.vote_granted => {
            extra.voter_term = Some(reply.term);
            Body::PreVoteReply(VoteReply { term: request.term, vote_granted: true })
        }
        (Native::PreVoteReply(PreVoteReply { term, vote_granted, .. }), _) => {
            Body::PreVoteReply(VoteReply { term, vote_granted })
        }
        (Native::RequestVote(RequestVote { term, last_log_index, last_log_term, .. }), _) => {
            Body::RequestVote(VoteRequest { term, last_log_index, last_log_term })
        }
        (Native::RequestVoteReply(RequestVoteReply { term, vote_granted, .. }), _) => {
            Body::RequestVoteReply(VoteReply { term, vote_granted })
        }
        (Native::AppendEntries(append), _) => Body::AppendEntries(export_append(&append)),
        (Native::AppendEntriesReply(reply), _) => {
            let AppendEntriesReply { term, success, match_index, conflict_index, conflict_term, .. } = reply;
            extra.conflict =
                (!success).then_some(LogConflictHint { index: conflict_index, term: conflict_term });
            Body::AppendEntriesReply(AppendReply {
                term,
                success,
                match_index: success.then_some(match_index),
            })
        }
        (other, _) => return Err(format!("raft-io sent an unexpected {other:?}").into()),
    };
    Ok(Effect::message(to, body, extra))
}

fn export_append(append: &AppendEntries) -> AppendRequest {
    let &AppendEntries { term, prev_log_index, prev_log_term, leader_commit, .. } = append;
    AppendRequest {
        term,
        prev_log_index,
        prev_log_term,
        entries: export_entries(&append.entries),
        leader_commit,
    }
}

/// Returns `None` for a message that raft-io has no form for.
pub fn import(from: u64, message: &Message<RaftIoMessageFields>, voters: &[u64]) -> Option<Native> {
    Some(match (&message.body, message.request.as_ref().map(|request| &request.body)) {
        (&Body::PreVote(VoteRequest { term, last_log_index, last_log_term }), _) => {
            Native::PreVote(PreVote { term, candidate: from, last_log_index, last_log_term })
        }
        (&Body::PreVoteReply(VoteReply { term, vote_granted }), _) => {
            // Other servers don't tell their term in a grant. The term that the asker had is harmless.
            let term = message.extra.voter_term.unwrap_or(term.saturating_sub(u64::from(vote_granted)));
            Native::PreVoteReply(PreVoteReply { term, vote_granted, from })
        }
        (&Body::RequestVote(VoteRequest { term, last_log_index, last_log_term }), _) => {
            Native::RequestVote(RequestVote {
                term,
                candidate: from,
                last_log_index,
                last_log_term,
                force: false,
            })
        }
        (&Body::RequestVoteReply(VoteReply { term, vote_granted }), _) => {
            Native::RequestVoteReply(RequestVoteReply { term, vote_granted, from })
        }
        (Body::AppendEntries(request), _) => Native::AppendEntries(import_append(from, request, voters)),
        (Body::AppendEntriesReply(reply), Some(Body::AppendEntries(request))) => {
            Native::AppendEntriesReply(import_append_reply(from, reply, message.extra.conflict, request))
        }
        _ => return None,
    })
}

fn import_append(leader: u64, request: &AppendRequest, voters: &[u64]) -> AppendEntries {
    let &AppendRequest { term, prev_log_index, prev_log_term, leader_commit, .. } = request;
    let entries = import_entries(prev_log_index + 1, &request.entries, voters);
    AppendEntries { term, leader, prev_log_index, prev_log_term, entries, leader_commit }
}

fn import_append_reply(
    from: u64,
    reply: &AppendReply,
    conflict: Option<LogConflictHint>,
    request: &AppendRequest,
) -> AppendEntriesReply {
    // Without a hint, the leader goes back by one entry. Term 0 says that the hint has no term.
    let conflict = conflict.unwrap_or(LogConflictHint { index: request.prev_log_index, term: 0 });
    AppendEntriesReply {
        term: reply.term,
        success: reply.success,
        from,
        match_index: if reply.success { reply.matched(request) } else { 0 },
        conflict_index: conflict.index,
        conflict_term: conflict.term,
    }
}
