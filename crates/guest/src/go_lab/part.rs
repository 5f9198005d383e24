//! The four parts of MIT's Raft lab.

/// A part of MIT's Raft lab. Each builds on those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GoLabPart {
    /// Leader election.
    A = 1,
    /// Log replication.
    B,
    /// Persistence.
    C,
    /// Snapshots.
    D,
}

impl GoLabPart {
    /// All parts, in order.
    pub const ALL: [GoLabPart; 4] = [GoLabPart::A, GoLabPart::B, GoLabPart::C, GoLabPart::D];

    /// Describes what this part's tests add to those of the earlier parts.
    #[must_use]
    pub fn task(self) -> &'static str {
        match self {
            GoLabPart::A => "elections and heartbeats",
            GoLabPart::B => "commands",
            GoLabPart::C => "crashes",
            GoLabPart::D => "snapshots",
        }
    }
}
