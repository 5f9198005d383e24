//! Reads what the lesson screen needs from the learner's run, and from runs that it simulates in the
//! background.

use super::open::Open;
use crate::i18n::{Said, say};
use crate::learn::lesson::{
    Attempt, Control, Flaw, Lesson, Presentation, Script, Sorting, Step, Stuck, Task, Thing,
};
use crate::raft::{Index, Term};
use crate::sim::{Action, Server, World};
use crate::timeline::{Recording, Run, Stamped, Timeline};
use crate::ui::acts::{Do, Kind, On, Scene};
use crate::ui::picture::role_key;
use crate::ui::state::tank::Tank;

/// The moment from which the learner acts.
pub struct Handover {
    /// Tracks the step's goals and `wrong:` conditions from here on.
    pub attempt: Attempt,
    /// The number of actions before the learner's turn.
    pub actions: usize,
}

impl Handover {
    fn of(run: &Run, open: &Open) -> Handover {
        Handover { attempt: Attempt::new(run, open.step(), open.shown()), actions: run.actions().len() }
    }
}

/// Something that a tool can act on.
#[derive(Clone, PartialEq)]
pub struct Target {
    pub on: On,
    /// The id for `data-target`, and the button's label.
    pub name: String,
    pub label: String,
}

/// The data for printing a step.
#[derive(Default)]
pub struct Printed {
    /// Each server's description, and the terms of its entries.
    pub servers: Vec<(String, Vec<String>)>,
    /// The right answer.
    pub right: Option<usize>,
}

/// The last part of a run, to be played in the cluster view.
pub struct Clip {
    /// The whole run.
    pub recording: Recording,
    /// After how many events the part begins.
    pub from: u64,
    /// How long the part lasts.
    pub lasts_us: u64,
}

impl Clip {
    fn since(run: &Run, (from, began_us): Began) -> Clip {
        Clip { recording: run.recording(), from, lasts_us: run.world().now_us() - began_us }
    }
}

/// The result of playing a question's predicted event.
pub struct Outcome {
    /// The right answer, if the run decides it.
    pub right: Option<usize>,
    /// The playback of the event.
    pub clip: Clip,
    /// The start of the learner's turn after the event.
    pub handover: Handover,
}

/// The number of events before a clip, and its start time in microseconds.
type Began = (u64, u64);

fn moment(run: &Run) -> Began {
    (run.world().events(), run.world().now_us())
}

// The learner's run.

/// Begins a step with the run as it is.
pub fn handover(tank: &Tank, open: &Open) -> Handover {
    tank.with(|run| Handover::of(run, open))
}

/// Whether the displayed run is the one that the attempt tracks.
pub fn is_watched(tank: &Tank, attempt: &Attempt) -> bool {
    tank.with(|run| attempt.watch().is_of(run))
}

/// Lets an attempt examine at most `steps` more steps. Returns whether it has caught up, and how many actions the run has.
pub fn follow(tank: &Tank, attempt: &mut Attempt, steps: u64) -> (bool, usize) {
    tank.with(|run| (attempt.follow(run, steps), run.actions().len()))
}

pub fn stuck(tank: &Tank, attempt: &Attempt, open: &Open) -> Option<Stuck> {
    tank.with(|run| attempt.stuck(run, open.shown()))
}

pub fn events(tank: &Tank) -> u64 {
    tank.with(|run| run.world().events())
}

/// Whether the learner has come to the open step by the lesson's own actions, at whatever times.
pub fn is_as_shown(tank: &Tank, open: &Open) -> bool {
    let actions =
        |run: &Run| run.actions().iter().map(|done: &Stamped| done.action.clone()).collect::<Vec<_>>();
    let shown = open.lesson.opening(open.progress.step).ok().filter(|_| open.presentation.is_format_2);
    shown.is_some_and(|shown| tank.with(actions) == actions(&shown))
}

/// What a button or a slider would do now.
pub fn actions(tank: &Tank, control: &Control, value: u32) -> Result<Vec<Action>, Said> {
    tank.with(|run| control.actions(run, value))
}

/// Returns the servers or links that a page command applies to now. Messages are chosen in the picture
/// instead.
pub fn targets(scene: &Scene, act: &Do) -> Vec<Target> {
    let mut all = scene.tank.with(|run| candidates(run.world(), act));
    all.retain(|target| act.look(scene, target.on).is_some_and(|look| look.why_not.is_none()));
    all
}

fn candidates(world: &World, act: &Do) -> Vec<Target> {
    let server = |server: &Server| {
        let id = server.node.id();
        let beats = act.name == "fire" && server.node.is_leader();
        let label = if beats { say!("learn-heartbeat", server = id).into() } else { id.to_string() };
        Target { on: On::Server(id), name: id.to_string(), label }
    };
    let way = |(from, to)| Target {
        on: On::Way(from, to),
        name: format!("{from}>{to}"),
        label: format!("{from} → {to}"),
    };
    match act.on {
        Kind::All | Kind::Message => Vec::new(),
        Kind::Server => world.servers().iter().map(server).collect(),
        Kind::Way => {
            let pairs = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
            pairs.filter(|(from, to)| from != to).map(way).collect()
        }
    }
}

/// Returns the learner's number of moves, if the run counts as a solution.
pub fn score(tank: &Tank, task: &Task) -> Option<u32> {
    tank.with(|run| task.score(run))
}

/// The term of an entry.
pub fn term_of(tank: &Tank, thing: Thing) -> Option<Term> {
    tank.with(|run| match thing {
        Thing::Entry(id, index) => run.world().server(id)?.node.log().term_at(index),
        Thing::Server(_) | Thing::Link(..) | Thing::Rule(_) => None,
    })
}

/// Whether a clip is still playing. It ends at its last event, or at a violation.
pub fn is_happening(tank: &Tank) -> bool {
    let is_unfinished = !tank.look(Timeline::is_at_end) && tank.unheeded().is_empty();
    tank.playback().is_some() && (is_unfinished || tank.is_animating())
}

// The lesson's own runs.

/// Begins the open step with the lesson's own run: its recording, and the moment at which that ends.
pub fn beginning(open: &Open) -> Result<(Recording, Handover), Flaw> {
    let run = run_at_beginning(open)?;
    Ok((run.recording(), Handover::of(&run, open)))
}

/// The run at the beginning of the step. A prediction that was answered has happened already.
fn run_at_beginning(open: &Open) -> Result<Run, Flaw> {
    let mut run = open.lesson.opening(open.progress.step)?;
    if open.visit.answer.is_some() {
        open.step().happen(&mut run)?;
    }
    Ok(run)
}

/// Simulates the event that the open step's question asks about.
pub fn outcome(tank: &Tank, open: &Open) -> Result<Outcome, Flaw> {
    // Start from the learner's run. If the event is impossible there, start from the lesson's own.
    let own = if open.is_quiz() { run_at_beginning(open) } else { Ok(tank.with(Run::clone)) };
    let (run, before) = own
        .and_then(|own| happen(own, open))
        .or_else(|_| happen(open.lesson.opening(open.progress.step)?, open))?;
    Ok(Outcome {
        right: right(open, &run),
        clip: Clip::since(&run, before),
        handover: Handover::of(&run, open),
    })
}

fn right(open: &Open, run: &Run) -> Option<usize> {
    open.presentation.right(&open.lesson, open.progress.step, run)
}

/// Lets the predicted event happen in a run. Returns the run, and the moment before the event.
fn happen(mut run: Run, open: &Open) -> Result<(Run, Began), Flaw> {
    let before = moment(&run);
    open.step().happen(&mut run)?;
    let question = open.step().question.as_ref();
    let decided = question.is_none() || right(open, &run).is_some();
    let nothing = || Flaw { line: open.step().line, what: say!("learn-undecided") };
    decided.then_some((run, before)).ok_or_else(nothing)
}

/// A solution of the open step, played from the step's beginning.
pub fn solution(open: &Open, solution: &Script) -> Result<Clip, Flaw> {
    let mut run = open.lesson.opening(open.progress.step)?;
    open.step().happen(&mut run)?;
    let before = moment(&run);
    solution.perform(&mut run)?;
    Ok(Clip::since(&run, before))
}

/// The block `play` of the open step, played on from the learner's own run, if that is possible.
pub fn play_on(tank: &Tank, open: &Open) -> Option<Clip> {
    let mut run = tank.with(Run::clone);
    let before = moment(&run);
    open.step().solutions.first()?.perform(&mut run).ok()?;
    Some(Clip::since(&run, before))
}

/// How long the longest log gets if the open step goes as the lesson shows it.
pub fn predict_last_index(open: &Open) -> Option<u64> {
    let mut run = open.lesson.opening(open.progress.step).ok()?;
    let measure =
        |run: &Run| run.world().servers().iter().map(|server| server.node.log().last_index().0).max();
    let at_first = measure(&run);
    open.step().happen(&mut run).ok()?;
    open.step().solutions.first().map(|solution| solution.perform(&mut run)).transpose().ok()?;
    at_first.max(measure(&run))
}

/// Returns each step's initial state for printing, or the final state of a step without goals. One run
/// continues through the steps, as far as they can be played.
pub fn printed(lesson: &Lesson, presentation: &Presentation) -> Vec<Printed> {
    let mut run = None;
    let step = |(at, step): (usize, &Step)| {
        if at == 0 || step.opening.is_some() {
            run = lesson.opening(at).ok();
        }
        run.as_mut()
            .map(|run| print_and_play(step, run, &|run| presentation.right(lesson, at, run)))
            .unwrap_or_default()
    };
    lesson.steps.iter().enumerate().map(step).collect()
}

fn print_and_play(step: &Step, run: &mut Run, right: &dyn Fn(&Run) -> Option<usize>) -> Printed {
    // The checker reports a solution that fails.
    let solve = |run: &mut Run| _ = step.solutions.first().map(|solution| solution.perform(run));
    if step.goals.is_empty() {
        solve(run);
    }

    let server = |server: &Server| {
        let (brief, log) = (server.brief(), server.node.log());
        let role = say!("stage-role", role = if server.up { role_key(brief.role) } else { "crashed" });
        let terms =
            (1..=log.last_index().0).map(|index| log.term_at(Index(index)).map(|term| term.to_string()));
        let words = format!("{} · {role} · {}", server.node.id(), say!("stage-term", term = brief.term));
        (words, terms.map(Option::unwrap_or_default).collect())
    };
    let servers = run.world().servers().iter().map(server).collect();

    let right = step.happen(run).ok().and_then(|()| right(run));
    if !step.goals.is_empty() {
        solve(run);
    }
    Printed { servers, right }
}

/// The run that an order of events leads to, from the lesson's opening on.
pub fn replay(sorting: &Sorting, order: &[usize]) -> Result<Clip, Flaw> {
    Ok(Clip::since(&sorting.judge(order).1, moment(&sorting.lesson.opening(0)?)))
}
