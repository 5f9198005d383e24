//! Lets a timeline follow guests whose code is running in a web worker.
//!
//! The world needs a guest's answer synchronously, which a worker cannot give. So the worker plays the same
//! run ahead, and its answers are added to the branch's recording. Playback waits where they end.

use super::{StartState, TimedAction, Timeline};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Unobserved;
use wavetank_sim::guest_server_interface::{GuestDriver, GuestStepInput, GuestStepResult};
use wavetank_sim::{Action, ActionRefusal, DynEventSink, EventId};

impl Timeline {
    /// Sets whether the guests' code is running. If not, their run can be replayed but not changed.
    pub fn set_live(&mut self, is_live: bool) {
        self.is_live = is_live;
    }

    /// Whether the guests' code is running.
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.is_live
    }

    /// Whether the next event has to wait for the guests' answers.
    #[must_use]
    pub fn awaits_answers(&self) -> bool {
        let events = self.run.world.events();
        !self.run.world.guest_ids().is_empty()
            && self.branch().answered.map_or_else(|| self.is_at_end(), |answered| events >= answered)
    }

    /// Takes the answers for the first `events` events of this branch, and does the actions that waited for them.
    ///
    /// # Errors
    /// If the start has no guests, or its answers contradict earlier ones.
    pub fn take_answers(&mut self, start: StartState, events: u64) -> Result<(), LocalizedText> {
        let (Some(old), Some(new)) = (self.recording().start.guests(), start.guests()) else {
            return Err(say!("error-recording-answers", line = 1_u32));
        };

        let known = self.branch().answered.unwrap_or(self.events_known());
        // The old list may have extra answers, since an action takes over the number of an event that was
        // played ahead.
        if let Some(answer) = new.steps.first_missing(&old.steps, EventId(known.min(events))) {
            return Err(say!("guest-not-deterministic", server = answer.server));
        }

        if events >= known {
            self.run.world.attach_guests(self.run.world.guest_ids(), Arc::clone(&new.steps) as _);
            self.run.recording.start = start.clone();
            let branch = self.branch_mut();
            (branch.recording.start, branch.answered) = (start, Some(events));
        }

        if self.run.world.events() == self.events_known() {
            let now = self.run.stamp();
            while self.branch().next_recorded_action(&self.run).is_some_and(|it| it.when <= now)
                && self.next_until(now)
            {}
        }
        Ok(())
    }

    /// Whether the guests of this run, if it has any, allow an action.
    ///
    /// # Errors
    /// If the guests are not running, or the action needs our own Raft.
    pub fn check_guests(&self, action: &Action) -> Result<(), ActionRefusal> {
        let world = &self.run.world;
        match world.check_own_code() {
            Err(_) if !self.is_live => Err(ActionRefusal::Nonsense { why: say!("cannot-with-guests") }),
            Err(why) if action.needs_own_code(world.options()) => Err(ActionRefusal::Nonsense { why }),
            _ => Ok(()),
        }
    }
}

impl Timeline {
    /// Whether an action must wait for the guests' answers: it steps a guest, or an earlier action is already
    /// waiting.
    pub(super) fn must_defer(&self, action: &Action) -> bool {
        let guest_ids = self.run.world.guest_ids();
        if guest_ids.is_empty() || self.has_deferred() {
            return !guest_ids.is_empty();
        }

        let (mut world, probe) = (self.run.world.clone(), Arc::new(GuestCallDetector::default()));
        world.attach_guests(guest_ids, Arc::clone(&probe) as _);
        let _ = world.act(action, &mut DynEventSink::of(&mut Unobserved, &mut Vec::new()));
        probe.0.load(Ordering::Relaxed)
    }

    pub(super) fn has_deferred(&self) -> bool {
        self.awaits_answers() && self.branch().next_recorded_action(&self.run).is_some()
    }

    /// Records an action without doing it.
    pub(super) fn defer_action(&mut self, action: Action) -> EventId {
        let (when, events) = (self.run.stamp(), self.run.world.events());
        let branch = self.branch_mut();
        branch.recording.actions.push(TimedAction { when, action });
        (branch.recording.end, branch.answered) = (when, Some(events));
        EventId(events)
    }
}

/// A fake guest driver that only records whether it was called.
#[derive(Debug, Default)]
struct GuestCallDetector(AtomicBool);

impl GuestDriver for GuestCallDetector {
    fn step(&self, _: &GuestStepInput) -> Option<GuestStepResult> {
        self.0.store(true, Ordering::Relaxed);
        None
    }
}
