//! Checks the goal of an `expect`.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::goal::{Goal, GoalMonitor};
use wavetank_timeline::Run;

/// Returns `None` if the goal holds now, and otherwise a sentence that shows the state.
///
/// # Errors
/// If the goal cannot be asked of this cluster.
pub fn check_goal(goal: &Goal, run: &Run) -> Result<Option<LocalizedText>, LocalizedText> {
    let world = run.world();
    goal.fits(world.servers().len() as u8)
        .and_then(|()| goal.fits_guests(world.check_own_code().is_err()))
        .map_err(|why| say!("lesson-goal", why))?;
    let holds = GoalMonitor::new(goal.clone()).observe(&(world, run.checker()));
    Ok((!holds).then(|| say!("console-unexpected", goal = goal.to_string(), state = run.shorthand())))
}
