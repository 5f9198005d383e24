//! The last hint of a challenge: the number of moves to its goals, found by a search in the worker.

use super::store;
use crate::i18n::{Said, say};
use crate::learn::lesson::all_of;
use crate::ui::browser::sight::Revealed;
use crate::ui::state::context::use_view;
use crate::ui::state::page::Page;
use crate::ui::state::tank::Tank;
use crate::ui::work::desk;
use crate::ui::work::jobs::{Job, Wanted};
use crate::ui::work::news::News;
use yew::prelude::*;

/// Shows the next hint. After the written ones, it searches from the current moment for the goals that are left.
pub fn show_hint(page: &Page) {
    let Some(open) = store::lesson(page) else { return };
    let step = open.step();
    if open.visit.hints < step.hints.len() {
        return store::update_lesson(page, |open| open.visit.hints += 1);
    }
    let left = (0..step.goals.len()).filter(|goal| !open.is_ticked(*goal));
    let goal = all_of(left.map(|goal| &step.goals[goal].goal));
    let tank = page.tank();
    tank.pause();
    desk::start(&tank, Job::Search(Wanted::by_gestures(tank.recording(), goal)));
}

/// Returns the search's status or result. `None` once the run has moved on.
fn result(tank: &Tank) -> Option<Said> {
    let task = desk::task(tank)?;
    let Job::Search(wanted) = &*task.job else { return None };
    (wanted.from == Some(tank.recording())).then(|| match task.result.as_deref() {
        None => say!("learn-distance-searching"),
        Some(News::Found(found)) => say!("learn-distance", count = found.marks.len()),
        Some(News::Failed(why)) => say!("learn-distance-failed", why = why.as_str()),
        Some(_) => say!("learn-distance-unknown"),
    })
}

#[component]
pub fn Distance() -> Html {
    let result = use_view(result);
    html! { <div role="status">if let Some(text) = &*result { <Revealed key={text.to_string()}><p class="reply">{ text.to_string() }</p></Revealed> }</div> }
}
