//! Where servers and clients stand, and the paths between them.

use super::dimensions::ClusterGeometry;
use super::shapes::{BezierPath, SvgPoint};
use super::sizes::{FONT_SIZE, LABEL_WIDTH, RADIUS};
use super::{client_positions, partition};
use crate::state::page_state::ServerArrangement;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{ClientId, Endpoint};
use wavetank_timeline::term_history::RecordedCutLinks;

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
            Endpoint::Client(id) => {
                let own = self.clients.iter().find(|(own, _)| *own == id).map(|(_, at)| at);
                // A reply can still be on its way to a client that is no longer drawn.
                let host = id.local_server().and_then(|host| self.servers.get(host.slot()));
                own.or(host).or(self.clients.first().map(|(_, at)| at)).copied()
            }
        };
        found.unwrap_or_default()
    }

    /// Whether no partition line runs between two points.
    #[must_use]
    pub fn is_on_same_side(&self, one: SvgPoint, other: SvgPoint) -> bool {
        self.partition_lines.iter().all(|wall| wall.has_on_left(one) == wall.has_on_left(other))
    }

    /// Returns the fraction of a message's path that lies before the first partition line, if it crosses one.
    #[must_use]
    pub fn find_wall(&self, sender: Endpoint, path: BezierPath) -> Option<f64> {
        let start = self.position_of(sender);
        path.find_last_before(|at| !self.is_on_same_side(at, start))
    }
}

impl ClusterGeometry {
    /// Returns all positions, given the links that are cut.
    #[must_use]
    pub fn positions(&self, cuts: &RecordedCutLinks, clients: &[ClientId]) -> ClusterPositions {
        let homes = || {
            (ServerId::first(self.servers).map(|id| self.unpartitioned_position(id)).collect(), Vec::new())
        };
        let hosts: ServerSet = clients.iter().filter_map(|id| id.local_server()).collect();
        let place = |headroom| {
            if self.focus.is_none() { partition::place_partition(self, cuts, hosts, headroom) } else { None }
        };
        let below_clients = place(client_positions::measure_headroom(self, cuts, hosts));
        let has_headroom = below_clients.is_some();
        let (servers, walls) = below_clients.or_else(|| place(0.0)).unwrap_or_else(homes);

        let own_place = |id: ClientId| {
            client_positions::place_at_host(self, cuts, hosts, &servers, id.local_server()?, has_headroom)
        };
        let shared: Vec<_> = clients.iter().copied().filter(|id| own_place(*id).is_none()).collect();
        let shared_place =
            |id| client_positions::place_shared(self, id, &shared, clients.len(), walls.first());
        let clients =
            clients.iter().map(|&id| (id, own_place(id).unwrap_or_else(|| shared_place(id)))).collect();
        ClusterPositions { clients, servers, partition_lines: walls }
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
