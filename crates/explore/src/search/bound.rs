//! Names for the bounds of a search, and the set of those that a search has reached.

use super::model::Bounds;

/// One of the bounds that keep a search finite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bound {
    /// [`Bounds::term_max`].
    Terms,
    /// [`Bounds::log_max`].
    Logs,
    /// [`Bounds::restarts_max`].
    Restarts,
    /// [`Bounds::messages_max`].
    Messages,
}

impl Bound {
    /// Every kind of bound.
    pub const ALL: [Bound; 4] = [Bound::Terms, Bound::Logs, Bound::Restarts, Bound::Messages];

    /// Returns the bound's name on the command line and in the JavaScript API.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Bound::Terms => "terms",
            Bound::Logs => "logs",
            Bound::Restarts => "restarts",
            Bound::Messages => "messages",
        }
    }

    /// Returns the value of this bound in `bounds`.
    pub(super) fn of(self, bounds: &Bounds) -> u64 {
        match self {
            Bound::Terms => bounds.term_max,
            Bound::Logs => bounds.log_max,
            Bound::Restarts => bounds.restarts_max.into(),
            Bound::Messages => bounds.messages_max.into(),
        }
    }
}

/// A set of bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BoundSet(u8);

impl BoundSet {
    pub(super) fn add(&mut self, bound: Bound) {
        self.0 |= 1 << bound as u8;
    }

    pub(super) fn extend(&mut self, other: BoundSet) {
        self.0 |= other.0;
    }

    /// Returns whether the set contains `bound`.
    #[must_use]
    pub fn has(self, bound: Bound) -> bool {
        self.0 >> (bound as u8) & 1 == 1
    }

    /// Iterates over the bounds in the set.
    pub fn iter(self) -> impl Iterator<Item = Bound> {
        Bound::ALL.into_iter().filter(move |&bound| self.has(bound))
    }
}
