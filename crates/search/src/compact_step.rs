//! The search's internal form of a step, which is small and cheap to copy.

/// A [`SearchStep`](crate::SearchStep) that refers to servers and messages by their positions in the encoded state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CompactSearchStep {
    Timeout(u8),
    Request(u8),
    Restart(u8),
    Rpc(u8, u8, RequestEntriesMode),
    HoldRequest(u8, u8, RequestEntriesMode),
    HoldReply(u8, u8, RequestEntriesMode),
    Release(u8),
    SetNextIndex(u8, u8, u32),
    HeartbeatTimeout(u8),
    Send(u8, u8),
    Deliver(u8),
    Drop(u8),
}

/// Whether a request carries log entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RequestEntriesMode {
    /// All entries from nextIndex, or a candidate's RequestVote.
    All,
    /// An empty heartbeat, although the follower lacks entries.
    Nothing,
}
