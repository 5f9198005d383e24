//! Tells the story of a recording of any length, a stretch at a time.

use super::narrator::Narrator;
use super::wording::StoryLine;
use crate::account::Account;
use wavetank_timeline::{CONTEXT_EVENTS, Recording, RecordingError, SeekTarget, Timeline};

/// The most events that are read at once. A round counts as finished once this many events have added nothing to it.
const STRETCH: u64 = CONTEXT_EVENTS / 4;

/// Replays a recording, and hands out each line of its story once.
#[derive(Debug)]
pub struct StoryStream {
    timeline: Timeline,
    narrator: Narrator,
    /// The lines that end before this event have been handed out.
    told: u64,
}

impl StoryStream {
    /// # Errors
    /// If the recording is invalid.
    pub fn new(recording: &Recording) -> Result<StoryStream, RecordingError> {
        let timeline = Timeline::of(recording)?;
        Ok(StoryStream { timeline, narrator: Narrator::default(), told: 0 })
    }

    /// Call this after each event, with the number of events so far. Returns the lines that are finished by now.
    pub fn advance(&mut self, events: u64) -> Vec<StoryLine> {
        if !events.is_multiple_of(STRETCH) {
            return Vec::new();
        }
        self.read_until(events);
        self.tell_until(events.saturating_sub(STRETCH))
    }

    /// Returns the remaining lines. `events` is the length of the whole run.
    pub fn finish(&mut self, events: u64) -> Vec<StoryLine> {
        self.read_until(events);
        self.tell_until(events)
    }

    fn read_until(&mut self, events: u64) {
        self.timeline.seek(SeekTarget::Events(events), u64::MAX);
        let run = self.timeline.run();
        let account = &mut self.narrator.account;
        let last = account.trace.back().map(|event| event.id);
        if last.is_none() {
            *account = Account::before(run, 0);
        }

        account.forget(CONTEXT_EVENTS as usize);
        for event in run.events().range(run.events().partition_point(|it| Some(it.id) <= last)..) {
            account.read(event, run);
        }
    }

    fn tell_until(&mut self, end: u64) -> Vec<StoryLine> {
        let due = std::mem::replace(&mut self.told, end)..end;
        let rounds = self.narrator.rounds().iter().filter(|round| due.contains(&round.last().id.0));
        rounds.map(|round| self.narrator.tell(round, self.timeline.run())).collect()
    }
}
