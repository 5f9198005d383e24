//! What the feed shows: a window of the trace, in words. Sentences are made once, for the events that
//! are shown, and never for a whole trace.

use crate::explain::{
    Filter, Scene, Sentence, election_of, fold_elections, is_repeated_refusal, is_routine, sentence,
};
use crate::i18n::Said;
use crate::raft::{Body, Term};
use crate::sim::{Content, Event, EventId, What};
use crate::timeline::Run;
use crate::ui::tank::Tank;
use std::collections::VecDeque;
use std::rc::Rc;

/// How many rows there are at most.
pub const ROWS_MAX: usize = 200;
/// The most events that are put into words in one go, in the search for rows that pass the filter.
const LOOKED_AT_MAX: usize = 4000;

/// One row. Rows of one run with the same event are equal.
#[derive(Clone, Debug)]
pub struct Row {
    /// Which run it belongs to.
    pub generation: u64,
    /// When it happened, in microseconds.
    pub at_us: u64,
    /// The event in words.
    pub sentence: Sentence,
    /// The election into which the story folds it.
    pub election: Option<Term>,
    /// What a guest printed in it.
    pub printed: Option<String>,
}

impl Row {
    /// The event.
    #[must_use]
    pub fn event(&self) -> EventId {
        self.sentence.about.event
    }
}

impl PartialEq for Row {
    fn eq(&self, other: &Row) -> bool {
        (self.generation, self.event()) == (other.generation, other.event())
    }
}

/// What is shown at a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Shown {
    /// The rows, newest at the end.
    pub rows: Vec<Rc<Row>>,
    /// Whether there are events before the first row.
    pub more_before: bool,
    /// Whether a heartbeat has arrived since the last row, and no event since then passes the filter.
    pub heartbeats_after: bool,
    /// Whether there is any event at all.
    pub any: bool,
    /// How many servers there are.
    pub servers: u8,
}

/// A line of the list.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Its event; of an election, the win or else the first step.
    pub row: Rc<Row>,
    /// What the line stands for.
    pub kind: LineKind,
}

/// What a line stands for.
#[derive(Clone, Debug, PartialEq)]
pub enum LineKind {
    /// One event.
    Event,
    /// A whole election, with what is said instead of the row's sentence, if anything.
    Election { steps: usize, summary: Option<Said>, open: bool },
    /// One event of the election that is open.
    Step,
}

impl Shown {
    /// The lines to draw: one for each election, followed by its steps if it is the `open` one.
    pub fn lines(&self, open: Option<Term>) -> Vec<Line> {
        let told: Vec<_> = self.rows.iter().map(|row| (&row.sentence, row.election)).collect();
        let line = |at: usize, kind| Line { row: Rc::clone(&self.rows[at]), kind };
        let mut lines = Vec::new();
        for item in fold_elections(&told) {
            if item.lines.len() == 1 {
                lines.push(line(item.main, LineKind::Event));
                continue;
            }
            let open = self.rows[item.main].election == open;
            lines.push(line(
                item.main,
                LineKind::Election { steps: item.lines.len(), summary: item.summary, open },
            ));
            lines.extend(item.lines.iter().filter(|_| open).map(|at| line(*at, LineKind::Step)));
        }
        lines
    }
}

/// What was shown last, so that only what is new has to be put into words.
#[derive(Debug, Default)]
pub struct Cache {
    key: Option<(u64, Filter, Option<EventId>, usize)>,
    /// The first event that was not looked at yet.
    next: u64,
    rows: VecDeque<Rc<Row>>,
    /// Whether a heartbeat has arrived since the last row. Unknown without a row, or if the run has forgotten events since then
    /// before they were looked at.
    heartbeats_after: Option<bool>,
}

/// Whether an event is the arrival of a heartbeat.
fn is_heartbeat(event: &Event) -> bool {
    let What::Delivered { content: Content::Raft(message), .. } = &event.what else { return false };
    matches!(&message.body, Body::AppendEntries { entries, .. } if entries.is_empty())
}

impl Cache {
    /// The last rows up to and with the event `until`, or up to now.
    pub fn look(&mut self, tank: &Tank, filter: Filter, until: Option<EventId>) -> Shown {
        tank.with(|run| self.follow(run, tank, filter, until))
    }

    fn follow(&mut self, run: &Run, tank: &Tank, filter: Filter, until: Option<EventId>) -> Shown {
        // A violation makes events part of the story that were routine before.
        let key = (tank.generation(), filter, until, run.violations().len());
        let known = run.events().front().map_or(0, |event| event.id.0);
        let happened = run.events().back().map_or(0, |event| event.id.0 + 1);
        let end = until.map_or(happened, |until| (until.0 + 1).clamp(known, happened));
        if self.key != Some(key) || end < self.next {
            *self = Cache { key: Some(key), next: known, ..Cache::default() };
        }
        let new = self.new_rows(run, tank, filter, self.next.max(known)..end);
        if let Some(last) = new.first() {
            (self.next, self.heartbeats_after) = (last.event().0 + 1, Some(false));
        } else if self.next < known || self.rows.is_empty() {
            self.heartbeats_after = None;
        }
        let mut after = (self.next..end).filter_map(|id| run.event(EventId(id)));
        self.heartbeats_after =
            self.heartbeats_after.map(|before| before || after.any(|event| is_heartbeat(event)));
        self.rows.extend(new.into_iter().rev());
        let surplus = self.rows.len().saturating_sub(ROWS_MAX);
        self.rows.drain(..surplus);
        self.next = end;
        Shown {
            more_before: self.rows.front().is_some_and(|row| row.event().0 > known),
            heartbeats_after: until.is_none() && self.heartbeats_after == Some(true),
            any: happened > 0,
            servers: run.world().servers().len() as u8,
            rows: self.rows.iter().cloned().collect(),
        }
    }

    /// Rows for these events, newest first. Where not all of them can be looked at, older rows go too:
    /// a window has no holes.
    fn new_rows(
        &mut self,
        run: &Run,
        tank: &Tank,
        filter: Filter,
        events: std::ops::Range<u64>,
    ) -> Vec<Rc<Row>> {
        let scene = Scene::of(run);
        // What has violated a property, or printed something, is never left out or folded away.
        let caused = |id| {
            run.violations().iter().any(|violation| violation.events.contains(&id))
                || tank.printed(id).is_some()
        };
        let mut rows = Vec::new();
        let events = events.rev().filter_map(|id| run.event(EventId(id)));
        let no_news = |event: &Event| is_routine(event) || is_repeated_refusal(event, scene);
        let told = events.filter(|event| !(filter.story && no_news(event)) || caused(event.id));
        for (looked_at, event) in told.enumerate() {
            if looked_at == LOOKED_AT_MAX || rows.len() == ROWS_MAX {
                self.rows.clear();
                break;
            }
            let sentence = sentence(event, scene);
            let election =
                election_of(event, &sentence).filter(|_| filter == Filter::STORY && !caused(event.id));
            let filter = if filter.story && caused(event.id) { filter.retold() } else { filter };
            if filter.passes(&sentence) {
                let (generation, printed) = (tank.generation(), tank.printed(event.id));
                rows.push(Rc::new(Row { generation, at_us: event.at_us, sentence, election, printed }));
            }
        }
        rows
    }
}

/// Whether PreVote or stickiness is on without CheckQuorum, which can stall a cluster (D6.2).
pub fn can_stall(tank: &Tank) -> bool {
    tank.with(|run| {
        let options = run.world().options();
        (options.pre_vote || options.stickiness) && !options.check_quorum
    })
}
