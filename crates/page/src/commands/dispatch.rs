//! Dispatches actions to the run, subject to the open lesson's restrictions. Every action on the page passes
//! through here, whether it comes from a command, a form, a drag, the console or a program.
//!
//! While a script is open, an action becomes a line of that script instead.

use super::lesson_restrictions::{check_allowed, updates_links};
use crate::state::run_store::{NoticeKind, RunStore};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{Command, ConsoleOutput, ConsoleShell};
use wavetank_scripts::what_if::moves;
use wavetank_sim::sites::list_link_updates;
use wavetank_sim::{Action, ActionRefusal, EventId, World};
use wavetank_timeline::{Run, RunDriver, RunTimestamp, Timeline};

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
    dispatch_with_links(run_store, action, updates)
}

/// Applies this action and no other, as a program expects.
pub fn try_dispatch_raw(run_store: &RunStore, action: Action) -> Result<EventId, ActionRefusal> {
    dispatch_with_links(run_store, action, Vec::new())
}

fn dispatch_with_links(
    run_store: &RunStore,
    action: Action,
    link_updates: Vec<Action>,
) -> Result<EventId, ActionRefusal> {
    check_allowed(run_store, &action)?;
    let apply = |action| {
        let event = run_store.apply_action(action)?;
        if updates_links(run_store) {
            for update in link_updates {
                run_store.apply_action(update)?;
            }
        }
        Ok(event)
    };
    write_or_apply(run_store, action, |action| write_action(run_store, &action), apply)
}

/// Writes a gesture into the open script, or else applies it to the timeline. Either is one step for *Undo*.
fn write_or_apply<G, T>(
    run_store: &RunStore,
    gesture: G,
    write: impl FnOnce(G) -> T,
    apply: impl FnOnce(G) -> T,
) -> T {
    run_store
        .as_one_gesture(|| if run_store.scripts().has_script() { write(gesture) } else { apply(gesture) })
}

/// Adds an action to the open script.
fn write_action(run_store: &RunStore, action: &Action) -> Result<EventId, ActionRefusal> {
    let refuse = |why: String| ActionRefusal::Nonsense { why: say!("what-if-not-added", why) };
    let (event, line) = run_store.with_run(|run| {
        run.world().check(action).map(|()| (EventId(run.world().events()), moves::write_action(run, action)))
    })?;
    let line = line.ok_or_else(|| ActionRefusal::Nonsense { why: say!("what-if-no-line") })?;
    run_store.scripts().add_lines(&line).map(|()| event).map_err(refuse)
}

/// Like [`try_dispatch`], but shows a refusal as a notice.
pub fn dispatch_action(run_store: &RunStore, action: Action) {
    if let Err(refusal) = try_dispatch(run_store, action) {
        run_store.notify(NoticeKind::Error, say!("page-refused", why = refusal.to_string()));
    }
}

/// Like [`dispatch_action`], for the actions of one gesture.
pub fn dispatch_actions(run_store: &RunStore, actions: Vec<Action>) {
    run_store.as_one_gesture(|| actions.into_iter().for_each(|action| dispatch_action(run_store, action)));
}

/// A run in which a gesture takes several steps, with time between them.
pub(super) struct Steps<'a> {
    pub driver: &'a mut dyn RunDriver,
    save: &'a mut dyn FnMut(RunTimestamp, &Action),
}

impl Steps<'_> {
    pub fn world(&self) -> &World {
        self.driver.run().world()
    }

    /// Applies an action, and sets the links that it affects.
    pub fn act(&mut self, action: Action) -> Result<(), ActionRefusal> {
        let updates = list_link_updates(self.world(), &action);
        for action in [action].into_iter().chain(updates) {
            (self.save)(self.driver.run().stamp(), &action);
            self.driver.act(action)?;
        }
        Ok(())
    }
}

/// Takes all steps of a gesture, or none if one would be refused. No lesson restricts them.
pub(super) fn try_steps<T>(
    run_store: &RunStore,
    take: impl Fn(Steps) -> Result<T, ActionRefusal>,
) -> Result<T, ActionRefusal> {
    run_store.finish_seek();
    let mut actions = Vec::new();
    let tried = take(Steps {
        driver: &mut run_store.with_run(Run::clone),
        save: &mut |_, action| actions.push(action.clone()),
    })?;
    let write =
        |_| actions.iter().try_for_each(|action| write_action(run_store, action).map(drop)).map(|()| tried);
    write_or_apply(run_store, take, write, |take| {
        // Time that passes before the first action would otherwise replay the branch's later actions.
        if !run_store.with_timeline(Timeline::is_at_end) {
            run_store.fork();
        }
        run_store.apply_actions(|driver, save| take(Steps { driver, save }))
    })
}

/// Executes a line of the console, and returns the answers. No lesson restricts the console.
pub fn execute_console_line(
    run_store: &RunStore,
    shell: &mut ConsoleShell,
    line: &str,
    parsed: Result<Command, LocalizedText>,
) -> Vec<ConsoleOutput> {
    shell.set_updates_links(updates_links(run_store));
    let execute = |run: &mut dyn RunDriver, save: &mut dyn FnMut(RunTimestamp, &Action)| {
        shell.execute_parsed(line, parsed, run, save)
    };
    write_or_apply(
        run_store,
        execute,
        |execute| {
            let mut has_acted = false;
            let answers = execute(&mut run_store.with_run(Run::clone), &mut |_, _| has_acted = true);
            let added = if has_acted { run_store.scripts().add_lines(line) } else { Ok(()) };
            added.map_or_else(|why| vec![ConsoleOutput::Error(why)], |()| answers)
        },
        |execute| run_store.apply_actions(execute),
    )
}
