//! Evaluates goals and reads violations on the encoded states of a search.

use super::model_server::ModelServer;
use super::safety_history::{SafetyHistory, SafetyHistoryUpdate};
use super::state_space::StateSpace;
use std::collections::BTreeSet;
use wavetank_check::Property;
use wavetank_check::goal::{Goal, GoalContext};
use wavetank_raft::{Index, Node, Rules, ServerId, Term};

/// A read-only view of an encoded state, on which a goal can be evaluated.
#[derive(Clone, Copy)]
pub struct ModelStateView<'a> {
    space: &'a StateSpace<'a>,
    row: &'a [u32],
}

impl<'a> ModelStateView<'a> {
    pub(super) fn new(space: &'a StateSpace, row: &'a [u32]) -> ModelStateView<'a> {
        ModelStateView { space, row }
    }

    /// The servers, S1 first.
    pub fn servers(&self) -> impl Iterator<Item = &'a ModelServer> + Clone {
        self.space.servers(self.row)
    }

    /// Returns the earlier leaders, commits and violations.
    #[must_use]
    pub fn past(&self) -> &'a SafetyHistory {
        self.space.history(self.row)
    }
}

impl GoalContext for ModelStateView<'_> {
    fn servers(&self) -> u8 {
        self.space.config().servers as u8
    }

    fn node(&self, id: ServerId) -> Option<&Node> {
        ModelStateView::servers(self).nth(id.slot()).map(|local| &local.node)
    }

    fn up(&self, id: ServerId) -> bool {
        ModelStateView::servers(self).nth(id.slot()).is_some_and(|local| local.up)
    }

    fn rules(&self) -> Rules {
        self.space.config().rules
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

impl StateSpace<'_> {
    /// Records in the state's history which of the goal's conditions on earlier states have held.
    pub(super) fn update_goal_memory(&mut self, row: &mut [u32], goal: &Goal) {
        let memory = self.history_summary(row).memory;
        let more = goal.remember(&ModelStateView::new(self, row), memory);
        if more != memory {
            self.update_history(row, SafetyHistoryUpdate::GoalMemory(more));
        }
    }

    /// Removes the violated properties from the state and returns them. Does nothing unless the search
    /// reports violations.
    pub(super) fn take_violations(&mut self, row: &mut [u32]) -> BTreeSet<Property> {
        if !self.config.reports_violations || self.history(row).violated.is_empty() {
            return BTreeSet::new();
        }
        let violated = self.history(row).violated.clone();
        self.update_history(row, SafetyHistoryUpdate::ViolationsReported);
        violated
    }

    /// Returns whether `goal` holds in a state whose goal memory is up to date. Always `false` in a search
    /// that reports violations.
    pub(super) fn goal_holds(&self, row: &[u32], goal: &Goal) -> bool {
        !self.config.reports_violations
            && goal.holds(&ModelStateView::new(self, row), self.history_summary(row).memory)
    }
}
