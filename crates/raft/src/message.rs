//! The messages between servers: RequestVote and AppendEntries (Figure 2), InstallSnapshot (Figure 13),
//! PreVote (D9.6), TimeoutNow (D3.10) and ReadIndex (D6.4).
//!
//! An RPC is two messages. Replies can be delayed or reordered, so each echoes the fields that identify its
//! request.

use super::config::Configuration;
use super::log::Entries;
use super::types::{HeartbeatRound, Index, ReadId, ServerId, Term};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A message from one server to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Message {
    /// The sender. In a request, this is Figure 2's candidateId or leaderId.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's currentTerm, which every message carries (§5.1).
    pub term: Term,
    /// The request or reply.
    pub body: MessageBody,
}

/// The type of a message, with its arguments or results.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
// A word-sized tag lets messages be moved in aligned words, which is faster.
#[repr(u64)]
pub enum MessageBody {
    /// A candidate asks for a vote (§5.2).
    RequestVote {
        /// lastLogIndex: the index of the candidate's last entry.
        last_index: Index,
        /// lastLogTerm: the term of the candidate's last entry.
        last_term: Term,
        /// Whether the leader asked for this election. If so, servers vote even while they hear from it
        /// (D3.10).
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        transfer: bool,
    },
    /// The answer to a RequestVote.
    RequestVoteReply {
        /// The term of the request, by which a stale reply is recognised.
        asked: Term,
        /// voteGranted: whether the candidate gets the vote.
        granted: bool,
    },
    /// Asks whether the receiver would grant its vote, without changing the receiver's state (D9.6).
    PreVote {
        /// The term of the proposed election: the sender's currentTerm + 1.
        asked: Term,
        /// Index of the sender's last entry.
        last_index: Index,
        /// Term of the sender's last entry.
        last_term: Term,
    },
    /// The answer to a PreVote.
    PreVoteReply {
        /// The term of the proposed election.
        asked: Term,
        /// Whether the vote would be given.
        granted: bool,
    },
    /// Entries for the follower's log; without entries, a heartbeat (§5.3).
    AppendEntries {
        /// prevLogIndex: the index of the entry just before the new ones.
        prev_index: Index,
        /// prevLogTerm: the term of the entry just before the new ones.
        prev_term: Term,
        /// The new entries, none for a heartbeat.
        entries: Entries,
        /// The leader's commitIndex.
        leader_commit: Index,
        /// The leader's latest heartbeat round (D6.4), or 0 if no read or lease has needed one.
        #[serde(default, skip_serializing_if = "is_zero")]
        round: HeartbeatRound,
    },
    /// The answer to AppendEntries.
    AppendEntriesReply {
        /// The term of the request that this answers.
        asked: Term,
        /// prevLogIndex of the request that this answers.
        prev_index: Index,
        /// The number of entries in the request.
        count: u64,
        /// Success, or the reason for the refusal.
        outcome: AppendOutcome,
        /// The heartbeat round of the request.
        #[serde(default, skip_serializing_if = "is_zero")]
        round: HeartbeatRound,
    },
    /// A chunk of a snapshot, for a follower that needs entries which the leader has compacted (§7, Figure
    /// 13).
    InstallSnapshot {
        /// lastIncludedIndex: the index of the last entry that the snapshot covers.
        last_index: Index,
        /// lastIncludedTerm: the term of the last entry that the snapshot covers.
        last_term: Term,
        /// The configuration as of `last_index`.
        configuration: Configuration,
        /// The chunk's byte offset in the snapshot.
        offset: u64,
        /// The chunk's bytes.
        data: SnapshotChunk,
        /// Whether this is the last chunk.
        done: bool,
        /// The leader's latest heartbeat round.
        #[serde(default, skip_serializing_if = "is_zero")]
        round: HeartbeatRound,
    },
    /// The answer to InstallSnapshot.
    InstallSnapshotReply {
        /// The term of the request that this answers.
        asked: Term,
        /// lastIncludedIndex of the request.
        last_index: Index,
        /// The byte offset of the request's chunk.
        offset: u64,
        /// Whether the snapshot is installed, incomplete or refused.
        outcome: SnapshotOutcome,
        /// The heartbeat round of the request.
        #[serde(default, skip_serializing_if = "is_zero")]
        round: HeartbeatRound,
    },
    /// The leader transfers its leadership: the receiver should start an election at once (D3.10).
    TimeoutNow,
    /// A follower asks the leader how far it must apply the log before it answers a read (D6.4).
    ReadIndex {
        /// The follower's ID for the read.
        read: ReadId,
    },
    /// The answer to a ReadIndex request.
    ReadIndexReply {
        /// The term of the request that this answers.
        asked: Term,
        /// The follower's ID for the read.
        read: ReadId,
        /// The index to apply before answering the read. `None` if the sender is not the leader of the
        /// request's term.
        index: Option<Index>,
    },
    /// A message of a type that another implementation has added. A node takes only its term from it (§5.1).
    Other,
}

fn is_zero(round: &HeartbeatRound) -> bool {
    *round == HeartbeatRound(0)
}

/// A chunk of a snapshot's bytes. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SnapshotChunk(pub Arc<[u8]>);

/// A follower's result for InstallSnapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum SnapshotOutcome {
    /// The request was of an older term.
    Stale,
    /// The snapshot is incomplete. The chunk was stored, or ignored because it was out of order.
    More {
        /// The byte offset of the chunk that the follower needs next.
        offset: u64,
    },
    /// The follower has everything that the snapshot covers on disk.
    Installed,
}

/// A follower's result for AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum AppendOutcome {
    /// The log now agrees with the leader's up to the request's last entry, and that is on disk.
    Success,
    /// The request was of an older term. Nothing can be learnt about the log.
    Stale,
    /// The log has no entry at prevLogIndex with prevLogTerm.
    Mismatch {
        /// Lets the leader backtrack faster, if conflict hints are enabled.
        hint: Option<ConflictHint>,
    },
}

/// Where a follower's log diverges from the leader's (end of §5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConflictHint {
    /// The term of the follower's entry at prevLogIndex, or `None` if its log is too short.
    pub term: Option<Term>,
    /// The follower's first index with `term`, or the index after its last entry if its log is too short.
    pub index: Index,
}

impl Message {
    /// Whether this is a request rather than a reply.
    #[must_use]
    pub fn is_request(&self) -> bool {
        match self.body {
            MessageBody::RequestVote { .. }
            | MessageBody::PreVote { .. }
            | MessageBody::AppendEntries { .. }
            | MessageBody::InstallSnapshot { .. }
            | MessageBody::ReadIndex { .. }
            | MessageBody::TimeoutNow => true,
            MessageBody::RequestVoteReply { .. }
            | MessageBody::PreVoteReply { .. }
            | MessageBody::AppendEntriesReply { .. }
            | MessageBody::InstallSnapshotReply { .. }
            | MessageBody::ReadIndexReply { .. }
            | MessageBody::Other => false,
        }
    }
}
