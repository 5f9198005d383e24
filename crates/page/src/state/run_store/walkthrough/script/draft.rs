//! The round for which the user is tapping servers.

use super::ScriptStore;
use crate::state::run_store::SelectedItem;
use wavetank_raft::{Index, ServerId, ServerSet};
use wavetank_scripts::what_if::moves;

/// A round for which the user is choosing the servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoundDraft {
    pub server: ServerId,
    pub kind: RoundKind,
    pub chosen: ServerSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundKind {
    Elect,
    Replicate { up_to: Option<Index>, is_unanswered: bool },
}

impl RoundDraft {
    pub fn line(self) -> String {
        match self.kind {
            RoundKind::Elect => moves::elect(self.server, self.chosen),
            RoundKind::Replicate { up_to, is_unanswered } => {
                moves::replicate(self.server, self.chosen, up_to, is_unanswered)
            }
        }
    }
}

impl ScriptStore {
    #[must_use]
    pub fn draft(&self) -> Option<RoundDraft> {
        self.open.borrow().as_ref()?.draft
    }

    pub fn set_draft(&self, draft: Option<RoundDraft>) {
        self.with_script(|script| script.draft = draft);
        self.run.get().0.updates.request_urgent();
    }

    /// Selects a server, or else adds it to the round that is being drafted, or removes it.
    pub fn choose_server(&self, id: ServerId) {
        let Some(mut draft) = self.draft() else {
            return self.run.get().0.selection.set(Some(SelectedItem::Server(id)));
        };
        if draft.chosen.contains(id) || id == draft.server {
            draft.chosen.remove(id)
        } else {
            draft.chosen.insert(id)
        }
        self.set_draft(Some(draft));
    }
}
