//! Conditions on the results of an experiment, with which a lesson proves its answers and states its goals.

use super::distribution::PercentileStatistic;
use super::experiment_parser::Experiment;
use super::trial_runner_and_results::ExperimentResults;
use crate::i18n::{LocalizedText, say};
use std::cmp::Ordering::{self, Equal, Greater, Less};

/// The comparison operators. Longer ones come first, so that `<=` is not read as `<`.
const OPERATORS: [(&str, &[Ordering]); 5] =
    [("<=", &[Less, Equal]), (">=", &[Greater, Equal]), ("<", &[Less]), (">", &[Greater]), ("=", &[Equal])];

/// Comparisons that all have to hold, such as `median(2) < 400 and p99(2) < p99(1)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeasuredClaim(Vec<(ResultConditionOperand, &'static [Ordering], ResultConditionOperand)>);

/// One side of a comparison. A `usize` is the index of a curve, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ResultConditionOperand {
    Number(u64),
    Ranked(PercentileStatistic, usize),
    Mean(usize),
    Unfinished(usize),
    Slider,
}

impl ResultConditionOperand {
    fn parse(text: &str, experiment: &Experiment) -> Option<ResultConditionOperand> {
        if text == "slider" {
            return experiment.slider().map(|_| ResultConditionOperand::Slider);
        }

        let Some((name, curve)) = text.strip_suffix(')').and_then(|call| call.split_once('(')) else {
            let number = text.trim_end_matches('%').trim_end_matches("ms");
            return experiment.metric().parse_exact(number).map(ResultConditionOperand::Number);
        };

        let curve = curve.trim().parse::<usize>().ok()?.checked_sub(1)?;
        experiment.settings().get(curve)?;
        Some(match name {
            "best" => ResultConditionOperand::Ranked(PercentileStatistic::Best, curve),
            "median" => ResultConditionOperand::Ranked(PercentileStatistic::Median, curve),
            "p99" => ResultConditionOperand::Ranked(PercentileStatistic::P99, curve),
            "worst" => ResultConditionOperand::Ranked(PercentileStatistic::Worst, curve),
            "mean" => ResultConditionOperand::Mean(curve),
            "unfinished" => ResultConditionOperand::Unfinished(curve),
            _ => return None,
        })
    }

    /// Returns the operand's value in the metric's internal unit. Counts are scaled too, because numeric
    /// literals are.
    fn evaluate(self, results: &ExperimentResults) -> Option<u64> {
        let distribution = |curve: usize| Some(results.curves().get(curve)?.distribution());
        let one = results.experiment().metric().parse_exact("1")?;
        match self {
            ResultConditionOperand::Number(number) => Some(number),
            ResultConditionOperand::Ranked(statistic, curve) => {
                distribution(curve)?.value(statistic).map(u64::from)
            }
            ResultConditionOperand::Mean(curve) => distribution(curve)?.mean().map(u64::from),
            ResultConditionOperand::Unfinished(curve) => Some(distribution(curve)?.unfinished() as u64 * one),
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
