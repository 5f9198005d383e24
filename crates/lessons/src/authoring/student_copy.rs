//! The students' copy of a lesson: its text without right answers, reasons, endings, solutions and comments.

use super::playable_steps::list_playable_steps;
use super::validate::validate_runs;
use crate::line_roles::LineRole;
use crate::parser::ParsedLesson;
use crate::{Lesson, LessonError, LessonStep, parse};
use wavetank_base::i18n::say;

/// The students' copy. It names the lesson's [`Lesson::students_version`], so that their work is graded against the lesson itself.
///
/// # Errors
/// What is wrong with the lesson, or why it can't be done without its solutions.
pub fn without_solutions(text: &str) -> Result<String, Vec<LessonError>> {
    let parsed = ParsedLesson::of(text).map_err(|error| vec![error])?;
    fail_if_any(parsed.errors.clone())?;
    if parsed.lesson.is_assignment {
        return Ok(text.into());
    }
    fail_if_any(validate_runs(&parsed.lesson))?;

    let (copy, errors) = create_copy(&parsed);
    fail_if_any(errors)?;
    parse(&copy)?;
    Ok(copy)
}

fn fail_if_any(errors: Vec<LessonError>) -> Result<(), Vec<LessonError>> {
    if errors.is_empty() { Ok(()) } else { Err(errors) }
}

/// Returns the students' copy, and why it would not work.
pub(crate) fn create_copy(parsed: &ParsedLesson) -> (String, Vec<LessonError>) {
    let ParsedLesson { lesson, lines, .. } = parsed;
    let mut roles: Vec<LineRole> = lines.iter().map(|(_, role)| role.clone()).collect();
    let mut errors = Vec::new();
    for step in &lesson.steps {
        let later = lesson.steps.iter().map(|other| other.line).filter(|line| *line > step.line);
        errors.extend(hide_explanation(step, later.min().unwrap_or(lines.len() + 1), &mut roles).err());
    }

    let mut copy = String::new();
    let title = lines.iter().position(|(line, _)| !line.trim().is_empty());
    for (at, ((line, _), role)) in lines.iter().zip(&roles).enumerate() {
        match role {
            LineRole::Reason | LineRole::Secret | LineRole::LinkDefinition => continue,
            LineRole::Redacted(redacted) => copy += redacted,
            // Without the hidden lines, this text would continue the sentence above them.
            LineRole::Text if roles[..at].last() == Some(&LineRole::Secret) => copy += &format!("\n{line}"),
            LineRole::Public | LineRole::Text | LineRole::ListItem => copy += line,
        }
        copy += "\n";
        if Some(at) == title {
            copy += &format!("assignment: {}\n", lesson.students_version);
        }
    }

    let kept = copy.to_lowercase();
    for (line, _) in lines.iter().filter(|(_, role)| *role == LineRole::LinkDefinition) {
        if line.split_inclusive(']').next().is_some_and(|label| kept.contains(&label.to_lowercase())) {
            copy += &format!("\n{line}\n");
        }
    }

    if let Ok(copied) = ParsedLesson::of(&copy) {
        let steps = list_playable_steps(lesson).into_iter();
        errors.extend(steps.filter_map(|at| check_step_without_solutions(lesson, &copied.lesson, at)));
    }
    (copy, errors)
}

/// Hides the rest of an explanation: the text between `because:` and the next goal. The step ends before the
/// line `end`.
///
/// # Errors
/// If a paragraph there may be the step's task or its only text, so that neither keeping nor hiding it is safe.
fn hide_explanation(step: &LessonStep, end: usize, roles: &mut [LineRole]) -> Result<(), LessonError> {
    let Some(question) = &step.question else { return Ok(()) };
    let is_text = |role: &LineRole| matches!(role, LineRole::Text | LineRole::ListItem);
    let Some(reason) = (question.line..end).find(|line| roles[line - 1] == LineRole::Reason) else {
        // Text below the answers may be a reason that lacks its keyword.
        let mut below =
            (question.line..end).skip_while(|line| !matches!(roles[line - 1], LineRole::Redacted(_)));
        let text = below.find(|line| is_text(&roles[line - 1]));
        return text
            .map_or(Ok(()), |line| Err(LessonError { line, what: say!("lesson-text-below-answers") }));
    };
    let goal = step.goals.iter().map(|goal| goal.line).find(|line| *line > reason);
    let has_text = (step.line..reason).chain(goal.unwrap_or(end)..end).any(|line| is_text(&roles[line - 1]));

    let mut is_apart = false;
    for line in reason + 1..goal.unwrap_or(end) {
        let role = &mut roles[line - 1];
        if !is_text(role) {
            is_apart = true;
        } else if !has_text || goal.is_some() && is_apart && *role == LineRole::Text {
            return Err(LessonError { line, what: say!("lesson-text-after-reason") });
        } else {
            *role = LineRole::Secret;
        }
    }
    Ok(())
}

/// Returns an error if the step would not work in the students' copy.
fn check_step_without_solutions(lesson: &Lesson, copy: &Lesson, at: usize) -> Option<LessonError> {
    if lesson.steps[at].scene.measure.is_some() {
        return None;
    }
    let step = &lesson.steps[at];
    let is_about_run = step.question.as_ref().is_some_and(|question| {
        question.then.is_some()
            || lesson.is_strict && !question.marked_conditions.is_empty()
            || question.choices.iter().any(|it| matches!(it.right, crate::ChoiceCorrectnessRule::If(_)))
    });
    let is_number = matches!(step.answer_kind(), crate::AnswerKind::Number(_));
    let opening = |lesson: &Lesson| lesson.opening(at).ok().map(|run| run.recording());
    if (is_about_run || is_number || !step.solutions.is_empty()) && Some(opening(lesson)?) != opening(copy) {
        return Some(LessonError { line: step.line, what: say!("lesson-needs-solution") });
    }

    let task = copy.task(at).ok().filter(|_| !step.goals.is_empty())?;
    let own = lesson.task(at).ok().filter(|_| lesson.steps[at].spoiled.is_empty())?;
    let barred = step.solutions.iter().find(|it| own.play(it).is_some() && task.play(it).is_none())?;
    Some(LessonError { line: barred.line, what: say!("lesson-needs-tools") })
}
