//! Converts a Go solution's RPCs into the simulator's messages.

use super::command_conversion::{read_entry, unsigned};
use super::kit_protocol::{GoKitLogEntry, GoKitMessage, GoOwnField, GoSnapshotBytes, PaperRpcKind};
use crate::protocol::server_step_record::GuestMessage;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::sync::Arc;
use wavetank_raft::{
    AppendOutcome, HeartbeatRound, Index, Message, MessageBody, ServerId, SnapshotOutcome, Term,
};
use wavetank_sim::guest_values::create_install_snapshot;

type PaperFields = Map<String, Value>;
/// An error is the paper's name of a field that was not found.
type FieldResult<T> = Result<T, &'static str>;

/// A message that a server has sent.
#[derive(Clone)]
pub struct SentRpcMessage {
    /// The Go process's number for it.
    pub id: u64,
    pub mail: GuestMessage,
    /// The server that made the call and waits for its outcome.
    pub caller: ServerId,
    /// The term of the call's request.
    pub asked: Term,
    /// False once the caller has crashed.
    pub is_awaited: bool,
    /// Whether the RPC may be a pre-vote, which is allowed to be unrecognised.
    is_flagged: bool,
    /// The paper's field that was not found in it.
    pub missing: Option<&'static str>,
    pub source: Arc<RpcAsWritten>,
}

/// A message in the student's terms.
pub struct RpcAsWritten {
    pub method: String,
    pub kind: PaperRpcKind,
    /// The source location of the call.
    pub at: String,
    pub type_name: String,
    pub fields: Vec<GoOwnField>,
    pub snapshot: Option<GoSnapshotBytes>,
    /// The request, if this is a reply.
    pub request: Option<Arc<RpcAsWritten>>,
}

impl SentRpcMessage {
    /// Decodes a request or reply. `own_term` is used if the message has no recognisable term.
    pub fn read(
        sent: GoKitMessage,
        from: ServerId,
        to: ServerId,
        own_term: Term,
        request: Option<&SentRpcMessage>,
    ) -> SentRpcMessage {
        let GoKitMessage { id, method, kind, at, mut fields, flags, snapshot, type_name, own, .. } = sent;
        let is_flagged = request.map_or(flags, |request| request.is_flagged);
        let term = read_number(&fields, "term").map(Term);
        let body = match request {
            _ if is_flagged => Ok(MessageBody::Other),
            Some(request) => term.and_then(|term| read_reply(&fields, term, &request.mail.message)),
            None => term.and_then(|_| read_request(&fields, kind)),
        };

        let name =
            if body.as_ref().is_ok_and(|_| !is_flagged) { format!("{kind:?}") } else { method.clone() };
        fields.insert("type".into(), (name + if request.is_some() { "Reply" } else { "" }).into());
        let missing = body.as_ref().err().copied();
        let body = body.unwrap_or(MessageBody::Other);
        let message = Message { from, to, term: term.unwrap_or(own_term), body };
        SentRpcMessage {
            id,
            asked: request.map_or(message.term, |request| request.asked),
            mail: GuestMessage { message, json: Arc::new(fields.into()), earlier: None },
            caller: request.map_or(from, |request| request.caller),
            is_awaited: request.is_none_or(|request| request.is_awaited),
            is_flagged,
            missing,
            source: Arc::new(RpcAsWritten {
                method,
                kind,
                at,
                type_name,
                fields: own,
                snapshot,
                request: request.map(|request| Arc::clone(&request.source)),
            }),
        }
    }

    pub fn is_reply(&self) -> bool {
        self.source.request.is_some()
    }

    /// Whether this is a plain request or reply of the given kind, and no pre-vote.
    pub fn is(&self, kind: PaperRpcKind) -> bool {
        self.source.kind == kind && !self.is_flagged
    }

    /// Returns the server that the sender votes for by this message, even if its other fields can't be read. A
    /// candidate votes for itself by asking for votes.
    pub fn vote(&self) -> Option<ServerId> {
        let is_vote = !self.is_reply() || self.mail.json["voteGranted"] == true;
        (self.is(PaperRpcKind::RequestVote) && is_vote).then_some(self.caller)
    }

    pub fn count_entries(&self) -> u64 {
        self.mail.json["entries"].as_array().map_or(0, |entries| entries.len() as u64)
    }

    /// Returns the entries of a request, with any placeholder.
    pub fn list_entries(&self) -> Vec<GoKitLogEntry> {
        Vec::deserialize(&self.mail.json["entries"]).unwrap_or_default()
    }
}

fn read_number(fields: &PaperFields, name: &'static str) -> FieldResult<u64> {
    fields.get(name).and_then(Value::as_i64).map(unsigned).ok_or(name)
}

fn read_flag(fields: &PaperFields, name: &'static str) -> FieldResult<bool> {
    fields.get(name).and_then(Value::as_bool).ok_or(name)
}

/// Reads an entry's index and term. The term of the placeholder at index 0 counts as 0, whatever the solution
/// uses.
fn read_log_position(
    fields: &PaperFields,
    index: &'static str,
    term: &'static str,
) -> FieldResult<(Index, Term)> {
    let index = read_number(fields, index)?;
    let term = read_number(fields, term)?;
    Ok((Index(index), Term(if index == 0 { 0 } else { term })))
}

fn read_request(fields: &PaperFields, kind: PaperRpcKind) -> FieldResult<MessageBody> {
    match kind {
        PaperRpcKind::RequestVote => {
            let (last_index, last_term) = read_log_position(fields, "lastLogIndex", "lastLogTerm")?;
            Ok(MessageBody::RequestVote { last_index, last_term, transfer: false })
        }
        PaperRpcKind::AppendEntries => read_append_request(fields),
        PaperRpcKind::InstallSnapshot => {
            let (last_index, last_term) = read_log_position(fields, "lastIncludedIndex", "lastIncludedTerm")?;
            Ok(create_install_snapshot(last_index, last_term))
        }
    }
}

fn read_append_request(fields: &PaperFields) -> FieldResult<MessageBody> {
    let entries = fields.get("entries").and_then(|entries| Vec::<GoKitLogEntry>::deserialize(entries).ok());
    let entries = entries.ok_or("entries")?;
    let (prev_index, prev_term) = read_log_position(fields, "prevLogIndex", "prevLogTerm")?;

    // After index -1 comes the placeholder at index 0, which every log has.
    let sends_placeholder = fields["prevLogIndex"] == -1 && entries.first().is_some_and(|it| it.command == 0);
    Ok(MessageBody::AppendEntries {
        prev_index,
        prev_term,
        entries: entries.iter().skip(sends_placeholder.into()).map(read_entry).collect(),
        leader_commit: Index(read_number(fields, "leaderCommit")?),
        round: HeartbeatRound(0),
    })
}

fn read_reply(fields: &PaperFields, term: Term, request: &Message) -> FieldResult<MessageBody> {
    let asked = request.term;
    let round = HeartbeatRound(0);
    Ok(match &request.body {
        MessageBody::RequestVote { .. } => {
            MessageBody::RequestVoteReply { asked, granted: read_flag(fields, "voteGranted")? }
        }
        MessageBody::AppendEntries { prev_index, entries, .. } => {
            let outcome = if read_flag(fields, "success")? {
                AppendOutcome::Success
            } else if term > asked {
                AppendOutcome::Stale
            } else {
                AppendOutcome::Mismatch { hint: None }
            };
            let count = entries.len() as u64;
            MessageBody::AppendEntriesReply { asked, prev_index: *prev_index, count, outcome, round }
        }
        &MessageBody::InstallSnapshot { last_index, .. } => {
            let outcome = if term > asked { SnapshotOutcome::Stale } else { SnapshotOutcome::Installed };
            MessageBody::InstallSnapshotReply { asked, last_index, offset: 0, outcome, round }
        }
        _ => MessageBody::Other,
    })
}
