//! Facts about the run's events that several panels need, as plain data.

use super::Tank;
use crate::explain::{Scene, Sentence, sentence};
use crate::i18n::Said;
use crate::questions::{Asked, why};
use crate::sim::{Event, EventId};
use std::sync::Arc;

impl Tank {
    /// An event up to the moment, if the trace still has it.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<Arc<Event>> {
        self.with(|run| run.event(id).cloned())
    }

    /// An event of the trace in words.
    #[must_use]
    pub fn sentence(&self, event: &Event) -> Sentence {
        self.with(|run| sentence(event, Scene::of(run)))
    }

    /// The question that asks why an event happened.
    #[must_use]
    pub fn why(&self, id: EventId) -> Asked {
        self.with(|run| why(run, id))
    }

    /// A question in words. They depend on the moment: why an entry is committed, or why it is not.
    #[must_use]
    pub fn wording(&self, asked: Asked) -> Said {
        self.with(|run| asked.label(run))
    }
}
