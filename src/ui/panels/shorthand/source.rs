//! Reads the run's states in shorthand.

use crate::timeline::Run;
use crate::ui::tank::Tank;

/// The state in which the run began, unless its servers began empty.
pub fn starting_state(tank: &Tank) -> Option<String> {
    // The start of a run with guests holds their answers.
    tank.with(|run| {
        run.start().shorthand().filter(|_| run.world().guest_seats().is_empty()).map(String::from)
    })
}

/// The state at the moment.
pub fn current_state(tank: &Tank) -> String {
    tank.with(Run::shorthand)
}

/// Whether nobody has acted in the run, and it is no walkthrough.
pub fn is_untouched(tank: &Tank) -> bool {
    tank.playback().is_none() && tank.with(|run| run.actions().is_empty())
}
