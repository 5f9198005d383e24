//! What the page asks of the workers that run its trials.

use super::trial_outcome::TrialOutcome;
use crate::settings::experiment_parser::Experiment;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A request for consecutive trials of one setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrialBatch {
    experiment: String,
    setting: usize,
    first: u32,
    end: u32,
}

impl TrialBatch {
    /// Asks for `trials` of the setting with this index.
    #[must_use]
    pub fn new(experiment: &Experiment, setting: usize, trials: Range<u32>) -> TrialBatch {
        TrialBatch { experiment: experiment.text(), setting, first: trials.start, end: trials.end }
    }

    /// Whether these are the setting's first trials.
    #[must_use]
    pub fn is_first(&self) -> bool {
        self.first == 0
    }

    /// Runs the first trial, and the next ones while `has_time` is true. Returns `None` if the request is invalid.
    pub fn run_trials(&self, mut has_time: impl FnMut() -> bool) -> Option<Vec<TrialOutcome>> {
        let experiment = Experiment::parse(&self.experiment).ok()?;
        let setting = experiment.settings().get(self.setting)?;
        let trials = (self.first..self.end).take_while(|trial| *trial == self.first || has_time());
        Some(trials.map(|trial| setting.run_trial(experiment.seed(trial))).collect())
    }
}
