//! How a lesson is shown: what format 2 of a lesson file adds to a [`Lesson`].

use super::corrections::restore_released_version;
use super::format::LessonFormat;
use super::line_roles::StepPart;
use super::{
    AnswerKind, ExperimentLessonStep, HIDDEN, Lesson, LessonCommand, LessonError, MajoritiesBlock,
    NUMBER_MAX, Paragraph,
};
use crate::check::goal::{Goal, NumericGoalExpr};
use crate::console::{Command, ConsoleShell};
use crate::i18n::{LocalizedText, say};
use crate::learn::markdown::Block;
use crate::raft::{Index, ServerId, ServerSet, Term};
use crate::sim::{Action, Digest};
use crate::timeline::Run;
use std::ops::RangeInclusive;

/// How a lesson is shown.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct LessonPresentation {
    /// A digest of the file's steps, commands, conditions and right answers. Translations share it.
    pub version: String,
    /// The version of the students' copy. It omits the right answers, which students could work out from a
    /// digest.
    pub students_version: String,
    /// Whether the file says `format: 2` or a later format.
    pub is_format_2: bool,
    /// Whether this is the students' copy, which has no right answers and no solutions.
    pub is_assignment: bool,
    /// Whether the lesson uses the tour layout: one large sentence below the picture.
    pub is_tour: bool,
    /// Whether the learner may pick the deciding rule after a prediction.
    pub asks_rule: bool,
    /// The presentation of each step.
    pub steps: Vec<StepPresentation>,
    /// The numbered lines of prose that contain a colon. Validation searches them for mistyped directives.
    pub(super) colon_lines: Vec<(usize, String)>,
    pub(super) format: LessonFormat,
    /// The lines that the parser found not to do what they seem to.
    pub(super) findings: Vec<LessonError>,
    /// What the parser found that is no error in any format, such as text below a task's solution.
    pub(super) warnings: Vec<LessonError>,
    /// The line and the address of each link.
    pub links: Vec<(usize, String)>,
}

/// How a step is shown.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepPresentation {
    /// The parts of the picture named by the latest `show:` line. `None` shows everything.
    pub layers: Option<Vec<&'static str>>,
    /// Whether this step has `show: none`, and so no picture.
    pub hides_picture: bool,
    /// The server that the latest `show:` line names, as in `inside S2`.
    pub inside: Option<ServerId>,
    /// The highlighted log entries.
    pub cells: Vec<(ServerId, Index)>,
    /// The commands that are drawn in entries which have none, by index and term.
    pub values: Vec<(Index, Term, String)>,
    /// The display order of the choices. Answers have the choices' numbers in the file.
    pub order: Vec<usize>,
    /// The tools on the step's card. `None` offers all.
    pub tools: Option<Vec<String>>,
    /// The step's buttons and sliders.
    pub controls: Vec<LessonButtonOrSlider>,
    /// For each goal, whether it stays ticked after it stops holding.
    pub kept: Vec<bool>,
    /// Whether the first solution is a `play` block, which the learner only watches.
    pub plays: bool,
    /// How the step's question is answered.
    pub answer_kind: AnswerKind,
    /// Whether each of the right choices is accepted alone: `select: any`.
    pub(super) accepts_any: bool,
    /// The further numbers that are accepted: `number: 3 or 4`.
    pub(super) other_numbers: Vec<NumericGoalExpr>,
    /// The points for the right answer, if the lesson sets them.
    pub question_points: Option<u32>,
    /// The points for reaching all goals, if the lesson sets them.
    pub goal_points: Option<u32>,
    /// The step's images.
    pub pictures: Vec<LessonImage>,
    /// The experiment that the step shows instead of a cluster.
    pub measure: Option<ExperimentLessonStep>,
    /// The drawing of two majorities that the step shows instead of a cluster.
    pub majorities: Option<MajoritiesBlock>,
    /// The servers that the picture is limited to. `None` shows all.
    pub focus: Option<ServerSet>,
    /// For a step that was added after the lesson was handed out, its number from 1.
    pub inserted_as: Option<usize>,
    /// The step's text with its lists and tables.
    pub blocks: Vec<Block>,
    /// What the learner is told once the task is solved.
    pub ending: Option<Paragraph>,
    /// The conditions of answers that also have `[x]` or `[ ]`, by line. The checker compares the two.
    pub(super) marked_conditions: Vec<(usize, Goal)>,
    /// The answers whose mark disagrees with their `reachable` or `impossible`.
    pub(super) refuted_claims: Vec<LessonError>,
    /// Whether the question is if the typed state can occur.
    pub(super) asks_reachability: bool,
    /// The parts with syntax errors. Only the checker gets a step that has any.
    pub(super) spoiled: Vec<StepPart>,
}

impl StepPresentation {
    pub(super) fn is_intact(&self, part: StepPart) -> bool {
        !self.spoiled.contains(&part)
    }
}

/// A picture among a step's paragraphs.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct LessonImage {
    /// The index of the paragraph that holds the alternative text.
    pub paragraph: usize,
    /// The image's path, relative to the lesson's folder.
    pub address: String,
}

/// A button or a slider.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct LessonButtonOrSlider {
    /// The control's label.
    pub label: String,
    /// The slider's range. `None` for a button.
    pub range: Option<RangeInclusive<u32>>,
    /// Whether the simulation starts playing after the commands.
    pub plays: bool,
    /// Its commands, with `{}` for a slider's value.
    commands: Vec<String>,
    format: LessonFormat,
    /// Whether the lesson has sites, whose links have to follow the commands.
    pub(super) updates_links: bool,
}

impl LessonPresentation {
    /// Whether the checker's findings are errors instead of warnings.
    #[must_use]
    pub fn is_strict(&self) -> bool {
        self.format.is_strict()
    }

    /// The right answer to a step's question, in a run in which its event has happened. If several are
    /// accepted, this is the first.
    #[must_use]
    pub fn right(&self, lesson: &Lesson, step: usize, run: &Run) -> Option<usize> {
        self.accepted(lesson, step, run).first().copied()
    }

    /// All answers that earn a question's points.
    #[must_use]
    pub fn accepted(&self, lesson: &Lesson, step: usize, run: &Run) -> Vec<usize> {
        let question = lesson.steps.get(step).and_then(|step| step.question.as_ref());
        let Some((question, shown)) = question.zip(self.steps.get(step)) else { return Vec::new() };
        let value = |quantity: &NumericGoalExpr| {
            let value = quantity.value(&(run.world(), run.checker()))?;
            usize::try_from(value).ok().filter(|value| *value <= NUMBER_MAX)
        };
        match &shown.answer_kind {
            _ if self.is_assignment => vec![HIDDEN],
            AnswerKind::One if shown.accepts_any => question.right_choices(run),
            AnswerKind::One => Vec::from_iter(question.right(run)),
            AnswerKind::Several => {
                Vec::from_iter(question.right_choices(run).into_iter().map(|at| 1 << at).reduce(|a, b| a | b))
            }
            AnswerKind::Number(first) => {
                first.iter().chain(&shown.other_numbers).map(value).collect::<Option<_>>().unwrap_or_default()
            }
        }
    }

    /// Returns the default presentation, for generated lessons and those in format 1.
    #[must_use]
    pub fn plain(lesson: &Lesson) -> LessonPresentation {
        let steps = lesson.steps.iter().map(|step| StepPresentation {
            tools: step.tools.clone(),
            blocks: step.prose.iter().cloned().map(Block::Paragraph).collect(),
            kept: vec![true; step.goals.len()],
            order: (0..step.question.as_ref().map_or(0, |question| question.choices.len())).collect(),
            ..StepPresentation::default()
        });
        LessonPresentation { asks_rule: true, steps: steps.collect(), ..LessonPresentation::default() }
    }

    /// The name under which progress in this version of a lesson is stored.
    #[must_use]
    pub fn progress_name(&self, lesson: &str) -> String {
        format!("{lesson}@{}", self.version)
    }
}

/// The lesson that progress belongs to, whatever its version.
#[must_use]
pub fn unversioned(progress_name: &str) -> &str {
    progress_name.rsplit_once('@').map_or(progress_name, |(lesson, _)| lesson)
}

/// The [`LessonPresentation::version`] of a lesson.
pub(super) fn version(
    lesson: &Lesson,
    presentation: &LessonPresentation,
    text: &str,
    with_key: bool,
) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let format = presentation.format;
    let line =
        |number: usize| format.strip_comment(lines.get(number - 1).copied().unwrap_or_default()).trim();
    let mut digest = Digest::default();
    let mut add = |part: &str| digest.bytes(format!("{part}\n").as_bytes());
    format.version_tag().into_iter().for_each(&mut add);

    let steps = lesson.steps.iter().zip(&presentation.steps);
    for (step, shown) in steps.filter(|(_, shown)| shown.inserted_as.is_none()) {
        add("---");
        match &shown.answer_kind {
            AnswerKind::Several => add("all"),
            AnswerKind::Number(Some(quantity)) if with_key => add(&quantity.to_string()),
            AnswerKind::Number(_) => add("number"),
            _ => {}
        }
        shown.other_numbers.iter().filter(|_| with_key).for_each(|quantity| add(&quantity.to_string()));

        let question = step.question.as_ref();
        let then = question.and_then(|question| question.then.as_ref());
        let start = step.opening.iter().flat_map(|opening| opening.line + 1..=lines.len());
        let start =
            start.map(line).take_while(|line| super::markdown_line_parser::fence_name(line).is_none());
        start.filter(|line| !line.is_empty()).for_each(&mut add);
        then.iter().flat_map(|script| &script.moves).for_each(|one| add(line(one.line)));
        for choice in question.iter().flat_map(|question| &question.choices) {
            match &choice.right {
                _ if !with_key => add("choice"),
                super::ChoiceCorrectnessRule::Stated(right) => add(&right.to_string()),
                super::ChoiceCorrectnessRule::If(goal) => add(&goal.to_string()),
            }
        }

        step.goals.iter().for_each(|part| add(&part.goal.to_string()));
        if let Some(ExperimentLessonStep { block: (_, block), goals, .. }) = &shown.measure {
            block
                .lines()
                .map(|line| format.strip_comment(line).trim())
                .filter(|it| !it.is_empty())
                .for_each(&mut add);
            goals.iter().for_each(|(_, condition)| add(condition));
        }
    }

    restore_released_version(digest.to_string().chars().take(8).collect())
}

impl LessonButtonOrSlider {
    /// Reads what follows `do:` or `slider:`.
    pub(super) fn parse(
        text: &str,
        is_slider: bool,
        format: LessonFormat,
    ) -> Result<LessonButtonOrSlider, LocalizedText> {
        let usage = || {
            let usage = match is_slider {
                true => "slider: Timeout :: option election 150-{150..600}ms",
                false => "do: Crash S1 :: kill S1",
            };
            say!("lesson-move-usage", usage)
        };

        let (label, commands) = text.split_once("::").ok_or_else(usage)?;
        let (commands, range) = match is_slider {
            true => {
                without_range(commands).map(|(commands, range)| (commands, Some(range))).ok_or_else(usage)?
            }
            false => (commands.into(), None),
        };

        let mut commands: Vec<String> =
            format.split_commands(&commands).iter().map(|command| command.trim().into()).collect();
        let plays = commands.pop_if(|last| last == "play").is_some();
        let control = LessonButtonOrSlider {
            label: label.trim().into(),
            range,
            plays,
            commands,
            format,
            updates_links: false,
        };

        if control.moves(control.first_value())?.iter().any(|one| one.command.is_wait()) {
            return Err(say!("lesson-control-waits"));
        }
        if control.label.is_empty() { Err(usage()) } else { Ok(control) }
    }

    /// Returns the slider's initial value, or 0 for a button.
    #[must_use]
    pub fn first_value(&self) -> u32 {
        self.range.as_ref().map_or(0, |range| *range.start())
    }

    /// Returns the commands, with the slider at `value`.
    pub(super) fn fill_commands(&self, value: u32) -> impl Iterator<Item = String> {
        self.commands.iter().map(move |command| match self.range {
            Some(_) => command.replace("{}", &value.to_string()),
            None => command.clone(),
        })
    }

    fn moves(&self, value: u32) -> Result<Vec<LessonCommand>, LocalizedText> {
        // Errors are reported at the control's line, so the commands need none.
        self.fill_commands(value).map(|command| LessonCommand::parse(0, &command, self.format)).collect()
    }

    /// Returns the servers that the control's commands name.
    pub(super) fn servers(&self) -> impl Iterator<Item = ServerId> {
        let words = self.commands.iter().flat_map(|command| command.split(' '));
        words.filter(|word| word.starts_with('S')).filter_map(|word| word.parse().ok())
    }

    /// Returns the commands, with the slider at its initial value.
    pub(super) fn list_commands(&self) -> impl Iterator<Item = Command> + use<> {
        self.moves(self.first_value()).unwrap_or_default().into_iter().map(|one| one.command)
    }

    /// Whether the control sends a request from the client at a server.
    #[must_use]
    pub fn uses_local_client(&self) -> bool {
        self.list_commands().any(|command| matches!(command, Command::Ask(request) if request.from.is_some()))
    }

    /// Whether a command may act on a message in flight.
    pub(super) fn picks_messages(&self) -> bool {
        self.list_commands().any(|command| {
            matches!(
                command,
                Command::Message(..) | Command::Exchange(..) | Command::Round(_) | Command::Saved(_)
            )
        })
    }

    /// Returns the actions that the control would perform, with its slider at `value`.
    ///
    /// # Errors
    /// Why one of its commands would fail.
    pub fn actions(&self, run: &Run, value: u32) -> Result<Vec<Action>, LocalizedText> {
        let mut tried = run.clone();
        let mut shell = ConsoleShell::new();
        shell.set_updates_links(self.updates_links);
        self.moves(value)?.iter().try_for_each(|one| one.perform(&mut tried, &mut shell))?;
        Ok(tried.actions()[run.actions().len()..].iter().map(|done| done.action.clone()).collect())
    }
}

/// The text with `{}` in the place of a range such as `{150..600}`, and that range.
fn without_range(text: &str) -> Option<(String, RangeInclusive<u32>)> {
    let (before, rest) = text.split_once('{')?;
    let (range, after) = rest.split_once('}')?;
    let (least, most) = range.split_once("..")?;
    let range = least.parse().ok()?..=most.parse().ok()?;
    (!range.is_empty()).then(|| (format!("{before}{{}}{after}"), range))
}
