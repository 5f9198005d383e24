//! The facts that a sentence states, as data, so that programs can read them and tests can verify them.

use serde::Serialize;
use wavetank_raft::{Configuration, Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::ClientId;

/// A fact that a sentence states about its event. If it states a change, that event made the change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "claim", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum SentenceClaim {
    /// A server has taken a new role, or started another election.
    Role {
        /// The server whose role changed.
        server: ServerId,
        /// The new role.
        role: RoleName,
        /// The server's term after the event.
        term: Term,
        /// The cause of the change.
        because: RoleChangeCause,
    },
    /// A server's term has risen.
    Term {
        /// The server whose term rose.
        server: ServerId,
        /// The old term.
        from: Term,
        /// The new term.
        to: Term,
    },
    /// A server grants or refuses a vote.
    Vote {
        /// The server that replies.
        voter: ServerId,
        /// The server that requested the vote.
        candidate: ServerId,
        /// The term of the election; for a pre-vote, the proposed term.
        asked: Term,
        /// Whether the vote is granted.
        granted: bool,
        /// Whether this is a pre-vote (D9.6).
        pre: bool,
    },
    /// The votes that a candidate has counted so far.
    Votes {
        /// The candidate.
        candidate: ServerId,
        /// The servers whose votes were counted.
        voters: ServerSet,
        /// The voters that replied to a request of an older term.
        stale: ServerSet,
        /// The number of votes counted, including duplicates.
        counted: u32,
        /// Whether these voters are a majority of the candidate's configuration.
        majority: bool,
        /// Whether these are pre-votes (D9.6).
        pre: bool,
    },
    /// A follower replies to an AppendEntries that it does not reject as stale.
    Append {
        /// The receiver of the request.
        follower: ServerId,
        /// The sender of the request.
        leader: ServerId,
        /// Whether the follower accepted the request.
        accepted: bool,
    },
    /// What happened to the entries `from..=to` of a server's log.
    Entries {
        /// The owner of the log.
        server: ServerId,
        /// The index of the first entry.
        from: Index,
        /// The index of the last entry.
        to: Index,
        /// What happened to the entries.
        fate: LogEntriesChange,
    },
    /// A server's commitIndex has risen.
    Commit {
        /// The server whose commitIndex rose.
        server: ServerId,
        /// The old commitIndex.
        from: Index,
        /// The new commitIndex.
        to: Index,
    },
    /// The servers that a leader counts as having its log up to an index.
    Copies {
        /// The leader.
        leader: ServerId,
        /// The last replicated index.
        index: Index,
        /// The servers that the leader counts.
        on: ServerSet,
        /// Whether those servers are a majority of the leader's configuration.
        majority: bool,
    },
    /// After a rejection, a leader lowers a follower's nextIndex and retries, or has done so already.
    Retries {
        /// The leader.
        leader: ServerId,
        /// The follower whose log differs.
        follower: ServerId,
        /// Whether this event lowered nextIndex.
        lowered: bool,
    },
    /// The servers that a leader has heard from since its last quorum check (D6.2).
    Heard {
        /// The leader.
        leader: ServerId,
        /// The voters heard from, including the leader if it is a voter.
        heard: ServerSet,
        /// Whether those voters are a majority.
        majority: bool,
    },
    /// A server's election timer was reset.
    ElectionTimer {
        /// The owner of the timer.
        server: ServerId,
    },
    /// A server neither changes its state nor sends anything.
    Unchanged {
        /// The server that ignored its input.
        server: ServerId,
    },
    /// A server's outgoing messages wait for a disk write.
    Waits {
        /// The sender of the waiting messages.
        server: ServerId,
    },
    /// A server sends something to these servers.
    Sends {
        /// The sender.
        server: ServerId,
        /// The recipients.
        to: ServerSet,
    },
    /// A server's disk reports that a write is durable.
    Durable {
        /// The owner of the disk.
        server: ServerId,
        /// What was written.
        what: DiskWriteKind,
        /// Whether the disk reports writes as durable before they are.
        lies: bool,
    },
    /// A server adopts a new configuration, or learns that its configuration is committed.
    Configuration {
        /// The server that uses the configuration.
        server: ServerId,
        /// The configuration.
        configuration: Configuration,
        /// `true` if the event committed the configuration, `false` if the server adopted it.
        committed: bool,
    },
    /// A server takes a snapshot, or installs the leader's.
    Snapshot {
        /// The server that now has the snapshot.
        server: ServerId,
        /// The last index that the snapshot covers.
        upto: Index,
        /// Whether the snapshot came from the leader.
        installed: bool,
    },
    /// A leader transfers its leadership.
    Transfer {
        /// The current leader.
        leader: ServerId,
        /// The target of the transfer.
        to: ServerId,
        /// Whether the leader knows that the target has its whole log.
        caught_up: bool,
    },
    /// A server answers a client's read.
    Read {
        /// The server that answers.
        server: ServerId,
        /// The client that requested the read.
        client: ClientId,
        /// Whether a majority has confirmed the server's leadership since the request arrived.
        confirmed: bool,
    },
    /// A client sends a request to a server.
    Asks {
        /// Which client.
        client: ClientId,
        /// The recipient.
        server: ServerId,
        /// Whether this is a retry.
        again: bool,
    },
    /// A server crashes or restarts.
    Up {
        /// The server that crashed or restarted.
        server: ServerId,
        /// Whether the server is running after the event.
        up: bool,
    },
}

/// Why a server changed its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "why", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum RoleChangeCause {
    /// The server saw a term higher than its own (§5.1).
    HigherTerm {
        /// The higher term.
        saw: Term,
        /// The server's previous term.
        own: Term,
    },
    /// The server heard from a leader whose term it accepts as current (§5.2).
    Leader {
        /// The leader.
        leader: ServerId,
        /// The term of the leader's message.
        term: Term,
    },
    /// The server received enough votes or pre-votes (§5.2, D9.6).
    Votes,
    /// The server voted for another candidate.
    Voted {
        /// The candidate that got the vote.
        candidate: ServerId,
    },
    /// The election timer expired, or was fired manually (§5.2).
    Timeout,
    /// The leader sent TimeoutNow (D3.10).
    Asked {
        /// The leader.
        leader: ServerId,
    },
    /// The leader did not hear from a majority (D6.2).
    NoQuorum,
    /// The server was removed from the configuration (§6).
    Removed,
    /// A manual action caused the change.
    Hand,
}

/// What happened to a range of log entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum LogEntriesChange {
    /// The entries were appended.
    Stored,
    /// The log already had the entries.
    Present,
    /// The entries were deleted, because the first one conflicts with the leader's.
    Deleted,
    /// The entries were truncated without regard to conflicts, because a rule is off.
    Cut,
    /// The entries remain, although they conflict with the leader's.
    Kept,
    /// The entries were lost in a crash.
    Lost,
}

/// The content of a disk write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "of", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum DiskWriteKind {
    /// Log entries.
    Log {
        /// The log's last index after the write.
        upto: Index,
    },
    /// currentTerm and votedFor.
    Term {
        /// The term.
        term: Term,
        /// The vote.
        vote: Option<ServerId>,
    },
    /// A snapshot.
    Snapshot {
        /// The last index that the snapshot covers.
        upto: Index,
    },
    /// Other state, or a write whose origin is no longer in the trace.
    Other,
}
