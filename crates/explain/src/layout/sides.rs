//! Finds the sides of a partition, by which the pictures group their servers.

use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::CutLinks;

/// The groups of servers between which no message passes in either direction, in the order of their first servers.
#[must_use]
pub fn groups(servers: u8, cuts: &CutLinks) -> Vec<ServerSet> {
    let linked = |a: ServerId, b: ServerId| !cuts[a.slot()].contains(b) || !cuts[b.slot()].contains(a);
    let mut rest = ServerSet::first(servers);
    let mut groups = Vec::new();
    while !rest.is_empty() {
        let mut group = ServerSet::EMPTY;
        while let Some(next) =
            rest.iter().find(|id| group.is_empty() || group.iter().any(|member| linked(member, *id)))
        {
            group.insert(next);
            rest.remove(next);
        }
        groups.push(group);
    }
    groups
}
