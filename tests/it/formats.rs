//! Files of other programs, imported and exported.

mod client_history_import;
mod encodings;
mod export;
mod goals_in_imported_logs;
mod import_view;
mod jepsen_faults;
mod last_line;
mod log_details;
mod log_regressions;
mod log_transformations;
mod pasted_log_import;
mod real_systems;
mod round_trip;
