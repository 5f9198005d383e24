//! Says when a violation comes from a run's typed start.

use super::Recording;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::{Property, Violation};
use wavetank_raft::Rules;
use wavetank_sim::Action;
use wavetank_sim::notation::{VotedState, objections};

impl Recording {
    /// Whether all rules are on throughout, and Raft claims to tolerate every fault.
    fn keeps_all_rules(&self) -> bool {
        let is_fair = |action: &Action| match action {
            Action::SetRules { off } => *off == Rules::ALL_ON,
            // A lease does not survive every clock (D6.4.1).
            Action::SetClock { .. } => false,
            _ => !action.is_outside_fault_model(Rules::ALL_ON),
        };
        self.setup.rules_off == Rules::ALL_ON
            && !self.start.has_guests()
            && self.actions.iter().all(|it| is_fair(&it.action))
    }

    /// Says what is wrong with the start, if nothing else can have caused a violation.
    #[must_use]
    pub fn blame_start(&self, violation: &Violation) -> Option<LocalizedText> {
        let text = self
            .start
            .shorthand()
            .filter(|_| violation.property != Property::Liveness && self.keeps_all_rules())?;
        let state = VotedState::parse(text).ok()?;
        if !objections(&state.servers).is_empty() {
            return Some(say!("state-blame-impossible"));
        }
        state.list_contested_terms().next().map(|term| say!("state-blame-votes", term))
    }
}
