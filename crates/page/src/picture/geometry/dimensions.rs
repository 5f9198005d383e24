//! The size and scale of the cluster view, with its ring, rows or sites.

use super::log_rows::LogRowSize;
use super::shapes::{PixelSize, SvgPoint};
use super::site_grid::SiteGrid;
use super::sizes::{BADGED_RADIUS_MIN, CARD, FONT_SIZE, LABEL_WIDTH, LABELS, RADIUS, scale_font};
use crate::state::page_state::ServerArrangement;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::Endpoint;

/// The space above the top server's centre, for its votes.
pub(super) const TOP_MARGIN: f64 = 72.0;
/// The space below the bottom server's centre, for its term and role.
pub(super) const BOTTOM_MARGIN: f64 = 98.0;
/// The minimum distance from the left or right edge to a server's centre.
pub(super) const SIDE_MARGIN: f64 = 70.0;
/// The ring's maximum scale, in CSS pixels per SVG unit.
const SCALE_MAX: f64 = 1.8;
/// The font size from which a ring counts as small, and how much wider than high it may then be.
const SMALL_RING_FONT_SIZE: f64 = 20.0;
const SMALL_RING_STRETCH: f64 = 1.35;
/// The room on each side of a ring for its inboxes, in CSS pixels.
const INBOX_MARGIN: f64 = CARD.width - 14.0;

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
    /// The sites, if they take the ring's place.
    pub site_grid: Option<SiteGrid>,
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

impl ClusterGeometry {
    /// Computes the dimensions for a cluster. A ring is scaled to fill its area; rows are drawn in CSS
    /// pixels.
    #[must_use]
    pub fn new(servers: u8, layout: ClusterLayout) -> ClusterGeometry {
        let ClusterLayout { size: room, arrangement, rows, has_inboxes, has_client_row, has_labels, focus } =
            layout;
        // Fewer servers are drawn larger.
        let (width, height) = match servers {
            1 if !has_inboxes => (400.0, 240.0),
            ..=3 if !has_inboxes => (504.0, 400.0),
            ..=5 => (504.0, 500.0),
            _ => (660.0, 640.0),
        };
        let ring_width = room.width - if has_inboxes { 2.0 * INBOX_MARGIN } else { 0.0 };
        let scale = match arrangement {
            ServerArrangement::Ring => (ring_width / width).min(room.height / height).clamp(0.2, SCALE_MAX),
            ServerArrangement::Rows => 1.0,
        };

        let letters = scale_font(scale);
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
            site_grid: None,
        }
    }

    /// Replaces a ring with these sites, if they fit into `room`.
    #[must_use]
    pub fn with_sites(self, room: PixelSize, sites: &[ServerSet], clients: usize) -> ClusterGeometry {
        if self.arrangement == ServerArrangement::Rows {
            return self;
        }
        let Some(grid) = (0..=clients).rev().find_map(|clients| SiteGrid::fit(room, sites, clients)) else {
            return self;
        };
        ClusterGeometry {
            width: grid.width,
            height: grid.height,
            font_size: grid.font_size,
            site_grid: Some(grid),
            ..self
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

    /// The radius of a server in CSS pixels, or less if the view is enlarged.
    #[must_use]
    pub fn radius_on_screen(&self) -> f64 {
        self.server_radius() / self.message_scale()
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
    pub(super) fn margin(&self) -> f64 {
        self.in_row(0).x - self.server_radius()
    }

    /// The point of a circle of radius 1 for the n-th of `count` servers, clockwise from the top.
    pub(super) fn on_circle(n: usize, count: usize) -> SvgPoint {
        let turn = (n as f64 / count as f64 - 0.25) * std::f64::consts::TAU;
        SvgPoint { x: f64::cos(turn), y: f64::sin(turn) }
    }

    /// The middle of the ring, and its radius.
    pub(super) fn ring(&self) -> (SvgPoint, f64) {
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

    /// A small ring is stretched into the spare width, since its labels and messages keep their size.
    fn ring_half_width(&self, radius: f64) -> f64 {
        let is_small = self.font_size >= SMALL_RING_FONT_SIZE && !self.has_inboxes;
        if is_small {
            (SMALL_RING_STRETCH * radius).min(self.width / 2.0 - SIDE_MARGIN).max(radius)
        } else {
            radius
        }
    }

    /// Returns a server's position when there is no partition.
    #[must_use]
    pub fn unpartitioned_position(&self, id: ServerId) -> SvgPoint {
        if self.arrangement == ServerArrangement::Rows {
            let above = |focus: ServerSet| focus.iter().filter(|other| *other < id).count();
            return self.in_row(self.focus.map_or(id.slot(), above));
        }
        if let Some(at) = self.site_grid.and_then(|grid| grid.place_server(id)) {
            return at;
        }
        if self.servers == 1 {
            return SvgPoint { x: self.width / 2.0 + 70.0, y: self.height / 2.0 };
        }

        let (middle, radius) = self.ring();
        let at = ClusterGeometry::on_circle(id.slot(), usize::from(self.servers));
        middle.moved(self.ring_half_width(radius) * at.x, radius * at.y)
    }

    pub(super) fn in_row(&self, row: usize) -> SvgPoint {
        let labels = match self.labels() {
            ServerLabelPlacement::Beside => LABELS,
            _ if self.server_radius() < BADGED_RADIUS_MIN => 23.0,
            _ => 8.0,
        };
        SvgPoint {
            x: self.width - labels - self.server_radius(),
            y: self.rows.top(row) + self.rows.cell / 2.0,
        }
    }
}
