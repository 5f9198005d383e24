//! The trials of an experiment in the worker, a short batch at a time.

use super::job_update::JobUpdate;
use crate::explore::measure::Experiment;

/// The real duration of a batch. It is short, since a changed slider must wait for the current batch.
const BATCH_MS: f64 = 30.0;

/// Runs at least one trial of a setting from `first` on, if there is one.
pub fn run_trials(text: &str, setting: usize, first: u32) -> Result<JobUpdate, String> {
    let experiment = Experiment::parse_interactive(text).map_err(|why| why.to_string())?;
    let until_ms = js_sys::Date::now() + BATCH_MS;
    let trials =
        (first..experiment.trials()).take_while(|trial| *trial == first || js_sys::Date::now() < until_ms);
    let measure = |trial| experiment.settings().get(setting)?.measure(experiment.seed(trial));
    Ok(JobUpdate::Measured(trials.map(measure).collect()))
}
