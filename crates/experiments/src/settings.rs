//! An experiment's text, and the settings that it describes.

pub mod experiment_from_world;
pub mod experiment_lines;
pub mod experiment_parser;
pub mod parameter;
pub mod parameter_slider;
pub mod presets;
pub mod setting_checks;
pub mod setting_defaults;
pub mod setting_labels;
pub mod trial_parameters;
