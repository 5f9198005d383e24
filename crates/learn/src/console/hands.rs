//! What the console does to a run: actions, each noted before it is done, and told after.

use super::line::{Line, why_not};
use crate::explain::{Scene, sentence};
use crate::i18n::say;
use crate::sim::{Action, EventId, Refusal};
use crate::timeline::{Actor, Stamp};

/// What somebody does through the console, and who wants to know of it before it is done.
pub(super) struct Hands<'a> {
    pub(super) run: &'a mut dyn Actor,
    pub(super) note: &'a mut dyn FnMut(Stamp, &Action),
}

impl Hands<'_> {
    /// Does something to the world. Where time stands still, disks finish their writes at once.
    pub(super) fn act(&mut self, action: Action) -> Result<EventId, Refusal> {
        (self.note)(self.run.run().stamp(), &action);
        let result = self.run.act(action);
        if self.run.run().world().is_manual() {
            let now_us = self.run.run().world().now_us();
            self.run.run_until(now_us);
        }
        result
    }

    /// Does something, and says what came of it. `skip` events of it say nothing new.
    pub(super) fn act_and_say(&mut self, action: Action, skip: u64) -> Line {
        match self.act(action) {
            Ok(id) => Line::Text(self.say(EventId(id.0 + skip))),
            Err(refusal) => why_not(&refusal),
        }
    }

    /// An event as a sentence.
    pub(super) fn say(&self, id: EventId) -> String {
        let event = self.run.run().event(id);
        event.map_or_else(
            || say!("console-done").into(),
            |event| sentence(event, Scene::of(self.run.run())).to_string(),
        )
    }
}
