//! Lessons, each a Markdown file (`docs/lessons.md` has the grammar), with their authoring, a learner's progress and its marks.
//!
//! **A lesson proves itself.** It contains its solutions and typical mistakes as commands, so [`judge`] can
//! play it from start to finish. The right answers are whatever happens in the simulator.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod answer_key;
mod attempt;
mod authoring;
mod controls;
pub mod custom_lesson_ids;
pub mod drafting;
mod earlier_commands;
pub mod edits;
mod error_list;
mod experiment_cache;
mod experiment_step;
pub mod figure2;
mod format;
mod generators;
mod goals;
pub mod grade;
pub mod hand_in;
mod lesson_error;
mod line_roles;
mod lookahead;
mod majorities_block;
pub mod markdown;
mod markdown_line_parser;
mod parser;
pub mod progress;
pub mod reference;
pub mod released_lessons;
mod run_to_script;
mod scene;
pub mod script;
pub(crate) mod shown_lesson;
mod sites;
pub mod stored_progress;
mod tools_for_actions;
mod version;

pub use crate::lesson_error::LessonError;
#[doc(inline)]
pub use crate::markdown::{InlineReferenceTarget, InlineSpan, Paragraph};
pub use answer_key::{AnswerKind, HIDDEN, NUMBER_MAX};
pub use attempt::{LearnerStuckReason, TaskAttempt};
pub use authoring::checker::{LessonCheck, check_lesson, describe_slow_check, list_key_flaws};
pub(crate) use authoring::findings::list_refuted_marks;
pub use authoring::key_text::{RightAnswer, describe_states};
pub use authoring::student_copy::without_solutions;
pub use authoring::validate::judge;
pub use controls::LessonButtonOrSlider;
pub use earlier_commands::requote_script;
pub use error_list::LessonErrors;
pub(crate) use experiment_cache::ExperimentResultsCache;
pub use experiment_step::ExperimentLessonStep;
pub use generators::missing_rule_lesson_generator::experiment;
pub use generators::ordering_puzzle::{
    EVENTS, OrderingPuzzle, OrderingPuzzleEvent, OrderingPuzzleVerdict, PuzzleEventTrigger, sorting,
};
pub use generators::quiz_generator::{GeneratedQuizQuestion, LEVEL_MAX, QuizEvidenceRun, question};
pub use goals::fewest_moves::{FewestMoves, describe_shortest_known, shorten};
pub use goals::goal_tracker::GoalTracker;
pub use goals::grading_conditions::{LessonTask, RunDisqualificationReason};
pub use goals::solution_search::all_of;
pub use lookahead::Lookahead;
pub use majorities_block::MajoritiesBlock;
pub use markdown_line_parser::normalise_line_ends;
pub use parser::{TEXT_MAX, parse};
pub use run_to_script::apply_as_line;
pub use run_to_script::{commands, opening};
pub use scene::StepScene;
pub use script::{LessonCommand, LessonScript};
pub use shown_lesson::ShownLesson;
pub use tools_for_actions::TOOLS;
pub use version::unversioned;

use crate::markdown::Block;
use line_roles::StepPart;
use wavetank_check::goal::{Goal, NumericGoalExpr};
use wavetank_console::Command;
use wavetank_raft::Rule;
use wavetank_sim::Setup;
use wavetank_timeline::{Run, StartState};

/// A parsed lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lesson {
    /// The lesson's title.
    pub title: String,
    /// From the line `id:`. Work on a lesson from a file or a link is stored under it, and so survives any edit.
    pub id: Option<String>,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// Further reading in the paper, such as `§5.4.2`.
    pub source: String,
    /// For a challenge, the fewest moves that reach the goals.
    pub par: Option<FewestMoves>,
    /// The steps, of which there is at least one. An index is the ID by which progress and links name a step, so
    /// one that was inserted later comes last.
    pub steps: Vec<LessonStep>,
    /// A digest of the file's steps, commands, conditions and right answers. Translations share it.
    pub version: String,
    /// The version of the students' copy. It omits the right answers, which students could work out from a
    /// digest.
    pub students_version: String,
    /// Whether the steps choose their own pictures and controls. Otherwise each has the whole simulator.
    pub sets_up_screen: bool,
    /// Whether this is the students' copy, which has no right answers and no solutions.
    pub is_assignment: bool,
    /// Whether the lesson uses the tour layout: one large sentence below the picture.
    pub is_tour: bool,
    /// Whether the learner may pick the deciding rule after a prediction.
    pub asks_rule: bool,
    /// Whether the checker's findings are errors instead of warnings.
    pub is_strict: bool,
    /// The line and the address of each link.
    pub links: Vec<(usize, String)>,
    /// The numbered lines of prose that contain a colon. Validation searches them for mistyped directives.
    colon_lines: Vec<(usize, String)>,
    /// The lines that the parser found not to do what they seem to.
    findings: Vec<LessonError>,
    /// What the parser found that is no error in any format, such as text below a task's solution.
    warnings: Vec<LessonError>,
}

/// A step of a lesson: text, with an optional question and goals.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonStep {
    /// The step's first line in the file.
    pub line: usize,
    /// For a step that was added after the lesson was handed out, its number from 1.
    pub inserted_as: Option<usize>,
    /// The step's text with its lists and tables.
    pub blocks: Vec<Block>,
    /// The step's picture.
    pub scene: StepScene,
    /// The step's `start` block. Without one, the previous step's run continues.
    pub opening: Option<LessonStartBlock>,
    /// The names of the offered tools. `None` offers all.
    pub tools: Option<Vec<String>>,
    /// The step's buttons and sliders. Their actions are allowed, however the learner performs them.
    pub controls: Vec<LessonButtonOrSlider>,
    /// The prediction that the step asks for.
    pub question: Option<PredictionQuestion>,
    /// The goals to reach.
    pub goals: Vec<LabelledGoal>,
    /// The points for reaching all goals, if the lesson sets them.
    pub goal_points: Option<u32>,
    /// What the learner is told once the task is solved.
    pub ending: Option<Paragraph>,
    /// The label of the button that goes on, from a `next:` line.
    pub next_label: Option<String>,
    /// In a laboratory lesson, the rules that are off. A run does not count if it also reaches the goals with
    /// them on.
    pub missing: Vec<Rule>,
    /// The hints, in the order in which they are revealed.
    pub hints: Vec<Paragraph>,
    /// Whether a last hint searches for the number of moves to the goals: `hint: search`.
    pub searchable: bool,
    /// Conditions that detect typical mistakes, each with its feedback.
    pub wrong: Vec<LabelledGoal>,
    /// The feedback for any other failed attempt.
    pub otherwise: Option<Paragraph>,
    /// Scripts that reach the goals. The first is shown as the solution.
    pub solutions: Vec<LessonScript>,
    /// Whether the first solution is a `play` block, which the learner only watches.
    pub plays: bool,
    /// Scripts that must not reach the goals.
    pub wrong_ways: Vec<LessonScript>,
    /// The parts with syntax errors. Only the checker gets a step that has any.
    spoiled: Vec<StepPart>,
}

/// A condition in the goal language, and its text for the learner.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelledGoal {
    /// The line in the lesson file.
    pub line: usize,
    /// The sentence.
    pub text: Paragraph,
    /// The condition.
    pub goal: Goal,
    /// Whether it counts once it has held. The other goals of a step have to hold at the same moment.
    pub is_kept: bool,
}

/// A `start` block: the setup, initial state and opening commands of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonStartBlock {
    /// The line in the lesson file.
    pub line: usize,
    /// The setup.
    pub setup: Setup,
    /// The initial state.
    pub start: StartState,
    /// The commands that run before the learner sees the cluster.
    pub script: LessonScript,
}

/// A question that asks the learner to predict what happens.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PredictionQuestion {
    /// The line in the lesson file.
    pub line: usize,
    /// The question's text.
    pub text: Paragraph,
    /// The answers to choose from.
    pub choices: Vec<AnswerChoice>,
    /// The display order of the choices. Answers have the choices' numbers in the file.
    pub order: Vec<usize>,
    /// How the question is answered.
    pub kind: AnswerKind,
    /// The points for the right answer, if the lesson sets them.
    pub points: Option<u32>,
    /// The explanation, shown after the learner has answered.
    pub because: Paragraph,
    /// The commands that play the predicted event.
    pub then: Option<LessonScript>,
    /// Whether each of the right choices is accepted alone: `select: any`.
    accepts_any: bool,
    /// The further numbers that are accepted: `number: 3 or 4`.
    other_numbers: Vec<NumericGoalExpr>,
    /// The conditions of answers that also have `[x]` or `[ ]`, by line. The checker compares the two.
    marked_conditions: Vec<(usize, Goal)>,
    /// The answers whose mark disagrees with their `reachable` or `impossible`.
    refuted_claims: Vec<LessonError>,
    /// Whether the question is if the typed state can occur.
    asks_reachability: bool,
}

/// One of a question's possible answers.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerChoice {
    /// The line in the lesson file.
    pub line: usize,
    /// The answer.
    pub text: Paragraph,
    /// Decides whether this choice is correct.
    pub right: ChoiceCorrectnessRule,
    /// The feedback for a learner who picks this choice.
    pub reply: Option<Paragraph>,
}

/// How a choice's correctness is decided.
#[derive(Clone, Debug, PartialEq)]
pub enum ChoiceCorrectnessRule {
    /// The author has marked the choice as correct or incorrect.
    Stated(bool),
    /// The choice is correct if this condition holds after the predicted event.
    If(Goal),
}

impl PredictionQuestion {
    /// The line of Figure 2 that decides the predicted event: the first rule that `because` points at.
    #[must_use]
    pub fn rule(&self) -> Option<Rule> {
        self.then.as_ref()?;
        self.because.iter().find_map(|span| match span {
            InlineSpan::Thing(_, InlineReferenceTarget::Rule(rule)) => Some(*rule),
            _ => None,
        })
    }

    /// Returns the index of the first correct choice, given the run after the predicted event.
    #[must_use]
    pub fn right(&self, run: &Run) -> Option<usize> {
        self.right_choices(run).first().copied()
    }
}

impl Lesson {
    /// Returns the steps' indexes in the order of the file, in which a learner takes them.
    #[must_use]
    pub fn reading_order(&self) -> Vec<usize> {
        wavetank_base::collections::by_key(0..self.steps.len(), |step| self.steps[*step].line)
    }

    /// Returns a step's place in the reading order, from 1.
    #[must_use]
    pub fn position_of(&self, step: usize) -> usize {
        self.reading_order().iter().position(|other| *other == step).unwrap_or(step) + 1
    }

    /// Returns the run at the start of a step, with each earlier step solved by its first solution.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn opening(&self, step: usize) -> Result<Run, LessonError> {
        let steps = self.steps.get(..=step).unwrap_or(&self.steps);
        let opens = |step: &LessonStep| step.opening.is_some();
        // Steps before the first `start` block show that block's state.
        let first = steps.iter().rposition(opens).or_else(|| self.steps.iter().position(opens)).unwrap_or(0);
        let mut run = match self.steps.get(first).and_then(|step| step.opening.as_ref()) {
            Some(opening) => opening.create_run()?,
            None => LessonStartBlock::default_cluster().create_run()?,
        };

        for step in steps.iter().take(steps.len() - 1).skip(first) {
            step.play_through(&mut run)?;
        }
        Ok(run)
    }
}

impl LessonStep {
    /// Returns the step's text as paragraphs. Each item of a list and each row of a table is one.
    #[must_use]
    pub fn prose(&self) -> Vec<Paragraph> {
        self.blocks.iter().flat_map(Block::flatten).map(|(text, _)| text).collect()
    }

    /// Returns the paths of the step's images, relative to the lesson's folder.
    pub fn pictures(&self) -> impl Iterator<Item = &str> {
        self.blocks.iter().flat_map(Block::flatten).filter_map(|(_, address)| address)
    }

    /// Returns the commands of the step's buttons and sliders.
    fn button_commands(&self) -> impl Iterator<Item = Command> {
        self.controls.iter().flat_map(LessonButtonOrSlider::list_commands)
    }

    fn is_intact(&self, part: StepPart) -> bool {
        !self.spoiled.contains(&part)
    }

    /// Plays the predicted event, and then the first solution.
    fn play_through(&self, run: &mut Run) -> Result<(), LessonError> {
        self.play_predicted_event(run)?;
        self.solutions.first().map_or(Ok(()), |solution| solution.perform(run))
    }

    /// Plays the question's `then` block, if there is one.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn play_predicted_event(&self, run: &mut Run) -> Result<(), LessonError> {
        let then = self.question.as_ref().and_then(|question| question.then.as_ref());
        then.map_or(Ok(()), |then| then.perform(run))
    }
}

impl LessonStartBlock {
    /// Returns the default: five fresh servers.
    fn default_cluster() -> LessonStartBlock {
        LessonStartBlock {
            line: 1,
            setup: Setup::new(5, 1),
            start: StartState::Empty,
            script: LessonScript::default(),
        }
    }

    /// Creates the run, and plays the opening commands.
    fn create_run(&self) -> Result<Run, LessonError> {
        let wrong =
            |why: wavetank_timeline::RecordingError| LessonError { line: self.line, what: why.said() };
        let mut run = Run::from_start(&self.setup, self.start.clone()).map_err(wrong)?;
        self.script.perform(&mut run)?;
        Ok(run)
    }
}
