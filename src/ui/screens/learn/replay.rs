//! Plays a lesson's own runs in the cluster view: predicted events, `play` blocks and solutions.

use super::open::{Open, Prediction};
use super::source::{self, Clip, Outcome};
use super::{store, tracking};
use crate::i18n::{Said, say};
use crate::learn::lesson::{Evidence, Flaw, Sorting};
use crate::learn::record::Answer;
use crate::raft::Rules;
use crate::timeline::RecordingError;
use crate::ui::pieces::notices::report;
use crate::ui::state::page::Page;
use crate::ui::state::tank::{Tank, Tone};

/// The longest time that showing a predicted event takes, in real seconds.
const SHOWN_S: f64 = 8.0;

/// Whether the current playback is a predicted event or a `play` block.
#[must_use]
pub fn shows_prediction(tank: &Tank) -> bool {
    tank.playback().is_some_and(|playback| *playback.title == *say!("learn-happens").to_string())
}

/// Records the learner's answer, if any, and plays the predicted event.
pub fn answer(page: &Page, chosen: Option<usize>) {
    let tank = &page.tank();
    let Some(open) = store::lesson(page) else { return };
    let Some(question) = open.asks() else { return };
    let Outcome { right, clip, handover } = match source::outcome(tank, &open) {
        Ok(outcome) => outcome,
        Err(flaw) => return report_flaw(tank, &flaw),
    };
    let Some(right) = right else {
        return tank.notify(Tone::Trouble, say!("learn-undecided"));
    };

    if let Some(chosen) = chosen.filter(|_| open.is_quiz()) {
        store::count_answer(page, chosen == right);
    }
    if question.then.is_some() {
        play_clip(tank, clip);
    }

    store::update_lesson(page, |open| {
        let step = open.progress.step;
        let is_first = open.progress.answers.iter().all(|(at, _)| *at != step);
        open.progress
            .answers
            .extend(chosen.filter(|_| is_first).map(|chosen| (step, Answer { chosen, right })));
        open.visit.answer = Some(Prediction { chosen, right });
    });
    tracking::begin(page, handover);
}

/// Shows the right answer without recording one.
pub fn reveal(page: &Page) {
    answer(page, None);
}

/// Shows the run that confirms or refutes the answer.
pub fn prove(page: &Page) {
    let tank = &page.tank();
    if let Some(Evidence { title, run, from }) = store::lesson(page).and_then(|open| open.evidence().cloned())
    {
        play(tank, tank.present_from(run, title.to_string(), from));
    }
}

/// Says that a command of the lesson has failed.
pub fn report_flaw(tank: &Tank, flaw: &Flaw) {
    tank.notify(Tone::Trouble, say!("learn-unreadable", why = flaw.to_string()));
}

/// Plays the run for the learner's order of events.
pub fn watch(page: &Page, sorting: &Sorting, order: &[usize]) {
    show(&page.tank(), source::replay(sorting, order), &say!("learn-happens"));
}

/// Plays a predicted event or a `play` block.
pub fn play_clip(tank: &Tank, clip: Clip) {
    show(tank, Ok(clip), &say!("learn-happens"));
}

/// Plays the block `play` of the open step.
pub fn play_step(tank: &Tank, open: &Open) {
    if let Some(script) = open.step().solutions.first() {
        show(tank, source::solution(open, script), &say!("learn-happens"));
    }
}

/// Shows the first solution, from the beginning of the step.
pub fn demonstrate(page: &Page) {
    let tank = &page.tank();
    let Some(open) = store::lesson(page) else { return };
    let title = say!("learn-solution");
    match (&open.experiment, open.step().solutions.first()) {
        (Some(experiment), _) => play(tank, tank.present_from(experiment.recording.clone(), title.into(), 0)),
        // The plot moves its slider itself.
        (None, Some(_)) if open.shown().measure.is_some() => tank.end_playback(),
        (None, Some(solution)) => show(tank, source::solution(&open, solution), &title),
        (None, None) => return,
    }

    store::update_lesson(page, |open| {
        (open.visit.shown, open.visit.slider_at, open.visit.watched) = (true, None, None);
        open.progress.looked |= open.is_challenge();
        tracking::offer_tools(tank, open);
    });
}

fn show(tank: &Tank, clip: Result<Clip, Flaw>, title: &Said) {
    match clip {
        Ok(Clip { recording, from, lasts_us }) => {
            play(tank, tank.present_from(recording, title.to_string(), from));
            tank.set_playback_speed_min(lasts_us as f64 / 1e6 / SHOWN_S);
        }
        Err(flaw) => report_flaw(tank, &flaw),
    }
}

fn play(tank: &Tank, presented: Result<(), RecordingError>) {
    match presented {
        Ok(()) => {
            // `play` dismisses the violations so far, so finish seeking first to include those of the setup.
            tank.find_now();
            tank.play();
        }
        Err(error) => tank.notify(Tone::Trouble, error.to_string()),
    }
}

/// Replays the learner's run with the missing rules on, up to the first step that they refuse.
pub fn repair(page: &Page) {
    let tank = &page.tank();
    let Some(open) = store::lesson(page) else { return };
    let Some(experiment) = &open.experiment else { return };
    report(tank, tank.repair_and_replay(Rules::without(&experiment.rules)));
}
