//! The categories by which users filter events.

use serde::{Deserialize, Serialize};

/// The category of an event, for filtering.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// Timeouts, votes, leaders coming and going.
    Election,
    /// AppendEntries, heartbeats, and their answers.
    Replication,
    /// A commitIndex rises, or a rule keeps it from rising.
    Commit,
    /// Clients' requests and responses.
    Client,
    /// Messages that do not arrive.
    Network,
    /// Writes that become durable.
    Disk,
    /// Manual actions on timers, messages, rules and options.
    Action,
    /// Faults and repairs: crashes, restarts, pauses, cut links.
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

    /// Returns the category's name in JSON.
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
