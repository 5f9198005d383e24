//! The controls for choosing an experiment: a list of presets, a switch of the metric, and a text editor.

use crate::browser::hooks::{clone, use_element};
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::state::setup::screen_route::ScreenRoute;
use crate::widgets::fields::{on_submit, value_of};
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::{all, say};
use wavetank_experiments::{Experiment, TrialMetric, preset_names};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExperimentPresetListProps {
    /// The selected preset's name, or empty for the user's own experiment.
    pub chosen: &'static str,
}

#[component]
pub fn ExperimentPresetList(&ExperimentPresetListProps { chosen }: &ExperimentPresetListProps) -> Html {
    let page = use_page();
    // Set the value directly: once the user has changed a list, it ignores the attribute `selected`.
    let node = use_element(chosen, move |list: HtmlSelectElement| list.set_value(chosen));
    let onchange = move |event: Event| page.show(ScreenRoute::Measure(value_of(&event)));
    let option = |name: &'static str| {
        html! { <option key={name} value={name} disabled={name.is_empty()}>{ say!("measure-preset", name).into_html() }</option> }
    };
    html! {
        <select ref={node} class="field" aria-label={say!("measure-choose").to_string()} {onchange}>
            { for preset_names().chain(chosen.is_empty().then_some("")).map(option) }
        </select>
    }
}

/// Draws the buttons that measure something else of the same cluster.
pub fn draw_metric_switch(page: &PageHandle, experiment: &Rc<Experiment>) -> Html {
    let choice = |metric: TrialMetric| {
        let is_chosen = metric == experiment.metric();
        let onclick = clone!([page, experiment], move |_: MouseEvent| match experiment.with_metric(metric) {
            _ if is_chosen => {}
            Ok(changed) => page.show(ScreenRoute::Measure(changed.text())),
            Err(why) => page.warn(why),
        });
        html! {
            <button type="button" class="button" aria-pressed={is_chosen.to_string()} {onclick}>
                { say!("plot-metric", name = metric.name()).into_html() }
            </button>
        }
    };
    html! {
        <div class="measure-metrics" role="group" aria-label={say!("plot-choose-metric").to_string()}>
            { for [TrialMetric::Failover, TrialMetric::Commit, TrialMetric::Availability].map(choice) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct ExperimentFormProps {
    pub text: String,
    /// The names that the text may use.
    pub parameters: Vec<&'static str>,
    /// Why the experiment in the address can't be read.
    pub failure: Option<String>,
}

/// The editor for an experiment's text. Invalid text stays in the field, and leaves the plot unchanged.
#[component]
pub fn ExperimentForm(ExperimentFormProps { text, parameters, failure }: &ExperimentFormProps) -> Html {
    let page = use_page();
    let typed = use_state(|| None::<String>);
    let refusal = use_state(|| None::<String>);
    let shown = (*typed).clone().unwrap_or_else(|| text.clone());

    let onsubmit =
        on_submit(clone!([shown, typed, refusal], move || match Experiment::parse_interactive(&shown) {
            Ok(experiment) => {
                typed.set(None);
                refusal.set(None);
                page.show(ScreenRoute::Measure(experiment.text()));
            }
            Err(why) => refusal.set(Some(why.to_string())),
        }));
    let oninput = move |event: InputEvent| typed.set(Some(value_of(&event)));

    let trouble = (*refusal).clone().or_else(|| failure.clone());
    let has_failed = *use_memo((), |()| failure.is_some());
    html! {
        <details class="measure-form" open={has_failed || failure.is_some()}>
            <summary>{ say!("measure-change").into_html() }</summary>
            <form {onsubmit}>
                <label for="measure-text">{ say!("measure-change-about").into_html() }</label>
                <textarea id="measure-text" class="field mono" rows={(shown.lines().count() + 1).min(20).to_string()} spellcheck="false"
                    autocapitalize="off" value={shown.clone()} {oninput} />
                if let Some(why) = trouble { <p class="trouble" role="alert">{ why }</p> }
                <button type="submit" class="button primary" data-do="measure">{ say!("measure-run").into_html() }</button>
                if !parameters.is_empty() {
                    <p class="measure-parameters">{ say!("plot-parameters", names = all(parameters.iter().copied())).into_html() }</p>
                }
            </form>
        </details>
    }
}
