//! A message with the events at its two ends.

use wavetank_sim::{Event, EventId, EventKind, PacketContent, PacketName};

pub(super) struct Arrow<'a> {
    pub name: PacketName,
    pub content: &'a PacketContent,
    /// `None` if the message was sent before the trace begins.
    pub sent: Option<EventId>,
    /// The delivery or loss. `None` while the message is on its way.
    pub end: Option<&'a Event>,
}

impl Arrow<'_> {
    pub fn is_delivered(&self) -> bool {
        self.end.is_some_and(|event| matches!(event.what, EventKind::Delivered { .. }))
    }

    /// Whether the message is on its way just before an event.
    pub fn is_under_way_at(&self, event: EventId) -> bool {
        self.sent < Some(event) && self.end.is_none_or(|end| end.id >= event)
    }

    pub fn is_request(&self) -> bool {
        match self.content {
            PacketContent::Raft(message) => message.is_request(),
            content => matches!(content, PacketContent::Request { .. }),
        }
    }
}

/// Returns the message that an event delivers or drops.
pub(in crate::story) fn read_arrival(event: &Event) -> Option<(PacketName, &PacketContent)> {
    match &event.what {
        EventKind::Delivered { message, content } | EventKind::Dropped { message, content, .. } => {
            Some((*message, content))
        }
        _ => None,
    }
}
