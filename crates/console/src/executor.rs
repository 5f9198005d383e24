//! Applies the console's actions to a run, and describes their results.

use super::output::{ConsoleOutput, refusal_line};
use wavetank_base::i18n::say;
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_sim::sites::list_link_updates;
use wavetank_sim::{Action, ActionRefusal, EventId};
use wavetank_timeline::{RunDriver, RunTimestamp};

/// Applies an action. In manual mode, disk writes complete immediately.
pub fn apply(run: &mut dyn RunDriver, action: Action) -> Result<EventId, ActionRefusal> {
    let result = run.act(action);
    if run.run().world().is_manual() {
        run.run_until(run.run().world().now_us());
    }
    result
}

/// The run that commands act on, and a callback that sees each action before it is applied.
pub(super) struct ConsoleActionExecutor<'a> {
    pub(super) run: &'a mut dyn RunDriver,
    pub(super) before_action: &'a mut dyn FnMut(RunTimestamp, &Action),
    /// Whether the links that an action affects are set too.
    pub(super) updates_links: bool,
}

impl ConsoleActionExecutor<'_> {
    /// Applies an action, and sets the links that it affects.
    pub(super) fn act(&mut self, action: Action) -> Result<EventId, ActionRefusal> {
        let updates = list_link_updates(self.run.run().world(), &action);
        let event = self.act_once(action)?;
        if self.updates_links {
            for update in updates {
                self.act_once(update)?;
            }
        }
        Ok(event)
    }

    fn act_once(&mut self, action: Action) -> Result<EventId, ActionRefusal> {
        (self.before_action)(self.run.run().stamp(), &action);
        apply(self.run, action)
    }

    /// Applies each action and describes its event.
    pub(super) fn perform(&mut self, actions: impl IntoIterator<Item = Action>) -> Vec<ConsoleOutput> {
        actions.into_iter().map(|action| self.act_and_describe(action, 0)).collect()
    }

    /// Applies an action, and describes its event, or the one `skip` events later.
    pub(super) fn act_and_describe(&mut self, action: Action, skip: u64) -> ConsoleOutput {
        match self.act(action) {
            Ok(id) => ConsoleOutput::Text(self.describe(EventId(id.0 + skip))),
            Err(refusal) => refusal_line(&refusal),
        }
    }

    /// Returns the sentence for an event.
    pub(super) fn describe(&self, id: EventId) -> String {
        let event = self.run.run().event(id);
        event.map_or_else(
            || say!("console-done").into(),
            |event| sentence(event, EventDescriptionContext::of(self.run.run())).to_string(),
        )
    }
}
