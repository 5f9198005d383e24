//! The categories by which users filter events.

use serde::{Deserialize, Serialize};

/// The category of an event, for filtering.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum EventCategory {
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

impl EventCategory {
    /// All kinds.
    pub const ALL: [EventCategory; 8] = [
        EventCategory::Election,
        EventCategory::Replication,
        EventCategory::Commit,
        EventCategory::Client,
        EventCategory::Network,
        EventCategory::Disk,
        EventCategory::Action,
        EventCategory::Fault,
    ];

    /// Returns the category's name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EventCategory::Election => "election",
            EventCategory::Replication => "replication",
            EventCategory::Commit => "commit",
            EventCategory::Client => "client",
            EventCategory::Network => "network",
            EventCategory::Disk => "disk",
            EventCategory::Action => "action",
            EventCategory::Fault => "fault",
        }
    }
}
