//! A filter for the event list: by server, by category, or key events only.

use super::{Kind, Sentence, matters};
use crate::raft::ServerId;
use serde::{Deserialize, Serialize};

/// Which events are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Filter {
    /// Show only events that concern this server.
    pub server: Option<ServerId>,
    /// Show only [key events](matters).
    #[serde(default)]
    pub story: bool,
    /// A bit for each kind that is hidden, in the order of [`Kind::ALL`].
    hidden: u8,
}

impl Filter {
    /// Shows all events.
    pub const ALL: Filter = Filter { server: None, story: false, hidden: 0 };
    /// Shows only key events.
    pub const STORY: Filter = Filter { story: true, ..Filter::ALL };

    const fn bit(kind: Kind) -> u8 {
        1 << kind as u8
    }

    /// Whether a kind is shown.
    #[must_use]
    pub fn shows(self, kind: Kind) -> bool {
        self.hidden & Filter::bit(kind) == 0
    }

    /// The same filter, with this kind shown if it was hidden, and hidden if it was shown.
    #[must_use]
    pub fn toggled(self, kind: Kind) -> Filter {
        Filter { hidden: self.hidden ^ Filter::bit(kind), ..self }
    }

    /// Returns the filter switched between all events and key events only.
    #[must_use]
    pub fn retold(self) -> Filter {
        Filter { story: !self.story, ..self }
    }

    /// Returns the filter restricted to `server`, or for all servers if that is `None`.
    #[must_use]
    pub fn of(self, server: Option<ServerId>) -> Filter {
        Filter { server, ..self }
    }

    /// Whether an event is shown.
    #[must_use]
    pub fn passes(self, sentence: &Sentence) -> bool {
        self.shows(sentence.kind)
            && (!self.story || matters(sentence))
            && self.server.is_none_or(|server| sentence.servers.contains(server))
    }
}
