//! Renders a lesson's text, with its references to servers, entries and rules. The text is never treated as
//! HTML.

use super::open::{Open, is_address};
use super::source;
use crate::i18n::say;
use crate::learn::lesson::{Span, Text, Thing};
use crate::ui::browser::fetch;
use crate::ui::panels::figure2;
use crate::ui::state::context::{use_page, use_tank, use_view_of};
use crate::ui::state::page_state::Layout;
use crate::ui::words::term_class;
use yew::prelude::*;

/// Draws a paragraph's spans.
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

/// Draws a step's paragraphs and images. A lesson that has no URL shows alternative texts instead of images.
pub fn paragraphs(open: &Open, step: usize, words: fn(&Text) -> Html) -> Html {
    let paragraph = |(at, text): (usize, &Text)| {
        let picture = open.presentation.steps[step].pictures.iter().find(|picture| picture.paragraph == at);
        match picture.filter(|_| is_address(open.name())) {
            Some(picture) => {
                let folder = open.name().trim_end_matches(|letter| letter != '/');
                html! { <img class="lesson-picture" src={fetch::path(folder) + &picture.address} alt={plain(text)} /> }
            }
            None => html! { <p>{ words(text) }</p> },
        }
    };
    open.lesson.steps[step].prose.iter().enumerate().map(paragraph).collect()
}

/// Returns a paragraph as plain text.
pub fn plain(text: &Text) -> String {
    let words = |span: &Span| match span {
        Span::Plain(words) | Span::Strong(words) | Span::Code(words) | Span::Thing(words, _) => words.clone(),
    };
    text.iter().map(words).collect()
}

/// A link shows its whole address, so that a lesson from anywhere can't disguise one.
fn with_links(words: &str) -> Html {
    let is_address = words.starts_with("https://") || words.starts_with("http://");
    if !is_address || words.contains(char::is_whitespace) {
        // A line does not break within “x = 5”.
        return html! { { words.replace(" = ", "\u{a0}=\u{a0}") } };
    }
    html! { <a class="address" href={words.to_owned()} target="_blank" rel="noopener noreferrer">{ words }</a> }
}

#[derive(Clone, PartialEq, Properties)]
struct PointerProps {
    words: String,
    thing: Thing,
}

/// Text that highlights its target on hover. An entry has its term's colour, and a rule links to Figure 2.
#[component]
fn Pointer(props: &PointerProps) -> Html {
    let (tank, page, thing) = (use_tank(), use_page(), props.thing);
    let term = use_view_of(tank.clone(), thing, |tank, thing| source::term_of(tank, *thing));
    let (server, lights) = match thing {
        Thing::Server(id) => (Some(id), None),
        Thing::Entry(id, index) => (Some(id), Some(format!("[data-log={id}] [data-index='{index}']"))),
        Thing::Link(from, to) => (None, Some(format!("[data-link={}-{}]", from.min(to), from.max(to)))),
        Thing::Rule(_) if page.layout != Layout::Workbench => return html! { { &props.words } },
        Thing::Rule(rule) => {
            let onclick = move |_: MouseEvent| figure2::point_at(&page, rule);
            return html! { <button type="button" class="text-button" {onclick} title={say!("learn-select-rule").to_string()}>{ &props.words }</button> };
        }
    };
    html! { <b class={classes!("thing", term.map(term_class))} data-server={server.map(|id| id.to_string())} data-lights={lights}>{ &props.words }</b> }
}
