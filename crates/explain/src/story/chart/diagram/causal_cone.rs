//! The causal past and future of an event, by Lamport's happened-before.

use super::message_lines::DiagramMessageLine;
use super::{SpaceTimeDiagram, event_endpoint, message_of};
use std::collections::BTreeMap;
use wavetank_sim::{Event, EventId, EventKind};

/// The causal past and future of one event, within the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalCone {
    /// The index of the event in the diagram.
    of: usize,
    reached: Vec<bool>,
}

impl CausalCone {
    /// Whether the event at this index is in the past, in the future, or the cone's own event.
    #[must_use]
    pub fn contains(&self, place: usize) -> bool {
        self.reached.get(place).copied().unwrap_or(false)
    }

    /// Whether a message's sending and arrival are both in the causal past, or both in the future.
    #[must_use]
    pub fn has_line(&self, line: &DiagramMessageLine) -> bool {
        line.sent_by.zip(line.end).is_some_and(|(from, to)| {
            self.contains(from) && self.contains(to) && (to <= self.of || from >= self.of)
        })
    }
}

impl SpaceTimeDiagram {
    /// Returns the causal past and future of the event at index `of`. `None` if the index is out of range.
    #[must_use]
    pub fn cone(&self, of: usize) -> Option<CausalCone> {
        let mut reached = vec![false; self.events.len()];
        *reached.get_mut(of)? = true;
        let predecessors = self.predecessors();

        // Events depend only on earlier ones, so one backward and one forward pass suffice.
        for place in (0..=of).rev() {
            if reached[place] {
                predecessors[place].into_iter().flatten().for_each(|before| reached[before] = true);
            }
        }

        // Ignore predecessors in the past: their other effects are not in this event's future.
        for place in of + 1..reached.len() {
            reached[place] =
                predecessors[place].into_iter().flatten().any(|before| before >= of && reached[before]);
        }
        Some(CausalCone { of, reached })
    }

    /// Returns for each event the previous one of its server or client, the one that sent its message, and its two causes.
    fn predecessors(&self) -> Vec<[Option<usize>; 4]> {
        let mut last_on_row = BTreeMap::new();
        let mut all = Vec::with_capacity(self.events.len());
        for (place, event) in self.events.iter().enumerate() {
            let previous = event_endpoint(event).and_then(|row| last_on_row.insert(row, place));
            let sender = message_of(event).and_then(|name| self.line(name)?.sent_by);
            let [first, second] = event.causes.map(|id| self.cause_index(event, id?));
            all.push([previous, sender, first, second]);
        }
        all
    }

    /// Returns the index of the cause `id`, if it is genuine.
    ///
    /// Servers start without an event, and then name event 0 as the cause, which may be unrelated. So a cause
    /// counts only if it is an action, or happened at the same server or client or at the sender.
    fn cause_index(&self, event: &Event, id: EventId) -> Option<usize> {
        let place = self.place(id)?;
        let cause = &self.events[place];
        let by_hand = matches!(cause.what, EventKind::Acted { .. });
        let sender = message_of(event).map(|name| name.from.into());
        let host_of_cause = event_endpoint(cause);
        let related =
            by_hand || host_of_cause.is_some() && [event_endpoint(event), sender].contains(&host_of_cause);
        (cause.id < event.id && related).then_some(place)
    }
}
