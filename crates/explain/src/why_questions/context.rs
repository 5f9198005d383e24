//! The data from which answers are computed: the current world, and the events up to a given one.

use crate::sentences::{EventDescriptionContext, EventSentence, reached, sentence};
use wavetank_raft::{RoleName, ServerId, ServerSet, quorum};
use wavetank_sim::{Event, EventId, Server, ServerSummary, World};
use wavetank_timeline::Run;

/// A run, and the last event to consider.
#[derive(Clone, Copy)]
pub(super) struct QuestionContext<'a> {
    pub(super) run: &'a Run,
    pub(super) upto: Option<EventId>,
}

impl<'a> QuestionContext<'a> {
    pub(super) fn world(self) -> &'a World {
        self.run.world()
    }

    pub(super) fn server(self, id: ServerId) -> Option<&'a Server> {
        self.world().server(id)
    }

    /// Returns a context that ignores the events after `event`.
    pub(super) fn until(self, event: EventId) -> QuestionContext<'a> {
        QuestionContext { upto: Some(event), ..self }
    }

    /// Returns the retained events up to `upto`, newest first.
    pub(super) fn events(self) -> impl Iterator<Item = &'a Event> {
        let events = self.run.events();
        let first = events.front().map_or(0, |event| event.id.0);
        let known = self.upto.map_or(events.len(), |upto| (upto.0 + 1).saturating_sub(first) as usize);
        events.range(..known.min(events.len())).rev().map(|event| &**event)
    }

    /// What happened to a server, newest first: the event, and the server before and after it.
    pub(super) fn server_history(
        self,
        server: ServerId,
    ) -> impl Iterator<Item = (&'a Event, ServerSummary, ServerSummary)> {
        self.events().filter(move |event| event.server == Some(server)).filter_map(|event| {
            let change = event.change.as_ref()?;
            Some((event, *change.before, *change.after))
        })
    }

    /// Whether the trace still begins with the run's first event.
    pub(super) fn has_whole_trace(self) -> bool {
        self.run.events().front().is_none_or(|event| event.id == EventId(0))
    }

    pub(super) fn describe(self, event: &Event) -> EventSentence {
        sentence(event, EventDescriptionContext::of(self.run))
    }

    /// The servers that run and exchange messages with this one in both directions, itself included.
    pub(super) fn reached_by(self, id: ServerId) -> ServerSet {
        reached(self.world(), id)
    }

    /// Whether a server exchanges messages with a majority.
    pub(super) fn reaches_majority(self, server: &Server) -> bool {
        quorum::is_quorum(server.node.configuration(), self.reached_by(server.node.id()))
    }
}

/// Whether the state change is the start of an election.
pub(super) fn starts_election(id: ServerId, before: &ServerSummary, after: &ServerSummary) -> bool {
    after.term > before.term && after.role != RoleName::Follower && after.voted_for == Some(id)
}
