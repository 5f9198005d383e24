//! Fades everything in a chart that has nothing to do with what is selected.

use super::{MessageChart, PartSubject};
use crate::story::chart::diagram::{EVENTS_MAX, SpaceTimeDiagram, follow};
use wavetank_raft::{Index, Term};
use wavetank_sim::EventId;
use wavetank_timeline::Run;

impl MessageChart {
    /// Keeps an entry's way, from the client's request until each server has applied it.
    pub fn highlight_entry(&mut self, run: &Run, index: Index, term: Term) {
        let way = follow(&self.build_diagram(run), index, term);
        self.fade_unless(|subject| match subject.message {
            Some(name) => way.messages.contains(&name) || way.steps.iter().any(|it| it.message == Some(name)),
            None => {
                subject.entry == Some((index, term)) || way.steps.iter().any(|it| it.event == subject.event)
            }
        });
    }

    /// Keeps what happened before an event, and what happened after it, in Lamport's sense.
    pub fn highlight_cone(&mut self, run: &Run, event: EventId) {
        let diagram = self.build_diagram(run);
        let Some(cone) = diagram.place(event).and_then(|it| diagram.cone(it)) else {
            return;
        };
        self.fade_unless(|subject| {
            let whole = subject
                .message
                .and_then(|name| diagram.line(name))
                .filter(|it| it.sent_by.and(it.end).is_some());
            match whole {
                Some(line) => cone.has_line(line),
                // What lies beyond the diagram may be a cause.
                None => diagram.place(subject.event).is_none_or(|place| cone.contains(place)),
            }
        });
    }

    /// Returns the events that the chart spans. Hidden heartbeats count, since they carry causality too.
    fn build_diagram(&self, run: &Run) -> SpaceTimeDiagram {
        let ids = self.subjects.iter().map(|it| it.1.event);
        let first = run.events().partition_point(|it| Some(it.id) < ids.clone().min());
        let end = run.events().partition_point(|it| Some(it.id) <= ids.clone().max());
        let events = run.events().range(first.max(end.saturating_sub(EVENTS_MAX))..end);
        SpaceTimeDiagram::new(events.cloned().collect())
    }

    fn fade_unless(&mut self, is_kept: impl Fn(PartSubject) -> bool) {
        let keyed = self.figure.parts.iter_mut().filter(|part| part.key.is_some());
        keyed.zip(&self.subjects).for_each(|(part, (_, subject))| part.is_faded = !is_kept(*subject));
    }
}
