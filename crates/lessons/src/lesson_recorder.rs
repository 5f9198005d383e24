//! Generates a lesson file from runs that its author plays in the simulator.

pub use super::goal_proposals::{SuggestedLessonGoal, proposals};

use crate::{GoalTracker, all_of};
use serde::{Deserialize, Serialize};
use wavetank_check::goal::Goal;
use wavetank_timeline::{Recording, RecordingError, ReplayCursor, Run};

/// A lesson that is being recorded.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct LessonDraft {
    /// The lesson's title.
    pub title: String,
    /// The task's text, one paragraph per line.
    pub task: String,
    /// The run up to where the learner's turn begins.
    pub turn: Option<Recording>,
    /// The run from the start to the goals.
    pub solution: Option<Recording>,
    /// The goals that the learner must reach.
    pub goals: Vec<DraftLessonGoal>,
    /// A hint.
    pub hint: String,
    /// A run that shows a typical mistake, and misses the goals.
    pub wrong: Option<Recording>,
    /// The condition that detects that mistake, and the feedback for it.
    pub reply: DraftLessonGoal,
    /// What the learner reads at the end.
    pub end: String,
    /// Whether the learner should match the author's number of moves.
    pub challenge: bool,
}

/// A condition in the goal language, and its text for the learner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct DraftLessonGoal {
    /// The condition.
    pub goal: String,
    /// The sentence.
    pub text: String,
}

/// The steps of recording a lesson, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonAuthoringStage {
    /// The state in which the learner's turn begins.
    Turn,
    /// A run that reaches the goals.
    Solution,
    /// The choice of goals.
    Goals,
    /// A title.
    Title,
    /// The task's text.
    Task,
    /// A hint.
    Hint,
    /// The feedback for a typical mistake.
    Reply,
}

impl LessonAuthoringStage {
    /// All parts, in order.
    pub const ALL: [LessonAuthoringStage; 7] = [
        LessonAuthoringStage::Turn,
        LessonAuthoringStage::Solution,
        LessonAuthoringStage::Goals,
        LessonAuthoringStage::Title,
        LessonAuthoringStage::Task,
        LessonAuthoringStage::Hint,
        LessonAuthoringStage::Reply,
    ];

    /// Whether a lesson may omit this part.
    #[must_use]
    pub fn is_optional(self) -> bool {
        matches!(self, LessonAuthoringStage::Hint | LessonAuthoringStage::Reply)
    }
}

impl LessonDraft {
    /// Whether a part is done.
    #[must_use]
    pub fn has(&self, part: LessonAuthoringStage) -> bool {
        let is_written = |text: &str| !text.trim().is_empty();
        match part {
            LessonAuthoringStage::Turn => self.turn.is_some(),
            LessonAuthoringStage::Solution => self.solution.is_some(),
            LessonAuthoringStage::Goals => {
                !self.goals.is_empty() && self.goals.iter().all(|aim| is_written(&aim.text))
            }
            LessonAuthoringStage::Title => is_written(&self.title),
            LessonAuthoringStage::Task => is_written(&self.task),
            LessonAuthoringStage::Hint => is_written(&self.hint),
            LessonAuthoringStage::Reply => {
                self.wrong.is_some() && is_written(&self.reply.goal) && is_written(&self.reply.text)
            }
        }
    }

    /// Returns the first required part that is missing, or `None` if the draft is complete.
    #[must_use]
    pub fn next(&self) -> Option<LessonAuthoringStage> {
        LessonAuthoringStage::ALL.into_iter().find(|part| !part.is_optional() && !self.has(*part))
    }

    /// Whether a run goes on from where the learner's turn begins.
    #[must_use]
    pub fn continues_from_turn(&self, run: &Recording) -> bool {
        self.turn.as_ref().is_some_and(|turn| {
            let begins_so = run.setup == turn.setup && run.start == turn.start;
            begins_so && run.actions.starts_with(&turn.actions) && run.end >= turn.end
        })
    }

    /// Replays up to the learner's turn, and on to the end of `way`. Returns both runs.
    fn replay_before_and_after(&self, way: &Recording) -> Result<(Run, Run), RecordingError> {
        let turn = self.turn.as_ref().map_or_else(|| Run::replay(way), Run::replay)?;
        let rest = way.actions.get(turn.actions().len()..).unwrap_or_default();
        let (mut run, mut script) = (turn.clone(), ReplayCursor::rest(rest, way.end));
        while script.step(&mut run, &mut |_, _| {}) {}
        Ok((turn, run))
    }

    /// Proposes the conditions that become true in `way` after the learner's turn begins. With `is_wrong`,
    /// omits those that the solution also reaches.
    ///
    /// # Errors
    /// If a recording cannot be replayed.
    pub fn proposals(
        &self,
        way: &Recording,
        is_wrong: bool,
    ) -> Result<Vec<SuggestedLessonGoal>, RecordingError> {
        let (turn, end) = self.replay_before_and_after(way)?;
        let mut found = proposals(&turn, &end);
        if let Some(solution) = self.solution.as_ref().filter(|_| is_wrong) {
            let (_, good) = self.replay_before_and_after(solution)?;
            let mut watch = GoalTracker::new(&turn, found.iter().map(|it| it.goal.clone()).collect());
            watch.follow(&good, u64::MAX);
            let mut needed = watch.reached().iter();
            found.retain(|_| needed.next() == Some(&false));
        }
        Ok(found)
    }

    /// Returns the number of moves in the solution.
    ///
    /// # Errors
    /// If a recording cannot be replayed.
    pub fn solution_moves(&self) -> Result<u32, RecordingError> {
        let Some(solution) = &self.solution else { return Ok(0) };
        let (turn, end) = self.replay_before_and_after(solution)?;
        let mut watch = GoalTracker::new(&turn, Vec::new());
        watch.follow(&end, u64::MAX);
        Ok(watch.moves())
    }

    /// Returns the lesson file. [`crate::parse`] and [`crate::judge`] report what it still lacks.
    ///
    /// # Errors
    /// If a recording cannot be replayed.
    pub fn to_markdown(&self) -> Result<String, RecordingError> {
        let mut text = format!("# {}\nminutes: 5\n", collapse_whitespace(&self.title));
        let moves = if self.challenge { self.solution_moves()? } else { 0 };
        if moves > 0 {
            text.push_str(&format!("par: {moves} or fewer\n"));
        }

        text.push('\n');
        text.push_str(&to_markdown_paragraphs(&self.task));

        if let Some(turn) = &self.turn {
            let mut lines = crate::opening(&turn.setup, &turn.start);
            let mut run = Run::from_start(&turn.setup, turn.start.clone())?;
            lines.extend(crate::commands(&mut run, turn));
            text.push_str(&block("start", &lines));
            self.write_task(&mut text, &run);
        }

        if !self.end.trim().is_empty() {
            text.push_str("\n---\n\n");
            text.push_str(to_markdown_paragraphs(&self.end).trim_end());
            text.push('\n');
        }
        Ok(text)
    }

    fn write_task(&self, text: &mut String, turn: &Run) {
        let aim = |word: &str, aim: &DraftLessonGoal| {
            format!("{word}: {} :: {}\n", collapse_whitespace(&aim.text), collapse_whitespace(&aim.goal))
        };
        let way = |name, way: &Recording| block(name, &crate::commands(&mut turn.clone(), way));

        self.goals.iter().for_each(|goal| text.push_str(&aim("goal", goal)));
        if self.has(LessonAuthoringStage::Hint) {
            text.push_str(&format!("hint: {}\n", collapse_whitespace(&self.hint)));
        }
        if self.has(LessonAuthoringStage::Reply) {
            text.push_str(&aim("wrong", &self.reply));
        }
        text.extend(self.solution.as_ref().map(|solution| way("solution", solution)));
        text.extend(
            self.wrong
                .as_ref()
                .filter(|_| self.has(LessonAuthoringStage::Reply))
                .map(|wrong| way("wrong", wrong)),
        );
    }

    /// Returns a search goal that requires each of the lesson's goals to have held at some time.
    #[must_use]
    pub fn search_goal(&self) -> String {
        all_of(self.goals.iter().map(|aim| &aim.goal))
    }

    /// Adopts a search's result as the solution if it reaches the goals from the learner's turn in fewer
    /// moves, and returns whether it did. `from` is the number of events before the search's first step.
    ///
    /// # Errors
    /// If a recording cannot be replayed.
    pub fn take_shorter(&mut self, found: &Recording, from: u64) -> Result<bool, RecordingError> {
        let Some(turn) = &self.turn else { return Ok(false) };
        let (mut steps, mut script) = ReplayCursor::begin(found)?;
        while steps.world().events() < from && script.step(&mut steps, &mut |_, _| {}) {}

        let mut run = Run::replay(turn)?;
        let goals: Vec<Goal> = self.goals.iter().filter_map(|aim| aim.goal.parse().ok()).collect();
        let mut watch = GoalTracker::new(&run, goals);
        let lines = crate::commands(&mut steps, found);
        if crate::LessonScript::read(&lines).and_then(|script| script.perform(&mut run)).is_err() {
            return Ok(false);
        }

        watch.follow(&run, u64::MAX);
        let good = watch.reached().iter().all(|reached| *reached) && watch.moves() < self.solution_moves()?;
        if good {
            self.solution = Some(run.recording());
        }
        Ok(good)
    }
}

fn block(name: &str, lines: &[String]) -> String {
    format!("```{name}\n{}\n```\n", lines.join("\n"))
}

/// Collapses all whitespace to single spaces.
fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Makes each line a Markdown paragraph, and neutralises anything that would parse as lesson syntax.
fn to_markdown_paragraphs(text: &str) -> String {
    let lines = text.lines().map(collapse_whitespace).filter(|line| !line.is_empty());
    lines.map(|line| format!("{}\n\n", escape_markup(line))).collect()
}

fn escape_markup(line: String) -> String {
    let mut rest = line.as_str();
    while let Some(after) = ["- ", "> ", "```", "---"].iter().find_map(|mark| rest.strip_prefix(mark)) {
        rest = after.trim_start();
    }
    match rest.split_once([':', '：']) {
        // A single word before a colon could be a directive.
        Some((word, after)) if word.trim().bytes().all(|byte| byte.is_ascii_alphabetic()) => {
            format!("{word}\\:{after}")
        }
        _ if rest.is_empty() => "…".into(),
        _ => rest.into(),
    }
}
