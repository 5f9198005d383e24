//! What a message says, between servers or between a client and a server, and why it may never arrive.

use crate::kv::{Op, Output};
use crate::raft::{Message, ReadMode, ServerId};
use serde::{Deserialize, Serialize};

/// What travels.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Content {
    /// From server to server.
    Raft(Message),
    /// A client asks.
    Request {
        /// The client's number for what it asks; a retry bears the same one.
        serial: u32,
        /// What it asks.
        op: Op,
        /// Whether it asks within a session, so that it takes effect at most once (D6.3).
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        session: bool,
        /// How a read is to be answered (D6.4).
        #[serde(default, skip_serializing_if = "is_log")]
        mode: ReadMode,
    },
    /// A server answers a client.
    Response {
        /// Which request is answered.
        serial: u32,
        /// The answer.
        answer: Answer,
    },
}

fn is_log(mode: &ReadMode) -> bool {
    *mode == ReadMode::Log
}

/// What a server answers to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Answer {
    /// It is committed and applied; that is what the store said.
    Done(Output),
    /// Nothing was done: this server does not lead. It may know who does.
    NotLeader(Option<ServerId>),
    /// Nothing will come of it: another entry was committed in its place.
    Erased,
}

/// Why a message never arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum DropReason {
    /// By the chance that the link has for it.
    Lost,
    /// The link was cut, when it left or when it would have arrived.
    Cut,
    /// The receiver is down.
    Down,
    /// Somebody took it away.
    ByHand,
}
