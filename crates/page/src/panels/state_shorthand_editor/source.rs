//! Reads the run's states in shorthand.

use crate::state::run_store::RunStore;
use wavetank_timeline::Run;

/// The state in which the run began, unless its servers began empty.
pub fn starting_state(run_store: &RunStore) -> Option<String> {
    // With user-written servers, the start holds their recorded replies instead of a state.
    run_store.with_run(|run| {
        run.start().shorthand().filter(|_| run.world().guest_ids().is_empty()).map(String::from)
    })
}

/// Returns the cluster's current state in shorthand.
pub fn current_state(run_store: &RunStore) -> String {
    run_store.with_run(Run::shorthand)
}

/// Whether the run has no actions, and no recording is being played.
pub fn is_untouched(run_store: &RunStore) -> bool {
    run_store.walkthroughs().walkthrough().is_none() && run_store.with_run(|run| run.actions().is_empty())
}
