//! Formats the results of an experiment as sentences and as CSV.

use super::distribution::{PercentileStatistic, TrialDistribution};
use super::metric::TrialMetric;
use super::parameter::TrialParameter;
use super::trial::TRIAL_EVENTS_MAX;
use super::trial_parameters::TrialSetting;
use super::trial_runner_and_results::{ExperimentResults, SettingTrialResults};
use crate::i18n::{LocalizedText, all, say};
use std::fmt::Write as _;

impl TrialMetric {
    /// Formats a trial's value with its unit, or says that the trial did not finish.
    #[must_use]
    pub fn describe(self, value: Option<u32>) -> LocalizedText {
        value.map_or_else(|| say!("measure-unfinished"), |value| self.rounded(value))
    }
}

impl ExperimentResults {
    /// Returns a title that names the metric and the compared parameter.
    #[must_use]
    pub fn title(&self) -> LocalizedText {
        let experiment = self.experiment();
        let setting = &experiment.settings()[0];
        let is_fresh = experiment.settings().iter().all(|setting| setting.has_fresh_timers);
        let metric = if is_fresh { "election" } else { experiment.metric().name() };
        let within = match experiment.varied_parameter() {
            TrialParameter::Within => say!("measure-deadline"),
            _ => setting.curve_label(TrialParameter::Within),
        };

        let what = say!("measure-title", metric, within);
        match self.curves().len() {
            1 => what,
            _ => say!("measure-title-by", what, compared = experiment.varied_parameter().describe()),
        }
    }

    /// Returns a line with the notable parameters that all settings share, and the number of trials.
    #[must_use]
    pub fn conditions(&self) -> String {
        let experiment = self.experiment();
        let setting = &experiment.settings()[0];
        let mut notable = setting.list_notable();
        if experiment.settings().iter().any(TrialSetting::can_lose_writes)
            && !notable.contains(&TrialParameter::CLIENT_TIMEOUT)
        {
            notable.push(TrialParameter::CLIENT_TIMEOUT);
        }

        let shared =
            notable.into_iter().filter(|parameter| !parameter.is_same_as(experiment.varied_parameter()));
        let conditions = shared.map(|parameter| {
            say!("measure-condition", name = parameter.name(), label = setting.curve_label(parameter)).into()
        });
        let trials = say!("measure-trials-each", trials = experiment.trials()).into();
        conditions.chain([trials]).collect::<Vec<String>>().join(" · ")
    }

    /// The slider's parameter and its value.
    #[must_use]
    pub fn slider_label(&self) -> Option<[LocalizedText; 2]> {
        let parameter = self.experiment().slider()?.parameter;
        Some([parameter.describe(), self.experiment().settings().last()?.curve_label(parameter)])
    }

    /// Returns a sentence that compares two 99th percentiles: that of the slider's curve, or else of the best
    /// one, with that of the worst curve. If the slider's curve is the worst, it is compared with the best.
    ///
    /// A second sentence names the settings in which the limit of events stopped a trial.
    #[must_use]
    pub fn finding(&self) -> Option<LocalizedText> {
        let finding = self.compare_percentiles()?;
        let stopped = self.curves().iter().filter(|curve| curve.reached_event_limit == Some(true));
        let labels: Vec<String> = stopped.map(|curve| curve.label().into()).collect();
        if labels.is_empty() {
            return Some(finding);
        }

        let metric = self.experiment().metric().name();
        Some(say!("measure-event-limit", finding, labels = all(labels), most = TRIAL_EVENTS_MAX, metric))
    }

    fn compare_percentiles(&self) -> Option<LocalizedText> {
        let begun = self.curves().iter().enumerate().filter(|(_, curve)| !curve.values().is_empty());
        let curves: Vec<_> = begun.map(|(index, curve)| (index, curve, curve.distribution())).collect();

        let badness = |it: &TrialDistribution| it.badness(PercentileStatistic::P99);
        let best = curves.iter().min_by_key(|(_, _, it)| badness(it))?;
        let worst = curves.iter().max_by_key(|(_, _, it)| badness(it))?;
        let own = curves.iter().find(|(index, ..)| Some(*index) == self.experiment().slider_curve());
        let subject = own.unwrap_or(best);
        let other = if badness(&subject.2) == badness(&worst.2) { best } else { worst };

        let metric = self.experiment().metric();
        let clause = |(_, curve, distribution): &(usize, &SettingTrialResults, TrialDistribution),
                      is_short: bool| {
            let label = curve.label();
            let trials = distribution.count();
            match distribution.value(PercentileStatistic::P99).map(|value| metric.rounded(value)) {
                Some(value) if is_short => say!("measure-contrast", label, metric = metric.name(), value),
                Some(value) => say!("measure-p99", label, metric = metric.name(), value),
                None => say!("measure-no-p99", label, count = distribution.unfinished(), trials),
            }
        };

        let first = clause(subject, false);
        Some(match other.0 == subject.0 {
            true => say!("measure-finding", first),
            false => {
                let second = clause(other, subject.2.value(PercentileStatistic::P99).is_some());
                say!("measure-findings", first, second)
            }
        })
    }

    /// Describes one trial: its setting, value, rank and seed.
    #[must_use]
    pub fn describe(
        &self,
        curve: usize,
        distribution: &TrialDistribution,
        rank: usize,
    ) -> Option<LocalizedText> {
        let result = distribution.get(rank)?;
        let experiment = self.experiment();
        Some(say!(
            "measure-point",
            label = self.curves().get(curve)?.label(),
            value = experiment.metric().describe(result.value),
            is_worst = rank + 1 == distribution.count(),
            rank = rank + 1,
            trials = distribution.count(),
            seed = experiment.seed(result.trial).to_string()
        ))
    }

    /// Returns CSV with a line for each trial. The value of an unfinished trial is empty.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let experiment = self.experiment();
        let metric = self.experiment().metric();
        let mut csv = format!("setting,seed,finished,{}_{}\n", metric.name(), metric.unit());
        for curve in self.curves() {
            // The name is generated from the parsed setting, so it needs no CSV quoting.
            let name = curve.name();
            for (trial, value) in (0..).zip(curve.values()) {
                let text = value.map(|value| metric.exact(value)).unwrap_or_default();
                let _ = writeln!(csv, "{name},{},{},{text}", experiment.seed(trial), value.is_some());
            }
        }
        csv
    }
}
