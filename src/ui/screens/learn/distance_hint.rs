//! The last hint of a challenge: the number of moves to its goals, found by a search in the worker.

use super::lesson_progress_store;
use crate::i18n::{LocalizedText, say};
use crate::learn::lesson::all_of;
use crate::ui::browser::scrolling::ScrollIntoView;
use crate::ui::jobs::job_manager;
use crate::ui::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::ui::jobs::job_update::JobUpdate;
use crate::ui::state::hooks::use_view;
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::run_store::RunStore;
use yew::prelude::*;

/// Shows the next hint. After the written ones, it searches from the current moment for the goals that are left.
pub fn show_hint(page: &PageHandle) {
    let Some(open) = lesson_progress_store::lesson(page) else { return };
    let step = open.step();
    if open.step_state.hints < step.hints.len() {
        return lesson_progress_store::update_lesson(page, |open| open.step_state.hints += 1);
    }
    let left = (0..step.goals.len()).filter(|goal| !open.is_ticked(*goal));
    let goal = all_of(left.map(|goal| &step.goals[goal].goal));
    let run_store = page.run_store();
    run_store.pause();
    job_manager::start(
        &run_store,
        WorkerJob::Search(StateSearchRequest::fewest_moves(run_store.recording(), goal)),
    );
}

/// Returns the search's status or result. `None` once the run has moved on.
fn result(run_store: &RunStore) -> Option<LocalizedText> {
    let task = job_manager::job_status(run_store)?;
    let WorkerJob::Search(wanted) = &*task.job else { return None };
    (wanted.from == Some(run_store.recording())).then(|| match task.result.as_deref() {
        None => say!("learn-distance-searching"),
        Some(JobUpdate::Found(found)) => say!("learn-distance", count = found.marks.len()),
        Some(JobUpdate::Failed(why) | JobUpdate::WorkerFailed(why)) => {
            say!("learn-distance-failed", why = why.as_str())
        }
        Some(_) => say!("learn-distance-unknown"),
    })
}

#[component]
pub fn DistanceHint() -> Html {
    let result = use_view(result);
    html! { <div role="status">if let Some(text) = &*result { <ScrollIntoView key={text.to_string()}><p class="reply">{ text.to_string() }</p></ScrollIntoView> }</div> }
}
