//! Makes each toolbar (`role="toolbar"`) a single tab stop, with the arrow keys moving inside it. This keeps
//! the page's tab order short.

use crate::browser::dom;
use crate::browser::event_listeners::listen;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, FocusEvent, HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// Returns the toolbar that contains an element. A menu opened from a toolbar is not part of it.
fn toolbar_of(target: Option<web_sys::EventTarget>) -> Option<Element> {
    let element = target?.dyn_into::<Element>().ok()?;
    element.closest("[role=toolbar], [popover]").ok()?.filter(|row| !row.has_attribute("popover"))
}

fn buttons(row: &Element) -> Vec<HtmlElement> {
    let all = dom::find_all(row, "button").into_iter().map(JsCast::unchecked_into::<HtmlElement>);
    all.filter(|button| button.closest("[popover]").is_ok_and(|menu| menu.is_none())).collect()
}

/// Makes the focused button its toolbar's only tab stop, until the focus leaves the toolbar.
fn on_focus_in(event: &Event) {
    let Some(row) = toolbar_of(event.target()) else { return };
    let target = event.target();
    for button in buttons(&row).iter().filter(|button| Some(button.as_ref()) != target.as_ref()) {
        button.set_tab_index(-1);
    }
}

fn on_focus_out(event: &Event) {
    let Some(row) = toolbar_of(event.target()) else { return };
    let next = event.dyn_ref::<FocusEvent>().and_then(|event| toolbar_of(event.related_target()));
    if next.as_ref() != Some(&row) {
        for button in buttons(&row) {
            // Without `tabindex`, the button is a tab stop again.
            let _ = button.remove_attribute("tabindex");
        }
    }
}

fn on_key_down(event: &Event) {
    let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
    let forward = match event.key().as_str() {
        "ArrowRight" | "ArrowDown" => true,
        "ArrowLeft" | "ArrowUp" => false,
        _ => return,
    };

    let Some(row) = toolbar_of(event.target()) else { return };
    let buttons = buttons(&row);
    let target = event.target();
    let Some(at) = buttons.iter().position(|button| Some(button.as_ref()) == target.as_ref()) else { return };
    event.prevent_default();
    event.stop_propagation();

    let count = buttons.len();
    for step in 1..count {
        let next = &buttons[if forward { at + step } else { at + count - step } % count];
        // A hidden button refuses the focus, so try the next one.
        let _ = next.focus();
        if next.matches(":focus").unwrap_or(false) {
            next.set_tab_index(0);
            return;
        }
    }
}

/// Manages the focus in all toolbars while mounted. Renders nothing.
#[component]
pub fn ToolbarFocus() -> Html {
    use_effect_with((), |()| {
        let document = gloo_utils::document();
        let listeners = [
            listen(&document, "focusin", on_focus_in),
            listen(&document, "focusout", on_focus_out),
            listen(&document, "keydown", on_key_down),
        ];
        move || drop(listeners)
    });
    html! {}
}
