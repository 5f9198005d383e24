//! The top of the page: its name, the status, and what concerns the whole run.

use crate::i18n::say;
use crate::ui::acts::{self, DoButton, FILES_ID, On, Place};
use crate::ui::browser::files;
use crate::ui::browser::late::Late;
use crate::ui::page::status::Status;
use crate::ui::panels::broken::EarlierRun;
use crate::ui::panels::foreign;
use crate::ui::pieces::context::use_tank;
use crate::ui::pieces::menu::Menu;
use crate::ui::pieces::page_state::use_page;
use crate::ui::pieces::said::IntoHtml;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

fn buttons(place: Place) -> Html {
    html! { { for acts::at(place).map(|act| html! { <DoButton key={act.name} {act} on={On::All} /> }) } }
}

/// The name of the menu, by which the browser opens it.
const FILE_MENU: &str = "file-menu";

/// What concerns files, behind one button.
fn file_menu() -> Html {
    html! {
        <>
        <button type="button" class="button" popovertarget={FILE_MENU} data-do="files" title={say!("page-files-hint").to_string()}>{ say!("page-files").into_html() }</button>
        <Menu id={FILE_MENU} label={say!("page-files").to_string()}><Late>{ buttons(Place::File) }<EarlierRun /></Late></Menu>
        </>
    }
}

/// What one can skip to, as the catalogue calls it, and what gets the focus: for keys, both are far from the top.
const SKIPS: [(&str, &str); 2] = [
    ("explanations", ":is(.rail > .lesson, .rail > .details, .rail .tab-panel)"),
    ("controls", "[data-do=play]"),
];

fn skip_to(selector: &str) {
    let found = web_sys::window().and_then(|window| window.document()?.query_selector(selector).ok()?);
    if let Some(found) = found.and_then(|found| found.dyn_into::<HtmlElement>().ok()) {
        // What can't have the focus leaves it here.
        let _ = found.focus();
    }
}

fn tagline() -> Html {
    html! { <p class="tagline" data-short={say!("page-tagline-short").to_string()}>{ say!("page-tagline").into_html() }</p> }
}

/// The top of the page as index.html has it, without status and buttons.
pub fn bare_header() -> Html {
    html! { <header class="top boot-top"><h1 class="brand">{ "Wavetank" }</h1>{ tagline() }</header> }
}

/// The top of the page.
#[component]
pub fn Header() -> Html {
    let tank = use_tank();
    let page = use_page();
    let painted = tank.clone();
    use_effect_with(page.theme, move |theme| {
        theme.apply();
        // What is painted on a canvas does not follow by itself.
        painted.touch();
    });
    let onchange = {
        let (tank, page) = (tank.clone(), page.dispatcher());
        move |event: Event| {
            let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            let Some(input) = input else { return };
            if let Some(files) = input.files() {
                foreign::take_files(&tank, &page, files::list(&files));
            }
            input.set_value("");
        }
    };
    html! {
        <header class="top">
            { for SKIPS.into_iter().map(|(to, selector)| html! {
                <button key={to} type="button" class="button skip" onclick={move |_: MouseEvent| skip_to(selector)}>{ say!("page-skip", to).into_html() }</button>
            }) }
            <h1 class="brand">
                <svg viewBox="0 0 32 32" width="26" height="26" aria-hidden="true">
                    <path class="wave" d="M2 12c4.7-6 9.3-6 14 0s9.300 6 14 0" />
                    <path class="wave faint" d="M2 21c4.7-6 9.3-6 14 0s9.300 6 14 0" />
                </svg>
                { "Wavetank" }
            </h1>
            { tagline() }
            <Status />
            <nav class="group" aria-label={say!("page-header").to_string()}>
                <div class="row" role="toolbar">
                    { file_menu() }
                    { buttons(Place::Header) }
                </div>
                <input id={FILES_ID} type="file" class="unseen" multiple=true tabindex="-1" aria-hidden="true" {onchange} />
            </nav>
        </header>
    }
}
