//! Explains why Raft can't reach a state that the user has typed.

use crate::terminal::print_diagnostic;
use wavetank_scripts::run_report::explain_unreachable_start;
use wavetank_timeline::StartState;

/// Warns on standard error if a start state is unreachable. The command still uses it.
pub fn warn_if_unreachable(whose: &str, start: &StartState) {
    if let Some(against) = explain_unreachable_start(start) {
        print_diagnostic(&format!("{whose}: {against}"));
    }
}
