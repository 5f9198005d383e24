//! The report of a violated property, with the servers, values and events involved.

use super::Property;
use serde::{Serialize, Serializer};
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Entry, Index, Log, Payload, ServerId, ServerSet};
use wavetank_sim::EventId;
use wavetank_sim::kv::KvCommand;

/// A placeholder event for facts that held from the start of the run.
pub(super) const START: EventId = EventId(u64::MAX);

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Violation {
    /// The violated property.
    pub property: Property,
    /// The event that violated the property, or the first event if the initial state did.
    pub event: EventId,
    /// The time of the violation, in microseconds.
    pub at_us: u64,
    /// The servers involved.
    pub servers: ServerSet,
    /// The log index involved, if any.
    pub index: Option<Index>,
    /// The values that show the violation.
    pub values: Vec<ViolationDetail>,
    /// The events that led to the violation, in order, ending with `event`.
    pub events: Vec<EventId>,
    /// What is wrong, in one sentence.
    pub sentence: LocalizedText,
}

/// A labelled value in the report of a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ViolationDetail {
    /// The label, such as `S1's entry 2`.
    #[serde(serialize_with = "written")]
    pub label: LocalizedTextArgument,
    /// The value, such as `term 3, x = 1`.
    #[serde(serialize_with = "written")]
    pub text: LocalizedTextArgument,
}

fn written<S: Serializer>(arg: &LocalizedTextArgument, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(arg)
}

/// A violation that has no property, event or time yet. Boxed, so that the usual `None` is cheap to return.
#[derive(Debug)]
pub(super) struct ViolationDraft(Box<ViolationDraftData>);

#[derive(Debug)]
struct ViolationDraftData {
    servers: ServerSet,
    index: Option<Index>,
    values: Vec<ViolationDetail>,
    events: Vec<EventId>,
    sentence: LocalizedText,
}

impl ViolationDraft {
    pub(super) fn new(
        servers: impl IntoIterator<Item = ServerId>,
        sentence: LocalizedText,
    ) -> ViolationDraft {
        let servers = servers.into_iter().collect();
        let (values, events) = (Vec::new(), Vec::new());
        ViolationDraft(Box::new(ViolationDraftData { servers, index: None, values, events, sentence }))
    }

    pub(super) fn at(mut self, index: Index) -> ViolationDraft {
        self.0.index = Some(index);
        self
    }

    pub(super) fn value(
        mut self,
        label: impl Into<LocalizedTextArgument>,
        text: impl Into<LocalizedTextArgument>,
    ) -> ViolationDraft {
        self.0.values.push(ViolationDetail { label: label.into(), text: text.into() });
        self
    }

    /// Adds events that contributed to the violation.
    pub(super) fn caused_by(mut self, event: impl IntoIterator<Item = EventId>) -> ViolationDraft {
        self.0.events.extend(event);
        self
    }

    pub(super) fn into_violation(self, property: Property, event: EventId, at_us: u64) -> Violation {
        let ViolationDraftData { servers, index, values, mut events, sentence } = *self.0;

        // Facts of the initial state have no event to cite.
        events.retain(|event| *event != START);
        let event = if event == START { EventId(0) } else { event };
        events.push(event);
        wavetank_base::collections::sort(&mut events);
        events.dedup();

        Violation { property, event, at_us, servers, index, values, events, sentence }
    }
}

/// Whether two payloads are equal. Compares pointers first, since servers usually share a command's bytes.
pub(super) fn same_payload(one: &Payload, other: &Payload) -> bool {
    match (one, other) {
        (Payload::Command(one), Payload::Command(other)) => Arc::ptr_eq(one, other) || one == other,
        _ => one == other,
    }
}

/// Describes an entry's term and content.
pub(super) fn describe_entry(entry: &Entry) -> LocalizedText {
    say!("property-entry", term = entry.term, content = describe_payload(&entry.payload))
}

/// Describes an entry's content.
pub(super) fn describe_payload(payload: &Payload) -> LocalizedTextArgument {
    match payload {
        Payload::Noop => say!("property-noop").into(),
        Payload::Configuration(configuration) => (*configuration).into(),
        Payload::Command(bytes) => match KvCommand::decode(bytes) {
            Some(command) => (&command.op).into(),
            None => say!("property-no-command").into(),
        },
    }
}

/// Describes the entry at `index`, or says that it is compacted or beyond the log's end.
pub(super) fn describe_log_at(log: &Log, index: Index) -> LocalizedText {
    match log.get(index) {
        Some(there) => describe_entry(there),
        None if index == log.base_index() && index > Index(0) => {
            say!("property-end-of-snapshot", term = log.term_at(index).unwrap_or_default())
        }
        None if index < log.base_index() => say!("property-in-snapshot", last = log.base_index()),
        None => say!("property-beyond-log", last = log.last_index()),
    }
}

/// Returns the label for a value stored on `server`.
pub(super) fn server_label(server: ServerId) -> LocalizedText {
    say!("property-fact-on", server)
}

/// The label of the configuration that a server uses.
pub(super) fn configuration_label(server: ServerId) -> LocalizedText {
    say!("property-fact-uses", server)
}
