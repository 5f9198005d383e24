//! The layout of *Write your own*: stage tabs, task, editor and toolbar on one side, test result and hints on
//! the other.

use super::assignment::{draw_asked_stages, draw_hand_in, use_assigned_stages};
use super::code_run_controller::{self, ServerEditorController};
use super::editor::use_editor;
use super::stage_guide::{draw_guide, draw_inline_code};
use super::store::{LearnerCodeTestOutcome, WriteServerStore, stage_number};
use super::{file_menu, test_result};
use crate::i18n::say;
use crate::ui::browser::scrolling::scroll_into_view;
use crate::ui::jobs::{editor_bindings, sandbox};
use crate::ui::state::hooks::{use_page, use_run_store, use_signal};
use crate::ui::state::page_handle::PerScreenStore;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::widgets::html_builders::wrap_in_element;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::menu::Menu;
use crate::ui::widgets::notices::Notices;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::CourseStage;
use web_sys::Element;
use yew::prelude::*;

const WATCH_MENU: &str = "watch-menu";
/// How many servers are the learner's in a mixed cluster. Ours are a majority, so it works from the first stage on.
const MIXED_GUESTS: u8 = 2;

fn draw_stage_tabs(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    let tab = |stage: CourseStage| {
        let has_passed = screen.code.read().has_passed(store.language(), stage);
        let name = say!("course-name", stage = stage_number(stage));
        let screen = screen.clone();
        let onclick = move |_: MouseEvent| screen.store.update(|store| store.open_stage(stage));
        html! {
            <button type="button" class={classes!(has_passed.then_some("passed"))} data-stage={stage_number(stage)} aria-current={(stage == store.stage).then_some("step")} {onclick}>
                { say!("write-stage", has_passed, stage = stage_number(stage), name).into_html() }
            </button>
        }
    };
    html! { <nav class="write-stages" aria-label={say!("write-stages").to_string()}>{ for CourseStage::ALL.map(tab) }</nav> }
}

/// Draws the notice above code from a shared link, which does not run until the user asks.
fn link_note(screen: &ServerEditorController) -> Html {
    html! {
        <div class="write-task">
            <p>{ say!("write-linked").into_html() }</p>
            <p class="group">
                { screen.button("code-keep", say!("write-keep"), |screen| file_menu::replace_own_code(screen, screen.language(), &screen.shown_code())) }
                { screen.button("code-own", say!("write-own"), |screen| file_menu::open_own_code(screen, screen.language())) }
            </p>
        </div>
    }
}

fn draw_toolbar(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    let is_running = store.progress.is_some();
    let is_linked = store.linked.is_some();
    let tested = screen.clone();
    let onclick = move |_: MouseEvent| if is_running { tested.cancel() } else { tested.test() };
    let watch = |name, guests: u8| {
        let ours = u32::from(code_run_controller::SERVERS - guests);
        let label = say!("write-watch-with", guests = u32::from(guests), ours);
        screen.button(name, label, move |screen| screen.open_live_cluster(guests))
    };
    html! {
        <div class="write-actions">
            <button type="button" class="button primary" data-do="test" {onclick}>{ say!("write-test", is_running, is_linked).into_html() }</button>
            if !is_linked || store.outcome != LearnerCodeTestOutcome::Untested {
                <button type="button" class="button" popovertarget={WATCH_MENU} data-do="watch">{ say!("write-watch").into_html() }</button>
                <Menu id={WATCH_MENU} label={say!("write-watch").to_string()}>{ watch("watch-alone", code_run_controller::SERVERS) }{ watch("watch-mixed", MIXED_GUESTS) }</Menu>
            }
            { file_menu::menu(screen) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ServerEditorLayoutProps {
    isolation_problem: Option<String>,
}

/// The screen's content, once the editor's scripts have loaded.
#[component]
fn ServerEditorLayout(props: &ServerEditorLayoutProps) -> Html {
    let page = use_page();
    let screen = use_memo((), |()| ServerEditorController::new(page.clone()));
    use_signal(&screen.store.changed);
    use_signal(&screen.code.changed);

    let opened = screen.clone();
    use_effect_with(page.screen.clone(), move |shown| {
        if let ScreenRoute::Write(content) = shown {
            // The storage may have room again.
            opened.code.update(PerScreenStore::refresh);
            opened.store.update(|store| store.follow_address(content, &opened.code.read()));
            opened.watch_loading();
        }
        move || opened.close()
    });

    let prepared = screen.clone();
    use_effect(move || prepared.prepare_spare_sandbox());
    let assigned = use_assigned_stages(&page);
    let editor = use_editor(&screen);
    let store = &*screen.store.read();

    let verdict = use_node_ref();
    let shown = verdict.clone();
    use_effect_with(
        (store.progress.is_some(), store.outcome != LearnerCodeTestOutcome::Untested),
        move |has_news| {
            shown.cast::<Element>().iter().filter(|_| *has_news != (false, false)).for_each(scroll_into_view);
        },
    );

    let task = say!("course-task", stage = stage_number(store.stage), handler = store.first_method_to_edit());
    html! {
        <main class="write" id="main">
            <section class="write-code">
                if store.linked.is_some() {
                    { link_note(&screen) }
                } else {
                    { draw_asked_stages(&assigned) }
                    { draw_stage_tabs(&screen, store) }
                    { wrap_in_element("p", "write-task", draw_inline_code(&task.to_string())) }
                }
                if let Some(why) = props.isolation_problem.clone() {
                    <p class="trouble" role="alert">{ draw_inline_code(&say!("write-no-isolation", why).to_string()) }</p>
                }
                <div class="write-editor" ref={editor} />
                <p id="editor-keys" class="faint">{ say!("write-keys").into_html() }</p>
                if !screen.code.read().is_saved() { <p class="trouble" role="alert">{ say!("write-not-saved").into_html() }</p> }
                { draw_toolbar(&screen, store) }
            </section>
            <section class="write-result" tabindex="0" aria-label={say!("write-result").to_string()} aria-busy={store.progress.is_some().to_string()}>
                <div ref={verdict} class="write-verdict">
                    if let Some(percent) = store.python_loaded.filter(|_| store.language().name == "python") {
                        { test_result::python_loading_bar(percent) }
                    } else if let Some((activity, done)) = store.progress {
                        { test_result::job_progress_bar(activity, done) }
                    }
                    <div role="status">if store.progress.is_none() { { test_result::draw_summary(store) } }</div>
                    if store.progress.is_none() && store.is_outdated(&screen.shown_code()) {
                        <p class="faint">{ say!("write-outdated").into_html() }</p>
                    }
                </div>
                if store.progress.is_none() { { test_result::draw_details(&screen, store) } }
                if store.linked.is_none() && !matches!(store.outcome, LearnerCodeTestOutcome::Passed(..)) { { draw_guide(&screen, store.stage, &assigned) } }
                if store.linked.is_none() { { draw_hand_in(&screen, &assigned) } }
            </section>
            <Notices />
        </main>
    }
}

/// Loads the editor's scripts and checks the sandbox's isolation. Returns a warning if that check fails.
async fn load() -> Result<Option<String>, String> {
    editor_bindings::load().await?;
    Ok(sandbox::find_isolation_problem().await)
}

/// The screen on which a learner writes and tests a Raft server.
#[component]
pub fn WriteYourOwn() -> Html {
    let run_store = use_run_store();
    let loaded = use_state(|| None);
    let setter = loaded.setter();
    use_effect_with(loaded.is_none(), move |is_due| {
        if *is_due {
            // The notices shown so far were about the run on the previous screen.
            run_store.dismiss_shown();
            spawn_local(async move { setter.set(Some(load().await)) });
        }
    });

    let retry = loaded.setter();
    match &*loaded {
        Some(Ok(problem)) => html! { <ServerEditorLayout isolation_problem={problem.clone()} /> },
        Some(Err(why)) => html! {
            <main class="boot" id="main">
                <p role="alert">{ why.clone() }</p>
                <button type="button" class="button" onclick={move |_: MouseEvent| retry.set(None)}>{ say!("write-retry").into_html() }</button>
            </main>
        },
        None => {
            html! { <main class="boot" id="main"><p role="status">{ say!("write-loading").into_html() }</p></main> }
        }
    }
}
