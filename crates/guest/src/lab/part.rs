//! The parts of the lab.

/// Each part adds to those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabPart {
    /// Elections.
    A = 1,
    /// The log.
    B,
    /// Persistence.
    C,
    /// Snapshots.
    D,
}

impl LabPart {
    /// All parts, in order.
    pub const ALL: [LabPart; 4] = [LabPart::A, LabPart::B, LabPart::C, LabPart::D];

    /// What its storms add.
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
