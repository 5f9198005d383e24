//! The layout of *Write your own*: stage tabs, task, editor and toolbar on one side, verdict, run and hints on
//! the other. On a narrow screen, the sides are tabs.

use super::assignment::{draw_asked_stages, draw_hand_in, use_assigned_stages};
use super::code_run_controller::{self, ServerEditorController};
use super::editor::use_editor;
use super::run_panel::{RunPanel, describe_marks, draw_line_fact};
use super::shown_run::{LiveScene, ShownRun};
use super::stage_guide::{draw_guide, draw_inline_code, draw_way_in, has_own_network, uses_kit};
use super::store::{LearnerCodeTestOutcome, WriteServerStore, stage_number};
use super::{file_menu, source, test_result};
use crate::browser::hooks::clone;
use crate::browser::host::spawn_local;
use crate::jobs::{editor_bindings, sandbox};
use crate::runs::new_run;
use crate::state::hooks::{use_page, use_run_store, use_signal, use_view_of};
use crate::state::learner_code::StageStatus;
use crate::state::page_handle::PerScreenStore;
use crate::state::setup::screen_route::ScreenRoute;
use crate::widgets::html_builders::{join, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::menu::Menu;
use crate::widgets::notices::Notices;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_guest::CourseStage;
use web_sys::Element;
use yew::prelude::*;

const STAGE_MENU: &str = "stage-menu";
const WATCH_MENU: &str = "watch-menu";
/// How many servers are the learner's in a mixed cluster. Ours are a majority, so it works from the first stage on.
const MIXED_GUESTS: u8 = 2;

/// Draws the stages as tabs. Beside a run they are a menu, since the player needs its share of the controls.
fn draw_stages(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    let status = |stage| match screen.code.read().status(store.language(), stage) {
        StageStatus::NotPassed => ("none", ""),
        StageStatus::Outdated => ("outdated", "passed is-outdated"),
        StageStatus::Passed => ("passed", "passed"),
    };
    let label = |stage| {
        let name = say!("course-name", stage = stage_number(stage));
        say!("write-stage", status = status(stage).0, stage = stage_number(stage), name)
    };
    let tab = |stage: CourseStage| {
        let is_outdated = screen.code.read().status(store.language(), stage) == StageStatus::Outdated;
        let hint = is_outdated.then(|| say!("write-stage-outdated").to_string());
        let screen = screen.clone();
        let onclick = move |_: MouseEvent| screen.store.update(|store| store.open_stage(stage));
        html! {
            <button type="button" class={status(stage).1} title={hint} data-stage={stage_number(stage)} aria-current={(stage == store.stage).then_some("step")} {onclick}>
                { label(stage).into_html() }
            </button>
        }
    };
    let tabs = join(CourseStage::ALL.map(tab).into());
    let title = say!("write-stages").to_string();
    html! {
        <nav class="write-stages" aria-label={title.clone()}>
            if store.has_run() {
                <button type="button" class={classes!("is-open", status(store.stage).1)} data-do="stages" popovertarget={STAGE_MENU}>{ format!("{} ▾", label(store.stage)) }</button>
                <Menu id={STAGE_MENU} label={title}>{ tabs }</Menu>
            } else {
                { tabs }
            }
        </nav>
    }
}

/// Draws the two tabs of a narrow screen.
fn draw_sides(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    let tab = |name: &'static str, is_result: bool| {
        let open = Rc::clone(&screen.store);
        let onclick = move |_: MouseEvent| open.update(|store| store.is_result_tab_open = is_result);
        let is_open = (store.is_result_tab_open == is_result).to_string();
        html! { <button type="button" data-do={name} aria-pressed={is_open} {onclick}>{ say!("write-side", is_result).into_html() }</button> }
    };
    html! { <div class="write-sides">{ tab("code-side", false) }{ tab("run-side", true) }</div> }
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
        screen.button(name, label, move |screen| screen.watch(LiveScene::Cluster(guests)))
    };
    let stage = store.stage;
    let scene =
        screen.button("watch-scene", say!("write-watch-scene", stage = stage_number(stage)), move |screen| {
            screen.watch(LiveScene::Stage(stage, new_run::fresh_seed().0))
        });
    html! {
        <div class="write-actions">
            <button type="button" class="button primary" data-do="test" {onclick}>{ say!("write-test", is_running, is_linked).into_html() }</button>
            if !is_linked || store.has_run() || store.outcome != LearnerCodeTestOutcome::Untested {
                <button type="button" class="button" popovertarget={WATCH_MENU} data-do="watch">{ say!("write-watch").into_html() }</button>
                <Menu id={WATCH_MENU} label={say!("write-watch").to_string()}>{ scene }{ watch("watch-alone", code_run_controller::SERVERS) }{ watch("watch-mixed", MIXED_GUESTS) }</Menu>
            }
            { file_menu::menu(screen) }
        </div>
    }
}

/// Says that the result or the run is one of other code than the editor's, if that is so.
fn draw_outdated(store: &WriteServerStore, run: Option<&ShownRun>, code: &str) -> Html {
    let is_old_run = run.is_some_and(|run| run.code != code);
    html! {
        if is_old_run || store.is_outdated(code) { <p class="write-outdated">{ say!("write-outdated", is_old_run).into_html() }</p> }
    }
}

#[derive(PartialEq, Properties)]
pub struct ServerEditorLayoutProps {
    pub isolation_problem: Option<String>,
}

/// The screen's content, once the editor's scripts have loaded.
#[component]
pub fn ServerEditorLayout(props: &ServerEditorLayoutProps) -> Html {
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
    let store = &*screen.store.read();
    let code = screen.shown_code();
    let is_idle = store.progress.is_none();

    let run = screen.shown_run();
    use_effect_with((run.is_some(), screen.run_store()), |(is_shown, run_store)| {
        if !is_shown {
            run_store.end_live();
            run_store.pause();
        }
    });
    let step = (*use_view_of(screen.run_store(), run.clone(), source::shown_step)).clone();
    // The lines of other code have other numbers.
    let marked = step.clone().filter(|_| is_idle && run.as_ref().is_some_and(|run| run.code == code));
    let (editor, scroll_to_line) = use_editor(&screen, marked.clone());
    let show_line = Callback::from(clone!([screen], move |line| {
        screen.store.update(|store| store.is_result_tab_open = false);
        scroll_to_line.emit(line);
    }));
    let on_start_over = use_callback((), clone!([screen], move |(), _: &()| screen.start_over()));

    let result = use_node_ref();
    use_effect_with(
        is_idle,
        clone!([result], move |_: &bool| result.cast::<Element>().iter().for_each(|it| it.set_scroll_top(0))),
    );

    let is_live = run.as_ref().is_some_and(|run| run.report().is_none());
    let task = say!("course-task", stage = stage_number(store.stage), handler = store.first_method_to_edit());
    let task = marked.as_ref().map_or(task, |step| describe_marks(step, is_live));
    html! {
        <main class={classes!("write", store.is_result_tab_open.then_some("shows-result"))} id="main">
            { draw_sides(&screen, store) }
            <section class="write-code">
                if store.linked.is_some() {
                    { link_note(&screen) }
                } else {
                    { draw_asked_stages(&assigned) }
                    { draw_stages(&screen, store) }
                }
                if has_own_network(&code) && !uses_kit(&code) {
                    { draw_way_in() }
                } else if store.linked.is_none() || marked.is_some() {
                    { wrap_in_element("p", if marked.is_some() { "write-task is-marks" } else { "write-task" }, draw_inline_code(&task.to_string())) }
                }
                if let Some(why) = props.isolation_problem.clone() {
                    <p class="trouble" role="alert">{ draw_inline_code(&say!("write-no-isolation", why).to_string()) }</p>
                }
                <div class="write-editor" ref={editor} />
                <p id="editor-keys" class="faint">{ say!("write-keys").into_html() }</p>
                if !screen.code.read().is_saved() { <p class="trouble" role="alert">{ say!("write-not-saved").into_html() }</p> }
                { draw_toolbar(&screen, store) }
            </section>
            <section ref={result} class="write-result" tabindex="0" aria-label={say!("write-result").to_string()} aria-busy={(!is_idle).to_string()}>
                <div class="write-view">
                    <div class="write-head">
                        <div class="write-verdict">
                            if let Some(percent) = store.python_loaded.filter(|_| store.language().name == "python") {
                                { test_result::python_loading_bar(percent) }
                            } else if let Some((activity, done)) = store.progress {
                                { test_result::job_progress_bar(activity, done) }
                            }
                            <div role="status">if is_idle { { test_result::draw_summary(store) } }</div>
                        </div>
                        if is_idle { { test_result::draw_lead(&screen, store) } }
                    </div>
                    <div>
                        if is_idle { { draw_outdated(store, run.as_deref(), &code) } }
                        if is_idle && !is_live && run.as_ref().is_some_and(|run| run.code == code) { { draw_line_fact(marked.as_deref(), show_line) } }
                    </div>
                    if let Some(run) = run.clone() { <RunPanel {run} {step} {on_start_over} /> }
                </div>
                <div>
                    if is_idle { { test_result::draw_details(&screen, store) } }
                    if run.is_some() { <p class="write-explore">{ screen.button("show-failure", say!("write-show-run"), ServerEditorController::explore_run) }</p> }
                </div>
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
            run_store.notices().dismiss_shown();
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
