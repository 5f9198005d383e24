//! Finds what makes a valid lesson show Raft as unsafe. A lesson's start stays as it was written, so only its author
//! can mend that.

use super::{Lesson, LessonError, LessonStartBlock};
use crate::check::Property;
use crate::i18n::say;
use crate::sim::notation::VotedState;

/// Returns a lesson's warnings, each with its line.
#[must_use]
pub fn list_warnings(lesson: &Lesson) -> Vec<LessonError> {
    let mut warnings = Vec::new();
    // A violation stays in the run until a step has a new start.
    let mut is_reported = false;
    for (at, step) in lesson.steps.iter().enumerate() {
        warnings.extend(step.opening.as_ref().and_then(find_missing_votes));
        is_reported &= step.opening.is_none();
        if !is_reported && let Some(warning) = find_violation(lesson, at) {
            warnings.push(warning);
            is_reported = true;
        }
    }
    warnings
}

fn find_missing_votes(block: &LessonStartBlock) -> Option<LessonError> {
    let written = VotedState::parse(block.start.shorthand()?).ok()?;
    let settled = Some(written.with_assumed_votes()).filter(|it| *it != written)?;
    Some(LessonError { line: block.line, what: say!("lesson-missing-votes", state = settled.to_string()) })
}

/// Plays a step's prediction and solutions. What can't be played is among the lesson's errors.
fn find_violation(lesson: &Lesson, at: usize) -> Option<LessonError> {
    let step = &lesson.steps[at];
    let mut opened = lesson.opening(at).ok()?;
    step.play_predicted_event(&mut opened).ok()?;
    let solved = step.solutions.iter().filter_map(|solution| {
        let mut run = opened.clone();
        solution.perform(&mut run).ok().map(|_| (solution.line, run))
    });

    std::iter::once((step.line, opened.clone())).chain(solved).find_map(|(line, run)| {
        let violation = run.violations().iter().find(|it| it.property != Property::Liveness)?;
        let blame = run.recording().blame_start(violation)?;
        Some(LessonError {
            line,
            what: say!("lesson-violated-anyway", property = violation.property.name(), blame),
        })
    })
}
