//! Access to earlier events, which are needed to describe the current one.

use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_sim::{Event, EventId, ServerStateChange, ServerSummary};
use wavetank_timeline::Run;

/// The context for describing an event: the size of the cluster and the trace.
#[derive(Clone, Copy, Debug)]
pub struct EventDescriptionContext<'a> {
    /// How many servers there are.
    pub servers: u8,
    /// The retained events, oldest first.
    pub trace: &'a VecDeque<Arc<Event>>,
}

impl<'a> EventDescriptionContext<'a> {
    /// Returns the context of a run.
    #[must_use]
    pub fn of(run: &'a Run) -> EventDescriptionContext<'a> {
        EventDescriptionContext { servers: run.world().servers().len() as u8, trace: run.events() }
    }

    /// Returns an event, or `None` if it is not in the trace.
    #[must_use]
    pub fn event(self, id: EventId) -> Option<&'a Event> {
        self.trace.get(self.position(id)?).map(|event| &**event)
    }

    /// Returns the events before `id`, newest first.
    pub fn before(self, id: EventId) -> impl Iterator<Item = &'a Event> {
        let known = self.position(id).unwrap_or(0).min(self.trace.len());
        self.trace.range(..known).rev().map(|event| &**event)
    }

    fn position(self, id: EventId) -> Option<usize> {
        let first = self.trace.front()?.id;
        usize::try_from(id.0.checked_sub(first.0)?).ok()
    }
}

/// Returns the server's state before and after the event. Panics if the event is not a server's step.
pub(super) fn change_of(event: &Event) -> (ServerSummary, ServerSummary) {
    let ServerStateChange { before, after, .. } =
        event.change.as_ref().expect("an event of a server has its change");
    (**before, **after)
}
