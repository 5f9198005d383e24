//! A step's question. Its answers stay in their places, and are marked once the predicted event has happened.

use super::button::button;
use super::open::{Open, Prediction};
use super::prose::{plain, words};
use super::reason::RuleQuestion;
use super::replay;
use crate::i18n::say;
use crate::learn::lesson::{Choice, Question};
use crate::ui::browser::sight::Revealed;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::Tank;
use yew::prelude::*;

/// The question, its answers, and afterwards the explanation. `watching` is whether the predicted event is still being shown.
pub fn prediction(tank: &Tank, open: &Open, question: &Question, watching: bool) -> Html {
    let (answer, missed) = (open.visit.answer, &open.visit.missed);
    let judged = answer.filter(|_| !watching);
    let choice = |(n, choice): (usize, &Choice)| {
        let is_chosen = answer.is_some_and(|answer| answer.chosen == Some(n));
        let is_right = judged.is_some_and(|answer| answer.right == n);
        let is_wrong = !is_right && (missed.contains(&n) || is_chosen && judged.is_some());
        let (idle, tank) = (answer.is_some() || is_wrong, tank.clone());
        let onclick = move |_: MouseEvent| _ = (!idle).then(|| replay::answer(&tank, Some(n)));
        let class = classes!(
            "choice",
            is_chosen.then_some("chosen"),
            is_right.then_some("right"),
            is_wrong.then_some("wrong")
        );
        html! {
            <li key={n}>
                <button type="button" {class} data-choice={(n + 1).to_string()} aria-disabled={idle.to_string()} {onclick}>
                    if is_right || is_wrong { <span class="unseen">{ say!("learn-choice-state", right = is_right) }{ " " }</span> }
                    { plain(&choice.text) }
                </button>
            </li>
        }
    };
    html! {
        <div class="prediction" role="group" aria-label={say!("learn-question").to_string()}>
            <p id="lesson-question"><strong>{ words(&question.text) }</strong></p>
            <ul class="plain">{ for question.choices.iter().enumerate().map(choice) }</ul>
            <div role="status">
                if let Some(answer) = judged {
                    <Revealed>{ explanation(tank, open, question, answer) }</Revealed>
                } else if answer.is_some() {
                    <p class="par">{ say!("learn-watch").into_html() }</p>
                } else if !missed.is_empty() {
                    <Revealed key={missed.len()}>
                        <p class="is-wrong">{ say!("quiz-try-again").into_html() }</p>
                        <p>{ for evidence(tank, open) }{ " " }{ button(tank, "lesson-give-up", say!("quiz-give-up"), "", replay::reveal) }</p>
                    </Revealed>
                }
            </div>
            if let Some(rule) = question.rule().filter(|_| judged.is_some() && open.presentation.asks_rule) { <RuleQuestion {rule} /> }
        </div>
    }
}

fn explanation(
    tank: &Tank,
    open: &Open,
    question: &Question,
    Prediction { chosen, right }: Prediction,
) -> Html {
    let reply = chosen.and_then(|chosen| question.choices.get(chosen)?.reply.as_ref());
    let is_right = chosen == Some(right);
    html! {
        <div data-right={is_right.to_string()}>
            if chosen.is_some() {
                <p>
                    <b class={if is_right { "is-right" } else { "is-wrong" }}>{ say!("learn-verdict", right = is_right).into_html() }</b>
                    { " " }{ for reply.map(words) }
                </p>
            }
            <p class="because">{ words(&question.because) }</p>
            if let Some(button) = evidence(tank, open) { <p>{ button }</p> }
        </div>
    }
}

fn evidence(tank: &Tank, open: &Open) -> Option<Html> {
    open.evidence().map(|_| button(tank, "lesson-evidence", say!("learn-evidence"), "", replay::prove))
}
