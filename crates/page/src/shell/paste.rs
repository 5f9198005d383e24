//! Opens the links, states, scripts and logs that are pasted onto the page.

use super::file_opening::open_files;
use super::file_routing::{is_importable, is_server_log};
use crate::browser::event_listeners::listen;
use crate::browser::{dom, files};
use crate::commands;
use crate::panels::state_shorthand_editor::{is_state, paste_state};
use crate::runs::{address_bar, saved_runs};
use crate::screens;
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageDisplayMode;
use crate::state::run_store::NoticeKind;
use crate::state::setup::screen_route::ScreenRoute;
use wavetank_base::i18n::say;
use wavetank_scripts::what_if::editing;
use wavetank_timeline::link::is_link;
use web_sys::ClipboardEvent;
use yew::prelude::*;

#[hook]
pub fn use_paste(page: &PageHandle) {
    let page = page.clone();
    use_effect_with((), |()| {
        let listener = listen(&gloo_utils::document(), "paste", move |event| paste(&page.latest(), event));
        move || drop(listener)
    });
}

fn paste(page: &PageHandle, event: &ClipboardEvent) {
    let text = event.clipboard_data().and_then(|data| data.get_data("text/plain").ok()).unwrap_or_default();
    let is_script = || editing::is_script(&text) && (editing::has_verbs(&text) || !is_state(&text));
    let explores = page.screen.is_explore() && page.layout == PageDisplayMode::Workbench;

    let is_in_field = dom::closest(event, "input, textarea, [contenteditable]").is_some();

    if page.screen == ScreenRoute::Import && !is_in_field {
        match is_importable(&text) {
            true => open_log(page, &text),
            false => screens::import::report(page, say!("foreign-page-not-a-log").into()),
        }
    } else if is_in_field || dom::closest(event, "select, dialog").is_some() {
        // A field for one command would join the lines into one value.
        let takes_command = explores && dom::closest(event, ".ask, .console").is_some();
        if takes_command && text.trim().contains('\n') && is_script() {
            event.prevent_default();
            commands::open_script(page, &text, None);
        }
    } else if is_link(&text) {
        let run_store = page.enter_explore();
        if address_bar::open_link(&run_store, &text) {
            saved_runs::put_setup_in_address(&run_store);
        }
    } else if explores && is_server_log(&text) {
        open_log(page, &text);
    } else if explores && is_script() {
        commands::open_script(page, &text, None);
    } else if !paste_state(page, &text) && explores && editing::is_prose(&text) {
        page.run_store().notify(NoticeKind::Note, say!("paste-prose"));
    }
}

fn open_log(page: &PageHandle, text: &str) {
    // A selection usually stops before the line break, without which its last line would count as cut off.
    let text = format!("{}\n", text.trim_end());
    let file = files::create_text_file(&say!("foreign-page-pasted").to_string(), &text);
    open_files(page, Vec::from_iter(file));
}
