//! *Keep exploring*, which ends an example, a script, a shared run or a lesson.

use super::state_shorthand_editor::close_state_note;
use crate::commands::dispatch_actions;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::RunAuthor;

/// Continues in Explore from the moment that is shown, with a cluster that is running.
pub fn keep_exploring(page: &PageHandle) {
    if page.run_store().scripts().has_script() {
        return page.run_store().scripts().let_time_run();
    }
    page.continue_in_explore(RunAuthor::User);
    let run_store = page.own_run_store();
    run_store.walkthroughs().end_walkthrough();
    // The user has already watched what became of the state in which the run began.
    close_state_note(&run_store);
    dispatch_actions(&run_store, run_store.scripts().plan_resuming_time());
    run_store.keep_all_actions();
    run_store.play();
}
