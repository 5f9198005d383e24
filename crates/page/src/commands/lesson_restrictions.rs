//! Restricts the available commands and actions to those that the open step of a lesson allows.

use crate::state::run_store::RunStore;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_lessons::LessonTask;
use wavetank_sim::{Action, ActionRefusal};

/// The commands and actions that a step of a lesson allows.
pub struct LessonAllowedCommands {
    /// The names of the allowed commands.
    pub commands: Vec<String>,
    /// The step's task, which can forbid individual actions from any control.
    pub task: Option<Rc<LessonTask>>,
    /// Whether a button of the step sends a request from the client at a server.
    pub uses_local_clients: bool,
    /// Whether *Send a write to* uses such a client too, instead of C1, which no partition stops.
    pub writes_locally: bool,
}

/// Sets the restrictions, or lifts them with `None`.
pub fn restrict(run_store: &RunStore, offer: Option<LessonAllowedCommands>) {
    run_store.panel_store().update(|current| *current = offer);
}

/// Whether the run belongs to a lesson, even if its step restricts nothing.
#[derive(Default)]
struct IsLesson(bool);

pub fn mark_as_lesson(run_store: &RunStore) {
    run_store.panel_store().update(|is_lesson| *is_lesson = IsLesson(true));
}

#[must_use]
pub fn is_lesson(run_store: &RunStore) -> bool {
    run_store.panel_store::<IsLesson>().read().0
}

/// Whether actions leave the links that they affect as they are, as a lesson without sites expects.
#[derive(Default)]
struct SkipsLinkUpdates(bool);

pub fn set_updates_links(run_store: &RunStore, on: bool) {
    run_store.panel_store().update(|skips| *skips = SkipsLinkUpdates(!on));
}

pub(super) fn updates_links(run_store: &RunStore) -> bool {
    !run_store.panel_store::<SkipsLinkUpdates>().read().0
}

/// Whether the step keeps the learner to its own view.
#[derive(Default)]
struct HasFixedView(bool);

pub fn set_offers_views(run_store: &RunStore, on: bool) {
    run_store.panel_store().update(|fixed| *fixed = HasFixedView(!on));
}

pub(super) fn has_fixed_view(run_store: &RunStore) -> bool {
    run_store.panel_store::<HasFixedView>().read().0
}

/// Whether the buttons of a lesson's step need a client on each side of a partition.
#[must_use]
pub fn step_uses_local_clients(run_store: &RunStore) -> bool {
    let offer = run_store.panel_store::<Option<LessonAllowedCommands>>();
    offer.read().as_ref().is_some_and(|offer| offer.uses_local_clients)
}

pub(super) fn writes_locally(run_store: &RunStore) -> bool {
    let offer = run_store.panel_store::<Option<LessonAllowedCommands>>();
    offer.read().as_ref().is_some_and(|offer| offer.writes_locally)
}

/// Whether a lesson restricts the commands.
pub(super) fn is_restricted(run_store: &RunStore) -> bool {
    run_store.panel_store::<Option<LessonAllowedCommands>>().read().is_some()
}

/// Whether the command with this name is allowed.
pub(super) fn is_offered(run_store: &RunStore, act: &str) -> bool {
    let offer = run_store.panel_store::<Option<LessonAllowedCommands>>();
    offer.read().as_ref().is_none_or(|offer| offer.commands.iter().any(|name| name == act))
}

/// Refuses an action that the step's task forbids.
pub(super) fn check_allowed(run_store: &RunStore, action: &Action) -> Result<(), ActionRefusal> {
    match run_store
        .panel_store::<Option<LessonAllowedCommands>>()
        .read()
        .as_ref()
        .and_then(|offer| offer.task.as_ref()?.forbids(action))
    {
        Some(_) => Err(ActionRefusal::Nonsense { why: say!("act-not-in-lesson") }),
        None => Ok(()),
    }
}
