//! A step's question. Its answers stay in their places, and are marked once the predicted event has happened.

use super::deciding_rule_quiz::DecidingRuleQuiz;
use super::hand_in::draw_new_student;
use super::open_lesson_state::{ChosenAndCorrectAnswer, OpenLessonState};
use super::prose::{draw_text, to_plain_text};
use super::{lesson_progress_store, scripted_run_playback};
use crate::i18n::say;
use crate::learn::lesson::{AnswerChoice, AnswerKind, NUMBER_MAX, PredictionQuestion};
use crate::ui::browser::scrolling::ScrollIntoView;
use crate::ui::state::page_handle::PageHandle;
use crate::ui::widgets::button::page_button;
use crate::ui::widgets::fields::submitted_value;
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// The question, its answers, and afterwards the explanation. `watching` is whether the predicted event is still being shown.
pub fn draw_prediction(
    page: &PageHandle,
    open: &OpenLessonState,
    question: &PredictionQuestion,
    watching: bool,
) -> Html {
    let answer = open.step_state.answer;
    let (kind, is_hidden) = (&open.step_presentation().answer_kind, open.presentation.is_assignment);
    let (judged, is_several) = (answer.filter(|_| !watching && !is_hidden), *kind == AnswerKind::Several);
    let chosen = answer.map_or(Some(open.step_state.selected).filter(|_| is_several), |answer| answer.chosen);

    let choice = |(n, choice): (usize, &AnswerChoice)| {
        let is_chosen = chosen.is_some_and(|chosen| kind.has(chosen, n));
        let is_right = judged.is_some_and(|answer| kind.has(answer.right, n));
        let is_wrong = !is_right && is_chosen && judged.is_some();
        let (idle, page) = (answer.is_some(), page.clone());
        let onclick = move |_: MouseEvent| match (idle, is_several) {
            (true, _) => {}
            (_, true) => {
                lesson_progress_store::update_lesson(&page, |open| open.step_state.selected ^= 1 << n)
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
                <button type="button" {class} data-choice={(n + 1).to_string()} aria-disabled={idle.to_string()} aria-pressed={is_several.then(|| is_chosen.to_string())} {onclick}>
                    if is_right || is_wrong { <span class="unseen">{ say!("learn-choice-state", right = is_right) }{ " " }</span> }
                    { to_plain_text(&choice.text) }
                </button>
            </li>
        }
    };

    html! {
        <div class="prediction" role="group" aria-label={say!("learn-question").to_string()}>
            <p id="lesson-question"><strong>{ draw_text(&question.text) }</strong>if is_several { { " " }{ say!("learn-select-all").into_html() } }</p>
            <ul class="plain">{ for open.step_presentation().order.iter().map(|&n| choice((n, &question.choices[n]))) }</ul>
            if *kind != AnswerKind::One { { draw_form(page, open) } }
            <div role="status">
                if is_hidden && answer.is_some() {
                    <p class="par">{ draw_recorded(page, open) }</p>
                } else if let Some(answer) = judged {
                    <ScrollIntoView>{ draw_explanation(page, open, question, answer) }</ScrollIntoView>
                } else if answer.is_some() {
                    <p class="par">{ say!("learn-watch").into_html() }</p>
                }
            </div>
            if let Some(rule) = question.rule().filter(|_| judged.is_some() && open.presentation.asks_rule) {
                <DecidingRuleQuiz {rule} />
            }
        </div>
    }
}

/// Draws the submit button for a numeric or multiple-answer question, and the number's input field.
fn draw_form(page: &PageHandle, open: &OpenLessonState) -> Html {
    let (page, selected, is_over) =
        (page.clone(), open.step_state.selected, open.step_state.answer.is_some());
    let is_number = matches!(open.step_presentation().answer_kind, AnswerKind::Number(_));
    let onsubmit = move |event: SubmitEvent| {
        // The browser has checked that a typed number is whole and in range.
        let typed =
            submitted_value(&event).map(|text| text.trim().parse::<f64>().unwrap_or_default() as usize);
        scripted_run_playback::submit_answer(&page, Some(typed.unwrap_or(selected)));
    };
    html! {
        <form class="answer-form" {onsubmit}>
            if is_number {
                <input class="field" type="number" name="answer" min="0" max={NUMBER_MAX.to_string()} required=true readonly={is_over} aria-labelledby="lesson-question" />
            }
            if !is_over {
                <button type="submit" class="button primary" data-do="lesson-answer" disabled={!is_number && selected == 0}>{ say!("learn-answer").into_html() }</button>
            }
        </form>
    }
}

/// Draws the confirmation that an assignment shows instead of a verdict. Only the first answer is stored.
fn draw_recorded(page: &PageHandle, open: &OpenLessonState) -> Html {
    let stored = open.progress.answers.iter().find(|(step, _)| *step == open.progress.step);
    let is_stored =
        stored.map(|(_, answer)| answer.chosen) == open.step_state.answer.and_then(|answer| answer.chosen);
    html! {
        if stored.is_some() {
            { say!("learn-recorded", first = is_stored) }
            if !is_stored { { " " }{ draw_new_student(page) } }
        }
    }
}

fn draw_explanation(
    page: &PageHandle,
    open: &OpenLessonState,
    question: &PredictionQuestion,
    answer: ChosenAndCorrectAnswer,
) -> Html {
    let ChosenAndCorrectAnswer { chosen, right } = answer;
    let kind = &open.step_presentation().answer_kind;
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
            if matches!(kind, AnswerKind::Number(_)) && !is_right { <p>{ say!("learn-right-number", number = right.to_string()).into_html() }</p> }
            <p class="because">{ draw_text(&question.because) }</p>
            if let Some(button) = draw_evidence_button(page, open) { <p>{ button }</p> }
        </div>
    }
}

fn draw_evidence_button(page: &PageHandle, open: &OpenLessonState) -> Option<Html> {
    open.evidence().map(|_| {
        page_button(page, "lesson-evidence", say!("learn-evidence"), "", scripted_run_playback::show_evidence)
    })
}
