//! Decides whether Raft can produce the logs that the user typed, by a search over elections that ignores
//! messages.
//!
//! A server only goes to higher terms, so every run can be sorted by term. In each term a leader is elected by a majority whose
//! logs are no more up to date than its own, appends entries, and gives each follower any part of its log. A term that left no
//! entries may still have had a leader, which handed on older ones.
//!
//! The entries that a follower received are chosen lazily. The search keeps the *set* of logs that each
//! server may have, and a vote narrows that set.
//!
//! Entries that were overwritten on all servers do not appear in the typed logs, and there may have been any
//! number of them. So there are two searches ([`OverwrittenEntriesMode`]). The strict one assumes no such entries, and its
//! "yes" is a run. The lenient one allows every effect that they could have, and its "no" is a proof.

mod election_search;
mod elections_to_steps;
mod final_state_constraints;
mod log_tree;
mod unreachable_reasons;

use crate::step::SearchStep;
use election_search::{ElectionSearchResult, OverwrittenEntriesMode, search_elections};
use final_state_constraints::FinalStateConstraints;
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand, UnreachableReason};

/// Whether a state can occur.
pub(super) enum ReachabilityVerdict {
    /// A state that matches the pattern, and the steps that lead to it.
    Reached(Vec<ServerShorthand>, Vec<SearchStep>),
    Impossible(UnreachableReason),
    /// The logs may be reachable, but no run was found that matches the rest of the pattern; or the search
    /// hit a limit.
    Undecided,
}

/// Decides whether `pattern` is reachable. [`ClusterStatePattern::objections`] must be empty.
pub(super) fn decide_reachability(pattern: &ClusterStatePattern) -> ReachabilityVerdict {
    let Some(problem) = FinalStateConstraints::new(pattern) else { return ReachabilityVerdict::Undecided };
    if let Some(objection) = unreachable_reasons::too_few_voters(&problem) {
        return ReachabilityVerdict::Impossible(objection);
    }

    if let ElectionSearchResult::Found(elections) = search_elections(&problem, OverwrittenEntriesMode::Strict)
    {
        let reached = elections_to_steps::build_steps(pattern, &problem, &elections);
        return reached.map_or(ReachabilityVerdict::Undecided, |(state, steps)| {
            ReachabilityVerdict::Reached(state, steps)
        });
    }

    match search_elections(&problem, OverwrittenEntriesMode::Lenient) {
        ElectionSearchResult::Exhausted(furthest) => ReachabilityVerdict::Impossible(
            unreachable_reasons::explain_failure(pattern, &problem, &furthest),
        ),
        ElectionSearchResult::Found(_) | ElectionSearchResult::OverBudget => ReachabilityVerdict::Undecided,
    }
}
