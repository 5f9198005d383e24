//! Reads from the run which properties are violated, and how.

use crate::state::run_store::RunStore;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_check::{Property, Violation};
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_sim::EventId;

/// The properties that are violated.
pub fn violated_properties(run_store: &RunStore) -> Vec<Property> {
    run_store.with_run(|run| run.violations().iter().map(|violation| violation.property).collect())
}

/// Returns the properties that can't be checked, because the servers expose too little state.
pub fn uncheckable_properties(run_store: &RunStore) -> Vec<Property> {
    run_store
        .with_run(|run| Property::ALL.iter().copied().filter(|it| !it.is_checked_in(run.world())).collect())
}

/// The number of replies to clients for which linearizability is undecided.
pub fn undecided_reply_count(run_store: &RunStore) -> u64 {
    run_store.with_run(|run| run.checker().undecided())
}

/// The violations, each with the sentences of its events that the trace still has.
pub fn violations(run_store: &RunStore) -> Vec<(Violation, Vec<String>)> {
    run_store.with_run(|run| {
        let words = |id: &EventId| {
            let event = run.event(*id)?;
            let what = sentence(event, EventDescriptionContext::of(run)).to_string();
            Some(say!("panel-event", at = LocalizedTextArgument::Moment(event.at_us), what).to_string())
        };
        let of = |violation: &Violation| violation.events.iter().filter_map(words).collect();
        run.violations().iter().map(|violation| (violation.clone(), of(violation))).collect()
    })
}
