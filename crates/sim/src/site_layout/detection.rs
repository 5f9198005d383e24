//! Derives the sites from the latencies of a world's links.

use super::{SITES_MAX, SiteLayout, list_links, list_pairs};
use crate::ids::Endpoint;
use crate::network::Network;
use crate::range_checks::SPAN_US_MAX;
use wavetank_raft::{ServerId, ServerSet, TimerRange};

/// Where no link has the default latency, servers closer than this are taken to share a site.
const SAME_SITE_US: u64 = 1000;

impl SiteLayout {
    /// Finds two or three sites with one latency within them, and a fixed latency between each two. `None`
    /// for one site, and for links that fit no grouping.
    pub(crate) fn detect(network: &Network, servers: u8) -> Option<SiteLayout> {
        let default = network.default.latency;
        let latencies = || list_links(servers).map(|(from, to)| read_latency(network, from, to));

        // An experiment may use the default for its clients alone. Then the latency within a site is the one
        // that varies, or else the shortest.
        let nearest = latencies().min_by_key(|range| (range.min_us == range.max_us, range.max_us))?;
        let prefers_nearest = nearest.max_us < SAME_SITE_US && latencies().all(|range| range != default);
        let candidates = if prefers_nearest { [nearest, default] } else { [default, nearest] };

        let layout = candidates.into_iter().find_map(|local| group_by_latency(network, servers, local))?;
        (layout.groups.len() > 1).then_some(layout)
    }
}

fn read_latency(network: &Network, from: ServerId, to: ServerId) -> TimerRange {
    network.link(Endpoint::Server(from), Endpoint::Server(to)).latency
}

/// Returns the layout with the latency `local` within each site, if every link agrees with it.
fn group_by_latency(network: &Network, servers: u8, local: TimerRange) -> Option<SiteLayout> {
    let mut firsts = Vec::new();
    let mut groups: Vec<ServerSet> = Vec::new();
    for id in ServerId::first(servers) {
        if let Some(site) = firsts.iter().position(|first| read_latency(network, *first, id) == local) {
            groups[site].insert(id);
        } else {
            firsts.push(id);
            groups.push([id].into_iter().collect());
        }
    }
    if groups.len() > SITES_MAX {
        return None;
    }

    let pairs = list_pairs(groups.len());
    let latencies_us =
        pairs.map(|(one, other)| read_latency(network, firsts[one], firsts[other]).min_us).collect();
    let layout = SiteLayout { groups, latencies_us };
    let fits = list_links(servers)
        .all(|(from, to)| read_latency(network, from, to) == layout.latency(from, to).unwrap_or(local));
    (fits && layout.round_trips_us().all(|(_, us)| (1..=SPAN_US_MAX).contains(&us))).then_some(layout)
}
