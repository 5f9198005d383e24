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
//! number of them. So there are two searches ([`Precision`]). The strict one assumes no such entries, and its
//! "yes" is a run. The lenient one allows every effect that they could have, and its "no" is a proof.

mod build_run;
mod constraints;
mod election_search;
mod log_tree;
mod objections;

use crate::search::step::Gesture;
use crate::sim::notation::{Objection, Pattern, Shorthand};
use constraints::Problem;
use election_search::{Outcome, Precision, explore};

/// Whether a state can occur.
pub(super) enum Decision {
    /// A state that matches the pattern, and the steps that lead to it.
    Reached(Vec<Shorthand>, Vec<Gesture>),
    Impossible(Objection),
    /// The logs may be reachable, but no run was found that matches the rest of the pattern; or the search
    /// hit a limit.
    Open,
}

/// Decides whether `pattern` is reachable. [`Pattern::objections`] must be empty.
pub(super) fn decide(pattern: &Pattern) -> Decision {
    let Some(problem) = Problem::new(pattern) else { return Decision::Open };
    if let Some(objection) = objections::too_few_voters(&problem) {
        return Decision::Impossible(objection);
    }

    if let Outcome::Found(elections) = explore(&problem, Precision::Strict) {
        let reached = build_run::perform(pattern, &problem, &elections);
        return reached.map_or(Decision::Open, |(state, steps)| Decision::Reached(state, steps));
    }

    match explore(&problem, Precision::Lenient) {
        Outcome::Exhausted(furthest) => {
            Decision::Impossible(objections::explain(pattern, &problem, &furthest))
        }
        Outcome::Found(_) | Outcome::OverBudget => Decision::Open,
    }
}
