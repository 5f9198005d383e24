//! Plays a task's solutions with only what its step puts on the screen: its tools, buttons and sliders.

use super::playable_steps::list_playable_steps;
use crate::line_roles::StepPart;
use crate::script::is_bounded;
use crate::{Lesson, LessonButtonOrSlider, LessonError, LessonScript};
use wavetank_base::i18n::say;
use wavetank_console::Command;
use wavetank_sim::Action;
use wavetank_sim::kv::Op;
use wavetank_timeline::Run;

/// Reports each task none of whose solutions a student can follow.
pub(crate) fn find_unplayable_tasks(lesson: &Lesson) -> Vec<LessonError> {
    let check = |at: usize| {
        let step = &lesson.steps[at];
        let is_intact = [StepPart::Tools, StepPart::Solution].into_iter().all(|part| step.is_intact(part));
        let tools = step
            .tools
            .as_ref()
            .filter(|_| is_intact && !step.goals.is_empty() && step.scene.measure.is_none())?;

        let mut run = lesson.opening(at).ok()?;
        step.play_predicted_event(&mut run).ok()?;
        let lines =
            step.solutions.iter().map(|solution| find_unplayable_line(&run, solution, tools, &step.controls));
        let line = *lines.collect::<Option<Vec<usize>>>()?.first()?;
        Some(LessonError { line, what: say!("lesson-no-control") })
    };
    list_playable_steps(lesson).into_iter().filter_map(check).collect()
}

/// Returns the line of the first command that no control performs. A solution that fails is among the lesson's
/// errors.
fn find_unplayable_line(
    begun: &Run,
    solution: &LessonScript,
    tools: &[String],
    controls: &[LessonButtonOrSlider],
) -> Option<usize> {
    let mut solved = begun.clone();
    solution.perform(&mut solved).ok()?;
    let all: Vec<Action> = solved.actions().iter().map(|done| done.action.clone()).collect();

    let (mut run, mut shell) = (begun.clone(), solution.open_shell());
    // One button may do what several commands do.
    let mut covered = 0;
    for one in &solution.moves {
        let from = run.actions().len();
        let pressed =
            controls.iter().filter_map(|control| count_actions(control, &run, &one.text, &all[from..]));
        covered = covered.max(from + pressed.max().unwrap_or(0));
        one.perform(&mut run, &mut shell).and_then(|()| is_bounded(&run)).ok()?;

        let own = all.get(covered..run.actions().len()).unwrap_or_default();
        let is_implied = |at: usize| match own[at] {
            // A round tidies up after itself, and links follow new servers and options.
            Action::Drop { .. } => matches!(one.command, Command::Round(_)),
            Action::SetLink { .. } => at > 0,
            _ => false,
        };
        if (0..own.len()).any(|at| !is_implied(at) && !has_tool(&own[at], tools)) {
            return Some(one.line);
        }
    }
    None
}

/// Returns how many of the `wanted` actions a control performs, if it performs nothing else. A slider is tried at each
/// number in the command's `text`.
fn count_actions(control: &LessonButtonOrSlider, run: &Run, text: &str, wanted: &[Action]) -> Option<usize> {
    let numbers = text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok());
    let values = numbers.filter(|number| control.range.as_ref().is_some_and(|range| range.contains(number)));

    let tried = values.chain([control.first_value()]).filter_map(|value| control.actions(run, value).ok());
    tried.filter(|actions| wanted.starts_with(actions)).map(|actions| actions.len()).max()
}

/// Tools for requests take their keys and values from a field, so any will do.
fn has_tool(action: &Action, tools: &[String]) -> bool {
    let offers = |name: &str| tools.iter().any(|tool| tool == name);
    // `write-here` reads only through the buttons of the tool `write`.
    let is_read = matches!(action, Action::Submit { op: Op::Get { .. }, .. });
    action.tools().iter().any(|tool| offers(tool) && (!is_read || *tool != "write-here" || offers("ask")))
}
