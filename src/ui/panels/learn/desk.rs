//! Plays the open lesson. It outlives the panels, and goes on while others are in sight.

use super::open::Open;
use super::progress::{self, Answer, Work};
use super::source::{self, Clip, Handover, Outcome, Played};
use super::{distance, load};
use crate::i18n::{Said, say};
use crate::learn::lesson::{Evidence, Flaw, all_of};
use crate::raft::Rules;
use crate::ui::acts::{Offer, offer};
use crate::ui::browser::language::Language;
use crate::ui::tank::{Earlier, Tank, Tone};
use std::cell::RefCell;
use std::sync::Arc;
use wasm_bindgen_futures::spawn_local;

/// The most steps of the run that are examined in one frame.
const STEPS_MAX: u64 = 4000;
/// The longest time that showing a predicted event takes, in real seconds.
const SHOWN_S: f64 = 8.0;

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
        Some((result, (open.progress != before).then(|| (before, open.progress.clone()))))
    })?;
    if let Some((before, after)) = progress {
        progress::keep(&before, &after);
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
            let Some(open) = self::open() else { return };
            // The gestures of a challenge count from its beginning, also across a reload.
            let counted = open.is_challenge() && !open.progress.looked;
            let begun = counted.then(|| source::beginning(&open).ok()).flatten();
            settle(tank, begun.map_or_else(|| source::handover(tank, open.step()), |(_, handover)| handover));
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
        let found = load::find(&name).await;
        if ASKED.with_borrow(|asked| *asked != name) {
            return;
        }
        match found {
            Ok(found) => {
                if open().is_none() {
                    BEFORE.set(Some(tank.here()));
                }
                let goes_on = !load::is_endless(&name);
                let progress = if goes_on { progress::of(&name) } else { progress::new(&name) };
                OPEN.set(Some(Open::new(found, progress)));
                progress::change(|record| record.open = Some(name).filter(|_| goes_on));
                then(&tank);
                if let Some(trouble) = progress::trouble() {
                    tank.notify(Tone::Trouble, trouble);
                }
            }
            Err(sentence) => tank.notify(Tone::Trouble, sentence),
        }
    });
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
    change(tank, |open| open.enter(next));
    let is_fair = || {
        let task = self::open().and_then(|open| open.task());
        task.is_some_and(|task| step.goals.is_empty() || task.foul(&tank.recording()).is_none())
    };
    let own = open.is_done()
        && !open.shown
        && is_fair()
        && open.watch.is_some_and(|watch| source::is_watched(tank, &watch));
    // An experiment ends with the run in which the property was violated, whoever did that.
    if (own || open.experiment.is_some()) && step.opening.is_none() {
        tank.end_playback();
        settle(tank, source::handover(tank, step));
    } else {
        again(tank);
    }
}

/// Goes to a step, with the run that belongs to it.
pub fn go(tank: &Tank, step: usize) {
    change(tank, |open| open.enter(step));
    again(tank);
}

/// Begins the step again. In a challenge this is a new attempt, which has to reach every goal again.
pub fn again(tank: &Tank) {
    let Some(open) = open() else { return };
    if open.is_challenge() {
        let own = open.progress.step;
        change(tank, |open| open.progress.reached.retain(|(step, _)| *step != own));
    }
    match source::beginning(&open) {
        Ok((recording, handover)) => {
            if let Err(error) = tank.load(&recording) {
                tank.notify(Tone::Trouble, error.to_string());
            }
            settle(tank, handover);
        }
        Err(flaw) => broken(tank, &flaw),
    }
}

/// From here on it is the learner who acts.
fn settle(tank: &Tank, Handover { watch, actions, events }: Handover) {
    change(tank, |open| {
        offer(open.step().tools.clone().map(|acts| Offer { acts, task: open.task() }));
        open.watch = Some(watch);
        (open.shown, open.wrong, open.before) = (false, None, actions);
        (open.acts, open.gestures, open.seen) = (0, 0, 0);
        (open.from, open.foul) = (events, false);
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
    let Outcome { right, clip, handover } = match source::outcome(tank, &open, question) {
        Ok(outcome) => outcome,
        Err(flaw) => return broken(tank, &flaw),
    };
    let Some(right) = right else {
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
        show(tank, clip, &say!("learn-happens"));
    }
    change(tank, |open| open.progress.answers.push((open.progress.step, Answer { chosen, right })));
    settle(tank, handover);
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
pub fn watch(tank: &Tank, played: &Played) {
    let Some(open) = open() else { return };
    match source::replay(&open, played) {
        Ok(clip) => show(tank, clip, &say!("learn-happens")),
        Err(flaw) => broken(tank, &flaw),
    }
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
    match source::solution(&open, solution) {
        Ok(clip) => {
            show(tank, clip, &say!("learn-solution"));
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

/// Plays a clip on the stage.
fn show(tank: &Tank, Clip { recording, from, lasts_us }: Clip, title: &Said) {
    match tank.present_from(recording, title.to_string(), from) {
        Ok(()) => {
            tank.set_playback_speed_min(lasts_us as f64 / 1e6 / SHOWN_S);
            tank.play();
        }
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
    let (caught_up, acts) = source::follow(tank, &mut watch, STEPS_MAX);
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
                && let Some(task) = open.task()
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
                let score = open.task().and_then(|task| source::score(tank, &task));
                open.progress.best = open.progress.best.into_iter().chain(score).min();
            }
        });
    } else if !caught_up {
        // The rest in the next frame.
        tank.touch_calmly();
    }
}
