//! The students' copy of a lesson: its text without right answers, reasons, solutions and comments.

use super::markdown_line_parser::{
    DIRECTIVES, checkbox_item, fence_name, is_horizontal_rule, list_item_text, normalised, numbered_item,
    split_keyword,
};
use super::parser::experiments::split_condition;
use super::parser::{continues_paragraph, is_directive};
use super::validate::validate_runs;
use super::{Lesson, LessonError, LessonPresentation, LessonStep, StepPresentation, parse_presented};
use crate::i18n::say;

/// The students' copy. It names the lesson's [`LessonPresentation::students_version`], so that their work is graded against the lesson itself.
///
/// # Errors
/// What is wrong with the lesson, or why it can't be done without its solutions.
pub fn without_solutions(text: &str) -> Result<String, Vec<LessonError>> {
    let (lesson, presentation) = parse_presented(text)?;
    if presentation.is_assignment {
        return Ok(text.into());
    }
    fail_if_any(validate_runs(&lesson, &presentation))?;

    let text = normalised(text);
    let mut lines: Vec<Option<String>> = text.lines().map(|line| Some(line.into())).collect();
    for (step, shown) in lesson.steps.iter().zip(&presentation.steps) {
        let later = lesson.steps.iter().map(|other| other.line).filter(|line| *line > step.line);
        let end = later.min().unwrap_or(lines.len() + 1);
        remove_explanation(step, shown, end, &mut lines).map_err(|error| vec![error])?;
        remove_answers(step, end, &mut lines);
        let scripts = step.question.iter().flat_map(|it| &it.then).chain(&step.solutions).map(|it| it.line);
        let own_block = shown.measure.as_ref().map(|it| it.block.0).filter(|line| *line >= step.line);
        let clusters = step.opening.iter().chain(shown.majorities.as_ref().map(|it| &it.cluster));
        for first in scripts.chain(clusters.map(|it| it.line)).chain(own_block) {
            let is_comment = |line: &&mut Option<String>| {
                line.as_deref().is_some_and(|it| it.trim_start().starts_with('#'))
            };
            leading_fenced_block(&mut lines[first - 1..])
                .iter_mut()
                .filter(is_comment)
                .for_each(|line| *line = None);
        }
        let solutions = step.solutions.iter().filter(|_| !shown.plays);
        solutions
            .chain(&step.wrong_ways)
            .for_each(|script| leading_fenced_block(&mut lines[script.line - 1..]).fill(None));
    }

    if let Some(title) = lines.iter_mut().flatten().find(|line| !line.trim().is_empty()) {
        *title += &format!("\nassignment: {}", presentation.students_version);
    }
    let copy: String = lines.into_iter().flatten().map(|line| line + "\n").collect();

    let (copied, _) = parse_presented(&copy)?;
    fail_if_any(
        (0..lesson.steps.len())
            .filter_map(|at| check_step_without_solutions(&lesson, &presentation, &copied, at))
            .collect(),
    )?;
    Ok(copy)
}

fn fail_if_any(errors: Vec<LessonError>) -> Result<(), Vec<LessonError>> {
    if errors.is_empty() { Ok(()) } else { Err(errors) }
}

/// Returns the fenced block that starts at the first line.
fn leading_fenced_block(lines: &mut [Option<String>]) -> &mut [Option<String>] {
    let closes = |line: &Option<String>| line.as_deref().and_then(fence_name) == Some("");
    let end = lines.iter().skip(1).position(closes).map_or(lines.len(), |at| at + 2);
    &mut lines[..end]
}

/// Removes the rest of an explanation: the lists, paragraphs, pictures and code between `because:` and the
/// step's next goal.
///
/// # Errors
/// If a paragraph there may be the step's task or its only text, so that neither keeping nor removing it is safe.
fn remove_explanation(
    step: &LessonStep,
    shown: &StepPresentation,
    end: usize,
    lines: &mut [Option<String>],
) -> Result<(), LessonError> {
    let Some(question) = &step.question else { return Ok(()) };
    let is_reason = |number: &usize| {
        matches!(
            lines[number - 1].as_deref().and_then(|line| split_keyword(line, &DIRECTIVES)),
            Some(("because", _))
        )
    };
    let Some(reason) = (question.line..end).find(is_reason) else { return Ok(()) };

    let goal = step.goals.iter().map(|goal| goal.line).find(|line| *line > reason);
    let scripts =
        question.then.iter().chain(&step.solutions).chain(&step.wrong_ways).map(|script| script.line);
    let clusters = step.opening.iter().chain(shown.majorities.as_ref().map(|it| &it.cluster));
    let scripts: Vec<usize> = scripts.chain(clusters.map(|cluster| cluster.line)).collect();
    let is_text = |line: &str| !line.trim().is_empty() && !is_directive(line) && !is_horizontal_rule(line);
    let has_text = lines[step.line - 1..question.line - 1].iter().flatten().any(|line| is_text(line));

    let (mut number, mut is_apart) = (reason + 1, false);
    while number < goal.unwrap_or(end) {
        let line = lines[number - 1].clone().unwrap_or_default();
        let length = if fence_name(&line).is_some() {
            leading_fenced_block(&mut lines[number - 1..]).len()
        } else {
            1
        };
        let is_choice = question.choices.iter().any(|choice| choice.line == number);
        if is_text(&line) && !is_choice && !scripts.contains(&number) {
            let is_listed = list_item_text(&line).or(numbered_item(&line)).is_some();
            if !has_text || goal.is_some() && is_apart && !is_listed {
                return Err(LessonError { line: number, what: say!("lesson-text-after-reason") });
            }
            lines[number - 1..][..length].fill(None);
        } else {
            is_apart = true;
        }
        number += length;
    }
    Ok(())
}

/// Leaves the question and its bare choices. The step ends before the line `end`.
fn remove_answers(step: &LessonStep, end: usize, lines: &mut [Option<String>]) {
    let Some(question) = &step.question else { return };
    let (mut is_in_block, mut is_in_reason) = (false, false);
    for (number, slot) in (1..end).zip(lines).skip(question.line) {
        let Some(line) = slot.as_deref() else { continue };
        is_in_block ^= fence_name(line).is_some();
        // Also remove the continuation lines of a wrapped reason or reply.
        let is_reason = line.trim_start().starts_with('>')
            || matches!(split_keyword(line, &DIRECTIVES), Some(("because", _)));
        is_in_reason = !is_in_block && (is_reason || is_in_reason && continues_paragraph(line));
        if is_in_block {
            continue;
        }

        if question.choices.iter().any(|choice| choice.line == number) {
            let choice = list_item_text(line).or(numbered_item(line)).unwrap_or(line);
            let choice = split_condition(choice).map_or(choice, |(words, _)| words);
            let words = checkbox_item(choice)
                .map(|(words, _)| words)
                .or(choice.rsplit_once("::").map(|(words, _)| words));
            *slot = Some(format!("- [ ] {}", words.unwrap_or(choice).trim()));
        } else if line.starts_with("number: ") {
            *slot = Some("number: ?".into());
        } else if is_in_reason {
            *slot = None;
        }
    }
}

/// Returns an error if the step would not work in the students' copy.
fn check_step_without_solutions(
    lesson: &Lesson,
    presentation: &LessonPresentation,
    copy: &Lesson,
    at: usize,
) -> Option<LessonError> {
    let step = Some(&lesson.steps[at]).filter(|_| presentation.steps[at].measure.is_none())?;
    let is_about_run = step.question.as_ref().is_some_and(|question| {
        question.then.is_some()
            || question.choices.iter().any(|it| matches!(it.right, super::ChoiceCorrectnessRule::If(_)))
    });
    let is_number = matches!(presentation.steps[at].answer_kind, super::AnswerKind::Number(_));
    let opening = |lesson: &Lesson| lesson.opening(at).ok().map(|run| run.recording());
    if (is_about_run || is_number || !step.solutions.is_empty()) && opening(lesson) != opening(copy) {
        return Some(LessonError { line: step.line, what: say!("lesson-needs-solution") });
    }

    let task = copy.task(at).ok().filter(|_| !step.goals.is_empty())?;
    let barred = step.solutions.iter().find(|solution| task.play(solution).is_none())?;
    Some(LessonError { line: barred.line, what: say!("lesson-needs-tools") })
}
