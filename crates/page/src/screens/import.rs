//! The Import screen: the logs of a real cluster, and histories of client operations, in a dialog above Explore.
//!
//! The files are read in the worker, which sends views of a bounded size. The screen reuses the views of servers
//! and logs, with gaps. It draws its own term history and diagram, because these files may have no times, no roles and
//! more than nine servers.

mod goal_search_form;
pub mod imported_cluster_view;
pub mod key_events;
mod linearizability_check;
pub mod log_grid;
pub mod log_viewer;
pub mod server_inspector;
pub mod shared_panel_props;
pub mod space_time_diagram;
mod store;
pub mod term_history;

pub use store::ImportTask;

use crate::browser::hooks::clone;
use crate::commands;
use crate::jobs::job_update::JobUpdate;
use crate::jobs::worker::WorkerHandle;
use crate::state::hooks::{use_page, use_store};
use crate::state::page_handle::PageHandle;
use crate::state::run_store::NoticeKind;
use crate::state::setup::screen_route::ScreenRoute;
use crate::state::store::StoreRef;
use crate::widgets::dialog::Dialog;
use crate::widgets::file_picker::file_pickers;
use crate::widgets::html_builders::{element, join, wrap_in_element};
use crate::widgets::manual_links::with_manual_links;
use crate::widgets::retry::draw_retry;
use linearizability_check::LinearizabilityCheckPanel;
use log_viewer::ClusterLogViewer;
use std::rc::Rc;
use store::ImportScreenStore;
use wavetank_base::i18n::say;
use web_sys::File;
use yew::prelude::*;

/// Opens the screen. `messages` are about the other files that were opened with those of the tasks.
pub fn open(page: &PageHandle, tasks: Vec<ImportTask<File>>, messages: Vec<(NoticeKind, String)>) {
    page.store::<ImportScreenStore<File>>().update(|store| store.open(tasks, messages));
    page.show(ScreenRoute::Import);
}

/// Shows an error above whatever is open.
pub fn report(page: &PageHandle, error: String) {
    page.store::<ImportScreenStore<File>>().update(|store| store.messages = vec![(NoticeKind::Error, error)]);
}

/// Runs the store's tasks while the screen is open, and empties the store afterwards.
#[hook]
fn use_import(page: &PageHandle) -> StoreRef<ImportScreenStore<File>> {
    let store = use_store(page.store::<ImportScreenStore<File>>());
    let revision = store.read().revision;
    let running = store.read().running();
    let receiver = Rc::clone(&store);
    let page = page.clone();
    use_effect_with((revision, running), move |_| {
        let worker = start_worker(receiver);
        move || {
            drop(worker);
            if page.latest().screen != ScreenRoute::Import {
                page.store::<ImportScreenStore<File>>().update(|store| store.open(Vec::new(), Vec::new()));
            }
        }
    });
    store
}

/// Starts the first task that has no result.
fn start_worker(store: StoreRef<ImportScreenStore<File>>) -> Option<WorkerHandle> {
    let index = store.read().running()?;
    let revision = store.read().revision;
    let job = store.read().tasks[index].job.clone();
    let files = store.read().tasks[index].files.clone();
    let report = move |update| store.update(|store| store.receive(revision, index, update));
    WorkerHandle::start(&job, &files, Box::new(report))
}

#[component]
pub fn ImportDialog() -> Html {
    let page = use_page();
    let store = use_import(&page);
    let on_close = Callback::from(move |()| page.show(ScreenRoute::Explore));

    let state = store.read();
    let mut parts = Vec::new();
    for (index, task) in state.tasks.iter().enumerate() {
        let retry = Callback::from(clone!([store], move |()| store.update(|store| store.retry(index))));
        let store = Rc::clone(&store);
        let restart = Callback::from(move |parameter| store.update(|store| store.restart(index, parameter)));
        parts.push(if task.is_history() {
            draw_history(task, state.tasks.len() == 1, restart, on_close.clone())
        } else {
            draw_logs(task, &restart, retry)
        });
    }
    if parts.is_empty() {
        parts.push(element("p", &say!("foreign-page-choose").to_string()));
        parts.push(wrap_in_element("p", "group", file_pickers("import")));
    }

    let histories = state.tasks.iter().filter(|task| task.is_history()).count();
    let title = match histories {
        0 => say!("foreign-page-title"),
        count if count == state.tasks.len() => say!("history-title", count),
        _ => say!("foreign-page-title-mixed"),
    };
    html! { <Dialog title={title.to_string()} help={commands::draw_named("keys")} {on_close}>{ draw_messages(&state) }{ join(parts) }</Dialog> }
}

/// Says what became of the files that are not on this screen.
fn draw_messages(store: &ImportScreenStore<File>) -> Html {
    let mut lines = Vec::new();
    let unread = store.tasks.iter().flat_map(|task| &task.unread);
    lines.extend(unread.map(|text| html! { <p class="trouble">{ with_manual_links(text) }</p> }));
    if !lines.is_empty() {
        lines.push(html! { <p class="trouble">{ say!("foreign-page-incomplete").to_string() }</p> });
    }
    for (kind, text) in store.messages.iter().rev() {
        lines.push(
            html! { <p class={classes!((*kind == NoticeKind::Error).then_some("trouble"))}>{ with_manual_links(text) }</p> },
        );
    }

    html! {
        if !lines.is_empty() {
            <div class="import-messages" role="group" tabindex="0" aria-label={say!("foreign-page-other-files").to_string()}>{ join(lines) }</div>
        }
    }
}

/// Draws the check of a history. Beside other tasks it is folded to its name and verdict, so that all are in view.
fn draw_history(
    task: &ImportTask<File>,
    is_alone: bool,
    restart: Callback<Option<String>>,
    close: Callback<()>,
) -> Html {
    let name = task.files.first().map(File::name).unwrap_or_default();
    let panel = html! {
        <LinearizabilityCheckPanel key={name.clone()} name={name.clone()} job_update={task.job_update.clone()} {restart} {close} />
    };
    if is_alone {
        return html! { <><p class="faint judged-name">{ name }</p><div>{ panel }</div></> };
    }

    let verdict = match &task.job_update {
        Some(JobUpdate::Judged(report)) => report.title.clone(),
        Some(JobUpdate::Failed(_) | JobUpdate::WorkerFailed(_)) => say!("history-not-checked").into(),
        _ => say!("history-reading").into(),
    };
    html! {
        <details class="judged-file">
            <summary><span class="faint judged-name">{ name }</span>{ " " }<b aria-live="polite">{ verdict }</b></summary>
            <div>{ panel }</div>
        </details>
    }
}

fn draw_logs(task: &ImportTask<File>, restart: &Callback<Option<String>>, retry: Callback<()>) -> Html {
    let status = task.job_update.as_ref().map(|update| draw_status(update, retry));
    match &task.views {
        Some(views) => {
            html! { <ClusterLogViewer views={Rc::clone(views)} seek={restart.reform(Some)} {status} /> }
        }
        None => status.unwrap_or_default(),
    }
}

pub fn draw_status(update: &JobUpdate, retry: Callback<()>) -> Html {
    match update {
        JobUpdate::Reading { percent } => html! {
            <p class="foreign-reading" role="status">
                { say!("foreign-page-reading") }
                <progress max="100" value={percent.to_string()}></progress>
            </p>
        },
        JobUpdate::Failed(why) => {
            html! { <p class="trouble foreign-failure" role="status">{ with_manual_links(why) }</p> }
        }
        JobUpdate::WorkerFailed(why) => draw_retry(why, retry),
        _ => Html::default(),
    }
}
