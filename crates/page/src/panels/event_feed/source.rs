//! Builds the event feed's rows from a window of the trace. Each event is described once, and only when the
//! window reaches it.

use crate::state::run_store::RunStore;
use std::collections::VecDeque;
use std::rc::Rc;
use wavetank_base::i18n::LocalizedText;
use wavetank_explain::sentences::{
    EventDescriptionContext, EventFilter, EventSentence, election_of, fold_elections, sentence,
};
use wavetank_explain::story::{Narrator, Round};
use wavetank_raft::{MessageBody, Term};
use wavetank_sim::{Event, EventId, EventKind, PacketContent};
use wavetank_timeline::Run;

/// The maximum number of rows in the feed.
pub const ROWS_MAX: usize = 200;
/// The maximum number of events to describe in one update, while looking for rows that pass the filter.
const SCANNED_EVENTS_MAX: usize = 4000;
/// As the trace drops old events, the story's start follows in steps of this size. Each step has the rest read again.
const STORY_STRIDE: u64 = 2000;

/// One described event, or a line of the story with its last event. Two are equal if they have the same run and event ID.
#[derive(Clone, Debug)]
pub struct FeedEvent {
    /// Identifies the run.
    pub generation: u64,
    /// The time of the event, in microseconds.
    pub at_us: u64,
    pub sentence: EventSentence,
    /// The term of the election under which this event is folded, if any.
    pub election: Option<Term>,
}

impl FeedEvent {
    #[must_use]
    pub fn event(&self) -> EventId {
        self.sentence.about.event
    }
}

impl PartialEq for FeedEvent {
    fn eq(&self, other: &FeedEvent) -> bool {
        (self.generation, self.event()) == (other.generation, other.event())
    }
}

/// The data from which the event feed is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct EventFeedView {
    /// The rows, newest at the end.
    pub rows: Vec<Rc<FeedEvent>>,
    /// Whether there are events before the first row.
    pub more_before: bool,
    /// Whether a heartbeat has arrived since the last row, and no event since then passes the filter.
    pub heartbeats_after: bool,
    /// Whether there is any event at all.
    pub has_events: bool,
    /// How many servers there are.
    pub servers: u8,
}

/// A line of the event feed.
#[derive(Clone, Debug, PartialEq)]
pub struct EventFeedLine {
    /// The line's event. For an election, the win, or else its first event.
    pub row: Rc<FeedEvent>,
    pub kind: EventFeedLineKind,
}

/// Whether a line of the feed shows a single event, an election, or part of an election.
#[derive(Clone, Debug, PartialEq)]
pub enum EventFeedLineKind {
    /// An event outside any folded election.
    Event,
    /// A whole election. `summary`, if present, replaces the event's sentence.
    Election { steps: usize, summary: Option<LocalizedText>, open: bool },
    /// One event of the expanded election.
    Step,
}

impl EventFeedView {
    /// The lines to draw: one for each election, followed by its steps if it is the `open` one.
    pub fn lines(&self, open: Option<Term>) -> Vec<EventFeedLine> {
        let sentences: Vec<_> = self.rows.iter().map(|row| (&row.sentence, row.election)).collect();

        let mut lines = Vec::new();
        for item in fold_elections(&sentences) {
            if item.lines.len() == 1 {
                lines.push(self.line(item.main, EventFeedLineKind::Event));
                continue;
            }

            let open = self.rows[item.main].election == open;
            let kind = EventFeedLineKind::Election { steps: item.lines.len(), summary: item.summary, open };
            lines.push(self.line(item.main, kind));
            if open {
                lines.extend(item.lines.iter().map(|&index| self.line(index, EventFeedLineKind::Step)));
            }
        }
        lines
    }

    fn line(&self, index: usize, kind: EventFeedLineKind) -> EventFeedLine {
        EventFeedLine { row: Rc::clone(&self.rows[index]), kind }
    }
}

/// The feed's previous rows, kept so that only new events need describing.
#[derive(Debug, Default)]
pub struct EventFeedCache {
    key: Option<(u64, EventFilter, Option<EventId>, usize)>,
    /// The first event that has not been examined yet.
    next: u64,
    rows: VecDeque<Rc<FeedEvent>>,
    narrator: Narrator,
    /// Whether a heartbeat has arrived since the last row. `None` without a row, or if the trace dropped
    /// later events before they were examined.
    heartbeats_after: Option<bool>,
}

/// Whether an event is the arrival of a heartbeat.
fn is_heartbeat(event: &Event) -> bool {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else {
        return false;
    };
    matches!(&message.body, MessageBody::AppendEntries { entries, .. } if entries.is_empty())
}

/// Whether an event contributed to a violation. The key events always show such an event, on a line of its own.
fn is_always_shown(run: &Run, id: EventId) -> bool {
    run.violations().iter().any(|violation| violation.events.contains(&id))
}

/// Returns the round of the story that ends with this event.
fn find_round(narrator: &Narrator, id: EventId) -> Option<&Round> {
    narrator.rounds().get(narrator.rounds().binary_search_by_key(&id, |round| round.last().id).ok()?)
}

impl EventFeedCache {
    /// Returns the latest rows up to and including event `until`, or up to now.
    pub fn view(
        &mut self,
        run_store: &RunStore,
        filter: EventFilter,
        until: Option<EventId>,
    ) -> EventFeedView {
        run_store.with_run(|run| self.update(run, run_store, filter, until))
    }

    fn update(
        &mut self,
        run: &Run,
        run_store: &RunStore,
        filter: EventFilter,
        until: Option<EventId>,
    ) -> EventFeedView {
        let oldest = run.events().front().map_or(0, |event| event.id.0);
        let event_count = run.events().back().map_or(0, |event| event.id.0 + 1);
        let end = until.map_or(event_count, |until| (until.0 + 1).clamp(oldest, event_count));

        // A new violation invalidates the cache too, since it turns routine events into key events.
        let key = (run_store.generation(), filter, until, run.violations().len());
        if self.key != Some(key) || end < self.next {
            *self = EventFeedCache { key: Some(key), next: oldest, ..EventFeedCache::default() };
        }
        if filter.story {
            self.narrator.follow_from(run, oldest.next_multiple_of(STORY_STRIDE));
        }
        let new = self.new_rows(run, run_store, filter, self.next.max(oldest)..end);

        // Look for heartbeats after the newest row.
        if let Some(newest) = new.first() {
            self.next = newest.event().0 + 1;
            self.heartbeats_after = Some(false);
        } else if self.next < oldest || self.rows.is_empty() {
            self.heartbeats_after = None;
        }
        if self.heartbeats_after == Some(false) {
            let mut later = (self.next..end).filter_map(|id| run.event(EventId(id)));
            self.heartbeats_after = Some(later.any(|event| is_heartbeat(event)));
        }

        self.rows.extend(new.into_iter().rev());
        let surplus = self.rows.len().saturating_sub(ROWS_MAX);
        self.rows.drain(..surplus);
        self.next = end;

        EventFeedView {
            more_before: self.rows.front().is_some_and(|row| row.event().0 > oldest),
            heartbeats_after: until.is_none() && self.heartbeats_after == Some(true),
            has_events: event_count > 0,
            servers: run.world().servers().len() as u8,
            rows: self.rows.iter().cloned().collect(),
        }
    }

    /// Returns the rows for these events, newest first. If it stops at a limit, it also drops the cached
    /// rows, so that the feed has no gap.
    fn new_rows(
        &mut self,
        run: &Run,
        run_store: &RunStore,
        filter: EventFilter,
        events: std::ops::Range<u64>,
    ) -> Vec<Rc<FeedEvent>> {
        let scene = EventDescriptionContext::of(run);
        let candidates = events.rev().filter_map(|id| run.event(EventId(id))).filter_map(|event| {
            let round = find_round(&self.narrator, event.id);
            let is_exempt = !filter.story || is_always_shown(run, event.id);
            (is_exempt || round.is_some()).then_some((event, round, is_exempt))
        });

        let mut rows = Vec::new();
        for (scanned, (event, round, is_exempt)) in candidates.enumerate() {
            if scanned == SCANNED_EVENTS_MAX || rows.len() == ROWS_MAX {
                self.rows.clear();
                break;
            }

            // A round that has grown replaces its earlier row.
            if let Some([earlier @ .., _]) = round.map(Round::events) {
                let replaced = earlier.iter().filter(|it| !is_always_shown(run, it.id));
                replaced.for_each(|it| self.rows.retain(|row| row.event() != it.id));
            }
            let sentence =
                round.map_or_else(|| sentence(event, scene), |round| self.narrator.tell(round, run).sentence);
            if !filter.matches(&sentence) {
                continue;
            }

            let may_fold = filter == EventFilter::STORY && !is_exempt;
            let election = if may_fold {
                round.and_then(Round::election).or(election_of(event, &sentence))
            } else {
                None
            };
            let generation = run_store.generation();
            rows.push(Rc::new(FeedEvent { generation, at_us: event.at_us, sentence, election }));
        }
        rows
    }
}
