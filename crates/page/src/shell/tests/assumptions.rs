//! The page says what it has assumed, and what a result does not rest on.

use super::harness::tab::Tab;
use crate::commands::try_dispatch_raw;
use crate::panels::experiment_plot::PlottedResults;
use crate::panels::experiment_plot::results_store::{ExperimentResultsStore, PlotView};
use crate::state::setup::screen_route::ScreenRoute;
use wavetank_experiments::{Experiment, ExperimentResults, SweepCoverage, SweepResults};

/// S3 starts an election in term 2, which S1 leads. Only S2 receives its request.
fn challenge(state: &str) -> Tab {
    let tab = Tab::open(&format!("?seed=1&state={}", state.replace(' ', "%20")));
    let partition = serde_json::json!({ "partition": { "groups": [["S1"], ["S2", "S3"]] } });
    try_dispatch_raw(&tab.run(), serde_json::from_value(partition).unwrap()).unwrap();
    tab.perform("fire S3");
    tab.run_for(60);
    tab
}

#[test]
fn a_typed_state_shows_the_vote_that_keeps_a_second_leader_out() {
    let tab = challenge("S1:L2 12 / S2:F2 1 / S3:F1 1");
    let leads =
        tab.run().with_run(|run| Vec::from_iter(run.world().servers().iter().map(|it| it.node.is_leader())));
    assert_eq!(leads, [true, false, false]);
    let votes = tab.render().text(".state-votes");
    assert!(votes.contains("assumed") && votes.contains("S2 for S1"), "{votes}");
}

#[test]
fn a_start_that_causes_a_violation_gets_the_blame_and_no_rule_is_offered_as_the_cure() {
    let text = challenge("S1:L2 12 / S2:F2 1 v3 / S3:F1 1").render().text(".broken-panel");
    assert!(text.contains("The starting state is to blame, not Raft") && !text.contains("Turn on"), "{text}");
}

#[test]
fn a_sweep_names_its_best_range_once_it_is_complete() {
    let tab = Tab::open("?measure=packet-loss&trials=60");
    assert!(!tab.render().has(".plot-best"));
    let ScreenRoute::Measure(text) = &tab.page().screen else { panic!("another screen is open") };
    let results = ExperimentResults::new(Experiment::parse_interactive(text).unwrap());
    let sweep = SweepResults::new(results, SweepCoverage::WholeCurve).complete(1, |_| true);
    let plotted = PlottedResults { sweep, view: PlotView::Sweep };
    tab.page().store::<ExperimentResultsStore>().update(|store| store.plotted = Some(plotted));
    let best = tab.render().text(".plot-best");
    assert!(best.starts_with("Median write time is best with ") && best.contains("0%"), "{best}");
}

#[test]
fn an_address_takes_seconds() {
    let election = Tab::open("?seed=7&election=1s-2s").run().recording().setup.options.raft.election;
    assert_eq!((election.min_us, election.max_us), (1_000_000, 2_000_000));
}
