//! What a student's work on a returned assignment has earned.

use super::given_answer::ChosenAndCorrectAnswer;
use wavetank_lessons::edits::{CarriedWork, ItemChange};
use wavetank_lessons::grade::{AssignmentGrader, TaskGradingOutcome};
use wavetank_lessons::hand_in::HandInState;
use wavetank_lessons::{Lesson, LessonError};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ItemResult {
    Earned,
    Wrong,
    /// There is no answer, or no solution.
    Blank,
    /// The student has only worked on an earlier form of the item, and that work doesn't count.
    Outdated,
    Excused,
    Uncertain,
}

/// A question or a task, as `wavetank grade` marks it.
#[derive(Clone, Copy, Debug)]
pub struct ReturnedItem {
    pub step: usize,
    pub is_task: bool,
    pub worth: u32,
    pub result: ItemResult,
}

pub struct ReturnedWork {
    /// In the order of their steps.
    pub items: Vec<ReturnedItem>,
    pub hand_in: HandInState,
    /// Each question's step, with the student's answer and the key.
    answers: Vec<(usize, ChosenAndCorrectAnswer)>,
}

impl ReturnedWork {
    pub fn grade(
        lesson: &Lesson,
        mut work: CarriedWork,
        hand_in: HandInState,
    ) -> Result<ReturnedWork, LessonError> {
        let grader = AssignmentGrader::new(lesson.clone())?;
        let grade = grader.grade_carried(&mut work);
        let questions = grader.questions.iter().zip(&grade.answers);
        let answers = questions.clone().filter_map(|((step, _), chosen)| {
            Some((*step, ChosenAndCorrectAnswer::new(*chosen, grader.accepted(*step).to_vec())?))
        });

        let asked = questions.map(|((step, _), answer)| (*step, false, answer.is_some()));
        let tasks = grader
            .tasks()
            .zip(&grade.tasks)
            .map(|(step, it)| (step, true, *it != TaskGradingOutcome::Missing));
        let mark = |((step, is_task, is_done), (worth, is_earned))| {
            let edit = work.edits.iter().find(|it| (it.step, it.is_task) == (step, is_task));
            let result = match edit {
                _ if is_earned => ItemResult::Earned,
                Some(edit) if edit.change.is_uncertain() => ItemResult::Uncertain,
                Some(edit) if edit.change == ItemChange::Excused => ItemResult::Excused,
                _ if is_done => ItemResult::Wrong,
                Some(edit) if edit.has_work => ItemResult::Outdated,
                _ => ItemResult::Blank,
            };
            ReturnedItem { step, is_task, worth, result }
        };
        let items = asked.chain(tasks).zip(grader.points(&grade)).map(mark);
        Ok(ReturnedWork {
            items: wavetank_base::collections::by_key(items, |item| item.step),
            answers: answers.collect(),
            hand_in,
        })
    }

    pub fn answer(&self, step: usize) -> Option<ChosenAndCorrectAnswer> {
        self.answers.iter().find(|(at, _)| *at == step).map(|(_, answer)| answer.clone())
    }

    /// The points earned, and the most.
    pub fn score(&self) -> (u32, u32) {
        let earned =
            self.items.iter().filter(|item| matches!(item.result, ItemResult::Earned | ItemResult::Excused));
        (earned.map(|item| item.worth).sum(), self.items.iter().map(|item| item.worth).sum())
    }
}
