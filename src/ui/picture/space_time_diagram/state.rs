//! The state of the space-time diagram: the loaded events, the visible range, the cursor and the highlight.
//! It lives outside Yew's components, since panning and zooming only repaint the canvas.

use super::source;
use crate::collections::Set;
use crate::explain::{EventDescriptionContext, EventSentence, sentence};
use crate::i18n::{LocalizedText, LocalizedTextArgument, say};
use crate::layout::diagram::{
    CausalCone, CausalRelation, DeliveryOutcome, DiagramHighlight, DiagramHit, DiagramRow, DiagramViewport,
    EVENTS_MAX, EntryLifecycle, GUTTER_PX, SpaceTimeDiagram, follow,
};
use crate::raft::{Index, Term};
use crate::sim::{Event, EventId, EventKind};
use crate::timeline::BranchId;
use crate::ui::picture::term_history::is_manual;
use crate::ui::state::run_store::RunStore;
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

/// The number of latest events that are loaded while the run is playing.
const LIVE_EVENTS: usize = 2000;
/// The minimum time between two reloads of the events, in milliseconds.
const LIVE_MS: f64 = 500.0;
/// The number of events that are visible when the diagram opens.
const INITIAL_EVENTS: usize = 60;

/// The position of the keyboard cursor in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiagramCursor {
    /// The cursor is on an event.
    Event(EventId),
    /// The cursor is on a folded range of events, given by its first event and a row.
    Band(EventId, usize),
}

/// A movement of the keyboard cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiagramCursorMove {
    /// To the next event of the row.
    Later,
    /// To the previous event of the row.
    Earlier,
    /// To the row above.
    Up,
    /// To the row below.
    Down,
    /// To the row's first event.
    First,
    /// To the row's last event.
    Last,
}

/// The state of the space-time diagram.
pub struct SpaceTimeDiagramState {
    /// The layout of the loaded events, and the visible range.
    pub viewport: DiagramViewport,
    /// Whether the horizontal axis counts steps instead of time.
    pub is_by_steps: bool,
    /// The loaded events with their real times, from which descriptions are made.
    loaded_events: VecDeque<Arc<Event>>,
    servers: u8,
    /// The keyboard cursor.
    pub cursor: Option<DiagramCursor>,
    /// The event whose causal past and future are highlighted.
    pub chosen: Option<EventId>,
    /// The relation that defines the highlighted past and future.
    pub relation: CausalRelation,
    /// The log entry whose replication is highlighted.
    pub followed_entry: Option<(Index, Term)>,
    /// The events that involve the followed entry.
    pub entry_path: Option<Rc<EntryLifecycle>>,
    /// The chosen event's causal past and future.
    pub cone: Option<CausalCone>,
    /// The highlighted events and messages.
    pub highlight: Option<DiagramHighlight>,
    /// Whether uneventful ranges are folded by default.
    pub fold: bool,
    /// The first event of each range that the user has toggled away from the default of `fold`.
    toggled_idle_ranges: Set<EventId>,
    /// The event around which events are loaded, or `None` for the current moment.
    pub around: Option<u64>,
    /// The total number of known events in the run.
    pub known: u64,
    /// The virtual time of the picture, in microseconds.
    now_us: f64,
    /// The number of events up to the current moment.
    happened: u64,
    generation: u64,
    loaded: Option<DiagramEventsCacheKey>,
}

/// The state of the run when events were last loaded, to detect that they are out of date.
#[derive(Clone, Copy, Debug, PartialEq)]
struct DiagramEventsCacheKey {
    known: u64,
    branch: BranchId,
    live: bool,
    at_ms: f64,
}

impl SpaceTimeDiagramState {
    /// Returns an empty diagram.
    pub fn new() -> SpaceTimeDiagramState {
        let empty = Rc::new(SpaceTimeDiagram::new(Vec::new(), 1));
        SpaceTimeDiagramState {
            viewport: DiagramViewport::new(empty, 600.0, 300.0, true),
            is_by_steps: false,
            loaded_events: VecDeque::new(),
            servers: 1,
            cursor: None,
            chosen: None,
            relation: CausalRelation::default(),
            followed_entry: None,
            entry_path: None,
            cone: None,
            highlight: None,
            fold: true,
            toggled_idle_ranges: Set::new(),
            around: None,
            known: 0,
            now_us: 0.0,
            happened: 0,
            generation: 0,
            loaded: None,
        }
    }

    /// Reloads the events if the run has changed. Returns whether it reloaded, and whether the caller should
    /// retry later because the last reload was too recent.
    pub fn sync_with_run(&mut self, run_store: &RunStore, now_ms: f64) -> (bool, bool) {
        self.now_us = run_store.view_us();
        let other = self.loaded.is_none() || self.generation != run_store.generation();
        let (events, known, branch) = source::event_counts(run_store);
        self.happened = events;

        let live = run_store.is_playing() && self.around.is_none();
        if let Some(loaded) = self.loaded.filter(|_| !other) {
            let moved = self.around.is_none()
                && (loaded.known != known || loaded.branch != branch || !self.contains_moment(events));
            if !moved && loaded.live == live {
                return (false, false);
            }
            if now_ms - loaded.at_ms < LIVE_MS && loaded.live == live {
                return (false, true);
            }
        }

        if other {
            (self.cursor, self.chosen, self.followed_entry, self.around) = (None, None, None, None);
            self.generation = run_store.generation();
        }

        self.loaded = Some(DiagramEventsCacheKey { known, branch, live, at_ms: now_ms });
        self.known = known;
        self.load(run_store, if live { LIVE_EVENTS } else { EVENTS_MAX }, events, other);
        (true, false)
    }

    /// Returns the time of the loaded event with this index.
    pub fn time_us(&self, place: usize) -> u64 {
        self.loaded_events.get(place).map_or(0, |event| event.at_us)
    }

    /// Returns the x coordinate of the current moment.
    pub fn now_x(&self) -> f64 {
        if !self.is_by_steps {
            return self.viewport.x(self.now_us.max(0.0) as u64);
        }
        let past = self.loaded_events.partition_point(|event| event.id.0 < self.happened);
        self.viewport.at(past.saturating_sub(1)).map_or(0.0, |(x, _)| x)
    }

    /// Returns whether the moment after `events` events lies in the loaded range.
    fn contains_moment(&self, events: u64) -> bool {
        let stretch = self.viewport.diagram.events();
        let ends = stretch.first().zip(stretch.last());
        ends.is_some_and(|(first, last)| (first.id.0..=last.id.0 + 1).contains(&events))
    }

    /// Loads the events around the given one, or around the current moment.
    pub fn load_around(&mut self, run_store: &RunStore, around: Option<u64>) {
        let (events, known, branch) = source::event_counts(run_store);
        self.around = around.map(|around| around.min(known));
        self.known = known;
        self.loaded = Some(DiagramEventsCacheKey { known, branch, live: false, at_ms: 0.0 });
        self.load(run_store, EVENTS_MAX, events, true);
    }

    fn load(&mut self, run_store: &RunStore, most: usize, now: u64, anew: bool) {
        let middle = self.around.unwrap_or(now);
        let half = most as u64 / 2;
        // Load up to half of the events from the known future, and fill the rest from the past.
        let to = (middle + half).min(self.known).max(most as u64).min(self.known);
        let (events, servers) = source::read_events(run_store, to, most);
        self.servers = servers;
        self.loaded_events = VecDeque::from(events.clone());

        let is_by_steps =
            !run_store.has_guests() && (is_manual(run_store) || ends_with_instant_actions(&events));
        let has_other_axis = std::mem::replace(&mut self.is_by_steps, is_by_steps) != is_by_steps;
        let diagram = if is_by_steps {
            SpaceTimeDiagram::by_steps(&events, servers)
        } else {
            SpaceTimeDiagram::new(events, servers)
        };

        let (width, height) = self.viewport.size();
        // A folded range is labelled with its duration, so nothing is folded on an axis of steps.
        let mut sheet = DiagramViewport::new(Rc::new(diagram), width, height, self.fold && !is_by_steps);
        let saw_end = self.viewport.sees_end();
        for band in 0..sheet.bands().len() {
            if !is_by_steps
                && self.toggled_idle_ranges.contains(&self.loaded_events[sheet.bands()[band].first].id)
            {
                sheet.fold(band, !self.fold);
            }
        }

        let before = std::mem::replace(&mut self.viewport, sheet);
        if anew || has_other_axis || is_by_steps && saw_end || before.diagram.events().is_empty() {
            self.show_initial_range();
        } else {
            self.viewport.align_with(&before);
            if saw_end && self.around.is_none() {
                self.viewport.go_to_end();
            }
        }
        self.update_highlight();
    }

    /// Scrolls to the last unfolded events, or to those near `around` if that is set.
    fn show_initial_range(&mut self) {
        let diagram = Rc::clone(&self.viewport.diagram);
        let middle = self.around.and_then(|around| diagram.place(EventId(around)));
        let end = middle.map_or(diagram.events().len(), |middle| {
            (middle + INITIAL_EVENTS / 2).min(diagram.events().len())
        });
        let shown: Vec<usize> =
            (0..end).rev().filter(|&p| self.viewport.hidden_in(p).is_none()).take(INITIAL_EVENTS).collect();
        if let (Some(&last), Some(&first)) = (shown.first(), shown.last()) {
            let at = |place: usize| diagram.points()[place].at_us;
            self.viewport.show(at(first), at(last));
        }
    }

    // Highlighting and folding.

    /// Highlights the causal past and future of an event.
    pub fn highlight_causal_cone(&mut self, id: EventId) {
        self.cursor = Some(DiagramCursor::Event(id));
        self.chosen = Some(id);
        self.followed_entry = None;
        self.update_highlight();
    }

    /// Highlights the events that involve a log entry, and scrolls to them.
    pub fn follow_entry(&mut self, index: Index, term: Term) {
        self.followed_entry = Some((index, term));
        self.chosen = None;
        self.update_highlight();
        if let Some(step) = self.entry_path.as_ref().and_then(|follow| follow.steps.first().copied()) {
            let last = self
                .entry_path
                .as_ref()
                .and_then(|follow| follow.steps.last())
                .map_or(step.at_us, |s| s.at_us);
            self.viewport.show(step.at_us, last);
        }
    }

    /// Removes the highlight.
    pub fn clear_highlight(&mut self) {
        (self.chosen, self.followed_entry) = (None, None);
        self.update_highlight();
    }

    /// Changes the relation that defines an event's past and future.
    pub fn set_relation(&mut self, relation: CausalRelation) {
        self.relation = relation;
        self.update_highlight();
    }

    fn update_highlight(&mut self) {
        let diagram = Rc::clone(&self.viewport.diagram);
        self.entry_path = self.followed_entry.map(|(index, term)| Rc::new(follow(&diagram, index, term)));
        let place = self.chosen.and_then(|id| diagram.place(id));
        self.cone = place.and_then(|place| diagram.cone(place, self.relation));
        self.highlight = match (&self.entry_path, &self.cone) {
            (Some(follow), _) => Some(DiagramHighlight::of_follow(&diagram, follow)),
            (None, Some(cone)) => Some(DiagramHighlight::of_cone(&diagram, cone)),
            (None, None) => None,
        };
    }

    /// Returns the index of the event under the keyboard cursor.
    pub fn at_cursor(&self) -> Option<usize> {
        match self.cursor? {
            DiagramCursor::Event(id) => self.viewport.diagram.place(id),
            DiagramCursor::Band(..) => None,
        }
    }

    /// Returns the index of the folded range under the keyboard cursor.
    pub fn band_at_cursor(&self) -> Option<usize> {
        let DiagramCursor::Band(id, _) = self.cursor? else { return None };
        let place = self.viewport.diagram.place(id)?;
        self.viewport.bands().iter().position(|band| band.first == place)
    }

    /// Folds or unfolds all uneventful ranges.
    pub fn fold_all(&mut self, fold: bool) {
        self.fold = fold;
        self.toggled_idle_ranges.clear();
        self.viewport.fold_all(fold);
        self.leave_hidden();
    }

    /// Folds or unfolds one uneventful range.
    pub fn toggle_idle_range(&mut self, band: usize) {
        let folded = !self.viewport.is_folded(band);
        self.viewport.fold(band, folded);

        let Some(first) = self.viewport.bands().get(band).map(|band| band.first) else { return };
        let Some(id) = self.viewport.diagram.events().get(first).map(|event| event.id) else { return };
        if folded == self.fold {
            self.toggled_idle_ranges.remove(&id);
        } else {
            self.toggled_idle_ranges.insert(id);
        }

        if let (false, Some(DiagramCursor::Band(..))) = (folded, self.cursor) {
            self.cursor = Some(DiagramCursor::Event(id));
        }
        self.leave_hidden();
    }

    /// If the event under the cursor is now folded away, moves the cursor to its folded range.
    fn leave_hidden(&mut self) {
        let Some(place) = self.at_cursor() else { return };
        if let Some(band) = self.viewport.hidden_in(place) {
            let row = self.viewport.diagram.points()[place].row;
            self.cursor = Some(self.band_cursor(band, row));
        }
    }

    fn band_cursor(&self, band: usize, row: usize) -> DiagramCursor {
        let first = self.viewport.bands()[band].first;
        DiagramCursor::Band(self.viewport.diagram.events()[first].id, row)
    }

    // Keyboard navigation.

    /// Moves the keyboard cursor, and scrolls to it. Returns `false` if there is no event in that direction.
    pub fn move_cursor(&mut self, walk: DiagramCursorMove) -> bool {
        let to = match self.cursor_position() {
            None => self.initial_cursor(),
            Some((row, place)) => match walk {
                DiagramCursorMove::Later => self.neighbour(row, place, true),
                DiagramCursorMove::Earlier => self.neighbour(row, place, false),
                DiagramCursorMove::Up => (0..row).rev().find_map(|row| self.nearest(row, place)),
                DiagramCursorMove::Down => {
                    (row + 1..self.viewport.diagram.rows().len()).find_map(|row| self.nearest(row, place))
                }
                DiagramCursorMove::First => {
                    self.viewport.diagram.on_row(row).first().map(|&p| self.cursor_on(row, p as usize))
                }
                DiagramCursorMove::Last => {
                    self.viewport.diagram.on_row(row).last().map(|&p| self.cursor_on(row, p as usize))
                }
            },
        };
        let Some(to) = to else { return false };

        self.cursor = Some(to);
        let id = match to {
            DiagramCursor::Event(id) | DiagramCursor::Band(id, _) => id,
        };
        if let Some(place) = self.viewport.diagram.place(id) {
            self.viewport.reveal(self.viewport.diagram.points()[place].at_us);
        }
        true
    }

    /// Returns the cursor's row and event index.
    fn cursor_position(&self) -> Option<(usize, usize)> {
        match self.cursor? {
            DiagramCursor::Event(id) => {
                let place = self.viewport.diagram.place(id)?;
                Some((self.viewport.diagram.points()[place].row, place))
            }
            DiagramCursor::Band(id, row) => Some((row, self.viewport.diagram.place(id)?)),
        }
    }

    /// Returns the cursor's first position: the last visible event.
    fn initial_cursor(&self) -> Option<DiagramCursor> {
        let (width, _) = self.viewport.size();
        let seen = |&place: &usize| {
            let x = self.viewport.at(place).map_or(0.0, |(x, _)| x);
            self.viewport.hidden_in(place).is_none() && x > GUTTER_PX && x < width
        };
        let place = self
            .viewport
            .places()
            .rev()
            .find(seen)
            .or_else(|| self.viewport.diagram.events().len().checked_sub(1))?;
        Some(self.cursor_on(self.viewport.diagram.points()[place].row, place))
    }

    /// Returns a cursor on an event, or on the folded range that hides it.
    fn cursor_on(&self, row: usize, place: usize) -> DiagramCursor {
        match self.viewport.hidden_in(place) {
            Some(band) => self.band_cursor(band, row),
            None => DiagramCursor::Event(self.viewport.diagram.events()[place].id),
        }
    }

    /// Returns the next or previous event of a row. A folded range counts as one event.
    fn neighbour(&self, row: usize, place: usize, later: bool) -> Option<DiagramCursor> {
        let on_row = self.viewport.diagram.on_row(row);
        let band = self.band_at_cursor().map(|band| self.viewport.bands()[band]);
        let next = if later {
            let from = band.map_or(place, |band| band.end - 1);
            on_row.get(on_row.partition_point(|&other| other as usize <= from))
        } else {
            let from = band.map_or(place, |band| band.first);
            on_row.get(on_row.partition_point(|&other| (other as usize) < from).checked_sub(1)?)
        };
        next.map(|&next| self.cursor_on(row, next as usize))
    }

    /// Returns the event of `row` that is nearest in time to the event at index `place`.
    fn nearest(&self, row: usize, place: usize) -> Option<DiagramCursor> {
        let at = |place: u32| self.viewport.diagram.points()[place as usize].at_us;
        let here = self.viewport.diagram.points()[place].at_us;
        let on_row = self.viewport.diagram.on_row(row);
        let after = on_row.partition_point(|&other| (other as usize) < place);
        let around = [after.checked_sub(1), Some(after)];
        let places = around.into_iter().flatten().filter_map(|n| on_row.get(n).copied());
        places.min_by_key(|&other| at(other).abs_diff(here)).map(|other| self.cursor_on(row, other as usize))
    }

    /// Handles a click: chooses an event and returns it, toggles a folded range, or clears the highlight.
    pub fn click(&mut self, x: f64, y: f64) -> Option<EventId> {
        let place = match self.viewport.hit(x, y) {
            Some(DiagramHit::Event(place)) => place,
            Some(DiagramHit::Line(line)) => {
                let line = &self.viewport.diagram.lines()[line];
                match line.end {
                    DeliveryOutcome::Received(place) | DeliveryOutcome::Lost(place, _) => place,
                    DeliveryOutcome::OnWay => line.sent_by?,
                }
            }
            Some(DiagramHit::Band(band)) => {
                self.toggle_idle_range(band);
                return None;
            }
            None => {
                self.clear_highlight();
                return None;
            }
        };

        let id = self.viewport.diagram.events()[place].id;
        self.highlight_causal_cone(id);
        Some(id)
    }

    // Descriptions.

    /// Describes a loaded event.
    pub fn describe_event(&self, id: EventId) -> Option<EventSentence> {
        let place = self.viewport.diagram.place(id)?;
        let scene = EventDescriptionContext { servers: self.servers, trace: &self.loaded_events };
        Some(sentence(&self.loaded_events[place], scene))
    }

    /// Describes the event or folded range under the keyboard cursor.
    pub fn describe_cursor(&self) -> Option<LocalizedText> {
        match self.cursor? {
            DiagramCursor::Event(id) => {
                let place = self.viewport.diagram.place(id)?;
                let point = self.viewport.diagram.points()[place];
                let row = self.viewport.diagram.rows().get(point.row)?;
                let text = self.describe_event(id)?;
                let text = text.to_string();
                let time = LocalizedTextArgument::Moment(self.time_us(place));
                Some(say!("diagram-event", row = row_name(*row), time, text))
            }
            DiagramCursor::Band(..) => {
                let band = self.viewport.bands()[self.band_at_cursor()?];
                let time = LocalizedTextArgument::Time(band.to_us - band.from_us);
                Some(say!("diagram-folded", count = band.count(), time))
            }
        }
    }
}

fn row_name(row: DiagramRow) -> String {
    match row {
        DiagramRow::Hand => say!("diagram-all-long").into(),
        row => row.to_string(),
    }
}

/// Returns whether over a sixth of the last events are actions that took no time, as in a run made in manual
/// mode.
fn ends_with_instant_actions(events: &[Arc<Event>]) -> bool {
    let last = &events[events.len().saturating_sub(INITIAL_EVENTS)..];
    let is_stacked = |pair: &&[Arc<Event>]| {
        pair[0].at_us == pair[1].at_us && matches!(pair[1].what, EventKind::Acted { .. })
    };
    6 * last.windows(2).filter(is_stacked).count() > last.len()
}
