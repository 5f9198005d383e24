//! The one way from the page to the world. Rows of the table take it, and so do actions with values of their own: from a form, a
//! drag, an example, the console or a program.

use super::offered::allow;
use crate::console::{Line, Shell};
use crate::i18n::say;
use crate::sim::{Action, EventId, Refusal};
use crate::ui::tank::{Tank, Tone};

/// Why an action would do nothing now; nothing if it would do something.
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
            // It would do something, to a clock and a disk that nobody will use.
            if world.server(server).is_some_and(|it| it.retired) {
                return Some(Refusal::Retired { server });
            }
        }
        allow(tank, action).and_then(|()| world.check(action)).err()
    })
}

/// Applies an action, unless the open lesson forbids it.
///
/// # Errors
/// Why it did nothing.
pub fn attempt(tank: &Tank, action: Action) -> Result<EventId, Refusal> {
    allow(tank, &action)?;
    tank.apply_action(action)
}

/// As [`attempt`], but a refusal becomes a notice.
pub fn act(tank: &Tank, action: Action) {
    if let Err(refusal) = attempt(tank, action) {
        tank.notify(Tone::Trouble, say!("page-refused", why = refusal.to_string()));
    }
}

/// Executes a line of the console, and returns the answers. No lesson restricts the console.
pub fn execute(tank: &Tank, shell: &mut Shell, line: &str) -> Vec<Line> {
    tank.apply_actions(|run, note| shell.execute_noting(line, run, note))
}
