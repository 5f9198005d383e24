//! Positions the servers during a network partition: each side in its own group, with a line (a wall) between
//! the sides.

use super::dimensions::{BOTTOM_MARGIN, ClusterGeometry, SIDE_MARGIN, TOP_MARGIN};
use super::shapes::{BezierPath, SvgPoint};
use crate::state::page_state::ServerArrangement;
use wavetank_base::collections::by_key;
use wavetank_explain::layout::sides::groups;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_timeline::term_history::RecordedCutLinks;

/// The minimum distance between two servers' centres, so that neither covers the other's term.
pub(super) const SERVER_DISTANCE_MIN: f64 = 104.0;
/// The distance from a partition line to the centre of the nearest server.
const WALL_CLEARANCE: f64 = 90.0;
/// Half the width of a client with its timer, in em.
const CLIENT_REACH: f64 = 4.4;

/// Returns the order of the rows from the top, in which each side of a partition stays together.
#[must_use]
pub fn row_order(servers: u8, cuts: &RecordedCutLinks) -> Vec<ServerId> {
    groups(servers, cuts).into_iter().flat_map(|group| group.iter()).collect()
}

/// Sorts the sides of a partition by where their servers are on the ring.
#[must_use]
pub fn order_from_left(servers: u8, sides: Vec<ServerSet>) -> Vec<ServerSet> {
    by_key(sides, |side| {
        let sum: f64 = side.iter().map(|id| ClusterGeometry::on_circle(id.slot(), servers.into()).x).sum();
        (100.0 * sum / f64::from(side.len())).round() as i64
    })
}

/// Returns the positions of the servers and the partition lines. `None` if there is no partition, or if its
/// sides don't fit next to each other. In a ring, `hosts` come first on their sides, below `headroom` for their clients.
pub(super) fn place_partition(
    geometry: &ClusterGeometry,
    cuts: &RecordedCutLinks,
    hosts: ServerSet,
    headroom: f64,
) -> Option<(Vec<SvgPoint>, Vec<BezierPath>)> {
    let groups = groups(geometry.servers, cuts);
    match geometry.arrangement {
        _ if groups.len() < 2 => None,
        // Servers stay in their sites.
        _ if geometry.site_grid.is_some() => None,
        ServerArrangement::Ring => {
            // If there is room, even a column is as wide as its client's name.
            let mut choices =
                (2..=4).flat_map(|column| [(column, CLIENT_REACH * geometry.font_size), (column, 0.0)]);
            choices.find_map(|shape| side_by_side(geometry, groups.clone(), shape, hosts, headroom))
        }
        ServerArrangement::Rows => Some(one_below_the_other(geometry, &groups)),
    }
}

fn one_below_the_other(geometry: &ClusterGeometry, groups: &[ServerSet]) -> (Vec<SvgPoint>, Vec<BezierPath>) {
    let mut places = vec![SvgPoint::default(); usize::from(geometry.servers)];
    let mut walls = Vec::new();
    let mut row = 0;
    for group in groups {
        if row > 0 {
            let y = geometry.rows.wall_above(row);
            // Extend the line across the logs. Four times this view's width exceeds the picture's, which
            // clips the rest.
            walls.push(BezierPath::straight(SvgPoint { x: 8.0, y }, SvgPoint { x: 4.0 * geometry.width, y }));
        }
        for id in group.iter() {
            places[id.slot()] = geometry.in_row(row);
            row += 1;
        }
    }
    (places, walls)
}

/// Places the sides of a partition next to each other, in their left-to-right order on the ring. A side of up
/// to `column` servers forms a column, and a larger one an ellipse. Each has at least `reach` to its left and right.
fn side_by_side(
    geometry: &ClusterGeometry,
    groups: Vec<ServerSet>,
    (column, reach): (u32, f64),
    hosts: ServerSet,
    headroom: f64,
) -> Option<(Vec<SvgPoint>, Vec<BezierPath>)> {
    let groups = order_from_left(geometry.servers, groups);

    let share = |group: &ServerSet| if group.len() > column { f64::from(group.len()) } else { 0.0 };
    let shares = groups.iter().map(share).sum::<f64>();
    let gaps = (groups.len() - 1) as f64;
    let inner =
        (geometry.width - 2.0 * SIDE_MARGIN - 40.0).max(geometry.width.min(520.0) - 2.0 * SIDE_MARGIN);
    let inner = inner.min(geometry.width - 2.0 * reach);
    let per_share = ((inner - 2.0 * WALL_CLEARANCE.max(reach) * gaps) / shares.max(1.0)).min(70.0);
    let gap = ((inner - per_share * shares) / gaps).min(3.0 * WALL_CLEARANCE);

    let mut left = (geometry.width - per_share * shares - gap * gaps) / 2.0;
    let mut places = vec![SvgPoint::default(); usize::from(geometry.servers)];
    let mut walls = Vec::new();
    for (n, group) in groups.iter().enumerate() {
        if n > 0 {
            let x = left - gap / 2.0;
            walls.push(BezierPath::straight(
                SvgPoint { x, y: 34.0 },
                SvgPoint { x, y: geometry.height - 24.0 },
            ));
        }
        let width = per_share * share(group);
        let order = group.and(hosts).iter().chain(group.minus(hosts).iter());
        for (id, at) in order.zip(in_unit_square(group.len() as usize, group.len() <= column)) {
            let height = (geometry.height - headroom - TOP_MARGIN - BOTTOM_MARGIN)
                .min(80.0 * f64::from(group.len()) + 60.0);
            let top = (geometry.height + headroom + TOP_MARGIN - BOTTOM_MARGIN - height) / 2.0;
            places[id.slot()] = SvgPoint { x: left + at.x * width, y: top + at.y * height };
        }
        left += width + gap;
    }

    let is_clear =
        |n: usize| places[..n].iter().all(|other| other.distance(places[n]) >= SERVER_DISTANCE_MIN);
    (per_share >= 0.0 && (0..places.len()).all(is_clear)).then_some((places, walls))
}

/// Returns `count` points in a column or on a regular polygon, stretched to fill the unit square.
fn in_unit_square(count: usize, in_column: bool) -> Vec<SvgPoint> {
    if in_column {
        let y = |n: usize| if count == 1 { 0.5 } else { n as f64 / (count - 1) as f64 };
        return (0..count).map(|n| SvgPoint { x: 0.5, y: y(n) }).collect();
    }

    let corners: Vec<SvgPoint> = (0..count).map(|n| ClusterGeometry::on_circle(n, count)).collect();
    let (right, bottom) = corners.iter().fold((0.1, -1.0), |(x, y), at| (at.x.max(x), at.y.max(y)));
    let fit = |at: &SvgPoint| SvgPoint { x: 0.5 + at.x / right / 2.0, y: (at.y + 1.0) / (bottom + 1.0) };
    corners.iter().map(fit).collect()
}
