//! Highlights the hovered server everywhere: in the cluster view, the logs and the event list.
//!
//! A server's elements have `data-server`, and the root's `data-pointed` names the hovered server. The style
//! sheet compares the two, so nothing is re-rendered.

use crate::browser::dom;
use crate::browser::event_listeners::listen;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Highlights the entry or link that a hovered word refers to, by the selector in its `data-lights`.
fn highlight_referenced(word: &Element) -> Option<()> {
    let find = |selector: &str| dom::find::<Element>(&dom::root()?, selector);
    if let Some(before) = find("[data-lit]") {
        before.remove_attribute("data-lit").ok()?;
    }
    find(&word.get_attribute("data-lights")?)?.set_attribute("data-lit", "").ok()
}

fn on_pointer_over(event: &PointerEvent) {
    if let Some(word) = event.target_dyn_into::<Element>() {
        highlight_referenced(&word);
    }
    let root = gloo_utils::document_element();
    let server = dom::closest(event, "[data-server]")
        .and_then(|it| it.get_attribute("data-server"))
        .unwrap_or_default();
    if root.get_attribute("data-pointed").unwrap_or_default() != server {
        dom::set_attribute(&root, "data-pointed", &server);
    }
}

/// Tracks the hovered server while mounted. Renders nothing.
#[component]
pub fn HoverHighlight() -> Html {
    use_effect_with((), |()| {
        let listener = listen(&gloo_utils::document(), "pointerover", on_pointer_over);
        move || drop(listener)
    });
    html! {}
}
