//! The caption of the displayed moment, and what it is about.

use super::{AnimatedMovement, RunStore};
use crate::browser::language::PageLanguage;
use wavetank_explain::story::{self, CaptionScope, Subject};
use wavetank_explain::why_questions::RunHeadline;
use wavetank_timeline::Run;

/// A caption with its subject, or `None` before anything has happened.
pub(super) type MarkedCaption = Option<(RunHeadline, Subject)>;

impl RunStore {
    /// Returns the violation that is shown, or else the story's caption. A lesson passes its step's first event.
    pub fn caption(&self, since: Option<u64>) -> Option<RunHeadline> {
        let round = self.round_summary().filter(|_| self.shown_violation().is_none());
        round.or_else(|| self.marked_caption(since).map(|(headline, _)| headline))
    }

    /// Returns the summary of the script's round that has led to the displayed moment.
    fn round_summary(&self) -> Option<RunHeadline> {
        let script = self.scripts().script()?;
        let transcript = &script.played.transcript;
        let at = (0..script.done).rfind(|at| transcript.is_step(*at))?;
        transcript.lines[at].summary.clone()
    }

    /// Returns the servers and entries that the caption is about.
    pub fn subject(&self, since: Option<u64>) -> Subject {
        self.marked_caption(since).map(|(_, subject)| subject).unwrap_or_default()
    }

    fn marked_caption(&self, since: Option<u64>) -> MarkedCaption {
        if let Some(caption) = self.walkthroughs().narrated_caption().filter(|_| since.is_none()) {
            return caption;
        }
        let has_begun = since.is_none_or(|since| self.with_shown(|run| run.world().events() > since));
        if has_begun && let Some(violation) = self.shown_violation() {
            // A violation has marks of its own.
            return Some((RunHeadline::of_violation(&violation), Subject::default()));
        }

        let language = PageLanguage::current().code;
        if self.0.language.replace(language) != language {
            self.0.narrator.take();
            self.0.reading.borrow_mut().release_caption();
        }
        self.held_caption(since).unwrap_or_else(|| self.tell_moment(since))
    }

    /// Returns the story's last line as far as it has come, even if further servers are about to join it.
    pub(super) fn tell_moment(&self, since: Option<u64>) -> MarkedCaption {
        let scope = since.map_or(CaptionScope::Run, |since| {
            let move_start = if self.is_playing() || self.is_animating() {
                None
            } else if self.walkthroughs().has_walkthrough() {
                Some(since)
            } else {
                self.move_start()
            };
            CaptionScope::Lesson { since, move_start }
        });
        let tell = |run: &Run| story::marked_caption(&mut self.0.narrator.borrow_mut(), run, scope);
        // While time passes in an animation, the sentence must not grow with each server that joins it.
        let is_waiting = matches!(self.movement(), Some((AnimatedMovement::Wait { .. }, _)));
        if is_waiting { self.with_run(tell) } else { self.with_shown(tell) }
    }
}
