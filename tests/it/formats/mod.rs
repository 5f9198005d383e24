//! Files of other programs, imported and exported.

mod export;
mod histories;
mod import_goals;
mod import_view;
mod log_causes;
mod log_regressions;
mod log_transformations;
mod real_systems;
mod round_trip;
