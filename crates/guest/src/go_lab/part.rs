//! The four parts of MIT's Raft lab.

/// A part of MIT's Raft lab. Each builds on those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabPart {
    /// Leader election.
    A = 1,
    /// Log replication.
    B,
    /// Persistence.
    C,
    /// Snapshots.
    D,
}

impl LabPart {
    /// All parts, in order.
    pub const ALL: [LabPart; 4] = [LabPart::A, LabPart::B, LabPart::C, LabPart::D];

    /// Describes what this part's tests add to those of the earlier parts.
    #[must_use]
    pub fn task(self) -> &'static str {
        match self {
            LabPart::A => "elections and heartbeats",
            LabPart::B => "commands",
            LabPart::C => "crashes",
            LabPart::D => "snapshots",
        }
    }
}
