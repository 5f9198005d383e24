//! Reads the sites' frames, and the lines between them, from the world.

use crate::picture::cluster_view::view_model::{SiteLinkView, SiteView};
use crate::picture::geometry::{ClusterGeometry, ClusterPositions, place_site_frames};
use crate::state::run_store::SelectedItem;
use wavetank_raft::ServerSet;
use wavetank_sim::World;
use wavetank_sim::sites::SiteLayout;

pub fn read_sites(
    world: &World,
    sites: &SiteLayout,
    geometry: &ClusterGeometry,
    places: &ClusterPositions,
    selected: Option<SelectedItem>,
) -> Vec<SiteView> {
    let all = ServerSet::first(geometry.servers);
    place_site_frames(geometry, places, sites)
        .into_iter()
        .map(|frame| {
            let servers = sites.groups()[frame.site];
            let is_cut_off = are_separated(world, [servers, all.minus(servers)]);
            SiteView {
                frame,
                servers,
                is_cut_off,
                selected: selected == Some(SelectedItem::Site(frame.site)),
            }
        })
        .collect()
}

/// Returns the lines between the sites. Rows have no room for them.
pub fn read_site_links(world: &World, sites: &SiteLayout, geometry: &ClusterGeometry) -> Vec<SiteLinkView> {
    let Some(grid) = geometry.site_grid else { return Vec::new() };
    sites
        .round_trips_us()
        .map(|((one, other), round_trip_us)| {
            let ends = [sites.groups()[one], sites.groups()[other]];
            SiteLinkView {
                path: grid.connect(one, other),
                ends,
                round_trip_us,
                is_cut: are_separated(world, ends),
            }
        })
        .collect()
}

/// Whether every link between two groups is cut in both directions.
fn are_separated(world: &World, [one, other]: [ServerSet; 2]) -> bool {
    let cuts = world.network().cuts();
    one.iter().all(|a| other.iter().all(|b| cuts[a.slot()].contains(b) && cuts[b.slot()].contains(a)))
}
