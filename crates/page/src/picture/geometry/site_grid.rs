//! Lays out sites in place of the ring: A on the left, B on the right, and C below the clients between them.

use super::shapes::{BezierPath, PixelSize, SvgPoint, SvgRect};
use super::sizes::{RADIUS, measure_clients, scale_font};
use std::ops::RangeInclusive;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::sites::SITES_MAX;

/// The scales that are tried, in twentieths.
const SCALES: RangeInclusive<u32> = 10..=30;
/// Beyond this scale, servers grow only while the view keeps this size, so that the sites stay apart.
const AMPLE_SCALE: f64 = 0.85;
const AMPLE_SIZE: f64 = 560.0;
/// The numbers of rows that are tried for a site, best first. In a long row or column, messages cross a server.
const ROW_COUNTS: [u32; 4] = [2, 1, 3, 4];
/// The space around a frame, in SVG units.
const MARGIN: f64 = 8.0;
/// The height of a site's name, in em.
pub(super) const NAME_HEIGHT: f64 = 2.0;
/// The width between A and B for the clients' requests, in em.
const MIDDLE_WIDTH: f64 = 9.0;
/// The height below A and B for their lines to C, in em.
const LINE_HEIGHT: f64 = 3.5;
/// How much of the spare room is used, as a multiple of the size that the sites need.
const STRETCH_MAX: f64 = 1.4;
const SITE_C: usize = 2;

/// Two or three sites, each with its servers in a grid. Sizes are in SVG units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SiteGrid {
    /// Of two sites, the third is empty.
    sites: [ServerSet; SITES_MAX],
    rows_max: [u32; SITES_MAX],
    clients: usize,
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) font_size: f64,
}

impl SiteGrid {
    /// Returns the layout with the largest servers, or `None` if even the smallest do not fit.
    #[must_use]
    pub fn fit(room: PixelSize, sites: &[ServerSet], clients: usize) -> Option<SiteGrid> {
        let sites = std::array::from_fn(|site| sites.get(site).copied().unwrap_or_default());
        for scale in SCALES.rev().map(|twentieths| f64::from(twentieths) / 20.0) {
            let width = (room.width / scale).round();
            let height = (room.height / scale).round();
            if scale > AMPLE_SCALE && width.min(height) < AMPLE_SIZE {
                continue;
            }

            for rows_max in
                ROW_COUNTS.into_iter().flat_map(|sides| ROW_COUNTS.map(|third| [sides, sides, third]))
            {
                let grid = SiteGrid { sites, rows_max, clients, width, height, font_size: scale_font(scale) };
                if grid.needed_width() + 2.0 * MARGIN <= width
                    && grid.needed_height() + 2.0 * MARGIN <= height
                {
                    return Some(grid);
                }
            }
        }
        None
    }

    /// The room above a server's centre, for its votes or its button.
    fn headroom(&self) -> f64 {
        RADIUS + 4.0 + 1.8 * self.font_size
    }

    fn cell_width(&self) -> f64 {
        2.0 * RADIUS + 3.4 * self.font_size
    }

    /// The height of a server with its term and role below it.
    fn cell_height(&self) -> f64 {
        self.headroom() + RADIUS + 8.0 + 2.9 * self.font_size
    }

    fn count_columns(&self, site: usize) -> u32 {
        self.sites[site].len().div_ceil(self.rows_max[site])
    }

    fn frame_width(&self, site: usize) -> f64 {
        f64::from(self.count_columns(site)) * self.cell_width()
    }

    fn frame_height(&self, site: usize) -> f64 {
        if self.sites[site].is_empty() {
            return 0.0;
        }
        let rows = self.sites[site].len().div_ceil(self.count_columns(site));
        NAME_HEIGHT * self.font_size + f64::from(rows) * self.cell_height()
    }

    fn needed_width(&self) -> f64 {
        let middle = (self.frame_width(SITE_C) + 2.0 * MARGIN).max(MIDDLE_WIDTH * self.font_size);
        self.frame_width(0) + middle + self.frame_width(1)
    }

    /// The room above the clients, for the line from A to B and the button that heals a partition.
    fn clients_top(&self) -> f64 {
        (NAME_HEIGHT + 1.0) * self.font_size + self.headroom()
    }

    fn needed_height(&self) -> f64 {
        let lines = if self.sites[SITE_C].is_empty() { 0.0 } else { LINE_HEIGHT * self.font_size };
        let sides = self.frame_height(0).max(self.frame_height(1)) + lines;
        let clients = (measure_clients(self.clients) + 1.0) * self.font_size;
        sides.max(self.clients_top() + clients + self.frame_height(SITE_C))
    }

    /// The rectangle around all sites.
    fn bounds(&self) -> SvgRect {
        let width = (self.needed_width() * STRETCH_MAX).min(self.width - 2.0 * MARGIN);
        let stretch = if self.sites[SITE_C].is_empty() { 1.0 } else { STRETCH_MAX };
        let height = (self.needed_height() * stretch).min(self.height - 2.0 * MARGIN);
        SvgRect {
            corner: SvgPoint { x: (self.width - width) / 2.0, y: (self.height - height) / 2.0 },
            width,
            height,
        }
    }

    /// The point halfway between the tops of A and B.
    fn middle_top(&self) -> SvgPoint {
        self.bounds().at(0.5, 0.0).moved((self.frame_width(0) - self.frame_width(1)) / 2.0, 0.0)
    }

    pub(super) fn place_frame(&self, site: usize) -> SvgRect {
        let bounds = self.bounds();
        let width = self.frame_width(site);
        let height = self.frame_height(site);
        let corner = match site {
            0 => bounds.corner,
            1 => bounds.at(1.0, 0.0).moved(-width, 0.0),
            _ => self.middle_top().moved(-width / 2.0, bounds.height - height),
        };
        SvgRect { corner, width, height }
    }

    pub(super) fn place_server(&self, id: ServerId) -> Option<SvgPoint> {
        let site = self.sites.iter().position(|servers| servers.contains(id))?;
        let place = self.sites[site].iter().position(|other| other == id)? as u32;
        let columns = self.count_columns(site);
        let row = place / columns;

        // A last row that is not full is centred.
        let in_row = (self.sites[site].len() - row * columns).min(columns);
        let x = (f64::from(place % columns) - f64::from(in_row - 1) / 2.0) * self.cell_width();
        let y = NAME_HEIGHT * self.font_size + f64::from(row) * self.cell_height() + self.headroom();
        Some(self.place_frame(site).at(0.5, 0.0).moved(x, y))
    }

    /// Places a client `offset` below the middle of a column of this height, which shrinks if it has to.
    pub(super) fn place_client(&self, offset: f64, height: f64) -> SvgPoint {
        let room = self.bounds().height - self.frame_height(SITE_C) - self.clients_top();
        let offset = offset * (room / height).min(1.0);
        self.middle_top().moved(0.0, self.clients_top() + room / 2.0 + offset)
    }

    /// Returns the fraction of a message's path before it leaves or enters a site that is one of a partition's `sides`.
    #[must_use]
    pub fn find_wall(&self, sides: &[ServerSet], ends: [ServerId; 2], path: BezierPath) -> Option<f64> {
        let mut cut_off = ends
            .into_iter()
            .filter_map(|id| self.sites.iter().position(|it| it.contains(id) && sides.contains(it)));
        let site = cut_off.next()?;
        let is_leaving = self.sites[site].contains(ends[0]);
        // A path stops short of its receiver, perhaps before the frame.
        Some(path.find_last_before(|at| self.place_frame(site).contains(at) != is_leaving).unwrap_or(1.0))
    }

    #[must_use]
    pub fn place_heal_button(&self) -> SvgPoint {
        self.middle_top().moved(0.0, self.clients_top() - self.font_size)
    }

    /// Returns the line from the frame of a site to that of a later one.
    #[must_use]
    pub fn connect(&self, one: usize, other: usize) -> BezierPath {
        let from = self.place_frame(one);
        let to = self.place_frame(other);
        if other != SITE_C {
            let down = 1.2 * self.font_size;
            return BezierPath::straight(from.at(1.0, 0.0).moved(0.0, down), to.corner.moved(0.0, down));
        }

        let start = from.at(0.5, 1.0);
        let side = to.at(if one == 0 { 0.0 } else { 1.0 }, 0.5);
        let end = SvgPoint { y: side.y.max(start.y + (LINE_HEIGHT - 1.0) * self.font_size), ..side };
        BezierPath { from: start, via: SvgPoint { x: start.x, y: end.y }, to: end }
    }
}
