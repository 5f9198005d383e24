//! The Import screen: the logs of a real cluster, or a history of client operations, in a dialog above Explore.
//!
//! The files are read in the worker, which sends views of a bounded size.

mod cluster;
mod diagram;
mod goal;
mod history;
mod inspector;
mod logs;
mod part;
mod scene;
mod store;
mod story;
mod tape;

use crate::i18n::say;
use crate::ui::pieces::dialog::Dialog;
use crate::ui::pieces::file_picker::file_pickers;
use crate::ui::pieces::markup::{around, element, join};
use crate::ui::state::context::{use_page, use_store};
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::store::StoreRef;
use crate::ui::work::jobs::Job;
use crate::ui::work::news::News;
use crate::ui::work::worker::WorkerHandle;
use history::Judgement;
use scene::Scene;
use std::rc::Rc;
use store::ImportStore;
use web_sys::File;
use yew::prelude::*;

/// Opens the screen with [`Job::Open`] for logs, or [`Job::Judge`] for a history.
pub fn open(page: &Page, job: Job, files: Vec<File>) {
    page.store::<ImportStore<File>>().update(|store| store.open(Some(job), files));
    page.show(Screen::Import);
}

/// Runs the store's job while the screen is open, and empties the store afterwards.
#[hook]
fn use_import(page: &Page) -> StoreRef<ImportStore<File>> {
    let store = use_store(page.store::<ImportStore<File>>());
    let job_number = store.read().job_number;
    let receiver = Rc::clone(&store);
    let page = page.clone();
    use_effect_with(job_number, move |_| {
        let job = receiver.read().job.clone();
        let files = receiver.read().files.clone();
        let report = move |news| receiver.update(|store| store.receive(job_number, news));
        let worker = job.and_then(|job| WorkerHandle::start(&job, &files, Box::new(report)));
        move || {
            drop(worker);
            if page.latest().screen != Screen::Import {
                page.store::<ImportStore<File>>().update(|store| store.open(None, Vec::new()));
            }
        }
    });
    store
}

#[component]
pub fn ForeignDialog() -> Html {
    let page = use_page();
    let store = use_import(&page);
    let on_close = Callback::from(move |()| page.show(Screen::Explore));
    let restarted = Rc::clone(&store);
    let restart = Callback::from(move |parameter| restarted.update(|store| store.restart(parameter)));

    let store = store.read();
    let is_history = matches!(store.job, Some(Job::Judge(..)));
    let status = store.news.as_ref().map(draw_status);
    let content = if is_history {
        let name = store.files.first().map(File::name).unwrap_or_default();
        html! { <Judgement key={name.clone()} name={name.clone()} news={store.news.clone()} {restart} close={on_close.clone()} /> }
    } else if let Some(views) = &store.views {
        html! { <Scene views={Rc::clone(views)} seek={restart.reform(Some)} {status} /> }
    } else {
        status.unwrap_or_else(|| {
            let hint = element("p", &say!("foreign-page-choose").to_string());
            join(vec![hint, around("p", "group", file_pickers("import"))])
        })
    };

    let title = if is_history { say!("history-title") } else { say!("foreign-page-title") };
    html! { <Dialog title={title.to_string()} {on_close}>{ content }</Dialog> }
}

fn draw_status(news: &News) -> Html {
    match news {
        News::Reading { percent } => html! {
            <p class="foreign-reading" role="status">
                { say!("foreign-page-reading") }
                <progress max="100" value={percent.to_string()}></progress>
            </p>
        },
        News::Failed(why) => html! { <p class="trouble" role="status">{ why }</p> },
        _ => Html::default(),
    }
}
