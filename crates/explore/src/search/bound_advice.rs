//! Suggests which bounds to raise or lower after a search that found nothing.

use super::bound::Bound;
use super::breadth_first::{Ended, Found, Search};
use super::step::Grain;

/// Returns the bounds to change after a search that found nothing, each with the value to try.
///
/// If the search was exhaustive, the bounds that excluded steps are raised; if none did, the goal is
/// unreachable. If it ran out of memory or states, bounds are lowered, so that it gets deeper: most runs need
/// only one more term and one more entry than the start state has.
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

/// Returns the lowest value of `bound` that is worth trying, or `None` if it should not be lowered.
fn least(search: &Search, bound: Bound) -> Option<u64> {
    let nodes = || search.from.servers.iter().map(|server| &server.node);
    match bound {
        Bound::Terms => Some(nodes().map(|node| node.term().0).max().unwrap_or(0) + 1),
        Bound::Logs => Some(nodes().map(|node| node.log().last_index().0).max().unwrap_or(0) + 1),
        Bound::Restarts => Some(0),
        // When each step is a single message, a bound of zero messages would allow no progress.
        Bound::Messages => (search.grain == Grain::Gesture).then_some(0),
    }
}
