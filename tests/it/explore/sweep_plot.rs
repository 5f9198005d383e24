//! The plot of result against setting.

use wavetank::explore::measure::SweepCoverage::{self, Attempts, WholeCurve};
use wavetank::explore::measure::{
    Experiment, ExperimentResults, MeasuredClaim, PlotPoint, ResultFocus, SweepPlot, SweepResults,
    preset_names,
};

/// A write takes four times the latency.
const EXACT: &str = "commit fsync=0 trials=3 slider=latency={10..50}";

fn measure(words: &str, coverage: SweepCoverage) -> SweepResults {
    let experiment = Experiment::parse(&words.replace(' ', "\n")).unwrap();
    SweepResults::new(ExperimentResults::new(experiment), coverage).complete(1, |_| true)
}

fn slide(sweep: &SweepResults, at: u32) -> SweepResults {
    let moved = sweep.current().experiment().with_slider_at(&at.to_string()).unwrap();
    sweep.reused_for(moved, sweep.coverage()).complete(1, |_| true)
}

fn lay_out(sweep: &SweepResults) -> SweepPlot {
    SweepPlot::new(sweep, &ResultFocus::default(), 800.0, 400.0)
}

fn list_names(sweep: &SweepResults) -> String {
    let plot = lay_out(sweep);
    let curves = (0..).map_while(|dot| plot.find_curve(dot));
    Vec::from_iter(curves.map(|(results, curve)| results.curves()[curve].name())).join(" ")
}

fn locate_dot(plot: &SweepPlot, dot: usize) -> (f64, f64) {
    plot.locate(plot.list_points(dot).unwrap()[1]).unwrap()
}

#[test]
fn a_lesson_has_dots_only_for_kept_attempts_and_the_slider() {
    let mut sweep = slide(&measure(EXACT, Attempts), 41);
    sweep.keep_attempt(41);
    assert_eq!(list_names(&slide(&slide(&sweep, 33), 22)), "latency=10 latency=22 latency=41");

    let whole = measure(EXACT, WholeCurve);
    assert_eq!(lay_out(&whole).distributions().count(), 9);
    assert_eq!(list_names(&whole.reused_for(whole.current().experiment().clone(), Attempts)), "latency=10");
}

#[test]
fn varied_values_are_dots_on_the_slider_or_beside_it_or_series() {
    let same = measure(&format!("{EXACT} vary=latency=50,10,5-20"), Attempts);
    assert_eq!(list_names(&same), "latency=5-20 latency=10 latency=50");
    let plot = lay_out(&same);
    assert_eq!((locate_dot(&plot, 1).0, locate_dot(&plot, 2).0), plot.slider_extent());

    let other = slide(&measure(&format!("{EXACT} vary=servers=3,5"), Attempts), 20);
    assert_eq!(list_names(&other), "servers=3 servers=5 servers=3 servers=5");
    assert_eq!(list_names(&measure("commit trials=1 vary=servers=5,3", WholeCurve)), "servers=5 servers=3");
}

#[test]
fn an_attempt_beyond_the_axis_is_marked_and_moves_no_dot() {
    // Of the positions that fix the axis, only the first has a finished trial.
    let first = measure("commit fsync=0 trials=3 limit=100 slider=latency={1..100}", Attempts);
    let [before, after] = [&first, &slide(&first, 21)].map(lay_out);
    assert_eq!(locate_dot(&before, 0), locate_dot(&after, 0));
    assert!(!before.to_svg().contains("plot-clipped") && !before.to_svg().contains("unfinished"));
    assert!(after.to_svg().contains("plot-clipped") && after.to_svg().contains(">84 ms<"));

    let unfinished = lay_out(&slide(&first, 40));
    assert!(unfinished.to_svg().contains(">unfinished<"));
    assert!(locate_dot(&unfinished, 1).1 < locate_dot(&after, 1).1);
}

#[test]
fn the_target_ends_at_its_value() {
    let sweep = measure(&format!("{EXACT} at=25"), Attempts);
    for goal in ["median(1) < 100", "p99(1) <= 100"] {
        let goal = MeasuredClaim::parse(goal, sweep.current().experiment()).unwrap();
        let plot = SweepPlot::new(&sweep, &ResultFocus::for_lesson_step(&[goal], &[]), 800.0, 400.0);
        let edge = format!(r#" y="{:.1}" width="#, locate_dot(&plot, 0).1);
        assert!(plot.to_svg().contains(&edge) && plot.to_svg().contains(">target: 100 ms<"));
    }
}

#[test]
fn a_dot_is_its_median_trial_and_its_spread_ends_at_the_worst() {
    let plot = lay_out(&measure("failover trials=21 slider=servers={3..5}", WholeCurve));
    for (dot, distribution) in plot.distributions().enumerate() {
        for point in [10, 20].map(|rank| PlotPoint::new(dot, rank)) {
            let (x, y) = plot.locate(point).unwrap();
            assert_eq!(plot.find_nearest(x + 2.0, y), Some(point));
            let (results, curve) = plot.find_curve(dot).unwrap();
            let plotted = distribution.get(point.rank).unwrap();
            assert_eq!(results.replay(curve, plotted.trial).unwrap().value, plotted.value);
        }
    }
}

#[test]
fn every_dot_of_every_preset_lies_within_the_plot() {
    let extremes =
        ["commit latency=0 fsync=0", "availability fault=none duration=1000", "commit loss=100 limit=100"];
    for words in preset_names().chain(extremes) {
        let sweep = measure(&format!("{words} trials=2"), WholeCurve);
        for (width, height) in [(300.0, 150.0), (1000.0, 480.0)] {
            let plot = SweepPlot::new(&sweep, &ResultFocus::default(), width, height);
            assert!(!plot.to_svg().contains("NaN") && !plot.to_svg().contains("plot-clipped"), "{words}");
            for point in (0..plot.distributions().count()).flat_map(|dot| plot.list_points(dot).unwrap()) {
                let (x, y) = plot.locate(point).unwrap();
                assert!((0.0..=width).contains(&x) && (0.0..=height).contains(&y), "{words}: {x} {y}");
            }
        }
    }
}

#[test]
fn the_worst_trial_is_that_of_the_setting_which_a_question_is_about() {
    let sweep = measure("commit trials=1 vary=latency=10,20,30", Attempts);
    let answer = MeasuredClaim::parse("median(2) < 100", sweep.current().experiment()).unwrap();
    let asked = SweepPlot::new(&sweep, &ResultFocus::for_lesson_step(&[], &[answer]), 800.0, 400.0);
    assert_eq!([asked, lay_out(&sweep)].map(|plot| plot.find_worst().unwrap().curve), [1, 2]);
}
