//! Names for the bounds of a search, and the set of those that a search has reached.

use super::model::SearchBounds;

/// One of the bounds that keep a search finite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SearchBoundKind {
    /// [`SearchBounds::term_max`].
    Terms,
    /// [`SearchBounds::log_max`].
    Logs,
    /// [`SearchBounds::restarts_max`].
    Restarts,
    /// [`SearchBounds::messages_max`].
    Messages,
}

impl SearchBoundKind {
    /// Every kind of bound.
    pub const ALL: [SearchBoundKind; 4] =
        [SearchBoundKind::Terms, SearchBoundKind::Logs, SearchBoundKind::Restarts, SearchBoundKind::Messages];

    /// Returns the bound's name on the command line and in the JavaScript API.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            SearchBoundKind::Terms => "terms",
            SearchBoundKind::Logs => "logs",
            SearchBoundKind::Restarts => "restarts",
            SearchBoundKind::Messages => "messages",
        }
    }

    /// Returns the value of this bound in `bounds`.
    pub(super) fn value_in(self, bounds: &SearchBounds) -> u64 {
        match self {
            SearchBoundKind::Terms => bounds.term_max,
            SearchBoundKind::Logs => bounds.log_max,
            SearchBoundKind::Restarts => bounds.restarts_max.into(),
            SearchBoundKind::Messages => bounds.messages_max.into(),
        }
    }
}

/// A set of bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BoundSet(u8);

impl BoundSet {
    pub(super) fn add(&mut self, bound: SearchBoundKind) {
        self.0 |= 1 << bound as u8;
    }

    pub(super) fn extend(&mut self, other: BoundSet) {
        self.0 |= other.0;
    }

    /// Returns whether the set contains `bound`.
    #[must_use]
    pub fn has(self, bound: SearchBoundKind) -> bool {
        self.0 >> (bound as u8) & 1 == 1
    }

    /// Iterates over the bounds in the set.
    pub fn iter(self) -> impl Iterator<Item = SearchBoundKind> {
        SearchBoundKind::ALL.into_iter().filter(move |&bound| self.has(bound))
    }
}
