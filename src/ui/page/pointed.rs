//! The server that you point at lights up wherever it is drawn: on the stage, in the logs, in the story.
//!
//! Whatever belongs to a server has `data-server`. The page notes in `data-pointed` which one is pointed at, and the style sheet
//! compares the two, so nothing is rendered anew.

use crate::ui::browser::dom;
use crate::ui::browser::events::listen;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Marks the element that a word names by a selector in `data-lights`: an entry or a link.
fn light(word: &Element) -> Option<()> {
    let find = |selector: &str| dom::find::<Element>(&dom::root()?, selector);
    if let Some(before) = find("[data-lit]") {
        before.remove_attribute("data-lit").ok()?;
    }
    find(&word.get_attribute("data-lights")?)?.set_attribute("data-lit", "").ok()
}

fn note(event: &PointerEvent) {
    if let Some(word) = event.target_dyn_into::<Element>() {
        light(&word);
    }
    let root = gloo_utils::document_element();
    let server = dom::closest(event, "[data-server]")
        .and_then(|it| it.get_attribute("data-server"))
        .unwrap_or_default();
    if root.get_attribute("data-pointed").unwrap_or_default() != server {
        dom::set_attribute(&root, "data-pointed", &server);
    }
}

/// Notes which server is pointed at, as long as it lives.
#[component]
pub fn Pointed() -> Html {
    use_effect_with((), |()| {
        let listener = listen(&gloo_utils::document(), "pointerover", note);
        move || drop(listener)
    });
    html! {}
}
