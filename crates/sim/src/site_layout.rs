//! Which servers share a site, and how far apart the sites are.

mod detection;
mod text;

use crate::range_checks::SPAN_US_MAX;
use wavetank_raft::{ServerId, ServerSet, TimerRange};

/// The most sites in a layout.
pub const SITES_MAX: usize = 3;

/// The pairs of sites, in the order in which round trips are listed.
const PAIRS: [(usize, usize); 3] = [(0, 1), (0, 2), (1, 2)];

/// Servers in one to three sites.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteLayout {
    /// Ordered by their first servers, since the links hold no names. None is empty.
    pub(super) groups: Vec<ServerSet>,
    /// The one-way latency for each of [`list_pairs`].
    latencies_us: Vec<u64>,
}

/// Returns the name of a site: `A` for index 0.
#[must_use]
pub fn site_letter(index: usize) -> char {
    ('A'..='Z').nth(index).unwrap_or('?')
}

/// Returns the index of the site with this name, in either letter case.
#[must_use]
pub fn parse_site_letter(text: &str) -> Option<usize> {
    let letter = text.parse::<char>().ok()?.to_ascii_uppercase();
    (0..SITES_MAX).find(|site| site_letter(*site) == letter)
}

/// Lists the links between this many servers, in both directions.
pub(super) fn list_links(servers: u8) -> impl Iterator<Item = (ServerId, ServerId)> {
    let others = move |from| ServerId::first(servers).filter(move |to| *to != from).map(move |to| (from, to));
    ServerId::first(servers).flat_map(others)
}

/// Lists the pairs among this many sites.
fn list_pairs(sites: usize) -> impl Iterator<Item = (usize, usize)> {
    PAIRS.into_iter().filter(move |(_, second)| *second < sites)
}

impl SiteLayout {
    /// The servers of each site, starting with site A.
    #[must_use]
    pub fn groups(&self) -> &[ServerSet] {
        &self.groups
    }

    /// Returns the index of a server's site.
    #[must_use]
    pub fn site_of(&self, server: ServerId) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(server))
    }

    /// Lists each pair of sites with its round trip in microseconds: A–B, A–C, B–C.
    pub fn round_trips_us(&self) -> impl Iterator<Item = ((usize, usize), u64)> {
        list_pairs(self.groups.len()).zip(self.latencies_us.iter().map(|us| us * 2))
    }

    /// Returns the longest round trip in microseconds, which is 0 for one site.
    #[must_use]
    pub fn longest_round_trip_us(&self) -> u64 {
        self.round_trips_us().map(|(_, us)| us).max().unwrap_or(0)
    }

    /// Returns a longer election timeout if `election` leaves less than two round trips: one for the votes, and
    /// one to spare for the winner's heartbeat.
    #[must_use]
    pub fn suggest_election_timeout(&self, election: TimerRange) -> Option<TimerRange> {
        let round_trip_us = self.longest_round_trip_us();
        let min_us = (3 * round_trip_us).next_multiple_of(100_000).min(SPAN_US_MAX / 2);
        (election.min_us < min_us.min(2 * round_trip_us)).then_some(TimerRange { min_us, max_us: 2 * min_us })
    }

    /// Returns the layout of the first `servers` alone.
    #[must_use]
    pub fn truncated(mut self, servers: u8) -> SiteLayout {
        for group in &mut self.groups {
            *group = group.and(ServerSet::first(servers));
        }
        self.groups.retain(|group| !group.is_empty());
        self.latencies_us.truncate(list_pairs(self.groups.len()).count());
        self
    }

    /// Returns half the round trip between two servers' sites. `None` within a site, where the default link
    /// holds, and for a server outside the layout.
    #[must_use]
    pub fn latency(&self, from: ServerId, to: ServerId) -> Option<TimerRange> {
        let from = self.site_of(from)?;
        let to = self.site_of(to)?;
        let pair = PAIRS.iter().position(|pair| *pair == (from.min(to), from.max(to)))?;
        let us = self.latencies_us[pair];
        Some(TimerRange { min_us: us, max_us: us })
    }
}
