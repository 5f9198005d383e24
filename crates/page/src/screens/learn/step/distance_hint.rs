//! The last hint of a step: the number of moves in which its own tools reach its goals.

use crate::browser::scrolling::ScrollIntoView;
use crate::jobs::job_manager;
use crate::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::jobs::job_update::JobUpdate;
use crate::screens::learn::state::lesson_progress_store;
use crate::screens::learn::state::open_lesson_state::{DistanceRequest, OpenLessonState};
use crate::state::hooks::use_page_view;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::RunStore;
use std::cell::OnceCell;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_lessons::{LearnerStuckReason, Lookahead, all_of};
use yew::prelude::*;

/// Shows the next hint. After the written ones, it searches from the current moment for the goals that are left.
pub fn show_hint(page: &PageHandle) {
    let Some(open) = lesson_progress_store::lesson(page) else { return };
    let step = open.step();
    if open.step_state.hints < step.hints.len() {
        return lesson_progress_store::update_lesson(page, |open| open.step_state.hints += 1);
    }

    let run_store = page.run_store();
    run_store.pause();
    let from = run_store.recording();
    let answer = match open.step_state.status.stuck {
        Some(LearnerStuckReason::Lost | LearnerStuckReason::NoMove) => Some(say!("learn-lost")),
        _ => describe_distance(&open, &|ahead| ahead.find_distance()),
    };
    if answer.is_none() {
        let left = (0..step.goals.len()).filter(|goal| !open.is_ticked(*goal));
        let goal = all_of(left.map(|goal| &step.goals[goal].goal));
        job_manager::start(
            &run_store,
            WorkerJob::Search(StateSearchRequest::fewest_moves(from.clone(), goal)),
        );
    }

    let request = DistanceRequest { from, answer: answer.map(OnceCell::from).unwrap_or_default() };
    lesson_progress_store::update_lesson(page, |open| open.step_state.distance = Some(Rc::new(request)));
    run_store.updates().request();
}

fn describe_distance(
    open: &OpenLessonState,
    find: &dyn Fn(Lookahead) -> Option<u32>,
) -> Option<LocalizedText> {
    let tracker = open.tracker.borrow();
    let ahead = tracker.as_ref()?.attempt.look_ahead(open.step(), &|goal| open.is_reached(goal));
    find(ahead).map(|count| say!("learn-distance", count))
}

/// Returns the search's status or result. `None` once the run has moved on.
fn result(run_store: &RunStore, page: &PageHandle) -> Option<LocalizedText> {
    let open = lesson_progress_store::lesson(page)?;
    let request = open.step_state.distance.as_ref().filter(|it| it.from == run_store.recording())?;
    if let Some(answer) = request.answer.get() {
        return Some(answer.clone());
    }

    let answer = match job_manager::job_status(run_store)?.result.as_deref() {
        None => return Some(say!("learn-distance-searching")),
        Some(JobUpdate::Found(found)) => {
            describe_distance(&open, &|ahead| ahead.follow_plan(&found.recording))
        }
        Some(JobUpdate::WorkerFailed(why)) => Some(say!("learn-distance-failed", why = why.as_str())),
        Some(_) => None,
    };
    Some(request.answer.get_or_init(|| answer.unwrap_or_else(|| say!("learn-distance-unknown"))).clone())
}

#[component]
pub fn DistanceHint() -> Html {
    let result = use_page_view(result);
    html! { <div role="status">if let Some(text) = &*result { <ScrollIntoView key={text.to_string()}><p class="reply">{ text.to_string() }</p></ScrollIntoView> }</div> }
}
