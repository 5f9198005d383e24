//! A broken promise: which one, by whom, with which values, and through which events.

use super::Property;
use crate::i18n::{Arg, Said, say};
use crate::kv::Command;
use crate::raft::{Entry, Index, Log, Payload, ServerId, ServerSet};
use crate::sim::EventId;
use serde::{Serialize, Serializer};
use std::sync::Arc;

/// Stands for the start of a run where an event is remembered.
pub(super) const START: EventId = EventId(u64::MAX);

/// A promise that was broken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Violation {
    /// Which one.
    pub property: Property,
    /// The event after which it no longer held; the first one, if it did not hold from the start.
    pub event: EventId,
    /// When, in microseconds.
    pub at_us: u64,
    /// The servers that make it so.
    pub servers: ServerSet,
    /// The index in question, if there is one.
    pub index: Option<Index>,
    /// The values that make it so.
    pub values: Vec<Fact>,
    /// The events that make it so, in the order in which they happened; what was so from the start is
    /// left out. The last one is `event`.
    pub events: Vec<EventId>,
    /// What is wrong, in one sentence.
    pub sentence: Said,
}

/// A value with its name, in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Fact {
    /// What it is: `S1's entry 2`.
    #[serde(serialize_with = "written")]
    pub label: Arg,
    /// What it is worth: `term 3, x = 1`.
    #[serde(serialize_with = "written")]
    pub text: Arg,
}

fn written<S: Serializer>(arg: &Arg, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(arg)
}

/// What a property found wrong, before it is dated. In a box: mostly there is nothing to hand on.
#[derive(Debug)]
pub(super) struct Finding(Box<Found>);

#[derive(Debug)]
struct Found {
    servers: ServerSet,
    index: Option<Index>,
    values: Vec<Fact>,
    events: Vec<EventId>,
    sentence: Said,
}

impl Finding {
    pub(super) fn new(servers: impl IntoIterator<Item = ServerId>, sentence: Said) -> Finding {
        let servers = servers.into_iter().collect();
        let (values, events) = (Vec::new(), Vec::new());
        Finding(Box::new(Found { servers, index: None, values, events, sentence }))
    }

    pub(super) fn at(mut self, index: Index) -> Finding {
        self.0.index = Some(index);
        self
    }

    pub(super) fn value(mut self, label: impl Into<Arg>, text: impl Into<Arg>) -> Finding {
        self.0.values.push(Fact { label: label.into(), text: text.into() });
        self
    }

    /// Also because of that event.
    pub(super) fn since(mut self, event: impl IntoIterator<Item = EventId>) -> Finding {
        self.0.events.extend(event);
        self
    }

    pub(super) fn dated(self, property: Property, event: EventId, at_us: u64) -> Violation {
        let Found { servers, index, values, mut events, sentence } = *self.0;
        // What was so from the start was brought about by no event.
        events.retain(|event| *event != START);
        let event = if event == START { EventId(0) } else { event };
        events.push(event);
        crate::collections::sort(&mut events);
        events.dedup();
        Violation { property, event, at_us, servers, index, values, events, sentence }
    }
}

/// Whether two entries carry the same. Most servers share the memory of an entry with its leader.
pub(super) fn same(one: &Payload, other: &Payload) -> bool {
    match (one, other) {
        (Payload::Command(one), Payload::Command(other)) => Arc::ptr_eq(one, other) || one == other,
        _ => one == other,
    }
}

/// An entry in a few words.
pub(super) fn entry(entry: &Entry) -> Said {
    say!("property-entry", term = entry.term, content = payload(&entry.payload))
}

/// What an entry carries, in a few words.
pub(super) fn payload(payload: &Payload) -> Arg {
    match payload {
        Payload::Noop => say!("property-noop").into(),
        Payload::Configuration(configuration) => (*configuration).into(),
        Payload::Command(bytes) => match Command::decode(bytes) {
            Some(command) => (&command.op).into(),
            None => say!("property-no-command").into(),
        },
    }
}

/// What stands at a place of a log, in a few words.
pub(super) fn stands_at(log: &Log, index: Index) -> Said {
    match log.get(index) {
        Some(there) => entry(there),
        None if index == log.base_index() && index > Index(0) => {
            say!("property-end-of-snapshot", term = log.term_at(index).unwrap_or_default())
        }
        None if index < log.base_index() => say!("property-in-snapshot", last = log.base_index()),
        None => say!("property-beyond-log", last = log.last_index()),
    }
}

/// The label of what is on a server.
pub(super) fn on(server: ServerId) -> Said {
    say!("property-fact-on", server)
}

/// The label of the configuration that a server uses.
pub(super) fn uses(server: ServerId) -> Said {
    say!("property-fact-uses", server)
}
