//! Live runs: a learner's servers (guests) are still running in the sandbox, and extend the run as it plays.

use super::{RunAuthor, RunStore};
use crate::i18n::LocalizedText;
use crate::sim::EventId;
use crate::timeline::Timeline;
use wavetank_guest::live_run::LearnerCodeRunResult;

impl RunStore {
    /// Opens a live run with its guests' first steps. If the recording is invalid, the current run stays
    /// open.
    pub fn begin_live(&self, watched: &LearnerCodeRunResult) -> Result<(), String> {
        let mut timeline = Timeline::of(&watched.recording).map_err(|why| why.to_string())?;
        timeline.set_live(true);
        // Otherwise the first picture would show servers that have not started.
        timeline.take_answers(watched.recording.start.clone(), watched.events)?;
        self.open_as(RunAuthor::Page, || self.replace_timeline(timeline));
        self.play();
        Ok(())
    }

    /// Marks the run as no longer live, because its guests have stopped.
    pub fn end_live(&self) {
        self.0.timeline.borrow_mut().set_live(false);
        self.request_urgent_update();
    }

    /// Adds the guests' new steps to the open branch. Fails if they contradict earlier steps.
    pub fn take_answers(&self, watched: LearnerCodeRunResult) -> Result<(), LocalizedText> {
        self.0.printed.replace(watched.printed);
        self.0.timeline.borrow_mut().take_answers(watched.recording.start, watched.events)?;
        self.save_branches();
        self.save_position();
        self.pause_on_violation();
        Ok(())
    }

    /// What a guest printed in an event.
    #[must_use]
    pub fn guest_output(&self, event: EventId) -> Option<String> {
        let printed = self.0.printed.borrow();
        printed.binary_search_by_key(&event.0, |it| it.0).ok().map(|at| printed[at].1.clone())
    }
}
