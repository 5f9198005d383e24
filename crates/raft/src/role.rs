//! The roles of a server (§5.1), and the volatile state that belongs to each.

use super::config::ConfigChange;
use super::snapshots::Snapshot;
use super::types::{HeartbeatRound, Index, MAX_SERVERS, ReadId, ReadMode, ServerId, ServerSet, Term};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A server's role, with the state that exists only in that role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Responds to requests from leaders and candidates.
    Follower {
        /// The leader of the current term, if known.
        leader: Option<ServerId>,
    },
    /// Checks whether it could win an election, before incrementing its term (PreVote, D9.6).
    PreCandidate {
        /// The servers that would grant their vote, including this one.
        granted: ServerSet,
        /// The servers that would refuse their vote.
        refused: ServerSet,
    },
    /// Collects votes to become leader (§5.2).
    Candidate {
        /// The servers that have granted their vote. The candidate's own vote counts once it is on disk.
        granted: ServerSet,
        /// The servers that have refused their vote.
        refused: ServerSet,
        /// The number of duplicate votes counted. Always 0 unless `countVotesOnce` is off.
        again: u32,
        /// Whether the leader asked for this election (D3.10).
        transfer: bool,
    },
    /// Accepts clients' commands and replicates the log (§5.3).
    Leader(Box<LeaderState>),
}

/// The name of a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum RoleName {
    /// See [`Role::Follower`].
    Follower,
    /// See [`Role::Candidate`].
    Candidate,
    /// See [`Role::Leader`].
    Leader,
    /// See [`Role::PreCandidate`].
    PreCandidate,
}

impl Role {
    /// Returns the role without its state.
    #[must_use]
    pub fn name(&self) -> RoleName {
        match self {
            Role::Follower { .. } => RoleName::Follower,
            Role::PreCandidate { .. } => RoleName::PreCandidate,
            Role::Candidate { .. } => RoleName::Candidate,
            Role::Leader(_) => RoleName::Leader,
        }
    }
}

/// A leader's volatile state. Figure 2 needs only `progress`, which holds nextIndex and matchIndex.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LeaderState {
    /// Each follower's progress, indexed by [`ServerId::slot`]. The leader's own slot is unused.
    pub progress: [FollowerProgress; MAX_SERVERS as usize],
    /// The snapshot being sent to each follower. It stays the same even if the leader takes a newer one
    /// meanwhile.
    pub sending: BTreeMap<ServerId, Arc<Snapshot>>,
    /// The servers that have replied since the last quorum check (D6.2).
    pub heard: ServerSet,
    /// Whether the CheckQuorum timer is running.
    pub checks_quorum: bool,
    /// The transfer of leadership that is under way (D3.10).
    pub transfer: Option<LeadershipTransfer>,
    /// Whether this leader has sent TimeoutNow, which invalidates leases for the rest of its term.
    pub handed_over: bool,
    /// The latest heartbeat round that was started (D6.4).
    pub round: HeartbeatRound,
    /// The latest heartbeat round that a majority has answered.
    pub confirmed: HeartbeatRound,
    /// The pending reads, oldest first.
    pub reads: Vec<PendingRead>,
    /// The current lease and its renewal, in alternating slots ([`Timer::LEASES`](super::Timer::LEASES)).
    pub leases: [Lease; 2],
    /// The servers that catch up before they become voters (D4.2.1).
    pub catch_up: Option<CatchUp>,
}

/// The leader's record of how much of its log a follower has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FollowerProgress {
    /// nextIndex: the next entry to send.
    pub next: Index,
    /// matchIndex: the index up to which the follower's log is known to match the leader's.
    pub matched: Index,
    /// How the leader currently replicates to this follower.
    pub mode: ReplicationMode,
    /// The latest heartbeat round that this follower has answered.
    pub round: HeartbeatRound,
}

/// How a leader replicates to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ReplicationMode {
    /// The leader searches for the last index at which the logs match.
    Probe {
        /// Whether a probe awaits its reply. Matters only with pipelining.
        sent: bool,
    },
    /// The logs are known to match, and the leader sends entries as they arrive.
    Replicate,
    /// The leader sends a snapshot, since it has compacted the entries that the follower needs (§7).
    Snapshot {
        /// The byte offset of the next chunk.
        offset: u64,
    },
}

impl Default for ReplicationMode {
    fn default() -> ReplicationMode {
        ReplicationMode::Probe { sent: false }
    }
}

/// A transfer of leadership under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeadershipTransfer {
    /// The server that should become leader.
    pub to: ServerId,
    /// Whether TimeoutNow has been sent.
    pub sent: bool,
}

/// A read that a follower will answer, using a read index from its leader (D6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FollowerRead {
    /// The read's ID.
    pub id: ReadId,
    /// The leader that was asked for the read index.
    pub leader: ServerId,
    /// The term in which the leader was asked.
    pub term: Term,
    /// The index to apply before answering. `None` until the leader replies.
    pub index: Option<Index>,
}

/// A read that the leader has not answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PendingRead {
    /// The read's ID.
    pub id: ReadId,
    /// The follower that forwarded the read, or `None` if it came directly from a client.
    pub follower: Option<ServerId>,
    /// How the leader confirms its leadership for this read.
    pub mode: ReadMode,
    /// The index to apply before answering: commitIndex when the read arrived. `None` until the leader has
    /// committed an entry of its own term.
    pub index: Option<Index>,
    /// The heartbeat round that a majority must answer first.
    pub round: Option<HeartbeatRound>,
}

/// The state of one of a leader's two lease slots (D6.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Lease {
    /// The slot is unused.
    #[default]
    None,
    /// The lease becomes valid once a majority answers this round. Its timer started with the round.
    Earning(HeartbeatRound),
    /// The lease is valid until its timer fires.
    Held,
}

/// Servers that catch up before they become voters, round by round (D4.2.1). In each round they are sent what
/// the log held when the round began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CatchUp {
    /// The servers that are catching up.
    pub servers: ServerSet,
    /// The membership change to make once they have caught up.
    pub change: ConfigChange,
    /// The number of the current round, from 1.
    pub round: u32,
    /// The index that the servers must reach in this round.
    pub target: Index,
    /// Whether the round is within its time limit.
    pub pace: CatchUpStatus,
}

/// The status of a round in which new servers catch up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CatchUpStatus {
    /// The round has taken less than an election timeout so far.
    InTime,
    /// The round has exceeded an election timeout, so another must follow.
    TooLong,
    /// The servers finished a round in time. The leader makes the change as soon as it may.
    CaughtUp,
}
