//! The causal past and future of an event in the space-time diagram.

use super::message_lines::DiagramMessageLine;
use super::{DiagramEventPoint, SpaceTimeDiagram, event_endpoint, message_of};
use crate::sim::{Event, EventId, EventKind};
use std::sync::Arc;

/// Marks a missing predecessor.
const NONE: u32 = u32::MAX;

/// The relation that defines an event's causal past.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CausalRelation {
    /// Lamport's happened-before: earlier events of the same server or client, and the sending of received
    /// messages.
    #[default]
    HappenedBefore,
    /// Only the causes that the simulator records: the event that sent the message, set the timer or began
    /// the write, or a manual action. A subset of happened-before.
    Causes,
}

/// The indexes of an event's immediate predecessors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct EventPredecessors {
    /// The previous event of the same server or client, and the event that sent the message.
    order: [u32; 2],
    causes: [u32; 2],
}

impl EventPredecessors {
    /// Returns the indexes of the immediate predecessors under `relation`.
    pub(super) fn indexes(self, relation: CausalRelation) -> impl Iterator<Item = usize> {
        let order = if relation == CausalRelation::HappenedBefore { self.order } else { [NONE; 2] };
        order.into_iter().chain(self.causes).filter(|&place| place != NONE).map(|place| place as usize)
    }
}

/// Computes the immediate predecessors of each event.
pub(super) fn predecessors(
    events: &[Arc<Event>],
    points: &[DiagramEventPoint],
    lines: &[DiagramMessageLine],
) -> Vec<EventPredecessors> {
    let mut senders = vec![NONE; events.len()];
    for line in lines {
        for arrived in line.end.place().into_iter().chain(line.waits) {
            senders[arrived] = line.sent_by.map_or(NONE, |place| place as u32);
        }
    }

    let rows = points.iter().map(|point| point.row + 1).max().unwrap_or(0);
    let mut last = vec![NONE; rows];
    let mut all = Vec::with_capacity(events.len());
    for (place, (event, point)) in events.iter().zip(points).enumerate() {
        let on_row = if point.takes_part { last[point.row] } else { NONE };
        let cause = |id: Option<EventId>| id.and_then(|id| cause_index(events, event, id)).unwrap_or(NONE);
        all.push(EventPredecessors { order: [on_row, senders[place]], causes: event.causes.map(cause) });
        if point.takes_part {
            last[point.row] = place as u32;
        }
    }
    all
}

/// Returns the index of the cause `id`, if it is genuine.
///
/// Servers start without an event, and then name event 0 as the cause, which may be unrelated. So a cause
/// counts only if it is an action, or happened at the same server or client or at the sender.
fn cause_index(events: &[Arc<Event>], event: &Event, id: EventId) -> Option<u32> {
    let place = events.binary_search_by_key(&id, |event| event.id).ok()?;
    let cause = &events[place];
    let by_hand = matches!(cause.what, EventKind::Acted { .. });
    let sender = message_of(event).map(|name| name.from.into());
    let host_of_cause = event_endpoint(cause);
    let related =
        by_hand || host_of_cause.is_some() && [event_endpoint(event), sender].contains(&host_of_cause);
    (cause.id < event.id && related).then_some(place as u32)
}

/// The causal past and future of one event, within the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalCone {
    /// The index of the event in the diagram.
    pub of: usize,
    /// The relation that was followed.
    pub relation: CausalRelation,
    /// The number of events in the causal past.
    pub past: usize,
    /// The number of events in the causal future.
    pub future: usize,
    reached: Vec<bool>,
}

impl CausalCone {
    /// Whether the event at this index is in the past, in the future, or the cone's own event.
    #[must_use]
    pub fn contains(&self, place: usize) -> bool {
        self.reached.get(place).copied().unwrap_or(false)
    }

    /// Whether an event is in the past of this one.
    #[must_use]
    pub fn is_past(&self, place: usize) -> bool {
        place < self.of && self.contains(place)
    }

    /// Whether an event is in the future of this one.
    #[must_use]
    pub fn is_future(&self, place: usize) -> bool {
        place > self.of && self.contains(place)
    }

    /// Whether a message's sending and arrival are both in the causal past, or both in the future.
    #[must_use]
    pub fn has_line(&self, line: &DiagramMessageLine) -> bool {
        let both = line.sent_by.zip(line.end.place());
        both.is_some_and(|(from, to)| {
            self.contains(from) && self.contains(to) && (to <= self.of || from >= self.of)
        })
    }
}

impl SpaceTimeDiagram {
    /// Returns the causal past and future of the event at index `of`. `None` if the index is out of range.
    #[must_use]
    pub fn cone(&self, of: usize, relation: CausalRelation) -> Option<CausalCone> {
        let mut reached = vec![false; self.before.len()];
        *reached.get_mut(of)? = true;

        // Events depend only on earlier ones, so one backward and one forward pass suffice.
        for place in (0..=of).rev() {
            if reached[place] {
                self.before[place].indexes(relation).for_each(|before| reached[before] = true);
            }
        }
        let past = reached[..of].iter().filter(|&&is| is).count();

        // Ignore predecessors in the past: their other effects are not in this event's future.
        for place in of + 1..reached.len() {
            reached[place] =
                self.before[place].indexes(relation).any(|before| before >= of && reached[before]);
        }
        let future = reached[of + 1..].iter().filter(|&&is| is).count();
        Some(CausalCone { of, relation, past, future, reached })
    }
}
