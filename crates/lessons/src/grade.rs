//! Grades learners' submissions. **A submission is never trusted**: the simulator decides which answers are
//! right, and each run is replayed to check that it reaches its goals.

use super::edits::{CarriedWork, ItemChange, replay_moves};
use super::progress::{LessonProgress, Solution, SubmittedSolution};
use super::released_lessons::swap_start_state;
use crate::{
    AnswerKind, ExperimentLessonStep, ExperimentResultsCache, GoalTracker, Lesson, LessonError, LessonTask,
    RunDisqualificationReason, list_refuted_marks,
};
use serde::Serialize;
use std::sync::{Mutex, PoisonError};
use wavetank_timeline::{Recording, RecordingError, ReplayCursor};

/// The most events of a learner's run that are replayed.
const EVENTS_MAX: u64 = 200_000;

/// A lesson's questions and tasks with the right answers, ready for grading.
#[derive(Debug)]
pub struct AssignmentGrader {
    lesson: Lesson,
    /// Each step that asks for a prediction, with the right answer as [`AnswerKind`] writes it.
    pub questions: Vec<(usize, usize)>,
    /// The key of each question.
    keys: Vec<QuestionKey>,
    /// Each step that has goals, with its task.
    tasks: Vec<(usize, LessonTask)>,
    measured: Mutex<ExperimentResultsCache>,
}

#[derive(Debug)]
struct QuestionKey {
    /// The answers that earn the points.
    accepted: Vec<usize>,
    /// The choices that are marked or computed as right. In a flawed lesson, not all of them are accepted.
    right_choices: Vec<usize>,
    /// Whether the simulation contradicts one of the marks.
    is_refuted: bool,
}

/// The result of grading a step's goals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", tag = "outcome")]
pub enum TaskGradingOutcome {
    /// All goals are reached.
    Reached,
    /// No run was submitted for one of the goals.
    Missing,
    /// The run begins in another state than the step, so it belongs to another assignment.
    Elsewhere,
    /// The run switches rules of Raft, and the task does not ask for that.
    OtherRules,
    /// The run uses a tool that the task does not offer.
    OtherTools,
    /// The run does not reach the goals.
    NotReached,
    /// The run can't be replayed.
    Broken {
        /// The error message.
        why: String,
    },
}

/// One student's results for an assignment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StudentGrade {
    /// The answer to each question. `None` if it was not answered.
    pub answers: Vec<Option<usize>>,
    /// The outcome of each step that has goals.
    pub tasks: Vec<TaskGradingOutcome>,
}

/// Statistics of one question over a class.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct QuizQuestionStatistics {
    /// The number of the question's step, from 1.
    pub step: usize,
    /// The number of students who answered.
    pub answered: usize,
    /// The number of correct answers.
    pub right: usize,
    /// The wrong answer that was given most often, and how often. A single choice counts from 1.
    pub favourite: Option<(usize, usize)>,
    /// The discrimination index, from −1 to 1: the correlation between a correct answer and the score on the
    /// other questions. `None` if either does not vary.
    pub tells: Option<f64>,
}

impl AssignmentGrader {
    /// Prepares a lesson for grading.
    ///
    /// # Errors
    /// The first command of the lesson that fails.
    pub fn new(lesson: Lesson) -> Result<AssignmentGrader, LessonError> {
        let (mut questions, mut keys, mut tasks) = (Vec::new(), Vec::new(), Vec::new());
        for (number, step) in lesson.steps.iter().enumerate() {
            let mut run = lesson.opening(number)?;
            step.play_predicted_event(&mut run)?;
            let accepted = lesson.accepted(number, &run);
            if let Some((right, question)) = accepted.first().zip(step.question.as_ref()) {
                questions.push((number, *right));
                keys.push(QuestionKey {
                    accepted,
                    right_choices: question.right_choices(&run),
                    is_refuted: !list_refuted_marks(step, &run).is_empty(),
                });
            }
            if !step.goals.is_empty() {
                tasks.push((number, lesson.task(number)?));
            }
        }
        Ok(AssignmentGrader { lesson, questions, keys, tasks, measured: Mutex::default() })
    }

    /// The lesson that is graded.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Whether the progress could be from this lesson: its right answers, goals and initial states all match.
    #[must_use]
    pub fn fits(&self, progress: &LessonProgress) -> bool {
        let goals = |step: usize| self.lesson.steps.get(step).map_or(0, |step| step.goals.len());
        let begins = |work: &SubmittedSolution| {
            let mut own = self.tasks.iter().filter(|(step, _)| *step == work.step);
            own.any(|(step, task)| {
                self.lesson.steps[*step].scene.measure.is_some()
                    || matches!(&work.solution, Solution::Run { run, .. } if self.is_attempt_at(task, run))
            })
        };
        progress.answers.iter().all(|(step, answer)| self.questions.contains(&(*step, answer.right)))
            && progress.reached.iter().all(|(step, goal)| *goal < goals(*step))
            && progress.works.iter().all(begins)
    }

    /// Whether a run begins as the task does, in this or another release of the lesson.
    fn is_attempt_at(&self, task: &LessonTask, run: &Recording) -> bool {
        task.begins(run)
            || swap_start_state(&self.lesson.version, run).iter().any(|swapped| task.begins(swapped))
    }

    /// Returns the points of each question and then each task, and whether the student earned them. The
    /// default is 1 point.
    #[must_use]
    pub fn points(&self, grade: &StudentGrade) -> Vec<(u32, bool)> {
        let steps = &self.lesson.steps;
        let questions = self.questions.iter().map(|(step, _)| steps[*step].question_points());
        let worth = questions.chain(self.tasks().map(|step| steps[step].goal_points));
        let earned = self
            .marks(grade)
            .chain(grade.tasks.iter().map(|outcome| *outcome == TaskGradingOutcome::Reached));
        worth.map(|points| points.unwrap_or(1)).zip(earned).collect()
    }

    /// Returns the points that a grade earns, and the maximum.
    #[must_use]
    pub fn sum_points(&self, grade: &StudentGrade) -> (u32, u32) {
        let all = self.points(grade);
        let sum = |only_earned: bool| all.iter().filter(|it| it.1 || !only_earned).map(|it| it.0).sum();
        (sum(true), sum(false))
    }

    /// The numbers of the steps that have goals, from 0.
    pub fn tasks(&self) -> impl Iterator<Item = usize> {
        self.tasks.iter().map(|(step, _)| *step)
    }

    /// Grades a learner's progress.
    #[must_use]
    pub fn grade(&self, progress: &LessonProgress) -> StudentGrade {
        let chosen = |step: usize| progress.answers.iter().find(|(at, _)| *at == step);
        StudentGrade {
            answers: self.questions.iter().map(|(step, _)| Some(chosen(*step)?.1.chosen)).collect(),
            tasks: self
                .tasks
                .iter()
                .map(|(step, task)| self.grade_task(*step, task, &progress.works))
                .collect(),
        }
    }

    /// Grades work that was carried over from other texts of the lesson. A run that solves a changed task
    /// settles its edit in `work`, and an answer that a flawed key can't mark gets one.
    pub fn grade_carried(&self, work: &mut CarriedWork) -> StudentGrade {
        for (step, task) in &self.tasks {
            let is_moved = |it: &&SubmittedSolution| {
                it.step == *step
                    && matches!(&it.solution, Solution::Run { run, .. } if task.begins_with_other_writes(run))
            };
            let moved = work.progress.works.iter().filter(is_moved);
            let replayed =
                Vec::from_iter(moved.flat_map(|solution| replay_moves(solution, task, EVENTS_MAX)));
            work.progress.works.extend(replayed);
        }
        for (solution, has_same_scene) in std::mem::take(&mut work.earlier_runs) {
            let step = solution.step;
            let is_same = work
                .edits
                .iter()
                .any(|it| (it.step, it.is_task, it.change) == (step, true, ItemChange::Same));
            if has_same_scene {
                work.progress.works.push(solution);
            } else if self.lesson.steps[step].scene.measure.is_some() {
                // Only the teacher can say whether a slider's position means the same in another experiment.
                work.progress.works.extend(is_same.then_some(solution));
            } else if let Some((_, task)) = self.tasks.iter().find(|(at, _)| *at == step) {
                let replayed = replay_moves(&solution, task, EVENTS_MAX);
                work.progress.works.push(solution);
                work.progress.works.extend(replayed);
            }
        }
        for solution in &mut work.progress.works {
            let task = self.tasks.iter().find(|(step, _)| *step == solution.step);
            if let Solution::Run { run, .. } = &mut solution.solution
                && let Some(voted) = task.and_then(|(_, task)| task.add_votes(run))
            {
                *run = voted.into();
            }
        }

        let mut grade = self.grade(&work.progress);
        for (((step, _), key), answer) in self.questions.iter().zip(&self.keys).zip(&mut grade.answers) {
            let has_words = work.sources.iter().any(|it| it.step == *step && it.has_words);
            let is_single = self.lesson.steps[*step].answer_kind() == &AnswerKind::One;
            let is_second = |chosen| key.right_choices.contains(&chosen) && !key.accepted.contains(&chosen);
            let flaw = match answer.filter(|_| has_words) {
                Some(_) if key.is_refuted => ItemChange::RefutedKey,
                Some(chosen) if is_single && is_second(chosen) => ItemChange::SecondKey,
                _ => continue,
            };
            work.doubt(*step, flaw);
            *answer = None;
        }

        for (step, outcome) in self.tasks().zip(&mut grade.tasks) {
            let Some(at) = work.edits.iter().position(|it| it.step == step && it.is_task) else { continue };
            if *outcome == TaskGradingOutcome::Reached {
                work.edits.remove(at);
            } else if work.edits[at].change != ItemChange::Same {
                *outcome = TaskGradingOutcome::Missing;
            }
        }
        grade
    }

    /// Returns the answers that earn the points of a step's question.
    #[must_use]
    pub fn accepted(&self, step: usize) -> &[usize] {
        let at = self.questions.iter().position(|(other, _)| *other == step);
        at.and_then(|at| self.keys.get(at)).map_or(&[], |key| &key.accepted)
    }

    /// Whether an answer earns the points of a question, which is given as in [`Self::questions`].
    fn accepts(&self, &(step, right): &(usize, usize), answer: usize) -> bool {
        // Programs may have put another key into `questions`.
        answer == right || self.accepted(step).iter().skip(1).any(|other| *other == answer)
    }

    /// Grades a step. Each goal must be reached by one of the runs submitted for it.
    fn grade_task(&self, step: usize, task: &LessonTask, works: &[SubmittedSolution]) -> TaskGradingOutcome {
        for goal in 0..self.lesson.steps[step].goals.len() {
            let mut last = TaskGradingOutcome::Missing;
            let claims = |work: &&SubmittedSolution| work.step == step && work.goals.contains(&goal);
            for work in works.iter().filter(claims) {
                last = self
                    .replay(step, goal, task, work)
                    .unwrap_or_else(|why| TaskGradingOutcome::Broken { why: why.to_string() });
                if last == TaskGradingOutcome::Reached {
                    break;
                }
            }
            if last != TaskGradingOutcome::Reached {
                return last;
            }
        }
        TaskGradingOutcome::Reached
    }

    fn replay(
        &self,
        step: usize,
        goal: usize,
        task: &LessonTask,
        work: &SubmittedSolution,
    ) -> Result<TaskGradingOutcome, RecordingError> {
        if let Some(experiment) = &self.lesson.steps[step].scene.measure {
            return Ok(self.rerun_experiment(experiment, work.solution.slider_position()));
        }
        let Solution::Run { from, run: recording } = &work.solution else {
            return Ok(TaskGradingOutcome::Elsewhere);
        };

        let (mut run, mut script) = ReplayCursor::begin(recording)?;
        if !self.is_attempt_at(task, recording) {
            return Ok(TaskGradingOutcome::Elsewhere);
        }
        match task.disqualification(recording) {
            Some(RunDisqualificationReason::Rules) => return Ok(TaskGradingOutcome::OtherRules),
            Some(RunDisqualificationReason::Tools) => return Ok(TaskGradingOutcome::OtherTools),
            None => {}
        }

        while run.world().events() < EVENTS_MAX.min(*from) && script.step(&mut run, &mut |_, _| {}) {}
        let mut watch = GoalTracker::new(&run, vec![self.lesson.steps[step].goals[goal].goal.clone()]);
        while script.step(&mut run, &mut |_, _| {}) {
            if run.world().events() > EVENTS_MAX {
                return Err(RecordingError::TooManyEvents(EVENTS_MAX));
            }
        }

        watch.follow(&run, u64::MAX);
        Ok(if watch.reached() == [true] {
            TaskGradingOutcome::Reached
        } else {
            TaskGradingOutcome::NotReached
        })
    }

    /// Repeats an experiment with the learner's slider position.
    fn rerun_experiment(&self, measure: &ExperimentLessonStep, position: u64) -> TaskGradingOutcome {
        let moved = measure
            .experiment()
            .map_err(|error| error.what)
            .and_then(|it| it.with_slider_at(&position.to_string()));
        let mut cache = self.measured.lock().unwrap_or_else(PoisonError::into_inner);
        match moved.map(|experiment| measure.is_reached_by(cache.measure(&experiment))) {
            Ok(true) => TaskGradingOutcome::Reached,
            Ok(false) => TaskGradingOutcome::NotReached,
            Err(why) => TaskGradingOutcome::Broken { why: why.into() },
        }
    }

    /// How many predictions of a grade are right.
    #[must_use]
    pub fn right(&self, grade: &StudentGrade) -> usize {
        self.marks(grade).filter(|right| *right).count()
    }

    fn marks<'a>(&'a self, grade: &'a StudentGrade) -> impl Iterator<Item = bool> + 'a {
        self.questions
            .iter()
            .zip(&grade.answers)
            .map(|(question, answer)| answer.is_some_and(|it| self.accepts(question, it)))
    }

    /// Returns the statistics of each question.
    #[must_use]
    pub fn items(&self, grades: &[StudentGrade]) -> Vec<QuizQuestionStatistics> {
        let item = |(number, question @ (step, _)): (usize, &(usize, usize))| {
            let answers: Vec<usize> = grades.iter().filter_map(|grade| grade.answers[number]).collect();
            let times = |choice: &usize| answers.iter().filter(|answer| *answer == choice).count();
            let wrong = answers.iter().filter(|answer| !self.accepts(question, **answer));
            let right = answers.len() - wrong.clone().count();
            let favourite = wrong.max_by_key(|answer| (times(answer), **answer));
            let first = usize::from(self.lesson.steps[*step].answer_kind() == &AnswerKind::One);

            let marks = grades.iter().map(|grade| {
                let own = grade.answers[number].is_some_and(|answer| self.accepts(question, answer));
                (f64::from(u8::from(own)), (self.right(grade) - usize::from(own)) as f64)
            });
            QuizQuestionStatistics {
                step: step + 1,
                answered: answers.len(),
                right,
                favourite: favourite.map(|answer| (answer.saturating_add(first), times(answer))),
                tells: correlation(&marks.collect::<Vec<_>>()),
            }
        };
        self.questions.iter().enumerate().map(item).collect()
    }
}

/// Returns Pearson's correlation coefficient. `None` if either variable is constant.
fn correlation(pairs: &[(f64, f64)]) -> Option<f64> {
    let count = pairs.len() as f64;
    let mean = |side: fn(&(f64, f64)) -> f64| pairs.iter().map(side).sum::<f64>() / count;
    let (a, b) = (mean(|pair| pair.0), mean(|pair| pair.1));
    let sum = |of: &dyn Fn(f64, f64) -> f64| pairs.iter().map(|(x, y)| of(x - a, y - b)).sum::<f64>();
    let (both, first, second) = (sum(&|x, y| x * y), sum(&|x, _| x * x), sum(&|_, y| y * y));
    (first > 0.0 && second > 0.0).then(|| both / (first * second).sqrt())
}
