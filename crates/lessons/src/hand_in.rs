//! Remembers the work that a student handed in. **A returned assignment shows that work**, since the teacher has
//! marked it and knows nothing of later changes.

use super::progress::{HandIn, LessonProgress};
use super::stored_progress::StoredProgress;
use crate::unversioned;
use wavetank_base::collections::by_key;

/// How the work on a lesson compares with its last hand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HandInState {
    /// No hand-in is recorded. Releases up to 0.7 recorded none.
    Unknown,
    /// The answers and solutions are those that were handed in.
    Current,
    /// There are other answers or further solutions now.
    Changed,
}

impl LessonProgress {
    fn to_hand_in(&self, number: u32) -> HandIn {
        let solved = self.works.iter().flat_map(|work| work.goals.iter().map(|goal| (work.step, *goal)));
        HandIn {
            number,
            answers: by_key(self.answers.iter().copied(), |(step, _)| *step),
            solved: by_key(solved, |goal| *goal),
            seen: self.seen.clone(),
        }
    }

    /// Takes back all that was done after the hand-in.
    fn rewind(&mut self) {
        let Some(HandIn { answers, solved, seen, .. }) = self.handed_in.clone() else { return };
        self.works.retain(|work| work.goals.iter().all(|goal| solved.contains(&(work.step, *goal))));
        self.answers = answers;
        self.reached = solved;
        self.seen = seen;
    }

    fn find_hand_in(&self, number: u32) -> Option<&HandIn> {
        self.handed_in.as_ref().filter(|it| it.number == number)
    }
}

// A `lesson` is a name without its version, and so stands for all of its texts.
impl StoredProgress {
    fn list_texts(&self, lesson: &str) -> impl Iterator<Item = &LessonProgress> {
        self.record.lessons.iter().filter(move |one| unversioned(&one.lesson) == lesson)
    }

    fn count_hand_ins(&self, lesson: &str) -> Option<u32> {
        self.list_texts(lesson).filter_map(|one| Some(one.handed_in.as_ref()?.number)).max()
    }

    /// Records that the present work on a lesson is handed in.
    pub fn hand_in(&mut self, lesson: &str) {
        let number = self.count_hand_ins(lesson).unwrap_or(0).saturating_add(1);
        for one in self.record.lessons.iter_mut().filter(|one| unversioned(&one.lesson) == lesson) {
            one.handed_in = Some(one.to_hand_in(number));
        }
    }

    /// Returns the work on a lesson as it was last handed in, if that is recorded.
    #[must_use]
    pub fn handed_in(&self, lesson: &str) -> Option<StoredProgress> {
        let number = self.count_hand_ins(lesson)?;
        let mut saved = self.clone().take_lessons(&|name| unversioned(name) == lesson);
        saved.record.lessons.retain(|one| one.find_hand_in(number).is_some());
        saved.record.lessons.iter_mut().for_each(LessonProgress::rewind);
        Some(saved)
    }

    /// Compares the work on a lesson with its last hand-in.
    #[must_use]
    pub fn hand_in_state(&self, lesson: &str) -> HandInState {
        let Some(number) = self.count_hand_ins(lesson) else { return HandInState::Unknown };
        let is_changed = self.list_texts(lesson).any(|one| {
            let then = one.find_hand_in(number).cloned().unwrap_or_default();
            let now = one.to_hand_in(number);
            now.answers != then.answers || now.solved != then.solved
        });
        if is_changed { HandInState::Changed } else { HandInState::Current }
    }
}
