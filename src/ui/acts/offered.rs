//! Restricts the available commands and actions to those that the open step of a lesson allows.

use crate::i18n::say;
use crate::learn::lesson::Task;
use crate::sim::{Action, Refusal};
use crate::ui::state::tank::Tank;
use std::rc::Rc;

/// The commands and actions that a step of a lesson allows.
pub struct Offer {
    /// The names of the allowed commands.
    pub acts: Vec<String>,
    /// The step's task, which can forbid individual actions from any control.
    pub task: Option<Rc<Task>>,
}

/// Sets the restrictions, or lifts them with `None`.
pub fn offer(tank: &Tank, offer: Option<Offer>) {
    tank.store().update(|current| *current = offer);
}

/// Whether a lesson restricts the commands.
pub(super) fn is_restricted(tank: &Tank) -> bool {
    tank.store::<Option<Offer>>().read().is_some()
}

/// Whether the command with this name is allowed.
pub(super) fn is_offered(tank: &Tank, act: &str) -> bool {
    let offer = tank.store::<Option<Offer>>();
    offer.read().as_ref().is_none_or(|offer| offer.acts.iter().any(|name| name == act))
}

/// Refuses an action that the step's task forbids.
pub(super) fn allow(tank: &Tank, action: &Action) -> Result<(), Refusal> {
    match tank.store::<Option<Offer>>().read().as_ref().and_then(|offer| offer.task.as_ref()?.forbids(action))
    {
        Some(_) => Err(Refusal::Nonsense { why: say!("act-not-in-lesson") }),
        None => Ok(()),
    }
}
