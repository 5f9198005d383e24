//! Looks up the run's events and their descriptions, for panels.

use super::RunStore;
use std::sync::Arc;
use wavetank_base::i18n::LocalizedText;
use wavetank_explain::sentences::{EventDescriptionContext, EventSentence, sentence};
use wavetank_explain::why_questions::{QuestionAtEvent, why};
use wavetank_sim::{Event, EventId};

impl RunStore {
    /// Returns a past event, if the trace still holds it.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<Arc<Event>> {
        self.with_run(|run| run.event(id).cloned())
    }

    /// Describes an event in a sentence.
    #[must_use]
    pub fn describe_event(&self, event: &Event) -> EventSentence {
        self.with_run(|run| sentence(event, EventDescriptionContext::of(run)))
    }

    /// The question that asks why an event happened.
    #[must_use]
    pub fn why_question(&self, id: EventId) -> QuestionAtEvent {
        self.with_run(|run| why(run, id))
    }

    /// Returns a question's text, which depends on the moment: why an entry is committed, or why it is not.
    #[must_use]
    pub fn question_text(&self, asked: QuestionAtEvent) -> LocalizedText {
        self.with_run(|run| asked.label(run))
    }
}
