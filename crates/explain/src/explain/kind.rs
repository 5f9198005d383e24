//! The kinds of what happens.

use serde::{Deserialize, Serialize};

/// What kind of thing happened, to filter by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// Timeouts, votes, leaders coming and going.
    Election,
    /// AppendEntries, heartbeats, and their answers.
    Replication,
    /// A commitIndex rises, or does not though one may have hoped so.
    Commit,
    /// Clients ask and are answered.
    Client,
    /// Messages that do not arrive.
    Network,
    /// Writes that become durable.
    Disk,
    /// Somebody acts: timers and messages by hand, rules, options.
    Action,
    /// Somebody makes trouble, or ends it: crashes, restarts, pauses, cuts.
    Fault,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Kind; 8] = [
        Kind::Election,
        Kind::Replication,
        Kind::Commit,
        Kind::Client,
        Kind::Network,
        Kind::Disk,
        Kind::Action,
        Kind::Fault,
    ];

    /// Its name for programs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Kind::Election => "election",
            Kind::Replication => "replication",
            Kind::Commit => "commit",
            Kind::Client => "client",
            Kind::Network => "network",
            Kind::Disk => "disk",
            Kind::Action => "action",
            Kind::Fault => "fault",
        }
    }
}
