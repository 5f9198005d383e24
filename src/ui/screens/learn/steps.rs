//! Opens a loaded lesson and moves through its steps.

use super::open::{Found, Open, Prediction};
use super::source::{self, Handover};
use super::store::{self, lesson, update_lesson};
use super::{replay, tracking};
use crate::learn::lesson::Task;
use crate::learn::record::Progress;
use crate::timeline::{Recording, Target};
use crate::ui::pieces::notices::report;
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::{LessonLink, Screen};
use crate::ui::work::desk;
use std::rc::Rc;

/// Opens the lesson that `page` was loading, unless the user has moved on since that handle was made. Without a step, it opens
/// where it was left.
pub fn open_loaded(page: &Page, found: Option<Found>) {
    let Some(link) = page.loading.clone().filter(|_| page.latest().navigations == page.navigations) else {
        return;
    };
    let Some(found) = found else { return page.cancel_loading() };

    let store = store::get(page);
    let name = found.versioned.clone().unwrap_or_else(|| link.name.clone());
    let progress =
        store.read().progress(&name).unwrap_or_else(|| Progress { lesson: name, ..Progress::default() });
    let open = Open::new(found, progress, link.clone());
    let step = link.step.checked_sub(1).unwrap_or(if open.is_last() { 0 } else { open.progress.step });
    // Reload, Back and another language return to the step that the address names.
    let is_return = page.addressed_screen() == Screen::Lesson(link);

    store.update(|store| store.lesson = Some(open));
    enter(page, step);
    if !is_return || resume_attempt(page).is_none() {
        restart(page);
    }
    store.read().warning().into_iter().for_each(|warning| page.warn(warning));
}

/// Continues the tab's attempt at the goals of the open step, if it has one.
fn resume_attempt(page: &Page) -> Option<()> {
    let mut open = lesson(page)?;
    let attempt = tracking::load_attempt(page, &open)?;
    // The goals come after the prediction.
    let stored = open.progress.answers.iter().find(|(at, _)| *at == open.progress.step);
    let answer = stored.map(|(_, answer)| Prediction { chosen: Some(answer.chosen), right: answer.right });
    open.visit.answer = answer;

    let (beginning, handover) = source::beginning(&open).ok()?;
    (open.asks().is_none() && continues(&attempt, &beginning)).then(|| page.tank().load(&attempt).ok())??;
    update_lesson(page, |open| open.visit.answer = answer);
    hand_over(page, handover);
    Some(())
}

fn continues(run: &Recording, earlier: &Recording) -> bool {
    (&run.setup, &run.start) == (&earlier.setup, &earlier.start)
        && run.actions.starts_with(&earlier.actions)
        && run.end >= earlier.end
}

/// Goes to the next step. Keeps the learner's run if it solved this step, and otherwise loads the lesson's
/// own.
pub fn next(page: &Page) {
    let Some(before) = lesson(page) else { return };
    let tank = &page.tank();
    // While the predicted event plays, *Next* only skips to its end, so that the explanation is always shown.
    let has_run = before.shown().measure.is_none();
    if has_run
        && before.visit.answer.is_some()
        && source::is_happening(tank)
        && replay::shows_prediction(tank)
    {
        return tank.seek(Target::End);
    }
    if before.is_quiz() {
        return page.open_lesson(before.name(), 0);
    }

    let is_own = has_run && before.asks().is_none() && before.is_solved() && !before.visit.shown;
    let is_own = is_own && !source::is_happening(tank) && tracking::is_watched(tank, &before);
    enter(page, before.progress.step + 1);
    let Some(open) = lesson(page) else { return };

    let is_fair = |task: Rc<Task>| open.step().goals.is_empty() || task.foul(&tank.recording()).is_none();
    // If the learner took exactly the lesson's actions, use the lesson's run, whose timing the text assumes.
    let goes_on = is_own && !source::is_as_shown(tank, &open) && open.task().is_some_and(is_fair);
    // A laboratory lesson ends with the violating run, whether it is the learner's or the solution.
    let keeps_run = (goes_on || open.experiment.is_some()) && open.step().opening.is_none();
    let clip = (keeps_run && open.shown().plays).then(|| source::play_on(tank, &open)).flatten();
    if keeps_run && (clip.is_some() || !open.shown().plays) {
        tank.end_playback();
        tank.pause();
        hand_over(page, source::handover(tank, &open));
        clip.into_iter().for_each(|clip| replay::play_clip(tank, clip));
    } else {
        restart(page);
    }

    if open.lesson.par.is_some() && is_own {
        update_lesson(page, |open| open.visit.status.gestures = before.visit.status.gestures);
    }
}

pub fn back(page: &Page) {
    lesson(page).iter().for_each(|open| go_to(page, open.progress.step.saturating_sub(1)));
}

/// Goes one step forward or back for a presenter. Going forward first reveals a pending answer. Returns
/// whether anything happened.
pub fn turn(page: &Page, forward: bool) -> bool {
    let Some(open) = lesson(page) else { return false };
    match forward {
        true if open.asks().is_some() => replay::reveal(page),
        true if !open.is_last() || open.is_quiz() => next(page),
        false if open.progress.step > 0 => back(page),
        _ => return false,
    }
    true
}

/// Goes to a step, counted from 0, with the run that belongs to it.
pub fn go_to(page: &Page, step: usize) {
    enter(page, step);
    restart(page);
}

fn enter(page: &Page, step: usize) {
    update_lesson(page, |open| open.enter(step));
    let Some(open) = store::get(page).read().lesson.clone() else { return };
    let screen = Screen::Lesson(LessonLink { step: open.progress.step + 1, ..open.link.clone() });
    // An address that names no step of this lesson is corrected, or Back would lead to it again and again.
    if let Screen::Lesson(link) = page.addressed_screen()
        && link.is_same_lesson(&open.link)
        && !(1..=open.lesson.steps.len()).contains(&link.step)
    {
        page.set_address(&screen, false);
    }

    page.show(screen);
    page.tank().use_automatic_speed();
    desk::cancel(&page.tank());
}

/// Begins the step again. In a challenge this is a new attempt, which has to reach every goal again.
pub fn restart(page: &Page) {
    let Some(open) = lesson(page) else { return };
    if open.is_challenge() {
        let own = open.progress.step;
        update_lesson(page, |open| open.progress.reached.retain(|(step, _)| *step != own));
    }
    match source::beginning(&open) {
        Ok((recording, handover)) => {
            report(&page.tank(), page.tank().load(&recording));
            hand_over(page, handover);
            if open.shown().plays {
                replay::play_step(&page.tank(), &open);
            }
        }
        Err(flaw) => replay::report_flaw(&page.tank(), &flaw),
    }
}

/// Starts the learner's turn. The setup's events and violations are not reported.
fn hand_over(page: &Page, handover: Handover) {
    page.tank().heed();
    update_lesson(page, |open| open.visit.since = handover.attempt.first_event());
    tracking::begin(page, handover);
}
