//! The contents of network packets (Raft messages, client requests and replies), and the reasons for dropping
//! a packet.

use crate::kv::{KvOutput, Op};
use serde::{Deserialize, Serialize};
use wavetank_raft::{Message, ReadMode, ServerId};

/// The payload of a network packet.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum PacketContent {
    /// A Raft message between two servers.
    Raft(Message),
    /// A client's request to a server.
    Request {
        /// The request's serial number, which retries repeat.
        serial: u32,
        /// The requested operation.
        op: Op,
        /// Whether the request belongs to a session, so that it takes effect at most once (D6.3).
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        session: bool,
        /// How a read is to be answered (D6.4).
        #[serde(default, skip_serializing_if = "is_log")]
        mode: ReadMode,
    },
    /// A server answers a client.
    Response {
        /// The serial number of the request.
        serial: u32,
        /// The result, or the reason for refusing.
        answer: ClientReply,
    },
}

fn is_log(mode: &ReadMode) -> bool {
    *mode == ReadMode::Log
}

/// A server's reply to a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ClientReply {
    /// The request succeeded, with this output of the state machine.
    Done(KvOutput),
    /// The server is not the leader. It names the leader if it knows one.
    NotLeader(Option<ServerId>),
    /// The request's entry was overwritten: another entry was committed at its index.
    Erased,
}

/// Why a message never arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum DropReason {
    /// Random loss on the link.
    Lost,
    /// The link was cut when the message was sent, or when it would have arrived.
    Cut,
    /// The receiver is down.
    Down,
    /// An action dropped the message.
    ByHand,
}
