//! The state of an open lesson: its step, and what the learner has done there.

use crate::i18n::Said;
use crate::learn::lesson::{
    Attempt, Evidence, Lesson, Presentation, Question, Sorting, Step, StepPresentation, Stuck, Task,
    unversioned,
};
use crate::learn::own::OWN;
use crate::learn::record::Progress;
use crate::raft::Rule;
use crate::timeline::Recording;
use crate::ui::setup::screen::LessonLink;
use std::cell::{OnceCell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

/// The names of questions without end: predictions, and events to be put in order. There is a new one each time.
pub const QUIZ: &str = "quiz";
/// See above.
pub const SORT: &str = "sort";

/// What an experiment of the laboratory has beside its lesson.
pub struct LabExperiment {
    /// The rules that are off.
    pub rules: Vec<Rule>,
    /// One way to violate the property.
    pub recording: Recording,
}

/// Whether there is a new one under this name each time.
pub fn is_endless(name: &str) -> bool {
    name == QUIZ || name == SORT
}

/// What was found under a name.
pub struct Found {
    pub lesson: Lesson,
    pub presentation: Presentation,
    /// The name of its progress, if that has a version.
    pub versioned: Option<String>,
    /// Where it stands, if it comes with the page.
    pub place: Option<Place>,
    pub experiment: Option<LabExperiment>,
    /// Events to be put in order.
    pub sorting: Option<Rc<Sorting>>,
    /// Of a generated question: for each answer, the run that confirms or refutes it.
    pub evidence: Vec<Option<Evidence>>,
}

impl From<Lesson> for Found {
    fn from(lesson: Lesson) -> Found {
        let presentation = Presentation::plain(&lesson);
        Found {
            lesson,
            presentation,
            versioned: None,
            place: None,
            experiment: None,
            sorting: None,
            evidence: Vec::new(),
        }
    }
}

/// Whether a lesson's name is the address of its file.
pub fn is_address(name: &str) -> bool {
    name.ends_with(".md")
}

/// Where a lesson stands in the course.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Place {
    /// Its number, and how many lessons have one. Challenges and tests have none.
    pub number: Option<(usize, usize)>,
    /// The name and title of the next numbered lesson.
    pub next: Option<(String, String)>,
    pub is_challenge: bool,
}

/// Follows the learner's run through a step.
pub struct AttemptTracker {
    pub attempt: Attempt,
    /// How many actions the run had at first, and after each move. One button may take several actions.
    pub moves: Vec<usize>,
    /// The numbers of actions and events at which the run was last saved for a reload.
    pub saved_at: Option<(usize, u64)>,
}

/// What is open.
#[derive(Clone)]
pub struct Open {
    /// What was loaded, to which this dereferences. Its address tells one opening from the next.
    pub found: Rc<Found>,
    /// The link by which it was opened.
    pub link: LessonLink,
    /// It changes in every frame, and nothing is drawn from it.
    pub tracker: Rc<RefCell<Option<AttemptTracker>>>,
    /// What is stored of it.
    pub progress: Progress,
    pub visit: Visit,
    /// The step's task, built on first use because that replays all its solutions.
    task: Rc<OnceCell<Option<Rc<Task>>>>,
}

/// What has happened since the step was opened. A question is asked anew each time, and only its first answer is stored.
#[derive(Clone, Default, PartialEq)]
pub struct Visit {
    pub answer: Option<Prediction>,
    /// Of a question with several right answers: those that are selected so far, a bit for each.
    pub selected: usize,
    /// How many hints are shown.
    pub hints: usize,
    /// Whether the solution is being shown: what is reached meanwhile is not the learner's.
    pub shown: bool,
    /// How many events the run had when the step opened. The caption tells only what follows.
    pub since: u64,
    pub status: Status,
    /// Where the learner has put the slider of the step's experiment.
    pub slider_at: Option<String>,
    /// The trial of that experiment that is being watched.
    pub watched: Option<Said>,
}

/// A question that is over.
#[derive(Clone, Copy, PartialEq)]
pub struct Prediction {
    /// `None` if a presenter has revealed the answer.
    pub chosen: Option<usize>,
    pub right: usize,
}

/// How the attempt at the goals stands.
#[derive(Clone, Default, PartialEq)]
pub struct Status {
    /// Which goals hold now.
    pub holds: Vec<bool>,
    /// Whether those that are not kept have held at once.
    pub is_met: bool,
    /// Whether they were reached with a rule or a tool that the step does not allow, or in a way that the missing rule would not prevent.
    pub foul: bool,
    pub stuck: Option<Stuck>,
    /// Whether anything has happened.
    pub is_begun: bool,
    pub can_undo: bool,
    /// What it has cost so far, or up to its success, as pars are counted.
    pub gestures: u32,
}

impl Deref for Open {
    type Target = Found;

    fn deref(&self) -> &Found {
        &self.found
    }
}

impl PartialEq for Open {
    fn eq(&self, other: &Open) -> bool {
        Rc::ptr_eq(&self.found, &other.found) && self.progress == other.progress && self.visit == other.visit
    }
}

impl Open {
    /// A lesson that has just been loaded.
    #[must_use]
    pub fn new(found: Found, mut progress: Progress, link: LessonLink) -> Open {
        progress.step = progress.step.min(found.lesson.steps.len() - 1);
        let found = Rc::new(found);
        Open { found, link, progress, tracker: Rc::default(), visit: Visit::default(), task: Rc::default() }
    }

    /// The name by which it is opened.
    #[must_use]
    pub fn name(&self) -> &str {
        unversioned(&self.progress.lesson)
    }

    /// Moves to a step, by its number from 0, or to the last one.
    pub fn enter(&mut self, step: usize) {
        self.progress.step = step.min(self.lesson.steps.len() - 1);
        self.visit = Visit::default();
        self.task = Rc::default();
        self.tracker = Rc::default();
    }

    /// The task of the open step, unless one of the lesson's commands fails.
    #[must_use]
    pub fn task(&self) -> Option<Rc<Task>> {
        self.task.get_or_init(|| self.lesson.task(self.progress.step).ok().map(Rc::new)).clone()
    }

    /// The step that is open.
    #[must_use]
    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.progress.step]
    }

    /// How that step is shown.
    #[must_use]
    pub fn shown(&self) -> &StepPresentation {
        &self.presentation.steps[self.progress.step]
    }

    #[must_use]
    pub fn is_last(&self) -> bool {
        self.progress.step + 1 == self.lesson.steps.len()
    }

    /// Whether a goal was reached in any attempt.
    #[must_use]
    pub fn is_reached(&self, goal: usize) -> bool {
        self.progress.reached.contains(&(self.progress.step, goal))
    }

    /// Whether a goal has its tick.
    #[must_use]
    pub fn is_ticked(&self, goal: usize) -> bool {
        if self.shown().kept[goal] {
            self.is_reached(goal)
        } else {
            self.visit.status.holds.get(goal) == Some(&true)
        }
    }

    /// Whether this attempt has reached the step's goals.
    #[must_use]
    pub fn is_solved(&self) -> bool {
        let is_met = |(goal, kept): (usize, &bool)| {
            if *kept { self.is_reached(goal) } else { self.visit.status.is_met }
        };
        self.shown().kept.iter().enumerate().all(is_met)
    }

    /// Whether everything that the step asks for is done, now or earlier.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.asks().is_none() && (0..self.step().goals.len()).all(|goal| self.is_reached(goal))
    }

    /// Whether the learner may act. In format 2 that ends with success, so that the next step begins there.
    #[must_use]
    pub fn is_learners_turn(&self) -> bool {
        // Kept goals may have been reached long ago.
        let is_over = self.is_solved() && (self.visit.status.is_met || self.step().goals.is_empty());
        !self.presentation.is_format_2 || self.asks().is_none() && !is_over && !self.visit.shown
    }

    /// Whether the lesson is complete. Skipping its goals does not complete it.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        let (steps, progress) = (&self.lesson.steps, &self.progress);
        let solved =
            |at: usize| (0..steps[at].goals.len()).all(|goal| progress.reached.contains(&(at, goal)));
        (self.is_challenge() || self.is_last()) && (0..steps.len()).all(solved)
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
        self.visit.hints < self.step().hints.len() || searchable && !self.visit.shown
    }

    /// The run that confirms or refutes the learner's answer.
    #[must_use]
    pub fn evidence(&self) -> Option<&Evidence> {
        let answered = self.visit.answer.map(|answer| answer.chosen.unwrap_or(answer.right));
        self.evidence.get(answered?)?.as_ref()
    }

    /// Whether it is a question without end.
    #[must_use]
    pub fn is_quiz(&self) -> bool {
        is_endless(&self.progress.lesson)
    }

    /// Whether it is a teacher's file, and no built-in lesson.
    #[must_use]
    pub fn is_teachers(&self) -> bool {
        self.name().starts_with(OWN) || is_address(self.name())
    }

    /// Whether a solution can be shown. It comes after the written hints.
    #[must_use]
    pub fn has_solution(&self) -> bool {
        let step = self.step();
        (!step.solutions.is_empty() || self.experiment.is_some()) && self.visit.hints >= step.hints.len()
    }

    /// Whether something is left to be predicted, so that the rest of the step waits.
    #[must_use]
    pub fn asks(&self) -> Option<&Question> {
        self.step().question.as_ref().filter(|_| self.visit.answer.is_none())
    }
}
