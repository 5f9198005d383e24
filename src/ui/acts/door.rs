//! Dispatches actions to the run, subject to the open lesson's restrictions. Every action on the page passes
//! through here, whether it comes from a command, a form, a drag, the console or a script.

use super::offered::allow;
use crate::console::{Line, Shell};
use crate::i18n::say;
use crate::sim::{Action, EventId, Refusal};
use crate::ui::state::tank::{Tank, Tone};

/// Returns why an action would be refused now, or `None` if it would be applied.
#[must_use]
pub fn refusal(tank: &Tank, action: &Action) -> Option<Refusal> {
    tank.look(|timeline| {
        let world = timeline.run().world();
        if let Err(refusal) = timeline.check_guests(action) {
            return Some(refusal);
        }

        if let Action::SetClock { server, .. }
        | Action::SetDisk { server, .. }
        | Action::StallDisk { server, .. } = *action
        {
            // The world would accept this, but a retired server never uses its clock or disk again.
            if world.server(server).is_some_and(|server| server.retired) {
                return Some(Refusal::Retired { server });
            }
        }

        allow(tank, action).and_then(|()| world.check(action)).err()
    })
}

/// Applies an action, or returns why the open lesson or the world refuses it.
pub fn attempt(tank: &Tank, action: Action) -> Result<EventId, Refusal> {
    allow(tank, &action)?;
    tank.apply_action(action)
}

/// Like [`attempt`], but shows a refusal as a notice.
pub fn act(tank: &Tank, action: Action) {
    if let Err(refusal) = attempt(tank, action) {
        tank.notify(Tone::Trouble, say!("page-refused", why = refusal.to_string()));
    }
}

/// Executes a line of the console, and returns the answers. No lesson restricts the console.
pub fn execute(tank: &Tank, shell: &mut Shell, line: &str) -> Vec<Line> {
    tank.apply_actions(|run, save| shell.execute_noting(line, run, save))
}
