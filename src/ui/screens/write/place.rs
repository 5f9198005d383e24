//! The layout of *Write your own*: stage tabs, task, editor and toolbar on one side, test result and hints on
//! the other.

use super::editor::use_editor;
use super::guide::{guide, prose};
use super::run::{self, WriteScreen};
use super::store::{TestOutcome, WriteStore, number};
use super::{file, result};
use crate::i18n::say;
use crate::ui::browser::sight::into_sight;
use crate::ui::pieces::markup::around;
use crate::ui::pieces::menu::Menu;
use crate::ui::pieces::notices::Notices;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_signal, use_tank};
use crate::ui::state::page::ScreenStore;
use crate::ui::state::setup::screen::Screen;
use crate::ui::work::{sandbox, scripts};
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::Stage;
use web_sys::Element;
use yew::prelude::*;

const WATCH_MENU: &str = "watch-menu";
/// How many servers are the learner's in a mixed cluster. Ours are a majority, so it works from the first stage on.
const MIXED: u8 = 2;

fn stages(screen: &WriteScreen, store: &WriteStore) -> Html {
    let tab = |stage: Stage| {
        let has_passed = screen.code.read().has_passed(store.language(), stage);
        let name = say!("course-name", stage = number(stage));
        let screen = screen.clone();
        let onclick = move |_: MouseEvent| screen.store.update(|store| store.open_stage(stage));
        html! {
            <button type="button" class={classes!(has_passed.then_some("passed"))} data-stage={number(stage)} aria-current={(stage == store.stage).then_some("step")} {onclick}>
                { say!("write-stage", has_passed, stage = number(stage), name).into_html() }
            </button>
        }
    };
    html! { <nav class="write-stages" aria-label={say!("write-stages").to_string()}>{ for Stage::ALL.map(tab) }</nav> }
}

/// Draws the notice above code from a shared link, which does not run until the user asks.
fn link_note(screen: &WriteScreen) -> Html {
    html! {
        <div class="write-task">
            <p>{ say!("write-linked").into_html() }</p>
            <p class="group">
                { screen.button("code-keep", say!("write-keep"), |screen| file::adopt(screen, screen.language(), &screen.shown_code())) }
                { screen.button("code-own", say!("write-own"), |screen| file::open_own(screen, screen.language())) }
            </p>
        </div>
    }
}

fn actions(screen: &WriteScreen, store: &WriteStore) -> Html {
    let is_running = store.progress.is_some();
    let is_linked = store.linked.is_some();
    let tested = screen.clone();
    let onclick = move |_: MouseEvent| if is_running { tested.cancel() } else { tested.test() };
    let watch = |name, guests: u8| {
        let ours = u32::from(run::SERVERS - guests);
        let label = say!("write-watch-with", guests = u32::from(guests), ours);
        screen.button(name, label, move |screen| screen.watch(guests))
    };
    html! {
        <div class="write-actions">
            <button type="button" class="button primary" data-do="test" {onclick}>{ say!("write-test", is_running, is_linked).into_html() }</button>
            if !is_linked || store.outcome != TestOutcome::Untested {
                <button type="button" class="button" popovertarget={WATCH_MENU} data-do="watch">{ say!("write-watch").into_html() }</button>
                <Menu id={WATCH_MENU} label={say!("write-watch").to_string()}>{ watch("watch-alone", run::SERVERS) }{ watch("watch-mixed", MIXED) }</Menu>
            }
            { file::menu(screen) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct LoadedProps {
    isolation_problem: Option<String>,
}

/// The screen's content, once the editor's scripts have loaded.
#[component]
fn Loaded(props: &LoadedProps) -> Html {
    let page = use_page();
    let screen = use_memo((), |()| WriteScreen::new(page.clone()));
    use_signal(&screen.store.changed);
    use_signal(&screen.code.changed);

    let opened = screen.clone();
    use_effect_with(page.screen.clone(), move |shown| {
        if let Screen::Write(link) = shown {
            opened.store.update(|store| store.follow_link(link.as_ref()));
            // The storage may have room again.
            opened.code.update(ScreenStore::refresh);
            opened.watch_loading();
        }
        move || opened.close()
    });

    let prepared = screen.clone();
    use_effect(move || prepared.prepare());
    let editor = use_editor(&screen);
    let store = &*screen.store.read();

    let verdict = use_node_ref();
    let shown = verdict.clone();
    use_effect_with((store.progress.is_some(), store.outcome != TestOutcome::Untested), move |has_news| {
        shown.cast::<Element>().iter().filter(|_| *has_news != (false, false)).for_each(into_sight);
    });

    let task = say!("course-task", stage = number(store.stage), handler = store.handler());
    html! {
        <main class="write" id="main">
            <section class="write-code">
                if store.linked.is_some() {
                    { link_note(&screen) }
                } else {
                    { stages(&screen, store) }
                    { around("p", "write-task", prose(&task.to_string())) }
                }
                if let Some(why) = props.isolation_problem.clone() {
                    <p class="trouble" role="alert">{ prose(&say!("write-no-isolation", why).to_string()) }</p>
                }
                <div class="write-editor" ref={editor} />
                <p id="editor-keys" class="faint">{ say!("write-keys").into_html() }</p>
                if !screen.code.read().is_saved() { <p class="trouble" role="alert">{ say!("write-not-saved").into_html() }</p> }
                { actions(&screen, store) }
            </section>
            <section class="write-result" tabindex="0" aria-label={say!("write-result").to_string()} aria-busy={store.progress.is_some().to_string()}>
                <div ref={verdict} class="write-verdict">
                    if let Some(percent) = store.python_loaded.filter(|_| store.language().name == "python") {
                        { result::loading(percent) }
                    } else if let Some((activity, done)) = store.progress {
                        { result::progress(activity, done) }
                    }
                    <div role="status">if store.progress.is_none() { { result::sentence(store) } }</div>
                </div>
                if store.progress.is_none() { { result::details(&screen, store) } }
                if store.linked.is_none() && !matches!(store.outcome, TestOutcome::Passed(..)) { { guide(&screen, store.stage) } }
            </section>
            <Notices />
        </main>
    }
}

/// Loads the editor's scripts and checks the sandbox's isolation. Returns a warning if that check fails.
async fn load() -> Result<Option<String>, String> {
    scripts::load().await?;
    Ok(sandbox::find_isolation_problem().await)
}

/// The screen on which a learner writes and tests a Raft server.
#[component]
pub fn Write() -> Html {
    let tank = use_tank();
    let loaded = use_state(|| None);
    let setter = loaded.setter();
    use_effect_with(loaded.is_none(), move |is_due| {
        if *is_due {
            // The notices shown so far were about the run on the previous screen.
            tank.dismiss_shown();
            spawn_local(async move { setter.set(Some(load().await)) });
        }
    });

    let retry = loaded.setter();
    match &*loaded {
        Some(Ok(problem)) => html! { <Loaded isolation_problem={problem.clone()} /> },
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
