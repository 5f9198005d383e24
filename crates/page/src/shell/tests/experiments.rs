//! The screen of an experiment whose trials have all run.

use super::harness::probes::{assert_contains, of_servers, take_notices};
use super::harness::tab::Tab;
use crate::panels::experiment_plot::plot_layout::PlotLayout;
use crate::panels::experiment_plot::point_selection::{move_by_key, select_worst};
use crate::panels::experiment_plot::results_store::ExperimentResultsStore;
use crate::panels::experiment_plot::*;
use crate::screens::measure::opened_trial::open_trial;
use crate::state::setup::screen_route::ScreenRoute;
use crate::state::store::StoreRef;
use serde_json::json;
use wavetank_experiments::{Experiment, PlotPoint, ResultFocus, SweepCoverage};

/// A write takes four times the latency.
const EXACT: &str = "?measure=commit&fsync=0&trials=20&vary=latency=5&slider=latency={1..50}&at=10";

fn store(tab: &Tab) -> StoreRef<ExperimentResultsStore> {
    tab.page().store()
}

/// Opens an address, and does the work of its workers.
fn open_measured(address: &str) -> Tab {
    let tab = Tab::open(address);
    let ScreenRoute::Measure(text) = &tab.page().screen else { panic!("{address} is no experiment") };
    let experiment = Experiment::parse_interactive(text).unwrap();
    let PlottedResults { sweep, view } =
        store(&tab).read().results_of(&experiment, SweepCoverage::WholeCurve);
    store(&tab)
        .update(|store| store.plotted = Some(PlottedResults { sweep: sweep.complete(1, |_| true), view }));
    tab
}

fn lay_out(tab: &Tab) -> PlotLayout {
    PlotLayout::new(store(tab).read().plotted.as_ref().unwrap(), &ResultFocus::default(), (640.0, 320.0))
}

/// Opens the trial of a point, and returns the point's description.
fn open_point(tab: &Tab, point: PlotPoint) -> String {
    let plot = lay_out(tab);
    let experiment = store(tab).read().plotted.as_ref().unwrap().sweep.current().experiment().clone();
    open_trial(&tab.page(), &experiment, &plot.replay(point).unwrap(), plot.describe(point).unwrap());
    tab.finish_loading();
    plot.describe(point).unwrap().to_string().replace('\u{a0}', " ")
}

#[test]
fn keys_move_among_the_dots_and_along_the_curves() {
    let tab = open_measured(EXACT);
    for moves in [
        &[("ArrowRight", "15 ms", ": 60 ms (seed 10)"), ("ArrowUp", "15 ms", ": 60 ms (seed 20)")][..],
        &[
            ("ArrowLeft", "10 ms", ": 40 ms (seed 19)"),
            ("ArrowDown", "5 ms", ": 20 ms (seed 19)"),
            ("Home", "5 ms", ": 20 ms (seed 1)"),
        ],
    ] {
        let plot = lay_out(&tab);
        let mut point = select_worst(&plot).unwrap();
        for (key, setting, trial) in moves {
            point = move_by_key(&plot, point, key, false).unwrap();
            let text = plot.describe(point).unwrap().to_string().replace('\u{a0}', " ");
            assert!(text.starts_with(setting) && text.contains(trial), "{key}: {text}");
        }
        store(&tab).update(ExperimentResultsStore::switch_view);
    }
}

#[test]
fn a_trial_opens_just_before_the_crash_and_takes_as_long_as_its_point_says() {
    let tab = open_measured("?measure=failover&vary=timeout=50,150&trials=20");
    store(&tab).update(ExperimentResultsStore::switch_view);
    let described = open_point(&tab, PlotPoint::new(1, 6));
    let run = tab.run();
    assert_eq!((tab.render().text(".rail"), of_servers(&run, "up")[0].clone()), (String::new(), json!(true)));
    tab.perform("step");
    assert_eq!(of_servers(&run, "up")[0], false);

    let crashed_us = run.now_us();
    let is_known = || {
        let leaders = of_servers(&run, "leader");
        leaders[1].is_string() && leaders[1] != "S1" && (2..5).all(|server| leaders[server] == leaders[1])
    };
    assert!((0..1000).any(|_| tab.try_perform("step").is_ok() && is_known()));
    let (shown_ms, seed) = described.rsplit_once(": ").unwrap().1.split_once(" ms ").unwrap();
    assert_eq!(shown_ms, (run.now_us() - crashed_us).div_ceil(1000).to_string());
    assert_contains(seed, &format!("(seed {})", run.setup().seed));
}

#[test]
fn the_note_on_a_trial_stays_behind_when_back_returns_to_the_plot() {
    let tab = open_measured(EXACT);
    let described = open_point(&tab, PlotPoint::new(0, 0));
    tab.render().assert_says(".notice", &format!("{}. Press Play", described.trim_end_matches('.')));
    tab.run().notices().mark_shown(tab.run().notices().current().unwrap().id);
    tab.back();
    let page = tab.render();
    assert!(page.has(".plot-panel[data-filled=true]") && !page.has(".notice"));
}

#[test]
fn an_address_with_foreign_and_misspelt_parameters_still_plots_and_gives_its_hint() {
    let tab = open_measured("?measure=commit&trials=5&utm_source=mail&lost=5");
    assert!(tab.render().has(".plot-panel[data-filled=true]"));
    assert_eq!(take_notices(&tab.page()), "‘lost=5’ in the address was ignored (did you mean ‘loss’?).");
}

#[test]
fn an_embedded_experiment_has_only_its_plot_and_a_trial_has_a_way_back() {
    let tab = open_measured(&format!("{EXACT}&embed"));
    let page = tab.render();
    assert!(
        page.has(".plot-slider")
            && page.has("[data-do=plot-watch]")
            && !page.has("header.top, .measure-form")
    );
    assert_eq!(page.text(".show-end a"), "Open in Wavetank");
    assert!(!page.attribute(".show-end a", "href").unwrap().contains("embed"));
    open_point(&tab, PlotPoint::new(0, 0));
    assert!(tab.render().has(".embed [data-do=plot-back]"));
}
