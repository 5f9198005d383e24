//! The Import screen: the logs of a real cluster, or a history of client operations, in a dialog above Explore.
//!
//! The files are read in the worker, which sends views of a bounded size.

mod goal_search_form;
mod imported_cluster_view;
mod key_events;
mod linearizability_check;
mod log_grid;
mod log_viewer;
mod server_inspector;
mod shared_panel_props;
mod space_time_diagram;
mod store;
mod term_history;

use crate::i18n::say;
use crate::ui::jobs::job_runner::WorkerJob;
use crate::ui::jobs::job_update::JobUpdate;
use crate::ui::jobs::worker::WorkerHandle;
use crate::ui::state::hooks::{use_page, use_store};
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::state::store::StoreRef;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::file_picker::file_pickers;
use crate::ui::widgets::html_builders::{element, join, wrap_in_element};
use linearizability_check::LinearizabilityCheckPanel;
use log_viewer::ClusterLogViewer;
use std::rc::Rc;
use store::ImportScreenStore;
use web_sys::File;
use yew::prelude::*;

/// Opens the screen with [`WorkerJob::Open`] for logs, or [`WorkerJob::Judge`] for a history.
pub fn open(page: &PageHandle, job: WorkerJob, files: Vec<File>) {
    page.store::<ImportScreenStore<File>>().update(|store| store.open(Some(job), files));
    page.show(ScreenRoute::Import);
}

/// Runs the store's job while the screen is open, and empties the store afterwards.
#[hook]
fn use_import(page: &PageHandle) -> StoreRef<ImportScreenStore<File>> {
    let store = use_store(page.store::<ImportScreenStore<File>>());
    let job_number = store.read().job_number;
    let receiver = Rc::clone(&store);
    let page = page.clone();
    use_effect_with(job_number, move |_| {
        let job = receiver.read().job.clone();
        let files = receiver.read().files.clone();
        let report = move |update| receiver.update(|store| store.receive(job_number, update));
        let worker = job.and_then(|job| WorkerHandle::start(&job, &files, Box::new(report)));
        move || {
            drop(worker);
            if page.latest().screen != ScreenRoute::Import {
                page.store::<ImportScreenStore<File>>().update(|store| store.open(None, Vec::new()));
            }
        }
    });
    store
}

#[component]
pub fn ImportDialog() -> Html {
    let page = use_page();
    let store = use_import(&page);
    let on_close = Callback::from(move |()| page.show(ScreenRoute::Explore));
    let restarted = Rc::clone(&store);
    let restart = Callback::from(move |parameter| restarted.update(|store| store.restart(parameter)));

    let store = store.read();
    let is_history = matches!(store.job, Some(WorkerJob::Judge(..)));
    let status = store.job_update.as_ref().map(draw_status);
    let content = if is_history {
        let name = store.files.first().map(File::name).unwrap_or_default();
        html! { <LinearizabilityCheckPanel key={name.clone()} name={name.clone()} job_update={store.job_update.clone()} {restart} close={on_close.clone()} /> }
    } else if let Some(views) = &store.views {
        html! { <ClusterLogViewer views={Rc::clone(views)} seek={restart.reform(Some)} {status} /> }
    } else {
        status.unwrap_or_else(|| {
            let hint = element("p", &say!("foreign-page-choose").to_string());
            join(vec![hint, wrap_in_element("p", "group", file_pickers("import"))])
        })
    };

    let title = if is_history { say!("history-title") } else { say!("foreign-page-title") };
    html! { <Dialog title={title.to_string()} {on_close}>{ content }</Dialog> }
}

fn draw_status(update: &JobUpdate) -> Html {
    match update {
        JobUpdate::Reading { percent } => html! {
            <p class="foreign-reading" role="status">
                { say!("foreign-page-reading") }
                <progress max="100" value={percent.to_string()}></progress>
            </p>
        },
        JobUpdate::Failed(why) => html! { <p class="trouble" role="status">{ why }</p> },
        _ => Html::default(),
    }
}
