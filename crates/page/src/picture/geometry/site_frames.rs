//! Places the frames and names of the sites, in a grid or around rows.

use super::dimensions::ClusterGeometry;
use super::positions::ClusterPositions;
use super::shapes::{SvgPoint, SvgRect};
use super::site_grid::NAME_HEIGHT;
use crate::state::page_state::ServerArrangement;
use wavetank_base::collections::by_key;
use wavetank_raft::ServerId;
use wavetank_sim::Endpoint;
use wavetank_sim::sites::SiteLayout;

/// The room left of a row's server in which a site's whole name fits before the server's button.
const NAMED_MARGIN_MIN: f64 = 125.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SiteFrame {
    pub site: usize,
    pub rect: SvgRect,
    /// The centre of the name.
    pub name_at: SvgPoint,
    /// Whether there is room only for the site's letter.
    pub is_narrow: bool,
}

/// Returns the frames. In rows, a site has one for each run of its servers.
#[must_use]
pub fn place_site_frames(
    geometry: &ClusterGeometry,
    places: &ClusterPositions,
    sites: &SiteLayout,
) -> Vec<SiteFrame> {
    if geometry.arrangement == ServerArrangement::Rows {
        let shown = ServerId::first(geometry.servers).filter(|id| geometry.shows(Endpoint::Server(*id)));
        let rows: Vec<_> =
            shown.filter_map(|id| Some((sites.site_of(id)?, places.servers[id.slot()].y))).collect();
        let rows = by_key(rows, |(_, y)| *y as i64);
        let runs = rows.chunk_by(|above, below| above.0 == below.0);
        return runs.map(|run| frame_rows(geometry, run[0].0, run[0].1, run[run.len() - 1].1)).collect();
    }

    let Some(grid) = geometry.site_grid else { return Vec::new() };
    (0..sites.groups().len())
        .map(|site| {
            let rect = grid.place_frame(site);
            let name_at = rect.at(0.5, 0.0).moved(0.0, 0.55 * NAME_HEIGHT * geometry.font_size);
            SiteFrame { site, rect, name_at, is_narrow: false }
        })
        .collect()
}

/// Frames the servers whose centres are from `first_y` to `last_y`.
fn frame_rows(geometry: &ClusterGeometry, site: usize, first_y: f64, last_y: f64) -> SiteFrame {
    let reach = (geometry.rows.pitch / 2.0 - 1.5).min(geometry.server_radius() + 10.0);
    let corner = SvgPoint { x: 2.0, y: first_y - reach };
    let rect = SvgRect { corner, width: geometry.width - 2.0, height: last_y - first_y + 2.0 * reach };

    let is_narrow = geometry.has_inboxes || geometry.margin() < NAMED_MARGIN_MIN;
    let name_at = SvgPoint { x: if is_narrow { 14.0 } else { 32.0 }, y: first_y };
    SiteFrame { site, rect, name_at, is_narrow }
}
