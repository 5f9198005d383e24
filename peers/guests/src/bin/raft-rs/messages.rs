//! Translates between the messages of raft-rs and those of Figure 2.

use guests::Result;
use guests::protocol::{
    AppendReply, AppendRequest, Body, ClientCommandOrNoop, Effect, Entry, Message, ServerId, VoteReply,
    VoteRequest,
};
use raft::Raft;
use raft::eraftpb::{self, MessageType};
use raft::storage::MemStorage;
use serde::{Deserialize, Serialize};

#[derive(Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct RaftRsMessageFields {
    /// Marks an empty `AppendEntries` that stands for a `MsgHeartbeat`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    heartbeat: bool,
    /// In vote requests and refusals: the sender's last committed entry. The receiver may commit it too.
    #[serde(skip_serializing_if = "Option::is_none")]
    committed: Option<IndexAndTermJson>,
    /// In a refusal of entries: the follower's last entry that may still match.
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<IndexAndTermJson>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct IndexAndTermJson {
    index: u64,
    term: u64,
}

pub fn export_entries(entries: &[eraftpb::Entry]) -> Vec<Entry> {
    entries
        .iter()
        .map(|entry| Entry { term: entry.term, command: ClientCommandOrNoop::from_bytes(&entry.data) })
        .collect()
}

pub fn import_entries(first_index: u64, entries: &[Entry]) -> Vec<eraftpb::Entry> {
    let import = |(entry, index): (&Entry, u64)| eraftpb::Entry {
        term: entry.term,
        index,
        data: entry.command.to_bytes().into(),
        ..Default::default()
    };
    entries.iter().zip(first_index..).map(import).collect()
}

pub fn export(message: &eraftpb::Message, raft: &Raft<MemStorage>) -> Result<Effect<RaftRsMessageFields>> {
    let &eraftpb::Message { term, index, log_term, commit, commit_term, reject, .. } = message;
    let vote_request = VoteRequest { term, last_log_index: index, last_log_term: log_term };
    let vote_reply = VoteReply { term, vote_granted: !reject };
    let append_request = |prev_log_index, prev_log_term| {
        let entries = export_entries(&message.entries);
        Body::AppendEntries(AppendRequest {
            term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: commit,
        })
    };
    let append_reply =
        |success, match_index| Body::AppendEntriesReply(AppendReply { term, success, match_index });
    let body = match message.msg_type {
        MessageType::MsgRequestPreVote => Body::PreVote(vote_request),
        MessageType::MsgRequestPreVoteResponse => Body::PreVoteReply(vote_reply),
        MessageType::MsgRequestVote => Body::RequestVote(vote_request),
        MessageType::MsgRequestVoteResponse => Body::RequestVoteReply(vote_reply),
        MessageType::MsgAppend => append_request(index, log_term),
        // A heartbeat's commit index is at most the follower's matchIndex, so the follower has that entry.
        MessageType::MsgHeartbeat => append_request(commit, raft.raft_log.term(commit)?),
        MessageType::MsgAppendResponse => append_reply(!reject, (!reject).then_some(index)),
        MessageType::MsgHeartbeatResponse => append_reply(true, None),
        other => return Err(format!("raft-rs sent an unexpected {other:?}").into()),
    };
    let extra = RaftRsMessageFields {
        heartbeat: message.msg_type == MessageType::MsgHeartbeat,
        committed: (commit_term > 0).then_some(IndexAndTermJson { index: commit, term: commit_term }),
        hint: (reject && message.msg_type == MessageType::MsgAppendResponse)
            .then_some(IndexAndTermJson { index: message.reject_hint, term: log_term }),
    };
    Ok(Effect::message(ServerId(message.to), body, extra))
}

/// raft-rs answers a stale leader, if at all, with a bare term and without `reject`. That is a refusal.
pub fn mark_refusal(effect: &mut Effect<RaftRsMessageFields>) {
    if let Effect::Reply { reply: Message { body: Body::AppendEntriesReply(reply), .. } } = effect {
        reply.success = false;
        reply.match_index = None;
    }
}

/// Returns `None` for a message that raft-rs has no form for.
pub fn import(message: &Message<RaftRsMessageFields>, current_term: u64) -> Option<eraftpb::Message> {
    let request = message.request.as_deref();
    let mut imported = match (&message.body, request.map(|request| &request.body)) {
        (Body::PreVote(vote), _) => vote_request(MessageType::MsgRequestPreVote, vote),
        (Body::PreVoteReply(reply), _) => vote_reply(MessageType::MsgRequestPreVoteResponse, reply),
        (Body::RequestVote(vote), _) => vote_request(MessageType::MsgRequestVote, vote),
        // raft-rs never answers a stale candidate, and would count this as a refusal in the current election.
        (Body::RequestVoteReply(reply), Some(Body::RequestVote(vote)))
            if vote.term < reply.term && reply.term == current_term =>
        {
            return None;
        }
        (Body::RequestVoteReply(reply), _) => vote_reply(MessageType::MsgRequestVoteResponse, reply),
        (Body::AppendEntries(append), _) => append_request(append, message.extra.heartbeat),
        (Body::AppendEntriesReply(reply), Some(Body::AppendEntries(append))) => {
            append_reply(reply, message.extra.hint, append, request?.extra.heartbeat)
        }
        _ => return None,
    };
    if let Some(committed) = message.extra.committed {
        imported.commit = committed.index;
        imported.commit_term = committed.term;
    }
    Some(imported)
}

fn new_message(msg_type: MessageType, term: u64) -> eraftpb::Message {
    eraftpb::Message { msg_type, term, ..Default::default() }
}

fn vote_request(msg_type: MessageType, request: &VoteRequest) -> eraftpb::Message {
    let message = new_message(msg_type, request.term);
    eraftpb::Message { index: request.last_log_index, log_term: request.last_log_term, ..message }
}

fn vote_reply(msg_type: MessageType, reply: &VoteReply) -> eraftpb::Message {
    eraftpb::Message { reject: !reply.vote_granted, ..new_message(msg_type, reply.term) }
}

fn append_request(request: &AppendRequest, heartbeat: bool) -> eraftpb::Message {
    let commit = request.leader_commit;
    if heartbeat {
        return eraftpb::Message { commit, ..new_message(MessageType::MsgHeartbeat, request.term) };
    }
    eraftpb::Message {
        index: request.prev_log_index,
        log_term: request.prev_log_term,
        entries: import_entries(request.prev_log_index + 1, &request.entries).into(),
        commit,
        ..new_message(MessageType::MsgAppend, request.term)
    }
}

fn append_reply(
    reply: &AppendReply,
    hint: Option<IndexAndTermJson>,
    request: &AppendRequest,
    heartbeat: bool,
) -> eraftpb::Message {
    let bare = new_message(MessageType::MsgAppendResponse, reply.term);
    if request.term < reply.term {
        return bare;
    }
    if heartbeat {
        return new_message(MessageType::MsgHeartbeatResponse, reply.term);
    }
    if reply.success {
        return eraftpb::Message { index: reply.matched(request), ..bare };
    }
    // Without a hint, the leader goes back by one entry. Term 0 says that the hint has no term.
    let index = request.prev_log_index;
    let hint = hint.unwrap_or(IndexAndTermJson { index: index.saturating_sub(1), term: 0 });
    eraftpb::Message { reject: true, index, reject_hint: hint.index, log_term: hint.term, ..bare }
}
