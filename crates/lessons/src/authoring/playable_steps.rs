//! Decides what the checker can play of a lesson with syntax errors.

use crate::Lesson;
use crate::line_roles::StepPart;

/// Returns the steps whose runs depend on no line with a syntax error.
pub(crate) fn list_playable_steps(lesson: &Lesson) -> Vec<usize> {
    let steps = lesson.steps.iter();
    // Steps before the first `start` block show that block's state.
    let first = steps.clone().find(|step| step.opening.is_some());
    let mut is_playable = first.is_none_or(|step| step.is_intact(StepPart::Run));

    let mut playable = Vec::new();
    for (at, step) in steps.enumerate() {
        is_playable = (is_playable || step.opening.is_some()) && step.is_intact(StepPart::Run);
        if is_playable {
            playable.push(at);
        }
        is_playable &= step.is_intact(StepPart::Solution);
    }
    playable
}
