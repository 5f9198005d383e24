//! The sentences that sum up an experiment.

use super::metric::TrialMetric;
use super::results::comparison::{ComparisonVerdict, compare};
use super::results::distribution::{PercentileStatistic, TrialDistribution};
use super::results::result_assertions::CurveStatistic;
use super::results::result_focus::ResultFocus;
use super::results::trial_runner_and_results::{ExperimentResults, SettingTrialResults};
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, all, say};

/// The chance that a headline claims a difference between equal settings.
pub(super) const SIGNIFICANCE_LEVEL: f64 = 0.01;
/// With fewer trials, the 99th percentile is just the worst trial.
const TRIALS_FOR_P99: usize = 100;
/// A setting does not win if it skipped this many more of every hundred faults than the other.
pub(super) const SPARED_PERCENT: u64 = 5;

pub(super) fn join_sentences(sentences: impl IntoIterator<Item = LocalizedText>) -> Option<LocalizedText> {
    sentences.into_iter().reduce(|first, second| say!("measure-sentences", first, second))
}

/// A curve that has trials.
struct MeasuredCurve<'a> {
    index: usize,
    results: &'a SettingTrialResults,
    distribution: TrialDistribution,
}

impl ExperimentResults {
    /// States the numbers that `focus` asks for, or else compares the settings. Returns `None` until those
    /// have trials.
    #[must_use]
    pub fn headline(&self, focus: &ResultFocus) -> Option<LocalizedText> {
        let text = self.describe_curves(focus)?;

        // A slider that moves all curves is not in their labels, and the plot shows its other positions too.
        match (self.describe_slider(), self.experiment().slider_curve()) {
            (Some(setting), None) => Some(say!("measure-at-slider", setting, text)),
            _ => Some(text),
        }
    }

    fn describe_curves(&self, focus: &ResultFocus) -> Option<LocalizedText> {
        let begun = self.curves().iter().enumerate().filter(|(_, curve)| !curve.values().is_empty());
        let mut curves = Vec::from_iter(begun.map(|(index, results)| MeasuredCurve {
            index,
            results,
            distribution: results.distribution(),
        }));
        if focus.asked.is_empty() {
            curves.retain(|curve| !self.is_repeated_by_slider(curve.index));
            return self.summarise(&curves);
        }

        join_sentences(focus.asked.iter().filter_map(|(statistic, indexes)| {
            let asked = Vec::from_iter(curves.iter().filter(|curve| indexes.contains(&curve.index)));
            self.state_values(*statistic, &asked, focus)
        }))
    }

    fn summarise(&self, curves: &[MeasuredCurve]) -> Option<LocalizedText> {
        let metric = self.experiment().metric();
        let own = self.experiment().slider_curve();
        let medians = CurveRanking::new(metric, PercentileStatistic::Median, curves);
        let has_tails = curves.iter().all(|curve| curve.distribution.count() >= TRIALS_FOR_P99);
        let tails = CurveRanking::new(metric, PercentileStatistic::P99, if has_tails { curves } else { &[] });

        let sentences = if medians.curves.len() < 2 {
            let tail = if curves.len() == 1 { tails.curves.first() } else { None };
            vec![
                self.state_values(CurveStatistic::MEDIAN, &Vec::from_iter(curves), &ResultFocus::default()),
                tail.map(|curve| {
                    say!("measure-p99", metric = metric.name(), value = tails.format_value(curve))
                }),
            ]
        } else if let Some(difference) = medians.describe_difference(own) {
            let equal = medians.find_equal_group();
            let same =
                (!equal.is_empty()).then(|| say!("measure-also-same", settings = all(list_labels(equal))));
            vec![Some(difference), same, tails.among(equal).describe_difference(own)]
        } else {
            vec![medians.describe_range(), tails.describe_difference(own)]
        };
        join_sentences(sentences.into_iter().flatten())
    }

    /// States a statistic of some curves, without comparing them.
    fn state_values(
        &self,
        statistic: CurveStatistic,
        curves: &[&MeasuredCurve],
        focus: &ResultFocus,
    ) -> Option<LocalizedText> {
        let metric = self.experiment().metric();
        let mut values = Vec::new();
        for curve in curves {
            let target = focus.find_target(statistic, curve.index).unwrap_or(0..=u32::MAX);
            let value = match statistic.evaluate(&curve.distribution) {
                None => say!("measure-unknown-value"),
                Some(count) if statistic == CurveStatistic::Unfinished => {
                    say!("measure-count-of", count, trials = curve.distribution.count())
                }
                // Rounding must not carry a value across its target.
                Some(value) if target.contains(&value) != target.contains(&metric.round(value)) => {
                    metric.add_unit(value)
                }
                Some(value) => metric.rounded(value),
            };
            values.push(say!("measure-value-with", value, setting = curve.results.describe_setting()));
        }

        let quantity = name_quantity(metric, statistic);
        (!values.is_empty()).then(|| say!("measure-values", quantity, values = all(values)))
    }
}

pub(super) fn name_quantity(metric: TrialMetric, statistic: CurveStatistic) -> LocalizedText {
    say!(
        "measure-quantity",
        statistic = statistic.name(),
        metric = say!("measure-metric", name = metric.name())
    )
}

/// The curves in which a percentile is known, from the best to the worst.
struct CurveRanking<'a> {
    metric: TrialMetric,
    statistic: PercentileStatistic,
    curves: Vec<&'a MeasuredCurve<'a>>,
    /// For each pair, the places of the better and the worse curve, and how they compare.
    pairs: Vec<(usize, usize, ComparisonVerdict)>,
}

impl<'a> CurveRanking<'a> {
    fn new(metric: TrialMetric, statistic: PercentileStatistic, curves: &'a [MeasuredCurve<'a>]) -> Self {
        let known = curves.iter().filter(|curve| curve.distribution.value(statistic).is_some());
        let curves = by_key(known, |curve| curve.distribution.badness(statistic));

        let count = curves.len();
        let mut pairs = Vec::new();
        for better in 0..count {
            for worse in better + 1..count {
                // Bonferroni's correction: each pair is tested twice, for the median and for the tail.
                let level = SIGNIFICANCE_LEVEL / (count * (count - 1)) as f64;
                let samples = [better, worse].map(|place| &curves[place].distribution);
                let is_spared = curves[better].results.skipped_percent()
                    >= curves[worse].results.skipped_percent() + SPARED_PERCENT;
                let verdict = if is_spared {
                    ComparisonVerdict::Unfair
                } else {
                    compare(metric, statistic, samples, level)
                };
                pairs.push((better, worse, verdict));
            }
        }
        CurveRanking { metric, statistic, curves, pairs }
    }

    fn format_value(&self, curve: &MeasuredCurve) -> LocalizedText {
        self.metric.describe(curve.distribution.value(self.statistic))
    }

    fn quantity(&self) -> LocalizedText {
        name_quantity(self.metric, CurveStatistic::Ranked(self.statistic))
    }

    /// Describes the widest difference beyond chance. It prefers one with the curve `own`.
    fn describe_difference(&self, own: Option<usize>) -> Option<LocalizedText> {
        let different = self.pairs.iter().filter(|(.., verdict)| *verdict == ComparisonVerdict::Different);
        let &(better, worse, _) = different.max_by_key(|&&(better, worse, _)| {
            ([better, worse].iter().any(|place| Some(self.curves[*place].index) == own), worse - better)
        })?;

        let [better, worse] = [better, worse].map(|place| self.curves[place]);
        Some(say!(
            "measure-difference",
            quantity = self.quantity(),
            metric = self.metric.name(),
            better = better.results.describe_setting(),
            better_value = self.format_value(better),
            worse = worse.results.describe_setting(),
            worse_value = self.format_value(worse)
        ))
    }

    /// Returns whether all curves from one place to another are about the same.
    fn are_same(&self, first: usize, last: usize) -> bool {
        let mut within = self.pairs.iter().filter(|(better, worse, _)| first <= *better && *worse <= last);
        within.all(|(.., verdict)| *verdict == ComparisonVerdict::AboutSame)
    }

    /// Returns the largest group of curves that are about the same. It is empty if no two are.
    fn find_equal_group(&self) -> &[&MeasuredCurve<'a>] {
        let groups = self.pairs.iter().filter(|(first, last, _)| self.are_same(*first, *last));
        groups
            .max_by_key(|(first, last, _)| last - first)
            .map_or(&[], |&(first, last, _)| &self.curves[first..=last])
    }

    /// Keeps only the comparisons within a group.
    fn among(mut self, group: &[&MeasuredCurve]) -> Self {
        let is_member = |place: &usize| group.iter().any(|curve| curve.index == self.curves[*place].index);
        self.pairs.retain(|(better, worse, _)| is_member(better) && is_member(worse));
        self
    }

    /// Describes curves of which none can be called better than another.
    fn describe_range(&self) -> Option<LocalizedText> {
        let mut ends = [self.curves.first()?, self.curves.last()?].map(|curve| self.format_value(curve));
        if self.metric == TrialMetric::Availability {
            ends.reverse();
        }
        let [least, most] = ends;
        let range = if least == most { least } else { say!("measure-range", least, most) };

        let quantity = self.quantity();
        let settings = all(list_labels(&self.curves));
        Some(if self.are_same(0, self.curves.len() - 1) {
            say!("measure-same", quantity, settings, range)
        } else if self.pairs.iter().any(|(.., verdict)| *verdict == ComparisonVerdict::Unfair) {
            say!("measure-unfair", quantity, settings, range)
        } else {
            say!("measure-undecided", quantity, settings, range)
        })
    }
}

/// Returns the curves' labels in the experiment's order. Only the first names the parameter.
fn list_labels(curves: &[&MeasuredCurve]) -> Vec<LocalizedText> {
    let ordered = by_key(curves, |curve| curve.index).into_iter().enumerate();
    ordered
        .map(|(place, it)| if place == 0 { it.results.describe_setting() } else { it.results.label() })
        .collect()
}
