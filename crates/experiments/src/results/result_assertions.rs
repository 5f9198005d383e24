//! Conditions on the results of an experiment, with which a lesson proves its answers and states its goals.

use super::distribution::{PercentileStatistic, TrialDistribution};
use super::trial_runner_and_results::ExperimentResults;
use crate::settings::experiment_parser::Experiment;
use std::cmp::Ordering::{self, Equal, Greater, Less};
use std::ops::RangeInclusive;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::options::number_parsing_and_formatting::decimal;

/// The comparison operators. Longer ones come first, so that `<=` is not read as `<`.
const OPERATORS: [(&str, &[Ordering]); 5] =
    [("<=", &[Less, Equal]), (">=", &[Greater, Equal]), ("<", &[Less]), (">", &[Greater]), ("=", &[Equal])];

/// Factors are counted in thousandths.
const FACTOR_UNIT: u64 = 1000;

/// Comparisons that all have to hold, such as `median(2) < 400 and p99(2) < p99(1)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeasuredClaim(Vec<(ResultConditionOperand, &'static [Ordering], ResultConditionOperand)>);

/// A number that sums up the trials of a curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CurveStatistic {
    Ranked(PercentileStatistic),
    Mean,
    Unfinished,
}

impl CurveStatistic {
    pub(crate) const MEDIAN: CurveStatistic = CurveStatistic::Ranked(PercentileStatistic::Median);
    const NAMES: [(&str, CurveStatistic); 6] = [
        ("best", CurveStatistic::Ranked(PercentileStatistic::Best)),
        ("median", CurveStatistic::MEDIAN),
        ("p99", CurveStatistic::Ranked(PercentileStatistic::P99)),
        ("worst", CurveStatistic::Ranked(PercentileStatistic::Worst)),
        ("mean", CurveStatistic::Mean),
        ("unfinished", CurveStatistic::Unfinished),
    ];

    pub(crate) fn name(self) -> &'static str {
        CurveStatistic::NAMES.iter().find(|(_, it)| *it == self).map_or("", |(name, _)| name)
    }

    /// Returns a measured value, or for [`CurveStatistic::Unfinished`] a count.
    pub(crate) fn evaluate(self, distribution: &TrialDistribution) -> Option<u32> {
        match self {
            CurveStatistic::Ranked(statistic) => distribution.value(statistic),
            CurveStatistic::Mean => distribution.mean(),
            CurveStatistic::Unfinished => u32::try_from(distribution.unfinished()).ok(),
        }
    }
}

/// One side of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ResultConditionOperand {
    Number(u64),
    /// A statistic of the curve with this index, from 0.
    Measured(CurveStatistic, usize),
    /// The same, times a factor in [`FACTOR_UNIT`]s.
    Multiple(CurveStatistic, usize, u64),
    Slider,
}

impl ResultConditionOperand {
    fn parse(text: &str, experiment: &Experiment) -> Option<ResultConditionOperand> {
        if text == "slider" {
            return experiment.slider().map(|_| ResultConditionOperand::Slider);
        }

        if let [one, other] = text.split('*').collect::<Vec<_>>()[..] {
            let (factor, measured) = if one.contains('(') { (other, one) } else { (one, other) };
            let Self::Measured(statistic, curve) = Self::parse(measured.trim(), experiment)? else {
                return None;
            };
            return Some(Self::Multiple(statistic, curve, decimal(factor, FACTOR_UNIT)?));
        }

        let Some((name, curve)) = text.strip_suffix(')').and_then(|call| call.split_once('(')) else {
            return experiment.metric().parse_with_unit(text).map(ResultConditionOperand::Number);
        };

        let curve = curve.trim().parse::<usize>().ok()?.checked_sub(1)?;
        experiment.settings().get(curve)?;
        let (_, statistic) = CurveStatistic::NAMES.into_iter().find(|(known, _)| *known == name)?;
        Some(ResultConditionOperand::Measured(statistic, curve))
    }

    /// Returns the operand's value in the metric's internal unit. Counts are scaled too, because numeric
    /// literals are.
    fn evaluate(self, results: &ExperimentResults) -> Option<u64> {
        let one = results.experiment().metric().parse_exact("1")?;
        match self {
            ResultConditionOperand::Number(number) => Some(number),
            ResultConditionOperand::Measured(statistic, curve) => {
                let value = u64::from(statistic.evaluate(&results.curves().get(curve)?.distribution())?);
                Some(if statistic == CurveStatistic::Unfinished { value * one } else { value })
            }
            ResultConditionOperand::Multiple(statistic, curve, factor) => {
                Some(Self::Measured(statistic, curve).evaluate(results)?.saturating_mul(factor) / FACTOR_UNIT)
            }
            ResultConditionOperand::Slider => Some(u64::from(results.experiment().slider()?.at) * one),
        }
    }
}

impl MeasuredClaim {
    /// Parses a claim about an experiment.
    ///
    /// # Errors
    /// A sentence that says what to write.
    pub fn parse(text: &str, experiment: &Experiment) -> Result<MeasuredClaim, LocalizedText> {
        let read = |text: &str| {
            let (operator, orderings) =
                OPERATORS.into_iter().find(|(operator, _)| text.contains(operator))?;
            let (left, right) = text.split_once(operator)?;
            Some((
                ResultConditionOperand::parse(left.trim(), experiment)?,
                orderings,
                ResultConditionOperand::parse(right.trim(), experiment)?,
            ))
        };

        let curves = experiment.settings().len();
        let comparison =
            |text: &str| read(text).ok_or_else(|| say!("measure-claim-usage", text = text.trim(), curves));
        text.split(" and ").map(comparison).collect::<Result<_, _>>().map(MeasuredClaim)
    }

    /// Returns whether all trials have run and every comparison holds. A comparison with the value of an
    /// unfinished trial never holds.
    #[must_use]
    pub fn holds(&self, results: &ExperimentResults) -> bool {
        let holds =
            |(left, orderings, right): &(ResultConditionOperand, &[Ordering], ResultConditionOperand)| {
                let values = left.evaluate(results).zip(right.evaluate(results));
                values.is_some_and(|(left, right)| orderings.contains(&left.cmp(&right)))
            };
        results.is_complete() && self.0.iter().all(holds)
    }

    /// Returns the statistics that the claim compares, each with the index of its curve.
    pub(crate) fn list_statistics(&self) -> impl Iterator<Item = (CurveStatistic, usize)> {
        self.0.iter().flat_map(|(left, _, right)| [*left, *right]).filter_map(|operand| match operand {
            ResultConditionOperand::Measured(statistic, curve)
            | ResultConditionOperand::Multiple(statistic, curve, _) => Some((statistic, curve)),
            _ => None,
        })
    }

    /// Returns the values that each comparison with a number allows for a curve's statistic.
    pub(crate) fn list_bounds(
        &self,
        statistic: CurveStatistic,
        curve: usize,
    ) -> impl Iterator<Item = RangeInclusive<u32>> {
        let wanted = ResultConditionOperand::Measured(statistic, curve);
        self.0.iter().filter_map(move |&(left, orderings, right)| {
            let (number, below) = match (left, right) {
                (_, ResultConditionOperand::Number(number)) if left == wanted => (number, Less),
                (ResultConditionOperand::Number(number), _) if right == wanted => (number, Greater),
                _ => return None,
            };
            let number = u32::try_from(number).unwrap_or(u32::MAX);
            let margin = u32::from(!orderings.contains(&Equal));
            let least = if orderings.contains(&below) { 0 } else { number.saturating_add(margin) };
            let most =
                if orderings.contains(&below.reverse()) { u32::MAX } else { number.saturating_sub(margin) };
            Some(least..=most)
        })
    }

    /// Formats the comparisons with the measured values filled in, such as `433.1 < 400`.
    #[must_use]
    pub fn fill_in(&self, results: &ExperimentResults) -> String {
        let metric = results.experiment().metric();
        let write = |operand: &ResultConditionOperand| match operand.evaluate(results).map(u32::try_from) {
            Some(Ok(value)) => metric.exact(value),
            Some(Err(_)) => "…".into(),
            None => metric.describe(None).into(),
        };
        let fill =
            |(left, orderings, right): &(ResultConditionOperand, &[Ordering], ResultConditionOperand)| {
                let operator = OPERATORS.iter().find(|(_, own)| own == orderings).map_or("", |(it, _)| it);
                format!("{} {operator} {}", write(left), write(right))
            };
        self.0.iter().map(fill).collect::<Vec<_>>().join(", ")
    }
}
