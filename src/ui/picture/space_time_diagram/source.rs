//! Reads the events of the diagram from the run.

use crate::raft::{Index, Term};
use crate::sim::Event;
use crate::timeline::BranchId;
use crate::ui::state::run_store::{RunStore, SelectedItem};
use std::sync::Arc;

/// Returns the number of events up to the current moment, the number of all known events, and the current
/// branch.
pub fn event_counts(run_store: &RunStore) -> (u64, u64, BranchId) {
    run_store.with_timeline(|timeline| {
        (timeline.run().world().events(), timeline.events_known(), timeline.branch().id())
    })
}

/// Returns the last `most` events before event number `to`, and the number of servers.
pub fn read_events(run_store: &RunStore, to: u64, most: usize) -> (Vec<Arc<Event>>, u8) {
    run_store.with_timeline(|timeline| {
        let events = timeline.trace(to.saturating_sub(most as u64), to, most);
        (events, timeline.run().world().servers().len() as u8)
    })
}

/// Returns the index and term of the selected log entry, if one is selected.
pub fn selected_entry(run_store: &RunStore) -> Option<(Index, Term)> {
    let Some(SelectedItem::Entry(id, index)) = run_store.selected() else { return None };
    let term =
        run_store.with_run(|run| run.world().server(id).and_then(|server| server.node.log().term_at(index)));
    term.map(|term| (index, term))
}
