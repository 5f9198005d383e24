//! Suggests which bounds to raise or lower after a search that found nothing.

use super::bound_kinds::SearchBoundKind;
use super::breadth_first::{SearchConfig, SearchResult, SearchStopReason};
use super::step::SearchStepGranularity;

/// Returns the bounds to change after a search that found nothing, each with the value to try.
///
/// If the search was exhaustive, the bounds that excluded steps are raised; if none did, the goal is
/// unreachable. If it ran out of memory or states, bounds are lowered, so that it gets deeper: most runs need
/// only one more term and one more entry than the start state has.
#[must_use]
pub fn suggest_bounds(search: &SearchConfig, found: &SearchResult) -> Vec<(SearchBoundKind, u64)> {
    match found.ended {
        SearchStopReason::Exhausted => {
            let looser = |bound: SearchBoundKind| (bound, bound.value_in(&search.bounds) + 1);
            found.met.iter().map(looser).collect()
        }
        SearchStopReason::States | SearchStopReason::Memory => {
            let tighter = |bound: SearchBoundKind| {
                let least = tightest_useful_value(search, bound)?;
                (bound.value_in(&search.bounds) > least).then_some((bound, least))
            };
            SearchBoundKind::ALL.into_iter().filter_map(tighter).collect()
        }
        SearchStopReason::Found | SearchStopReason::Steps | SearchStopReason::Cancelled => Vec::new(),
    }
}

/// Returns the lowest value of `bound` that is worth trying, or `None` if it should not be lowered.
fn tightest_useful_value(search: &SearchConfig, bound: SearchBoundKind) -> Option<u64> {
    let nodes = || search.from.servers.iter().map(|server| &server.node);
    match bound {
        SearchBoundKind::Terms => Some(nodes().map(|node| node.term().0).max().unwrap_or(0) + 1),
        SearchBoundKind::Logs => Some(nodes().map(|node| node.log().last_index().0).max().unwrap_or(0) + 1),
        SearchBoundKind::Restarts => Some(0),
        // When each step is a single message, a bound of zero messages would allow no progress.
        SearchBoundKind::Messages => (search.grain == SearchStepGranularity::Gesture).then_some(0),
    }
}
