//! Steps that show an experiment instead of a cluster.
//!
//! The parser only keeps their lines. So the page needs the code of experiments only when it shows one.

use super::experiment_cache::ExperimentResultsCache;
use super::{ChoiceCorrectnessRule, LessonError, LessonStep};
use crate::explore::measure::{Experiment, ExperimentResults, MeasuredClaim, ResultFocus};
use crate::i18n::{LocalizedText, say};

/// A part of a line, with the line's number.
pub(super) type TextWithLineNumber = (usize, String);

/// The lines of a step that are about an experiment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExperimentLessonStep {
    /// The text and first line of the step's `measure` block, or of the last one before it.
    pub(super) block: TextWithLineNumber,
    /// The conditions of its answers and goals.
    pub(super) answers: Vec<TextWithLineNumber>,
    pub(super) goals: Vec<TextWithLineNumber>,
    /// The slider positions that must reach the goals, and those that must not.
    pub(super) solutions: Vec<TextWithLineNumber>,
    pub(super) wrong: Vec<TextWithLineNumber>,
}

fn at_line(line: usize) -> impl Fn(LocalizedText) -> LessonError {
    move |what| LessonError { line, what }
}

impl ExperimentLessonStep {
    /// Parses the step's experiment.
    ///
    /// # Errors
    /// What is wrong with the block, and in which line of the lesson.
    pub fn experiment(&self) -> Result<Experiment, LessonError> {
        let (line, text) = &self.block;
        Experiment::parse_lesson_block(text)
            .map_err(|why| LessonError { line: line + why.line, what: why.what })
    }

    /// Whether both steps show the experiment of one block.
    #[must_use]
    pub fn has_same_block(&self, other: &ExperimentLessonStep) -> bool {
        self.block == other.block
    }

    /// Where the first solution puts the slider.
    #[must_use]
    pub fn solution(&self) -> Option<&str> {
        self.solutions.first().map(|(_, at)| at.as_str())
    }

    /// Whether the step has goals, and these results reach all of them.
    #[must_use]
    pub fn is_reached_by(&self, results: &ExperimentResults) -> bool {
        let holds = |(_, text): &TextWithLineNumber| {
            MeasuredClaim::parse(text, results.experiment()).is_ok_and(|claim| claim.holds(results))
        };
        !self.goals.is_empty() && self.goals.iter().all(holds)
    }

    /// Returns the numbers that the step's goals or answers are about.
    #[must_use]
    pub fn focus(&self, experiment: &Experiment) -> ResultFocus {
        let parse = |lines: &[TextWithLineNumber]| {
            Vec::from_iter(lines.iter().filter_map(|(_, text)| MeasuredClaim::parse(text, experiment).ok()))
        };
        ResultFocus::for_lesson_step(&parse(&self.goals), &parse(&self.answers))
    }

    /// Returns the experiments that [`ExperimentLessonStep::validate`] measures.
    pub(super) fn list_checked_experiments(&self) -> Vec<Experiment> {
        let Ok(experiment) = self.experiment() else { return Vec::new() };
        if self.answers.is_empty() && self.goals.is_empty() {
            return Vec::new();
        }

        let positions = self.solutions.iter().chain(&self.wrong);
        let moved = positions.filter_map(|(_, at)| experiment.with_slider_at(at).ok());
        [experiment.clone()].into_iter().chain(moved).collect()
    }

    /// Runs the experiment. Fails on a wrongly marked answer, a solution that misses the goals, or another
    /// slider position that reaches them.
    pub(super) fn validate(
        &self,
        step: &LessonStep,
        cache: &mut ExperimentResultsCache,
    ) -> Result<(), LessonError> {
        let experiment = self.experiment()?;
        let read = |(line, text): &TextWithLineNumber| {
            MeasuredClaim::parse(text, &experiment).map_err(at_line(*line))
        };
        let moved = |(line, at): &TextWithLineNumber| experiment.with_slider_at(at).map_err(at_line(*line));

        for choice in step.question.iter().flat_map(|question| &question.choices) {
            let Some(answer) = self.answers.iter().find(|(line, _)| *line == choice.line) else { continue };
            let (claim, right) = (read(answer)?, choice.right == ChoiceCorrectnessRule::Stated(true));
            let results = cache.measure(&experiment);
            if claim.holds(results) != right {
                return Err(at_line(choice.line)(say!(
                    "measure-wrong-mark",
                    right,
                    values = claim.fill_in(results)
                )));
            }
        }

        let Some((first_goal, _)) = self.goals.first() else { return Ok(()) };
        let goals = self
            .goals
            .iter()
            .map(|goal| Ok((goal.0, read(goal)?)))
            .collect::<Result<Vec<_>, LessonError>>()?;
        if self.is_reached_by(cache.measure(&experiment)) {
            return Err(at_line(*first_goal)(say!("lesson-goal-from-the-start")));
        }

        for solution in &self.solutions {
            let results = cache.measure(&moved(solution)?);
            if let Some((line, goal)) = goals.iter().find(|(_, goal)| !goal.holds(results)) {
                let (at, line, values) = (solution.1.as_str(), line.to_string(), goal.fill_in(results));
                return Err(at_line(solution.0)(say!("measure-goal-missed", at, line, values)));
            }
        }
        for wrong in &self.wrong {
            if self.is_reached_by(cache.measure(&moved(wrong)?)) {
                return Err(at_line(wrong.0)(say!("lesson-wrong-way-leads-there")));
            }
        }
        Ok(())
    }
}
