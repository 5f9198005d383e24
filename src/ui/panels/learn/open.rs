//! The state of an open lesson: its step, and what the learner has done there.

use super::load::{Experiment, Found, is_endless};
use super::progress::{Answer, Progress};
use crate::learn::lesson::{Evidence, Lesson, Question, Sorting, Step, Task, Watch};
use crate::ui::browser::language::Language;
use std::cell::OnceCell;
use std::rc::Rc;

/// What is open.
#[derive(Clone)]
pub struct Open {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The language that it is written in.
    pub language: &'static str,
    /// Whether it is an experiment.
    pub experiment: Option<Rc<Experiment>>,
    /// Whether it has events to be put in order.
    pub sorting: Option<Rc<Sorting>>,
    /// Of a generated question: for each answer, the run that confirms or refutes it.
    evidence: Rc<[Option<Evidence>]>,
    /// How far it is.
    pub progress: Progress,
    /// Of a generated question: the wrong answers that were tried, in order.
    pub missed: Vec<usize>,
    /// Whether a goal was reached with a rule or a tool that the step does not allow, or in a way that the missing rule would not prevent.
    pub foul: bool,
    /// How many hints are shown.
    pub hints: usize,
    /// Whether the solution is being shown: what is reached meanwhile is not the learner's.
    pub shown: bool,
    /// Which of the foreseen wrong ways was taken.
    pub wrong: Option<usize>,
    /// How much the learner has done in this step.
    pub acts: usize,
    /// The same in gestures, as pars are counted.
    pub gestures: u32,
    /// How many gestures were counted, those after the goals included.
    pub seen: u32,
    /// How many actions there were at the beginning of the step.
    pub before: usize,
    /// How many events there were then.
    pub from: u64,
    /// Checks the run for the step's goals and wrong ways.
    pub watch: Option<Watch>,
    /// The step's task, built on first use because that replays all its solutions.
    task: Rc<OnceCell<Option<Rc<Task>>>>,
}

impl PartialEq for Open {
    fn eq(&self, other: &Open) -> bool {
        let seen = |open: &Open| {
            (open.progress.clone(), open.hints, open.shown, open.wrong, open.acts, open.gestures)
        };
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && seen(self) == seen(other)
            && (&self.missed, self.foul) == (&other.missed, other.foul)
    }
}

impl Open {
    /// A lesson that has just been loaded.
    #[must_use]
    pub fn new(Found { lesson, experiment, sorting, evidence }: Found, progress: Progress) -> Open {
        Open {
            lesson: Rc::new(lesson),
            language: Language::spoken().code,
            experiment: experiment.map(Rc::new),
            sorting: sorting.map(Rc::new),
            evidence: evidence.into(),
            progress,
            missed: Vec::new(),
            foul: false,
            hints: 0,
            shown: false,
            wrong: None,
            acts: 0,
            gestures: 0,
            seen: 0,
            before: 0,
            from: 0,
            watch: None,
            task: Rc::default(),
        }
    }

    /// Moves to a step, by its number from 0.
    pub fn enter(&mut self, step: usize) {
        self.progress.step = step;
        self.hints = 0;
        self.task = Rc::default();
    }

    /// The task of the open step, unless one of the lesson's commands fails.
    #[must_use]
    pub fn task(&self) -> Option<Rc<Task>> {
        self.task.get_or_init(|| self.lesson.task(self.progress.step).ok().map(Rc::new)).clone()
    }

    /// The step that is open.
    #[must_use]
    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.progress.step.min(self.lesson.steps.len() - 1)]
    }

    /// What was predicted in it.
    #[must_use]
    pub fn answer(&self) -> Option<Answer> {
        let own = |(step, _): &&(usize, Answer)| *step == self.progress.step;
        self.progress.answers.iter().find(own).map(|(_, answer)| *answer)
    }

    /// Whether a goal of it was reached.
    #[must_use]
    pub fn is_reached(&self, goal: usize) -> bool {
        self.progress.reached.contains(&(self.progress.step, goal))
    }

    /// Whether everything that it asks for is done.
    #[must_use]
    pub fn is_done(&self) -> bool {
        let step = self.step();
        (step.question.is_none() || self.answer().is_some())
            && (0..step.goals.len()).all(|goal| self.is_reached(goal))
    }

    /// Whether the lesson is complete. Skipping its goals does not complete it.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        let (steps, progress) = (&self.lesson.steps, &self.progress);
        let solved =
            |at: usize| (0..steps[at].goals.len()).all(|goal| progress.reached.contains(&(at, goal)));
        (self.is_challenge() || progress.step + 1 == steps.len()) && (0..steps.len()).all(solved)
    }

    /// Whether the step has goals with a par.
    #[must_use]
    pub fn is_challenge(&self) -> bool {
        self.lesson.par.is_some() && !self.step().goals.is_empty()
    }

    /// Whether there is another hint: a written one, or after those the distance to the goals.
    #[must_use]
    pub fn has_hint(&self) -> bool {
        let searchable =
            self.step().searchable || self.is_challenge() && self.lesson.par.is_some_and(|par| par.proven);
        self.hints < self.step().hints.len() || searchable && !self.is_done() && !self.shown
    }

    /// The run that confirms or refutes the learner's answer.
    #[must_use]
    pub fn evidence(&self) -> Option<&Evidence> {
        let last = self.answer().map(|answer| answer.chosen).or(self.missed.last().copied());
        self.evidence.get(last?)?.as_ref()
    }

    /// Whether it is a question without end.
    #[must_use]
    pub fn is_quiz(&self) -> bool {
        is_endless(&self.progress.lesson)
    }

    /// Whether a solution can be shown.
    #[must_use]
    pub fn has_solution(&self) -> bool {
        !self.step().solutions.is_empty() || self.experiment.is_some() && !self.step().goals.is_empty()
    }

    /// Whether something is left to be predicted, so that the rest of the step waits.
    #[must_use]
    pub fn asks(&self) -> Option<&Question> {
        self.step().question.as_ref().filter(|_| self.answer().is_none())
    }
}
