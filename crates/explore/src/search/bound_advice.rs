//! What to loosen or to tighten after a search that found nothing.

use super::bound::Bound;
use super::breadth_first::{Ended, Found, Search};
use super::step::Grain;

/// What to do about a search that found nothing: bounds with the values to try instead. Looser ones where all
/// within the bounds was seen, as far as they kept anything back: where none did, the goal is nowhere at all.
/// Tighter ones where memory or states ran out, since the same search goes deeper then: a run that exists mostly
/// needs one term more than there is at the start, and entries that are one longer than the longest log.
#[must_use]
pub fn advice(search: &Search, found: &Found) -> Vec<(Bound, u64)> {
    match found.ended {
        Ended::Exhausted => {
            let looser = |bound: Bound| (bound, bound.of(&search.bounds) + 1);
            found.met.iter().map(looser).collect()
        }
        Ended::States | Ended::Memory => {
            let tighter = |bound: Bound| {
                let least = least(search, bound)?;
                (bound.of(&search.bounds) > least).then_some((bound, least))
            };
            Bound::ALL.into_iter().filter_map(tighter).collect()
        }
        Ended::Found | Ended::Steps | Ended::Cancelled => Vec::new(),
    }
}

/// The tightest that is worth a try.
fn least(search: &Search, bound: Bound) -> Option<u64> {
    let nodes = || search.from.servers.iter().map(|server| &server.node);
    match bound {
        Bound::Terms => Some(nodes().map(|node| node.term().0).max().unwrap_or(0) + 1),
        Bound::Logs => Some(nodes().map(|node| node.log().last_index().0).max().unwrap_or(0) + 1),
        Bound::Restarts => Some(0),
        // Where steps are messages, nothing happens without them.
        Bound::Messages => (search.grain == Grain::Gesture).then_some(0),
    }
}
