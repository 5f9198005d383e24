//! Orders the lanes by the sides of a partition, and gives each its height.

use super::ChartOptions;
use crate::layout::figure::{FONT_SIZE_MIN, LINE_HEIGHT};
use crate::layout::history::labels::name_client;
use crate::layout::text_width::width;
use crate::story::chart::diagram::DiagramRow;
use std::collections::BTreeSet;
use wavetank_base::i18n::say;
use wavetank_raft::{ServerId, ServerSet};

/// The least and the greatest distance between two lanes.
const PITCHES: (f64, f64) = (20.0, 130.0);
/// The space between a lane and a label, and beside a label.
pub(super) const GAP: f64 = 5.0;
/// The height of the headings above the lanes, of the times below them, and of a wall between them.
pub(super) const MARGIN: f64 = 15.0;

pub(super) struct Lane {
    /// `None` keeps room for a client, so that its first request moves no lane.
    pub owner: Option<DiagramRow>,
    /// The side's place, from the top.
    side: usize,
    pub y: f64,
}

pub(super) struct Lanes {
    pub all: Vec<Lane>,
    pub font_size: f64,
    /// Where the lanes begin and end.
    pub left: f64,
    pub right: f64,
    pub height: f64,
    pub pitch: f64,
    /// Whether a broadcast's name stands below its lane. If not, it stands above, after the note.
    pub has_two_lines: bool,
}

pub(super) fn name_lane(owner: Option<DiagramRow>) -> String {
    match owner {
        Some(DiagramRow::Client(id)) => name_client(id),
        Some(owner) => owner.to_string(),
        None => say!("chart-client").into(),
    }
}

/// Returns the server whose side a lane is on. A client without one reaches all sides.
fn find_host(owner: DiagramRow) -> Option<ServerId> {
    match owner {
        DiagramRow::Server(id) => Some(id),
        DiagramRow::Client(id) => id.local_server(),
    }
}

/// Lists the lanes from the top. Without a partition, all servers are one side.
fn order_lanes(sides: &[ServerSet], clients: &BTreeSet<DiagramRow>) -> Vec<Lane> {
    let is_split = sides.len() > 1;
    let roaming = clients.iter().filter(|it| is_split && find_host(**it).is_none());
    let mut lanes = Vec::from_iter(roaming.map(|it| Lane { owner: Some(*it), side: 0, y: 0.0 }));

    for (side, servers) in sides.iter().enumerate() {
        let is_here = |it: &DiagramRow| !is_split || find_host(*it).is_some_and(|id| servers.contains(id));
        let mut owners = Vec::from_iter(clients.iter().copied().filter(is_here).map(Some));
        if owners.is_empty() {
            owners.push(None);
        }
        owners.extend(servers.iter().map(|id| Some(DiagramRow::Server(id))));
        // The last side has its clients below it, out of the way of messages to the wall.
        if is_split && side + 1 == sides.len() {
            owners.rotate_right(servers.len() as usize);
        }
        lanes.extend(owners.into_iter().map(|owner| Lane { owner, side, y: 0.0 }));
    }
    lanes
}

impl Lanes {
    pub fn new(
        sides: &[ServerSet],
        clients: &BTreeSet<DiagramRow>,
        font_size: f64,
        options: ChartOptions,
    ) -> Lanes {
        let line = GAP + LINE_HEIGHT * font_size;
        let above = MARGIN + line;
        let walls = MARGIN * (sides.len() - 1) as f64;
        let least_pitch = PITCHES.0.max(line + 1.5);
        let has_room =
            |lanes: usize, pitch| options.height >= 2.0 * above + walls + (lanes - 1) as f64 * pitch;

        let mut all = order_lanes(sides, clients);
        if options.is_exercise || !has_room(all.len(), least_pitch) {
            all.retain(|lane| lane.owner.is_some());
        }

        let gaps = (all.len() - 1) as f64;
        let has_two_lines = has_room(all.len(), 2.0 * line + 2.0);
        let fixed = above + walls + if has_two_lines { above } else { MARGIN + line / 2.0 };
        let pitch = ((options.height - fixed) / gaps.max(1.0)).clamp(least_pitch, PITCHES.1).floor();
        let height = options.height.max((fixed + gaps * pitch).ceil());
        let top = (above + (height - fixed - gaps * pitch) / 2.0).round();
        for (place, lane) in all.iter_mut().enumerate() {
            lane.y = top + place as f64 * pitch + lane.side as f64 * MARGIN;
        }

        let wall_name = width(&say!("stage-partition").to_string()) * FONT_SIZE_MIN;
        let names = all.iter().map(|lane| GAP + width(&name_lane(lane.owner)).max(3.0) * font_size);
        let left = (names.fold(wall_name, f64::max) + GAP).ceil();
        Lanes { all, font_size, left, right: options.width, height, pitch, has_two_lines }
    }

    /// Returns a lane's place, from the top.
    pub fn find(&self, owner: DiagramRow) -> Option<usize> {
        self.all.iter().position(|lane| lane.owner == Some(owner))
    }

    /// Returns how far a label reaches from its lane.
    pub fn line(&self) -> f64 {
        GAP + LINE_HEIGHT * self.font_size
    }

    /// Returns a height beside a lane at which no label stands.
    pub fn find_passage(&self, lane_y: f64, is_below: bool) -> f64 {
        let upper = if is_below { lane_y } else { lane_y - self.pitch };
        upper + (self.pitch - if self.has_two_lines { 0.0 } else { self.line() }) / 2.0
    }

    /// Returns the height of each wall, from the top.
    pub fn list_walls(&self) -> impl Iterator<Item = f64> {
        let borders = self.all.windows(2).filter(|pair| pair[0].side != pair[1].side);
        // Where lanes are close, the notes of the lower one reach beyond the middle.
        borders.map(|pair| f64::midpoint(pair[0].y, pair[1].y).min(pair[1].y - self.line() - 1.0))
    }

    /// Returns the height of the first wall on the way from one lane to another.
    pub fn find_wall(&self, from: usize, to: usize) -> Option<f64> {
        let side = |lane: usize| find_host(self.all[lane].owner?).map(|_| self.all[lane].side);
        let own = side(from)?;
        let other = side(to).filter(|other| *other != own)?;
        self.list_walls().nth(if other > own { own } else { own - 1 })
    }
}
