//! Converts the visible part of a term history to segments and marks, in pixels.
//!
//! **The cost is bounded by the pixels, not by the length of the run.** Items within one pixel are merged,
//! and skipped by binary search.

use super::axis::{TermHistoryAxisUnit, VisibleAxisRange};
use wavetank_raft::{RoleName, ServerId, ServerSet};
use wavetank_timeline::term_history::{
    LeaderConfiguration, NotableEventKind, RecordedCutLinks, ServerProcessStatus, ServerStatusRoleTerm,
    TermHistory, TermHistoryEvent, TimedNotableEvent,
};
use wavetank_timeline::{SeriesPoint, TimeSeries};

/// Of the items that merge into one pixel, at most this many are searched for the most notable.
const MERGE_SEARCH_MAX: usize = 16;

/// An interval in which a value does not change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TermHistorySegment<T> {
    /// The x coordinate of the start.
    pub x: f64,
    /// The x coordinate of the end.
    pub end: f64,
    /// The value. Of several in one pixel, the most notable.
    pub point: SeriesPoint<T>,
    /// The number of values merged into this segment, at least 1.
    pub merged: u32,
    /// Whether the value begins at `x`, rather than further left.
    pub begins: bool,
}

/// A mark with its position. Nearby marks are merged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PositionedEventMarker {
    /// The x coordinate, in pixels.
    pub x: f64,
    /// The first of the merged marks.
    pub mark: TimedNotableEvent,
    /// The number of merged marks, at least 1.
    pub merged: u32,
}

/// The visible segments and marks of a term history.
#[derive(Clone, Debug, PartialEq)]
pub struct TermHistoryLayout {
    /// Each server's role and term over time, starting with S1.
    pub lanes: Vec<Vec<TermHistorySegment<ServerStatusRoleTerm>>>,
    /// The cut links over time.
    pub cuts: Vec<TermHistorySegment<RecordedCutLinks>>,
    /// The configuration in force.
    pub configurations: Vec<TermHistorySegment<LeaderConfiguration>>,
    /// The marks, by [`NotableEventKind`].
    pub marks: [Vec<PositionedEventMarker>; NotableEventKind::ALL.len()],
}

/// Returns the distance in pixels within which marks of a class are merged.
fn merge_distance(class: NotableEventKind) -> f64 {
    match class {
        NotableEventKind::Commit | NotableEventKind::Deleted => 1.0,
        NotableEventKind::Leader => 4.0,
        NotableEventKind::Action
        | NotableEventKind::Scheduled
        | NotableEventKind::Violation
        | NotableEventKind::Snapshot
        | NotableEventKind::Unserved => 7.0,
    }
}

impl TermHistoryLayout {
    /// Lays out the visible range. `end` is the position up to which the run is known.
    #[must_use]
    pub fn of(history: &TermHistory, window: &VisibleAxisRange, end: f64) -> TermHistoryLayout {
        let lane =
            |row: &TimeSeries<ServerStatusRoleTerm>| visible_segments(row, window, end, display_priority);
        TermHistoryLayout {
            lanes: history.lanes().iter().map(lane).collect(),
            cuts: visible_segments(history.cuts(), window, end, |cuts| {
                u8::from(cuts.iter().any(|cut| !cut.is_empty()))
            }),
            configurations: visible_segments(history.configurations(), window, end, |_| 0),
            marks: NotableEventKind::ALL
                .map(|class| visible_marks(history.marks(class), window, merge_distance(class))),
        }
    }

    /// Returns the total number of segments and marks.
    #[must_use]
    pub fn shapes(&self) -> usize {
        let lanes = self.lanes.iter().map(Vec::len).sum::<usize>();
        lanes + self.cuts.len() + self.configurations.len() + self.marks.iter().map(Vec::len).sum::<usize>()
    }
}

/// Ranks server states: of several in one pixel, the highest is drawn.
fn display_priority(lane_state: &ServerStatusRoleTerm) -> u8 {
    match (lane_state.life, lane_state.role) {
        (ServerProcessStatus::Down, _) => 4,
        (ServerProcessStatus::Retired | ServerProcessStatus::Paused, _) => 3,
        (ServerProcessStatus::Up, RoleName::Leader) => 2,
        (ServerProcessStatus::Up, RoleName::Candidate | RoleName::PreCandidate) => 1,
        (ServerProcessStatus::Up, RoleName::Follower) => 0,
    }
}

/// Converts a time series to segments, each from one point to the next.
fn visible_segments<T: Copy>(
    row: &TimeSeries<T>,
    window: &VisibleAxisRange,
    end: f64,
    notable: impl Fn(&T) -> u8,
) -> Vec<TermHistorySegment<T>> {
    let VisibleAxisRange { measure, width, .. } = *window;
    let place = |point: &SeriesPoint<T>| window.x(measure.of(point));
    let edge = window.x(end).min(width);

    // The last point at or before the left edge reaches into the window.
    let mut number = row.count_while(|point| place(point) <= 0.0).saturating_sub(1);
    let mut stretches = Vec::new();
    let mut x = row.get(number).map_or(0.0, |first| place(first).max(0.0));
    while let Some(point) = row.get(number)
        && x < edge
    {
        let next = row.get(number + 1).map_or(edge, |next| place(next).min(edge));
        let begins = place(point) >= 0.0 && x <= place(point).max(0.0);
        if next - x >= 1.0 || next >= edge {
            stretches.push(TermHistorySegment { x, end: next, point: *point, merged: 1, begins });
            number += 1;
            x = next;
        } else {
            // Merge all points up to the end of this pixel.
            let end = (x.floor() + 1.0).min(edge);
            let after = row.count_while(|point| place(point) < end);
            let merged = after - number;
            let looked = row.from(number).take(merged.min(MERGE_SEARCH_MAX));
            // On a tie, take the last point, which holds at the pixel's end.
            let point = looked.max_by_key(|point| notable(&point.what)).copied().unwrap_or(*point);
            stretches.push(TermHistorySegment { x, end, point, merged: merged as u32, begins: true });
            number = after.saturating_sub(1).max(number);
            x = end;
        }
    }
    stretches
}

/// Returns the visible marks, merged into bins of `spacing` pixels. The bins do not depend on the scroll
/// position, so nothing flickers while scrolling.
fn visible_marks(
    row: &TimeSeries<TermHistoryEvent>,
    window: &VisibleAxisRange,
    spacing: f64,
) -> Vec<PositionedEventMarker> {
    let VisibleAxisRange { measure, span, width, .. } = *window;
    let bin = span / width.max(1.0) * spacing;
    let bin_of = |mark: &TimedNotableEvent| (measure.of(mark) / bin).floor();
    let first = (window.from / bin).floor();

    let mut number = row.count_while(|mark| bin_of(mark) < first);
    let mut spots = Vec::new();
    while let Some(mark) = row.get(number) {
        let x = window.x(measure.of(mark));
        if x > width {
            break;
        }
        let own = bin_of(mark);
        let after = row.count_while(|mark| bin_of(mark) <= own);
        spots.push(PositionedEventMarker { x, mark: *mark, merged: (after - number) as u32 });
        number = after;
    }
    spots
}

/// Returns the connected components of the network, largest first. A link counts only if it works in both
/// directions.
#[must_use]
pub fn sides(cuts: &RecordedCutLinks, servers: u8) -> Vec<ServerSet> {
    let both = |a: ServerId, b: ServerId| !cuts[a.slot()].contains(b) && !cuts[b.slot()].contains(a);
    let mut rest = ServerSet::first(servers);
    let mut sides: Vec<ServerSet> = Vec::new();
    while let Some(first) = rest.iter().next() {
        let mut side = ServerSet::EMPTY;
        let mut reached = vec![first];
        while let Some(server) = reached.pop() {
            if !side.contains(server) {
                side.insert(server);
                rest.remove(server);
                reached.extend(rest.iter().filter(|other| both(server, *other)));
            }
        }
        sides.push(side);
    }
    wavetank_base::collections::sort_by_key(&mut sides, |side| std::cmp::Reverse(side.len()));
    sides
}

/// Returns the servers whose link to or from `id` is cut.
#[must_use]
pub fn cut_off(cuts: &RecordedCutLinks, servers: u8, id: ServerId) -> ServerSet {
    let unheard = ServerSet::first(servers).iter().filter(|other| cuts[other.slot()].contains(id));
    cuts[id.slot()].or(unheard.collect()).and(ServerSet::first(servers))
}

/// Returns the last point at or before a position.
#[must_use]
pub fn at<T>(row: &TimeSeries<T>, measure: TermHistoryAxisUnit, place: f64) -> Option<&SeriesPoint<T>> {
    row.get(row.count_while(|point| measure.of(point) <= place).checked_sub(1)?)
}
