//! Measures the experiments of lessons for the checker and the grader, each only once.

use wavetank_experiments::{Experiment, ExperimentResults};
use wavetank_search::threads;

/// From about this many events on, experiments can take minutes in a browser.
const SLOW_EVENTS: u64 = 50_000_000;

/// The results of the experiments so far, since steps and students share most settings.
#[derive(Debug, Default)]
pub(crate) struct ExperimentResultsCache(Vec<ExperimentResults>);

impl ExperimentResultsCache {
    pub(crate) fn measure(&mut self, experiment: &Experiment) -> &ExperimentResults {
        let index = self.0.iter().position(|known| known.experiment() == experiment).unwrap_or_else(|| {
            self.0.push(self.reuse(experiment).complete(threads(), |_| true));
            self.0.len() - 1
        });
        &self.0[index]
    }

    /// If the experiments are slow, measures them now, and reports the progress in percent, starting with 0.
    pub(super) fn measure_if_slow(&mut self, experiments: &[Experiment], report: &mut dyn FnMut(u32)) {
        if experiments.iter().map(estimate_events).sum::<u64>() >= SLOW_EVENTS {
            self.measure_all(experiments, report);
        }
    }

    fn measure_all(&mut self, experiments: &[Experiment], report: &mut dyn FnMut(u32)) {
        let costs = Vec::from_iter(experiments.iter().map(estimate_events));
        let total = costs.iter().sum::<u64>().max(1);
        let mut reported = 0;
        report(reported);

        let mut cost_before = 0;
        for (experiment, cost) in experiments.iter().zip(costs) {
            let mut results = self.reuse(experiment);
            while !results.is_complete() {
                results = results.advance(threads());
                let (done, all) = results.progress();
                let percent = (100 * (cost_before + cost * done as u64 / all as u64) / total) as u32;
                if percent > reported {
                    reported = percent;
                    report(percent);
                }
            }
            cost_before += cost;
            self.0.push(results);
        }
    }

    /// Returns an experiment's results as far as the last one has them.
    fn reuse(&self, experiment: &Experiment) -> ExperimentResults {
        match self.0.last() {
            Some(last) => last.reused_for(experiment.clone()),
            None => ExperimentResults::new(experiment.clone()),
        }
    }
}

/// Extrapolates from the first trial of each setting.
fn estimate_events(experiment: &Experiment) -> u64 {
    let events: u64 = experiment.settings().iter().map(|it| it.count_events(experiment.seed(0))).sum();
    events * u64::from(experiment.trials())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_rises_to_the_end_and_leaves_the_same_results() {
        let experiments =
            ["failover\ntrials=300", "commit\ntrials=300"].map(|it| Experiment::parse(it).unwrap());
        let mut cache = ExperimentResultsCache::default();
        cache.measure_if_slow(&experiments, &mut |_| panic!("these are quick"));

        let mut reports = Vec::new();
        cache.measure_all(&experiments, &mut |percent| reports.push(percent));
        assert!(matches!(reports[..], [0, _, .., 100]) && reports.is_sorted(), "{reports:?}");
        assert_eq!(cache.0, experiments.map(|it| ExperimentResults::new(it).complete(1, |_| true)));
    }
}
