//! Looks up the run's events and their descriptions, for panels.

use super::Tank;
use crate::explain::{Scene, Sentence, sentence};
use crate::i18n::Said;
use crate::questions::{Asked, why};
use crate::sim::{Event, EventId};
use std::sync::Arc;

impl Tank {
    /// Returns a past event, if the trace still holds it.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<Arc<Event>> {
        self.with(|run| run.event(id).cloned())
    }

    /// Describes an event in a sentence.
    #[must_use]
    pub fn sentence(&self, event: &Event) -> Sentence {
        self.with(|run| sentence(event, Scene::of(run)))
    }

    /// The question that asks why an event happened.
    #[must_use]
    pub fn why(&self, id: EventId) -> Asked {
        self.with(|run| why(run, id))
    }

    /// Returns a question's text, which depends on the moment: why an entry is committed, or why it is not.
    #[must_use]
    pub fn wording(&self, asked: Asked) -> Said {
        self.with(|run| asked.label(run))
    }
}
