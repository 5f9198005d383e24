//! Runs the trials of an experiment, and stores their values.

use super::distribution::TrialDistribution;
use crate::settings::experiment_lines::TOGETHER;
use crate::settings::experiment_parser::Experiment;
use crate::settings::parameter::TrialParameter;
use crate::settings::setting_labels::describe_together;
use crate::settings::trial_parameters::TrialSetting;
use crate::trials::trial::TrialRun;
use crate::trials::trial_outcome::TrialOutcome;
use wavetank_base::i18n::LocalizedText;
use wavetank_fuzz::for_seeds;

/// A thread takes this many trials at once, since one may take only microseconds.
const BATCH: u32 = 32;

/// One setting, and the values of the trials that have run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingTrialResults {
    pub(crate) setting: TrialSetting,
    compared: Vec<TrialParameter>,
    values: Vec<Option<u32>>,
    /// The outcomes that say more than their values, with the numbers of their trials.
    pub(crate) unusual: Vec<(u32, TrialOutcome)>,
}

impl SettingTrialResults {
    /// Appends the outcomes of the next trials, as far as the experiment has trials left.
    fn append(&mut self, experiment: &Experiment, outcomes: &[TrialOutcome]) {
        for (trial, &outcome) in (self.values.len() as u32..experiment.trials()).zip(outcomes) {
            self.values.push(outcome.value());
            if outcome != TrialOutcome::from_value(outcome.value()) {
                self.unusual.push((trial, outcome));
            }
        }
    }

    /// Returns how many faults the finished trials skipped, and how many were due in them.
    pub(crate) fn count_skipped_faults(&self) -> (u64, u64) {
        let finished = self.unusual.iter().filter(|(_, outcome)| outcome.result.is_ok());
        let skipped = finished.map(|(_, outcome)| u64::from(outcome.disturbances.skipped_faults)).sum();
        (skipped, self.setting.count_due_faults() * self.values.iter().flatten().count() as u64)
    }

    pub(crate) fn skipped_percent(&self) -> u64 {
        let (skipped, due) = self.count_skipped_faults();
        100 * skipped / due.max(1)
    }

    /// Like [`SettingTrialResults::label`], but it also names the parameter.
    pub(crate) fn describe_setting(&self) -> LocalizedText {
        describe_together(&self.compared, |it| self.setting.describe_value(it))
    }

    /// Returns the curve's label: its value of the compared parameter.
    #[must_use]
    pub fn label(&self) -> LocalizedText {
        describe_together(&self.compared, |it| self.setting.curve_label(it))
    }

    /// Returns the compared parameter in the syntax of an experiment, such as `election=150-300`.
    #[must_use]
    pub fn name(&self) -> String {
        self.name_as(&Vec::from_iter(self.compared.iter().map(|it| it.canonical().key())).join(TOGETHER))
    }

    /// Like [`SettingTrialResults::name`], with another word for the parameter.
    #[must_use]
    pub fn name_as(&self, key: &str) -> String {
        let values = Vec::from_iter(self.compared.iter().map(|&it| self.setting.format_value(it)));
        format!("{key}={}", values.join(TOGETHER))
    }

    /// The value of each trial so far, or `None` if it did not finish.
    #[must_use]
    pub fn values(&self) -> &[Option<u32>] {
        &self.values
    }

    /// Returns the values sorted from best to worst.
    #[must_use]
    pub fn distribution(&self) -> TrialDistribution {
        TrialDistribution::new(self.setting.metric, &self.values)
    }
}

/// An experiment with a curve for each setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExperimentResults {
    experiment: Experiment,
    curves: Vec<SettingTrialResults>,
}

impl ExperimentResults {
    /// Returns empty results, in which no trial has run.
    #[must_use]
    pub fn new(experiment: Experiment) -> ExperimentResults {
        let curve = |setting: &TrialSetting| SettingTrialResults {
            setting: setting.clone(),
            compared: experiment.varied_parameters(),
            values: Vec::new(),
            unusual: Vec::new(),
        };
        ExperimentResults { curves: experiment.settings().iter().map(curve).collect(), experiment }
    }

    /// Runs the missing trials, alternating between the settings, until `go_on` returns false. The values
    /// don't depend on the number of threads.
    #[must_use]
    pub fn complete(
        self,
        threads: usize,
        go_on: impl FnMut(&ExperimentResults) -> bool + Send,
    ) -> ExperimentResults {
        let batches = self.experiment.trials().div_ceil(BATCH);
        self.run_batches(batches, threads, go_on)
    }

    /// Runs some of the missing trials, enough to keep all threads busy.
    #[must_use]
    pub fn advance(self, threads: usize) -> ExperimentResults {
        self.run_batches(threads.max(1) as u32, threads, |_| true)
    }

    /// Runs at most `batches` batches of each setting.
    fn run_batches(
        mut self,
        batches: u32,
        threads: usize,
        mut go_on: impl FnMut(&ExperimentResults) -> bool + Send,
    ) -> ExperimentResults {
        let experiment = self.experiment.clone();
        let known: Vec<u32> = self.curves.iter().map(|curve| curve.values.len() as u32).collect();
        let count = known.len() as u64;
        let trials = experiment.trials();

        let work = |batch: u64| {
            let curve = (batch % count) as usize;
            let first = known[curve] + (batch / count) as u32 * BATCH;
            let measure = |trial| experiment.settings()[curve].run_trial(experiment.seed(trial));
            (first..trials.min(first + BATCH)).map(measure).collect::<Vec<_>>()
        };

        for_seeds(0..count * u64::from(batches), threads, work, |batch, outcomes| {
            self.curves[(batch % count) as usize].append(&experiment, &outcomes);
            go_on(&self)
        });
        self
    }

    /// Returns results for another experiment, which reuse the values of the settings that both have.
    #[must_use]
    pub fn reused_for(&self, experiment: Experiment) -> ExperimentResults {
        let mut results = ExperimentResults::new(experiment);
        if results.experiment.seed(0) != self.experiment.seed(0) {
            return results;
        }

        for curve in &mut results.curves {
            let Some(known) = self.curves.iter().find(|known| known.setting == curve.setting) else {
                continue;
            };
            let trials = results.experiment.trials();
            curve.values.extend(known.values.iter().take(trials as usize));
            curve.unusual.extend(known.unusual.iter().filter(|(trial, _)| *trial < trials));
        }
        results
    }

    /// Like [`ExperimentResults::add_outcomes`], but the results can't say what stopped or disturbed these trials.
    pub fn add(&mut self, setting: &TrialSetting, first_seed: u64, values: &[Option<u32>]) {
        let outcomes: Vec<TrialOutcome> = values.iter().copied().map(TrialOutcome::from_value).collect();
        self.add_outcomes(setting, first_seed, &outcomes);
    }

    /// Appends the outcomes of consecutive seeds to each curve that has this setting and needs `first_seed`
    /// next.
    pub fn add_outcomes(&mut self, setting: &TrialSetting, first_seed: u64, outcomes: &[TrialOutcome]) {
        for curve in self.curves.iter_mut().filter(|curve| curve.setting == *setting) {
            if self.experiment.seed(curve.values.len() as u32) == first_seed {
                curve.append(&self.experiment, outcomes);
            }
        }
    }

    /// Returns the experiment that these results belong to.
    #[must_use]
    pub fn experiment(&self) -> &Experiment {
        &self.experiment
    }

    /// Returns one curve for each setting.
    #[must_use]
    pub fn curves(&self) -> &[SettingTrialResults] {
        &self.curves
    }

    /// Whether the slider stands at the setting of this fixed curve, which its own curve then repeats.
    pub(crate) fn is_repeated_by_slider(&self, curve: usize) -> bool {
        let settings = self.experiment.settings();
        self.experiment.slider_curve().is_some_and(|own| own != curve && settings[own] == settings[curve])
    }

    /// Returns the number of trials that have run, and the total number.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let done = self.curves.iter().map(|curve| curve.values.len()).sum();
        (done, self.curves.len() * self.experiment.trials() as usize)
    }

    /// Whether all trials have been run.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        let (done, all) = self.progress();
        done == all
    }

    /// Runs a trial again, and records it.
    #[must_use]
    pub fn replay(&self, curve: usize, trial: u32) -> Option<TrialRun> {
        self.curves.get(curve)?.setting.record(self.experiment.seed(trial))
    }
}
