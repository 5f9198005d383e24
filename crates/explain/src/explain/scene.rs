//! What a sentence may consult: a server before and after the event, and the events that went before.

use crate::sim::{Brief, Change, Event, EventId};
use crate::timeline::Run;
use std::collections::VecDeque;
use std::sync::Arc;

/// What a sentence may consult besides the event itself: how many servers there are, and what went
/// before.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    /// How many servers there are.
    pub servers: u8,
    /// The events that are known, oldest first.
    pub trace: &'a VecDeque<Arc<Event>>,
}

impl<'a> Scene<'a> {
    /// What a run knows.
    #[must_use]
    pub fn of(run: &'a Run) -> Scene<'a> {
        Scene { servers: run.world().servers().len() as u8, trace: run.events() }
    }

    /// An event, if it is still known.
    #[must_use]
    pub fn event(self, id: EventId) -> Option<&'a Event> {
        self.trace.get(self.place(id)?).map(|event| &**event)
    }

    /// The events before that one, newest first.
    pub fn before(self, id: EventId) -> impl Iterator<Item = &'a Event> {
        let known = self.place(id).unwrap_or(0).min(self.trace.len());
        self.trace.range(..known).rev().map(|event| &**event)
    }

    fn place(self, id: EventId) -> Option<usize> {
        let first = self.trace.front()?.id;
        usize::try_from(id.0.checked_sub(first.0)?).ok()
    }
}

/// The server that an event has happened to, before and after it.
pub(super) fn change_of(event: &Event) -> (Brief, Brief) {
    let Change { before, after, .. } = event.change.as_ref().expect("an event of a server has its change");
    (**before, **after)
}
