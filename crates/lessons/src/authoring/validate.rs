//! Validates a lesson by playing it in the simulator from start to finish.

use super::findings::{list_findings, list_refuted_marks};
use super::playable_steps::list_playable_steps;
use crate::experiment_cache::ExperimentResultsCache;
use crate::line_roles::StepPart;
use crate::markdown_line_parser::suspect_directive;
use crate::script::{LessonCommand, LessonScript};
use crate::tools_for_actions::{tool_name, tools_for_command};
use crate::{
    AnswerChoice, AnswerKind, ChoiceCorrectnessRule, GoalTracker, Lesson, LessonError, LessonStep,
    TaskAttempt,
};
use wavetank_base::i18n::{all, say};
use wavetank_raft::ServerSet;
use wavetank_sim::Action;
use wavetank_timeline::Run;

/// Returns a parsed lesson's errors.
///
/// A valid lesson's steps all start, each prediction has a right answer, every solution reaches all
/// goals with the offered tools, and no `wrong` block reaches them. Its experiments give the stated results.
#[must_use]
pub fn judge(lesson: &Lesson) -> Vec<LessonError> {
    let mut cache = ExperimentResultsCache::default();
    [validate_runs(lesson), validate_experiments(lesson, &mut cache, &mut |_| {})].concat()
}

/// Validates everything except the experiments, which can take seconds.
pub(crate) fn validate_runs(lesson: &Lesson) -> Vec<LessonError> {
    let mut errors = lesson.doubtful_lines();
    let steps = list_playable_steps(lesson).into_iter();
    for error in steps.flat_map(|at| validate_step(lesson, at).unwrap_or_else(|error| vec![error])) {
        // Every step that goes on from a faulty block fails in the same way.
        if !errors.contains(&error) {
            errors.push(error);
        }
    }

    if lesson.is_strict {
        errors.extend(list_findings(lesson));
    }
    errors
}

impl Lesson {
    /// The lines that are shown as text, but look like directives.
    #[must_use]
    pub fn doubtful_lines(&self) -> Vec<LessonError> {
        self.colon_lines.iter().filter_map(|(number, line)| suspect_directive(line, *number)).collect()
    }
}

fn validate_step(lesson: &Lesson, at: usize) -> Result<Vec<LessonError>, LessonError> {
    let step = &lesson.steps[at];
    let mut run = lesson.opening(at)?;
    let mut errors = Vec::new();
    let from = run.world().events();
    step.play_predicted_event(&mut run)?;
    errors.extend(step.scene.majorities.as_ref().and_then(|block| block.compare().err()));
    errors.extend(step.scene.focus.and_then(|focus| validate_focus(step, focus, &run)));
    let unknown = step.scene.inside.filter(|id| run.world().server(*id).is_none());
    errors.extend(
        unknown.map(|server| LessonError { line: step.line, what: say!("lesson-inside-unknown", server) }),
    );
    if lesson.is_assignment {
        return Ok(errors);
    }

    errors.extend(validate_rule(step, &run, from));
    errors.extend(list_refuted_marks(step, &run));
    if step.is_intact(StepPart::Question) {
        errors.extend(validate_question(lesson, at, &run));
    }
    if step.scene.measure.is_none() {
        errors.extend(validate_solutions(lesson, step, &run));
        errors.extend(validate_wrong_ways(step, &run));
    }
    Ok(errors)
}

fn validate_solutions(lesson: &Lesson, step: &LessonStep, run: &Run) -> Vec<LessonError> {
    let mut errors = Vec::new();
    let mut early = track_goals(step, run);
    early.follow(run, u64::MAX);
    for (goal, _) in step.goals.iter().zip(early.holds()).filter(|(_, holds)| **holds) {
        errors.push(LessonError { line: goal.line, what: say!("lesson-goal-from-the-start") });
    }

    for (n, solution) in step.solutions.iter().enumerate() {
        if !step.plays && step.is_intact(StepPart::Tools) {
            validate_tools(step, solution, &mut errors);
        }
        if !step.is_intact(StepPart::Solution) {
            continue;
        }
        let ScriptOutcome { goals, wrong, moves, is_done } = match play(step, run, solution) {
            Ok(outcome) if !step.plays && step.is_intact(StepPart::Task) => outcome,
            other => {
                errors.extend(other.err());
                continue;
            }
        };

        if !is_done && goals.iter().all(|reached| *reached) {
            errors.push(LessonError { line: solution.line, what: say!("lesson-goals-apart") });
        }
        if let Some(par) = lesson.par.map(|par| par.gestures).filter(|par| n == 0 && *par != moves) {
            errors.push(LessonError {
                line: solution.line,
                what: say!("lesson-not-par", gestures = moves, par),
            });
        }

        let missed = step.goals.iter().zip(&goals).filter(|(_, reached)| !**reached);
        errors.extend(missed.map(|(goal, _)| LessonError {
            line: solution.line,
            what: say!("lesson-goal-missed", goal = goal.goal.to_string(), line = goal.line.to_string()),
        }));
        let taken = step.wrong.iter().zip(&wrong).filter(|(_, hit)| **hit);
        errors.extend(taken.map(|(wrong, _)| LessonError {
            line: wrong.line,
            what: say!("lesson-solution-called-wrong", line = solution.line.to_string()),
        }));
    }
    errors
}

fn validate_wrong_ways(step: &LessonStep, run: &Run) -> Vec<LessonError> {
    if !step.is_intact(StepPart::Task) {
        return Vec::new();
    }

    let mut errors = Vec::new();
    let mut hit = vec![false; step.wrong.len()];
    for way in &step.wrong_ways {
        let ScriptOutcome { wrong, is_done, .. } = match play(step, run, way) {
            Ok(outcome) => outcome,
            Err(error) => {
                errors.push(error);
                // It might have led to any reply.
                hit.fill(true);
                continue;
            }
        };
        if is_done {
            errors.push(LessonError { line: way.line, what: say!("lesson-wrong-way-leads-there") });
        }
        hit.iter_mut().zip(wrong).for_each(|(hit, now)| *hit |= now);
    }
    let never = step.wrong.iter().zip(&hit).filter(|(_, hit)| !**hit);
    errors.extend(
        never.map(|(wrong, _)| LessonError { line: wrong.line, what: say!("lesson-reply-never-given") }),
    );
    errors
}

/// Checks that the servers in focus exist, and that the first solution delivers only messages that are drawn.
fn validate_focus(step: &LessonStep, focus: ServerSet, run: &Run) -> Option<LessonError> {
    if let Some(server) = focus.iter().find(|id| run.world().server(*id).is_none()) {
        return Some(LessonError { line: step.line, what: say!("lesson-focus-unknown", server) });
    }

    let solution = step.solutions.first().filter(|_| !step.goals.is_empty())?;
    let mut solved = run.clone();
    solution.perform(&mut solved).ok()?;
    let ends = solved.actions()[run.actions().len()..].iter().filter_map(|done| match done.action {
        Action::Deliver { message } => Some([message.from, message.to]),
        _ => None,
    });
    let server = ends.flatten().filter_map(|end| end.server()).find(|id| !focus.contains(*id))?;
    Some(LessonError { line: solution.line, what: say!("lesson-focus-hides", server) })
}

/// Returns a tracker for the step's goals, followed by its `wrong:` conditions.
fn track_goals(step: &LessonStep, run: &Run) -> GoalTracker {
    GoalTracker::new(run, step.goals.iter().chain(&step.wrong).map(|part| part.goal.clone()).collect())
}

/// The result of playing a `solution` or `wrong` block.
struct ScriptOutcome {
    /// Which goals were reached, and which `wrong:` conditions held.
    goals: Vec<bool>,
    wrong: Vec<bool>,
    moves: u32,
    is_done: bool,
}

fn play(step: &LessonStep, run: &Run, way: &LessonScript) -> Result<ScriptOutcome, LessonError> {
    let (mut run, mut attempt) = (run.clone(), TaskAttempt::new(run, step));
    way.perform(&mut run)?;
    attempt.follow(&run, u64::MAX);

    let (goals, wrong) = attempt.watch().reached().split_at(step.goals.len());
    let is_met = attempt.solution().is_some() || step.goals.iter().all(|goal| goal.is_kept);
    let is_done = is_met && goals.iter().all(|reached| *reached);
    Ok(ScriptOutcome {
        goals: goals.to_vec(),
        wrong: wrong.to_vec(),
        moves: attempt.watch().moves(),
        is_done,
    })
}

fn validate_question(lesson: &Lesson, at: usize, run: &Run) -> Option<LessonError> {
    let question = lesson.steps[at].question.as_ref()?;
    let (right, scene) = (question.right_choices(run), (run.world(), run.checker()));
    let is_undecided = |choice: &AnswerChoice| matches!(&choice.right, ChoiceCorrectnessRule::If(goal) if !goal.is_decided(&scene));
    if question.choices.iter().any(is_undecided)
        || matches!(&question.kind, AnswerKind::Number(Some(it)) if !it.is_decided(&scene))
    {
        return Some(LessonError { line: question.line, what: say!("lesson-fate-unknown") });
    }

    let what = match (&question.kind, right.len()) {
        (AnswerKind::One, 1) | (AnswerKind::Several, 1..) => return None,
        (AnswerKind::One, 2..) if question.accepts_any => return None,
        (AnswerKind::Number(_), _) if lesson.right(at, run).is_some() => return None,
        (AnswerKind::Number(_), _) => {
            say!("lesson-number-out-of-range", most = crate::NUMBER_MAX)
        }
        (_, count) => {
            let lines = all(right.iter().map(|at| question.choices[*at].line.to_string()));
            say!("lesson-right-answers", count, lines)
        }
    };
    Some(LessonError { line: question.line, what })
}

/// Checks that the question's rule was evaluated in the predicted events, which begin at `from`.
fn validate_rule(step: &LessonStep, run: &Run, from: u64) -> Option<LessonError> {
    let question = step.question.as_ref()?;
    let rule = question.rule()?;
    let predicted = run.events().iter().filter(|event| event.id.0 >= from);
    let applied = predicted.flat_map(|event| event.guards.iter()).any(|guard| guard.rule == rule);
    (!applied)
        .then(|| LessonError { line: question.line, what: say!("lesson-rule-idle", rule = rule.name()) })
}

/// Checks that a solution uses only tools that the step offers.
fn validate_tools(step: &LessonStep, solution: &LessonScript, errors: &mut Vec<LessonError>) {
    let Some(tools) = &step.tools else { return };
    let of_buttons = Vec::from_iter(step.button_commands().flat_map(|it| tools_for_command(&it)));
    let is_offered = |tool: &&str| of_buttons.contains(&tool) || tools.iter().any(|it| it == tool);
    for LessonCommand { line, text, command } in &solution.moves {
        let needed = tools_for_command(command);
        if !needed.is_empty() && !needed.iter().any(is_offered) {
            let tools = all(needed.iter().copied().map(tool_name));
            let what = say!("lesson-tool-missing", command = text.as_str(), tools);
            errors.push(LessonError { line: *line, what });
        }
    }
}

/// Runs a lesson's experiments. A students' copy has nothing to compare them with.
pub(crate) fn validate_experiments(
    lesson: &Lesson,
    cache: &mut ExperimentResultsCache,
    report: &mut dyn FnMut(u32),
) -> Vec<LessonError> {
    if !lesson.is_assignment {
        let steps = lesson.steps.iter().filter_map(|step| step.scene.measure.as_ref());
        cache
            .measure_if_slow(&Vec::from_iter(steps.flat_map(|step| step.list_checked_experiments())), report);
    }

    let mut errors = Vec::new();
    for step in &lesson.steps {
        match &step.scene.measure {
            Some(measure) if lesson.is_assignment => errors.extend(measure.experiment().err()),
            Some(measure) => errors.extend(measure.validate(step, cache)),
            None => {}
        }
    }
    errors.dedup();
    errors
}
