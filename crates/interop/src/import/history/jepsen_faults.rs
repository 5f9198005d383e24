//! Turns the events of Jepsen's nemesis into the periods for which each fault lasted.
//!
//! The names come from `nemesis/combined.clj` in jepsen-io/jepsen. A name is a verb, and perhaps a subject after
//! a hyphen, as in `start-partition`. The nemesis logs an action twice: before it, and with its result.

use super::TimeIntervalNote;
use std::collections::{BTreeMap, BTreeSet};

/// An event of the nemesis.
pub(super) struct NemesisEvent {
    /// The action's name.
    pub(super) f: String,
    /// Whether the action is aimed at all servers.
    pub(super) targets_all: bool,
    pub(super) at_us: u64,
    pub(super) text: String,
}

/// A kind of fault that lasts until another action ends it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LastingFault {
    Down,
    Paused,
    Skewed,
    /// Anything that is started and stopped, such as a partition.
    Started,
}

enum ActionEffect {
    Begins(LastingFault),
    Ends(LastingFault),
    /// The fault is over when the action returns, as when a file is truncated.
    Passes,
    /// The action only looks at the cluster.
    None,
}

fn split_verb(f: &str) -> (&str, &str) {
    f.split_once('-').unwrap_or((f, ""))
}

/// Returns the subjects for which `start` brings servers back. For all others, it begins a fault.
fn find_restarted_subjects(events: &[NemesisEvent]) -> BTreeSet<&str> {
    let actions = BTreeSet::from_iter(events.iter().map(|event| split_verb(&event.f)));
    let is_restart = |event: &&NemesisEvent| {
        let (verb, subject) = split_verb(&event.f);
        let has = |verb| actions.contains(&(verb, subject));
        // A test's last action starts all servers, even if none was killed.
        let is_last_restart = event.f == "start" && event.targets_all && !has("stop");
        verb == "start" && (has("kill") && !has("restart") || is_last_restart)
    };
    events.iter().filter(is_restart).map(|event| split_verb(&event.f).1).collect()
}

fn classify_verb(verb: &str, start_restarts: bool) -> ActionEffect {
    match verb {
        "kill" => ActionEffect::Begins(LastingFault::Down),
        "restart" => ActionEffect::Ends(LastingFault::Down),
        "stop" if start_restarts => ActionEffect::Begins(LastingFault::Down),
        "start" if start_restarts => ActionEffect::Ends(LastingFault::Down),
        "start" => ActionEffect::Begins(LastingFault::Started),
        "stop" => ActionEffect::Ends(LastingFault::Started),
        "pause" => ActionEffect::Begins(LastingFault::Paused),
        "resume" => ActionEffect::Ends(LastingFault::Paused),
        "bump" => ActionEffect::Begins(LastingFault::Skewed),
        "reset" => ActionEffect::Ends(LastingFault::Skewed),
        "check" => ActionEffect::None,
        _ => ActionEffect::Passes,
    }
}

/// Returns the period of each fault, in the order of their beginnings. One that never ends lasts until `end_us`.
pub(super) fn find_fault_periods(events: &[NemesisEvent], end_us: u64) -> Vec<TimeIntervalNote> {
    let restarted = find_restarted_subjects(events);
    let mut periods: Vec<TimeIntervalNote> = Vec::new();
    // The faults that have not ended, each with its index in `periods`.
    let mut active = BTreeMap::new();

    let mut events = events.iter().peekable();
    while let Some(event) = events.next() {
        let result = events.next_if(|next| next.f == event.f);
        // The result names the servers that were hit.
        let text = result.unwrap_or(event).text.clone();
        let period = TimeIntervalNote { from_us: event.at_us, to_us: end_us, text };

        let (verb, subject) = split_verb(&event.f);
        match classify_verb(verb, restarted.contains(subject)) {
            ActionEffect::Begins(fault) => {
                active.entry((fault, subject)).or_insert_with(|| {
                    periods.push(period);
                    periods.len() - 1
                });
            }
            ActionEffect::Ends(fault) => {
                if let Some(begun) = active.remove(&(fault, subject)) {
                    periods[begun].to_us = event.at_us;
                }
            }
            ActionEffect::Passes => {
                periods.push(TimeIntervalNote { to_us: result.unwrap_or(event).at_us, ..period });
            }
            ActionEffect::None => {}
        }
    }
    periods
}
