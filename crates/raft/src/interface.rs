//! The inputs and effects of a server, which are its only contact with the outside.

use super::config::{ConfigChange, ConfigChangeError};
use super::log::Payload;
use super::message::Message;
use super::options::TimerRange;
use super::persistence::DiskWrite;
use super::snapshots::Snapshot;
use super::types::{Index, ReadId, ReadMode, ServerId, Term, Timer, WriteToken};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, say};

/// An event for a server to handle in one step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The server has booted, for the first time or after a crash.
    Started,
    /// A timer has expired.
    Fired(Timer),
    /// A message has arrived.
    Received(Message),
    /// A write is durable, and so are all earlier ones. If it changed the log, the second field holds the
    /// index and term of the last entry on disk.
    Persisted(WriteToken, Option<(Index, Term)>),
    /// Clients propose these entries for the log.
    Proposed(Vec<Payload>),
    /// A candidate or leader is told to become a follower, which is always safe.
    SteppedDown,
    /// An administrator requests a membership change (§6).
    ChangeAsked(ConfigChange),
    /// An administrator requests a leadership transfer to this server (D3.10).
    TransferAsked(ServerId),
    /// A client requests a read that bypasses the log (D6.4).
    ReadAsked(ReadId, ReadMode),
    /// The state machine supplies a snapshot of its state after applying this index (§7).
    SnapshotTaken(Index, Arc<[u8]>),
}

/// An output of a step. The caller must carry out effects in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Write this to disk, and report with [`Input::Persisted`] when it is durable.
    Persist(DiskWrite),
    /// Send this message, but not before the write with this token is durable.
    Send(Message, Option<WriteToken>),
    /// Restart this timer, with a duration sampled from the range.
    SetTimer(Timer, TimerRange),
    /// Stop this timer.
    CancelTimer(Timer),
    /// Apply the log to the state machine, up to and including this index.
    Apply(Index),
    /// Replace the state machine with this snapshot.
    Restore(Arc<Snapshot>),
    /// The log is due for compaction: supply a snapshot with [`Input::SnapshotTaken`], if possible.
    TakeSnapshot,
    /// The leader has appended the proposals, starting at this index, in this term.
    Accepted(Index, Term),
    /// This server is not the leader. Holds the leader, if known.
    NotLeader(Option<ServerId>),
    /// The request is refused.
    Refused(RefusalReason),
    /// The read can be answered from the state machine as it is now.
    ReadReady(ReadId),
    /// This server can't answer the read. Holds the leader, if known.
    ReadRefused(ReadId, Option<ServerId>),
}

/// Why a server refuses a request from a client or an administrator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum RefusalReason {
    /// The server is not the leader.
    NotLeader,
    /// A leadership transfer is in progress.
    Transferring {
        /// The target of the transfer.
        to: ServerId,
    },
    /// The target of the transfer is the leader already.
    Leads,
    /// The target of the transfer is not a voter.
    NoVoter {
        /// The target of the transfer.
        server: ServerId,
    },
    /// The target of the transfer votes only until the joint change ends (§6).
    Leaving {
        /// The target of the transfer.
        server: ServerId,
    },
    /// An earlier change of the configuration is not committed yet.
    ChangeUnderWay {
        /// The log index of the uncommitted configuration.
        index: Index,
    },
    /// The leader has not committed an entry of its own term yet, so an earlier leader's change may still
    /// take effect.
    NothingOfOwnTerm,
    /// A new server is still catching up before it becomes a voter.
    CatchingUp {
        /// The server that is catching up.
        server: ServerId,
    },
    /// The membership change is invalid.
    Change(ConfigChangeError),
    /// There are no applied entries to compact, or a snapshot is already being written.
    NothingToCompact,
}

impl RefusalReason {
    /// Returns the reason as a translatable clause without a full stop, in which “it” is the refusing server.
    #[must_use]
    pub fn said(self) -> LocalizedText {
        match self {
            RefusalReason::NotLeader => say!("cannot-not-leader"),
            RefusalReason::Transferring { to } => say!("cannot-while-transferring", to),
            RefusalReason::Leads => say!("cannot-leads"),
            RefusalReason::NoVoter { server } => say!("cannot-lead-without-vote", server),
            RefusalReason::Leaving { server } => say!("cannot-lead-when-leaving", server),
            RefusalReason::ChangeUnderWay { index } => say!("cannot-during-change", index),
            RefusalReason::NothingOfOwnTerm => say!("cannot-without-own-entry"),
            RefusalReason::CatchingUp { server } => say!("cannot-while-catching-up", server),
            RefusalReason::Change(why) => why.said(),
            RefusalReason::NothingToCompact => say!("cannot-compact"),
        }
    }
}

impl fmt::Display for RefusalReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for RefusalReason {}
