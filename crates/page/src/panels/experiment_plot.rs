//! The plot of an experiment, with its summary, slider and table. The experiments screen and lessons both use
//! it.

mod canvas;
pub mod plot_layout;
pub mod point_selection;
pub mod results_store;
mod slider;
mod table;
mod trial_schedule;
mod worker_pool;

pub use results_store::PlottedResults;
pub use worker_pool::use_results;

use crate::browser::hooks::clone;
use crate::state::hooks::{use_page, use_store};
use crate::state::store::StoreRef;
use crate::widgets::button::button;
use crate::widgets::localized_html::IntoHtml;
use canvas::PlotCanvas;
use plot_layout::PlotLayout;
use results_store::{ExperimentResultsStore, PlotView};
use slider::PlotSlider;
use std::rc::Rc;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_experiments::{ExperimentResults, PlotPoint, ResultFocus, SweepCoverage, TrialRun};
use yew::prelude::*;

/// The slider's ends under cumulative curves, in percent. It is short there, since it does not belong to their axis.
const CENTRED_SLIDER: (f64, f64) = (20.0, 80.0);

#[derive(PartialEq, Properties)]
pub struct ExperimentPlotPanelProps {
    pub plotted: PlottedResults,
    /// The statistic and the target that a lesson's step asks about.
    #[prop_or_default]
    pub focus: ResultFocus,
    /// Called with each new value while the slider moves.
    pub on_slide: Callback<String>,
    /// Called with the run and the description of a point that the user opens.
    pub on_open: Callback<(TrialRun, LocalizedText)>,
}

#[component]
pub fn ExperimentPlotPanel(
    ExperimentPlotPanelProps { plotted, focus, on_slide, on_open }: &ExperimentPlotPanelProps,
) -> Html {
    let page = use_page();
    let store = use_store(page.store::<ExperimentResultsStore>());
    let results = plotted.sweep.current();
    let size = use_state_eq(|| (640.0, 320.0));
    let plot = use_memo((plotted.clone(), focus.clone(), *size), |(plotted, focus, size)| {
        PlotLayout::new(plotted, focus, *size)
    });
    let best_range = use_memo(plotted.clone(), |plotted| plotted.sweep.describe_best_range());
    let summary =
        use_memo((Arc::clone(results), focus.clone()), |(results, focus)| draw_summary(results, focus));

    let picked = use_state_eq(|| None);
    use_effect_with(
        (results.experiment().clone(), plotted.view),
        clone!([picked], move |_| picked.set(None)),
    );
    let selected =
        picked.filter(|point| plot.locate(*point).is_some()).or_else(|| point_selection::select_worst(&plot));

    let open = Callback::from(clone!([plot, on_open], move |point: PlotPoint| {
        plot.replay(point).zip(plot.describe(point)).into_iter().for_each(|opened| on_open.emit(opened));
    }));
    let on_resize = Callback::from(clone!([size], move |new| size.set(new)));
    let on_select = Callback::from(clone!([picked], move |point| picked.set(Some(point))));
    let on_rest = Callback::from(clone!([store], move |at| store.update(|store| store.keep_attempt(at))));

    let (done, all) = plotted.progress();
    let is_running = done < all && !store.read().is_stopped;
    // Screen readers wait for the end, or they would read every batch.
    let is_busy = is_running && !results.is_complete();
    let described = if is_running && picked.is_none() { None } else { selected };
    html! {
        <section class="plot-panel" data-complete={results.is_complete().to_string()} data-filled={(done == all).to_string()} aria-labelledby="plot-title">
            <header>
                <h3 id="plot-title">{ results.title().into_html() }</h3>
                { draw_view_switch(plotted.view, &store) }
            </header>
            <PlotCanvas plot={Rc::clone(&plot)} size={*size} {selected} {on_resize} {on_select} on_open={open.clone()} />
            if results.experiment().slider().is_some() {
                <PlotSlider results={Arc::clone(results)} extent={place_slider(&plot, size.0)} {on_slide} {on_rest} />
            }
            <div class="plot-summary" role="status" aria-busy={is_busy.to_string()}>
                { (*summary).clone() }
                if let Some(text) = (*best_range).clone() { <p class="plot-caveat plot-best">{ text.into_html() }</p> }
            </div>
            <div class="plot-status">
                <p id="plot-point" role="status" aria-busy={is_busy.to_string()}>{ for described.and_then(|point| plot.describe(point)) }</p>
                if done < all {
                    { draw_progress(done, all, &store) }
                } else if let Some(point) = selected {
                    { button("plot-watch", say!("measure-watch"), "", clone!([open], move || open.emit(point))) }
                }
            </div>
            if let Some(why) = store.read().failure.clone() { <p class="trouble" role="alert">{ why }</p> }
            { table::draw_table(results, &plot, &open) }
            if plotted.sweep.coverage() == SweepCoverage::WholeCurve { <p class="plot-conditions">{ results.conditions() }</p> }
        </section>
    }
}

/// Returns the slider's ends in percent of the plot's width.
fn place_slider(plot: &PlotLayout, width: f64) -> (f64, f64) {
    let PlotLayout::Sweep(plot) = plot else { return CENTRED_SLIDER };
    let (from, to) = plot.slider_extent();
    (100.0 * from / width, 100.0 * to / width)
}

fn draw_summary(results: &ExperimentResults, focus: &ResultFocus) -> Html {
    html! {
        <>
            <p class="plot-finding">{ for results.headline(focus) }</p>
            { for results.caveats(focus).into_iter().map(|caveat| html! { <p class="plot-caveat">{ caveat.into_html() }</p> }) }
        </>
    }
}

fn draw_view_switch(view: PlotView, store: &StoreRef<ExperimentResultsStore>) -> Html {
    let label = match view {
        PlotView::Sweep => say!("plot-show-curves"),
        PlotView::Cumulative => say!("plot-show-dots"),
    };
    button(
        "plot-view",
        label,
        "small",
        clone!([store], move || store.update(ExperimentResultsStore::switch_view)),
    )
}

fn draw_progress(done: usize, all: usize, store: &StoreRef<ExperimentResultsStore>) -> Html {
    let is_stopped = store.read().is_stopped;
    let label = if is_stopped { say!("measure-resume") } else { say!("measure-stop") };
    html! {
        <>
            <label class="plot-progress">
                { say!("measure-progress", done, all).into_html() }
                <progress max={all.to_string()} value={done.to_string()} />
            </label>
            { button("plot-stop", label, "", clone!([store], move || store.update(|store| store.set_stopped(!is_stopped)))) }
        </>
    }
}
