//! Builds the diagram's message lines, each from the sending to the delivery or loss.

use super::message_of;
use std::collections::BTreeMap;
use std::sync::Arc;
use wavetank_sim::{Event, EventKind, PacketName};

/// A message as a line between two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiagramMessageLine {
    /// The index of the sending event, if it is in the diagram.
    pub sent_by: Option<usize>,
    /// The index of the event that delivered or dropped the message, if it is in the diagram.
    pub end: Option<usize>,
}

/// Returns a line for each message that the events send, deliver, drop or queue.
pub(super) fn build_message_lines(events: &[Arc<Event>]) -> BTreeMap<PacketName, DiagramMessageLine> {
    let mut lines: BTreeMap<PacketName, DiagramMessageLine> = BTreeMap::new();
    for (place, event) in events.iter().enumerate() {
        if let Some(name) = message_of(event) {
            // The network duplicates a message without an event, so the copy was sent with its original.
            let sent_by = lines.get(&PacketName { copy: 0, ..name }).and_then(|original| original.sent_by);
            let line = lines.entry(name).or_insert(DiagramMessageLine { sent_by, end: None });
            if !matches!(event.what, EventKind::Queued { .. }) {
                line.end = Some(place);
            }
        }
        for &name in event.sent.iter() {
            lines.insert(name, DiagramMessageLine { sent_by: Some(place), end: None });
        }
    }
    lines
}
