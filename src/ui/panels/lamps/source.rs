//! Reads from the run which properties are violated, and how.

use crate::check::{Property, Violation};
use crate::explain::{Scene, sentence};
use crate::i18n::{Arg, say};
use crate::sim::EventId;
use crate::ui::state::tank::Tank;

/// The properties that are violated.
pub fn broken(tank: &Tank) -> Vec<Property> {
    tank.with(|run| run.violations().iter().map(|violation| violation.property).collect())
}

/// Returns the properties that can't be checked, because the servers expose too little state.
pub fn unchecked(tank: &Tank) -> Vec<Property> {
    tank.with(|run| Property::ALL.iter().copied().filter(|it| !it.is_checked_in(run.world())).collect())
}

/// The number of replies to clients for which linearizability is undecided.
pub fn undecided(tank: &Tank) -> u64 {
    tank.with(|run| run.checker().undecided())
}

/// The violations, each with the sentences of its events that the trace still has.
pub fn violations(tank: &Tank) -> Vec<(Violation, Vec<String>)> {
    tank.with(|run| {
        let words = |id: &EventId| {
            let event = run.event(*id)?;
            let what = sentence(event, Scene::of(run)).to_string();
            Some(say!("panel-event", at = Arg::Moment(event.at_us), what).to_string())
        };
        let of = |violation: &Violation| violation.events.iter().filter_map(words).collect();
        run.violations().iter().map(|violation| (violation.clone(), of(violation))).collect()
    })
}
