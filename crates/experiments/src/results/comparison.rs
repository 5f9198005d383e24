//! Decides whether two settings differ in a percentile by more than chance.

use super::distribution::{PercentileStatistic, TrialDistribution};
use crate::metric::{MILLION, TrialMetric};

/// A smaller gap between two costs is no difference, however certain it is.
const NEGLIGIBLE_PERCENT: u64 = 10;
/// A wider gap between two costs is never called the same, even if it could be chance.
const WIDE_PERCENT: u64 = 15;
/// Near 0% and 100%, every gap in availability is relatively wide. So it also has to be this large.
const WIDE_AVAILABILITY_PPM: u64 = 20_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ComparisonVerdict {
    AboutSame,
    Different,
    /// The gap is wide, but there are too few trials to rule out chance.
    Undecided,
    /// The setting that looks better was spared faults.
    Unfair,
}

/// Compares a percentile of two samples at the significance level `level`.
pub(crate) fn compare(
    metric: TrialMetric,
    statistic: PercentileStatistic,
    samples: [&TrialDistribution; 2],
    level: f64,
) -> ComparisonVerdict {
    // Rounded, since a difference has to show in the sentence.
    let costs =
        samples.map(|it| it.value(statistic).map(|value| u64::from(metric.to_cost(metric.round(value)))));
    let [Some(one), Some(other)] = costs else { return ComparisonVerdict::Undecided };
    let gap = one.abs_diff(other);
    // Availability is measured from the nearer end of its scale: 98% is twice as bad as 99%, and 2% twice as good as 1%.
    let base = match metric {
        TrialMetric::Availability => one.min(other).min(u64::from(MILLION) - one.max(other)),
        _ => one.min(other),
    };
    let exceeds = |percent: u64| 100 * gap > percent * base;

    if exceeds(NEGLIGIBLE_PERCENT) && test_percentile(statistic, samples) < level {
        ComparisonVerdict::Different
    } else if exceeds(WIDE_PERCENT) && (metric != TrialMetric::Availability || gap > WIDE_AVAILABILITY_PPM) {
        ComparisonVerdict::Undecided
    } else {
        ComparisonVerdict::AboutSame
    }
}

/// Returns the p-value of Mood's test: do both samples have the same share of trials below their joint percentile?
fn test_percentile(statistic: PercentileStatistic, [one, other]: [&TrialDistribution; 2]) -> f64 {
    let total = one.count() + other.count();
    let wanted = statistic.rank_among(total) + 1;
    let count_below = |cost: u64| one.count_below(cost) + other.count_below(cost);

    // Bisect for the joint percentile: the highest cost with fewer than `wanted` trials below it.
    let mut percentile = 0;
    for bit in (0..u32::BITS).rev() {
        if count_below(percentile | 1 << bit) < wanted {
            percentile |= 1 << bit;
        }
    }

    // Tied trials go to the side that makes the split more even.
    let imbalance = |cost: &u64| (2 * count_below(*cost)).abs_diff(total);
    let split = std::cmp::min_by_key(percentile + 1, percentile, imbalance);
    let below = [one, other].map(|it| it.count_below(split));
    test_exactly(below, [one.count(), other.count()])
}

/// Returns the two-sided p-value of Fisher's exact test, for two samples' hits and sizes.
fn test_exactly(hits: [usize; 2], sizes: [usize; 2]) -> f64 {
    let all_hits = hits[0] + hits[1];
    let possible = all_hits.saturating_sub(sizes[1])..=all_hits.min(sizes[0]);
    let mode = ((all_hits as u64 + 1) * (sizes[0] as u64 + 1) / (sizes[0] + sizes[1] + 2) as u64) as usize;
    // The chance of k + 1 hits in the first sample, divided by that of k.
    let ratio = |k: usize| {
        (sizes[0] - k) as f64 * (all_hits - k) as f64
            / ((k + 1) as f64 * (sizes[1] + k + 1 - all_hits) as f64)
    };

    // Chances are relative to that of the mode, so that none overflows.
    let mut chances = vec![(mode, 1.0)];
    let mut chance = 1.0;
    for k in mode..*possible.end() {
        chance *= ratio(k);
        chances.push((k + 1, chance));
    }
    chance = 1.0;
    for k in (*possible.start()..mode).rev() {
        chance /= ratio(k);
        chances.push((k, chance));
    }

    let sum = |keep: &dyn Fn(usize) -> bool| -> f64 {
        chances.iter().filter(|(k, _)| keep(*k)).map(|(_, chance)| chance).sum()
    };
    2.0 * sum(&|k| k <= hits[0]).min(sum(&|k| k >= hits[0])) / sum(&|_| true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_exact_test_counts_the_ways_to_deal_the_hits() {
        for (hits, sizes, expected) in
            [([4, 0], [4, 4], 2.0 / 70.0), ([1, 3], [4, 4], 34.0 / 70.0), ([2, 0], [2, 8], 2.0 / 45.0)]
        {
            assert!((test_exactly(hits, sizes) - expected).abs() < 1e-12, "{hits:?}");
        }
        assert!(test_exactly([500_000, 500_000], [1_000_000; 2]) > 0.99);
    }
}
