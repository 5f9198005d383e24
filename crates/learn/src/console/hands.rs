//! Applies the console's actions to a run, and describes their results.

use super::line::{Line, why_not};
use crate::explain::{Scene, sentence};
use crate::i18n::say;
use crate::sim::{Action, EventId, Refusal};
use crate::timeline::{Actor, Stamp};

/// The run that commands act on, and a callback that sees each action before it is applied.
pub(super) struct Hands<'a> {
    pub(super) run: &'a mut dyn Actor,
    pub(super) note: &'a mut dyn FnMut(Stamp, &Action),
}

impl Hands<'_> {
    /// Applies an action. In manual mode, disk writes complete at once.
    pub(super) fn act(&mut self, action: Action) -> Result<EventId, Refusal> {
        (self.note)(self.run.run().stamp(), &action);
        let result = self.run.act(action);
        if self.run.run().world().is_manual() {
            let now_us = self.run.run().world().now_us();
            self.run.run_until(now_us);
        }
        result
    }

    /// Applies an action, and describes its event, or the one `skip` events later.
    pub(super) fn act_and_say(&mut self, action: Action, skip: u64) -> Line {
        match self.act(action) {
            Ok(id) => Line::Text(self.say(EventId(id.0 + skip))),
            Err(refusal) => why_not(&refusal),
        }
    }

    /// Returns the sentence for an event.
    pub(super) fn say(&self, id: EventId) -> String {
        let event = self.run.run().event(id);
        event.map_or_else(
            || say!("console-done").into(),
            |event| sentence(event, Scene::of(self.run.run())).to_string(),
        )
    }
}
