//! Steps that show an experiment instead of a cluster.
//!
//! The parser only keeps their lines. So the page needs the code of experiments only when it shows one.

use super::experiment_cache::ExperimentResultsCache;
use super::{ChoiceCorrectnessRule, LessonError, LessonStep};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_experiments::{Experiment, ExperimentResults, MeasuredClaim, ResultFocus};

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
    /// The lines of the answers that lack `[x]` or `[ ]`.
    pub(super) unmarked: Vec<usize>,
    /// The slider positions that must reach the goals, and those that must not.
    pub(super) solutions: Vec<TextWithLineNumber>,
    pub(super) wrong: Vec<TextWithLineNumber>,
    /// Whether the block has the current defaults unless it names others.
    pub(super) has_current_defaults: bool,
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
        let experiment = match self.has_current_defaults {
            true => Experiment::parse_interactive(text),
            false => Experiment::parse_lesson_block(text),
        };
        experiment.map_err(|why| LessonError { line: line + why.line, what: why.what })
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

    /// Runs the experiment. Reports wrongly marked answers, solutions that miss the goals, and other slider
    /// positions that reach them.
    pub(super) fn validate(&self, step: &LessonStep, cache: &mut ExperimentResultsCache) -> Vec<LessonError> {
        let experiment = match self.experiment() {
            Ok(experiment) => experiment,
            Err(error) => return vec![error],
        };

        let mut errors = Vec::new();
        for choice in step.question.iter().flat_map(|question| &question.choices) {
            let right = choice.right == ChoiceCorrectnessRule::Stated(true);
            match self.measure_answer(choice.line, cache) {
                Some(Ok((true, values))) if self.unmarked.contains(&choice.line) => {
                    errors.push(at_line(choice.line)(say!("measure-deserves-mark", values)));
                }
                Some(Ok((holds, values))) if holds != right => {
                    errors.push(at_line(choice.line)(say!("measure-wrong-mark", right, values)));
                }
                Some(Err(error)) => errors.push(error),
                _ => {}
            }
        }

        let mut goals = Vec::new();
        for (line, text) in &self.goals {
            match MeasuredClaim::parse(text, &experiment) {
                Ok(goal) => goals.push((*line, goal)),
                Err(what) => errors.push(at_line(*line)(what)),
            }
        }
        errors.extend(self.validate_positions(&experiment, &goals, cache));
        errors
    }

    /// Returns whether the condition of the answer in this line holds, and the condition with its measured values.
    pub(super) fn measure_answer(
        &self,
        line: usize,
        cache: &mut ExperimentResultsCache,
    ) -> Option<Result<(bool, String), LessonError>> {
        let (_, condition) = self.answers.iter().find(|(own, _)| *own == line)?;
        let experiment = self.experiment().ok()?;
        Some(MeasuredClaim::parse(condition, &experiment).map_err(at_line(line)).map(|claim| {
            let results = cache.measure(&experiment);
            (claim.holds(results), claim.fill_in(results))
        }))
    }

    fn validate_positions(
        &self,
        experiment: &Experiment,
        goals: &[(usize, MeasuredClaim)],
        cache: &mut ExperimentResultsCache,
    ) -> Vec<LessonError> {
        let Some((first_goal, _)) = goals.first() else { return Vec::new() };
        let mut errors = Vec::new();
        if self.is_reached_by(cache.measure(experiment)) {
            errors.push(at_line(*first_goal)(say!("lesson-goal-from-the-start")));
        }

        for (line, at) in &self.solutions {
            let missed = experiment.with_slider_at(at).map(|moved| {
                let results = cache.measure(&moved);
                let (line, goal) = goals.iter().find(|(_, goal)| !goal.holds(results))?;
                Some(say!(
                    "measure-goal-missed",
                    at = at.as_str(),
                    line = line.to_string(),
                    values = goal.fill_in(results)
                ))
            });
            errors.extend(missed.unwrap_or_else(Some).map(at_line(*line)));
        }
        for (line, at) in &self.wrong {
            let reached = experiment.with_slider_at(at).map(|moved| {
                self.is_reached_by(cache.measure(&moved)).then(|| say!("lesson-wrong-way-leads-there"))
            });
            errors.extend(reached.unwrap_or_else(Some).map(at_line(*line)));
        }
        errors
    }
}
