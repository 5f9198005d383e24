//! Remembers where labels and arrows are, so that later ones keep clear of them.

use super::lanes::Lanes;
use crate::layout::figure::Rect;

pub(super) type Point = (f64, f64);

/// The space that stays free before and after a label.
const PADDING: f64 = 2.0;
/// The distance between two places that are tried.
const STEP: f64 = 3.0;
/// How far before its receiver an arrow ends that has not arrived, and how clear it stays of lanes and other such ends.
const SHORT_BY: f64 = 20.0;
const LANE_CLEARANCE: f64 = 15.0;
const TIP_CLEARANCE: f64 = 9.0;

#[derive(Default)]
pub(super) struct Space {
    areas: Vec<Rect>,
    lines: Vec<(Point, Point)>,
    tips: Vec<Point>,
    /// Everything to the right of this is free.
    pub end: f64,
}

/// Returns the first place from `x` on that fits.
pub(super) fn slide(mut x: f64, fits: impl Fn(f64) -> bool) -> f64 {
    while !fits(x) {
        x += STEP;
    }
    x
}

fn pad(area: Rect) -> Rect {
    Rect { left: area.left - PADDING, right: area.right + PADDING, ..area }
}

impl Space {
    pub fn fits_label(&self, area: Rect) -> bool {
        let area = pad(area);
        !self.areas.iter().rev().any(|it| it.overlaps(area))
            && !self.lines.iter().rev().any(|(from, to)| to.0 > area.left && area.is_crossed(*from, *to))
    }

    pub fn fits_line(&self, from: Point, to: Point) -> bool {
        !self.areas.iter().rev().any(|area| area.right > from.0 && area.is_crossed(from, to))
    }

    pub fn take_label(&mut self, area: Rect) {
        self.areas.push(pad(area));
        self.end = self.end.max(area.right);
    }

    pub fn take_line(&mut self, from: Point, to: Point) {
        self.lines.push((from, to));
        self.end = self.end.max(to.0);
    }

    /// Chooses where an arrow ends until it arrives. On a lane, it would seem delivered.
    pub fn take_tip(&mut self, from: Point, to: Point, lanes: &Lanes) -> Point {
        let length = f64::hypot(to.0 - from.0, to.1 - from.1);
        let back = |share: f64| (to.0 + (from.0 - to.0) * share, to.1 + (from.1 - to.1) * share);
        let clearance = LANE_CLEARANCE.min((lanes.pitch - STEP) / 2.0);
        let shares = (0..).map(|step| (SHORT_BY.min(lanes.pitch / 2.0) + STEP * f64::from(step)) / length);
        let mut places = shares
            .take_while(|share| *share < 1.0)
            .map(back)
            .filter(|at| lanes.all.iter().all(|lane| (lane.y - at.1).abs() >= clearance));

        let is_free = |at: &Point| {
            self.tips.iter().rev().all(|tip| (tip.0 - at.0).abs().max((tip.1 - at.1).abs()) >= TIP_CLEARANCE)
        };
        let tip = places.clone().find(is_free).or_else(|| places.next()).unwrap_or(back(0.5));
        self.tips.push(tip);
        tip
    }
}
