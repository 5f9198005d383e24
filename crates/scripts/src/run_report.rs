//! What `wavetank run` prints, for both the native program and the package's. Like all their output, it is English.

mod json;
mod script_file;
pub(crate) mod story_text;
mod totals;

pub use json::{RunResultJson, ViolationJson, violations_to_json};
pub use script_file::{ClusterFlags, ScriptFailure, format_unmet, format_warning, play_file};
pub use story_text::{EVENTS_MAX, Story};
pub use totals::{
    describe_success, describe_violation, explain_unreachable_start, format_objections, format_totals,
    pluralise,
};
