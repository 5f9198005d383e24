//! Replays a recording one step at a time, under the caller's control.

use super::{Recording, RecordingError, Run, RunTimestamp, TimedAction};
use std::collections::VecDeque;
use wavetank_sim::Action;

/// The part of a recording that is not replayed yet.
#[derive(Clone, Debug)]
pub struct ReplayCursor {
    rest: VecDeque<TimedAction>,
    end: RunTimestamp,
}

impl ReplayCursor {
    /// Returns the run at the start of a recording, and a cursor over all its actions.
    ///
    /// # Errors
    /// If the recording is invalid.
    pub fn begin(recording: &Recording) -> Result<(Run, ReplayCursor), RecordingError> {
        recording.check()?;
        let run = Run::from_start(&recording.setup, recording.start.clone())?;
        Ok((run, ReplayCursor { rest: recording.actions.clone().into(), end: recording.end }))
    }

    /// Creates a cursor that replays `actions`, and then runs until `end`.
    #[must_use]
    pub fn rest(actions: &[TimedAction], end: RunTimestamp) -> ReplayCursor {
        ReplayCursor { rest: actions.to_vec().into(), end }
    }

    /// Returns the time of the next event or action, in microseconds. `None` at the end.
    pub fn next_us(&self, run: &mut Run) -> Option<u64> {
        let action = self.rest.front().map(|stamped| stamped.when);
        if run.happens_before(action.unwrap_or(self.end)) {
            run.next_us()
        } else {
            action.map(|when| when.at_us)
        }
    }

    /// Replays the next event or action, calling `note` before an action. If none is left, advances the clock
    /// to the end and returns false.
    pub fn step(&mut self, run: &mut Run, note: &mut dyn FnMut(RunTimestamp, &Action)) -> bool {
        let until = self.rest.front().map_or(self.end, |stamped| stamped.when);
        if run.happens_before(until) {
            return run.step().is_some();
        }

        run.world.pass_to(until.at_us);
        let Some(TimedAction { action, .. }) = self.rest.pop_front() else { return false };
        note(run.stamp(), &action);
        // Recordings include refused actions, so a refusal is not an error here.
        let _ = run.act(action);
        true
    }
}
