//! The reduced screen for presenting and embedding: the cluster, the logs, a caption and a row of controls.

use crate::commands::{self};
use crate::panels::caption::CaptionPanel;
use crate::panels::step_count::StepCount;
use crate::picture::cluster_and_logs::ClusterAndLogs;
use crate::runs::address_bar;
use crate::screens::explore::{ClusterControls, is_detailed};
use crate::screens::measure;
use crate::state::hooks::{use_page, use_page_view, use_view};
use crate::state::page_state::PageDisplayMode;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::notices::Notices;
use wavetank_base::i18n::say;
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
    let has_steps = *use_view(|run_store| run_store.walkthroughs().has_walkthrough());
    let is_presented = page.layout == PageDisplayMode::Present;
    let trial_controls = measure::draw_trial_controls(&page);
    // A walkthrough is moved by its steps, and its captions need the room.
    let has_cluster_controls =
        is_presented && (!has_steps && trial_controls.is_none() || page.partition.is_some());
    let is_detailed = *use_page_view(is_detailed);
    html! {
        <>
            <main class={classes!("show", page.layout.class())} id="main">
                <div class="scene"><ClusterAndLogs detailed={is_detailed} has_details=false /></div>
                <CaptionPanel />
                <div class="show-controls">
                    if has_cluster_controls { <ClusterControls>{ Html::default() }</ClusterControls> }
                    <nav class={classes!("show-steps", has_steps.then_some("has-steps"))} aria-label={say!("page-show").to_string()}>
                        { commands::draw_named("play") }
                        { commands::draw_named("previous-caption") }
                        { commands::draw_named("next-caption") }
                        <StepCount />
                        { trial_controls.unwrap_or_else(|| exit_button(page.layout)) }
                    </nav>
                </div>
            </main>
            <Notices />
        </>
    }
}
