//! The card of the open step: its text, question, tools and navigation buttons.

use super::hand_in::HandIn;
use super::open::Open;
use super::prediction::prediction;
use super::prose::{paragraphs, words};
use super::sorter::Sorter;
use super::source::is_happening;
use super::toolbox::Toolbox;
use super::{distance, goals, replay, steps, store, tracking};
use crate::i18n::say;
use crate::learn::record::Record;
use crate::ui::browser::dom;
use crate::ui::pieces::button::page_button;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_store, use_view};
use crate::ui::state::page::Page;
use crate::ui::state::page_state::Layout;
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::tank::RunAuthor;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn Sheet() -> Html {
    let page = use_page();
    let open = use_store(store::get(&page)).read().lesson.clone();
    let (happening, predicted) = *use_view(|tank| (is_happening(tank), replay::shows_prediction(tank)));
    use_focus(open.as_ref());
    let Some(open) = &open else { return html! {} };

    // Playing an experiment's trial does not hide the task, as a predicted event does.
    let (step, watching) = (open.step(), happening && predicted && open.visit.watched.is_none());
    let is_task = open.asks().is_none() && !watching && !step.goals.is_empty();
    let is_end = open.is_last() && open.progress.step > 0 && step.question.is_none() && step.goals.is_empty();
    // A lesson in format 1 offers tools without a goal too.
    let has_tools = is_task && open.shown().measure.is_none()
        || !open.presentation.is_format_2
            && open.asks().is_none()
            && !open.is_quiz()
            && open.experiment.is_none();

    let is_graded = open.is_teachers()
        || page.platform().is_course_site && open.place.is_some() && !open.presentation.is_tour;
    let can_hand_in = open.is_last()
        && (open.presentation.is_assignment
            || is_graded && open.asks().is_none() && page.layout != Layout::Present);
    let is_due = open.is_teachers() || open.presentation.is_assignment;

    let key = format!("{:p} {}", open.found, open.progress.step);
    let class = classes!("panel", "lesson", open.presentation.is_tour.then_some("tour"));
    html! {
        <section {class} data-happens={predicted.to_string()} data-watching={watching.to_string()} aria-label={say!("learn-lesson").to_string()}
            data-step={(open.progress.step + 1).to_string()}>
            { header(open) }
            <div {key} class="lesson-body" tabindex="0" role="group" aria-labelledby="lesson-place" aria-describedby="lesson-text lesson-question">
                if is_end { { ending(open) } }
                <div id="lesson-text">{ paragraphs(open, open.progress.step, words) }</div>
                if let Some(question) = &step.question { { prediction(&page, open, question, watching) } }
                if let Some(sorting) = open.sorting.clone() { <Sorter {sorting} /> }
                if has_tools { <Toolbox open={open.clone()} /> }
                if is_task { { goals::advice(open) } }
                if open.is_quiz() { { tally(store::get(&page).read().record()) } }
                if can_hand_in { <HandIn open={is_due} /> }
                if let Some(experiment) = open.experiment.as_ref().filter(|_| is_end) {
                    <p title={say!("lab-repair-hint", count = experiment.rules.len()).to_string()}>
                        { page_button(&page, "lesson-repair", say!("lab-repair-button", count = experiment.rules.len()), "", replay::repair) }
                    </p>
                }
            </div>
            if is_task { { goals::state(&page, open) } }
            { ways(&page, open, is_task, watching, predicted) }
        </section>
    }
}

/// Gives the focus to each new step, so that a screen reader reads it, and to *Next* when the step's tools go.
#[hook]
fn use_focus(open: Option<&Open>) {
    let focus = |selector| {
        // An iframe must not steal the focus from its parent page.
        dom::focus(dom::query(selector).filter(|_| gloo_utils::document().has_focus().unwrap_or(false)));
    };
    let step = open.map(|open| (Rc::as_ptr(&open.found), open.progress.step));
    use_effect_with(step, move |_| focus(".lesson-body"));
    let is_met = open.is_some_and(|open| open.visit.status.is_met);
    use_effect_with(is_met, move |is_met| _ = is_met.then(|| focus("[data-do=lesson-next]")));
}

fn header(open: &Open) -> Html {
    let (step, steps) = (open.progress.step + 1, open.lesson.steps.len());
    let kind = match open.place.as_ref().and_then(|place| place.number) {
        Some((number, lessons)) => Some(say!("learn-number", number, lessons)),
        None => {
            let is_challenge =
                open.lesson.par.is_some() || open.place.as_ref().is_some_and(|it| it.is_challenge);
            is_challenge.then(|| say!("learn-challenge"))
        }
    };

    html! {
        <header>
            if let Some(kind) = kind { <span class="lesson-kind">{ kind.into_html() }</span> }
            <h2>{ &open.lesson.title }</h2>
            <span id="lesson-place" class="unseen">{ say!("learn-place", step, steps).into_html() }</span>
            if steps > 1 {
                <span class="lesson-steps" aria-hidden="true">{ for (1..=steps).map(|n| html! { <i class={classes!((n <= step).then_some("done"))} /> }) }</span>
            }
        </header>
    }
}

/// Draws the score or heading above the last step's text.
fn ending(open: &Open) -> Html {
    html! {
        if open.lesson.par.is_some() {
            { goals::result(open) }
        } else if open.presentation.is_format_2 && !open.presentation.is_tour {
            <h3 class={classes!("lesson-learned", open.progress.done.then_some("is-right"))}>{ say!("learn-learned").into_html() }</h3>
        }
    }
}

fn tally(&Record { asked, right, .. }: &Record) -> Html {
    html! { if asked > 0 { <p class="par">{ say!("quiz-tally", asked, right).into_html() }</p> } }
}

/// Draws the buttons at the bottom of the card, each only when it applies.
fn ways(page: &Page, open: &Open, is_task: bool, watching: bool, has_played: bool) -> Html {
    let (visit, is_tour) = (&open.visit, open.presentation.is_tour);
    let needs_help = is_task && !open.is_solved() && !is_tour;
    let is_ready = open.is_done() && !watching;
    let label = match () {
        () if open.is_quiz() => "question",
        () if open.is_done() => "next",
        () => "skip",
    };
    let can_restart = visit.status.is_begun || visit.shown;
    let can_undo = needs_help && visit.status.can_undo && !visit.shown;
    let has_next = !open.is_last() || open.is_quiz();
    let reveals = open.asks().is_some() && page.layout == Layout::Present;
    // *Skip* is not where *Next* was, so that an extra click does not skip a task.
    let is_skip = label == "skip" && !reveals;
    let next = || {
        page_button(
            page,
            "lesson-next",
            say!("learn-next", label),
            if is_ready { "primary" } else { "quiet" },
            steps::next,
        )
    };

    html! {
        <div class="actions" role="group" aria-label={say!("learn-ways").to_string()}>
            if open.progress.step > 0 { { page_button(page, "lesson-back", say!("learn-back"), "quiet", steps::back) } }
            if has_next && is_skip { { next() } }
            if can_undo { { page_button(page, "lesson-undo", say!("learn-undo"), "quiet", tracking::undo) } }
            if has_played && !is_task { { page_button(page, "lesson-replay", say!("learn-replay"), "quiet", |page| page.tank().replay_playback()) } }
            if can_restart && !is_tour { { page_button(page, "lesson-again", say!("learn-again"), "quiet", steps::restart) } }
            if needs_help && open.has_hint() { { page_button(page, "lesson-hint", say!("learn-hint"), "quiet", distance::show_hint) } }
            if needs_help && open.has_solution() && !visit.shown { { page_button(page, "lesson-show", say!("learn-show"), "quiet", replay::demonstrate) } }
            <span class="lesson-onward">
                if reveals {
                    { page_button(page, "lesson-reveal", say!("learn-reveal"), "primary", replay::reveal) }
                } else if !has_next {
                    { exits(page, open, is_ready) }
                } else if !is_skip {
                    { next() }
                }
            </span>
        </div>
    }
}

/// Draws the last step's buttons that leave the lesson. An embedded lesson has none.
fn exits(page: &Page, open: &Open, is_ready: bool) -> Html {
    let next = open.place.as_ref().and_then(|place| place.next.clone());
    let label = if next.is_some() { say!("learn-next-lesson") } else { say!("learn-course") };
    let title = next.as_ref().map(|(_, title)| title.clone());
    let opener = page.clone();
    let onclick = move |_: MouseEvent| match &next {
        Some((name, _)) => opener.open_lesson(name, 0),
        None => opener.show(Screen::Course),
    };
    html! {
        if page.layout != Layout::Embed {
            { page_button(page, "lesson-keep", say!("learn-keep"), "quiet", |page| page.continue_in_explore(RunAuthor::Person)) }
            if title.is_some() || page.layout == Layout::Workbench {
                <button type="button" class={classes!("button", if is_ready { "primary" } else { "quiet" })} data-do="next-lesson" {title} {onclick}>{ label.into_html() }</button>
            }
        }
    }
}
