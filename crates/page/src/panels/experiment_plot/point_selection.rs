//! The selected point of a plot, and how keys move it.

use super::plot_layout::PlotLayout;
use wavetank_experiments::{CumulativePlot, PercentileStatistic, PlotPoint, SweepPlot, TrialMetric};

/// The point that is selected until the user picks one: the worst trial at the slider's position.
pub fn select_worst(plot: &PlotLayout) -> Option<PlotPoint> {
    match plot {
        PlotLayout::Sweep(plot) => plot.find_worst(),
        PlotLayout::Cumulative(plot, results) => {
            find_worst_on_curve(plot, results.experiment().slider_curve())
        }
    }
}

fn find_worst_on_curve(plot: &CumulativePlot, curve: Option<usize>) -> Option<PlotPoint> {
    let worst_curve = || {
        let begun = plot.distributions().iter().enumerate().filter(|(_, it)| it.count() > 0);
        // A curve without a finished trial has no end to point at.
        begun
            .max_by_key(|(_, it)| (it.unfinished() < it.count(), it.badness(PercentileStatistic::Worst)))
            .map(|(curve, _)| curve)
    };
    plot.find(curve.or_else(worst_curve)?, PercentileStatistic::Worst)
}

/// Returns the point that a key selects, or `None` if the plot has no use for the key.
pub fn move_by_key(plot: &PlotLayout, from: PlotPoint, key: &str, is_fine: bool) -> Option<PlotPoint> {
    match plot {
        PlotLayout::Sweep(plot) => move_among_dots(plot, from, key),
        PlotLayout::Cumulative(plot, results) => {
            move_along_curves(plot, results.experiment().metric(), from, key, is_fine)
        }
    }
}

/// Left and right go to the next dot. Up and down move between a dot and the ends of its spread.
fn move_among_dots(plot: &SweepPlot, from: PlotPoint, key: &str) -> Option<PlotPoint> {
    let mut dots =
        (0..plot.distributions().count()).filter_map(|dot| plot.list_points(dot)).map(|[_, own, _]| own);
    let mut spread = plot.list_points(from.curve)?.into_iter();
    let to_better = if plot.metric() == TrialMetric::Availability { "ArrowUp" } else { "ArrowDown" };
    let next = match key {
        "ArrowLeft" => dots.rfind(|point| point.curve < from.curve),
        "ArrowRight" => dots.find(|point| point.curve > from.curve),
        "Home" => dots.next(),
        "End" => dots.next_back(),
        _ if key == to_better => spread.rfind(|point| point.rank < from.rank),
        "ArrowUp" | "ArrowDown" => spread.find(|point| point.rank > from.rank),
        _ => return None,
    };
    Some(next.unwrap_or(from))
}

/// Left and right move by a hundredth of the trials, or by one with Shift.
fn move_along_curves(
    plot: &CumulativePlot,
    metric: TrialMetric,
    from: PlotPoint,
    key: &str,
    is_fine: bool,
) -> Option<PlotPoint> {
    let counts: Vec<usize> = plot.distributions().iter().map(|it| it.count()).collect();
    let (PlotPoint { curve, rank, .. }, curves) = (from, counts.len());
    let step = if is_fine { 1 } else { (counts[curve] / 100).max(1) };
    let to_better = if metric == TrialMetric::Availability { "ArrowRight" } else { "ArrowLeft" };
    let (curve, rank) = match key {
        _ if key == to_better => (curve, rank.saturating_sub(step)),
        "ArrowLeft" | "ArrowRight" => (curve, rank + step),
        "Home" => (curve, 0),
        "End" => (curve, usize::MAX),
        "ArrowUp" => ((curve + curves - 1) % curves, rank),
        "ArrowDown" => ((curve + 1) % curves, rank),
        _ => return None,
    };
    Some(counts[curve].checked_sub(1).map_or(from, |last| PlotPoint::new(curve, rank.min(last))))
}
