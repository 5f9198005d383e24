//! The results of an experiment at several positions of its slider.

use super::trial_runner_and_results::ExperimentResults;
use crate::settings::experiment_parser::Experiment;
use crate::settings::trial_parameters::TrialSetting;
use crate::trials::trial_outcome::TrialOutcome;
use std::iter::once;
use std::ops::Range;
use std::sync::Arc;

/// The whole curve divides the slider into at most about this many intervals.
const INTERVALS_MAX: u32 = 14;
/// The oldest attempt is forgotten when there are more than this.
const ATTEMPTS_MAX: usize = 40;

/// Which positions of the slider get a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SweepCoverage {
    /// Only those that the user has tried, as in a lesson.
    Attempts,
    /// Also round numbers along the whole slider.
    WholeCurve,
}

/// The results at the slider's position, at earlier attempts, and at the reference positions.
///
/// The reference positions fix the plot's axis, so they are measured even if they get no dot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SweepResults {
    coverage: SweepCoverage,
    /// The current position comes first. Copies share the positions that have not changed.
    positions: Vec<Arc<ExperimentResults>>,
    attempts: Vec<u32>,
    references: Vec<u32>,
}

/// Returns both ends of the slider, and evenly spaced round numbers between them.
fn list_round_positions(experiment: &Experiment) -> Vec<u32> {
    let Some(slider) = experiment.slider() else { return Vec::new() };
    let (least, most) = slider.range.clone().into_inner();
    let mut steps = (0..9).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10_u32.pow(exponent)));
    let step = steps.find(|step| *step >= (most - least).div_ceil(INTERVALS_MAX)).unwrap_or(most);

    let multiples = (least.div_ceil(step)..=most / step).map(|index| index * step);
    let inner = multiples.filter(|at| (at - least).min(most - at) > step / 2);
    once(least).chain(inner).chain([most]).collect()
}

/// Returns the indexes of the curves that change with the slider.
pub(crate) fn list_moving_curves(experiment: &Experiment) -> Range<usize> {
    match experiment.slider_curve() {
        Some(curve) => curve..curve + 1,
        None if experiment.slider().is_some() => 0..experiment.settings().len(),
        None => 0..0,
    }
}

fn read_position(experiment: &Experiment) -> Option<u32> {
    experiment.slider().map(|slider| slider.at)
}

impl SweepResults {
    /// Begins a sweep with these results as its first attempt.
    #[must_use]
    pub fn new(current: ExperimentResults, coverage: SweepCoverage) -> SweepResults {
        let mut references = list_round_positions(current.experiment());
        if let (SweepCoverage::Attempts, &[least, .., most]) = (coverage, references.as_slice()) {
            references = vec![least, references[references.len() / 2], most];
        }

        let attempts = Vec::from_iter(read_position(current.experiment()));
        let mut sweep = SweepResults { coverage, positions: vec![Arc::new(current)], attempts, references };
        sweep.rebuild_positions(Arc::clone(sweep.current()));
        sweep
    }

    /// Whether `experiment` differs from this sweep's only in the position of its slider.
    #[must_use]
    pub fn is_sweep_of(&self, experiment: &Experiment, coverage: SweepCoverage) -> bool {
        let own = self.current().experiment();
        let is_fixed = |(key, _): &(&str, &str)| *key != "at";
        coverage == self.coverage
            && own.name() == experiment.name()
            && own.parameters().filter(is_fixed).eq(experiment.parameters().filter(is_fixed))
    }

    /// Returns the sweep of another experiment. If only the slider has moved, it keeps the attempts.
    #[must_use]
    pub fn reused_for(&self, experiment: Experiment, coverage: SweepCoverage) -> SweepResults {
        if !self.is_sweep_of(&experiment, coverage) {
            return SweepResults::new(self.current().reused_for(experiment), coverage);
        }

        let known = read_position(&experiment).and_then(|at| self.find_position(at));
        let mut moved = self.clone();
        moved.rebuild_positions(Arc::new(known.unwrap_or(self.current()).reused_for(experiment)));
        moved
    }

    /// Keeps the dot of a position after the slider has left it.
    pub fn keep_attempt(&mut self, at: u32) {
        self.attempts.retain(|earlier| *earlier != at);
        self.attempts.insert(0, at);
        self.attempts.truncate(ATTEMPTS_MAX);
        self.rebuild_positions(Arc::clone(self.current()));
    }

    fn find_position(&self, at: u32) -> Option<&Arc<ExperimentResults>> {
        self.positions.iter().find(|results| read_position(results.experiment()) == Some(at))
    }

    /// Lists `current`, the attempts and the references once each, with the trials that are known.
    fn rebuild_positions(&mut self, current: Arc<ExperimentResults>) {
        let mut positions = vec![Arc::clone(&current)];
        // The far end comes early, so that the axis soon has its final range.
        for &at in self.attempts.iter().chain(self.references.last()).chain(&self.references) {
            if positions.iter().any(|results| read_position(results.experiment()) == Some(at)) {
                continue;
            }
            if let Some(known) = self.find_position(at) {
                positions.push(Arc::clone(known));
            } else if let Ok(moved) = current.experiment().with_slider_at(&at.to_string()) {
                positions.push(Arc::new(current.reused_for(moved)));
            }
        }
        self.positions = positions;
    }

    /// Returns the results at the slider's position.
    #[must_use]
    pub fn current(&self) -> &Arc<ExperimentResults> {
        &self.positions[0]
    }

    /// Returns the results at each position, in the order in which to measure them.
    #[must_use]
    pub fn positions(&self) -> &[Arc<ExperimentResults>] {
        &self.positions
    }

    /// Returns which positions get a dot.
    #[must_use]
    pub fn coverage(&self) -> SweepCoverage {
        self.coverage
    }

    pub(crate) fn is_reference(&self, at: u32) -> bool {
        self.references.contains(&at)
    }

    pub(crate) fn has_dot(&self, at: u32) -> bool {
        self.coverage == SweepCoverage::WholeCurve
            || self.attempts.contains(&at)
            || read_position(self.current().experiment()) == Some(at)
    }

    /// Like [`ExperimentResults::add_outcomes`], for each position that has this setting.
    pub fn add_outcomes(&mut self, setting: &TrialSetting, first_seed: u64, outcomes: &[TrialOutcome]) {
        for results in self.positions.iter_mut().filter(|it| it.experiment().settings().contains(setting)) {
            Arc::make_mut(results).add_outcomes(setting, first_seed, outcomes);
        }
    }

    /// Returns the number of trials that have run, and the total number.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let experiment = self.current().experiment();
        let (mut done, mut all) = self.current().progress();
        for curve in self.positions[1..].iter().flat_map(|it| &it.curves()[list_moving_curves(experiment)]) {
            done += curve.values().len();
            all += experiment.trials() as usize;
        }
        (done, all)
    }

    /// Whether all trials of all positions have run.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        let (done, all) = self.progress();
        done == all
    }

    /// Runs the missing trials until `go_on`, which gets the [progress](Self::progress), returns false.
    #[must_use]
    pub fn complete(mut self, threads: usize, mut go_on: impl FnMut((usize, usize)) -> bool + Send) -> Self {
        for index in 0..self.positions.len() {
            if self.positions[index].is_complete() {
                continue;
            }

            // The curves that the slider does not move are measured only once.
            self.positions[index] =
                Arc::new(self.current().reused_for(self.positions[index].experiment().clone()));
            let (done, all) = self.progress();
            let known = self.positions[index].progress().0;
            let results = ExperimentResults::clone(&self.positions[index]);
            self.positions[index] =
                Arc::new(results.complete(threads, |it| go_on((done + it.progress().0 - known, all))));
            if !self.positions[index].is_complete() {
                break;
            }
        }
        self
    }
}
