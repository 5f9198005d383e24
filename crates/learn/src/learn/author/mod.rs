//! A lesson that its author records by playing it: from the author's acts to the lesson's file.

mod propose;

pub use propose::{Proposal, proposals};

use super::lesson::{self, Watch, all_of};
use crate::check::goal::Goal;
use crate::timeline::{Recording, RecordingError, Run, Script};
use serde::{Deserialize, Serialize};

/// What an author has so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Draft {
    /// What the lesson is called.
    pub title: String,
    /// What the learner reads first: a paragraph in each line.
    pub task: String,
    /// The run up to where the learner's turn begins.
    pub turn: Option<Recording>,
    /// The same run up to the goal.
    pub solution: Option<Recording>,
    /// What is to be reached.
    pub goals: Vec<Aim>,
    /// A hint.
    pub hint: String,
    /// A way from the turn that does not lead there.
    pub wrong: Option<Recording>,
    /// What has come true on it, and the reply.
    pub reply: Aim,
    /// What the learner reads at the end.
    pub end: String,
    /// Whether the learner is to find a way as short as the author's.
    pub challenge: bool,
}

/// A condition and what is said of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Aim {
    /// The condition.
    pub goal: String,
    /// The sentence.
    pub text: String,
}

/// What there is to do for a lesson, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The state in which the learner's turn begins.
    Turn,
    /// A way to the goal.
    Solution,
    /// What the goal is.
    Goals,
    /// A title.
    Title,
    /// What the learner is to do.
    Task,
    /// A hint.
    Hint,
    /// A reply for a wrong way.
    Reply,
}

impl Part {
    /// All parts, in order.
    pub const ALL: [Part; 7] =
        [Part::Turn, Part::Solution, Part::Goals, Part::Title, Part::Task, Part::Hint, Part::Reply];

    /// Whether a lesson can do without.
    #[must_use]
    pub fn is_optional(self) -> bool {
        matches!(self, Part::Hint | Part::Reply)
    }
}

impl Draft {
    /// Whether a part is done.
    #[must_use]
    pub fn has(&self, part: Part) -> bool {
        let is_written = |text: &str| !text.trim().is_empty();
        match part {
            Part::Turn => self.turn.is_some(),
            Part::Solution => self.solution.is_some(),
            Part::Goals => !self.goals.is_empty() && self.goals.iter().all(|aim| is_written(&aim.text)),
            Part::Title => is_written(&self.title),
            Part::Task => is_written(&self.task),
            Part::Hint => is_written(&self.hint),
            Part::Reply => {
                self.wrong.is_some() && is_written(&self.reply.goal) && is_written(&self.reply.text)
            }
        }
    }

    /// What is to be done next; nothing once the lesson has all that it needs.
    #[must_use]
    pub fn next(&self) -> Option<Part> {
        Part::ALL.into_iter().find(|part| !part.is_optional() && !self.has(*part))
    }

    /// Whether a run goes on from where the learner's turn begins.
    #[must_use]
    pub fn goes_on(&self, run: &Recording) -> bool {
        self.turn.as_ref().is_some_and(|turn| {
            let begins_so = run.setup == turn.setup && run.start == turn.start;
            begins_so && run.actions.starts_with(&turn.actions) && run.end >= turn.end
        })
    }

    /// The runs at the learner's turn and at the end of a way from there.
    fn runs(&self, way: &Recording) -> Result<(Run, Run), RecordingError> {
        let turn = self.turn.as_ref().map_or_else(|| Run::replay(way), Run::replay)?;
        let rest = way.actions.get(turn.actions().len()..).unwrap_or_default();
        let (mut run, mut script) = (turn.clone(), Script::rest(rest, way.end));
        while script.step(&mut run, &mut |_, _| {}) {}
        Ok((turn, run))
    }

    /// What has come true on a way from the turn; of a wrong way, only what no solution needs.
    ///
    /// # Errors
    /// When it is no run.
    pub fn proposals(&self, way: &Recording, is_wrong: bool) -> Result<Vec<Proposal>, RecordingError> {
        let (turn, end) = self.runs(way)?;
        let mut found = proposals(&turn, &end);
        if let Some(solution) = self.solution.as_ref().filter(|_| is_wrong) {
            let (_, good) = self.runs(solution)?;
            let mut watch = Watch::new(&turn, found.iter().map(|it| it.goal.clone()).collect());
            watch.follow(&good, u64::MAX);
            let mut needed = watch.reached().iter();
            found.retain(|_| needed.next() == Some(&false));
        }
        Ok(found)
    }

    /// How many gestures the solution takes.
    ///
    /// # Errors
    /// When it is no run.
    pub fn gestures(&self) -> Result<u32, RecordingError> {
        let Some(solution) = &self.solution else { return Ok(0) };
        let (turn, end) = self.runs(solution)?;
        let mut watch = Watch::new(&turn, Vec::new());
        watch.follow(&end, u64::MAX);
        Ok(watch.gestures())
    }

    /// The lesson's file. What is still missing in it, [`lesson::parse`] and [`lesson::judge`] name.
    ///
    /// # Errors
    /// When something played is no run.
    pub fn written(&self) -> Result<String, RecordingError> {
        let mut text = format!("# {}\nminutes: 5\n", line(&self.title));
        let gestures = if self.challenge { self.gestures()? } else { 0 };
        if gestures > 0 {
            text.push_str(&format!("par: {gestures} or fewer\n"));
        }
        text.push('\n');
        text.push_str(&paragraphs(&self.task));
        if let Some(turn) = &self.turn {
            let mut lines = lesson::opening(&turn.setup, &turn.start);
            let mut run = Run::from_start(&turn.setup, turn.start.clone())?;
            lines.extend(lesson::commands(&mut run, turn));
            text.push_str(&block("start", &lines));
            self.write_ways(&mut text, &run);
        }
        if !self.end.trim().is_empty() {
            text.push_str("\n---\n\n");
            text.push_str(paragraphs(&self.end).trim_end());
            text.push('\n');
        }
        Ok(text)
    }

    fn write_ways(&self, text: &mut String, turn: &Run) {
        let aim = |word: &str, aim: &Aim| format!("{word}: {} :: {}\n", line(&aim.text), line(&aim.goal));
        let way = |name, way: &Recording| block(name, &lesson::commands(&mut turn.clone(), way));
        self.goals.iter().for_each(|goal| text.push_str(&aim("goal", goal)));
        if self.has(Part::Hint) {
            text.push_str(&format!("hint: {}\n", line(&self.hint)));
        }
        if self.has(Part::Reply) {
            text.push_str(&aim("wrong", &self.reply));
        }
        text.extend(self.solution.as_ref().map(|solution| way("solution", solution)));
        text.extend(self.wrong.as_ref().filter(|_| self.has(Part::Reply)).map(|wrong| way("wrong", wrong)));
    }

    /// What a search has to look for: all goals, each at its own time.
    #[must_use]
    pub fn quest(&self) -> String {
        all_of(self.goals.iter().map(|aim| &aim.goal))
    }

    /// Takes a way that a search has found, if it leads to the goals from the learner's turn as well, and is shorter. `from` is the
    /// number of events before it begins.
    ///
    /// # Errors
    /// When it is no run.
    pub fn take_shorter(&mut self, found: &Recording, from: u64) -> Result<bool, RecordingError> {
        let Some(turn) = &self.turn else { return Ok(false) };
        let (mut steps, mut script) = Script::begin(found)?;
        while steps.world().events() < from && script.step(&mut steps, &mut |_, _| {}) {}
        let mut run = Run::replay(turn)?;
        let goals: Vec<Goal> = self.goals.iter().filter_map(|aim| aim.goal.parse().ok()).collect();
        let mut watch = Watch::new(&run, goals);
        let lines = lesson::commands(&mut steps, found);
        if lesson::Script::read(&lines).and_then(|script| script.perform(&mut run)).is_err() {
            return Ok(false);
        }
        watch.follow(&run, u64::MAX);
        let good = watch.reached().iter().all(|reached| *reached) && watch.gestures() < self.gestures()?;
        if good {
            self.solution = Some(run.recording());
        }
        Ok(good)
    }
}

fn block(name: &str, lines: &[String]) -> String {
    format!("```{name}\n{}\n```\n", lines.join("\n"))
}

/// A text as one line.
fn line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Each line as a paragraph, with an empty line after it. What would begin something else in a lesson is taken for words.
fn paragraphs(text: &str) -> String {
    let lines = text.lines().map(line).filter(|line| !line.is_empty());
    lines.map(|line| format!("{}\n\n", plain(line))).collect()
}

fn plain(line: String) -> String {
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
