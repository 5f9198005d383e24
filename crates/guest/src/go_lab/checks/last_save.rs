//! Explains why state would not survive a crash: either it changed after the last save, or `Make` does not
//! give it back.

use crate::go_lab::protocol::kit_protocol::{GoKitResponse, SavedField};
use crate::protocol::server_step_record::GuestStep;
use crate::verdict_text::say;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument};
use wavetank_raft::ServerId;

/// A server's last save since it started.
#[derive(Default)]
pub struct LastSave {
    /// The source location, or `None` before the first save.
    at: Option<String>,
    fields: Vec<SavedField>,
    /// Whether a later step has changed the persistent state.
    is_outdated: bool,
}

impl LastSave {
    pub fn note_step(&mut self, GuestStep { before, after, .. }: &GuestStep, answer: &GoKitResponse) {
        if answer.saved.is_some() {
            *self = LastSave { at: answer.saved.clone(), fields: answer.at_save.clone(), is_outdated: false };
        } else if !self.fields.is_empty() {
            self.is_outdated |= before.hard() != after.hard() || before.log != after.log;
        }
    }

    /// Rewrites the judge's `finding` that the field with the name `paper` is not on the disk.
    pub fn explain(&self, server: ServerId, paper: &str, finding: LocalizedTextArgument) -> LocalizedText {
        let hint = match (self.at.as_deref(), self.fields.iter().find(|it| it.paper == paper)) {
            (None, _) => say!("lab-hint-never-saved"),
            (Some(at), None) => say!("lab-hint-saved", at),
            (Some(at), Some(saved)) => {
                let field = saved.name.as_str();
                let value = saved.value.as_str();
                if let Some(restored) = saved.restored.as_deref()
                    && !self.is_outdated
                {
                    // The judge's sentence would blame a missing save.
                    return say!("lab-lost-in-restart", server, field, value, at, restored);
                }
                say!("lab-hint-saved-value", at, field, value)
            }
        };
        say!("verdict-with-hint", finding, hint)
    }
}
