//! Reads from the run what the caption says before any significant event, and which question explains it.

use crate::state::run_store::RunStore;
use wavetank_base::i18n::say;
use wavetank_explain::sentences::CaptionText;
use wavetank_explain::why_questions::{QuestionAtEvent, RunHeadline};
use wavetank_timeline::StartState;

/// Returns the caption for a run without significant events.
pub fn initial_caption(run_store: &RunStore) -> CaptionText {
    run_store.with_timeline(|timeline| {
        let has_guests = !timeline.run().world().guest_ids().is_empty();
        let first = has_guests || timeline.recording().start == StartState::Empty;
        CaptionText::of_message(&say!("panel-caption-begin", first))
    })
}

/// The question that explains a headline.
pub fn explaining_question(run_store: &RunStore, status: &RunHeadline) -> QuestionAtEvent {
    run_store.with_run(|run| status.why(run))
}
