//! Experiments: many runs of each of a few settings, and the distribution of one value over them (`docs/experiments.md`).
//!
//! **A trial depends only on its setting and its seed.** So only its value is kept, and [`ExperimentResults::replay`] makes its recording again.
//!
//! ```
//! use wavetank_experiments::{Experiment, ExperimentResults, PercentileStatistic};
//!
//! let experiment = Experiment::parse("failover\nvary=timeout=150,300\ntrials=100").expect("it is valid");
//! let results = ExperimentResults::new(experiment).complete(1, |_| true);
//! let medians = results.curves().iter().map(|curve| curve.distribution().value(PercentileStatistic::Median).expect("most finish"));
//! assert!(medians.is_sorted());
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod caveats;
mod headline;
mod metric;
pub mod parameter_help;
mod plots;
mod report;
mod results;
mod settings;
mod sweep_headline;
mod trials;

pub use metric::TrialMetric;
pub use plots::plot::{CumulativePlot, PlotPoint};
pub use plots::sweep_plot::SweepPlot;
pub use results::distribution::{PercentileStatistic, TrialDistribution, TrialResult};
pub use results::result_assertions::MeasuredClaim;
pub use results::result_focus::ResultFocus;
pub use results::sweep_results::{SweepCoverage, SweepResults};
pub use results::trial_runner_and_results::{ExperimentResults, SettingTrialResults};
pub use settings::experiment_parser::{
    Experiment, ExperimentError, INTERACTIVE_TRIALS_MAX, SETTINGS_MAX, TRIALS_MAX,
};
pub use settings::parameter::{is_link_or_disk, parameter_names};
pub use settings::parameter_slider::ParameterSlider;
pub use settings::presets::preset_names;
pub use settings::trial_parameters::TrialSetting;
pub use trials::running_trial::TRIAL_EVENTS_MAX;
pub use trials::trial::TrialRun;
pub use trials::trial_batch::TrialBatch;
pub use trials::trial_outcome::TrialOutcome;
