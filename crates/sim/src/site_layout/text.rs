//! Reads and writes a layout as text, such as `2+2+1` with `60/80/140`.

use super::{SITES_MAX, SiteLayout, list_pairs, parse_site_letter, site_letter};
use crate::options::durations::TypedDuration;
use crate::options::number_parsing_and_formatting::{ms_text, range_text};
use crate::range_checks::SPAN_US_MAX;
use std::iter::repeat_n;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet, TimerRange};

const DEFAULT_ROUND_TRIPS: &str = "60/80/140";

impl SiteLayout {
    /// Reads a layout for a cluster of `servers`.
    ///
    /// `sites` is a number of sites (`3`), their sizes (`2+2+1`), or a letter for each server (`AABBCA`).
    /// `rtt` is one round trip in milliseconds for all pairs, or one each for A–B, A–C and B–C. It defaults to
    /// `60/80/140`, of which two sites use the first.
    ///
    /// # Errors
    /// What is wrong, as a clause without a full stop.
    pub fn parse(sites: &str, rtt: Option<&str>, servers: u8) -> Result<SiteLayout, LocalizedText> {
        let places = match sites.trim().parse() {
            Ok(count @ 1..=SITES_MAX) => split_evenly(count, servers.into())?,
            _ => parse_places(sites)?,
        };
        if places.len() != usize::from(servers) {
            return Err(say!("sites-wrong-total", placed = places.len(), servers = usize::from(servers)));
        }

        let mut groups = Vec::new();
        for (id, site) in ServerId::first(servers).zip(places) {
            if site == groups.len() {
                groups.push(ServerSet::EMPTY);
            }
            groups.get_mut(site).ok_or_else(|| say!("sites-letters-out-of-order"))?.insert(id);
        }

        let rtt = rtt.filter(|text| !text.trim().is_empty()).unwrap_or(DEFAULT_ROUND_TRIPS);
        let mut latencies_us = parse_latencies(rtt).ok_or_else(|| say!("sites-bad-round-trips"))?;
        latencies_us.truncate(list_pairs(groups.len()).count());
        Ok(SiteLayout { groups, latencies_us })
    }

    /// Returns the cluster size that sizes or letters imply. `None` for a number of sites, or invalid text.
    #[must_use]
    pub fn count_servers(sites: &str) -> Option<u8> {
        parse_places(sites).ok()?.len().try_into().ok()
    }

    /// Writes the sites for [`SiteLayout::parse`]: as sizes where possible, and otherwise as letters.
    #[must_use]
    pub fn sites_text(&self) -> String {
        if self.groups.len() == 1 {
            return "1".into();
        }

        let places: Vec<usize> = ServerId::first(MAX_SERVERS).filter_map(|id| self.site_of(id)).collect();
        if !places.is_sorted() {
            return places.into_iter().map(site_letter).collect();
        }
        self.groups.iter().map(|group| group.len().to_string()).collect::<Vec<_>>().join("+")
    }

    /// Writes the round trips for [`SiteLayout::parse`]. Empty for one site.
    #[must_use]
    pub fn rtt_text(&self) -> String {
        self.round_trips_us().map(|(_, us)| ms_text(us)).collect::<Vec<_>>().join("/")
    }

    /// Lists the round trips for a reader, without a full stop.
    #[must_use]
    pub fn describe_round_trips(&self) -> LocalizedText {
        let trips = self.round_trips_us().map(|((one, other), us)| {
            format!("{}–{} {} ms", site_letter(one), site_letter(other), ms_text(us))
        });
        say!("sites-round-trips", count = self.latencies_us.len(), trips = all(trips))
    }

    /// Returns a warning if the election timeout is too short for these sites.
    #[must_use]
    pub fn warn_of_timeout(&self, election: TimerRange) -> Option<LocalizedText> {
        let range = range_text(self.suggest_election_timeout(election)?);
        Some(say!("sites-short-timeout", ms = ms_text(self.longest_round_trip_us()), range))
    }
}

/// Returns the site of each server, with the larger sites first.
fn split_evenly(sites: usize, servers: usize) -> Result<Vec<usize>, LocalizedText> {
    if servers < sites {
        return Err(say!("sites-too-few-servers", sites));
    }
    Ok((0..sites).flat_map(|site| repeat_n(site, (servers - site).div_ceil(sites))).collect())
}

/// Reads sizes or letters, and returns the site of each server.
fn parse_places(text: &str) -> Result<Vec<usize>, LocalizedText> {
    let text = text.trim();
    let places = parse_sizes(text).or_else(|| parse_letters(text)).ok_or_else(|| say!("sites-bad-layout"))?;
    if places.len() > usize::from(MAX_SERVERS) {
        return Err(say!("sites-too-many-servers", most = usize::from(MAX_SERVERS)));
    }
    Ok(places)
}

fn parse_sizes(text: &str) -> Option<Vec<usize>> {
    let mut places = Vec::new();
    // An address turns `+` into a space.
    for (site, size) in text.split(['+', ' ']).filter(|size| !size.is_empty()).enumerate() {
        let size = size.parse::<u8>().ok().filter(|size| *size > 0 && site < SITES_MAX)?;
        places.extend(repeat_n(site, size.into()));
    }
    // A single number counts sites, not servers.
    places.contains(&1).then_some(places)
}

fn parse_letters(text: &str) -> Option<Vec<usize>> {
    if text.is_empty() {
        return None;
    }
    text.chars().map(|letter| parse_site_letter(&letter.to_string())).collect()
}

/// Reads one or three round trips, and returns the one-way latencies of all three pairs.
fn parse_latencies(text: &str) -> Option<Vec<u64>> {
    let round_trips = TypedDuration::parse_all(&Vec::from_iter(text.split('/')))?;
    let latencies_us: Vec<u64> = round_trips.into_iter().map(to_latency).collect::<Option<_>>()?;
    match latencies_us[..] {
        [us] => Some(vec![us; 3]),
        [_, _, _] => Some(latencies_us),
        _ => None,
    }
}

fn to_latency(round_trip: TypedDuration) -> Option<u64> {
    let us = round_trip.round()?;
    (1..=SPAN_US_MAX).contains(&us).then_some(us.div_ceil(2))
}
