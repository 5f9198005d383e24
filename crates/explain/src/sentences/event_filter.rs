//! A filter for the event list: by server, by category, or key events only.

use super::{EventCategory, EventSentence};
use serde::{Deserialize, Serialize};
use wavetank_raft::ServerId;

/// Which events are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct EventFilter {
    /// Show only events that concern this server.
    pub server: Option<ServerId>,
    /// Show only key events, such as elections, commits, faults and a user's actions.
    #[serde(default)]
    pub story: bool,
    /// A bit for each kind that is hidden, in the order of [`EventCategory::ALL`].
    hidden: u8,
}

impl EventFilter {
    /// Shows all events.
    pub const ALL: EventFilter = EventFilter { server: None, story: false, hidden: 0 };
    /// Shows only key events.
    pub const STORY: EventFilter = EventFilter { story: true, ..EventFilter::ALL };

    const fn bit(kind: EventCategory) -> u8 {
        1 << kind as u8
    }

    /// Whether a kind is shown.
    #[must_use]
    pub fn shows(self, kind: EventCategory) -> bool {
        self.hidden & EventFilter::bit(kind) == 0
    }

    /// The same filter, with this kind shown if it was hidden, and hidden if it was shown.
    #[must_use]
    pub fn toggled(self, kind: EventCategory) -> EventFilter {
        EventFilter { hidden: self.hidden ^ EventFilter::bit(kind), ..self }
    }

    /// Returns the filter switched between all events and key events only.
    #[must_use]
    pub fn toggled_key_events(self) -> EventFilter {
        EventFilter { story: !self.story, ..self }
    }

    /// Returns the filter restricted to `server`, or for all servers if that is `None`.
    #[must_use]
    pub fn of(self, server: Option<ServerId>) -> EventFilter {
        EventFilter { server, ..self }
    }

    /// Whether a sentence has a kind and a server that are shown.
    #[must_use]
    pub fn matches(self, sentence: &EventSentence) -> bool {
        self.shows(sentence.kind) && self.server.is_none_or(|server| sentence.servers.contains(server))
    }
}
