//! Lessons, each a Markdown file (`docs/lessons.md` has the grammar).
//!
//! **A lesson proves itself.** It contains its solutions and typical mistakes as commands, so [`judge()`] can
//! play it from start to finish. The right answers are whatever happens in the simulator.

mod assignment;
mod attempt;
mod gestures;
mod judge;
mod key;
mod lab;
mod markdown;
mod measure;
mod par;
mod par_search;
mod parser;
mod presentation;
mod prose;
mod quiz;
mod script;
mod sorting;
mod task;
mod to_script;
mod tools;
mod watch;

pub use assignment::without_solutions;
pub use attempt::{Attempt, Stuck};
pub use judge::{judge, judge_presented};
pub use key::{AnswerKind, HIDDEN, NUMBER_MAX};
pub use lab::experiment;
pub use measure::MeasureStep;
pub(super) use measure::ResultsCache;
pub use par::{Par, shorten};
pub use par_search::all_of;
#[doc(hidden)]
pub use parser::parse_presented as parse_built_in;
pub use parser::{TEXT_MAX, parse, parse_presented};
pub use presentation::{Control, Picture, Presentation, StepPresentation, unversioned};
pub use prose::{Span, Text, Thing};
pub use quiz::{Evidence, LEVEL_MAX, Quiz, question};
pub use script::{Hand, Move, Script};
pub use sorting::{Cause, EVENTS, Happening, Sorting, Verdict, sorting};
pub use task::{Foul, Task};
pub use to_script::{commands, opening};
pub use tools::TOOLS;
pub use watch::Watch;

use crate::check::goal::Goal;
use crate::i18n::{Said, say};
use crate::raft::Rule;
use crate::sim::Setup;
use crate::spelling::shortened;
use crate::timeline::{Run, Start};
use std::fmt;

/// An error in a lesson file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// The line, from 1.
    pub line: usize,
    /// The error and how to fix it, in full sentences.
    pub what: Said,
}

impl Flaw {
    /// Returns the message, with long quotations shortened.
    #[must_use]
    pub fn sentence(&self) -> String {
        shortened(self.what.to_string())
    }
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("lesson-flaw", line = self.line.to_string(), what = self.sentence()).fmt(f)
    }
}

/// A parsed lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// The lesson's title.
    pub title: String,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// Further reading in the paper, such as `§5.4.2`.
    pub source: String,
    /// For a challenge, the fewest moves that reach the goals.
    pub par: Option<Par>,
    /// The steps. There is at least one.
    pub steps: Vec<Step>,
}

/// A step of a lesson: text, with an optional question and goals.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The step's first line in the file.
    pub line: usize,
    /// The step's paragraphs.
    pub prose: Vec<Text>,
    /// The step's `start` block. Without one, the previous step's run continues.
    pub opening: Option<Opening>,
    /// The names of the offered tools. `None` offers all.
    pub tools: Option<Vec<String>>,
    /// The prediction that the step asks for.
    pub question: Option<Question>,
    /// The goals to reach. [`StepPresentation::kept`] says whether they have to hold at once.
    pub goals: Vec<Part>,
    /// In a laboratory lesson, the rules that are off. A run does not count if it also reaches the goals with
    /// them on.
    pub missing: Vec<Rule>,
    /// The hints, in the order in which they are revealed.
    pub hints: Vec<Text>,
    /// Whether a last hint searches for the number of moves to the goals: `hint: search`.
    pub searchable: bool,
    /// Conditions that detect typical mistakes, each with its feedback.
    pub wrong: Vec<Part>,
    /// The feedback for any other failed attempt.
    pub otherwise: Option<Text>,
    /// Scripts that reach the goals. The first is shown as the solution.
    pub solutions: Vec<Script>,
    /// Scripts that must not reach the goals.
    pub wrong_ways: Vec<Script>,
}

/// A condition in the goal language, and its text for the learner.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The line in the lesson file.
    pub line: usize,
    /// The sentence.
    pub text: Text,
    /// The condition.
    pub goal: Goal,
}

/// A `start` block: the setup, initial state and opening commands of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Opening {
    /// The line in the lesson file.
    pub line: usize,
    /// The setup.
    pub setup: Setup,
    /// The initial state.
    pub start: Start,
    /// The commands that run before the learner sees the cluster.
    pub script: Script,
}

/// A question that asks the learner to predict what happens.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The line in the lesson file.
    pub line: usize,
    /// The question's text.
    pub text: Text,
    /// The answers to choose from.
    pub choices: Vec<Choice>,
    /// The explanation, shown after the learner has answered.
    pub because: Text,
    /// The commands that play the predicted event.
    pub then: Option<Script>,
}

/// One of a question's possible answers.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The line in the lesson file.
    pub line: usize,
    /// The answer.
    pub text: Text,
    /// Decides whether this choice is correct.
    pub right: Right,
    /// The feedback for a learner who picks this choice.
    pub reply: Option<Text>,
}

/// How a choice's correctness is decided.
#[derive(Clone, Debug, PartialEq)]
pub enum Right {
    /// The author has marked the choice as correct or incorrect.
    Stated(bool),
    /// The choice is correct if this condition holds after the predicted event.
    If(Goal),
}

impl Question {
    /// The line of Figure 2 that decides the predicted event: the first rule that `because` points at.
    #[must_use]
    pub fn rule(&self) -> Option<Rule> {
        self.then.as_ref()?;
        self.because.iter().find_map(|span| match span {
            Span::Thing(_, Thing::Rule(rule)) => Some(*rule),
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
    /// Returns the run at the start of a step, with each earlier step solved by its first solution.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn opening(&self, step: usize) -> Result<Run, Flaw> {
        let steps = self.steps.get(..=step).unwrap_or(&self.steps);
        let opens = |step: &Step| step.opening.is_some();
        // Steps before the first `start` block show that block's state.
        let first = steps.iter().rposition(opens).or_else(|| self.steps.iter().position(opens)).unwrap_or(0);
        let mut run = match self.steps.get(first).and_then(|step| step.opening.as_ref()) {
            Some(opening) => opening.run()?,
            None => Opening::usual().run()?,
        };

        for step in steps.iter().take(steps.len() - 1).skip(first) {
            step.go_through(&mut run)?;
        }
        Ok(run)
    }
}

impl Step {
    /// Plays the predicted event, and then the first solution.
    fn go_through(&self, run: &mut Run) -> Result<(), Flaw> {
        self.happen(run)?;
        self.solutions.first().map_or(Ok(()), |solution| solution.perform(run))
    }

    /// Plays the question's `then` block, if there is one.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn happen(&self, run: &mut Run) -> Result<(), Flaw> {
        let then = self.question.as_ref().and_then(|question| question.then.as_ref());
        then.map_or(Ok(()), |then| then.perform(run))
    }
}

impl Opening {
    /// Returns the default: five fresh servers.
    fn usual() -> Opening {
        Opening { line: 1, setup: Setup::new(5, 1), start: Start::Empty, script: Script::default() }
    }

    /// Creates the run, and plays the opening commands.
    fn run(&self) -> Result<Run, Flaw> {
        let wrong = |why: crate::timeline::RecordingError| Flaw { line: self.line, what: why.said() };
        let mut run = Run::from_start(&self.setup, self.start.clone()).map_err(wrong)?;
        self.script.perform(&mut run)?;
        Ok(run)
    }
}
