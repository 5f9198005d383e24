//! Converts a Go solution's commands and RPCs into the simulator's types.

use super::kit_protocol::{GoKitLogEntry, GoKitMessage};
use crate::kv::{KvCommand, Op};
use crate::raft::{
    AppendOutcome, Configuration, DurableState, Entry, HeartbeatRound, Index, Message, MessageBody, Payload,
    ServerId, Term,
};
use crate::server_step_record::GuestMessage;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::sync::Arc;

/// Returns the operation for a command, which is a plain number as in MIT's tests.
pub fn command_op(number: u64) -> Op {
    Op::Submit { text: number.to_string() }
}

pub fn command_payload(number: Option<u64>) -> Payload {
    let encode = |number| KvCommand { client: 0, serial: 0, session: false, op: command_op(number) }.encode();
    number.map_or(Payload::Noop, |number| Payload::Command(encode(number)))
}

pub fn command_number(payload: &Payload) -> Option<u64> {
    let Payload::Command(bytes) = payload else { return None };
    KvCommand::decode(bytes)?.op.to_string().parse().ok()
}

pub fn empty_disk(servers: u8) -> DurableState {
    DurableState::new(Configuration::of_first(servers))
}

/// Maps negative numbers to 0, since some solutions write -1 where the paper has 0.
pub fn unsigned(number: i64) -> u64 {
    number.try_into().unwrap_or(0)
}

pub fn read_entry(entry: &GoKitLogEntry) -> Entry {
    let payload = command_payload(Some(entry.command).filter(|number| *number > 0));
    Entry { term: Term(unsigned(entry.term)), payload }
}

/// A message that a server has sent.
pub struct SentRpcMessage {
    pub mail: GuestMessage,
    /// The server that made the call and waits for its outcome.
    pub caller: ServerId,
    /// False once the caller has crashed.
    pub is_awaited: bool,
    /// The source location of the call.
    pub at: String,
    /// Whether the RPC may be a pre-vote, which is allowed to be unrecognised.
    pub is_flagged: bool,
}

impl SentRpcMessage {
    /// Decodes a request or reply. `own_term` is used if the message has no recognisable term.
    pub fn read(
        sent: GoKitMessage,
        from: ServerId,
        to: ServerId,
        own_term: Term,
        request: Option<&SentRpcMessage>,
    ) -> Self {
        let GoKitMessage { method, at, mut fields, flags, .. } = sent;
        let term = read_number(&fields, "term").map(Term);
        let is_vote = method.to_lowercase().contains("vote");
        let body = term.and_then(|_| match request {
            Some(request) => read_reply(&fields, &request.mail.message),
            None if is_vote && flags => None,
            None if is_vote => read_vote_request(&fields),
            None => read_append_request(&fields),
        });
        let kind = match body {
            Some(MessageBody::RequestVote { .. } | MessageBody::RequestVoteReply { .. }) => "RequestVote",
            Some(_) => "AppendEntries",
            None => &method,
        };
        fields.insert("type".into(), [kind, if request.is_some() { "Reply" } else { "" }].concat().into());
        let message =
            Message { from, to, term: term.unwrap_or(own_term), body: body.unwrap_or(MessageBody::UNKNOWN) };
        SentRpcMessage {
            mail: GuestMessage { message, json: Arc::new(fields.into()), earlier: None },
            caller: request.map_or(from, |request| request.caller),
            is_awaited: request.is_none_or(|request| request.is_awaited),
            at: request.map_or(at, |request| request.at.clone()),
            is_flagged: request.map_or(is_vote && flags, |request| request.is_flagged),
        }
    }
}

fn read_number(fields: &Map<String, Value>, name: &str) -> Option<u64> {
    fields.get(name)?.as_i64().map(unsigned)
}

/// Reads an entry's index and term. The term of the placeholder at index 0 counts as 0, whatever the solution
/// uses.
fn read_log_position(fields: &Map<String, Value>, index: &str, term: &str) -> Option<(Index, Term)> {
    let (index, term) = (read_number(fields, index)?, read_number(fields, term)?);
    Some((Index(index), Term(if index == 0 { 0 } else { term })))
}

fn read_vote_request(fields: &Map<String, Value>) -> Option<MessageBody> {
    let (last_index, last_term) = read_log_position(fields, "lastLogIndex", "lastLogTerm")?;
    Some(MessageBody::RequestVote { last_index, last_term, transfer: false })
}

fn read_append_request(fields: &Map<String, Value>) -> Option<MessageBody> {
    let (prev_index, prev_term) = read_log_position(fields, "prevLogIndex", "prevLogTerm")?;
    let entries =
        Vec::<GoKitLogEntry>::deserialize(fields.get("entries")?).ok()?.iter().map(read_entry).collect();
    let leader_commit = Index(read_number(fields, "leaderCommit")?);
    Some(MessageBody::AppendEntries {
        prev_index,
        prev_term,
        entries,
        leader_commit,
        round: HeartbeatRound(0),
    })
}

fn read_reply(fields: &Map<String, Value>, request: &Message) -> Option<MessageBody> {
    let (asked, flag) = (request.term, |name| fields.get(name)?.as_bool());
    match &request.body {
        MessageBody::RequestVote { .. } => {
            Some(MessageBody::RequestVoteReply { asked, granted: flag("voteGranted")? })
        }
        MessageBody::AppendEntries { prev_index, entries, .. } => {
            let outcome = match () {
                () if flag("success")? => AppendOutcome::Success,
                () if read_number(fields, "term")? > asked.0 => AppendOutcome::Stale,
                () => AppendOutcome::Mismatch { hint: None },
            };
            let (prev_index, count) = (*prev_index, entries.len() as u64);
            Some(MessageBody::AppendEntriesReply {
                asked,
                prev_index,
                count,
                outcome,
                round: HeartbeatRound(0),
            })
        }
        _ => None,
    }
}
