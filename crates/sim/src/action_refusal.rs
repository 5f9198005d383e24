//! The reasons for refusing an action.

use super::ids::{Endpoint, PacketName};
use serde::Serialize;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, RefusalReason, ServerId, Timer};

/// Why an action would do nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ActionRefusal {
    /// There is no such server in this cluster.
    NoSuchServer {
        /// The requested server.
        server: ServerId,
        /// The cluster's size.
        servers: u8,
    },
    /// The server has crashed.
    Down {
        /// The server's id.
        server: ServerId,
    },
    /// The server is running.
    Up {
        /// The server's id.
        server: ServerId,
    },
    /// The server is paused.
    Paused {
        /// The server's id.
        server: ServerId,
    },
    /// The server is not paused.
    NotPaused {
        /// The server's id.
        server: ServerId,
    },
    /// The server has no such timer running.
    NoTimer {
        /// The server's id.
        server: ServerId,
        /// The requested timer.
        timer: Timer,
    },
    /// The server is already a follower.
    Follows {
        /// The server's id.
        server: ServerId,
    },
    /// The server does not lead, so it takes no commands.
    NotLeader {
        /// The server's id.
        server: ServerId,
    },
    /// The server has no request to send to that peer.
    NothingToSend {
        /// The server's id.
        server: ServerId,
        /// The intended receiver.
        peer: ServerId,
    },
    /// No message of this name is in flight.
    NoSuchMessage {
        /// The message's name.
        message: PacketName,
    },
    /// The message is held already.
    Held {
        /// The message's name.
        message: PacketName,
    },
    /// The message is not held.
    NotHeld {
        /// The message's name.
        message: PacketName,
    },
    /// A client's connection does not duplicate messages.
    ClientLink,
    /// The message's receiver is down or paused.
    ReceiverGone {
        /// The unavailable receiver.
        receiver: Endpoint,
    },
    /// A server is always connected with itself.
    SameServer {
        /// The server's id.
        server: ServerId,
    },
    /// The action needs a leader, and there is none.
    NoLeader,
    /// The server has lost its disk, and its id is never used again.
    Retired {
        /// The server's id.
        server: ServerId,
    },
    /// The cluster already has the maximum number of servers.
    Full,
    /// The server received the request and declined it.
    Declined {
        /// The server's id.
        server: ServerId,
        /// The server's reason.
        why: RefusalReason,
    },
    /// The run is restricted to Figure 2 of the paper, which has no such thing ([`crate::SimOptions::paper`]).
    BeyondPaper,
    /// The world is already in the requested state.
    Already,
    /// The action's arguments are invalid.
    Nonsense {
        /// What is wrong, and what to do.
        why: LocalizedText,
    },
}

impl ActionRefusal {
    /// Returns the reason as a clause without a full stop.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
        match self {
            ActionRefusal::NoSuchServer { server, servers } => {
                say!("cannot-no-server", server = *server, last = format!("S{servers}"))
            }
            ActionRefusal::Down { server } => say!("cannot-while-down", server = *server),
            ActionRefusal::Up { server } => say!("cannot-while-up", server = *server),
            ActionRefusal::Paused { server } => say!("cannot-while-paused", server = *server),
            ActionRefusal::NotPaused { server } => say!("cannot-resume", server = *server),
            ActionRefusal::NoTimer { server, timer: Timer::Election } => {
                say!("cannot-fire-election", server = *server)
            }
            ActionRefusal::NoTimer { server, timer: Timer::Heartbeat } => {
                say!("cannot-fire-heartbeat", server = *server)
            }
            ActionRefusal::NoTimer { server, .. } => say!("cannot-fire", server = *server),
            ActionRefusal::Follows { server } => say!("cannot-step-down", server = *server),
            ActionRefusal::NotLeader { server } => say!("cannot-take-command", server = *server),
            ActionRefusal::NothingToSend { server, peer } => {
                say!("cannot-send", server = *server, peer = *peer, itself = server == peer)
            }
            ActionRefusal::NoSuchMessage { message } => say!("cannot-no-message", message = *message),
            ActionRefusal::Held { message } => say!("cannot-hold", message = *message),
            ActionRefusal::NotHeld { message } => say!("cannot-release", message = *message),
            ActionRefusal::ClientLink => say!("cannot-duplicate-of-client"),
            ActionRefusal::ReceiverGone { receiver } => say!("cannot-receive", receiver = *receiver),
            ActionRefusal::SameServer { server } => say!("cannot-cut-itself", server = *server),
            ActionRefusal::NoLeader => say!("cannot-without-leader"),
            ActionRefusal::Retired { server } => say!("cannot-return", server = *server),
            ActionRefusal::Full => say!("cannot-add", last = format!("S{MAX_SERVERS}")),
            ActionRefusal::Declined { server, why } => {
                say!("cannot-declined", server = *server, why = why.said())
            }
            ActionRefusal::BeyondPaper => say!("cannot-beyond-paper"),
            ActionRefusal::Already => say!("cannot-already"),
            ActionRefusal::Nonsense { why } => why.clone(),
        }
    }
}

impl fmt::Display for ActionRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for ActionRefusal {}
