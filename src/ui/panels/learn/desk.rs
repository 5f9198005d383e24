//! The lesson that is open, for the whole page. It outlives the panels, and goes on while others are in sight.

use super::progress::{self, Answer, Progress, Work};
use super::{distance, pairs, texts};
use crate::learn::lesson::{
    Evidence, Flaw, Lesson, Par, Question, Quiz, Sorting, Step, Watch, all_of, experiment, parse, question,
    sorting,
};
use crate::learn::own::OWN;
use crate::raft::{Rule, Rules};
use crate::timeline::{Recording, Run};
use crate::ui::browser::fetch;
use crate::ui::browser::language::Language;
use crate::ui::panels::rules_panel;
use crate::ui::pieces::offered::offer;
use crate::ui::runs::begin::fresh_seed;
use crate::ui::tank::{Earlier, Tank, Tone, Withheld};
use crate::words::{Said, say};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use wasm_bindgen_futures::spawn_local;

/// By this begins the name of an experiment: the file of its recording comes after it.
pub const LAB: &str = "lab:";
/// The same for an experiment without two rules.
pub const PAIR: &str = "pair:";
/// The most steps of the run that are examined in one frame.
const STEPS_MAX: u64 = 4000;
/// The longest time that showing a predicted event takes, in real seconds.
const SHOWN_S: f64 = 8.0;

/// The names of questions without end: predictions, and events to be put in order. There is a new one each time.
pub const QUIZ: &str = "quiz";
/// See above.
pub const SORT: &str = "sort";

/// What an experiment of the laboratory has beside its lesson.
pub struct Experiment {
    /// The rules that are off.
    pub rules: Vec<Rule>,
    /// One way to violate the property.
    recording: Recording,
}

/// What is open.
#[derive(Clone)]
pub struct Open {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The language that it is written in.
    language: &'static str,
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
    seen: u32,
    /// How many actions there were at the beginning of the step, and how many events.
    before: usize,
    from: u64,
    watch: Option<Watch>,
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
    fn is_complete(&self) -> bool {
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

thread_local! {
    static OPEN: RefCell<Option<Open>> = const { RefCell::new(None) };
    /// What was asked for last: whatever arrives after that is late.
    static ASKED: RefCell<String> = const { RefCell::new(String::new()) };
    /// What was looked at before the lesson was opened.
    static BEFORE: RefCell<Option<Earlier>> = const { RefCell::new(None) };
}

/// The number of the step that is open, from 0.
#[must_use]
pub fn open_step() -> Option<usize> {
    OPEN.with_borrow(|open| open.as_ref().map(|open| open.progress.step))
}

/// The lesson that is open.
pub fn open() -> Option<Open> {
    OPEN.with_borrow(Clone::clone)
}

/// Changes what is open, and has it shown.
fn change<T>(tank: &Tank, change: impl FnOnce(&mut Open) -> T) -> Option<T> {
    let (result, progress) = OPEN.with_borrow_mut(|open| {
        let open = open.as_mut()?;
        let before = open.progress.clone();
        let result = change(open);
        open.progress.done |= open.is_complete();
        Some((result, (open.progress != before).then(|| open.progress.clone())))
    })?;
    if let Some(progress) = progress {
        progress::keep(progress);
    }
    tank.touch();
    Some(result)
}

/// Opens the lesson that was open before the page was reloaded, or before it changed its language, with the run as it is.
pub fn resume(tank: &Tank) {
    let open = open();
    if open.as_ref().is_some_and(|open| open.language == Language::spoken().code) {
        return;
    }
    if let Some(open) = open.filter(Open::is_quiz) {
        return begin(tank, &open.progress.lesson);
    }
    if let Some(name) = progress::look(|record| record.open.clone()) {
        fetch_lesson(tank, name, |tank| {
            // The gestures of a challenge count from its beginning, also across a reload.
            let counted = self::open().filter(|open| open.is_challenge() && !open.progress.looked);
            let begun = counted.and_then(|open| beginning(&open).ok());
            settle(tank, &begun.unwrap_or_else(|| tank.with(Run::clone)));
        });
    }
}

/// Opens a lesson where it was left.
pub fn begin(tank: &Tank, name: &str) {
    fetch_lesson(tank, name.to_owned(), |tank| {
        let Some(open) = open() else { return };
        let over = open.progress.step + 1 >= open.lesson.steps.len();
        go(tank, if over { 0 } else { open.progress.step });
    });
}

/// Opens a lesson at a step, by its number from 1: what an address can ask for.
pub fn open_at(tank: &Tank, name: &str, step: usize) {
    fetch_lesson(tank, name.to_owned(), move |tank| {
        let steps = open().map_or(1, |open| open.lesson.steps.len());
        go(tank, step.clamp(1, steps) - 1);
    });
}

fn fetch_lesson(tank: &Tank, name: String, then: impl FnOnce(&Tank) + 'static) {
    let tank = tank.clone();
    ASKED.set(name.clone());
    spawn_local(async move {
        let found = found(&name).await;
        if ASKED.with_borrow(|asked| *asked != name) {
            return;
        }
        match found {
            Ok(Found { lesson, experiment, sorting, evidence }) => {
                if open().is_none() {
                    BEFORE.set(Some(tank.here()));
                }
                let goes_on = !is_endless(&name);
                let progress = if goes_on { progress::of(&name) } else { progress::new(&name) };
                OPEN.set(Some(Open {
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
                }));
                progress::change(|record| record.open = Some(name).filter(|_| goes_on));
                then(&tank);
            }
            Err(sentence) => tank.notify(Tone::Trouble, sentence),
        }
    });
}

/// A file of the lessons, in the language of the page.
pub async fn file(name: &str) -> Result<String, String> {
    fetch::text(&format!("lessons/{}/{name}", Language::spoken().code)).await
}

/// Whether there is a new one under this name each time.
fn is_endless(name: &str) -> bool {
    name == QUIZ || name == SORT
}

/// What was found under a name.
struct Found {
    lesson: Lesson,
    experiment: Option<Experiment>,
    sorting: Option<Sorting>,
    evidence: Vec<Option<Evidence>>,
}

impl From<Lesson> for Found {
    fn from(lesson: Lesson) -> Found {
        Found { lesson, experiment: None, sorting: None, evidence: Vec::new() }
    }
}

/// The lesson of that name, the experiment, or a new question.
async fn found(name: &str) -> Result<Found, String> {
    if name == QUIZ {
        let quiz = question(fresh_seed().0, progress::look(|record| record.level));
        let Quiz { lesson, evidence } = quiz.ok_or_else(|| say!("quiz-none").to_string())?;
        return Ok(Found { evidence, ..lesson.into() });
    }
    if name == SORT {
        let sorting = sorting(fresh_seed().0).ok_or_else(|| say!("quiz-none").to_string())?;
        return Ok(Found { sorting: Some(sorting.clone()), ..sorting.lesson.into() });
    }
    if let Some(recorded) = name.strip_prefix(PAIR) {
        let (pair, recording) = pairs::find(recorded).await?;
        let lesson = experiment(
            &recording,
            &pair.rules,
            pair.property,
            None,
            Some(Par { gestures: pair.par, proven: true }),
        );
        let experiment = Some(Experiment { rules: pair.rules, recording });
        return Ok(Found { experiment, ..lesson.into() });
    }
    let Some(recorded) = name.strip_prefix(LAB) else {
        let first = |flaws: Vec<Flaw>| flaws.first().map(Flaw::to_string).unwrap_or_default();
        let read = |text: String| {
            parse(&text).map_err(|flaws| say!("learn-unreadable", why = first(flaws)).to_string())
        };
        if name.starts_with(OWN) {
            let text = texts::text_of(name).ok_or_else(|| say!("own-gone").to_string())?;
            return Ok(read(text)?.into());
        }
        if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') {
            return Err(say!("learn-no-lesson").into());
        }
        return Ok(read(file(&format!("{name}.md")).await?)?.into());
    };
    let rows = rules_panel::rows().await?;
    let row = rows.iter().find(|row| row.recording.as_deref() == Some(recorded));
    let Some((row, property)) = row.and_then(|row| Some((row, row.property?))) else {
        return Err(say!("learn-no-experiment").into());
    };
    let recording = rules_panel::recording(recorded).await?;
    let lesson = experiment(&recording, &[row.rule], property, Some(row.story()), par(recorded).await);
    Ok(Found { experiment: Some(Experiment { rules: vec![row.rule], recording }), ..lesson.into() })
}

/// The par of an experiment (`tests/pars.rs`).
async fn par(recorded: &str) -> Option<Par> {
    let pars = fetch::text("lessons/experiments.json").await.ok()?;
    serde_json::from_str::<BTreeMap<String, String>>(&pars).ok()?.get(recorded)?.parse().ok()
}

/// Closes the lesson. At its end the cluster is the learner's; who leaves earlier goes back to the run before.
pub fn close(tank: &Tank) {
    let over = open().is_none_or(|open| open.progress.step + 1 >= open.lesson.steps.len());
    OPEN.set(None);
    if let Some(before) = BEFORE.take().filter(|_| !over) {
        tank.return_to(before);
    }
    progress::change(|record| record.open = None);
    offer(None);
    tank.withhold(None);
    tank.touch();
}

/// Goes on to the next step: with the learner's own run, if it is where the lesson wants it.
pub fn next(tank: &Tank) {
    let Some(open) = open() else { return };
    let next = open.progress.step + 1;
    if open.is_quiz() {
        return begin(tank, &open.progress.lesson);
    }
    let Some(step) = open.lesson.steps.get(next) else { return close(tank) };
    let own = open.is_done()
        && !open.shown
        && open
            .lesson
            .task(next)
            .is_ok_and(|task| step.goals.is_empty() || task.foul(&tank.recording()).is_none())
        && open.watch.is_some_and(|watch| tank.with(|run| watch.is_of(run)));
    // An experiment ends with the run in which the property was violated, whoever did that.
    if (own || open.experiment.is_some()) && step.opening.is_none() {
        tank.end_playback();
        enter(tank, next);
        let run = tank.with(Run::clone);
        settle(tank, &run);
    } else {
        go(tank, next);
    }
}

/// Goes to a step, with the run that belongs to it.
pub fn go(tank: &Tank, step: usize) {
    enter(tank, step);
    again(tank);
}

fn enter(tank: &Tank, step: usize) {
    change(tank, |open| {
        open.progress.step = step;
        open.hints = 0;
    });
}

/// The run at the beginning of the step. A prediction that was answered has happened already.
fn beginning(open: &Open) -> Result<Run, Flaw> {
    let mut run = open.lesson.opening(open.progress.step)?;
    if open.answer().is_some() {
        open.step().happen(&mut run)?;
    }
    Ok(run)
}

/// Begins the step again. In a challenge this is a new attempt, which has to reach every goal again.
pub fn again(tank: &Tank) {
    let Some(open) = open() else { return };
    if open.is_challenge() {
        let own = open.progress.step;
        change(tank, |open| open.progress.reached.retain(|(step, _)| *step != own));
    }
    match beginning(&open) {
        Ok(run) => {
            if let Err(error) = tank.load(&run.recording()) {
                tank.notify(Tone::Trouble, error.to_string());
            }
            settle(tank, &run);
        }
        Err(flaw) => broken(tank, &flaw),
    }
}

/// From here on it is the learner who acts.
fn settle(tank: &Tank, run: &Run) {
    change(tank, |open| {
        let step = open.step();
        let parts = step.goals.iter().chain(&step.wrong);
        offer(step.tools.clone());
        let task = step.tools.as_ref().and_then(|_| open.lesson.task(open.progress.step).ok());
        tank.withhold(
            task.map(|task| -> Withheld { Box::new(move |action| task.forbids(action).is_some()) }),
        );
        open.watch = Some(Watch::new(run, parts.map(|part| part.goal.clone()).collect()));
        (open.shown, open.wrong, open.before) = (false, None, run.actions().len());
        (open.acts, open.gestures, open.seen) = (0, 0, 0);
        (open.from, open.foul) = (run.world().events(), false);
    });
}

fn broken(tank: &Tank, flaw: &Flaw) {
    tank.notify(Tone::Trouble, say!("learn-unreadable", why = flaw.to_string()));
}

/// Takes an answer, and plays the predicted event. A generated question stays open after a wrong answer; repeating that answer
/// gives up.
pub fn answer(tank: &Tank, chosen: usize) {
    let Some(open) = open() else { return };
    let Some(question) = open.asks() else { return };
    // From the run as the learner has left it, if it still can happen there.
    let own = if open.is_quiz() { beginning(&open) } else { Ok(tank.with(Run::clone)) };
    let happened = own
        .and_then(|own| happen(own, &open))
        .or_else(|_| happen(open.lesson.opening(open.progress.step)?, &open));
    let (run, before) = match happened {
        Ok(happened) => happened,
        Err(flaw) => return broken(tank, &flaw),
    };
    let Some(right) = question.right(&run) else {
        return tank.notify(Tone::Trouble, say!("learn-undecided"));
    };
    if open.is_quiz() && open.missed.is_empty() {
        progress::change(|record| record.count(chosen == right));
    }
    if open.is_quiz() && chosen != right && !open.missed.contains(&chosen) {
        change(tank, |open| open.missed.push(chosen));
        return;
    }
    if question.then.is_some() {
        show(tank, &run, before, &say!("learn-happens"));
    }
    change(tank, |open| open.progress.answers.push((open.progress.step, Answer { chosen, right })));
    settle(tank, &run);
}

/// Reveals the answer of a generated question.
pub fn give_up(tank: &Tank) {
    if let Some(last) = open().and_then(|open| open.missed.last().copied()) {
        answer(tank, last);
    }
}

/// Shows the run that confirms or refutes the answer.
pub fn prove(tank: &Tank) {
    let Some(Evidence { title, run, from }) = open().and_then(|open| open.evidence().cloned()) else {
        return;
    };
    if let Err(error) = tank.present_from(run, title.to_string(), from) {
        tank.notify(Tone::Trouble, error.to_string());
    }
}

/// Takes an order of events for the first time.
pub fn sorted(tank: &Tank, right: bool) {
    progress::change(|record| record.count(right));
    tank.touch();
}

/// Shows the run that an order of events has come to.
pub fn watch(tank: &Tank, run: &Run) {
    let Some(open) = open() else { return };
    match open.lesson.opening(0) {
        Ok(start) => show(tank, run, moment(&start), &say!("learn-happens")),
        Err(flaw) => broken(tank, &flaw),
    }
}

/// What was to be predicted happens in a run. The moment at which that began.
fn happen(mut run: Run, open: &Open) -> Result<(Run, Began), Flaw> {
    let before = moment(&run);
    open.step().happen(&mut run)?;
    let question = open.step().question.as_ref();
    let decided = question.is_none_or(|question| question.right(&run).is_some());
    let nothing = || Flaw { line: open.step().line, what: say!("learn-undecided") };
    decided.then_some((run, before)).ok_or_else(nothing)
}

/// Shows the first solution, from the beginning of the step.
pub fn demonstrate(tank: &Tank) {
    let Some(open) = open() else { return };
    if let Some(experiment) = &open.experiment {
        let title = say!("learn-solution").to_string();
        return match tank.present_by_actions(experiment.recording.clone(), title) {
            Ok(()) => note_shown(tank),
            Err(error) => tank.notify(Tone::Trouble, error.to_string()),
        };
    }
    let Some(solution) = open.step().solutions.first() else { return };
    let shown = open.lesson.opening(open.progress.step).and_then(|mut run| {
        open.step().happen(&mut run)?;
        let before = moment(&run);
        solution.perform(&mut run)?;
        Ok((run, before))
    });
    match shown {
        Ok((run, before)) => {
            show(tank, &run, before, &say!("learn-solution"));
            note_shown(tank);
        }
        Err(flaw) => broken(tank, &flaw),
    }
}

fn note_shown(tank: &Tank) {
    change(tank, |open| {
        open.shown = true;
        open.progress.looked |= open.is_challenge();
    });
}

/// After how many events something began, and when, in microseconds.
type Began = (u64, u64);

fn moment(run: &Run) -> Began {
    (run.world().events(), run.world().now_us())
}

/// Plays a run from that moment on.
fn show(tank: &Tank, run: &Run, (events, began_us): Began, title: &Said) {
    let lasts_s = (run.world().now_us() - began_us) as f64 / 1e6;
    if lasts_s / tank.speed() > SHOWN_S {
        tank.set_speed(lasts_s / SHOWN_S);
    }
    match tank.present_from(run.recording(), title.to_string(), events) {
        Ok(()) => tank.play(),
        Err(error) => tank.notify(Tone::Trouble, error.to_string()),
    }
}

/// Does the learner's run again with the rule on that was off, up to the first step that it refuses.
pub fn repair(tank: &Tank) {
    let Some(experiment) = open().and_then(|open| open.experiment) else { return };
    if let Err(error) = tank.repair_and_replay(Rules::without(&experiment.rules)) {
        tank.notify(Tone::Trouble, error.to_string());
    }
}

/// One more hint.
pub fn hint(tank: &Tank) {
    let Some(open) = open() else { return };
    let step = open.step();
    if open.hints < step.hints.len() {
        change(tank, |open| open.hints += 1);
    } else {
        let left = (0..step.goals.len()).filter(|goal| !open.is_reached(*goal));
        distance::measure(tank, all_of(left.map(|goal| &step.goals[goal].goal)));
    }
}

/// Looks at what has happened since.
pub fn follow(tank: &Tank) {
    let Some(mut watch) = OPEN.with_borrow_mut(|open| {
        let open = open.as_mut().filter(|open| !open.shown && !open.foul && open.asks().is_none())?;
        open.watch.take()
    }) else {
        return;
    };
    let (caught_up, acts) = tank.with(|run| (watch.follow(run, STEPS_MAX), run.actions().len()));
    let news = OPEN.with_borrow(|open| {
        let open = open.as_ref()?;
        let goals = open.step().goals.len();
        let (reached, wrong) = watch.reached().split_at(goals.min(watch.reached().len()));
        let new: Vec<usize> =
            (0..reached.len()).filter(|goal| reached[*goal] && !open.is_reached(*goal)).collect();
        let wrong = wrong.iter().position(|wrong| *wrong);
        let (acts, gestures) = (acts.saturating_sub(open.before), watch.gestures());
        let is_known = new.is_empty() && (wrong, acts, gestures) == (open.wrong, open.acts, open.seen);
        (!is_known).then_some((new, wrong, acts, gestures))
    });
    OPEN.with_borrow_mut(|open| {
        if let Some(open) = open {
            open.watch = Some(watch);
        }
    });
    if let Some((new, wrong, acts, gestures)) = news {
        change(tank, |open| {
            let step = open.progress.step;
            let was_done = open.is_done();
            if !new.is_empty()
                && let Ok(task) = open.lesson.task(step)
            {
                let run = tank.recording();
                open.foul = task.foul(&run).is_some() || task.misses_the_point(&run);
            }
            if open.foul {
                return;
            }
            open.progress.reached.extend(new.iter().map(|goal| (step, *goal)));
            if !new.is_empty() && open.experiment.is_none() && !open.is_quiz() {
                // Grading replays this run.
                let work = Work { step, goals: new, from: open.from, run: Arc::new(tank.recording()) };
                open.progress.works.push(work);
            }
            (open.wrong, open.acts, open.seen) = (wrong, acts, gestures);
            if was_done {
                // What is done after that costs nothing.
                return;
            }
            open.gestures = gestures;
            if open.is_challenge() && open.is_done() && !open.progress.looked {
                let score = open.lesson.task(step).ok().and_then(|task| tank.with(|run| task.score(run)));
                open.progress.best = open.progress.best.into_iter().chain(score).min();
            }
        });
    } else if !caught_up {
        // The rest in the next frame.
        tank.touch();
    }
}
