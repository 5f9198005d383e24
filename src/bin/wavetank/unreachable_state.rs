//! Explains why Raft can't reach a state that the user has typed.

use crate::terminal::print_diagnostic;
use wavetank::sim::notation::{self, ClusterStatePattern, UnreachableReason};
use wavetank::timeline::StartState;

/// The maximum number of reasons that are printed.
const OBJECTIONS_MAX: usize = 5;

/// Formats the reasons why a state is unreachable, one on each line.
pub fn format_objections(objections: &[UnreachableReason]) -> String {
    let mut text = format!("{}:", notation::unreachable());
    for objection in objections.iter().take(OBJECTIONS_MAX) {
        text.push_str("\n  - ");
        text.push_str(&objection.to_string());
    }
    let more = objections.len().saturating_sub(OBJECTIONS_MAX);
    if more > 0 {
        text.push_str(&format!("\n  - And {more} more."));
    }
    text
}

/// Explains why a run's start state is unreachable. `None` if no reason is known.
pub fn explain_unreachable_start(start: &StartState) -> Option<String> {
    let text = start.shorthand()?;
    let objections = ClusterStatePattern::parse(text).ok()?.objections_at_any_size();
    (!objections.is_empty()).then(|| format_objections(&objections))
}

/// Warns on standard error if a start state is unreachable. The command still uses it.
pub fn warn_if_unreachable(whose: &str, start: &StartState) {
    if let Some(against) = explain_unreachable_start(start) {
        print_diagnostic(&format!("{whose}: {against}"));
    }
}
