//! Divides the missing trials among the workers, and puts their outcomes back in order. Needs no browser.

use std::ops::Range;
use std::sync::Arc;
use wavetank_experiments::{ExperimentResults, SweepResults, TrialBatch, TrialOutcome, TrialSetting};

/// A worker has a second batch waiting, so that it stays busy while the page draws.
const BATCHES_PER_WORKER: usize = 2;
const BATCH_TRIALS_MAX: u32 = 1000;

/// Consecutive trials of one setting that a worker has been given.
struct AssignedTrials {
    setting: TrialSetting,
    /// The seed of the experiment's trial 0.
    base_seed: u64,
    trials: Range<u32>,
}

impl AssignedTrials {
    /// Whether a curve lacks all of these trials.
    fn is_needed_by_curve(&self, results: &ExperimentResults, curve: usize) -> bool {
        let experiment = results.experiment();
        (count_known(results, curve)..experiment.trials()).contains(&self.trials.start)
            && experiment.seed(0) == self.base_seed
            && experiment.settings()[curve] == self.setting
    }

    fn is_needed_by(&self, results: &ExperimentResults) -> bool {
        (0..results.curves().len()).any(|curve| self.is_needed_by_curve(results, curve))
    }
}

fn count_known(results: &ExperimentResults, curve: usize) -> u32 {
    results.curves()[curve].values().len() as u32
}

/// The trials that have been assigned, but are not in the results yet.
pub struct TrialSchedule {
    /// Each worker's batches, the oldest first.
    running: Vec<Vec<AssignedTrials>>,
    /// The answered batches, sorted by their first trial.
    answered: Vec<(AssignedTrials, Vec<TrialOutcome>)>,
}

impl TrialSchedule {
    pub fn new(workers: usize) -> TrialSchedule {
        TrialSchedule { running: (0..workers).map(|_| Vec::new()).collect(), answered: Vec::new() }
    }

    /// Returns the least busy worker, and its next batch. That is from the first position that lacks trials,
    /// whose curves take turns.
    pub fn assign(&mut self, positions: &[Arc<ExperimentResults>]) -> Option<(usize, TrialBatch)> {
        let (load, worker) = self.running.iter().map(Vec::len).zip(0..).min()?;
        if load >= BATCHES_PER_WORKER {
            return None;
        }

        let (experiment, (curve, trials)) = positions.iter().find_map(|results| {
            // The slider's curve is the last one, and goes first.
            let gaps = (0..results.curves().len()).rev().map(|curve| (curve, self.find_gap(results, curve)));
            let first = gaps.filter(|(_, gap)| !gap.is_empty()).min_by_key(|(_, gap)| gap.start)?;
            Some((results.experiment(), first))
        })?;

        let batch = TrialBatch::new(experiment, curve, trials.clone());
        let setting = experiment.settings()[curve].clone();
        self.running[worker].push(AssignedTrials { setting, base_seed: experiment.seed(0), trials });
        Some((worker, batch))
    }

    /// Returns the first trials of a curve that are neither known nor assigned, up to a batch of them.
    fn find_gap(&self, results: &ExperimentResults, curve: usize) -> Range<u32> {
        let assigned = self.running.iter().flatten().chain(self.answered.iter().map(|(it, _)| it));
        let taken: Vec<_> =
            assigned.filter(|it| it.is_needed_by_curve(results, curve)).map(|it| &it.trials).collect();
        let mut start = count_known(results, curve);
        while let Some(next) = taken.iter().find(|trials| trials.contains(&start)) {
            start = next.end;
        }

        let all = results.experiment().trials();
        let size = all.div_ceil((self.running.len() * BATCHES_PER_WORKER) as u32).min(BATCH_TRIALS_MAX);
        let later = taken.iter().map(|trials| trials.start).filter(|later| *later > start);
        start..later.fold(all.min(start + size), u32::min)
    }

    /// Takes a worker's answer to its oldest batch. The trials for which it had no time will be assigned again.
    pub fn receive(&mut self, worker: usize, outcomes: Vec<TrialOutcome>) {
        let Some(batches) = self.running.get_mut(worker).filter(|it| !it.is_empty()) else { return };
        let mut batch = batches.remove(0);
        batch.trials.end = batch.trials.start + outcomes.len() as u32;
        let place = self.answered.partition_point(|(other, _)| other.trials.start < batch.trials.start);
        self.answered.insert(place, (batch, outcomes));
    }

    /// Whether the answers should be drawn at once: they begin a curve of `current`, complete it, or are the last.
    pub fn has_urgent_answers(&self, current: &ExperimentResults) -> bool {
        let is_waiting = self.running.iter().flatten().any(|it| it.is_needed_by(current));
        let mut own = self.answered.iter().filter(|(it, _)| it.is_needed_by(current));
        own.any(|(it, _)| it.trials.start == 0 || !is_waiting) || self.running.iter().all(Vec::is_empty)
    }

    /// Moves the answers into the results, except those that have to wait for earlier trials.
    pub fn flush(&mut self, sweep: &mut SweepResults) {
        self.answered.retain(|(batch, outcomes)| {
            sweep.add_outcomes(
                &batch.setting,
                batch.base_seed.wrapping_add(batch.trials.start.into()),
                outcomes,
            );
            sweep.positions().iter().any(|results| batch.is_needed_by(results))
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::iter::from_fn;
    use wavetank_experiments::{Experiment, SweepCoverage};

    const TEXT: &str = "failover\nvary=timeout=50\nslider=timeout={100..200}\nat=120\ntrials=30";

    fn begin(text: &str) -> SweepResults {
        SweepResults::new(ExperimentResults::new(Experiment::parse(text).unwrap()), SweepCoverage::Attempts)
    }

    /// Lets the last busy worker answer first, with two trials at most. Returns the number of trials that ran.
    fn finish(
        schedule: &mut TrialSchedule,
        sweep: &mut SweepResults,
        mut sent: Vec<(usize, TrialBatch)>,
    ) -> usize {
        let mut count = 0;
        loop {
            sent.extend(from_fn(|| schedule.assign(sweep.positions())));
            let Some(next) = (0..sent.len()).rev().max_by_key(|index| sent[*index].0) else { return count };
            let (worker, batch) = sent.remove(next);
            let mut has_time = true;
            let outcomes = batch.run_trials(|| std::mem::take(&mut has_time)).unwrap();
            count += outcomes.len();
            schedule.receive(worker, outcomes);
            if schedule.has_urgent_answers(sweep.current()) {
                schedule.flush(sweep);
            }
        }
    }

    #[test]
    fn each_trial_runs_once_on_any_number_of_workers() {
        for workers in [1, 2, 7] {
            let mut sweep = begin(TEXT);
            let count = finish(&mut TrialSchedule::new(workers), &mut sweep, Vec::new());
            assert_eq!(sweep, begin(TEXT).complete(1, |_| true));
            assert_eq!((count, count), sweep.progress());
        }
    }

    #[test]
    fn all_workers_begin_with_the_current_position_and_late_answers_reach_no_other_experiment() {
        for changed in
            [TEXT.replace("at=120", "at=130"), format!("{TEXT}\nseed=3"), TEXT.replace("=30", "=7")]
        {
            let first = begin(TEXT);
            let mut schedule = TrialSchedule::new(3);
            let sent: Vec<_> = from_fn(|| schedule.assign(first.positions())).collect();
            assert_eq!(Vec::from_iter(sent.iter().map(|(worker, _)| *worker)), [0, 1, 2, 0, 1, 2]);
            assert_eq!(sent[0].1, TrialBatch::new(first.current().experiment(), 1, 0..5));

            let mut sweep = begin(&changed);
            finish(&mut schedule, &mut sweep, sent);
            assert_eq!(sweep, begin(&changed).complete(1, |_| true));
        }
    }
}
