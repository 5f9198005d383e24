//! Dispatches actions to the run, subject to the open lesson's restrictions. Every action on the page passes
//! through here, whether it comes from a command, a form, a drag, the console or a script.

use super::lesson_restrictions::{check_allowed, updates_links};
use crate::console::{ConsoleOutput, ConsoleShell};
use crate::i18n::say;
use crate::sim::sites::list_link_updates;
use crate::sim::{Action, ActionRefusal, EventId};
use crate::ui::state::run_store::{NoticeKind, RunStore};

/// Returns why an action would be refused now, or `None` if it would be applied.
#[must_use]
pub fn refusal_reason(run_store: &RunStore, action: &Action) -> Option<ActionRefusal> {
    run_store.with_timeline(|timeline| {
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
                return Some(ActionRefusal::Retired { server });
            }
        }

        check_allowed(run_store, action).and_then(|()| world.check(action)).err()
    })
}

/// Applies an action and sets the links that it affects, or returns why the open lesson or the world refuses it.
pub fn try_dispatch(run_store: &RunStore, action: Action) -> Result<EventId, ActionRefusal> {
    let updates = run_store.with_run(|run| list_link_updates(run.world(), &action));
    let event = try_dispatch_raw(run_store, action)?;
    if updates_links(run_store) {
        for update in updates {
            run_store.apply_action(update)?;
        }
    }
    Ok(event)
}

/// Applies this action and no other, as a program expects.
pub fn try_dispatch_raw(run_store: &RunStore, action: Action) -> Result<EventId, ActionRefusal> {
    check_allowed(run_store, &action)?;
    run_store.apply_action(action)
}

/// Like [`try_dispatch`], but shows a refusal as a notice.
pub fn dispatch_action(run_store: &RunStore, action: Action) {
    if let Err(refusal) = try_dispatch(run_store, action) {
        run_store.notify(NoticeKind::Error, say!("page-refused", why = refusal.to_string()));
    }
}

/// Executes a line of the console, and returns the answers. No lesson restricts the console.
pub fn execute_console_line(
    run_store: &RunStore,
    shell: &mut ConsoleShell,
    line: &str,
) -> Vec<ConsoleOutput> {
    shell.set_updates_links(updates_links(run_store));
    run_store.apply_actions(|run, save| shell.execute_noting(line, run, save))
}
