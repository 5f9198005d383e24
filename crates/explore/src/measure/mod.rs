//! Experiments: many runs of each of a few settings, and the distribution of one value over them (`docs/experiments.md`).
//!
//! **A trial depends only on its setting and its seed.** So only its value is kept, and [`ExperimentResults::replay`] makes its recording again.
//!
//! ```
//! use wavetank_explore::measure::{Experiment, ExperimentResults, PercentileStatistic};
//!
//! let experiment = Experiment::parse("failover\nvary=timeout=150,300\ntrials=100").expect("it is valid");
//! let results = ExperimentResults::new(experiment).complete(1, |_| true);
//! let medians = results.curves().iter().map(|curve| curve.distribution().value(PercentileStatistic::Median));
//! assert!(medians.is_sorted());
//! ```

mod distribution;
mod experiment;
mod metric;
mod parameter;
mod plot;
mod plot_axis;
mod plot_svg;
mod presets;
mod report;
mod result_conditions;
mod results;
mod setting;
mod slider;
mod trial;

pub use distribution::{PercentileStatistic, TrialDistribution, TrialResult};
pub use experiment::{Experiment, ExperimentError, INTERACTIVE_TRIALS_MAX, SETTINGS_MAX, TRIALS_MAX};
pub use metric::TrialMetric;
pub use plot::{CumulativePlot, PlotPoint};
pub use presets::preset_names;
pub use result_conditions::MeasuredClaim;
pub use results::{ExperimentResults, SettingTrialResults};
pub use setting::TrialSetting;
pub use slider::ParameterSlider;
pub use trial::{TRIAL_EVENTS_MAX, TrialRun};

#[doc(hidden)]
pub use crate::compat::measure::*;
