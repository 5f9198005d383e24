//! The steps of guests (servers that run somebody else's code), so that a run can be replayed without that code.

use std::sync::Arc;
use wavetank_base::i18n::say;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::guest_server_interface::{GuestDriver, GuestStepInput, GuestStepResult};
use wavetank_sim::{EventId, Setup, World, notation};

/// The start of a run with guests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuestStart {
    /// The cluster in shorthand. Its guests are down.
    pub shorthand: String,
    pub(super) guest_ids: ServerSet,
    pub(super) is_black_box: bool,
    pub(super) allows_late_appends: bool,
    pub(super) steps: Arc<RecordedGuestSteps>,
}

impl GuestStart {
    /// Records the guests of `world`, which began in the state `shorthand` and have taken these steps.
    #[must_use]
    pub fn new(world: &World, shorthand: String, steps: RecordedGuestSteps) -> GuestStart {
        let (is_black_box, allows_late_appends) = (world.is_black_box(), world.allows_late_appends());
        GuestStart {
            shorthand,
            guest_ids: world.guest_ids(),
            is_black_box,
            allows_late_appends,
            steps: steps.into(),
        }
    }

    pub(super) fn world(&self, setup: &Setup) -> Result<World, String> {
        let mut world = World::in_state(setup, &notation::parse(&self.shorthand)?)?;
        if !self.guest_ids.iter().all(|id| world.server(id).is_some_and(|server| !server.up)) {
            return Err(say!("error-recording-answers", line = 2_u32).into());
        }

        world.attach_guests(self.guest_ids, Arc::clone(&self.steps) as _);
        if self.is_black_box {
            world.mark_black_box();
        }
        if self.allows_late_appends {
            world.allow_late_appends();
        }
        Ok(world)
    }
}

/// The steps of the guests, in the order of their events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordedGuestSteps(pub Vec<RecordedGuestStep>);

/// One step of a guest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedGuestStep {
    /// The step's event.
    pub event: EventId,
    /// The step's time, in microseconds.
    pub at_us: u64,
    /// The guest that took the step.
    pub server: ServerId,
    /// The guest's new state and effects.
    pub report: GuestStepResult,
}

impl GuestDriver for RecordedGuestSteps {
    fn step(&self, call: &GuestStepInput) -> Option<GuestStepResult> {
        let answer = self.0.get(self.0.partition_point(|answer| answer.event < call.id))?;
        let fits = (answer.event, answer.at_us, answer.server) == (call.id, call.world.now_us(), call.server);
        fits.then(|| answer.report.clone())
    }
}

impl RecordedGuestSteps {
    /// Returns the first step before the event `before` that `others` lacks.
    pub(super) fn first_missing(
        &self,
        others: &RecordedGuestSteps,
        before: EventId,
    ) -> Option<&RecordedGuestStep> {
        let mut others = others.0.iter();
        self.0
            .iter()
            .take_while(|answer| answer.event < before)
            .find(|answer| !others.any(|it| it == *answer))
    }
}
