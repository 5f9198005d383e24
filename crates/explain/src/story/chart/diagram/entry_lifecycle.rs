//! Traces one log entry from the client's request until every server has applied it.

use super::{DiagramRow, SpaceTimeDiagram, event_endpoint, message_of};
use std::collections::BTreeSet;
use wavetank_raft::{Index, MessageBody, RoleName, ServerId, Term};
use wavetank_sim::{ClientId, Event, EventId, EventKind, PacketContent, PacketName};

/// What happened to the entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryLifecycleEventKind {
    /// A client sends the entry's command.
    Asked,
    /// A leader appends the entry to its log.
    Appended,
    /// A message with the entry is sent.
    Sent,
    /// A message with the entry is lost.
    Lost,
    /// A follower appends the entry to its log.
    Stored,
    /// A follower receives the entry without writing it: it has the entry already, or rejects the message.
    Known,
    /// The entry reaches the disk.
    Durable,
    /// A snapshot replaces the entry.
    Covered,
    /// commitIndex reaches the entry.
    Committed,
    /// The state machine applies the entry.
    Applied,
    /// The entry is overwritten, or lost in a crash.
    Gone,
    /// The response is sent to the client.
    Answered,
    /// The client receives the response.
    Heard,
}

/// One event in the life of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryLifecycleEvent {
    /// The index of the event in the diagram.
    pub place: usize,
    /// The event.
    pub event: EventId,
    /// The server or client at which the step happened.
    pub who: DiagramRow,
    /// What happened to the entry there.
    pub kind: EntryLifecycleEventKind,
    /// The message that was sent or received, if any.
    pub message: Option<PacketName>,
}

/// Everything that happened to one log entry within a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryLifecycle {
    /// The steps, in order.
    pub steps: Vec<EntryLifecycleEvent>,
    /// The messages that carried the entry.
    pub messages: BTreeSet<PacketName>,
}

/// Traces an entry through the diagram's events. A server is known to hold the entry only once an event shows
/// that: as the last entry of its log, or as one that it receives.
#[must_use]
pub fn follow(diagram: &SpaceTimeDiagram, index: Index, term: Term) -> EntryLifecycle {
    let mut way = EntryLifecycleBuilder {
        diagram,
        index,
        term,
        holders: BTreeSet::new(),
        request: None,
        messages: messages_carrying_entry(diagram, index, term),
        steps: Vec::new(),
    };
    way.request = way.find_request();
    for place in 0..diagram.events().len() {
        way.visit_event(place);
    }
    EntryLifecycle { steps: way.steps, messages: way.messages }
}

/// The messages that carry the entry.
fn messages_carrying_entry(diagram: &SpaceTimeDiagram, index: Index, term: Term) -> BTreeSet<PacketName> {
    let carries = |event: &Event| match &event.what {
        EventKind::Delivered { message, content }
        | EventKind::Dropped { message, content, .. }
        | EventKind::Queued { message, content } => carries_entry(content, index, term).then_some(*message),
        _ => None,
    };
    BTreeSet::from_iter(diagram.events().iter().filter_map(|event| carries(event)))
}

/// Whether a message carries that entry.
fn carries_entry(content: &PacketContent, index: Index, term: Term) -> bool {
    let PacketContent::Raft(message) = content else { return false };
    let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body else { return false };
    let Some(nth) = index.0.checked_sub(prev_index.0 + 1).and_then(|nth| usize::try_from(nth).ok()) else {
        return false;
    };
    entries.get(nth).is_some_and(|entry| entry.term == term)
}

/// Collects an entry's steps, event by event.
struct EntryLifecycleBuilder<'a> {
    diagram: &'a SpaceTimeDiagram,
    index: Index,
    term: Term,
    /// The servers known to have the entry in their logs.
    holders: BTreeSet<ServerId>,
    /// The client and serial number of the request that became the entry.
    request: Option<(ClientId, u32)>,
    messages: BTreeSet<PacketName>,
    steps: Vec<EntryLifecycleEvent>,
}

impl EntryLifecycleBuilder<'_> {
    fn event(&self, place: usize) -> &Event {
        &self.diagram.events()[place]
    }

    /// Whether a leader appends the entry in this event.
    fn is_appended(&self, event: &Event) -> bool {
        event.change.as_ref().is_some_and(|change| {
            let wrote = change.log_from.is_some_and(|from| from <= self.index);
            let after = &change.after;
            wrote
                && after.role == RoleName::Leader
                && after.term == self.term
                && self.index <= after.last_index
                && change.before.last_index < self.index
        })
    }

    /// Finds the client's request that became the entry, if it arrived within the diagram.
    fn find_request(&self) -> Option<(ClientId, u32)> {
        let event = self.diagram.events().iter().find(|event| self.is_appended(event))?;
        match &event.what {
            EventKind::Delivered { message, content: PacketContent::Request { serial, .. } } => {
                match message.from {
                    wavetank_sim::Endpoint::Client(client) => Some((client, *serial)),
                    wavetank_sim::Endpoint::Server(_) => None,
                }
            }
            _ => None,
        }
    }

    fn push_step(&mut self, place: usize, kind: EntryLifecycleEventKind, message: Option<PacketName>) {
        let event = self.event(place);
        let who = event_endpoint(event).or_else(|| message.map(|name| name.to.into()));
        let Some(who) = who else { return };
        self.steps.push(EntryLifecycleEvent { place, event: event.id, who, kind, message });
    }

    /// Records all steps of the entry in one event.
    fn visit_event(&mut self, place: usize) {
        let diagram = self.diagram;
        let event: &Event = &diagram.events()[place];
        self.visit_arrival(place, event);
        self.visit_state_change(place, event);
        for &name in event.sent.iter() {
            if self.messages.contains(&name) {
                self.push_step(place, EntryLifecycleEventKind::Sent, Some(name));
            } else if self.is_request(name) {
                self.push_step(place, EntryLifecycleEventKind::Asked, Some(name));
            } else if self.is_answer(name) {
                self.push_step(place, EntryLifecycleEventKind::Answered, Some(name));
            }
        }
    }

    /// Records the delivery or loss of a message with the entry or its response.
    fn visit_arrival(&mut self, place: usize, event: &Event) {
        let Some(name) = message_of(event) else { return };
        let carries = self.messages.contains(&name);
        match &event.what {
            EventKind::Dropped { .. } if carries => {
                self.push_step(place, EntryLifecycleEventKind::Lost, Some(name))
            }
            EventKind::Delivered { content: PacketContent::Response { serial, .. }, .. }
                if self.request.is_some_and(|(client, asked)| {
                    DiagramRow::Client(client) == name.to.into() && asked == *serial
                }) && event.finished.is_some() =>
            {
                self.push_step(place, EntryLifecycleEventKind::Heard, Some(name));
            }
            EventKind::Delivered { .. } if carries => {
                let stored = self.is_stored(event);
                self.push_step(
                    place,
                    if stored { EntryLifecycleEventKind::Stored } else { EntryLifecycleEventKind::Known },
                    Some(name),
                );
                if stored {
                    self.holders.extend(event.server);
                }
            }
            _ => {}
        }
    }

    /// Whether the range of the log that this event writes includes the entry's index.
    fn is_stored(&self, event: &Event) -> bool {
        event.change.as_ref().is_some_and(|change| {
            change.log_from.is_some_and(|from| from <= self.index) && self.index <= change.after.last_index
        })
    }

    /// Records the steps that show in the server's change of state.
    fn visit_state_change(&mut self, place: usize, event: &Event) {
        let (Some(server), Some(change)) = (event.server, &event.change) else { return };
        let (before, after) = (&change.before, &change.after);
        let index = self.index;
        if (before.last_index, before.last_term) == (index, self.term) {
            self.holders.insert(server);
        }

        let had = self.holders.contains(&server);
        let appended = self.is_appended(event);
        let stored =
            self.steps.last().is_some_and(|s| s.place == place && s.kind == EntryLifecycleEventKind::Stored);
        if appended {
            self.push_step(place, EntryLifecycleEventKind::Appended, None);
            self.holders.insert(server);
        } else if had && !stored && Self::is_gone(event, index) {
            self.push_step(place, EntryLifecycleEventKind::Gone, None);
            self.holders.remove(&server);
        }
        if (after.last_index, after.last_term) == (index, self.term) {
            self.holders.insert(server);
        }

        let covered = before.first_index <= index && index < after.first_index;
        if covered && (had || self.commits_elsewhere()) {
            self.push_step(place, EntryLifecycleEventKind::Covered, None);
            self.holders.insert(server);
        }

        if !self.holders.contains(&server) {
            return;
        }
        let reaches = |before: Index, after: Index| before < index && index <= after;
        if reaches(before.durable_index, after.durable_index) {
            self.push_step(place, EntryLifecycleEventKind::Durable, None);
        }
        if reaches(before.commit, after.commit) {
            self.push_step(place, EntryLifecycleEventKind::Committed, None);
        }
        if reaches(before.applied, after.applied) {
            self.push_step(place, EntryLifecycleEventKind::Applied, None);
        }
    }

    /// Whether the event overwrites or truncates the log at `index`. The caller checks that the server had
    /// the entry, and is not storing it again.
    fn is_gone(event: &Event, index: Index) -> bool {
        event.change.as_ref().is_some_and(|change| {
            change.log_from.is_some_and(|from| from <= index) && change.after.first_index <= index
                || change.after.last_index < index
        })
    }

    /// Whether any server has committed the entry. Only then must a received snapshot contain it.
    fn commits_elsewhere(&self) -> bool {
        self.steps.iter().any(|step| step.kind == EntryLifecycleEventKind::Committed)
    }

    /// Whether a message is the client's request, a repeated one included.
    fn is_request(&self, name: PacketName) -> bool {
        self.request.is_some_and(|(client, serial)| {
            DiagramRow::Client(client) == name.from.into()
                && self.client_message(name) == Some((true, serial))
        })
    }

    /// Whether a message is the response to the client's request.
    fn is_answer(&self, name: PacketName) -> bool {
        self.request.is_some_and(|(client, serial)| {
            DiagramRow::Client(client) == name.to.into() && self.client_message(name) == Some((false, serial))
        })
    }

    /// Returns whether a message is a request rather than a response, and its serial number. `None` for Raft
    /// messages and those still in flight.
    fn client_message(&self, name: PacketName) -> Option<(bool, u32)> {
        let line = self.diagram.line(name)?;
        match &self.event(line.end?).what {
            EventKind::Delivered { content, .. } | EventKind::Dropped { content, .. } => match content {
                PacketContent::Request { serial, .. } => Some((true, *serial)),
                PacketContent::Response { serial, .. } => Some((false, *serial)),
                PacketContent::Raft(_) => None,
            },
            _ => None,
        }
    }
}
