//! What a space-time diagram highlights: the events that are causally related to one event, and the way of one entry.
//!
//! **Everything is computed from the given events alone.** Earlier history shows only where an event names
//! it, and is never guessed. The size is bounded by [`EVENTS_MAX`].

mod causal_cone;
mod entry_lifecycle;
mod message_lines;

pub use causal_cone::CausalCone;
pub use entry_lifecycle::{EntryLifecycle, EntryLifecycleEvent, EntryLifecycleEventKind, follow};
pub use message_lines::DiagramMessageLine;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use wavetank_raft::ServerId;
use wavetank_sim::{Action, ClientId, Endpoint, Event, EventId, EventKind, PacketName};

/// The most events in one diagram. Later events are left out.
pub const EVENTS_MAX: usize = 10_000;

/// One row of the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DiagramRow {
    /// A client's row.
    Client(ClientId),
    /// A server's row.
    Server(ServerId),
}

impl fmt::Display for DiagramRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DiagramRow::Client(id) => id.short_name().fmt(f),
            DiagramRow::Server(id) => id.fmt(f),
        }
    }
}

impl From<Endpoint> for DiagramRow {
    fn from(end: Endpoint) -> DiagramRow {
        match end {
            Endpoint::Server(id) => DiagramRow::Server(id),
            Endpoint::Client(id) => DiagramRow::Client(id),
        }
    }
}

/// A range of a run's events, with the messages between them.
#[derive(Clone, Debug)]
pub struct SpaceTimeDiagram {
    events: Vec<Arc<Event>>,
    lines: BTreeMap<PacketName, DiagramMessageLine>,
}

impl SpaceTimeDiagram {
    /// Builds the diagram of the first [`EVENTS_MAX`] `events`, which must be sorted by id.
    #[must_use]
    pub fn new(mut events: Vec<Arc<Event>>) -> SpaceTimeDiagram {
        events.truncate(EVENTS_MAX);
        let lines = message_lines::build_message_lines(&events);
        SpaceTimeDiagram { events, lines }
    }

    /// Returns the events, oldest first. A `place` in this module is an index into this list.
    #[must_use]
    pub fn events(&self) -> &[Arc<Event>] {
        &self.events
    }

    /// Returns a message's line, if it is in the diagram.
    #[must_use]
    pub fn line(&self, name: PacketName) -> Option<&DiagramMessageLine> {
        self.lines.get(&name)
    }

    /// Returns the index of an event, if it is in the diagram.
    #[must_use]
    pub fn place(&self, id: EventId) -> Option<usize> {
        self.events.binary_search_by_key(&id, |event| event.id).ok()
    }
}

/// Returns the message that the event delivers, drops or queues.
pub(super) fn message_of(event: &Event) -> Option<PacketName> {
    match &event.what {
        EventKind::Delivered { message, .. }
        | EventKind::Dropped { message, .. }
        | EventKind::Queued { message, .. } => Some(*message),
        _ => None,
    }
}

/// Returns the server or client at which an event happened. `None` for network events and global actions.
pub(crate) fn event_endpoint(event: &Event) -> Option<DiagramRow> {
    match &event.what {
        EventKind::Delivered { message, .. } => Some(message.to.into()),
        EventKind::Woke { client, .. } | EventKind::Ticked { client } => Some(DiagramRow::Client(*client)),
        EventKind::Acted { action: Action::Submit { client, .. }, refused: None } => {
            Some(DiagramRow::Client(client.unwrap_or(ClientId::PERSON)))
        }
        _ => event.server.map(DiagramRow::Server),
    }
}
