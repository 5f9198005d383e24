//! The status bar, with the leader, the commit index and the properties, and its announcements for screen
//! readers.

use crate::i18n::{all, say};
use crate::raft::{ServerId, Term};
use crate::ui::browser::hooks::clone;
use crate::ui::labels::term_class;
use crate::ui::panels::caption::CaptionCache;
use crate::ui::panels::property_status::{self, PropertyIndicators};
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::state::run_store::{RunStore, SelectedItem};
use crate::ui::widgets::localized_html::IntoHtml;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// The leaders with their terms, the latest term first.
fn leaders(run_store: &RunStore) -> Vec<(ServerId, Term)> {
    run_store.with_run(|run| run.world().leaders().iter().map(|it| (it.node.id(), it.node.term())).collect())
}

fn committed(run_store: &RunStore) -> u64 {
    run_store.with_run(|run| run.checker().committed().0)
}

/// The status bar.
#[component]
pub fn StatusBar() -> Html {
    let run_store = use_run_store();
    let leaders = use_view(leaders);
    let committed = use_view(committed);
    let choose =
        |id| clone!([run_store], move |_: MouseEvent| run_store.select(Some(SelectedItem::Server(id))));
    html! {
        <div class="status" aria-label={say!("page-status").to_string()} role="toolbar">
            <div class="fact">
                <span class="fact-name">{ say!("page-leader").into_html() }</span>
                if leaders.is_empty() { <span class="fact-value none">{ say!("page-no-leader").into_html() }</span> }
                { for leaders.iter().take(2).map(|(id, term)| html! {
                    <button key={id.number()} type="button" class="fact-value leader" onclick={choose(*id)}>
                        <span class={classes!("dot", term_class(*term))}></span>
                        { say!("page-leader-term", server = *id, term = *term) }
                    </button>
                }) }
                if leaders.len() > 2 { <span>{ say!("page-more-leaders", count = leaders.len() - 2).into_html() }</span> }
            </div>
            <div class="fact">
                <span class="fact-name">{ say!("page-committed").into_html() }</span>
                <span class="fact-value" data-fact="committed">{ *committed }</span>
            </div>
            <PropertySummaryButton />
        </div>
    }
}

/// The element id of the menu that lists the properties.
const GUARANTEES: &str = "guarantees";

/// A button that summarises all properties, and opens the status of each.
#[component]
fn PropertySummaryButton() -> Html {
    let violated = use_view(property_status::count_violated);
    let class = if *violated > 0 { "broken" } else { "holds" };
    html! {
        <div class={classes!("guarantees", class)}>
            <button type="button" class="lamp" popovertarget={GUARANTEES}>
                <span class="lamp-mark" aria-hidden="true">{ if *violated > 0 { "✕" } else { "✓" } }</span>
                <span>{ say!("page-guarantees", violated = *violated, count = property_status::COUNT).into_html() }</span>
            </button>
            <div id={GUARANTEES} class="menu" popover="auto"><PropertyIndicators /></div>
        </div>
    }
}

/// The least time between two announcements, in real milliseconds.
const LIVE_MS: u32 = 2000;

/// Announces the last event, the leader and the commit index to screen readers, at a limited rate.
#[component]
pub fn LiveRegion() -> Html {
    let latest = use_mut_ref(CaptionCache::default);
    let facts = use_view(move |run_store| {
        let headline = latest.borrow_mut().update(run_store).map(|status| status.text.clone());
        (leaders(run_store), committed(run_store), headline)
    });
    let announcement = use_state(String::new);
    let waits = use_mut_ref(|| None::<Timeout>);
    // The text that waits for the timer.
    let newest = use_mut_ref(|| None::<String>);
    let setter = announcement.setter();
    use_effect_with(Rc::clone(&facts), move |facts| {
        let (leaders, committed, headline) = &**facts;
        let leads = |&(server, term)| say!("page-leads", server, term);
        let text = match leaders.as_slice() {
            [] => say!("page-live-no-leader", index = *committed),
            some => say!("page-live", leaders = all(some.iter().rev().map(leads)), index = *committed),
        };
        let text = match headline {
            Some(headline) => say!("page-live-news", news = headline.as_str(), text).into(),
            None => text.into(),
        };
        if newest.replace(Some(text)).is_none() {
            waits.replace(Some(Timeout::new(LIVE_MS, move || setter.set(newest.take().unwrap_or_default()))));
        }
    });
    html! { <p class="unseen" role="status">{ (*announcement).clone() }</p> }
}
