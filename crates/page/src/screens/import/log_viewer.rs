//! The viewer for imported logs: selects a cluster and a step, and lays out the panels.

use super::goal_search_form::LogGoalSearch;
use super::imported_cluster_view::ImportedCluster;
use super::key_events::{ImportedKeyEvents, ImportedVerdicts};
use super::log_grid::ImportedLogs;
use super::server_inspector::ImportedServerInspector;
use super::shared_panel_props::{LEFT, LogViewerSelectionProps};
use super::space_time_diagram::ImportedDiagram;
use super::term_history::ImportedTermHistory;
use crate::browser::hooks::{clone, use_element};
use crate::browser::resize_observer::ResizeListener;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::with_manual_links;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_interop::import::ClusterLogView;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ClusterLogViewerProps {
    pub views: Rc<Vec<ClusterLogView>>,
    /// Starts the search for a goal.
    pub seek: Callback<String>,
    /// The search's progress, or its error.
    pub status: Option<Html>,
}

/// Returns the step to show first: where the goal holds, else the first violation, else the end.
fn first_step(view: &ClusterLogView) -> usize {
    let found = view.goal.as_ref().and_then(|goal| goal.step);
    found
        .or_else(|| view.steps.iter().position(|step| step.violates))
        .unwrap_or(view.steps.len().saturating_sub(1))
}

/// Returns the server selected in the cluster `at` (by default `usual`), and a callback that selects one.
#[hook]
fn use_inspected(at: usize, usual: usize) -> (usize, Callback<usize>) {
    let chosen = use_state_eq(|| None::<(usize, usize)>);
    let server = chosen.filter(|(cluster, _)| *cluster == at).map_or(usual, |(_, server)| server);
    (server, Callback::from(move |server| chosen.set(Some((at, server)))))
}

/// Shows one imported cluster at the selected step.
#[component]
pub fn ClusterLogViewer(props: &ClusterLogViewerProps) -> Html {
    let views = &props.views;
    let chosen = use_state(|| (0, first_step(&views[0])));
    let measured = use_state_eq(|| 0);
    let width = f64::from(*measured).max(LEFT + 100.0);
    let watch =
        |place: Element| ResizeListener::watch(&place.clone(), move || measured.set(place.client_width()));
    let place = use_element((), watch);

    let at = chosen.0.min(views.len() - 1);
    let step = chosen.1;
    let view = &views[at];
    let setter = chosen.setter();
    use_effect_with(Rc::clone(views), move |views| setter.set((at, first_step(&views[at]))));
    let last = view.steps.len().saturating_sub(1);
    let step = step.min(last);
    let choose = Callback::from(clone!([chosen], move |step: usize| chosen.set((at, step))));
    let now = view.steps.get(step);
    let (server, inspect) = use_inspected(at, now.map_or(0, |now| now.server as usize));
    let part = LogViewerSelectionProps {
        views: Rc::clone(views),
        at,
        step,
        width,
        choose: choose.clone(),
        server,
        inspect,
    };

    let pick = clone!([views], move |event: Event| {
        let at = value_of(&event).parse().unwrap_or(0);
        chosen.set((at, first_step(&views[at])));
    });
    let slide = choose.reform(|event: InputEvent| value_of(&event).parse().unwrap_or(0));
    let go = |to: usize, label, sign: &'static str| {
        let onclick = choose.reform(move |_: MouseEvent| to);
        html! { <button type="button" class="button icon" aria-label={String::from(label)} {onclick}>{ sign }</button> }
    };

    html! {
        <div class="foreign">
            <section class="foreign-main" ref={place}>
                if views.len() > 1 {
                    <select class="field" name="cluster" aria-label={say!("foreign-page-cluster").to_string()} onchange={pick}>
                        { for views.iter().enumerate().map(|(n, view)| html! { <option key={n} value={n.to_string()} selected={n == at}>{ &view.title }</option> }) }
                    </select>
                } else {
                    <h3>{ &view.title }</h3>
                }
                if let Some(now) = now {
                    if view.is_raft || view.diagram.is_empty() { <ImportedTermHistory ..part.clone() /> }
                    <div class="foreign-time">
                        { go(step.saturating_sub(1), say!("foreign-page-back"), "◀") }
                        <input type="range" name="step" min="0" max={last.to_string()} value={step.to_string()} oninput={slide}
                            aria-label={say!("foreign-page-step").to_string()} aria-valuetext={now.sentence.clone()} />
                        { go((step + 1).min(last), say!("foreign-page-on"), "▶") }
                    </div>
                    <p class={classes!("foreign-now", now.violates.then_some("trouble"))} role="status">
                        { &now.sentence }
                        <span class="faint">
                            if let Some(at_us) = now.at_us { { say!("foreign-page-at", at = LocalizedTextArgument::Moment(at_us)) }{ " · " } }
                            { &now.place }
                        </span>
                    </p>
                    <ImportedDiagram ..part.clone() />
                    if view.is_raft {
                        <div class="foreign-servers"><ImportedCluster ..part.clone() /><ImportedServerInspector ..part.clone() /></div>
                    }
                    <ImportedLogs ..part.clone() />
                } else {
                    <p>{ say!("foreign-page-empty").into_html() }</p>
                }
                <h3>{ say!("foreign-page-files").into_html() }</h3>
                <ul class="plain foreign-files">{ for view.notes.iter().chain(&view.files).enumerate().map(|(n, text)| html! { <li key={n}>{ with_manual_links(text) }</li> }) }</ul>
            </section>
            <section class="foreign-side">
                <ImportedVerdicts ..part.clone() />
                <LogGoalSearch part={part.clone()} seek={props.seek.clone()} status={props.status.clone()} />
                <ImportedKeyEvents ..part />
            </section>
        </div>
    }
}
