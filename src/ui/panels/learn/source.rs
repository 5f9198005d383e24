//! Reads what a lesson needs from the learner's run, and from the runs that the lesson plays off the stage.

use super::open::Open;
use crate::i18n::say;
use crate::learn::lesson::{Flaw, Question, Script, Sorting, Step, Task, Thing, Verdict, Watch};
use crate::raft::Term;
use crate::timeline::{Recording, Run, Timeline};
use crate::ui::tank::Tank;

/// The moment from which the learner acts.
pub struct Handover {
    /// Checks the run from here on for the step's goals and wrong ways.
    pub watch: Watch,
    /// How many actions there have been.
    pub actions: usize,
    /// How many events there have been.
    pub events: u64,
}

impl Handover {
    fn of(run: &Run, step: &Step) -> Handover {
        let goals = step.goals.iter().chain(&step.wrong).map(|part| part.goal.clone());
        let watch = Watch::new(run, goals.collect());
        Handover { watch, actions: run.actions().len(), events: run.world().events() }
    }
}

/// The last part of a run, to be played on the stage.
pub struct Clip {
    /// The whole run.
    pub recording: Recording,
    /// After how many events the part begins.
    pub from: u64,
    /// How long the part lasts.
    pub lasts_us: u64,
}

/// A run that was played off the stage.
#[derive(Clone)]
pub struct Played {
    recording: Recording,
    end_us: u64,
}

impl Played {
    fn of(run: &Run) -> Played {
        Played { recording: run.recording(), end_us: run.world().now_us() }
    }

    fn since(self, (from, began_us): Began) -> Clip {
        Clip { recording: self.recording, from, lasts_us: self.end_us - began_us }
    }
}

/// What comes of the event that a question asks about.
pub struct Outcome {
    /// The right answer, if the run decides it.
    pub right: Option<usize>,
    /// The event as it happens.
    pub clip: Clip,
    /// The moment after it.
    pub handover: Handover,
}

/// After how many events something began, and when, in microseconds.
type Began = (u64, u64);

fn moment(run: &Run) -> Began {
    (run.world().events(), run.world().now_us())
}

// The learner's run.

/// Begins a step with the run as it is.
pub fn handover(tank: &Tank, step: &Step) -> Handover {
    tank.with(|run| Handover::of(run, step))
}

/// Whether the run on the stage is the one that a watch follows.
pub fn is_watched(tank: &Tank, watch: &Watch) -> bool {
    tank.with(|run| watch.is_of(run))
}

/// Lets a watch examine at most `steps` more steps. Returns whether it has caught up, and how many actions the run has.
pub fn follow(tank: &Tank, watch: &mut Watch, steps: u64) -> (bool, usize) {
    tank.with(|run| (watch.follow(run, steps), run.actions().len()))
}

/// How many gestures the learner has needed for a task, if the run counts as a solution.
pub fn score(tank: &Tank, task: &Task) -> Option<u32> {
    tank.with(|run| task.score(run))
}

/// The term in whose colour a thing is drawn.
pub fn term_of(tank: &Tank, thing: Thing) -> Option<Term> {
    tank.with(|run| match thing {
        Thing::Server(id) => Some(run.world().server(id)?.node.term()),
        Thing::Entry(id, index) => run.world().server(id)?.node.log().term_at(index),
        Thing::Link(..) | Thing::Rule(_) => None,
    })
}

/// Whether what was predicted is being shown. The result waits for it, or for the violation that stops it.
pub fn is_happening(tank: &Tank) -> bool {
    tank.playback().is_some() && !tank.look(Timeline::is_at_end) && tank.unheeded().is_empty()
}

// The lesson's own runs.

/// Begins the open step with the lesson's own run: its recording, and the moment at which that ends.
pub fn beginning(open: &Open) -> Result<(Recording, Handover), Flaw> {
    let run = run_at_beginning(open)?;
    Ok((run.recording(), Handover::of(&run, open.step())))
}

/// The run at the beginning of the step. A prediction that was answered has happened already.
fn run_at_beginning(open: &Open) -> Result<Run, Flaw> {
    let mut run = open.lesson.opening(open.progress.step)?;
    if open.answer().is_some() {
        open.step().happen(&mut run)?;
    }
    Ok(run)
}

/// Lets the event happen that the open step's question asks about.
pub fn outcome(tank: &Tank, open: &Open, question: &Question) -> Result<Outcome, Flaw> {
    // From the run as the learner has left it, if it still can happen there.
    let own = if open.is_quiz() { run_at_beginning(open) } else { Ok(tank.with(Run::clone)) };
    let (run, before) = own
        .and_then(|own| happen(own, open))
        .or_else(|_| happen(open.lesson.opening(open.progress.step)?, open))?;
    Ok(Outcome {
        right: question.right(&run),
        clip: Played::of(&run).since(before),
        handover: Handover::of(&run, open.step()),
    })
}

/// Lets the predicted event happen in a run. Returns the run, and the moment before the event.
fn happen(mut run: Run, open: &Open) -> Result<(Run, Began), Flaw> {
    let before = moment(&run);
    open.step().happen(&mut run)?;
    let question = open.step().question.as_ref();
    let decided = question.is_none_or(|question| question.right(&run).is_some());
    let nothing = || Flaw { line: open.step().line, what: say!("learn-undecided") };
    decided.then_some((run, before)).ok_or_else(nothing)
}

/// A solution of the open step, played from the step's beginning.
pub fn solution(open: &Open, solution: &Script) -> Result<Clip, Flaw> {
    let mut run = open.lesson.opening(open.progress.step)?;
    open.step().happen(&mut run)?;
    let before = moment(&run);
    solution.perform(&mut run)?;
    Ok(Played::of(&run).since(before))
}

/// The verdict on an order of events, and the run that the order leads to.
pub fn judge(sorting: &Sorting, order: &[usize]) -> (Verdict, Played) {
    let (verdict, run) = sorting.judge(order);
    (verdict, Played::of(&run))
}

/// The part of such a run that follows the lesson's opening.
pub fn replay(open: &Open, played: &Played) -> Result<Clip, Flaw> {
    let start = open.lesson.opening(0)?;
    Ok(played.clone().since(moment(&start)))
}
