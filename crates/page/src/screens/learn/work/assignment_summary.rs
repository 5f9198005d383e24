//! The parts of an assignment's card that point to what is missing, or has changed.

use crate::screens::learn::playing::step_navigation;
use crate::screens::learn::state::assignment::{AssignmentItem, AssignmentProgress};
use crate::screens::learn::state::open_lesson_state::OpenLessonState;
use crate::screens::learn::text::prose::to_plain_text;
use crate::state::page_handle::PageHandle;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use yew::prelude::*;

/// Draws the last step's list of what is missing.
pub fn draw_summary(page: &PageHandle, assignment: AssignmentProgress) -> Html {
    let missing = assignment.missing();
    html! {
        <div class="assignment-summary" data-missing={missing.len().to_string()}>
            if missing.is_empty() {
                <p class="is-right"><b>{ say!("assignment-complete").into_html() }</b></p>
            } else {
                <p><b>{ say!("assignment-missing", count = missing.len()).into_html() }</b></p>
                <ul class="plain">{ for missing.iter().map(|(step, item)| html! { <li>{ draw_link(page, assignment, *step, *item) }</li> }) }</ul>
            }
        </div>
    }
}

/// Draws what stands in for a step that waits for the answer to an earlier question.
pub fn draw_waiting(page: &PageHandle, assignment: AssignmentProgress, question: usize) -> Html {
    html! {
        <>
            <p>{ say!("assignment-step-waits").into_html() }</p>
            { draw_link(page, assignment, question, AssignmentItem::Question) }
        </>
    }
}

/// Tells a student that the teacher has edited the open step's question or task since they worked on it.
pub fn draw_edit(open: &OpenLessonState, is_task: bool) -> Html {
    let Some(edit) = open.edit(is_task).filter(|edit| edit.has_work) else { return Html::default() };
    let state = match open.assignment() {
        Some(assignment) if is_task && !assignment.has_solved(edit.step) => "task",
        Some(_) if !is_task && open.saved_answer().is_some() => "counts",
        Some(_) if !is_task => "question",
        None if open.is_returned => "returned",
        _ => return Html::default(),
    };
    html! {
        <p class="par edited">
            { say!("assignment-edited", state).into_html() }
            if !edit.quote.is_empty() { { " " }{ say!("assignment-edited-from", before = edit.quote.as_str()).to_string() } }
        </p>
    }
}

fn draw_link(page: &PageHandle, assignment: AssignmentProgress, step: usize, item: AssignmentItem) -> Html {
    let content = &assignment.lesson.steps[step];
    let text = match item {
        AssignmentItem::Question => content.question.as_ref().map(|question| &question.text),
        AssignmentItem::Task => content.goals.first().map(|goal| &goal.text),
    };
    // The words of a withheld question or task may give an answer away too.
    let is_withheld = assignment.awaited_question(step).is_some()
        || assignment.revealed_by_opening(step).any(|question| !assignment.is_final(question))
        || item == AssignmentItem::Task && content.question.is_some() && assignment.answer(step).is_none();

    let page = page.clone();
    html! {
        <button type="button" class="missing-item" data-do="lesson-missing" data-goes-to={(step + 1).to_string()}
            onclick={move |_: MouseEvent| step_navigation::go_to(&page, step)}>
            <b>{ say!("assignment-item", step = assignment.lesson.position_of(step), task = item == AssignmentItem::Task).into_html() }</b>
            if !is_withheld { { " " }<span>{ for text.map(to_plain_text) }</span> }
        </button>
    }
}
