//! The open step of a lesson: what it says, what it asks, and what is reached of its goals.

use super::desk;
use super::distance::Distance;
use super::open::Open;
use super::progress::{self, Answer};
use super::prose::words;
use super::reason::Reason;
use super::sorter::Sorter;
use super::source::is_happening;
use crate::i18n::{Said, say};
use crate::learn::lesson::{Question, Span, Text};
use crate::ui::browser::sight::Revealed;
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::Tank;
use std::rc::Rc;
use yew::prelude::*;

/// After more than this many acts beyond the solution's, the step shows its `otherwise`.
const ACTS_MORE: usize = 2;

/// The open step of the lesson that is open.
#[component]
pub fn Sheet() -> Html {
    let tank = use_tank();
    let view = use_view(|tank| (desk::open(), is_happening(tank), shows_prediction(tank)));
    let place = use_node_ref();
    use_effect_with(tank.clone(), |tank| {
        desk::resume(tank);
        let own = tank.clone();
        let subscription = tank.subscribe(move || desk::follow(&own));
        move || drop(subscription)
    });
    let (open, happening, shown) = &*view;
    let at = open.as_ref().map(|open| (open.progress.lesson.clone(), open.progress.step));
    {
        // Each step begins at its first line, and with the stage in sight.
        let place = place.clone();
        use_effect_with(at, move |_| {
            if let Some(sheet) = place.cast::<web_sys::Element>() {
                sheet.set_scroll_top(0);
                if let Some(stage) = sheet.owner_document().and_then(|page| page.get_element_by_id("main")) {
                    stage.scroll_into_view();
                }
            }
        });
    }
    let Some(open) = open else { return html! {} };
    let step = open.step();
    let (number, steps) = (open.progress.step + 1, open.lesson.steps.len());
    html! {
        <section class="panel lesson" data-happens={shown.to_string()} aria-label={say!("learn-lesson").to_string()} data-step={number.to_string()} ref={place}>
            <header>
                <h2>{ &open.lesson.title }</h2>
                if steps > 1 { <span>{ say!("learn-place", step = number, steps).into_html() }</span> }
                { button(&tank, "lesson-close", say!("learn-close-mark"), say!("learn-close"), desk::close) }
            </header>
            <progress value={number.to_string()} max={steps.to_string()} aria-hidden="true" />
            { for step.prose.iter().map(|text| html! { <p>{ words(text) }</p> }) }
            if let Some(question) = &step.question { { prediction(&tank, open, question, *happening && *shown) } }
            if let Some(sorting) = &open.sorting { <Sorter key={Rc::as_ptr(sorting) as usize} sorting={Rc::clone(sorting)} /> }
            if open.asks().is_none() { { goals(open) } }
            if open.is_quiz() && progress::look(|record| record.asked > 0) { <p class="par">{ progress::look(|record| say!("quiz-tally", asked = record.asked, right = record.right)).into_html() }</p> }
            if let Some(experiment) = open.experiment.as_ref().filter(|_| step.goals.is_empty()) {
                <p>{ button(&tank, "lesson-repair", say!("lab-repair-button", count = experiment.rules.len()), say!("lab-repair-hint", count = experiment.rules.len()), desk::repair) }</p>
            }
            { ways(&tank, open) }
        </section>
    }
}

fn button(tank: &Tank, name: &'static str, label: Said, hint: Said, does: fn(&Tank)) -> Html {
    let tank = tank.clone();
    html! {
        <button type="button" class="button small" data-do={name} title={hint.to_string()} aria-label={hint.to_string()} onclick={move |_: MouseEvent| does(&tank)}>{ label.into_html() }</button>
    }
}

/// The question; and once it is answered, what was said, what happened, and the rule.
fn prediction(tank: &Tank, open: &Open, question: &Question, happening: bool) -> Html {
    let choice = |(n, choice): (usize, &crate::learn::lesson::Choice)| {
        let tank = tank.clone();
        let missed = open.missed.contains(&n);
        let onclick = move |_: MouseEvent| {
            if !missed {
                desk::answer(&tank, n);
            }
        };
        html! { <li key={n}><button type="button" class="button" data-choice={(n + 1).to_string()} aria-disabled={missed.to_string()} {onclick}>{ plain(&choice.text) }</button></li> }
    };
    let Some(Answer { chosen, right }) = open.answer() else {
        return html! {
            <div class="prediction" role="group" aria-label={say!("learn-question").to_string()}>
                <p><strong>{ words(&question.text) }</strong></p>
                <ul class="plain">{ for question.choices.iter().enumerate().map(choice) }</ul>
                if !open.missed.is_empty() {
                    <Revealed key={open.missed.len()}>
                        <p class="is-wrong" role="status">{ say!("quiz-try-again").into_html() }</p>
                        <p>{ evidence(tank, open) }{ " " }{ button(tank, "lesson-give-up", say!("quiz-give-up"), say!("quiz-give-up"), desk::give_up) }</p>
                    </Revealed>
                }
            </div>
        };
    };
    let text = |n: usize| question.choices.get(n).map(|choice| plain(&choice.text)).unwrap_or_default();
    let reply = question.choices.get(chosen).and_then(|choice| choice.reply.as_ref());
    html! {
        <div class="prediction">
            <p><strong>{ words(&question.text) }</strong></p>
            if happening {
                <p role="status">{ say!("learn-watch", said = text(chosen)).into_html() }</p>
            } else {
                <Revealed>
                    <div role="status" data-right={(chosen == right).to_string()}>
                        <p class={if chosen == right { "is-right" } else { "is-wrong" }}>{ say!("learn-outcome", right = chosen == right, said = text(chosen), did = text(right)).into_html() }</p>
                        if let Some(reply) = reply { <p>{ words(reply) }</p> }
                        <Reason key={format!("{} {}", open.progress.lesson, open.progress.step)} rule={question.rule()} because={question.because.clone()} />
                    </div>
                    if let Some(button) = evidence(tank, open) { <p>{ button }</p> }
                </Revealed>
            }
        </div>
    }
}

fn evidence(tank: &Tank, open: &Open) -> Option<Html> {
    let label = say!("learn-evidence");
    open.evidence().map(|_| button(tank, "lesson-evidence", label.clone(), label, desk::prove))
}

/// Whether the run on the stage is what was predicted.
#[must_use]
pub fn shows_prediction(tank: &Tank) -> bool {
    let title = say!("learn-happens").to_string();
    tank.playback().is_some_and(|playback| *playback.title == *title)
}

fn plain(text: &Text) -> String {
    let words = |span: &Span| match span {
        Span::Plain(words) | Span::Strong(words) | Span::Code(words) | Span::Thing(words, _) => words.clone(),
    };
    text.iter().map(words).collect()
}

/// The goals as a list that is ticked, and what to say of the way that was taken.
fn goals(open: &Open) -> Html {
    let step = open.step();
    if step.goals.is_empty() {
        return html! {};
    }
    let wrong = open.wrong.and_then(|wrong| step.wrong.get(wrong)).map(|part| &part.text);
    let needed = step.solutions.iter().map(|way| way.moves.len()).max().unwrap_or_default();
    let usual = vec![Span::Plain(say!("learn-otherwise").into())];
    // An exchange is two acts, and an experiment has no solution to compare with.
    let lost = match &step.otherwise {
        Some(own) => (open.acts > needed + ACTS_MORE).then_some(own),
        None => (needed > 0 && open.acts > 2 * needed + ACTS_MORE).then_some(&usual),
    };
    let reply = wrong.or(lost).filter(|_| !open.is_done());
    let goal = |(n, part): (usize, &crate::learn::lesson::Part)| {
        let reached = open.is_reached(n);
        html! {
            <li key={n} class={classes!(reached.then_some("done"))} data-reached={reached.to_string()}>
                <span class="unseen">{ say!("learn-goal-state", reached).into_html() }</span>{ words(&part.text) }
            </li>
        }
    };
    html! {
        <>
            <ul class="plain goals" role="status" aria-label={say!("learn-goals").to_string()}>{ for step.goals.iter().enumerate().map(goal) }</ul>
            if let Some(reply) = reply { <p class="reply" role="status">{ words(reply) }</p> }
            if open.foul { <p class="reply" role="status">{ say!("learn-foul", experiment = open.experiment.is_some()).into_html() }</p> }
            if let Some(par) = open.lesson.par {
                <p class="par">{ say!("learn-count", par = par.gestures, gestures = open.gestures, done = open.is_done()).into_html() }</p>
                if let Some(best) = open.progress.best { <p class="par">{ say!("learn-best", best).into_html() }</p> }
                if !par.proven && par.gestures > 1 { <p class="par">{ say!("learn-par-open").into_html() }</p> }
            }
            if open.progress.looked { <p class="par">{ say!("learn-looked").into_html() }</p> }
            if open.shown { <p class="reply">{ say!("learn-shown").into_html() }</p> }
            { for step.hints.iter().take(open.hints).enumerate().map(|(n, hint)| html! { <Revealed key={n}><p class="reply">{ words(hint) }</p></Revealed> }) }
            <Distance />
        </>
    }
}

/// The buttons: always the same ones in the same places.
fn ways(tank: &Tank, open: &Open) -> Html {
    let (step, last) = (open.step(), open.progress.step + 1 == open.lesson.steps.len());
    let back = |tank: &Tank| {
        if let Some(before) = desk::open().and_then(|open| open.progress.step.checked_sub(1)) {
            desk::go(tank, before);
        }
    };
    let act = |name: &'static str, label: Said, idle: bool, primary: bool, does: fn(&Tank)| {
        let tank = tank.clone();
        let onclick = move |_: MouseEvent| {
            if !idle {
                does(&tank);
            }
        };
        html! { <button type="button" class={classes!("button", "small", primary.then_some("primary"))} data-do={name} aria-disabled={idle.to_string()} {onclick}>{ label.into_html() }</button> }
    };
    let label = if open.is_quiz() {
        "question"
    } else if last {
        "finish"
    } else if open.is_done() {
        "next"
    } else {
        "skip"
    };
    html! {
        <div class="actions" role="group" aria-label={say!("learn-ways").to_string()}>
            { act("lesson-back", say!("learn-back"), open.progress.step == 0, false, back) }
            { act("lesson-again", say!("learn-again"), false, false, desk::again) }
            if (!step.hints.is_empty() || step.searchable || open.is_challenge()) && open.asks().is_none() { { act("lesson-hint", say!("learn-hint"), !open.has_hint(), false, desk::hint) } }
            if open.has_solution() && open.asks().is_none() { { act("lesson-show", say!("learn-show"), false, false, desk::demonstrate) } }
            { act("lesson-next", say!("learn-next", label), false, open.is_done(), desk::next) }
        </div>
    }
}
