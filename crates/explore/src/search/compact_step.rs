//! The steps of a search, as it writes them: by positions in a row.

/// A step, by positions in the row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Move {
    Timeout(u8),
    Request(u8),
    Restart(u8),
    Rpc(u8, u8, Load),
    HoldRequest(u8, u8, Load),
    HoldReply(u8, u8, Load),
    Release(u8),
    Mislead(u8, u8, u32),
    Beat(u8),
    Send(u8, u8),
    Deliver(u8),
    Drop(u8),
}

/// What a request carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Load {
    /// Everything from nextIndex, or the question of a candidate.
    All,
    /// No entries, though some wait.
    Nothing,
}
