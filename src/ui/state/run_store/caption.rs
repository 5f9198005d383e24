//! The caption of the displayed moment, and the time that playback leaves for reading it.

use super::RunStore;
use crate::story::{self, CaptionScope};
use crate::timeline::Timeline;
use crate::ui::browser::language::PageLanguage;
use crate::why_questions::RunHeadline;
use std::rc::{Rc, Weak};

/// The real time for noticing a new headline, for each of its letters or Chinese characters, and at most, in ms.
const NOTICE_MS: f64 = 400.0;
const LETTER_MS: f64 = 40.0;
const CHARACTER_MS: f64 = 130.0;
const READING_MS_MAX: f64 = 4000.0;

/// The headline that the user is given time to read.
#[derive(Default)]
pub(super) struct Reading {
    /// While a caption is on the screen, the first event that it tells.
    since: Weak<u64>,
    /// The number of events when the story was last checked for a new headline.
    checked: u64,
    /// The real time that is left, in milliseconds.
    left_ms: f64,
    /// The virtual time at which the next headline is due.
    until_us: u64,
}

impl Reading {
    /// Gives up the time that is left, after a jump in time or to another run.
    pub(super) fn cancel(&mut self) {
        *self = Reading { since: self.since.clone(), ..Reading::default() };
    }
}

fn reading_ms(headline: &str) -> f64 {
    let letters = headline
        .chars()
        .map(|it| if it.is_alphabetic() && it.len_utf8() > 2 { CHARACTER_MS } else { LETTER_MS });
    (NOTICE_MS + letters.sum::<f64>()).min(READING_MS_MAX)
}

impl RunStore {
    /// Returns the violation that is shown, or else the story's caption. A lesson passes its step's first event.
    pub fn caption(&self, since: Option<u64>) -> Option<RunHeadline> {
        let has_begun = since.is_none_or(|since| self.with_shown(|run| run.world().events() > since));
        if has_begun && let Some(violation) = self.shown_violation() {
            return Some(RunHeadline::of_violation(&violation));
        }

        let language = PageLanguage::current().code;
        if self.0.language.replace(language) != language {
            self.0.narrator.take();
        }

        let scope = since.map_or(CaptionScope::Run, |since| {
            let move_start = if self.is_playing() || self.is_animating() {
                None
            } else if self.has_walkthrough() {
                Some(since)
            } else {
                self.move_start()
            };
            CaptionScope::Lesson { since, move_start }
        });
        self.with_shown(|run| story::caption(&mut self.0.narrator.borrow_mut(), run, scope))
    }

    /// Makes the automatic speed wait for the headlines from event `since` on, until the result is dropped.
    #[must_use]
    pub fn wait_for_reader(&self, since: u64) -> Rc<u64> {
        let since = Rc::new(since);
        self.0.reading.borrow_mut().since = Rc::downgrade(&since);
        since
    }

    /// Returns the first event whose headline playback waits for, if it waits for any.
    pub(super) fn read_from(&self) -> Option<u64> {
        // A walkthrough has its own captions.
        let waits = self.is_speed_automatic() && !self.has_walkthrough();
        if waits { self.0.reading.borrow().since.upgrade().map(|since| *since) } else { None }
    }

    /// Starts the time for reading if the latest event completes a headline. Returns whether it did.
    pub(super) fn begin_reading(&self, timeline: &Timeline) -> bool {
        let Some(since) = self.read_from() else { return false };
        let run = timeline.run();
        let mut reading = self.0.reading.borrow_mut();
        if std::mem::replace(&mut reading.checked, run.world().events()) == run.world().events() {
            return false;
        }

        let mut narrator = self.0.narrator.borrow_mut();
        narrator.follow(run);
        let Some(round) = narrator.current_round() else { return false };
        reading.left_ms = 0.0;
        if !narrator.is_worth_reading(since) {
            return false;
        }

        let outlook = narrator.look_ahead(run);
        if outlook.is_complete {
            let next_action = timeline.recording().actions.get(run.actions().len());
            reading.until_us = outlook.lasts_until_us.min(next_action.map_or(u64::MAX, |it| it.when.at_us));
            reading.left_ms = reading_ms(&narrator.tell(round, run).headline(run).text);
        }
        outlook.is_complete
    }

    /// Lets real time pass. While a headline is being read, returns the speed that just reaches the next one in time.
    pub(super) fn continue_reading(&self, passed_ms: f64) -> Option<f64> {
        self.with_timeline(|timeline| self.begin_reading(timeline));
        self.read_from()?;

        let mut reading = self.0.reading.borrow_mut();
        let left_ms = reading.left_ms;
        reading.left_ms = (left_ms - passed_ms).max(0.0);
        (reading.left_ms > 0.0)
            .then(|| (reading.until_us as f64 - self.view_us()).max(0.0) / 1000.0 / left_ms)
    }
}

#[cfg(test)]
mod tests {
    use crate::learn::lesson::parse;
    use crate::why_questions::move_headline::find_most_important;

    #[test]
    fn an_overwrite_is_described_rather_than_the_replies_after_it() {
        let start =
            "S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1\nmanual\nexchange S1 S3\nexchange S1 S3\nexchange S1 S2";
        let lesson = parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap();
        let status = find_most_important(&lesson.opening(0).unwrap(), 0).unwrap();
        assert!(status.text.starts_with("S3 ") && status.detail.contains("never committed"), "{status:?}");
    }
}
