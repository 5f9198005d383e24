//! The axis of a plot's measured values, from the best to the worst.

use crate::metric::{MILLION, TrialMetric};
use std::ops::RangeInclusive;

/// Times get a logarithmic axis if the longest is this many times the shortest.
const LOGARITHMIC_FROM: u64 = 12;

/// An axis between two round numbers. A cost is a measured value, converted so that less is better.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MetricPlotAxis {
    least: u64,
    most: u64,
    is_logarithmic: bool,
    pub(crate) ticks: Vec<u64>,
}

/// Returns 10, 20, 50, 100 and so on.
fn list_round_numbers() -> impl DoubleEndedIterator<Item = u64> {
    (1..11).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10_u64.pow(exponent)))
}

impl MetricPlotAxis {
    /// Returns an axis that covers `costs`, with at most about `ticks_max` ticks.
    pub(crate) fn new(metric: TrialMetric, costs: RangeInclusive<u32>, ticks_max: u64) -> MetricPlotAxis {
        let is_share = metric == TrialMetric::Availability;
        let low = if is_share { 0 } else { u64::from(*costs.start()) };
        let high = u64::from(*costs.end());
        if low >= 10 && high >= LOGARITHMIC_FROM * low {
            return MetricPlotAxis::logarithmic(low, high, ticks_max);
        }

        // Ticks are labelled with three digits, so they must differ in those.
        let step_min = ((high - low) / ticks_max.saturating_sub(1).max(1)).max(high / 100);
        let step_min = if is_share { step_min.max(1000) } else { step_min };
        let step = list_round_numbers().find(|step| *step >= step_min).unwrap_or(high);

        let least = low / step * step;
        let most = high.next_multiple_of(step).max(least + step);
        let most = if is_share { most.min(MILLION.into()) } else { most };
        let ticks = (least / step..=most / step).map(|index| index * step).collect();
        MetricPlotAxis { least, most, is_logarithmic: false, ticks }
    }

    /// Like [`MetricPlotAxis::new`], but a linear axis begins at zero, so that small differences look small.
    pub(crate) fn from_zero_if_linear(
        metric: TrialMetric,
        costs: RangeInclusive<u32>,
        ticks_max: u64,
    ) -> MetricPlotAxis {
        let axis = MetricPlotAxis::new(metric, costs.clone(), ticks_max);
        if axis.is_logarithmic { axis } else { MetricPlotAxis::new(metric, 0..=*costs.end(), ticks_max) }
    }

    fn logarithmic(low: u64, high: u64, ticks_max: u64) -> MetricPlotAxis {
        let least = list_round_numbers().rfind(|round| *round <= low).unwrap_or(low);
        let most = list_round_numbers().find(|round| *round >= high).unwrap_or(high);
        let mut ticks: Vec<u64> = list_round_numbers().filter(|tick| (least..=most).contains(tick)).collect();
        if ticks.len() as u64 > ticks_max {
            let powers: Vec<u64> =
                ticks.iter().copied().filter(|tick| *tick == 10_u64.pow(tick.ilog10())).collect();
            // One tick alone would give no scale.
            ticks = if powers.len() > 1 { powers } else { ticks.into_iter().step_by(2).collect() };
        }
        MetricPlotAxis { least, most, is_logarithmic: true, ticks }
    }

    pub(crate) fn covers(&self, cost: u32) -> bool {
        (self.least..=self.most).contains(&cost.into())
    }

    /// Returns the position of `cost` on the axis, from 0 to 1.
    pub(crate) fn position_of(&self, cost: u64) -> f64 {
        let scale = |cost: u64| if self.is_logarithmic { (cost as f64).ln() } else { cost as f64 };
        (scale(cost) - scale(self.least)) / (scale(self.most) - scale(self.least))
    }
}
