//! Finds what a lesson that works does otherwise than it seems to. These are errors in format 3, and else warnings.

use super::playable_steps::list_playable_steps;
use crate::line_roles::StepPart;
use crate::script::is_bounded;
use crate::{
    ChoiceCorrectnessRule, GoalTracker, Lesson, LessonError, LessonScript, LessonStartBlock, LessonStep,
};
use std::collections::BTreeMap;
use wavetank_base::i18n::say;
use wavetank_check::Property;
use wavetank_console::Command;
use wavetank_raft::{Index, Term};
use wavetank_sim::notation::VotedState;
use wavetank_timeline::Run;

/// Returns the parser's findings, and those that need the simulator.
pub(crate) fn list_findings(lesson: &Lesson) -> Vec<LessonError> {
    // A students' copy has lost the marks and conditions that findings depend on.
    if lesson.is_assignment {
        return Vec::new();
    }

    let mut findings = lesson.findings.clone();
    // A violation stays in the run until a step has a new start.
    let mut is_violation_known = false;
    // For each entry in `values:` since a `start` block: its step's line, and whether a run has had it.
    let mut values = BTreeMap::new();
    let mut start = 0;
    for at in list_playable_steps(lesson) {
        let step = &lesson.steps[at];
        if let Some(block) = &step.opening {
            start = at;
            is_violation_known = is_start_in_question(lesson, at);
            if !is_violation_known {
                findings.extend(find_missing_votes(block));
            }
            if let Ok(mut run) = Run::from_start(&block.setup, block.start.clone()) {
                play(&block.script, &mut run, &mut findings);
            }
        }

        let Some(runs) = play_step(lesson, at, &mut findings) else { continue };
        for (index, term, _) in &step.scene.values {
            let (_, is_drawn) = values.entry((start, *index, *term)).or_insert((step.line, false));
            *is_drawn = *is_drawn || runs.iter().any(|(_, run)| has_had_entry(run, *index, *term));
        }
        findings.extend(find_unchecked_marks(step, &runs[0].1));
        findings.extend(find_missing_server(step, &runs));
        if !is_violation_known
            && let Some(finding) = runs.iter().find_map(|(line, run)| find_violation(*line, run))
        {
            findings.push(finding);
            is_violation_known = true;
        }
    }

    for ((_, index, term), (line, _)) in values.into_iter().filter(|(_, (_, is_drawn))| !is_drawn) {
        findings.push(LessonError { line, what: say!("lesson-idle-value", index, term) });
    }
    findings
}

/// Whether a question asks if the state in this step's `start` block can occur.
fn is_start_in_question(lesson: &Lesson, at: usize) -> bool {
    let steps = lesson.steps.iter().enumerate().skip(at);
    let same_run = steps.take_while(|(other, step)| *other == at || step.opening.is_none());
    same_run.flat_map(|(_, step)| &step.question).any(|question| question.asks_reachability)
}

/// Returns the run after the step's prediction, and those after its solutions, each with a line. What can't be
/// played is among the lesson's errors.
fn play_step(lesson: &Lesson, at: usize, findings: &mut Vec<LessonError>) -> Option<Vec<(usize, Run)>> {
    let step = &lesson.steps[at];
    let mut opened = lesson.opening(at).ok()?;
    if let Some(then) = step.question.as_ref().and_then(|question| question.then.as_ref()) {
        play(then, &mut opened, findings)?;
    }

    let mut runs = vec![(step.line, opened.clone())];
    if step.is_intact(StepPart::Solution) {
        for solution in &step.solutions {
            let mut run = opened.clone();
            runs.extend(play(solution, &mut run, findings).map(|()| (solution.line, run)));
        }
    }
    if step.is_intact(StepPart::Task) {
        for way in &step.wrong_ways {
            play(way, &mut opened.clone(), findings);
        }
    }
    Some(runs)
}

/// Plays a script, and reports the commands that change nothing. Returns `None` if one fails.
fn play(script: &LessonScript, run: &mut Run, findings: &mut Vec<LessonError>) -> Option<()> {
    let progress = |run: &Run| (run.actions().len(), run.world().events(), run.world().now_us());
    let mut shell = script.open_shell();
    for one in &script.moves {
        let before = progress(run);
        one.perform(run, &mut shell).and_then(|()| is_bounded(run)).ok()?;

        let waits = matches!(one.command, Command::Wait(_) | Command::Events(_));
        // An `until` that holds already still checks its goal, as `expect` does.
        let may_be_idle = matches!(one.command, Command::Until(_) | Command::Expect(_) | Command::Sites(_));
        if progress(run) == before && !may_be_idle {
            let manual = waits && run.world().is_manual();
            findings.push(LessonError { line: one.line, what: say!("lesson-idle-command", manual) });
        }
    }
    Some(())
}

/// Compares the `[x]` and `[ ]` of answers with their conditions, after the predicted event. A mark that disagrees
/// would cost students points, so it is an error in every format.
pub(crate) fn list_refuted_marks(step: &LessonStep, run: &Run) -> Vec<LessonError> {
    let Some(question) = &step.question else { return Vec::new() };
    let mut errors = question.refuted_claims.clone();
    if question.marked_conditions.is_empty() {
        return errors;
    }

    let mut watch =
        GoalTracker::new(run, question.marked_conditions.iter().map(|(_, goal)| goal.clone()).collect());
    watch.follow(run, u64::MAX);
    for ((line, goal), holds) in question.marked_conditions.iter().zip(watch.holds()) {
        let right = question
            .choices
            .iter()
            .any(|it| it.line == *line && it.right == ChoiceCorrectnessRule::Stated(true));
        if right != *holds && goal.is_decided(&(run.world(), run.checker())) {
            errors.push(LessonError { line: *line, what: say!("lesson-wrong-mark", right) });
        }
    }
    errors
}

fn find_unchecked_marks(step: &LessonStep, run: &Run) -> Vec<LessonError> {
    let conditions = step.question.iter().flat_map(|question| &question.marked_conditions);
    let unknown = conditions.filter(|(_, goal)| !goal.is_decided(&(run.world(), run.checker())));
    unknown.map(|(line, _)| LessonError { line: *line, what: say!("lesson-fate-unknown") }).collect()
}

fn find_missing_server(step: &LessonStep, runs: &[(usize, Run)]) -> Option<LessonError> {
    // A button that works may name a server that it adds.
    let disabled = step.controls.iter().filter(|it| it.actions(&runs[0].1, it.first_value()).is_err());
    let mut servers =
        step.scene.cells.iter().map(|(server, _)| *server).chain(disabled.flat_map(|it| it.servers()));
    let server = servers.find(|id| runs.iter().all(|(_, run)| run.world().server(*id).is_none()))?;
    Some(LessonError { line: step.line, what: say!("lesson-point-unknown", server) })
}

/// Whether a server has had this entry at any time of the run.
fn has_had_entry(run: &Run, index: Index, term: Term) -> bool {
    let goal = format!("once(any s: termAt(s, {}) = {})", index.0, term.0).parse();
    let mut watch = GoalTracker::new(run, goal.into_iter().collect());
    watch.follow(run, u64::MAX);
    watch.holds().contains(&true)
}

/// A lesson's start stays as it was written, so only its author can add the votes.
fn find_missing_votes(block: &LessonStartBlock) -> Option<LessonError> {
    let written = VotedState::parse(block.start.shorthand()?).ok()?;
    let settled = Some(written.with_assumed_votes()).filter(|it| *it != written)?;
    Some(LessonError { line: block.line, what: say!("lesson-missing-votes", state = settled.to_string()) })
}

fn find_violation(line: usize, run: &Run) -> Option<LessonError> {
    let violation = run.violations().iter().find(|it| it.property != Property::Liveness)?;
    let blame = run.recording().blame_start(violation)?;
    Some(LessonError {
        line,
        what: say!("lesson-violated-anyway", property = violation.property.name(), blame),
    })
}
