//! Listens for files that are dropped on the page or chosen in a dialog.

use super::file_opening::{open_and_report, open_files};
use super::file_report::OpenedFilesReport;
use crate::browser::event_listeners::listen;
use crate::browser::files::{self, DroppedFiles};
use crate::browser::host::spawn_local;
use crate::state::page_handle::PageHandle;
use gloo_utils::document;
use wavetank_base::i18n::say;
use web_sys::{DragEvent, HtmlInputElement};
use yew::prelude::*;

/// Listens for as long as the tab lives. Returns whether a file is being dragged over the page.
#[hook]
pub fn use_drop(page: &PageHandle) -> bool {
    let is_over = use_state_eq(|| false);
    let setter = is_over.setter();
    let page = page.clone();
    use_effect_with((), move |()| {
        follow_pickers(page.clone());
        let handle = move |event: &DragEvent| {
            let Some(data) = event.data_transfer() else { return };
            match event.type_().as_str() {
                "dragover" if data.types().includes(&"Files".into(), 0) => {
                    event.prevent_default();
                    setter.set(true);
                }
                "drop" => {
                    setter.set(false);
                    if data.files().is_some_and(|files| files.length() > 0) {
                        event.prevent_default();
                        let page = page.clone();
                        let dropped = files::dropped_files(&data);
                        spawn_local(async move { open_dropped(&page, dropped.await).await });
                    }
                }
                "dragleave" if event.related_target().is_none() => setter.set(false),
                _ => {}
            }
        };
        for kind in ["dragover", "drop", "dragleave"] {
            listen(&document(), kind, handle.clone()).forget();
        }
    });
    *is_over
}

async fn open_dropped(page: &PageHandle, dropped: DroppedFiles) {
    let mut report = OpenedFilesReport::default();
    report.hidden = dropped.hidden;
    for path in dropped.unreadable {
        report.refuse(path, say!("run-file-unreadable"));
    }
    open_and_report(page, dropped.files, report).await;
}

fn follow_pickers(page: PageHandle) {
    let open = move |event: &Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>()
            && input.has_attribute("data-opens")
        {
            open_files(&page, files::take_chosen(event).into_iter().map(files::with_path).collect());
        }
    };
    listen(&document(), "change", open).forget();
}
