//! The server that you point at lights up wherever it is drawn: on the stage, in the logs, in the story.
//!
//! Whatever belongs to a server has `data-server`. The page notes in `data-pointed` which one is pointed at, and the style sheet
//! compares the two, so nothing is rendered anew.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Marks the element that a word names by a selector in `data-lights`: an entry or a link.
fn light(word: &Element) -> Option<()> {
    let find = |selector: &str| word.owner_document()?.query_selector(selector).ok()?;
    if let Some(before) = find("[data-lit]") {
        before.remove_attribute("data-lit").ok()?;
    }
    find(&word.get_attribute("data-lights")?)?.set_attribute("data-lit", "").ok()
}

fn note(event: &PointerEvent) {
    if let Some(word) = event.target_dyn_into::<Element>() {
        light(&word);
    }
    let root = web_sys::window().and_then(|window| window.document()?.document_element());
    let of = |element: Element| element.closest("[data-server]").ok()??.get_attribute("data-server");
    let server = event.target().and_then(|target| target.dyn_into().ok()).and_then(of).unwrap_or_default();
    if let Some(root) = root
        && root.get_attribute("data-pointed").unwrap_or_default() != server
    {
        // Without the mark nothing lights up, and everything else works.
        let _ = root.set_attribute("data-pointed", &server);
    }
}

/// Notes which server is pointed at, as long as it lives. A pointer moves before the learner's part is there, so this comes
/// with it.
#[component]
pub fn Pointed() -> Html {
    use_effect_with((), |()| {
        let document = web_sys::window().and_then(|window| window.document());
        let closure = Closure::<dyn Fn(PointerEvent)>::new(|event: PointerEvent| note(&event));
        if let Some(document) = &document {
            let _ =
                document.add_event_listener_with_callback("pointerover", closure.as_ref().unchecked_ref());
        }
        move || {
            if let Some(document) = document {
                let _ = document
                    .remove_event_listener_with_callback("pointerover", closure.as_ref().unchecked_ref());
            }
        }
    });
    html! {}
}
