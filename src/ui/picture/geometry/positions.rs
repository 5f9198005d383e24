//! Where servers and clients stand, and the paths between them.

use super::dimensions::ClusterGeometry;
use super::partition;
use super::shapes::{BezierPath, SvgPoint};
use super::sizes::{FONT_SIZE, LABEL_WIDTH, RADIUS, space_clients};
use crate::raft::ServerId;
use crate::sim::{ClientId, Endpoint};
use crate::timeline::tape::RecordedCutLinks;
use crate::ui::state::page_state::ServerArrangement;

/// The horizontal distance between clients that are drawn in a row, in CSS pixels.
const CLIENT_PITCH: f64 = 184.0;

/// The positions of servers, clients and partition lines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterPositions {
    /// The servers' centres, S1 first.
    pub servers: Vec<SvgPoint>,
    pub clients: Vec<(ClientId, SvgPoint)>,
    /// The lines between the sides of a partition.
    pub partition_lines: Vec<BezierPath>,
}

impl ClusterPositions {
    /// Returns the position of a server or client.
    #[must_use]
    pub fn position_of(&self, end: Endpoint) -> SvgPoint {
        let found = match end {
            Endpoint::Server(id) => self.servers.get(id.slot()).copied(),
            // A reply can still be on its way to a client that is no longer drawn.
            Endpoint::Client(id) => {
                self.clients.iter().find(|(own, _)| *own == id).or(self.clients.first()).map(|(_, at)| *at)
            }
        };
        found.unwrap_or_default()
    }
}

impl ClusterGeometry {
    /// Returns all positions, given the links that are cut.
    #[must_use]
    pub fn positions(&self, cuts: &RecordedCutLinks, clients: &[ClientId]) -> ClusterPositions {
        let homes = || {
            (ServerId::first(self.servers).map(|id| self.unpartitioned_position(id)).collect(), Vec::new())
        };
        let (servers, walls) =
            partition::place_partition(self, cuts).filter(|_| self.focus.is_none()).unwrap_or_else(homes);
        let clients =
            clients.iter().enumerate().map(|(n, id)| (*id, self.client_position(n, clients.len(), &walls)));
        ClusterPositions { clients: clients.collect(), servers, partition_lines: walls }
    }

    /// Places a client where its messages cross no server: inside the ring, on a partition line, or left of
    /// the rows.
    fn client_position(&self, n: usize, count: usize, walls: &[BezierPath]) -> SvgPoint {
        if self.arrangement == ServerArrangement::Rows {
            let n = n as f64;
            let y = (self.rows.head - 42.0).max(16.0);
            let across = (CLIENT_PITCH * n).min(CLIENT_PITCH + 38.0 * (n - 1.0));
            return if self.has_client_row {
                SvgPoint { x: 22.0 + across, y }
            } else {
                SvgPoint { x: 30.0, y: y + 34.0 * n }
            };
        }

        if let Some(grid) = self.site_grid {
            return grid.place_client(n, count);
        }

        let (middle, radius) = self.ring();
        let middle = match walls.first() {
            Some(wall) => SvgPoint { x: wall.from.x, y: middle.y },
            None if self.servers == 1 => SvgPoint { x: middle.x - 140.0, y: self.height / 2.0 },
            None if self.servers == 2 => middle.moved(-radius * 0.7, 0.0),
            None => middle,
        };

        let pitch = self.font_size * space_clients(count);
        middle.moved(0.0, pitch * (n as f64 - (count - 1) as f64 / 2.0))
    }

    /// Returns the path of a link. Between rows it curves to the left, further for rows that are further
    /// apart.
    #[must_use]
    pub fn link_path(&self, places: &ClusterPositions, from: Endpoint, to: Endpoint) -> BezierPath {
        let a = places.position_of(from);
        let b = places.position_of(to);
        if self.arrangement == ServerArrangement::Ring {
            return BezierPath::straight(a, b);
        }

        let edge = self.margin();
        let a = SvgPoint { x: a.x.min(edge), ..a };
        let b = SvgPoint { x: b.x.min(edge), ..b };
        let apart = (a.y - b.y).abs() / (self.rows.pitch * f64::from(self.servers.max(2) - 1));
        let depth = (edge - 24.0).min(150.0) * (0.4 + 0.6 * apart.min(1.0));
        let x = if a.x == b.x { edge - 2.0 * depth } else { a.x.min(b.x) };
        BezierPath { from: a, via: SvgPoint { x, y: (a.y + b.y) / 2.0 }, to: b }
    }

    /// Returns the path of a message. It stops short of both ends, and runs to the right of its link.
    #[must_use]
    pub fn message_path(&self, places: &ClusterPositions, from: Endpoint, to: Endpoint) -> BezierPath {
        let link = self.link_path(places, from, to);
        let length = link.from.distance(link.to).max(1.0);
        let (gap, aside) = match self.arrangement {
            ServerArrangement::Ring => (((RADIUS + 30.0) / length).min(0.38), 13.0 / length),
            ServerArrangement::Rows => (0.08, 7.0 / length),
        };

        let (x, y) = ((link.from.y - link.to.y) * aside, (link.to.x - link.from.x) * aside);
        let [from, via, to] = [link.at(gap), link.via, link.at(1.0 - gap)].map(|point| point.moved(x, y));
        if self.arrangement == ServerArrangement::Ring {
            return BezierPath { from, via, to };
        }

        // Keep the label between the view's left edge and the servers.
        let half = (self.margin() / 2.0).min(LABEL_WIDTH * FONT_SIZE / 2.0 + 4.0);
        let [from, to] =
            [from, to].map(|end| SvgPoint { x: end.x.max(half).min(self.margin() - half), ..end });
        BezierPath { from, via: SvgPoint { x: via.x.max(2.0 * half - from.x.min(to.x)), ..via }, to }
    }
}
