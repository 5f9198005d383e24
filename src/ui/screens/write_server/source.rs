//! Reads from the current run which servers use a learner's code.

use crate::raft::ServerSet;
use crate::ui::state::run_store::RunStore;

/// Returns the servers that use a learner's code, and whether that code is running live instead of being
/// replayed.
pub fn guests(run_store: &RunStore) -> (ServerSet, bool) {
    run_store.with_timeline(|timeline| (timeline.run().world().guest_ids(), timeline.is_live()))
}
