//! The diagram's toolbar: zoom, folding, the causal relation, the entry to follow, the range of events, and
//! the legend.

use super::canvas::DiagramCanvas;
use super::{ZOOM, pan, zoom};
use crate::i18n::{LocalizedText, say};
use crate::layout::diagram::{CausalRelation, EVENTS_MAX, MessageLineKind};
use crate::raft::{Index, Term};
use crate::ui::browser::dom;
use crate::ui::browser::hooks::clone;
use crate::ui::state::run_store::{NoticeKind, RunStore};
use crate::ui::widgets::button::button;
use crate::ui::widgets::fields::select_field;
use crate::ui::widgets::localized_html::IntoHtml;
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

/// The relations by which an event's past and future can be highlighted.
const RELATIONS: [CausalRelation; 2] = [CausalRelation::HappenedBefore, CausalRelation::Causes];

/// Returns a relation's key in the drop-down list and in the message catalogue.
pub fn relation_key(relation: CausalRelation) -> &'static str {
    match relation {
        CausalRelation::HappenedBefore => "before",
        CausalRelation::Causes => "causes",
    }
}

pub fn draw_toolbar(canvas: &DiagramCanvas, run_store: &RunStore) -> Html {
    let tool = |name: &'static str, label: &str, title: LocalizedText, does: fn(&DiagramCanvas)| {
        let canvas = canvas.clone();
        html! {
            <button key={name} type="button" class="button small" data-do={name} title={title.to_string()} onclick={move |_: MouseEvent| does(&canvas)}>{ label.to_owned() }</button>
        }
    };
    html! {
        <div class="diagram-tools">
            <div class="group" role="group" aria-label={say!("diagram-view").to_string()}>
                { tool("diagram-out", "−", say!("tape-zoom-out-key"), |canvas| zoom(canvas, 1.0 / ZOOM)) }
                { tool("diagram-in", "+", say!("tape-zoom-in-key"), |canvas| zoom(canvas, ZOOM)) }
                { tool("diagram-fit", &String::from(say!("diagram-fit")), say!("diagram-fit-about"), |canvas| canvas.change_viewport(|board| board.viewport.fit())) }
                { tool("diagram-back", "◀", say!("diagram-back"), |canvas| pan(canvas, -0.5)) }
                { tool("diagram-on", "▶", say!("diagram-on"), |canvas| pan(canvas, 0.5)) }
            </div>
            if !canvas.read(|board| board.is_by_steps) { { draw_fold_button(canvas) } }
            { draw_relation_list(canvas) }
            { draw_follow_form(canvas, run_store) }
            { draw_range_controls(canvas, run_store) }
            { draw_legend() }
        </div>
    }
}

fn draw_fold_button(canvas: &DiagramCanvas) -> Html {
    let (fold, count) = canvas.read(|board| (board.fold, board.viewport.bands().len()));
    let onclick = clone!([canvas], move |_: MouseEvent| canvas.change(|board| board.fold_all(!fold)));
    let title = say!("diagram-fold-about", count).to_string();
    html! {
        <button type="button" class="button small" data-do="diagram-fold" aria-pressed={fold.to_string()} {title} {onclick}>{ say!("diagram-fold").into_html() }</button>
    }
}

fn draw_relation_list(canvas: &DiagramCanvas) -> Html {
    let now = canvas.read(|board| board.relation);
    let choices =
        RELATIONS.map(|it| (it, relation_key(it), say!("diagram-relation", relation = relation_key(it))));
    let choose = clone!([canvas], move |relation| canvas.change(|board| board.set_relation(relation)));
    select_field("relation", say!("diagram-relations"), choices, now, choose)
}

fn draw_follow_form(canvas: &DiagramCanvas, run_store: &RunStore) -> Html {
    let following = canvas.read(|board| board.followed_entry);
    let onsubmit = clone!([canvas, run_store], move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_dyn_into::<HtmlFormElement>();
        match form
            .as_ref()
            .and_then(|form| read_number_field(form, "index").zip(read_number_field(form, "term")))
        {
            Some((index, term)) => canvas.change(|board| board.follow_entry(Index(index), Term(term))),
            None => run_store.notify(NoticeKind::Error, say!("diagram-follow-which")),
        }
    });
    let stop = clone!([canvas], move || canvas.change(super::state::SpaceTimeDiagramState::clear_highlight));
    html! {
        <form class="group" {onsubmit} aria-label={say!("diagram-follow-form").to_string()}>
            <input class="field diagram-number" name="index" inputmode="numeric" aria-label={say!("diagram-follow-index").to_string()} placeholder={say!("log-index").to_string()} autocomplete="off" maxlength="12" />
            <input class="field diagram-number" name="term" inputmode="numeric" aria-label={say!("diagram-follow-term").to_string()} placeholder={say!("diagram-term").to_string()} autocomplete="off" maxlength="12" />
            <button type="submit" class="button small" data-do="diagram-follow" title={say!("diagram-follow-about").to_string()}>{ say!("diagram-follow").into_html() }</button>
            if following.is_some() {
                { button("diagram-unfollow", say!("diagram-unfollow"), "small", stop) }
            }
        </form>
    }
}

/// Reads a positive number from the form's field of that name.
fn read_number_field(form: &HtmlFormElement, name: &str) -> Option<u64> {
    let text = dom::find::<HtmlInputElement>(form, &format!("[name={name}]"))?.value();
    text.trim().parse().ok().filter(|number| *number > 0)
}

/// Shows which range of events is loaded, unless all are, with buttons to load another.
fn draw_range_controls(canvas: &DiagramCanvas, run_store: &RunStore) -> Html {
    let (first, last, known, around) = canvas.read(|board| {
        let events = board.viewport.diagram.events();
        let number = |event: Option<&std::sync::Arc<crate::sim::Event>>| event.map(|event| event.id.0);
        (number(events.first()), number(events.last()), board.known, board.around)
    });
    let (Some(first), Some(last)) = (first, last) else {
        return html! { <p class="diagram-stretch">{ say!("diagram-empty").into_html() }</p> };
    };
    if first == 0 && last + 1 >= known && around.is_none() {
        return Html::default();
    }

    let half = EVENTS_MAX as u64 / 2;
    let go = |around: Option<u64>| {
        clone!([canvas, run_store], move || canvas.change(|board| board.load_around(&run_store, around)))
    };
    html! {
        <div class="group diagram-stretch">
            <span>{ say!("diagram-stretch", first, last, known, most = EVENTS_MAX).into_html() }</span>
            if first > 0 { { button("diagram-earlier", say!("diagram-earlier"), "small", go(Some(first.saturating_sub(half / 2)))) } }
            if last + 1 < known { { button("diagram-later", say!("diagram-later"), "small", go(Some(last + half / 2))) } }
            if around.is_some() { { button("diagram-moment", say!("diagram-now"), "small", go(None)) } }
        </div>
    }
}

/// Draws the legend of the diagram's symbols.
fn draw_legend() -> Html {
    let points = [
        ("△", "timer"),
        ("●", "message"),
        ("■", "write"),
        ("◆", "action"),
        ("○", "client"),
        ("✓", "commit"),
        ("✕", "lost"),
        ("‖", "held"),
        ("L·4", "role"),
    ];
    let points = points.map(|(sign, what)| (sign, say!("diagram-sign", what)));
    let letter = |kind: MessageLineKind| (kind.letter(), kind.name());
    let kinds = MessageLineKind::ALL.into_iter().filter(|kind| *kind != MessageLineKind::Unknown).map(letter);

    html! {
        <details class="diagram-key">
            <summary>{ say!("diagram-key").into_html() }</summary>
            <dl>
                { for points.into_iter().chain(kinds).map(|(sign, what)| html! {
                    <div key={sign}><dt>{ sign }</dt><dd>{ what.into_html() }</dd></div>
                }) }
            </dl>
            <p>{ say!("diagram-key-about").into_html() }</p>
        </details>
    }
}
