//! The kinds of answers, and which answer is right. Every answer is one number, which is how progress stores it.

use super::{ChoiceCorrectnessRule, GoalTracker, PredictionQuestion};
use crate::check::goal::NumericGoalExpr;
use crate::timeline::Run;

/// The placeholder for the right answer in a students' copy.
pub const HIDDEN: usize = u32::MAX as usize;
/// The largest number that can be an answer.
pub const NUMBER_MAX: usize = 999_999_999;
/// The most choices of a question with several right ones.
pub(super) const CHOICES_MAX: usize = 16;

/// How a question is answered.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub enum AnswerKind {
    /// With one choice. The answer is its number, from 0.
    #[default]
    One,
    /// With all right choices. The answer has a bit for each choice, and the first choice has the lowest.
    Several,
    /// With the value of this quantity, which is `None` in a students' copy.
    Number(Option<NumericGoalExpr>),
}

impl AnswerKind {
    /// Whether an answer has the choice with that number, from 0.
    #[must_use]
    pub fn has(&self, answer: usize, choice: usize) -> bool {
        match self {
            AnswerKind::One => answer == choice,
            AnswerKind::Several => choice < CHOICES_MAX && answer >> choice & 1 == 1,
            AnswerKind::Number(_) => false,
        }
    }

    /// Formats an answer: its choices, counted from 1, or its number.
    #[must_use]
    pub fn text(&self, answer: usize) -> String {
        match self {
            AnswerKind::One => answer.saturating_add(1).to_string(),
            AnswerKind::Several => {
                let chosen = (0..CHOICES_MAX).filter(|choice| self.has(answer, *choice));
                chosen.map(|choice| (choice + 1).to_string()).collect::<Vec<_>>().join(" ")
            }
            AnswerKind::Number(_) => answer.to_string(),
        }
    }
}

impl PredictionQuestion {
    /// The numbers of the choices that are right in a run in which the event has happened.
    pub(in crate::learn) fn right_choices(&self, run: &Run) -> Vec<usize> {
        let goals = self.choices.iter().filter_map(|choice| match &choice.right {
            ChoiceCorrectnessRule::If(goal) => Some(goal.clone()),
            ChoiceCorrectnessRule::Stated(_) => None,
        });
        let mut watch = GoalTracker::new(run, goals.collect());
        watch.follow(run, u64::MAX);
        let mut held = watch.holds().iter();
        let is_right = |at: &usize| match self.choices[*at].right {
            ChoiceCorrectnessRule::Stated(right) => right,
            ChoiceCorrectnessRule::If(_) => held.next() == Some(&true),
        };
        (0..self.choices.len()).filter(is_right).collect()
    }
}
