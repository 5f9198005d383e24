//! Where an experiment step's slider stands, and which numbers the step is about. Both may come from the step before.

use super::open_lesson_state::OpenLessonState;
use wavetank_base::i18n::LocalizedText;
use wavetank_experiments::{Experiment, ExperimentResults, ResultFocus};

/// Returns the step before the open one, if the open one shows the same experiment and has no goals.
fn find_continued_step(open: &OpenLessonState) -> Option<usize> {
    let before = open.progress.step.checked_sub(1).filter(|_| open.step().goals.is_empty())?;
    let earlier = open.lesson.steps[before].scene.measure.as_ref()?;
    open.step().scene.measure.as_ref()?.has_same_block(earlier).then_some(before)
}

/// Returns the continued step if the open one asks nothing, and so only comments on its results.
pub fn find_reviewed_step(open: &OpenLessonState) -> Option<usize> {
    find_continued_step(open).filter(|_| open.step().question.is_none())
}

/// Returns the position with which the learner has reached a step's goals.
fn find_solved_position(open: &OpenLessonState, step: usize) -> Option<String> {
    let work = open.progress.works.iter().rfind(|work| work.step == step)?;
    open.lesson.steps[step].scene.measure.is_some().then(|| work.solution.slider_position().to_string())
}

/// Returns the position set by the learner, or by the shown solution, or the one that solved the step before.
pub fn find_slider_position(open: &OpenLessonState) -> Option<String> {
    let measure = open.step().scene.measure.as_ref()?;
    let solution = measure.solution().filter(|_| open.step_state.shows_solution).map(String::from);
    let inherited = || find_solved_position(open, find_continued_step(open)?);
    open.step_state.slider_at.clone().or(solution).or_else(inherited)
}

/// Describes the setting that has reached the open step's goals. Their ticks stay when the slider leaves it.
pub fn describe_solved_setting(open: &OpenLessonState) -> Option<LocalizedText> {
    let at = find_solved_position(open, open.progress.step)?;
    let experiment = open.step().scene.measure.as_ref()?.experiment().ok()?;
    ExperimentResults::new(experiment.with_slider_at(&at).ok()?).describe_slider()
}

/// Returns the numbers to state, and the target. A step that asks nothing keeps those of the step before.
pub fn find_focus(open: &OpenLessonState, experiment: &Experiment) -> Option<ResultFocus> {
    let step = find_reviewed_step(open).unwrap_or(open.progress.step);
    Some(open.lesson.steps[step].scene.measure.as_ref()?.focus(experiment))
}
