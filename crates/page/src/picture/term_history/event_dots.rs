//! Shows single events near the current moment as dots, when the term history is zoomed in far enough.

use super::dimensions::TermHistoryDimensions;
use super::view_model::TermHistoryView;
use std::sync::Arc;
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, VisibleAxisRange};
use wavetank_raft::ServerId;
use wavetank_sim::{Event, EventKind};

/// How many events before and after the moment are examined.
const REACH: u64 = 400;

/// The kind of event that a dot shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventDotKind {
    /// A message has arrived.
    Delivered,
    /// A message was dropped.
    Dropped,
    /// A timer has fired.
    Fired,
    /// A write is on the disk.
    Synced,
}

/// An event, drawn as a dot on its server's lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EventDot {
    /// The horizontal position, in pixels.
    pub x: f64,
    pub lane: usize,
    pub kind: EventDotKind,
}

/// A cache of the events around the current moment.
#[derive(Clone, Debug, Default)]
pub struct NearbyEventCache {
    cache_key: Option<(u64, u64, u64)>,
    events: Vec<Arc<Event>>,
}

/// Returns whether the visible range is short enough to show single events.
fn is_zoomed_in(window: &VisibleAxisRange) -> bool {
    match window.measure {
        TermHistoryAxisUnit::Time => window.span <= 150_000.0,
        TermHistoryAxisUnit::Events => window.span <= 400.0,
    }
}

fn place(event: &Event, measure: TermHistoryAxisUnit) -> f64 {
    match measure {
        TermHistoryAxisUnit::Time => event.at_us as f64,
        TermHistoryAxisUnit::Events => (event.id.0 + 1) as f64,
    }
}

fn kind(event: &Event) -> Option<(EventDotKind, ServerId)> {
    match &event.what {
        EventKind::Delivered { .. } => Some((EventDotKind::Delivered, event.server?)),
        EventKind::Fired { .. } => Some((EventDotKind::Fired, event.server?)),
        EventKind::Synced { .. } => Some((EventDotKind::Synced, event.server?)),
        EventKind::Dropped { message, .. } => Some((EventDotKind::Dropped, message.to.server()?)),
        _ => None,
    }
}

impl NearbyEventCache {
    /// Loads the events around the current moment, unless they are cached. During playback it loads only past
    /// events, since later ones may need a replay. `events(from, to, limit)` returns at most `limit` events
    /// of that range.
    pub fn fetch(
        &mut self,
        view: &TermHistoryView,
        window: &VisibleAxisRange,
        events: impl FnOnce(u64, u64, usize) -> Vec<Arc<Event>>,
    ) {
        if !is_zoomed_in(window) {
            *self = NearbyEventCache::default();
            return;
        }

        let now = view.events;
        let to = if view.playing { now } else { now.saturating_add(REACH).min(view.events_known) };
        let of = Some((view.generation, now, to));
        if self.cache_key != of {
            *self = NearbyEventCache {
                cache_key: of,
                events: events(now.saturating_sub(REACH), to, 2 * REACH as usize),
            };
        }
    }

    /// Returns a value that changes when another range of events is loaded.
    pub fn revision(&self) -> u64 {
        self.cache_key.map_or(0, |(_, now, to)| now ^ to << 32)
    }

    /// Returns the dots that are visible in `window`.
    pub fn dots(&self, window: &VisibleAxisRange) -> impl Iterator<Item = EventDot> {
        self.events.iter().filter_map(|event| {
            let (kind, id) = kind(event)?;
            let x = window.x(place(event, window.measure));
            (0.0..=window.width).contains(&x).then_some(EventDot { x, lane: id.slot(), kind })
        })
    }

    /// Returns the event whose dot is under the pointer, if any.
    pub fn event_at(
        &self,
        window: &VisibleAxisRange,
        frame: TermHistoryDimensions,
        x: f64,
        y: f64,
    ) -> Option<&Arc<Event>> {
        let lane = frame.lane_at(y)?;
        let distance = |event: &Event| (window.x(place(event, window.measure)) - x).abs();
        let on_lane = |event: &&Arc<Event>| kind(event).is_some_and(|(_, id)| id.slot() == lane);
        let nearest =
            self.events.iter().filter(on_lane).min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
        (distance(nearest) <= 6.0).then_some(nearest)
    }
}
