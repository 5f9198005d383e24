//! The rules of an assignment: what is missing, and which answers can still be changed.
//!
//! **No answer is given or changed after the lesson has revealed it.** A step that would reveal an open
//! question waits for its answer, and then makes that answer final.

use wavetank_lessons::Lesson;
use wavetank_lessons::progress::{LessonProgress, RecordedAnswer};

/// A student's progress in the students' copy of a lesson. Steps count from 0, and name their questions.
#[derive(Clone, Copy)]
pub struct AssignmentProgress<'a> {
    pub lesson: &'a Lesson,
    pub progress: &'a LessonProgress,
    /// The steps that have revealed an answer by opening.
    pub seen_steps: &'a [usize],
    /// The questions whose answers an earlier text of the lesson may have revealed.
    pub revealed: &'a [usize],
}

/// Something that earns points in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AssignmentItem {
    Question,
    Task,
}

impl AssignmentProgress<'_> {
    pub fn answer(self, step: usize) -> Option<RecordedAnswer> {
        self.progress.answers.iter().find(|(at, _)| *at == step).map(|(_, answer)| *answer)
    }

    /// Whether each of a step's goals has a solution to hand in.
    pub fn has_solved(self, step: usize) -> bool {
        let works = &self.progress.works;
        (0..self.lesson.steps[step].goals.len())
            .all(|goal| works.iter().any(|work| work.step == step && work.goals.contains(&goal)))
    }

    /// Returns the open questions and unsolved tasks, with their steps.
    pub fn missing(self) -> Vec<(usize, AssignmentItem)> {
        let mut missing = Vec::new();
        for (step, content) in self.lesson.steps.iter().enumerate() {
            if content.question.is_some() && self.answer(step).is_none() {
                missing.push((step, AssignmentItem::Question));
            }
            if !self.has_solved(step) {
                missing.push((step, AssignmentItem::Task));
            }
        }
        missing
    }

    /// Returns the first open question for which a step waits.
    pub fn awaited_question(self, step: usize) -> Option<usize> {
        (0..step).find(|question| self.answer(*question).is_none() && self.reveals(step, true, *question))
    }

    /// Returns the earlier questions that a step reveals as soon as it opens.
    pub fn revealed_by_opening(self, step: usize) -> impl Iterator<Item = usize> {
        (0..step).filter(move |question| self.reveals(step, false, *question))
    }

    /// Returns the first step that reveals a question's answer, which may be its own.
    pub fn revealing_step(self, question: usize) -> Option<usize> {
        (question..self.lesson.steps.len()).find(|step| self.reveals(*step, true, question))
    }

    /// Whether the student has seen something that gives a question's answer away.
    pub fn is_revealed(self, question: usize) -> bool {
        self.revealed.contains(&question)
            || (question..self.lesson.steps.len()).any(|step| {
                let is_answered = self.answer(step).is_some();
                (is_answered || self.seen_steps.contains(&step)) && self.reveals(step, is_answered, question)
            })
    }

    /// Whether a question has an answer that can no longer be changed.
    pub fn is_final(self, question: usize) -> bool {
        self.answer(question).is_some() && self.is_revealed(question)
    }

    /// Whether a step may reveal the answer to its own or an earlier question. The students' copy does not say
    /// what a question is about, so this goes by where it stands. `is_answered` is about the step's own question.
    fn reveals(self, step: usize, is_answered: bool, question: usize) -> bool {
        let steps = &self.lesson.steps;
        let has_plot = |at: usize| self.lesson.steps[at].scene.measure.is_some();
        let has_start = |at: usize| steps[at].opening.is_some();
        let has_then = |at: usize| steps[at].question.as_ref().is_some_and(|asked| asked.then.is_some());
        let plays = |at: usize| self.lesson.steps[at].plays;

        // An inserted step shows only a cluster of its own.
        if steps[question].question.is_none() || self.lesson.steps[step].inserted_as.is_some() {
            return false;
        }
        if step == question {
            return is_answered && (has_then(step) || has_plot(step) || !steps[step].goals.is_empty());
        }
        if has_plot(step) {
            let is_drawn = is_answered || steps[step].question.is_none();
            return is_drawn && !has_start(question) && !has_then(question);
        }

        let is_same_run = !has_plot(question) && !(question + 1..=step).any(has_start);
        let has_played = (question..step).any(|at| has_then(at) || plays(at));
        is_same_run && (has_played || plays(step) || is_answered && has_then(step))
    }
}
