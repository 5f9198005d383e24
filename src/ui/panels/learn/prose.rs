//! The text of a lesson, with the words that point at something. Nothing in it becomes markup.

use super::source;
use crate::i18n::say;
use crate::learn::lesson::{Span, Text, Thing};
use crate::ui::panels::figure2;
use crate::ui::pieces::context::{use_tank, use_view_of};
use crate::ui::pieces::page_state::use_page;
use crate::ui::tank::Selected;
use crate::ui::words::term_class;
use yew::prelude::*;

/// A paragraph.
pub fn words(text: &Text) -> Html {
    let span = |span: &Span| match span {
        Span::Plain(words) => with_links(words),
        Span::Strong(words) => html! { <strong>{ words }</strong> },
        Span::Code(lines) if lines.contains('\n') => html! { <code class="lines">{ lines }</code> },
        Span::Code(words) => html! { <code>{ words }</code> },
        Span::Thing(words, thing) => html! { <Pointer words={words.clone()} thing={*thing} /> },
    };
    html! { <>{ for text.iter().map(span) }</> }
}

/// A link shows its whole address, so that a lesson from anywhere can't disguise one.
fn with_links(words: &str) -> Html {
    let is_address = words.starts_with("https://") || words.starts_with("http://");
    if !is_address || words.contains(char::is_whitespace) {
        return html! { { words } };
    }
    html! { <a class="address" href={words.to_owned()} target="_blank" rel="noopener noreferrer">{ words }</a> }
}

#[derive(Clone, PartialEq, Properties)]
struct PointerProps {
    words: String,
    thing: Thing,
}

/// Words that are underlined in the colour of their thing. Pointing at them lights it up, and a click selects it.
#[component]
fn Pointer(props: &PointerProps) -> Html {
    let (tank, page, thing) = (use_tank(), use_page(), props.thing);
    let term = use_view_of(tank.clone(), thing, |tank, thing| source::term_of(tank, *thing));
    let (server, title) = match thing {
        Thing::Server(id) | Thing::Entry(id, _) => (Some(id.to_string()), say!("learn-select")),
        Thing::Link(..) => (None, say!("learn-select")),
        Thing::Rule(_) => (None, say!("learn-select-rule")),
    };
    let lights = match thing {
        Thing::Entry(id, index) => Some(format!("[data-log={id}] [data-index='{index}']")),
        Thing::Link(from, to) => Some(format!("[data-link={}-{}]", from.min(to), from.max(to))),
        Thing::Server(_) | Thing::Rule(_) => None,
    };
    let onclick = move |_: MouseEvent| match thing {
        Thing::Server(id) => tank.select(Some(Selected::Server(id))),
        Thing::Link(from, to) => tank.select(Some(Selected::Link(from, to))),
        Thing::Entry(id, index) => tank.select(Some(Selected::Entry(id, index))),
        Thing::Rule(rule) => figure2::point_at(&tank, &page, rule),
    };
    html! {
        <button type="button" class={classes!("thing", term.map(term_class))} data-server={server} data-lights={lights} {onclick} title={title.to_string()}>{ &props.words }</button>
    }
}
