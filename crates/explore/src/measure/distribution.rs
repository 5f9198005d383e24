//! The values of a setting's trials, from the best to the worst.

use super::metric::Metric;

/// The cost of a trial that did not finish. It ranks last.
const UNFINISHED: u32 = u32::MAX;

/// A trial that stands for many.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Statistic {
    /// The shortest time, or the highest availability.
    Best,
    /// Half of the trials are at least as good.
    Median,
    /// 99 in 100 trials are at least as good.
    P99,
    /// An unfinished trial, if there is one.
    Worst,
}

/// A trial and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TrialResult {
    /// Its number, from 0.
    pub trial: u32,
    /// `None` if it did not finish.
    pub value: Option<u32>,
}

/// The trials of one setting, by rank. Unfinished ones count in every percentile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Distribution {
    metric: Metric,
    /// The cost in the upper half, and the trial's number in the lower one.
    ranked: Vec<u64>,
}

impl Distribution {
    pub(super) fn new(metric: Metric, values: &[Option<u32>]) -> Distribution {
        let key = |(trial, value): (u64, &Option<u32>)| {
            u64::from(value.map_or(UNFINISHED, |value| metric.cost(value))) << 32 | trial
        };
        let mut ranked: Vec<u64> = (0..).zip(values).map(key).collect();
        ranked.sort_unstable();
        Distribution { metric, ranked }
    }

    /// The number of trials.
    #[must_use]
    pub fn count(&self) -> usize {
        self.ranked.len()
    }

    /// The number of trials that did not finish.
    #[must_use]
    pub fn unfinished(&self) -> usize {
        self.count() - self.ranked.partition_point(|key| (key >> 32) < u64::from(UNFINISHED))
    }

    /// The trial of a rank, from 0.
    #[must_use]
    pub fn get(&self, rank: usize) -> Option<TrialResult> {
        let trial = *self.ranked.get(rank)? as u32;
        Some(TrialResult { trial, value: self.cost(rank).map(|cost| self.metric.cost(cost)) })
    }

    pub(super) fn cost(&self, rank: usize) -> Option<u32> {
        Some((self.ranked.get(rank)? >> 32) as u32).filter(|cost| *cost != UNFINISHED)
    }

    /// A percentile is the nearest rank, so it is always the value of a trial.
    #[must_use]
    pub fn rank(&self, statistic: Statistic) -> usize {
        let percent = match statistic {
            Statistic::Best => 0,
            Statistic::Median => 50,
            Statistic::P99 => 99,
            Statistic::Worst => 100,
        };
        (self.count() * percent).div_ceil(100).saturating_sub(1)
    }

    /// `None` if that trial did not finish.
    #[must_use]
    pub fn value(&self, statistic: Statistic) -> Option<u32> {
        self.get(self.rank(statistic))?.value
    }

    /// A key by which worse distributions come later.
    #[must_use]
    pub fn badness(&self, statistic: Statistic) -> impl Ord + use<> {
        (self.cost(self.rank(statistic)).unwrap_or(UNFINISHED), self.unfinished())
    }

    /// `None` unless every trial has finished.
    #[must_use]
    pub fn mean(&self) -> Option<u32> {
        let sum: Option<u64> = (0..self.count()).map(|rank| self.get(rank)?.value.map(u64::from)).sum();
        u32::try_from(sum?.checked_div(self.count() as u64)?).ok()
    }
}
