//! The numbers that a lesson's step is about, which its headline states and its plot draws.

use super::distribution::TrialDistribution;
use super::result_assertions::{CurveStatistic, MeasuredClaim};
use std::ops::RangeInclusive;

/// What to report of an experiment's results. By default, the medians are compared.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ResultFocus {
    /// The statistics to state, each with the indexes of its curves.
    pub(crate) asked: Vec<(CurveStatistic, Vec<usize>)>,
    goals: Vec<MeasuredClaim>,
    /// A learner can't change a lesson's parameters, and so gets no advice on them.
    pub(crate) is_in_lesson: bool,
}

impl ResultFocus {
    /// Returns the focus of a lesson's step: the numbers in its goals, or else the statistic that its answers
    /// compare most often.
    #[must_use]
    pub fn for_lesson_step(goals: &[MeasuredClaim], answers: &[MeasuredClaim]) -> ResultFocus {
        let mut asked = group_by_statistic(goals);
        if asked.is_empty() {
            asked
                .extend(group_by_statistic(answers).into_iter().rev().max_by_key(|(_, curves)| curves.len()));
        }
        ResultFocus { asked, goals: goals.to_vec(), is_in_lesson: true }
    }

    /// Returns the statistic to plot, and the last curve of which it is asked. The slider's curve is the last.
    fn find_plotted(&self) -> Option<(CurveStatistic, usize)> {
        let (statistic, curves) = self.asked.iter().find(|(it, _)| *it != CurveStatistic::Unfinished)?;
        Some((*statistic, *curves.iter().max()?))
    }

    pub(crate) fn is_about(&self, curve: usize) -> bool {
        self.asked.iter().any(|(_, curves)| curves.contains(&curve))
    }

    pub(crate) fn statistic(&self) -> CurveStatistic {
        self.find_plotted().map_or(CurveStatistic::MEDIAN, |(statistic, _)| statistic)
    }

    /// Returns the name of the statistic to plot: `best`, `median`, `p99`, `worst` or `mean`.
    #[must_use]
    pub fn statistic_name(&self) -> &'static str {
        self.statistic().name()
    }

    /// Returns the value to plot, or `None` if unfinished trials leave it unknown.
    #[must_use]
    pub fn value(&self, distribution: &TrialDistribution) -> Option<u32> {
        self.statistic().evaluate(distribution)
    }

    /// Returns the plotted values that the goals allow. An open end is 0 or `u32::MAX`.
    #[must_use]
    pub fn target(&self) -> Option<RangeInclusive<u32>> {
        let (statistic, curve) = self.find_plotted()?;
        self.find_target(statistic, curve)
    }

    pub(crate) fn find_target(&self, statistic: CurveStatistic, curve: usize) -> Option<RangeInclusive<u32>> {
        let bounds = self.goals.iter().flat_map(|goal| goal.list_bounds(statistic, curve));
        bounds.reduce(|one, other| *one.start().max(other.start())..=*one.end().min(other.end()))
    }
}

fn group_by_statistic(claims: &[MeasuredClaim]) -> Vec<(CurveStatistic, Vec<usize>)> {
    let mut groups: Vec<(CurveStatistic, Vec<usize>)> = Vec::new();
    for (statistic, curve) in claims.iter().flat_map(MeasuredClaim::list_statistics) {
        match groups.iter_mut().find(|(known, _)| *known == statistic) {
            Some((_, curves)) => curves.push(curve),
            None => groups.push((statistic, vec![curve])),
        }
    }
    groups
}
