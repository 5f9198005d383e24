//! The bounds of a search by name, and which of them it has met.

use super::model::Bounds;

/// A bound of a search.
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
    /// All of them.
    pub const ALL: [Bound; 4] = [Bound::Terms, Bound::Logs, Bound::Restarts, Bound::Messages];

    /// Its name at the command line and in programs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Bound::Terms => "terms",
            Bound::Logs => "logs",
            Bound::Restarts => "restarts",
            Bound::Messages => "messages",
        }
    }

    /// What it is among these bounds.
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

    /// Whether it is among them.
    #[must_use]
    pub fn has(self, bound: Bound) -> bool {
        self.0 >> (bound as u8) & 1 == 1
    }

    /// Those that are in it.
    pub fn iter(self) -> impl Iterator<Item = Bound> {
        Bound::ALL.into_iter().filter(move |&bound| self.has(bound))
    }
}
