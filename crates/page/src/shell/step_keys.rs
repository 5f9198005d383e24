//! The keys that press the main button and *Back*. They click the buttons themselves, so a key can't do anything else
//! than the screen shows.

use crate::browser::dom;
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageDisplayMode;
use crate::widgets::frame::{BACK_BUTTON, MAIN_BUTTON, PATH_PROGRESS};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};

/// The elements that have their own use for all of these keys.
const BUSY: &str = "input:not(.step-progress *), textarea, select, [contenteditable], .rail, .time-view";

/// The elements that Enter presses when they have the focus.
const PRESSABLE: &str = "button, a, summary, [role=button], [role=tab], .picture";

/// Whether a dialog or menu is open. It then gets all keys, wherever the focus is.
pub fn is_covered() -> bool {
    dom::query("dialog[open], :is(.menu, nav):popover-open").is_some()
}

/// Whether a part of the beginner's path is open. Space has no clock to start there, so it presses the main button.
pub fn is_on_path() -> bool {
    dom::query(&format!(".{PATH_PROGRESS}")).is_some()
}

/// Presses the button for this key, unless the focused element needs the key. `clicked` is the control on which the pointer
/// was last pressed. Returns whether the key was used.
pub fn press_step_button(event: &KeyboardEvent, page: &PageHandle, clicked: Option<&Element>) -> bool {
    // A presenter's remote also reveals answers and turns slides, which `keyboard.rs` handles.
    let has_remote = page.layout != PageDisplayMode::Workbench;
    let (class, users) = match event.key().as_str() {
        "Enter" => (MAIN_BUTTON, PRESSABLE),
        " " if is_on_path() => (MAIN_BUTTON, PRESSABLE),
        _ if has_remote => return false,
        "ArrowRight" => (MAIN_BUTTON, "[role=toolbar], .picture, .prose-table"),
        "ArrowLeft" => (BACK_BUTTON, "[role=toolbar], .picture, .prose-table"),
        "PageDown" => (MAIN_BUTTON, BUSY),
        "PageUp" => (BACK_BUTTON, BUSY),
        _ => return false,
    };
    let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key() || event.shift_key();
    let was_clicked = clicked.is_some() && dom::closest(event, "button, a").as_ref() == clicked;
    let is_needed =
        dom::closest(event, BUSY).is_some() || !was_clicked && dom::closest(event, users).is_some();
    let has_steps = dom::query(&format!(".{MAIN_BUTTON}")).is_some();
    if !has_steps || is_modified || is_needed || event.default_prevented() || is_covered() {
        return false;
    }

    let button = dom::query(&format!(".{class}")).map(JsCast::unchecked_into::<HtmlElement>);
    button.inspect(HtmlElement::click).is_some()
}
