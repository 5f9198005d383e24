//! The help for a stage of the course: its rules from Figure 2, its lesson, hints, and our solution.

use super::assignment::AssignedStages;
use super::code_run_controller::ServerEditorController;
use super::file_menu::show_replaced;
use super::store::stage_number;
use crate::jobs::editor_bindings;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::NoticeKind;
use crate::widgets::html_builders::{element, join, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::{link_in_new_tab, with_manual_links};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_guest::{CourseStage, FieldNaming};
use yew::prelude::*;

/// The lesson that teaches each stage.
const LESSONS: [&str; 7] =
    ["elections", "split-votes", "faults", "log-matching", "replication", "persistence", "figure-8"];

/// The modules with which a program brings its own network or threads.
const NETWORK_MODULES: [&str; 12] = [
    "socket",
    "socketserver",
    "threading",
    "asyncio",
    "flask",
    "zmq",
    "grpc",
    "xmlrpc",
    "net",
    "dgram",
    "http",
    "express",
];

/// Whether the code imports one of those modules.
pub fn has_own_network(code: &str) -> bool {
    let mut imports = code.lines().filter(|line| line.contains("import ") || line.contains("require("));
    imports
        .any(|line| line.split(|it: char| !it.is_alphanumeric()).any(|word| NETWORK_MODULES.contains(&word)))
}

pub fn uses_kit(code: &str) -> bool {
    code.contains("wavetank")
}

/// Says how a program with its own network becomes a server that Wavetank can test.
pub fn draw_way_in() -> Html {
    let link = link_in_new_tab(
        "manual/write-your-own.html#from-sockets-to-handlers",
        &say!("write-way-in-link").to_string(),
    );
    html! { <p class="write-task write-way-in">{ say!("write-way-in").into_html() }{ " " }{ link }</p> }
}

pub fn open_stage_lesson(page: &PageHandle, stage: CourseStage) {
    page.open_lesson(LESSONS[stage as usize - 1], 0);
}

/// Draws a text, with the parts between backticks as code.
pub fn draw_inline_code(text: &str) -> Html {
    let part =
        |(at, part): (usize, &str)| if at % 2 == 1 { element("code", part) } else { with_manual_links(part) };
    join(text.split('`').enumerate().map(part).collect())
}

/// Draws the `|`-separated items of a message, with field names spelled as in the learner's programming
/// language.
fn draw_list_items(screen: &ServerEditorController, list: LocalizedText) -> Vec<Html> {
    list.format_with(&FieldNaming::of(screen.language().name)).split(" | ").map(draw_inline_code).collect()
}

fn insert_stage_solution(screen: &ServerEditorController) {
    let language = screen.language();
    let stage = screen.store.read().stage;
    let Ok(code) = editor_bindings::take_part(language.name, &screen.shown_code(), stage as u8) else {
        return screen.page.run_store().notify(NoticeKind::Error, say!("write-no-class"));
    };
    screen.code.update(|store| store.replace(language, &code));
    show_replaced(screen, language);
}

/// Draws the hints as nested collapsible sections. The first also has the button that inserts our solution.
fn hints(screen: &ServerEditorController, stage: CourseStage, can_skip: bool) -> Html {
    let hints = draw_list_items(screen, say!("course-hints", stage = stage_number(stage)));
    hints.into_iter().enumerate().rev().fold(Html::default(), |further, (at, hint)| {
        html! {
            <details>
                <summary>{ say!("write-hint", is_first = at == 0, can_skip).into_html() }</summary>
                <p>{ hint }</p>
                { further }
                if at == 0 && can_skip {
                    <p class="faint">{ say!("write-skip-cost").into_html() }</p>
                    <p>{ screen.button("take-part", say!("write-take-part"), insert_stage_solution) }</p>
                }
            </details>
        }
    })
}

/// Draws the rules, the lesson link and the hints for a stage of the course.
pub fn draw_guide(screen: &ServerEditorController, stage: CourseStage, assigned: &AssignedStages) -> Html {
    let page = screen.page.clone();
    let onclick = move |_: MouseEvent| open_stage_lesson(&page, stage);
    let rules = draw_list_items(screen, say!("course-figure", stage = stage_number(stage)));
    html! {
        <section class="write-guide" key={stage_number(stage)}>
            <h2>{ say!("write-rules", is_last = stage == CourseStage::Storm).into_html() }</h2>
            { wrap_in_element("ul", "", join(rules.into_iter().map(|rule| wrap_in_element("li", "", rule)).collect())) }
            <p><button type="button" class="text-button" data-do="stage-lesson" {onclick}>{ say!("write-lesson").into_html() }</button></p>
            { hints(screen, stage, assigned.can_skip(stage)) }
        </section>
    }
}
