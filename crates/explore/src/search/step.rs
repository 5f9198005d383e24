//! The steps of a search.

use crate::i18n::{Said, say};
use crate::raft::{Body, Index, Message, ServerId};
use std::fmt;

/// How fine the steps of a search are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Grain {
    /// What is done with one hand: a request and its reply are one step, and messages are on their way
    /// only where they are held.
    #[default]
    Gesture,
    /// Every message leaves in one step and arrives in another, in any order.
    Message,
}

/// A request that a server sends to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    /// A candidate or a leader.
    pub from: ServerId,
    /// A voter or a follower.
    pub to: ServerId,
    /// Whether a leader sends AppendEntries without entries though some wait: an AppendEntries carries
    /// everything from nextIndex, or nothing.
    pub heartbeat: bool,
}

impl Ask {
    /// The request of the moment: a vote is asked for, or everything from nextIndex is sent.
    #[must_use]
    pub fn all(from: ServerId, to: ServerId) -> Ask {
        Ask { from, to, heartbeat: false }
    }

    /// A heartbeat, though entries wait.
    #[must_use]
    pub fn heartbeat(from: ServerId, to: ServerId) -> Ask {
        Ask { from, to, heartbeat: true }
    }
}

/// One step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Gesture {
    /// A server that does not lead times out.
    Timeout(ServerId),
    /// A candidate asks a voter, or a leader sends to a follower; the reply comes back at once.
    Rpc(Ask),
    /// A leader takes a command. The number says which of its term's leaders it is, from 0: the commands of
    /// two leaders of one term are two commands.
    Request(ServerId, u8),
    /// A server crashes, and comes up with what is on its disk. One that is down comes up.
    Restart(ServerId),
    /// A request is kept on its way.
    HoldRequest(Ask),
    /// A request arrives, and its reply is kept on its way.
    HoldReply(Ask),
    /// A message that was kept arrives; if it is a request, so does its reply.
    Release(Message),
    /// A leader's nextIndex for a follower is set to some value within its log, or just behind it.
    Mislead(ServerId, ServerId, Index),
    /// A leader's heartbeat timer fires.
    Beat(ServerId),
    /// A leader's heartbeat leaves, though entries wait. Only where steps are messages.
    Send(Ask),
    /// A message arrives. Where steps are gestures, it is an AppendEntries with only some of the entries that wait, which the leader
    /// sends in the same step. Its reply is lost.
    Deliver(Message),
    /// A message is lost.
    Drop(Message),
}

impl Gesture {
    /// A clause without a full stop.
    #[must_use]
    pub fn said(&self) -> Said {
        match self {
            Gesture::Timeout(server) => say!("goal-step-timeout", server = *server),
            Gesture::Rpc(Ask { from, to, heartbeat }) => {
                say!("goal-step-rpc", from = *from, to = *to, heartbeat = *heartbeat)
            }
            Gesture::Request(server, _) => say!("goal-step-command", server = *server),
            Gesture::Restart(server) => say!("goal-step-restart", server = *server),
            Gesture::HoldRequest(Ask { from, to, heartbeat }) => {
                say!("goal-step-hold-request", from = *from, to = *to, heartbeat = *heartbeat)
            }
            Gesture::HoldReply(Ask { from, to, heartbeat }) => {
                say!("goal-step-hold-reply", from = *from, to = *to, heartbeat = *heartbeat)
            }
            Gesture::Release(message) => {
                say!("goal-step-release", message = told(message), answered = message.is_request())
            }
            Gesture::Mislead(leader, follower, next) => {
                say!("goal-step-mislead", leader = *leader, follower = *follower, next = *next)
            }
            Gesture::Beat(server) => say!("goal-step-beat", server = *server),
            Gesture::Send(Ask { from, to, heartbeat }) => {
                say!("goal-step-send", from = *from, to = *to, heartbeat = *heartbeat)
            }
            Gesture::Deliver(message) => say!("goal-step-deliver", message = told(message)),
            Gesture::Drop(message) => say!("goal-step-drop", message = told(message)),
        }
    }
}

impl fmt::Display for Gesture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

/// A message, in few words.
fn told(message: &Message) -> Said {
    let Message { from, to, term, body } = message;
    let kind = match body {
        Body::RequestVote { .. } => "requestVote",
        Body::RequestVoteReply { granted: true, .. } => "granted",
        Body::RequestVoteReply { granted: false, .. } => "refused",
        Body::PreVote { .. } => "preVote",
        Body::PreVoteReply { .. } => "preVoteReply",
        Body::AppendEntries { entries, .. } if entries.is_empty() => "heartbeat",
        Body::AppendEntries { prev_index, entries, .. } => {
            let (first, last) = (prev_index.next(), prev_index.0 + entries.len() as u64);
            let entries = say!("sheet-range", first, last, several = entries.len() > 1);
            return say!("goal-message-entries", from = *from, to = *to, term = *term, entries);
        }
        Body::AppendEntriesReply { .. } => "appendEntriesReply",
        Body::InstallSnapshot { .. } => "installSnapshot",
        Body::InstallSnapshotReply { .. } => "installSnapshotReply",
        Body::TimeoutNow => "timeoutNow",
        Body::ReadIndex { .. } => "readIndex",
        Body::ReadIndexReply { .. } => "readIndexReply",
    };
    say!("goal-message", kind, from = *from, to = *to, term = *term)
}
