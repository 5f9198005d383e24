//! The line under the stage: the last thing that mattered, in a sentence, and the way to its reasons.

mod source;

pub use source::Latest;

use crate::i18n::say;
use crate::ui::browser::late::use_late;
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::times::unbroken;
use crate::ui::tank::Selected;
use source::Remarks;
use std::rc::Rc;
use yew::prelude::*;

/// The line under the stage.
#[component]
pub fn Caption() -> Html {
    let tank = use_tank();
    let latest = use_mut_ref(Latest::default);
    // A caption under the pointer stays, so that the user can still ask why.
    let pointed = use_mut_ref(|| false);
    let point = |on: bool| {
        let (pointed, tank) = (Rc::clone(&pointed), tank.clone());
        move |_: PointerEvent| {
            pointed.replace(on);
            tank.touch();
        }
    };
    // Before the second half of the page is there, a pointer that passes must not ask for it.
    let late = use_late();
    let (enter, leave) = (late.then(|| point(true)), late.then(|| point(false)));
    let told = use_view(move |tank| {
        let mut latest = latest.borrow_mut();
        if *pointed.borrow() { latest.held(tank) } else { latest.look(tank) }
    });
    let Remarks { first, split, slow, deposed } = *use_view(move |tank| source::remarks(tank, late));
    // A run that is told has words of its own.
    let step = use_view(|tank| {
        let view = tank.playback()?;
        match view.done.checked_sub(1) {
            Some(last) => Some(view.marks.get(last)?.text.clone()),
            // A walkthrough of a violation begins in the middle of its run, where the last event says more.
            None => view.example.is_some().then(|| say!("panel-caption-steps").into()),
        }
    });
    let why = (*told).as_ref().map(|told| {
        let (tank, id) = (tank.clone(), told.event);
        move |_: MouseEvent| tank.select(Some(Selected::Question(tank.why(id))))
    });
    // The class that keeps a time on one line arrives with the second half.
    let text = |text: &str| {
        if late {
            unbroken(text)
        } else {
            html! { { text } }
        }
    };
    if let Some(step) = &*step {
        return html! {
            <section class="caption" aria-label={say!("panel-caption").to_string()}><p class="caption-text">{ text(step) }</p></section>
        };
    }
    html! {
        <section class="caption" aria-label={say!("panel-caption").to_string()} onpointerenter={enter} onpointerleave={leave}>
            <p class="caption-text">
                if let Some(told) = &*told { { text(&told.text) }{ say!("full-stop") } } else { { say!("panel-caption-begin", first) } }
                if (*told).as_ref().is_some_and(|told| told.deleted) {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-deleted") }</span>
                }
                if let Some(term) = split {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-split", term) }</span>
                }
                if let Some(server) = slow {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-disk", server) }</span>
                }
                if !deposed.is_empty() {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-leaders", older = deposed, count = deposed.len()) }</span>
                }
            </p>
            if let Some(onclick) = why { <button type="button" class="button small" data-do="why" {onclick} title={say!("panel-caption-why-hint").to_string()}>{ say!("panel-caption-why").into_html() }</button> }
        </section>
    }
}
