//! Evaluates goals and reads violations on the encoded states of a search.

use super::model_server::Local;
use super::safety_history::{Note, Past};
use super::state_space::Space;
use crate::check::Property;
use crate::check::goal::{Goal, Scene};
use crate::collections::Set;
use crate::raft::{Index, Node, Rules, ServerId, Term};

/// A read-only view of an encoded state, on which a goal can be evaluated.
#[derive(Clone, Copy)]
pub struct View<'a> {
    space: &'a Space<'a>,
    row: &'a [u32],
}

impl<'a> View<'a> {
    pub(super) fn new(space: &'a Space, row: &'a [u32]) -> View<'a> {
        View { space, row }
    }

    /// The servers, S1 first.
    pub fn servers(&self) -> impl Iterator<Item = &'a Local> + Clone {
        self.space.servers(self.row)
    }

    /// Returns the earlier leaders, commits and violations.
    #[must_use]
    pub fn past(&self) -> &'a Past {
        self.space.past(self.row)
    }
}

impl Scene for View<'_> {
    fn servers(&self) -> u8 {
        self.space.frame().servers as u8
    }

    fn node(&self, id: ServerId) -> Option<&Node> {
        View::servers(self).nth(id.slot()).map(|local| &local.node)
    }

    fn up(&self, id: ServerId) -> bool {
        View::servers(self).nth(id.slot()).is_some_and(|local| local.up)
    }

    fn rules(&self) -> Rules {
        self.space.frame().rules
    }

    fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.past().leaders.get(&term)?.first().copied()
    }

    fn committed(&self, index: Index) -> Option<(Term, Term)> {
        let slot = usize::try_from(index.0.checked_sub(1)?).ok()?;
        self.past().committed.get(slot).map(|(entry, in_term)| (entry.term, *in_term))
    }

    fn violated(&self, property: Property) -> bool {
        self.past().violated.contains(&property)
    }
}

impl Space<'_> {
    /// Records in the state's history which of the goal's conditions on earlier states have held.
    pub(super) fn remember(&mut self, row: &mut [u32], goal: &Goal) {
        let memory = self.gist(row).memory;
        let more = goal.remember(&View::new(self, row), memory);
        if more != memory {
            self.note(row, Note::Remembers(more));
        }
    }

    /// Removes the violated properties from the state and returns them. Does nothing unless the search
    /// reports violations.
    pub(super) fn told(&mut self, row: &mut [u32]) -> Set<Property> {
        if !self.frame.tells || self.past(row).violated.is_empty() {
            return Set::new();
        }
        let violated = self.past(row).violated.clone();
        self.note(row, Note::Told);
        violated
    }

    /// Returns whether `goal` holds in a state whose goal memory is up to date. Always `false` in a search
    /// that reports violations.
    pub(super) fn holds(&self, row: &[u32], goal: &Goal) -> bool {
        !self.frame.tells && goal.holds(&View::new(self, row), self.gist(row).memory)
    }
}
