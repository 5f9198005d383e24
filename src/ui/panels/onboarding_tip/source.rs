//! Reads from the run what the visitor has tried.

use crate::sim::Action;
use crate::ui::state::run_store::RunStore;

/// Whether any entry is committed.
pub fn has_committed(run_store: &RunStore) -> bool {
    run_store.with_run(|run| run.checker().committed().0 > 0)
}

/// Whether the current branch has an action that satisfies `kind`.
pub fn has_action(run_store: &RunStore, kind: fn(&Action) -> bool) -> bool {
    run_store
        .with_timeline(|timeline| timeline.recording().actions.iter().any(|stamped| kind(&stamped.action)))
}

/// Whether more than one server acts as leader.
pub fn has_several_leaders(run_store: &RunStore) -> bool {
    run_store.with_run(|run| run.world().leaders().len() > 1)
}

/// Whether the user has rewound the run, or created a second branch.
pub fn went_back(run_store: &RunStore) -> bool {
    run_store.with_timeline(|timeline| !timeline.is_at_end() || timeline.branches().count() > 1)
}
