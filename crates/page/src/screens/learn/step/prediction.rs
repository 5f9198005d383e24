//! A step's question. Its answers stay in their places, and are marked once the predicted event has happened.

use super::deciding_rule_quiz::DecidingRuleQuiz;
use crate::browser::dom;
use crate::browser::hooks::clone;
use crate::browser::scrolling::ScrollIntoView;
use crate::screens::learn::playing::scripted_run_playback;
use crate::screens::learn::state::assignment::AssignmentProgress;
use crate::screens::learn::state::given_answer::ChosenAndCorrectAnswer;
use crate::screens::learn::state::lesson_progress_store;
use crate::screens::learn::state::open_lesson_state::OpenLessonState;
use crate::screens::learn::text::prose::{draw_text, to_plain_text};
use crate::screens::learn::work::assignment_summary::draw_edit;
use crate::screens::learn::work::hand_in::draw_new_student;
use crate::screens::learn::work::student_profiles;
use crate::state::page_handle::PageHandle;
use crate::widgets::button::page_button;
use crate::widgets::fields::{on_submit, value_of};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_lessons::{AnswerChoice, AnswerKind, NUMBER_MAX, PredictionQuestion};
use yew::prelude::*;

/// The question, its answers, and afterwards the explanation. `watching` is whether the predicted event is still being shown.
pub fn draw_prediction(
    page: &PageHandle,
    open: &OpenLessonState,
    question: &PredictionQuestion,
    watching: bool,
) -> Html {
    let answer = open.step_state.answer.as_ref();
    let (kind, is_hidden) = (open.step().answer_kind(), open.lesson.is_assignment);
    let (judged, is_several) = (answer.filter(|_| !watching && !is_hidden), *kind == AnswerKind::Several);
    let chosen = match answer {
        Some(answer) => answer.chosen,
        None if is_several => Some(open.draft().selected),
        // While an assignment's answer is being changed, the saved one still counts.
        None => open.assignment().and_then(|it| it.answer(open.progress.step)).map(|answer| answer.chosen),
    };

    let choice = |(n, choice): (usize, &AnswerChoice)| {
        let is_chosen = chosen.is_some_and(|chosen| kind.has(chosen, n));
        let is_right = judged.is_some_and(|answer| answer.accepted.iter().any(|right| kind.has(*right, n)));
        let is_wrong = !is_right && is_chosen && judged.is_some();
        let (idle, page) = (answer.is_some(), page.clone());
        let onclick = move |_: MouseEvent| match (idle, is_several) {
            (true, _) => {}
            (_, true) => {
                lesson_progress_store::update_lesson(&page, |open| open.draft_mut().selected ^= 1 << n)
            }
            _ => scripted_run_playback::submit_answer(&page, Some(n)),
        };
        let class = classes!(
            "choice",
            is_chosen.then_some("chosen"),
            is_right.then_some("right"),
            is_wrong.then_some("wrong")
        );
        html! {
            <li key={n}>
                <button type="button" {class} data-choice={(n + 1).to_string()} aria-disabled={idle.to_string()} aria-pressed={is_several.then(|| is_chosen.to_string())}
                    aria-current={(is_chosen && !is_several).then_some("true")} {onclick}>
                    if is_right || is_wrong { <span class="unseen">{ say!("learn-choice-state", right = is_right) }{ " " }</span> }
                    { to_plain_text(&choice.text) }
                    if is_chosen && open.is_returned { { " " }<small>{ say!("returned-yours").into_html() }</small> }
                </button>
            </li>
        }
    };

    let points = open.step().question_points().unwrap_or(1);
    html! {
        <div class="prediction" role="group" aria-label={say!("learn-question").to_string()}>
            <p id="lesson-question">
                <strong>{ draw_text(&question.text) }</strong>if is_several { { " " }{ say!("learn-select-all").into_html() } }
                if open.lesson.is_assignment { { " " }<span class="par worth">{ say!("assignment-points", points).into_html() }</span> }
            </p>
            { draw_edit(open, false) }
            <ul class="plain">{ for open.choice_order().into_iter().map(|n| choice((n, &question.choices[n]))) }</ul>
            if matches!(kind, AnswerKind::Number(_)) { { draw_form(page, open) } }
            <div role="status">
                if let Some(assignment) = open.assignment() {
                    { draw_answer_status(page, open, assignment) }
                } else if let Some(answer) = judged {
                    <ScrollIntoView>{ draw_explanation(page, open, question, answer) }</ScrollIntoView>
                } else if answer.is_some() {
                    <p class="par">{ say!("learn-watch").into_html() }</p>
                }
            </div>
            if let Some(rule) = question.rule().filter(|_| judged.is_some() && open.lesson.asks_rule) {
                <DecidingRuleQuiz {rule} />
            }
        </div>
    }
}

/// Draws the field for a number. Enter submits it, as the main button does.
fn draw_form(page: &PageHandle, open: &OpenLessonState) -> Html {
    let draft = open.draft();
    let answer = open.step_state.answer.as_ref();
    let typed = answer.and_then(|answer| answer.chosen).map_or(draft.typed, |chosen| chosen.to_string());

    let onsubmit = on_submit(clone!([page], move || _ = scripted_run_playback::submit_draft(&page)));
    let oninput = clone!([page], move |event: InputEvent| {
        lesson_progress_store::update_lesson(&page, |open| open.draft_mut().typed = value_of(&event));
    });
    html! {
        <form class="answer-form" {onsubmit}>
            <input class="field" type="number" name="answer" min="0" max={NUMBER_MAX.to_string()} required=true readonly={answer.is_some()}
                value={typed} {oninput} aria-labelledby="lesson-question" />
        </form>
    }
}

/// Draws what an assignment shows instead of a verdict: whether the answer is saved, and can be changed.
fn draw_answer_status(page: &PageHandle, open: &OpenLessonState, assignment: AssignmentProgress) -> Html {
    let step = open.progress.step;
    let deadline = assignment.revealing_step(step);
    if open.step_state.answer.is_none() {
        return html! {
            if deadline == Some(step) || assignment.is_revealed(step) {
                <p class="par">{ say!("assignment-one-try").into_html() }</p>
            } else if assignment.answer(step).is_some() {
                <p class="par">{ say!("assignment-changing").into_html() }</p>
            }
        };
    }

    let is_final = assignment.is_final(step);
    let message = match deadline {
        _ if is_final => say!("assignment-saved-final"),
        Some(deadline) => say!("assignment-saved-until", step = assignment.lesson.position_of(deadline)),
        None => say!("assignment-saved"),
    };
    let name = student_profiles::given_name(page, page.student);
    html! {
        <>
            <ScrollIntoView>
                <div class="answer-saved">
                    <p class="par">{ message.into_html() }</p>
                    if !is_final { { page_button(page, "lesson-change", say!("assignment-change"), "", unlock_answer) } }
                </div>
            </ScrollIntoView>
            // On a shared computer, this may be the answer of whoever handed in last.
            if !name.is_empty() { <p class="par">{ say!("student-current", name) }{ " " }{ draw_new_student(page) }</p> }
        </>
    }
}

fn unlock_answer(page: &PageHandle) {
    dom::focus(dom::query(".prediction :is(.chosen, input)"));
    lesson_progress_store::update_lesson(page, OpenLessonState::unlock_answer);
}

fn draw_explanation(
    page: &PageHandle,
    open: &OpenLessonState,
    question: &PredictionQuestion,
    answer: &ChosenAndCorrectAnswer,
) -> Html {
    let &ChosenAndCorrectAnswer { chosen, right, .. } = answer;
    let kind = open.step().answer_kind();
    let picked =
        question.choices.iter().enumerate().filter(|(at, _)| chosen.is_some_and(|it| kind.has(it, *at)));
    let replies = picked.filter_map(|(_, choice)| choice.reply.as_ref());
    let is_right = chosen == Some(right);
    html! {
        <div data-right={is_right.to_string()}>
            if chosen.is_some() {
                <p>
                    <b class={if is_right { "is-right" } else { "is-wrong" }}>{ say!("learn-verdict", right = is_right).into_html() }</b>
                    { for replies.flat_map(|reply| [" ".into(), draw_text(reply)]) }
                </p>
            }
            { for open.returned.as_ref().map(|work| work.draw_result(open.progress.step, false)) }
            if matches!(kind, AnswerKind::Number(_)) && !is_right { <p>{ say!("learn-right-number", number = right.to_string()).into_html() }</p> }
            if !question.because.is_empty() { <p class="because">{ draw_text(&question.because) }</p> }
            if let Some(button) = draw_evidence_button(page, open) { <p>{ button }</p> }
        </div>
    }
}

fn draw_evidence_button(page: &PageHandle, open: &OpenLessonState) -> Option<Html> {
    open.evidence().map(|_| {
        page_button(page, "lesson-evidence", say!("learn-evidence"), "", scripted_run_playback::show_evidence)
    })
}
