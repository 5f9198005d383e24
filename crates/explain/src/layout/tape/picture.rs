//! Converts the visible part of a term history to segments and marks, in pixels.
//!
//! **The cost is bounded by the pixels, not by the length of the run.** Items within one pixel are merged,
//! and skipped by binary search.

use super::axis::{Measure, Window};
use crate::raft::{RoleName, ServerId, ServerSet};
use crate::timeline::tape::{Class, Cuts, InForce, Life, Mark, MarkKind, Standing, Tape};
use crate::timeline::{Point, Row};

/// Of the items that merge into one pixel, at most this many are searched for the most notable.
const LOOK: usize = 16;

/// An interval in which a value does not change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch<T> {
    /// The x coordinate of the start.
    pub x: f64,
    /// The x coordinate of the end.
    pub end: f64,
    /// The value. Of several in one pixel, the most notable.
    pub point: Point<T>,
    /// The number of values merged into this segment, at least 1.
    pub merged: u32,
    /// Whether the value begins at `x`, rather than further left.
    pub begins: bool,
}

/// A mark with its position. Nearby marks are merged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// The x coordinate, in pixels.
    pub x: f64,
    /// The first of the merged marks.
    pub mark: Mark,
    /// The number of merged marks, at least 1.
    pub merged: u32,
}

/// The visible segments and marks of a term history.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Each server's role and term over time, starting with S1.
    pub lanes: Vec<Vec<Stretch<Standing>>>,
    /// The cut links over time.
    pub cuts: Vec<Stretch<Cuts>>,
    /// The configuration in force.
    pub configurations: Vec<Stretch<InForce>>,
    /// The marks, by [`Class`].
    pub marks: [Vec<Spot>; Class::ALL.len()],
}

/// Returns the distance in pixels within which marks of a class are merged.
fn spacing(class: Class) -> f64 {
    match class {
        Class::Commit | Class::Deleted => 1.0,
        Class::Leader => 4.0,
        Class::Action | Class::Scheduled | Class::Violation | Class::Snapshot | Class::Unserved => 7.0,
    }
}

impl Picture {
    /// Lays out the visible range. `end` is the position up to which the run is known.
    #[must_use]
    pub fn of(tape: &Tape, window: &Window, end: f64) -> Picture {
        let lane = |row: &Row<Standing>| stretches(row, window, end, notable);
        Picture {
            lanes: tape.lanes().iter().map(lane).collect(),
            cuts: stretches(tape.cuts(), window, end, |cuts| {
                u8::from(cuts.iter().any(|cut| !cut.is_empty()))
            }),
            configurations: stretches(tape.configurations(), window, end, |_| 0),
            marks: Class::ALL.map(|class| spots(tape.marks(class), window, spacing(class))),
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
fn notable(standing: &Standing) -> u8 {
    match (standing.life, standing.role) {
        (Life::Down, _) => 4,
        (Life::Retired | Life::Paused, _) => 3,
        (Life::Up, RoleName::Leader) => 2,
        (Life::Up, RoleName::Candidate | RoleName::PreCandidate) => 1,
        (Life::Up, RoleName::Follower) => 0,
    }
}

/// Converts a time series to segments, each from one point to the next.
fn stretches<T: Copy>(
    row: &Row<T>,
    window: &Window,
    end: f64,
    notable: impl Fn(&T) -> u8,
) -> Vec<Stretch<T>> {
    let Window { measure, width, .. } = *window;
    let place = |point: &Point<T>| window.x(measure.of(point));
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
            stretches.push(Stretch { x, end: next, point: *point, merged: 1, begins });
            number += 1;
            x = next;
        } else {
            // Merge all points up to the end of this pixel.
            let end = (x.floor() + 1.0).min(edge);
            let after = row.count_while(|point| place(point) < end);
            let merged = after - number;
            let looked = row.from(number).take(merged.min(LOOK));
            // On a tie, take the last point, which holds at the pixel's end.
            let point = looked.max_by_key(|point| notable(&point.what)).copied().unwrap_or(*point);
            stretches.push(Stretch { x, end, point, merged: merged as u32, begins: true });
            number = after.saturating_sub(1).max(number);
            x = end;
        }
    }
    stretches
}

/// Returns the visible marks, merged into bins of `spacing` pixels. The bins do not depend on the scroll
/// position, so nothing flickers while scrolling.
fn spots(row: &Row<MarkKind>, window: &Window, spacing: f64) -> Vec<Spot> {
    let Window { measure, span, width, .. } = *window;
    let bin = span / width.max(1.0) * spacing;
    let bin_of = |mark: &Mark| (measure.of(mark) / bin).floor();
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
        spots.push(Spot { x, mark: *mark, merged: (after - number) as u32 });
        number = after;
    }
    spots
}

/// Returns the connected components of the network, largest first. A link counts only if it works in both
/// directions.
#[must_use]
pub fn sides(cuts: &Cuts, servers: u8) -> Vec<ServerSet> {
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
    crate::collections::sort_by_key(&mut sides, |side| std::cmp::Reverse(side.len()));
    sides
}

/// Returns the servers whose link to or from `id` is cut.
#[must_use]
pub fn cut_off(cuts: &Cuts, servers: u8, id: ServerId) -> ServerSet {
    let unheard = ServerSet::first(servers).iter().filter(|other| cuts[other.slot()].contains(id));
    cuts[id.slot()].or(unheard.collect()).and(ServerSet::first(servers))
}

/// Returns the last point at or before a position.
#[must_use]
pub fn at<T>(row: &Row<T>, measure: Measure, place: f64) -> Option<&Point<T>> {
    row.get(row.count_while(|point| measure.of(point) <= place).checked_sub(1)?)
}
