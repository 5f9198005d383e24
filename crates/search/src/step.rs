//! The steps of which a run found by the search consists, and their descriptions.

use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, Message, MessageBody, ServerId};

/// How much happens in one step of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SearchStepGranularity {
    /// A request and its reply are one step. A message stays in flight only if a step holds it back.
    #[default]
    Gesture,
    /// Every message leaves in one step and arrives in another, in any order.
    Message,
}

/// An RPC to send: its sender, its receiver, and whether it is an empty heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RpcToSend {
    /// The sender: a candidate or a leader.
    pub from: ServerId,
    /// The receiver: a voter or a follower.
    pub to: ServerId,
    /// Whether a leader sends an empty AppendEntries although the follower lacks entries. Otherwise it sends
    /// all entries from nextIndex.
    pub heartbeat: bool,
}

impl RpcToSend {
    /// Returns the sender's usual RPC: RequestVote, or AppendEntries with all entries from nextIndex.
    #[must_use]
    pub fn all(from: ServerId, to: ServerId) -> RpcToSend {
        RpcToSend { from, to, heartbeat: false }
    }

    /// Returns an AppendEntries without entries, even if the follower lacks some.
    #[must_use]
    pub fn heartbeat(from: ServerId, to: ServerId) -> RpcToSend {
        RpcToSend { from, to, heartbeat: true }
    }
}

/// One transition of the searched model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SearchStep {
    /// The election timer of a follower or candidate fires.
    Timeout(ServerId),
    /// A candidate asks a voter, or a leader sends to a follower; the reply comes back at once.
    Rpc(RpcToSend),
    /// A leader accepts a client command. The number counts the leaders of that term from 0, so that two
    /// leaders of one term get different commands.
    Request(ServerId, u8),
    /// A server crashes, unless it is down already, and restarts from its disk.
    Restart(ServerId),
    /// A request is sent and held in flight.
    HoldRequest(RpcToSend),
    /// A request arrives, and its reply is held in flight.
    HoldReply(RpcToSend),
    /// A held message arrives. If it is a request, its reply arrives too.
    Release(Message),
    /// A leader's nextIndex for a follower is overwritten with a value from 1 to one past the end of its log.
    Mislead(ServerId, ServerId, Index),
    /// A leader's heartbeat timer fires.
    Beat(ServerId),
    /// A leader sends an empty heartbeat although the follower lacks entries. Only with [`SearchStepGranularity::Message`].
    Send(RpcToSend),
    /// A message arrives. With [`SearchStepGranularity::Gesture`], it is an AppendEntries with only some of the missing
    /// entries, which the leader sends in the same step. Its reply is lost.
    Deliver(Message),
    /// A message is lost.
    Drop(Message),
}

impl SearchStep {
    /// Describes the step in a clause without a full stop.
    #[must_use]
    pub fn describe(&self) -> LocalizedText {
        match self {
            SearchStep::Timeout(server) => say!("goal-step-timeout", server = *server),
            SearchStep::Rpc(RpcToSend { from, to, heartbeat }) => {
                say!("goal-step-rpc", from = *from, to = *to, heartbeat = *heartbeat)
            }
            SearchStep::Request(server, _) => say!("goal-step-command", server = *server),
            SearchStep::Restart(server) => say!("goal-step-restart", server = *server),
            SearchStep::HoldRequest(RpcToSend { from, to, heartbeat }) => {
                say!("goal-step-hold-request", from = *from, to = *to, heartbeat = *heartbeat)
            }
            SearchStep::HoldReply(RpcToSend { from, to, heartbeat }) => {
                say!("goal-step-hold-reply", from = *from, to = *to, heartbeat = *heartbeat)
            }
            SearchStep::Release(message) => {
                say!(
                    "goal-step-release",
                    message = describe_message(message),
                    answered = message.is_request()
                )
            }
            SearchStep::Mislead(leader, follower, next) => {
                say!("goal-step-mislead", leader = *leader, follower = *follower, next = *next)
            }
            SearchStep::Beat(server) => say!("goal-step-beat", server = *server),
            SearchStep::Send(RpcToSend { from, to, heartbeat }) => {
                say!("goal-step-send", from = *from, to = *to, heartbeat = *heartbeat)
            }
            SearchStep::Deliver(message) => say!("goal-step-deliver", message = describe_message(message)),
            SearchStep::Drop(message) => say!("goal-step-drop", message = describe_message(message)),
        }
    }
}

impl fmt::Display for SearchStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.describe().fmt(f)
    }
}

/// Describes a message in a few words.
fn describe_message(message: &Message) -> LocalizedText {
    let Message { from, to, term, body } = message;
    let kind = match body {
        MessageBody::RequestVote { .. } => "requestVote",
        MessageBody::RequestVoteReply { granted: true, .. } => "granted",
        MessageBody::RequestVoteReply { granted: false, .. } => "refused",
        MessageBody::PreVote { .. } => "preVote",
        MessageBody::PreVoteReply { .. } => "preVoteReply",
        MessageBody::AppendEntries { entries, .. } if entries.is_empty() => "heartbeat",
        MessageBody::AppendEntries { prev_index, entries, .. } => {
            let first = prev_index.next();
            let last = prev_index.0 + entries.len() as u64;
            let entries = say!("sheet-range", first, last, several = entries.len() > 1);
            return say!("goal-message-entries", from = *from, to = *to, term = *term, entries);
        }
        MessageBody::AppendEntriesReply { .. } => "appendEntriesReply",
        MessageBody::InstallSnapshot { .. } => "installSnapshot",
        MessageBody::InstallSnapshotReply { .. } => "installSnapshotReply",
        MessageBody::TimeoutNow => "timeoutNow",
        MessageBody::ReadIndex { .. } => "readIndex",
        MessageBody::ReadIndexReply { .. } => "readIndexReply",
        MessageBody::Other => "other",
    };
    say!("goal-message", kind, from = *from, to = *to, term = *term)
}
