//! Decides where *Next* and *Back* stop, in a live run and in a recorded one alike.

use crate::account::importance::{Importance, has_notable_deed};
use crate::account::round::Round;
use wavetank_raft::Rule;
use wavetank_sim::{Action, EventKind};

/// The rules whose refusal changes nothing, and is the point of its message all the same.
const REFUSALS: [Rule; 3] = [Rule::OneVotePerTerm, Rule::CommitOnlyCurrentTerm, Rule::DropStaleReplies];

impl Round {
    /// Whether the round is worth a press of *Next*. Routine never is, such as a server that times out again. While time is
    /// stopped, every message is an action, so only those count that change or refuse something.
    #[must_use]
    pub fn is_stop(&self, is_time_stopped: bool) -> bool {
        let event = self.last();
        match &event.what {
            _ if self.importance() == Importance::Routine => false,
            EventKind::Acted { action: Action::Manual { .. }, .. } => false,
            _ if !is_time_stopped || self.importance() == Importance::Major => true,
            EventKind::Acted { action, .. } => {
                !matches!(action, Action::Drop { .. } | Action::Deliver { .. } | Action::Send { .. })
            }
            _ => {
                has_notable_deed(event)
                    || event.guards.iter().any(|it| it.refused() && REFUSALS.contains(&it.rule))
            }
        }
    }
}
