//! Where clients stand: a local one above its server, and the others where their messages cross no server.

use super::dimensions::{ClusterGeometry, TOP_MARGIN};
use super::log_rows::{ClientLines, ROWS_HEAD};
use super::partition::row_order;
use super::shapes::{BezierPath, SvgPoint};
use super::sizes::CLIENT_HEIGHTS;
use crate::state::page_state::ServerArrangement;
use wavetank_explain::layout::sides::groups;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::ClientId;
use wavetank_timeline::term_history::RecordedCutLinks;

/// The horizontal distance between clients that are drawn in a row, with a note and without, in CSS pixels.
const PITCHES: (f64, f64) = (184.0, 38.0);
/// The height of a client above a side, whose note may have two lines, in em.
const SIDE_HEIGHT: f64 = 4.7;
/// The room above those clients, for the partition's label.
const LABEL_HEIGHT: f64 = 24.0;
/// In rows, a local client's centre is at least this far right, clear of the button on a partition line.
const LOCAL_X_MIN: f64 = 104.0;

/// Whether a client's request or result is drawn, when `count` clients are. The user's own always is.
#[must_use]
pub fn has_note(id: ClientId, count: usize) -> bool {
    count <= 2 || !id.is_background()
}

/// Returns the room that the local clients of `hosts` need above the sides of a partition.
pub(super) fn measure_headroom(geometry: &ClusterGeometry, cuts: &RecordedCutLinks, hosts: ServerSet) -> f64 {
    if hosts.is_empty() {
        return 0.0;
    }
    let most = groups(geometry.servers, cuts).into_iter().map(|side| side.and(hosts).len()).max();
    LABEL_HEIGHT + f64::from(most.unwrap_or(0)) * SIDE_HEIGHT * geometry.font_size
}

/// Places the local client of `host`, if the layout has room for it near that server.
pub(super) fn place_at_host(
    geometry: &ClusterGeometry,
    cuts: &RecordedCutLinks,
    hosts: ServerSet,
    servers: &[SvgPoint],
    host: ServerId,
    has_headroom: bool,
) -> Option<SvgPoint> {
    if geometry.arrangement == ServerArrangement::Rows {
        let rows = geometry.rows;
        let row = row_order(geometry.servers, cuts).iter().position(|id| *id == host)?;
        let room = rows.client_lines.above(row);
        let bottom = if row == 0 { room.max(rows.head - ROWS_HEAD) } else { rows.top(row) - 2.0 };
        let x = servers.get(host.slot())?.x.max(LOCAL_X_MIN);
        return (room > 0.0).then_some(SvgPoint { x, y: bottom - ClientLines::PITCH / 2.0 });
    }

    // The side's first host is its top server, and all sides have their clients at the same height.
    let side = groups(geometry.servers, cuts).into_iter().find(|side| side.contains(host))?.and(hosts);
    let x = servers.get(side.iter().next()?.slot())?.x;
    let top = servers.iter().map(|at| at.y).fold(f64::INFINITY, f64::min) - TOP_MARGIN;
    let level = side.iter().filter(|other| *other <= host).count() as f64;
    has_headroom.then_some(SvgPoint { x, y: top + 6.0 - (level * SIDE_HEIGHT - 1.0) * geometry.font_size })
}

/// Places one of the `shared` clients, of `count` in all: inside the ring, on a partition line, or beside the rows.
pub(super) fn place_shared(
    geometry: &ClusterGeometry,
    id: ClientId,
    shared: &[ClientId],
    count: usize,
    wall: Option<&BezierPath>,
) -> SvgPoint {
    let measure = |clients: &[ClientId], (with_note, without): (f64, f64)| -> f64 {
        clients.iter().map(|id| if has_note(*id, count) { with_note } else { without }).sum()
    };
    let before = &shared[..shared.iter().position(|other| *other == id).unwrap_or(0)];

    if geometry.arrangement == ServerArrangement::Rows {
        let y = (geometry.rows.head - 42.0).max(16.0);
        let x = measure(before, PITCHES) + if id.is_local() { 54.0 } else { 22.0 };
        return if geometry.has_client_row {
            SvgPoint { x, y }
        } else if geometry.rows.client_lines.above(0) > 0.0 {
            SvgPoint { x, y: ClientLines::PITCH / 2.0 }
        } else {
            SvgPoint { x: 30.0, y: y + 34.0 * before.len() as f64 }
        };
    }

    let span = measure(&shared[..shared.len().saturating_sub(1)], CLIENT_HEIGHTS) * geometry.font_size;
    let offset = measure(before, CLIENT_HEIGHTS) * geometry.font_size - span / 2.0;
    if let Some(grid) = geometry.site_grid {
        return grid.place_client(offset, measure(shared, CLIENT_HEIGHTS) * geometry.font_size);
    }

    let (middle, radius) = geometry.ring();
    let middle = match wall {
        Some(wall) => SvgPoint { x: wall.from.x, y: middle.y },
        None if geometry.servers == 1 => SvgPoint { x: middle.x - 140.0, y: geometry.height / 2.0 },
        None if geometry.servers == 2 => middle.moved(-radius * 0.7, 0.0),
        None => middle,
    };
    middle.moved(0.0, offset)
}
