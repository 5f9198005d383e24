//! States in shorthand, and what speaks against them.

use crate::output::complain;
use wavetank::sim::notation::{self, Objection, Pattern};
use wavetank::timeline::Start;

/// The most objections that are told.
const OBJECTIONS_MAX: usize = 5;

/// That no run leads to a state, and why, a line for each reason.
pub fn unreachable(objections: &[Objection]) -> String {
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

/// What speaks against the state that a run starts in, as text; nothing where nothing is known to.
pub fn against_start(start: &Start) -> Option<String> {
    let text = start.shorthand()?;
    let objections = Pattern::parse(text).ok()?.objections_at_any_size();
    (!objections.is_empty()).then(|| unreachable(&objections))
}

/// Says on standard error what speaks against a start. It is looked at all the same.
pub fn warn(whose: &str, start: &Start) {
    if let Some(against) = against_start(start) {
        complain(&format!("{whose}: {against}"));
    }
}
