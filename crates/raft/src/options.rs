//! A server's settings: timeouts, limits, and the optional extensions of Raft.

use super::rules::GuardValue;
use serde::{Deserialize, Serialize};

/// A server's settings. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Options {
    /// The range from which election timeouts are sampled (§5.2).
    pub election: TimerRange,
    /// The interval between a leader's heartbeats.
    pub heartbeat_us: u64,
    /// Whether a leader begins its term with a no-op entry (§8).
    pub noop: bool,
    /// How a leader finds the place where a follower's log agrees with its own.
    pub backtracking: Backtracking,
    /// The maximum number of entries in one AppendEntries, at least 1.
    pub max_entries: u32,
    /// The maximum number of unacknowledged entries in flight to a follower (D10.2.2). 0 disables pipelining:
    /// the leader resends entries until they are acknowledged, as in Figure 2.
    pub window: u32,
    /// Whether a leader writes entries to its own disk before sending them, instead of in parallel (D10.2.1).
    pub write_before_send: bool,
    /// Whether a server checks that it could win before it starts an election (D9.6).
    pub pre_vote: bool,
    /// Whether a leader that hears no majority steps down (D6.2).
    pub check_quorum: bool,
    /// Whether a leader that steps down after losing its majority starts an election at once, as in OVSDB.
    pub stand_after_loss: bool,
    /// Whether servers that hear from a leader ignore vote requests (D4.2.3).
    pub stickiness: bool,
    /// Whether a server sends no reply when it refuses its vote, as in OVSDB and PySyncObj.
    pub silent_refusal: bool,
    /// Whether a candidate whose log is empty needs every vote, as in a new NATS cluster.
    pub unanimous_start: bool,
    /// Whether leaders hold leases, for reads without a round of messages (D6.4.1).
    pub lease: bool,
    /// The clock drift that leases allow for, in parts per million.
    pub drift_ppm: u32,
    /// The maximum number of rounds in which a new server catches up before it votes (D4.2.1). With 0 it
    /// votes at once.
    pub catch_up_rounds: u32,
    /// Whether a leader that was removed hands its leadership over before it steps down (D3.10).
    pub hand_over_on_removal: bool,
    /// The number of applied entries between automatic snapshots (§7). 0 disables them.
    pub snapshot_every: u32,
    /// The maximum size of a snapshot chunk, in bytes. With 0, a snapshot is sent in one message.
    pub snapshot_chunk: u32,
}

impl Default for Options {
    /// Figure 2 and nothing else, with the timeouts of §5.2.
    fn default() -> Options {
        Options {
            election: TimerRange { min_us: 150_000, max_us: 300_000 },
            heartbeat_us: 50_000,
            noop: false,
            backtracking: Backtracking::StepByOne,
            max_entries: 64,
            window: 0,
            write_before_send: false,
            pre_vote: false,
            check_quorum: false,
            stand_after_loss: false,
            stickiness: false,
            silent_refusal: false,
            unanimous_start: false,
            lease: false,
            drift_ppm: 0,
            catch_up_rounds: 0,
            hand_over_on_removal: false,
            snapshot_every: 0,
            snapshot_chunk: 0,
        }
    }
}

/// The inclusive range from which a timer's duration is sampled, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TimerRange {
    /// The minimum duration.
    pub min_us: u64,
    /// The maximum duration.
    pub max_us: u64,
}

impl TimerRange {
    pub(super) fn exactly(us: u64) -> TimerRange {
        TimerRange { min_us: us, max_us: us }
    }

    /// Returns the range that holds only this range's minimum.
    pub(super) fn shortest(self) -> TimerRange {
        TimerRange::exactly(self.min_us)
    }

    /// Returns the range that holds only this range's maximum.
    pub(super) fn longest(self) -> TimerRange {
        TimerRange::exactly(self.max_us)
    }
}

impl From<TimerRange> for GuardValue {
    fn from(range: TimerRange) -> GuardValue {
        GuardValue::RangeUs(range.min_us, range.max_us)
    }
}

/// How a leader finds the last entry on which it and a follower agree (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Backtracking {
    /// nextIndex goes back by one with each refusal.
    StepByOne,
    /// The follower names the conflicting term and its first index; nextIndex jumps.
    ConflictHints,
}
