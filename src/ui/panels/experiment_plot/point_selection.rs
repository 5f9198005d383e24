//! The selected point of a plot, and how keys move it.

use crate::explore::measure::{CumulativePlot, PercentileStatistic, PlotPoint};

/// The point that is selected until the user picks one: the worst trial of a curve.
pub fn select_worst(plot: &CumulativePlot, curve: Option<usize>) -> Option<PlotPoint> {
    let worst_curve = || {
        let begun = plot.distributions().iter().enumerate().filter(|(_, it)| it.count() > 0);
        begun.max_by_key(|(_, it)| it.badness(PercentileStatistic::Worst)).map(|(curve, _)| curve)
    };
    plot.find(curve.or_else(worst_curve)?, PercentileStatistic::Worst)
}

/// Returns the point that a key selects. Left and right move by a hundredth of the trials, or by one with
/// Shift.
pub fn move_by_key(plot: &CumulativePlot, from: PlotPoint, key: &str, is_fine: bool) -> Option<PlotPoint> {
    let counts: Vec<usize> = plot.distributions().iter().map(|it| it.count()).collect();
    let (PlotPoint { curve, rank, .. }, curves) = (from, counts.len());
    let step = if is_fine { 1 } else { (counts[curve] / 100).max(1) };
    let (curve, rank) = match key {
        "ArrowLeft" => (curve, rank.saturating_sub(step)),
        "ArrowRight" => (curve, rank + step),
        "Home" => (curve, 0),
        "End" => (curve, usize::MAX),
        "ArrowUp" => ((curve + curves - 1) % curves, rank),
        "ArrowDown" => ((curve + 1) % curves, rank),
        _ => return None,
    };
    Some(counts[curve].checked_sub(1).map_or(from, |last| PlotPoint::new(curve, rank.min(last))))
}
