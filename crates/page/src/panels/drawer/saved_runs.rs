//! The panel that lists the runs saved in the browser, and opens, renames, exports and deletes them.

use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::browser::host::{self, spawn_local};
use crate::labels::clause_to_sentence;
use crate::runs::saved_runs::indexed_db::{self, RunStorageError};
use crate::runs::saved_runs::run_list_operations::{self, RunOwnerTab, SavedRunListEntry};
use crate::state::hooks::use_page;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use js_sys::{Date, Object, Reflect};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wavetank_base::i18n::{self, LocalizedTextArgument, say};
use wavetank_timeline::NAME_MAX;
use wavetank_timeline::saved_run_list::SavedRunMetadata;
use wavetank_timeline::saved_run_list::{BYTES_MAX, UNNAMED_MAX, UNTOUCHED_MAX};
use yew::prelude::*;

type LoadedRunList = Option<Result<Rc<Vec<SavedRunListEntry>>, RunStorageError>>;

/// The state that the rows of the run list share.
#[derive(Clone, PartialEq, Properties)]
pub struct SavedRunListContext {
    /// Counts the changes to the list, and holds the error of the last one.
    pub outcome: UseStateHandle<(u32, Option<String>)>,
}

impl SavedRunListContext {
    /// A handler that makes a change, and reports its outcome.
    fn change_handler<E: 'static>(
        &self,
        change: impl AsyncFn(E) -> Result<(), String> + 'static,
    ) -> Callback<E> {
        let change = Rc::new(change);
        let outcome = self.outcome.clone();
        Callback::from(move |event| {
            spawn_local(clone!([outcome, change], async move {
                outcome.set((outcome.0 + 1, change(event).await.err()));
            }));
        })
    }
}

#[component]
pub fn SavedRunsPanel() -> Html {
    let list = SavedRunListContext { outcome: use_state(|| (0, None)) };
    let entries = use_entries(list.outcome.0);
    html! {
        <div class="runs">
            <h3>{ say!("panel-runs").into_html() }</h3>
            <UndoDeleteButton ..list.clone() />
            <p class="trouble" role="status">{ list.outcome.1.clone() }</p>
            { match &*entries {
                None => html! { <p>{ say!("panel-runs-loading").into_html() }</p> },
                Some(Err(trouble)) => html! { <p class="trouble">{ trouble.user_message() }</p> },
                Some(Ok(all)) => rows(all, &list),
            } }
            <p class="faint">{ say!("panel-runs-note", unnamed = UNNAMED_MAX, untouched = UNTOUCHED_MAX, megabytes = BYTES_MAX >> 20).into_html() }</p>
        </div>
    }
}

/// Reads the list for each revision, and whenever a tab has changed it.
#[hook]
fn use_entries(revision: u32) -> UseStateHandle<LoadedRunList> {
    let entries = use_state(|| None);
    let setter = entries.setter();
    use_effect_with(revision, move |_| {
        let read = move |saves_first| {
            let setter = setter.clone();
            spawn_local(async move {
                setter.set(Some(run_list_operations::entries(saves_first).await.map(Rc::new)))
            });
        };
        read(true);
        // Saving announces a change, so saving in turn would never end.
        indexed_db::listen(&Closure::<dyn Fn()>::new(move || read(false)).into_js_value());
        || indexed_db::listen(&Closure::<dyn Fn()>::new(|| {}).into_js_value())
    });
    entries
}

/// Returns the ids and titles for *Delete all*, which spares the runs that are open in a tab.
pub fn list_unshown(all: &[SavedRunListEntry]) -> Vec<(String, String)> {
    let unshown = all.iter().filter(|entry| entry.owner_tab == RunOwnerTab::Nowhere);
    unshown.map(|entry| (entry.id.clone(), entry.record.title())).collect()
}

pub fn rows(all: &Rc<Vec<SavedRunListEntry>>, list: &SavedRunListContext) -> Html {
    let bytes: u64 = all.iter().map(|entry| entry.record.bytes).sum();
    let titles: Rc<Vec<String>> = Rc::new(all.iter().map(|entry| entry.record.title()).collect());
    let save_all = list.change_handler(async |_| run_list_operations::export_all().await);

    let unshown = list_unshown(all);
    let none = unshown.is_empty().then(|| say!("panel-runs-none-to-delete"));
    let delete_all = list.change_handler(async move |_| run_list_operations::delete(unshown.clone()).await);

    html! {
        <>
        <ul class="plain run-list">
            { for all.iter().map(|entry| html! {
                <SavedRunRow key={entry.id.clone()} entry={entry.clone()} titles={Rc::clone(&titles)} list={list.clone()} />
            }) }
        </ul>
        <div class="group">
            <p class="faint">{ say!("panel-runs-total", count = all.len(), size = size(bytes)).into_html() }</p>
            <button type="button" class="button small" data-do="save-runs" onclick={save_all} title={say!("panel-runs-save-all-hint").to_string()}>{ say!("panel-runs-save-all").into_html() }</button>
            { draw_button(say!("panel-runs-delete-all"), say!("panel-runs-delete-all-hint"), none, delete_all) }
        </div>
        </>
    }
}

fn size(bytes: u64) -> i18n::LocalizedText {
    match bytes {
        0..1000 => say!("panel-bytes", bytes),
        1000..1_000_000 => say!("panel-kilobytes", kilobytes = bytes / 1000),
        _ => {
            let megabytes = format!("{}.{}", bytes / 1_000_000, bytes / 100_000 % 10);
            say!("panel-megabytes", megabytes)
        }
    }
}

/// Formats a Unix time in milliseconds for the browser's locale.
fn format_date(ms: u64) -> String {
    let Some(window) = host::window() else { return String::new() };
    let options = Object::new();
    for (name, value) in [("dateStyle", "medium"), ("timeStyle", "short")] {
        // If this fails, the date merely has a longer format.
        let _ = Reflect::set(&options, &name.into(), &value.into());
    }

    let language = window.navigator().language();
    let date = Date::new(&(ms as f64).into());
    date.to_locale_string(language.as_deref().unwrap_or("en"), &options).into()
}

/// Summarises a saved run: its date, duration, servers, actions and branches.
fn describe_run(record: &SavedRunMetadata) -> String {
    let mut facts = vec![format_date(record.stored_ms)];
    facts.push(say!("panel-run-length", length = LocalizedTextArgument::Time(record.end_us)).into());
    facts.push(say!("panel-run-servers", count = u32::from(record.servers)).into());
    if !record.name.is_empty() {
        facts.push(say!("panel-run-seed", seed = record.seed.clone()).into());
    }
    facts.push(say!("panel-run-actions", count = record.actions).into());
    if record.branches > 1 {
        facts.push(say!("panel-run-branches", count = record.branches).into());
    }
    facts.join(" · ")
}

#[derive(Clone, PartialEq, Properties)]
struct SavedRunRowProps {
    entry: SavedRunListEntry,
    /// The titles of all saved runs, so that a duplicate gets an unused one.
    titles: Rc<Vec<String>>,
    list: SavedRunListContext,
}

#[component]
fn SavedRunRow(props: &SavedRunRowProps) -> Html {
    let SavedRunRowProps { entry, titles, list } = props;
    let page = use_page();
    let run_store = page.own_run_store();
    let SavedRunListEntry { id, record, owner_tab: place, read_error: broken } = entry.clone();
    let title = match &broken {
        Some(_) if record.name.is_empty() && record.seed.is_empty() => say!("panel-run-unreadable").into(),
        _ => record.title(),
    };

    let elsewhere = (place == RunOwnerTab::Elsewhere).then(|| say!("panel-run-elsewhere"));
    let here = (place == RunOwnerTab::Here).then(|| say!("panel-run-here"));
    let unreadable = broken.is_some().then(|| say!("panel-run-broken"));

    let rename =
        list.change_handler(clone!([run_store, id], async move |name: String| run_list_operations::rename(
            &run_store, &id, &name
        )
        .await));
    // Saving the open run renders its row again, which must not undo a name that is being typed.
    let typed = use_state_eq(|| None::<String>);
    use_effect_with((record.name.clone(), list.outcome.0), clone!([typed], move |_| typed.set(None)));
    let oninput = clone!([typed], move |event: InputEvent| typed.set(Some(value_of(&event))));

    let open = list.change_handler(clone!([id], async move |_| run_list_operations::open(
        &page.enter_explore(),
        &id
    )
    .await));
    let duplicate = list
        .change_handler(
            clone!([id, titles], async move |_| run_list_operations::duplicate(&id, &titles).await)
        );
    let export = list
        .change_handler(clone!([id, title], async move |_| run_list_operations::export(&id, &title).await));
    let deleted = vec![(id, title.clone())];
    let delete = list.change_handler(async move |_| run_list_operations::delete(deleted.clone()).await);

    let (is_here, is_elsewhere) = (here.is_some(), elsewhere.is_some());
    html! {
        <li class={classes!("run-row", is_here.then_some("is-here"))}>
            <div class="group">
                <input class="field run-name" type="text" value={(*typed).clone().unwrap_or_else(|| record.name.clone())} {oninput} placeholder={title.clone()} maxlength={NAME_MAX.to_string()}
                    aria-label={say!("panel-run-name", title = title.clone()).to_string()} readonly={is_elsewhere || unreadable.is_some()} onchange={rename.reform(|event: Event| value_of(&event))} autocomplete="off" />
                if is_here { <span class="run-place">{ say!("panel-run-is-here").into_html() }</span> }
                if is_elsewhere { <span class="run-place">{ say!("panel-run-is-elsewhere").into_html() }</span> }
            </div>
            <p class="run-facts">{ match &broken {
                Some(why) => format!("{} · {why}", format_date(record.stored_ms)),
                None => describe_run(&record),
            } }</p>
            <div class="group" role="group" aria-label={say!("panel-run-actions-of", title = title.clone()).to_string()}>
                { draw_button(say!("panel-run-open", copy = is_elsewhere), say!("panel-run-open-hint"), here.clone().or(unreadable.clone()), open) }
                { draw_button(say!("panel-run-duplicate"), say!("panel-run-duplicate-hint"), unreadable, duplicate) }
                { draw_button(say!("panel-run-save"), say!("panel-run-save-hint"), None, export) }
                { draw_button(say!("panel-run-delete"), say!("panel-run-delete-hint"), here.or(elsewhere), delete) }
            </div>
        </li>
    }
}

/// Draws a button. If `why` is given, the button is disabled and shows that reason.
fn draw_button(
    label: i18n::LocalizedText,
    hint: i18n::LocalizedText,
    why: Option<i18n::LocalizedText>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let idle = why.is_some();
    let sentence = why.map_or_else(|| hint.into(), clause_to_sentence);
    let onclick = if idle { Callback::noop() } else { onclick };
    html! {
        <button type="button" class="button small" aria-disabled={idle.to_string()} title={sentence.clone()}
            aria-description={sentence} {onclick}>{ label.into_html() }</button>
    }
}

/// A button that restores the most recently deleted runs.
#[component]
fn UndoDeleteButton(list: &SavedRunListContext) -> Html {
    let (last, count) = run_list_operations::latest_deletion();
    let before = use_mut_ref(|| count).replace(count);
    // The delete button has disappeared with its row, so focus the undo button.
    let place = use_element(count, move |button| dom::focus((count > before).then_some(button)));

    let [first, ..] = &last[..] else { return Html::default() };
    let text = say!("panel-run-deleted", title = first.title.clone(), count = last.len());
    let onclick = list.change_handler(async move |_| run_list_operations::restore(&last).await);
    html! {
        <span class="group run-undo">
            <span role="status">{ text.into_html() }</span>
            <button ref={place} type="button" class="button" data-do="undo-delete" {onclick}>{ say!("panel-undo").into_html() }</button>
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_has_the_unit_that_fits() {
        let sizes =
            [999_999, 1_000_000, 12_390_000].map(|bytes| size(bytes).to_string().replace('\u{a0}', " "));
        assert_eq!(sizes, ["999 kB", "1.0 MB", "12.3 MB"]);
    }
}
