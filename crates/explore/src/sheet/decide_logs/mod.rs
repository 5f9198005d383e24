//! Decides whether typed logs can occur, term by term and over the logs alone.
//!
//! A server only goes to higher terms, so every run can be sorted by term. In each term a leader is elected by a majority whose
//! logs are no more up to date than its own, appends entries, and gives each follower any part of its log. A term that left no
//! entries may still have had a leader, which handed on older ones.
//!
//! What a follower received is not chosen until it matters. A position holds for each server the *set* of logs that it may have, and
//! a vote narrows that set.
//!
//! Entries that were overwritten everywhere are not in the typed logs, and there is no end to them. So there are two searches
//! ([`Precision`]): one without such entries, whose "yes" is a run, and one that grants all they could achieve, whose "no" is a
//! proof.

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
    /// The state that these steps lead to, which fits the pattern.
    Reached(Vec<Shorthand>, Vec<Gesture>),
    Impossible(Objection),
    /// The logs can occur, but no run has all the rest that was typed; or a limit was met.
    Open,
}

/// Decides a pattern against which [`Pattern::objections`] has nothing.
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
