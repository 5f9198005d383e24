//! The kinds of answers, and which answer is right. Every answer is one number, which is how progress stores it.

use super::{ChoiceCorrectnessRule, GoalTracker, Lesson, LessonStep, PredictionQuestion};
use wavetank_check::goal::NumericGoalExpr;
use wavetank_timeline::Run;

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

impl Lesson {
    /// The right answer to a step's question, in a run in which its event has happened. If several are
    /// accepted, this is the first.
    #[must_use]
    pub fn right(&self, step: usize, run: &Run) -> Option<usize> {
        self.accepted(step, run).first().copied()
    }

    /// All answers that earn a question's points.
    #[must_use]
    pub fn accepted(&self, step: usize, run: &Run) -> Vec<usize> {
        let Some(question) = self.steps.get(step).and_then(|step| step.question.as_ref()) else {
            return Vec::new();
        };
        let value = |quantity: &NumericGoalExpr| {
            let value = quantity.value(&(run.world(), run.checker()))?;
            usize::try_from(value).ok().filter(|value| *value <= NUMBER_MAX)
        };
        match &question.kind {
            _ if self.is_assignment => vec![HIDDEN],
            AnswerKind::One if question.accepts_any => question.right_choices(run),
            AnswerKind::One => Vec::from_iter(question.right(run)),
            AnswerKind::Several => {
                Vec::from_iter(question.right_choices(run).into_iter().map(|at| 1 << at).reduce(|a, b| a | b))
            }
            AnswerKind::Number(first) => first
                .iter()
                .chain(&question.other_numbers)
                .map(value)
                .collect::<Option<_>>()
                .unwrap_or_default(),
        }
    }
}

impl LessonStep {
    /// How the step's question is answered. A step without one has the default.
    #[must_use]
    pub fn answer_kind(&self) -> &AnswerKind {
        self.question.as_ref().map_or(&AnswerKind::One, |question| &question.kind)
    }

    /// The points for the right answer, if the lesson sets them.
    #[must_use]
    pub fn question_points(&self) -> Option<u32> {
        self.question.as_ref()?.points
    }
}

impl PredictionQuestion {
    /// The numbers of the choices that are right in a run in which the event has happened.
    pub(crate) fn right_choices(&self, run: &Run) -> Vec<usize> {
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
