//! The goals of a step: their ticks, what to do in a dead end, hints, and the result of a challenge.

use super::distance::Distance;
use super::open::Open;
use super::prose::words;
use super::steps;
use crate::i18n::say;
use crate::learn::lesson::{Par, Part, Stuck};
use crate::ui::browser::sight::Revealed;
use crate::ui::pieces::button::page_button;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::page::Page;
use std::cmp::Ordering;
use yew::prelude::*;

/// Draws the goals with their ticks, and any feedback. This stays in view while the step's text scrolls.
pub fn state(page: &Page, open: &Open) -> Html {
    let (status, solved) = (&open.visit.status, open.is_solved());
    let goal = |(n, part): (usize, &Part)| {
        let reached = open.is_ticked(n);
        html! {
            <li key={n} class={classes!(reached.then_some("done"))} data-reached={reached.to_string()}>
                <span class="unseen">{ say!("learn-goal-state", reached) }{ " " }</span>{ words(&part.text) }
            </li>
        }
    };

    let trouble = match status.stuck {
        _ if status.foul => Some(say!("learn-foul", experiment = open.experiment.is_some()).into_html()),
        _ if open.visit.shown => Some(say!("learn-shown").into_html()),
        Some(stuck) if !solved => Some(reply(open, stuck)),
        _ => None,
    };

    html! {
        <div class="lesson-state" role="status" data-solved={solved.to_string()}>
            if let Some(trouble) = trouble {
                <div class="dead-end">
                    <p>{ trouble }</p>
                    { page_button(page, "lesson-retry", say!("learn-again"), "", steps::restart) }
                </div>
            }
            <ul class="plain goals" aria-label={say!("learn-goals").to_string()}>{ for open.step().goals.iter().enumerate().map(goal) }</ul>
            if let Some(par) = open.lesson.par {
                if solved { { score(par, status.gestures) } } else { <p class="par">{ say!("learn-moves", moves = status.gestures, par = par.gestures).into_html() }</p> }
            } else if solved {
                <p class="unseen">{ say!("learn-done").into_html() }</p>
            }
        </div>
    }
}

fn reply(open: &Open, stuck: Stuck) -> Html {
    let step = open.step();
    let own = if let Stuck::Wrong(way) = stuck {
        step.wrong.get(way).map(|part| &part.text)
    } else {
        step.otherwise.as_ref()
    };
    html! {
        <>
            if stuck == Stuck::NoMove { { say!("learn-no-move") }{ " " } } else if own.is_none() { { say!("learn-otherwise") } }
            { for own.map(words) }
        </>
    }
}

/// The hints so far, and the rules of a challenge.
pub fn advice(open: &Open) -> Html {
    let hints = open.step().hints.iter().take(open.visit.hints).enumerate();
    html! {
        <>
            <div role="status">{ for hints.map(|(n, hint)| html! { <Revealed key={n}><p class="reply">{ words(hint) }</p></Revealed> }) }</div>
            <Distance />
            if open.progress.looked { <p class="par">{ say!("learn-looked").into_html() }</p> }
            if let Some(par) = open.lesson.par {
                <details class="par">
                    <summary>{ say!("learn-what-counts").into_html() }</summary>
                    <p>{ say!("learn-move") }if !par.proven && par.gestures > 1 { { " " }{ say!("learn-par-open") } }</p>
                </details>
            }
        </>
    }
}

fn score(par: Par, moves: u32) -> Html {
    let rating = match moves.cmp(&par.gestures) {
        Ordering::Less => "under",
        Ordering::Equal => "par",
        Ordering::Greater => "over",
    };
    html! {
        <p class="lesson-score">
            <b>{ say!("learn-rating", rating).into_html() }</b>{ " " }
            <span>{ say!("learn-result", moves, par = par.gestures).into_html() }</span>
        </p>
    }
}

/// Draws a challenge's final score: that of the last attempt, or else the best one.
pub fn result(open: &Open) -> Html {
    let (best, last) = (open.progress.best, Some(open.visit.status.gestures).filter(|moves| *moves > 0));
    match open.lesson.par.zip(last.or(best)) {
        Some((par, moves)) => html! {
            <>
                { score(par, moves) }
                if let Some(best) = best.filter(|best| *best < moves) { <p class="par">{ say!("learn-best", best).into_html() }</p> }
            </>
        },
        None => {
            html! { if !open.progress.done { <p class="par">{ say!("learn-unsolved").into_html() }</p> } }
        }
    }
}
