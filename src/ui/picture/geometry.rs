//! Computes where servers, clients and messages are drawn, without using the DOM.

mod partition;
#[cfg(test)]
mod tests;

pub use partition::{groups, row_order};

use crate::raft::{ServerId, ServerSet};
use crate::sim::{ClientId, Endpoint};
use crate::timeline::tape::RecordedCutLinks;
use crate::ui::state::page_state::ServerArrangement;

/// A point in the cluster view.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SvgPoint {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl SvgPoint {
    #[must_use]
    pub fn distance(self, other: SvgPoint) -> f64 {
        f64::hypot(self.x - other.x, self.y - other.y)
    }

    /// Returns this point shifted right by `x` and down by `y`.
    #[must_use]
    pub fn moved(self, x: f64, y: f64) -> SvgPoint {
        SvgPoint { x: self.x + x, y: self.y + y }
    }

    /// Interpolates linearly between this point and `other`.
    #[must_use]
    pub fn towards(self, other: SvgPoint, fraction: f64) -> SvgPoint {
        SvgPoint { x: self.x + (other.x - self.x) * fraction, y: self.y + (other.y - self.y) * fraction }
    }

    /// The SVG transform that moves the origin here.
    #[must_use]
    pub fn svg_transform(self) -> String {
        format!("translate({:.1} {:.1})", self.x, self.y)
    }
}

/// The path of a message or a link: a quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BezierPath {
    pub from: SvgPoint,
    /// The control point.
    pub via: SvgPoint,
    pub to: SvgPoint,
}

impl BezierPath {
    #[must_use]
    pub fn straight(from: SvgPoint, to: SvgPoint) -> BezierPath {
        BezierPath { from, via: from.towards(to, 0.5), to }
    }

    /// Returns the point at `fraction` of the path, from 0 to 1.
    #[must_use]
    pub fn at(self, fraction: f64) -> SvgPoint {
        self.from.towards(self.via, fraction).towards(self.via.towards(self.to, fraction), fraction)
    }

    /// Returns the direction from the path's start to its end, in radians.
    #[must_use]
    pub fn angle(self) -> f64 {
        f64::atan2(self.to.y - self.from.y, self.to.x - self.from.x)
    }

    /// Formats the path as SVG path data.
    #[must_use]
    pub fn svg_path_data(self) -> String {
        let BezierPath { from, via, to } = self;
        format!("M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}", from.x, from.y, via.x, via.y, to.x, to.y)
    }
}

/// The radius at which a server's shapes are defined. They are scaled when servers are drawn in rows.
pub const RADIUS: f64 = 36.0;
/// The radius of the mark on a cut link.
pub const CUT_MARK: f64 = 10.0;
/// The maximum width of a message's label, in em.
pub const LABEL_WIDTH: f64 = 8.0;
/// The space above the logs for their title and indexes, in CSS pixels.
pub const ROWS_HEAD: f64 = 58.0;
/// The minimum height at which the logs have a title, in CSS pixels.
pub const TITLED_HEIGHT_MIN: f64 = 330.0;

/// The space above the top server's centre, for its votes.
const TOP_MARGIN: f64 = 72.0;
/// The space below the bottom server's centre, for its term and role.
const BOTTOM_MARGIN: f64 = 98.0;
/// The minimum distance from the left or right edge to a server's centre.
const SIDE_MARGIN: f64 = 70.0;
/// The ring's maximum scale, in CSS pixels per SVG unit.
const SCALE_MAX: f64 = 1.8;
/// The font size of labels, in CSS pixels.
const FONT_SIZE: f64 = 14.0;
/// The space for role and term beside a server that is drawn in a row.
pub const LABELS: f64 = 104.0;
/// The height of a row in which a server's role and term fit beside it.
pub const LABELLED_PITCH_MIN: f64 = 40.0;
/// The radius of the smallest server on whose rim a term does not cover the name.
pub const BADGED_RADIUS_MIN: f64 = 17.0;
/// The minimum size of a touch target.
pub const TOUCH_TARGET: f64 = 44.0;
/// The size of a waiting message's card, and the width of a narrow one.
pub const CARD: PixelSize = PixelSize { width: 124.0, height: 52.0 };
pub const NARROW_CARD: f64 = 80.0;
/// The room on each side of a ring for its inboxes, in CSS pixels.
const INBOX_MARGIN: f64 = CARD.width - 14.0;
/// The horizontal distance between clients that are drawn in a row, in CSS pixels.
const CLIENT_PITCH: f64 = 184.0;

/// The size of a rectangle, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PixelSize {
    pub width: f64,
    pub height: f64,
}

/// The width of a log column that shows only terms, with its gap, in CSS pixels.
pub const NARROW_COLUMN: f64 = 22.0;
/// The preferred width of a log column with commands, as a multiple of a cell's height.
pub const COMMAND_ASPECT: f64 = 1.45;
/// How much wider than a cell's height a log column without commands prefers to be.
pub const TERM_PADDING: f64 = 8.0;

/// The vertical dimensions of the logs' rows, in CSS pixels. Servers that are drawn in rows use them too.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LogRowSize {
    /// The room above the first row.
    pub head: f64,
    /// The distance from the top of one row to the top of the next.
    pub pitch: f64,
    /// The height of a cell.
    pub cell: f64,
}

/// The tallest cell beside inboxes or a decision.
const CELL_MAX: f64 = 76.0;

/// The strip of the picture in which a decision is drawn, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DecisionArea {
    pub top: f64,
    pub height: f64,
}

impl LogRowSize {
    /// Fits a row for each server into `height`.
    #[must_use]
    pub fn new(servers: usize, height: f64) -> LogRowSize {
        // A low area has room above the rows only for the indexes, not for a title.
        let head = if height < TITLED_HEIGHT_MIN { 30.0 } else { ROWS_HEAD };
        let pitch = ((height - head - 4.0) / servers.max(3) as f64).floor().clamp(12.0, 150.0);
        let cell = (pitch * 0.64).max(40.0).min(pitch - 4.0).min(88.0).floor();
        LogRowSize { head, pitch, cell }
    }

    /// Centres the rows in `height`.
    #[must_use]
    pub fn centred(servers: usize, height: f64, head: f64) -> LogRowSize {
        let pitch = ((height - head - 2.0) / servers as f64).floor().clamp(12.0, 140.0);
        // The gap below the cells holds deleted entries.
        let cell = (pitch * 0.58).max((pitch - 22.0).min(40.0)).min(CELL_MAX).floor();
        let spare = (height - head - pitch * servers as f64).max(0.0);
        LogRowSize { head: head + (spare / 2.0).floor(), pitch, cell }
    }

    /// Centres two rows in `height`, with a frame of this height between them.
    #[must_use]
    pub fn around_frame(height: f64, head: f64, frame: f64) -> (LogRowSize, DecisionArea) {
        // There are two cells, and a gap of half their height below each and above the second.
        let cell = ((height - head - frame - 2.0) / 3.5).min(CELL_MAX).floor();
        let gap = (cell / 2.0).floor();
        let spare = height - head - frame - 2.0 * cell - 3.0 * gap;
        let rows = LogRowSize { head: head + (spare / 2.0).floor(), pitch: cell + frame + 2.0 * gap, cell };
        (rows, DecisionArea { top: rows.top(0) + cell + gap, height: frame })
    }

    /// The radius of a server at the head of a row.
    #[must_use]
    pub fn server_radius(self) -> f64 {
        (self.cell * 0.54).max((self.pitch * 0.4).min(20.0)).min(32.0)
    }

    /// The room between the cells of two rows.
    #[must_use]
    pub fn gap(self) -> f64 {
        self.pitch - self.cell
    }

    /// Returns the top of a row's cells. Most of the gap lies below them, where deleted entries are drawn.
    #[must_use]
    pub fn top(self, row: usize) -> f64 {
        self.head + row as f64 * self.pitch + 2.0
    }

    /// Returns the font size of the command in a cell.
    #[must_use]
    pub fn font_size(self) -> f64 {
        (self.cell * 0.32).round().max(14.0)
    }
}

/// Where a server's term and role are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerLabelPlacement {
    Below,
    Beside,
    /// Only the term's number is shown, on the server's rim.
    Corner,
}

/// The dimensions of the cluster view, in SVG units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClusterGeometry {
    pub servers: u8,
    pub arrangement: ServerArrangement,
    pub width: f64,
    pub height: f64,
    pub font_size: f64,
    pub rows: LogRowSize,
    /// Whether there is room for undelivered messages beside the servers.
    pub has_inboxes: bool,
    /// Whether the clients are drawn side by side above the rows, with room for their requests.
    pub has_client_row: bool,
    /// Whether servers in rows have their roles and terms beside them.
    pub has_labels: bool,
    /// The servers to which the rows are limited, if they are.
    pub focus: Option<ServerSet>,
}

/// The size and arrangement of the cluster view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClusterLayout {
    pub size: PixelSize,
    pub arrangement: ServerArrangement,
    pub rows: LogRowSize,
    pub has_inboxes: bool,
    pub has_client_row: bool,
    /// Whether servers in rows have their roles and terms beside them.
    pub has_labels: bool,
    /// The servers to which the rows are limited, if they are.
    pub focus: Option<ServerSet>,
}

impl ClusterLayout {
    /// Returns the layout of a ring of servers without inboxes.
    #[must_use]
    pub fn ring(room: PixelSize) -> ClusterLayout {
        let rows = LogRowSize::new(0, room.height);
        ClusterLayout {
            size: room,
            arrangement: ServerArrangement::Ring,
            rows,
            has_inboxes: false,
            has_client_row: false,
            has_labels: true,
            focus: None,
        }
    }
}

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
    /// Computes the dimensions for a cluster. A ring is scaled to fill its area; rows are drawn in CSS
    /// pixels.
    #[must_use]
    pub fn new(servers: u8, layout: ClusterLayout) -> ClusterGeometry {
        let ClusterLayout { size: room, arrangement, rows, has_inboxes, has_client_row, has_labels, focus } =
            layout;
        let (width, height) = if servers <= 5 { (504.0, 500.0) } else { (660.0, 640.0) };
        let ring_width = room.width - if has_inboxes { 2.0 * INBOX_MARGIN } else { 0.0 };
        let scale = match arrangement {
            ServerArrangement::Ring => (ring_width / width).min(room.height / height).clamp(0.2, SCALE_MAX),
            ServerArrangement::Rows => 1.0,
        };

        let letters = (FONT_SIZE / scale).round().max(FONT_SIZE);
        let width = (room.width / scale).round();
        let height = (room.height / scale).round();
        ClusterGeometry {
            servers,
            arrangement,
            width,
            height,
            font_size: letters,
            rows,
            has_inboxes,
            has_client_row,
            has_labels,
            focus,
        }
    }

    /// Whether a client or a server is drawn.
    #[must_use]
    pub fn shows(&self, end: Endpoint) -> bool {
        self.focus.zip(end.server()).is_none_or(|(focus, id)| focus.contains(id))
    }

    /// The radius of a server.
    #[must_use]
    pub fn server_radius(&self) -> f64 {
        match self.arrangement {
            ServerArrangement::Ring => RADIUS,
            // On a phone, shrink the servers to leave room for the message cards.
            ServerArrangement::Rows if self.has_inboxes && !self.has_labels => {
                (self.rows.pitch * 0.4).min(22.0)
            }
            ServerArrangement::Rows => self.rows.server_radius().min(self.width * 0.22),
        }
    }

    #[must_use]
    pub fn labels(&self) -> ServerLabelPlacement {
        match self.arrangement {
            ServerArrangement::Ring => ServerLabelPlacement::Below,
            ServerArrangement::Rows if self.has_labels => ServerLabelPlacement::Beside,
            ServerArrangement::Rows => ServerLabelPlacement::Corner,
        }
    }

    /// Returns the factor by which messages are enlarged, so that their labels stay legible in a small view.
    #[must_use]
    pub fn message_scale(&self) -> f64 {
        self.font_size / FONT_SIZE
    }

    /// Returns the maximum width of a message's label, in em.
    #[must_use]
    pub fn label_width(&self) -> f64 {
        match self.arrangement {
            ServerArrangement::Ring => LABEL_WIDTH,
            ServerArrangement::Rows => (self.margin() / FONT_SIZE - 0.8).clamp(3.0, LABEL_WIDTH),
        }
    }

    /// Returns the width of the space to the left of the servers, when they are drawn in rows.
    fn margin(&self) -> f64 {
        self.in_row(0).x - self.server_radius()
    }

    /// The point of a circle of radius 1 for the n-th of `count` servers, clockwise from the top.
    fn on_circle(n: usize, count: usize) -> SvgPoint {
        let turn = (n as f64 / count as f64 - 0.25) * std::f64::consts::TAU;
        SvgPoint { x: f64::cos(turn), y: f64::sin(turn) }
    }

    /// The middle of the ring, and its radius.
    fn ring(&self) -> (SvgPoint, f64) {
        let count = usize::from(self.servers);
        // With an odd number of servers, none is at the very bottom of the circle.
        let lowest = ClusterGeometry::on_circle(count / 2, count).y.max(0.5);
        let half_width = if self.has_inboxes { 252.0 } else { self.width / 2.0 };
        // A small ring has larger letters.
        let bottom = BOTTOM_MARGIN.max(RADIUS + 8.0 + 2.7 * self.font_size);
        let radius = ((self.height - TOP_MARGIN - bottom) / (1.0 + lowest)).min(half_width - SIDE_MARGIN);
        let top = (self.height + TOP_MARGIN - bottom - radius * (1.0 + lowest)) / 2.0;
        (SvgPoint { x: self.width / 2.0, y: top + radius }, radius)
    }

    /// Returns a server's position when there is no partition.
    #[must_use]
    pub fn unpartitioned_position(&self, id: ServerId) -> SvgPoint {
        if self.arrangement == ServerArrangement::Rows {
            let above = |focus: ServerSet| focus.iter().filter(|other| *other < id).count();
            return self.in_row(self.focus.map_or(id.slot(), above));
        }
        if self.servers == 1 {
            return SvgPoint { x: self.width / 2.0 + 70.0, y: self.height / 2.0 };
        }

        let (middle, radius) = self.ring();
        let at = ClusterGeometry::on_circle(id.slot(), usize::from(self.servers));
        middle.moved(radius * at.x, radius * at.y)
    }

    fn in_row(&self, row: usize) -> SvgPoint {
        let labels = match self.labels() {
            ServerLabelPlacement::Beside => LABELS,
            _ if self.server_radius() < BADGED_RADIUS_MIN => 20.0,
            _ => 8.0,
        };
        SvgPoint {
            x: self.width - labels - self.server_radius(),
            y: self.rows.top(row) + self.rows.cell / 2.0,
        }
    }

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

        let (middle, radius) = self.ring();
        let middle = match walls.first() {
            Some(wall) => SvgPoint { x: wall.from.x, y: middle.y },
            None if self.servers == 1 => SvgPoint { x: middle.x - 140.0, y: self.height / 2.0 },
            None if self.servers == 2 => middle.moved(-radius * 0.7, 0.0),
            None => middle,
        };

        let pitch = self.font_size * if count > 2 { 2.3 } else { 4.2 };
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
