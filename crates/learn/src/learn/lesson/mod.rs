//! Lessons: a Markdown file for each, which an author writes by hand (`docs/lessons.md` has the grammar).
//!
//! **A lesson proves itself.** It contains its own solutions and wrong ways as commands, so [`judge()`] plays it from
//! start to finish in the engine, and the page's right answers are what happens there.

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

/// What is wrong with a lesson, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong there, and what to write instead: whole sentences.
    pub what: Said,
}

impl Flaw {
    /// What is wrong, without the middle of long texts that it repeats.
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

/// A lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// What it is called.
    pub title: String,
    /// How long it takes, in minutes.
    pub minutes: u32,
    /// Where to read on, as `§5.4.2`.
    pub source: String,
    /// Of a challenge: the fewest gestures that reach the goal.
    pub par: Option<Par>,
    /// Its steps, at least one.
    pub steps: Vec<Step>,
}

/// A step: a paragraph, and what it asks for.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The line at which it begins.
    pub line: usize,
    /// Its paragraphs.
    pub prose: Vec<Text>,
    /// The run that it opens. Without one it goes on with the run of the step before.
    pub opening: Option<Opening>,
    /// The acts that it needs, by their names; without them, all are offered.
    pub tools: Option<Vec<String>>,
    /// What is to be predicted.
    pub question: Option<Question>,
    /// What is to be brought about. [`StepPresentation::kept`] says whether they have to hold at once.
    pub goals: Vec<Part>,
    /// Of an experiment: the missing rules. A run does not count if it reaches the goals with these rules on as well.
    pub missing: Vec<Rule>,
    /// Hints, one after the other.
    pub hints: Vec<Text>,
    /// Whether a search says after these how far away the goals are: `hint: search`.
    pub searchable: bool,
    /// Foreseen wrong ways: what is so then, and the reply.
    pub wrong: Vec<Part>,
    /// The reply to any other way that does not lead there.
    pub otherwise: Option<Text>,
    /// Ways to the goals; the first one is the demonstration.
    pub solutions: Vec<Script>,
    /// Ways that must not lead there.
    pub wrong_ways: Vec<Script>,
}

/// A condition with its sentence.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// Where it stands.
    pub line: usize,
    /// The sentence.
    pub text: Text,
    /// The condition.
    pub goal: Goal,
}

/// What a run begins with.
#[derive(Clone, Debug, PartialEq)]
pub struct Opening {
    /// Where it stands.
    pub line: usize,
    /// The setup.
    pub setup: Setup,
    /// The state.
    pub start: Start,
    /// What is done before the learner sees it.
    pub script: Script,
}

/// A prediction.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// Where it stands.
    pub line: usize,
    /// What is asked.
    pub text: Text,
    /// The answers to choose from.
    pub choices: Vec<Choice>,
    /// The rule that decides, for whoever has answered.
    pub because: Text,
    /// The event that was to be predicted.
    pub then: Option<Script>,
}

/// An answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// Where it stands.
    pub line: usize,
    /// The answer.
    pub text: Text,
    /// What makes it right.
    pub right: Right,
    /// What to say to whoever has chosen it.
    pub reply: Option<Text>,
}

/// What makes an answer right.
#[derive(Clone, Debug, PartialEq)]
pub enum Right {
    /// The lesson says so, and gives the reason.
    Stated(bool),
    /// The engine decides: this holds once it has happened.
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

    /// Which answer is right in a run in which it has happened.
    #[must_use]
    pub fn right(&self, run: &Run) -> Option<usize> {
        self.right_choices(run).first().copied()
    }
}

impl Lesson {
    /// The run at the beginning of a step, as it is for somebody who has done all steps before it as the lesson shows
    /// them.
    ///
    /// # Errors
    /// What can't be done, and where it stands.
    pub fn opening(&self, step: usize) -> Result<Run, Flaw> {
        let steps = self.steps.get(..=step).unwrap_or(&self.steps);
        let opens = |step: &Step| step.opening.is_some();
        // An introduction shows the scene that comes after it.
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
    /// What was to be predicted happens, and then the first solution.
    fn go_through(&self, run: &mut Run) -> Result<(), Flaw> {
        self.happen(run)?;
        self.solutions.first().map_or(Ok(()), |solution| solution.perform(run))
    }

    /// What was to be predicted happens, if anything was.
    ///
    /// # Errors
    /// What can't be done, and where it stands.
    pub fn happen(&self, run: &mut Run) -> Result<(), Flaw> {
        let then = self.question.as_ref().and_then(|question| question.then.as_ref());
        then.map_or(Ok(()), |then| then.perform(run))
    }
}

impl Opening {
    /// Five servers that have never run.
    fn usual() -> Opening {
        Opening { line: 1, setup: Setup::new(5, 1), start: Start::Empty, script: Script::default() }
    }

    /// The run.
    ///
    /// # Errors
    /// What can't be done, and where it stands.
    fn run(&self) -> Result<Run, Flaw> {
        let wrong = |why: crate::timeline::RecordingError| Flaw { line: self.line, what: why.said() };
        let mut run = Run::from_start(&self.setup, self.start.clone()).map_err(wrong)?;
        self.script.perform(&mut run)?;
        Ok(run)
    }
}
