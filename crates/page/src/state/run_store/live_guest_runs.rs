//! Live runs: a learner's servers (guests) are still running in the sandbox, and extend the run as it plays.

use super::RunStore;
use wavetank_base::i18n::LocalizedText;
use wavetank_guest::live_run::LearnerCodeRunResult;
use wavetank_sim::Action;
use wavetank_timeline::{SeekTarget, StartState, TimedAction, Timeline};

impl RunStore {
    /// Opens a live run with its guests' first steps. If the recording is invalid, the current run stays
    /// open.
    pub fn begin_live(&self, watched: &LearnerCodeRunResult) -> Result<(), String> {
        let mut timeline = Timeline::of(&watched.recording).map_err(|why| why.to_string())?;
        timeline.set_live(true);
        timeline.take_answers(watched.recording.start.clone(), watched.events)?;
        self.replace_timeline(timeline);
        self.go_to_first_event();
        self.play();
        Ok(())
    }

    /// Marks the run as no longer live, because its guests have stopped.
    pub fn end_live(&self) {
        self.0.timeline.borrow_mut().set_live(false);
        self.0.updates.request_urgent();
    }

    /// Adds the guests' new steps to the open branch. Fails if they contradict earlier steps.
    pub fn take_answers(&self, start: StartState, events: u64) -> Result<(), LocalizedText> {
        self.0.timeline.borrow_mut().take_answers(start, events)?;
        self.save_branches();
        self.save_position();
        self.pause_on_violation();
        self.resume_waiting_step();
        Ok(())
    }

    /// The number of events before the first moment worth showing. Guests are down until their first step.
    pub fn first_event(&self) -> u64 {
        self.with_timeline(|timeline| match timeline.run().world().guest_ids().len() {
            0 => 0,
            guests => {
                u64::from(guests) + u64::from(timeline.recording().actions.first().is_some_and(stops_time))
            }
        })
    }

    /// Goes to the start of the run, with its guests started.
    pub fn go_to_first_event(&self) {
        self.seek(SeekTarget::Events(self.first_event()));
        self.finish_seek();
    }
}

fn stops_time(first: &TimedAction) -> bool {
    first.action == Action::Manual { on: true }
}
