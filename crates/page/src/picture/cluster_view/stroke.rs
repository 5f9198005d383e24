//! Cuts the network along a line that the user draws.

use super::view_model::ClusterView;
use crate::picture::geometry::{BezierPath, SvgPoint, groups};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::ServerId;
use wavetank_sim::Endpoint;
use yew::prelude::*;

/// A pointer that stays this near to where it went down clicks rather than draws.
const LENGTH_MIN: f64 = 16.0;
/// The least distance between two points of a stroke.
const STEP_MIN: f64 = 4.0;
/// The number of straight pieces that stand for a curved link.
const PIECES: u8 = 8;

/// The points of a line being drawn. There is at least one.
#[derive(Clone, Debug, PartialEq)]
pub struct Stroke(Vec<SvgPoint>);

fn find_path(view: &ClusterView, (a, b): (ServerId, ServerId)) -> BezierPath {
    view.geometry.link_path(&view.positions, Endpoint::Server(a), Endpoint::Server(b))
}

fn intersect(one: BezierPath, other: BezierPath) -> bool {
    one.has_on_left(other.from) != one.has_on_left(other.to)
        && other.has_on_left(one.from) != other.has_on_left(one.to)
}

impl Stroke {
    pub fn begin(at: SvgPoint) -> Stroke {
        Stroke(vec![at])
    }

    pub fn extend(&mut self, at: SvgPoint) {
        if self.0.last().is_none_or(|last| last.distance(at) >= STEP_MIN) {
            self.0.push(at);
        }
    }

    /// Returns `false` as long as releasing the pointer would be a click.
    pub fn is_drawn(&self) -> bool {
        self.0.iter().any(|at| at.distance(self.0[0]) > LENGTH_MIN)
    }

    /// A link that is crossed twice still has both ends on the same side of the line.
    fn separates_ends(&self, link: BezierPath) -> bool {
        let at = |piece: u8| link.at(f64::from(piece) / f64::from(PIECES));
        let pieces = (0..PIECES).map(|piece| BezierPath::straight(at(piece), at(piece + 1)));
        let count = |piece| {
            self.0.windows(2).filter(|ends| intersect(piece, BezierPath::straight(ends[0], ends[1]))).count()
        };
        pieces.map(count).sum::<usize>() % 2 == 1
    }

    /// Returns the links that the line would cut.
    pub fn list_crossed(&self, view: &ClusterView) -> Vec<(ServerId, ServerId)> {
        let working =
            view.links.iter().filter(|link| !(link.cut_ab && link.cut_ba)).map(|link| (link.a, link.b));
        working.filter(|ends| self.separates_ends(find_path(view, *ends))).collect()
    }

    /// Says what releasing the pointer would do.
    pub fn describe(&self, view: &ClusterView) -> LocalizedText {
        let crossed = self.list_crossed(view);
        let mut cuts = view.read_cuts();
        let before = groups(view.geometry.servers, &cuts);
        for (a, b) in &crossed {
            cuts[a.slot()].insert(*b);
            cuts[b.slot()].insert(*a);
        }
        let new_sides =
            groups(view.geometry.servers, &cuts).into_iter().filter(|side| !before.contains(side));
        match new_sides.min_by_key(|side| side.len()) {
            Some(servers) => say!("stage-stroke-partitions", servers),
            None => say!("stage-stroke-cuts", count = crossed.len()),
        }
    }

    /// Draws the line, and marks the links that it would cut.
    pub fn draw(&self, view: &ClusterView) -> Html {
        let points: String = self.0.iter().map(|at| format!("{:.0},{:.0} ", at.x, at.y)).collect();
        let crossed = self.list_crossed(view).into_iter().map(|ends| find_path(view, ends).svg_path_data());
        html! { <>{ for crossed.map(|d| html! { <path class="stroke-crossed" {d} /> }) }<polyline class="stroke-line" {points} /></> }
    }
}
