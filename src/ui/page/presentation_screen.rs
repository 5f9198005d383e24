//! The reduced screen for presenting and embedding: the cluster, the logs, a caption and a row of controls.

use crate::i18n::say;
use crate::ui::commands::{self};
use crate::ui::panels::caption::CaptionPanel;
use crate::ui::picture::cluster_and_logs::ClusterAndLogs;
use crate::ui::runs::address_bar;
use crate::ui::screens::explore::ClusterControls;
use crate::ui::screens::measure;
use crate::ui::state::hooks::{use_page, use_view};
use crate::ui::state::page_state::PageDisplayMode;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::notices::Notices;
use yew::prelude::*;

/// Renders the button that leads to the full page.
pub fn exit_button(layout: PageDisplayMode) -> Html {
    html! {
        <span class="show-end">
            if layout == PageDisplayMode::Present {
                { commands::draw_named("present") }
            } else {
                <a class="button" target="_blank" rel="noopener" href={address_bar::standalone_url()}>{ say!("page-open-outside").into_html() }</a>
            }
        </span>
    }
}

/// Shows a run in presentation or embedded mode.
#[component]
pub fn PresentationScreen() -> Html {
    let page = use_page();
    let walkthrough = use_view(|run_store| run_store.walkthrough());
    let is_presented = page.layout == PageDisplayMode::Present;
    let trial_controls = measure::draw_trial_controls(&page);
    // A walkthrough is moved by its steps, and its captions need the room.
    let has_cluster_controls =
        is_presented && (walkthrough.is_none() && trial_controls.is_none() || page.partition.is_some());
    let (back, forward) = if is_presented && walkthrough.is_none() {
        ("previous-caption", "next-caption")
    } else {
        ("previous-step", "next-step")
    };
    html! {
        <>
            <main class={classes!("show", page.layout.class())} id="main">
                <div class="scene"><ClusterAndLogs detailed={walkthrough.is_some()} has_details=false /></div>
                if let Some(view) = &*walkthrough {
                    <section class="caption" aria-label={say!("panel-recording").to_string()}>
                        <b class="show-title">{ &*view.title }</b>
                        <p class="caption-text" role="status">{ view.done.checked_sub(1).and_then(|last| view.steps.get(last)).map(|mark| mark.text.clone()) }</p>
                        <span class="faint">{ say!("panel-recording-step", step = view.done, steps = view.steps.len()).into_html() }</span>
                    </section>
                } else {
                    <CaptionPanel />
                }
                <div class="show-controls">
                    if has_cluster_controls { <ClusterControls>{ Html::default() }</ClusterControls> }
                    <nav class="show-steps" aria-label={say!("page-show").to_string()}>
                        { commands::draw_named(back) }
                        { commands::draw_named("play") }
                        { commands::draw_named(forward) }
                        { trial_controls.unwrap_or_else(|| exit_button(page.layout)) }
                    </nav>
                </div>
            </main>
            <Notices />
        </>
    }
}
