//! Validates a lesson by playing it in the simulator from start to finish.

use super::markdown::like_a_directive;
use super::measure::ResultsCache;
use super::script::Script;
use super::tools::acts_for;
use super::{
    AnswerKind, Attempt, Choice, Flaw, Lesson, Presentation, Right, Span, Step, StepPresentation, Watch,
};
use crate::i18n::{all, say};
use crate::timeline::Run;

/// Returns a parsed lesson's errors.
///
/// A valid lesson's steps all start, each prediction has exactly one right answer, every solution reaches all
/// goals with the offered tools, and no `wrong` block reaches them.
#[must_use]
pub fn judge(lesson: &Lesson) -> Vec<Flaw> {
    // Without the file, only the line of each paragraph's step is known.
    let paragraphs = lesson.steps.iter().flat_map(|step| step.prose.iter().map(|text| (step.line, text)));
    // Rebuild the source text. Adjacent spans are joined by a backslash, since an escape splits a span.
    let as_typed = |span: &Span| match span {
        Span::Plain(words) => words.clone(),
        Span::Strong(words) => format!("**{words}**"),
        _ => "``".into(),
    };
    let colon_lines =
        paragraphs.map(|(line, text)| (line, Vec::from_iter(text.iter().map(as_typed)).join("\\")));
    judge_presented(
        lesson,
        &Presentation { colon_lines: colon_lines.collect(), ..Presentation::plain(lesson) },
    )
}

/// Like [`judge`], but also checks that `goal:` conditions hold at once, and that experiments give the stated
/// results.
#[must_use]
pub fn judge_presented(lesson: &Lesson, presentation: &Presentation) -> Vec<Flaw> {
    [judge_runs(lesson, presentation), judge_measured(lesson, presentation)].concat()
}

/// Validates everything except the experiments, which can take seconds.
pub(super) fn judge_runs(lesson: &Lesson, presentation: &Presentation) -> Vec<Flaw> {
    let steps = 0..lesson.steps.len().min(presentation.steps.len());
    let mut flaws = presentation.doubtful_lines();
    for flaw in steps.flat_map(|at| judge_step(lesson, presentation, at).unwrap_or_else(|flaw| vec![flaw])) {
        // Every step that goes on from a faulty block fails in the same way.
        if !flaws.contains(&flaw) {
            flaws.push(flaw);
        }
    }
    flaws
}

impl Presentation {
    /// The lines that are shown as text, but look like directives.
    #[must_use]
    pub fn doubtful_lines(&self) -> Vec<Flaw> {
        self.colon_lines.iter().filter_map(|(number, line)| like_a_directive(line, *number)).collect()
    }
}

fn judge_step(lesson: &Lesson, presentation: &Presentation, at: usize) -> Result<Vec<Flaw>, Flaw> {
    let (step, shown) = (&lesson.steps[at], &presentation.steps[at]);
    let mut run = lesson.opening(at)?;
    let mut flaws = Vec::new();
    let from = run.world().events();
    step.happen(&mut run)?;
    if presentation.is_assignment {
        return Ok(flaws);
    }

    flaws.extend(judge_rule(step, &run, from));
    flaws.extend(judge_question(lesson, presentation, at, &run));
    if shown.measure.is_some() {
        return Ok(flaws);
    }

    let mut early = watch(step, &run);
    early.follow(&run, u64::MAX);
    for (goal, _) in step.goals.iter().zip(early.holds()).filter(|(_, holds)| **holds) {
        flaws.push(Flaw { line: goal.line, what: say!("lesson-goal-from-the-start") });
    }

    for (n, solution) in step.solutions.iter().enumerate() {
        let Played { goals, wrong, gestures, is_done } = play(step, shown, &run, solution)?;
        if shown.plays {
            continue;
        }
        judge_tools(step, solution, &mut flaws);
        if !is_done && goals.iter().all(|reached| *reached) {
            flaws.push(Flaw { line: solution.line, what: say!("lesson-goals-apart") });
        }
        if let Some(par) = lesson.par.map(|par| par.gestures).filter(|par| n == 0 && *par != gestures) {
            flaws.push(Flaw { line: solution.line, what: say!("lesson-not-par", gestures, par) });
        }

        let missed = step.goals.iter().zip(&goals).filter(|(_, reached)| !**reached);
        flaws.extend(missed.map(|(goal, _)| Flaw {
            line: solution.line,
            what: say!("lesson-goal-missed", goal = goal.goal.to_string(), line = goal.line.to_string()),
        }));
        let taken = step.wrong.iter().zip(&wrong).filter(|(_, hit)| **hit);
        flaws.extend(taken.map(|(wrong, _)| Flaw {
            line: wrong.line,
            what: say!("lesson-solution-called-wrong", line = solution.line.to_string()),
        }));
    }

    let mut hit = vec![false; step.wrong.len()];
    for way in &step.wrong_ways {
        let Played { wrong, is_done, .. } = play(step, shown, &run, way)?;
        if is_done {
            flaws.push(Flaw { line: way.line, what: say!("lesson-wrong-way-leads-there") });
        }
        hit.iter_mut().zip(wrong).for_each(|(hit, now)| *hit |= now);
    }
    let never = step.wrong.iter().zip(&hit).filter(|(_, hit)| !**hit);
    flaws.extend(never.map(|(wrong, _)| Flaw { line: wrong.line, what: say!("lesson-reply-never-given") }));
    Ok(flaws)
}

/// Returns a tracker for the step's goals, followed by its `wrong:` conditions.
fn watch(step: &Step, run: &Run) -> Watch {
    Watch::new(run, step.goals.iter().chain(&step.wrong).map(|part| part.goal.clone()).collect())
}

/// The result of playing a `solution` or `wrong` block.
struct Played {
    /// Which goals were reached, and which `wrong:` conditions held.
    goals: Vec<bool>,
    wrong: Vec<bool>,
    gestures: u32,
    is_done: bool,
}

fn play(step: &Step, shown: &StepPresentation, run: &Run, way: &Script) -> Result<Played, Flaw> {
    let (mut run, mut attempt) = (run.clone(), Attempt::new(run, step, shown));
    way.perform(&mut run)?;
    attempt.follow(&run, u64::MAX);

    let (goals, wrong) = attempt.watch().reached().split_at(step.goals.len());
    let is_met = attempt.solution().is_some() || !shown.kept.contains(&false);
    let is_done = is_met && goals.iter().all(|reached| *reached);
    Ok(Played { goals: goals.to_vec(), wrong: wrong.to_vec(), gestures: attempt.watch().gestures(), is_done })
}

fn judge_question(lesson: &Lesson, presentation: &Presentation, at: usize, run: &Run) -> Option<Flaw> {
    let question = lesson.steps[at].question.as_ref()?;
    let (right, scene) = (question.right_choices(run), (run.world(), run.checker()));
    let is_undecided = |choice: &Choice| matches!(&choice.right, Right::If(goal) if !goal.is_decided(&scene));
    if question.choices.iter().any(is_undecided)
        || matches!(&presentation.steps[at].answer_kind, AnswerKind::Number(Some(it)) if !it.is_decided(&scene))
    {
        return Some(Flaw { line: question.line, what: say!("lesson-fate-unknown") });
    }

    let what = match (&presentation.steps[at].answer_kind, right.len()) {
        (AnswerKind::One, 1) | (AnswerKind::Several, 1..) => return None,
        (AnswerKind::Number(_), _) if presentation.right(lesson, at, run).is_some() => return None,
        (AnswerKind::Number(_), _) => say!("lesson-number-out-of-range", most = super::NUMBER_MAX),
        (_, count) => {
            let lines = all(right.iter().map(|at| question.choices[*at].line.to_string()));
            say!("lesson-right-answers", count, lines)
        }
    };
    Some(Flaw { line: question.line, what })
}

/// Checks that the question's rule was evaluated in the predicted events, which begin at `from`.
fn judge_rule(step: &Step, run: &Run, from: u64) -> Option<Flaw> {
    let question = step.question.as_ref()?;
    let rule = question.rule()?;
    let predicted = run.events().iter().filter(|event| event.id.0 >= from);
    let applied = predicted.flat_map(|event| event.guards.iter()).any(|guard| guard.rule == rule);
    (!applied).then(|| Flaw { line: question.line, what: say!("lesson-rule-idle", rule = rule.name()) })
}

/// Checks that a solution uses only tools that the step offers.
fn judge_tools(step: &Step, solution: &Script, flaws: &mut Vec<Flaw>) {
    let Some(tools) = &step.tools else { return };
    for (line, one) in &solution.moves {
        let acts: Vec<&str> = acts_for(one.word()).collect();
        if !acts.is_empty() && !acts.iter().any(|act| tools.iter().any(|tool| tool == act)) {
            let what = say!("lesson-tool-missing", command = one.word(), tools = all(acts));
            flaws.push(Flaw { line: *line, what });
        }
    }
}

/// Runs a lesson's experiments. A students' copy has nothing to compare them with.
fn judge_measured(lesson: &Lesson, presentation: &super::Presentation) -> Vec<Flaw> {
    let mut cache = ResultsCache::default();
    let judge = |(step, shown): (&super::Step, &super::StepPresentation)| match shown.measure.as_ref()? {
        measure if presentation.is_assignment => measure.experiment().err(),
        measure => measure.judge(step, &mut cache).err(),
    };
    let mut flaws: Vec<Flaw> = lesson.steps.iter().zip(&presentation.steps).filter_map(judge).collect();
    flaws.dedup();
    flaws
}
