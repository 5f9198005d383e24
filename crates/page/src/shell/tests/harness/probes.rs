//! Ways to look at a run and to act in it, which several topics share.

use super::rendered::Rendered;
use super::tab::Tab;
use crate::browser::host;
use crate::commands;
use crate::runs::address_bar;
use crate::shell::app::{App, AppProps};
use crate::shell::router;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::RunStore;
use serde_json::Value;
use wavetank_timeline::RunStateDump;
use yew::prelude::*;

pub fn digest(run: &RunStore) -> String {
    run.finish_seek();
    run.with_run(|run| run.digest().to_string())
}

/// What `window.wavetank.state()` returns.
pub fn state(run: &RunStore) -> Value {
    run.with_run(|run| serde_json::to_value(RunStateDump::of(run)).unwrap())
}

/// A field of each server in [`state`].
pub fn of_servers(run: &RunStore, field: &str) -> Value {
    state(run)["servers"].as_array().unwrap().iter().map(|server| server[field].clone()).collect()
}

/// Each server's log, as the terms of its entries.
pub fn logs(run: &RunStore) -> Vec<String> {
    let terms = |log: &Value| log.as_array().unwrap().iter().map(|entry| entry["term"].to_string()).collect();
    of_servers(run, "log").as_array().unwrap().iter().map(terms).collect()
}

/// Applies an action that is written as in a recording.
#[track_caller]
pub fn act(run: &RunStore, action: Value) {
    commands::try_dispatch_raw(run, serde_json::from_value(action).unwrap()).unwrap();
}

/// Dismisses one notice after the other, and returns what the page showed of them, a line for each.
pub fn take_notices(page: &PageHandle) -> String {
    let take = || {
        let notice = page.run_store().notices().current()?;
        let text = Rendered::of::<App>(AppProps { page: page.latest(), wanted: None }).text(".notice > span");
        page.run_store().notices().dismiss(notice.id);
        Some(text)
    };
    Vec::from_iter(std::iter::from_fn(take)).join("\n")
}

#[track_caller]
pub fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in {text:?}");
}

/// Types another fragment into the address of an open page.
pub fn follow_fragment(tab: &Tab, fragment: &str) {
    host::set_href(&address_bar::with_query(&format!("{}#{fragment}", address_bar::query())), true);
    router::follow_history(&tab.page());
    tab.finish_loading();
}

#[derive(PartialEq, Properties)]
struct WithinProps {
    page: PageHandle,
    part: Html,
}

#[component]
fn Within(WithinProps { page, part }: &WithinProps) -> Html {
    html! {
        <ContextProvider<RunStore> context={page.run_store()}>
            <ContextProvider<PageHandle> context={page.clone()}>{ part.clone() }</ContextProvider<PageHandle>>
        </ContextProvider<RunStore>>
    }
}

/// Renders a part by itself, with the contexts of this page.
pub fn render_within(page: &PageHandle, part: Html) -> Rendered {
    Rendered::of::<Within>(WithinProps { page: page.clone(), part })
}
