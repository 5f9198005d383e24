//! Reads the run's states in shorthand.

use crate::timeline::Run;
use crate::ui::state::tank::Tank;

/// The state in which the run began, unless its servers began empty.
pub fn starting_state(tank: &Tank) -> Option<String> {
    // With user-written servers, the start holds their recorded replies instead of a state.
    tank.with(|run| {
        run.start().shorthand().filter(|_| run.world().guest_seats().is_empty()).map(String::from)
    })
}

/// Returns the cluster's current state in shorthand.
pub fn current_state(tank: &Tank) -> String {
    tank.with(Run::shorthand)
}

/// Whether the run has no actions, and no recording is being played.
pub fn is_untouched(tank: &Tank) -> bool {
    tank.playback().is_none() && tank.with(|run| run.actions().is_empty())
}
