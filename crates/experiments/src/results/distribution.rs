//! The values of a setting's trials, from the best to the worst.

use crate::metric::TrialMetric;

/// The cost of a trial that did not finish. It ranks last.
const UNFINISHED: u32 = u32::MAX;

/// A statistic that selects one trial by its rank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PercentileStatistic {
    /// The shortest time, or the highest availability.
    Best,
    /// Half of the trials are at least as good.
    Median,
    /// 99 in 100 trials are at least as good.
    P99,
    /// The longest time or the lowest availability; or an unfinished trial, if there is one.
    Worst,
}

impl PercentileStatistic {
    /// Returns the rank that the statistic selects among `count` trials.
    pub(crate) fn rank_among(self, count: usize) -> usize {
        let percent = match self {
            PercentileStatistic::Best => 0,
            PercentileStatistic::Median => 50,
            PercentileStatistic::P99 => 99,
            PercentileStatistic::Worst => 100,
        };
        (count * percent).div_ceil(100).saturating_sub(1)
    }
}

/// A trial and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TrialResult {
    /// The trial's number, from 0.
    pub trial: u32,
    /// The measured value, or `None` if the trial did not finish.
    pub value: Option<u32>,
}

/// The trials of one setting, by rank. Unfinished ones count in every percentile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialDistribution {
    metric: TrialMetric,
    /// Sorted keys, each with a trial's cost in the upper 32 bits and its number in the lower 32.
    ranked: Vec<u64>,
}

impl TrialDistribution {
    pub(crate) fn new(metric: TrialMetric, values: &[Option<u32>]) -> TrialDistribution {
        let key = |(trial, value): (u64, &Option<u32>)| {
            u64::from(value.map_or(UNFINISHED, |value| metric.to_cost(value))) << 32 | trial
        };
        let mut ranked: Vec<u64> = (0..).zip(values).map(key).collect();
        ranked.sort_unstable();
        TrialDistribution { metric, ranked }
    }

    /// The number of trials.
    #[must_use]
    pub fn count(&self) -> usize {
        self.ranked.len()
    }

    /// The number of trials that did not finish.
    #[must_use]
    pub fn unfinished(&self) -> usize {
        self.count() - self.count_below(UNFINISHED.into())
    }

    /// Returns the trial at `rank`, where 0 is the best.
    #[must_use]
    pub fn get(&self, rank: usize) -> Option<TrialResult> {
        let trial = *self.ranked.get(rank)? as u32;
        Some(TrialResult { trial, value: self.cost(rank).map(|cost| self.metric.to_cost(cost)) })
    }

    pub(crate) fn cost(&self, rank: usize) -> Option<u32> {
        Some((self.ranked.get(rank)? >> 32) as u32).filter(|cost| *cost != UNFINISHED)
    }

    /// Returns the rank that `statistic` selects. Percentiles use the nearest rank, so each is the value of a
    /// real trial.
    #[must_use]
    pub fn rank(&self, statistic: PercentileStatistic) -> usize {
        statistic.rank_among(self.count())
    }

    /// Counts the trials whose cost is less than `cost`.
    pub(crate) fn count_below(&self, cost: u64) -> usize {
        self.ranked.partition_point(|key| (key >> 32) < cost)
    }

    /// Returns the value of `statistic`, or `None` if its trial did not finish.
    #[must_use]
    pub fn value(&self, statistic: PercentileStatistic) -> Option<u32> {
        self.get(self.rank(statistic))?.value
    }

    /// Returns a sort key by which worse distributions come later.
    #[must_use]
    pub fn badness(&self, statistic: PercentileStatistic) -> impl Ord + use<> {
        (self.cost(self.rank(statistic)).unwrap_or(UNFINISHED), self.unfinished())
    }

    /// Returns the mean, or `None` unless every trial has finished.
    #[must_use]
    pub fn mean(&self) -> Option<u32> {
        let sum: Option<u64> = (0..self.count()).map(|rank| self.get(rank)?.value.map(u64::from)).sum();
        u32::try_from(sum?.checked_div(self.count() as u64)?).ok()
    }
}
