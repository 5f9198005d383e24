//! The screen that runs and plots an experiment. The URL holds its state.

mod experiment_picker;
pub mod opened_trial;

pub use opened_trial::draw_trial_controls;

use crate::browser::files;
use crate::browser::hooks::clone;
use crate::browser::host::spawn_local;
use crate::commands;
use crate::panels::experiment_plot::{ExperimentPlotPanel, PlottedResults, use_results};
use crate::runs::address_bar::with_query;
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageDisplayMode;
use crate::state::run_store::NoticeKind;
use crate::state::setup::screen_route::ScreenRoute;
use crate::widgets::button::page_button;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::notices::Notices;
use crate::widgets::share_link_field::copy_to_clipboard;
use experiment_picker::{ExperimentForm, ExperimentPresetList, draw_metric_switch};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_experiments::{Experiment, SweepCoverage, preset_names};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The delay before a move of the slider is written to the URL, since browsers limit how often that may
/// change.
const ADDRESS_DELAY_MS: u32 = 300;

/// When embedded or presented, it has only the plot, with `children` below it.
#[component]
pub fn MeasureScreen(props: &ChildrenProps) -> Html {
    let page = use_page();
    let text = if let ScreenRoute::Measure(text) = &page.screen { text.clone() } else { String::new() };
    let opened = use_memo(text.clone(), |text| Experiment::parse_interactive(text).map(Rc::new));

    // The experiment after a move of the slider that is not in the URL yet, with the number of its
    // navigation.
    let moved = use_state(|| None::<(u32, Rc<Experiment>)>);
    let ahead = moved.as_ref().filter(|(navigation, _)| *navigation == page.navigations);
    let experiment = ahead.map(|(_, it)| Rc::clone(it)).or_else(|| (*opened).clone().ok());

    let plotted = use_results(experiment.clone(), SweepCoverage::WholeCurve);
    // Rendering may lag behind the slider, so each move reads the navigation and replaces the timer itself.
    let address_timer = use_mut_ref(|| None);
    let on_slide = Callback::from(clone!([page, experiment], move |at: String| {
        let Some(slid) = experiment.as_ref().and_then(|it| it.with_slider_at(&at).ok()) else { return };
        let page = page.latest();
        moved.set(Some((page.navigations, Rc::new(slid.clone()))));
        address_timer.replace(Some(replace_address_later(page, slid)));
    }));
    let on_open = Callback::from(clone!([page, experiment], move |(run, point)| {
        if let Some(experiment) = &experiment {
            replace_address(&page, experiment);
            opened_trial::open_trial(&page, experiment, &run, point);
        }
    }));

    let plot =
        plotted.clone().map(|plotted| html! { <ExperimentPlotPanel {plotted} {on_slide} {on_open} /> });
    let failure = (*opened).as_ref().err().map(ToString::to_string);
    if page.layout != PageDisplayMode::Workbench {
        return html! {
            <main class={classes!("show", "plot-only", page.layout.class())} id="main">
                { plot }
                if let Some(why) = failure { <p class="trouble" role="alert">{ why }</p> }
                <div class="show-steps">{ props.children.clone() }</div>
                <Notices />
            </main>
        };
    }

    let unchanged = experiment.as_ref().filter(|it| it.parameters().all(|(key, _)| key == "at"));
    let preset = unchanged.and_then(|it| preset_names().find(|name| *name == it.name()));
    let text = experiment.as_ref().map_or(text, |it| it.expanded());
    let parameters = experiment.as_ref().map(|it| it.parameter_names()).unwrap_or_default();
    html! {
        <main class="course-screen measure-screen" id="main">
            <header>
                <h2>{ say!("measure-heading").into_html() }</h2>
                if let (Some(own), None) = (&experiment, preset) { { draw_metric_switch(&page, own) } }
                <ExperimentPresetList chosen={preset.unwrap_or_default()} />
            </header>
            { plot }
            if let Some(plotted) = &plotted { { draw_exports(&page, plotted) } }
            <ExperimentForm {text} {parameters} {failure} />
            <Notices />
        </main>
    }
}

/// Writes an experiment to the current entry of the browser's history, unless the user has left this screen.
fn replace_address(page: &PageHandle, experiment: &Experiment) {
    let screen = ScreenRoute::Measure(experiment.text());
    if matches!(page.latest().screen, ScreenRoute::Measure(_)) && page.addressed_screen() != screen {
        page.set_address(&screen, false);
        page.show(screen);
    }
}

/// Calls [`replace_address`] after a delay, unless the user has navigated by then.
fn replace_address_later(page: PageHandle, experiment: Experiment) -> Timeout {
    Timeout::new(ADDRESS_DELAY_MS, move || {
        if page.latest().navigations == page.navigations {
            replace_address(&page, &experiment);
        }
    })
}

fn draw_exports(page: &PageHandle, plotted: &PlottedResults) -> Html {
    let results = plotted.sweep.current();
    let save = |name, format: &'static str, kind: &'static str, write: fn(&PlottedResults) -> String| {
        let plotted = plotted.clone();
        let file = format!("wavetank-{}.{}", results.experiment().name(), format.to_ascii_lowercase());
        page_button(page, name, say!("measure-save", format), "small", move |page| {
            if files::download_text(&write(&plotted), kind, &file).is_err() {
                page.warn(say!("measure-not-saved"));
            }
        })
    };
    let copy = clone!([results], move |page: &PageHandle| {
        replace_address(page, results.experiment());
        let link = with_query(&ScreenRoute::Measure(results.experiment().text()).address(false));
        spawn_local(clone!([page], async move {
            let outcome = if copy_to_clipboard(&link).await {
                say!("panel-copied")
            } else {
                say!("measure-not-copied")
            };
            page.run_store().notify(NoticeKind::Note, outcome);
        }));
    });

    html! {
        <p class="measure-exports">
            { page_button(page, "plot-link", say!("measure-copy"), "small", copy) }
            { save("plot-svg", "SVG", "image/svg+xml", PlottedResults::to_svg) }
            { save("plot-csv", "CSV", "text/csv", |plotted| plotted.sweep.current().to_csv()) }
            { commands::draw_named("present") }
        </p>
    }
}
