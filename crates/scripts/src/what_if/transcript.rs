//! Plays a script as far as it goes, and tells what came of each line.

use super::outcome::{LineStatus, ScriptLine, tell_command};
use crate::run_report::Story;
use crate::scenario;
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{Command, Place};
use wavetank_explain::sentences::{CaptionText, end_sentence};
use wavetank_lessons::requote_script;
use wavetank_sim::Setup;
use wavetank_timeline::{Caption, Recording, Run};

/// The longest script that the page plays.
pub const LINES_MAX: usize = 500;
/// The same limit in bytes.
pub const BYTES_MAX: usize = 20_000;

/// The cluster that `wavetank run` takes by default.
pub(super) fn default_setup() -> Setup {
    Setup::new(5, 1)
}

/// Moves a script's first `option election` out of its setup. `None` if the setup has no such line.
fn keep_default_timeouts(text: &str) -> Option<String> {
    let number = *scenario::find_first_timeouts(&scenario::read_lines(text)).keys().next()?;
    let mut lines = Vec::from_iter(text.lines());
    lines.insert(number - 1, scenario::NO_PAUSE);
    Some(lines.join("\n"))
}

/// A played script.
pub struct Transcript {
    /// The run after the last line that has played.
    pub run: Run,
    /// All lines, also the empty ones.
    pub lines: Vec<ScriptLine>,
    /// The number of events before the first line.
    pub from: u64,
}

impl Transcript {
    /// Plays a script as `wavetank run` does.
    ///
    /// # Errors
    /// If the script is too long.
    pub fn play(text: &str) -> Result<Transcript, LocalizedText> {
        let text = text.trim_start_matches('\u{feff}').trim();
        if text.len() > BYTES_MAX || text.lines().count() > LINES_MAX {
            return Err(say!("script-too-long", lines = LINES_MAX, bytes = BYTES_MAX));
        }
        let (played, error) = scenario::play_until_error(text, &default_setup()).map_err(|it| it.what)?;
        let failure = played.unmet.as_ref().or(error.as_ref());
        let story = Story { run: &played.run, script: Some(&played) }.list_lines();
        let stop = played
            .rounds
            .first()
            .filter(|it| played.starts.first().is_none_or(|first| it.events.end <= first.events));
        let from = stop.map_or(0, |it| it.events.end);

        let mut lines: Vec<ScriptLine> = Vec::new();
        for (number, text) in (1..).zip(text.lines().map(str::trim)) {
            let warnings = played.warnings.iter().filter(|it| it.line == number);
            let mut line = ScriptLine {
                text: text.into(),
                status: LineStatus::Played,
                words: Vec::new(),
                summary: None,
                warnings: warnings.map(|it| it.what.to_string()).collect(),
                until: lines.last().map_or(from, |last| last.until),
            };
            match failure.filter(|failure| failure.line <= number) {
                _ if is_comment(text) => line.status = LineStatus::Comment,
                Some(failure) if failure.line == number => {
                    line.status = LineStatus::Failed;
                    line.words.push(end_sentence(&failure.what));
                }
                Some(_) => line.status = LineStatus::Unplayed,
                None if matches!(wavetank_console::parse_in(text, Place::Script), Ok(Command::Expect(_))) => {
                    line.words.push(say!("script-holds").into())
                }
                None => tell_command(&played, &story, number, &mut line),
            }
            lines.push(line);
        }
        Ok(Transcript { run: played.run, lines, from })
    }

    /// Plays the script that was stored with a recording, if it yields exactly that recording. One from release 0.7 or
    /// earlier may need quotes around some values first, or a line that keeps the default for its first timeouts.
    #[must_use]
    pub fn of_recording(text: &str, recording: &Recording) -> Option<Transcript> {
        let play = |text: &str| Transcript::play(text).ok().filter(|it| it.run.recording() == *recording);
        let play_either = |text: &str| play(text).or_else(|| play(&keep_default_timeouts(text)?));
        play_either(text).or_else(|| play_either(&requote_script(text)))
    }

    /// Returns the script.
    #[must_use]
    pub fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [&line.text, "\n"]).collect()
    }

    /// Returns the index of the line at which the script has stopped.
    #[must_use]
    pub fn failure(&self) -> Option<usize> {
        self.lines.iter().position(|line| line.status == LineStatus::Failed)
    }

    /// Returns how many lines have begun at the moment after `events` events. A new line goes after them.
    #[must_use]
    pub fn count_done(&self, events: u64) -> usize {
        let is_open = |(at, line): (usize, &ScriptLine)| {
            line.until > events && self.count_events(at) >= events || line.status == LineStatus::Failed
        };
        let next = self.lines.iter().enumerate().position(is_open).unwrap_or(self.lines.len());
        // The comments before it belong to that command, or are steps that are still to come.
        self.lines[..next]
            .iter()
            .rposition(|line| line.status != LineStatus::Comment)
            .map_or(0, |last| last + 1)
    }

    /// Returns the number of events after this many lines.
    #[must_use]
    pub fn count_events(&self, lines: usize) -> u64 {
        self.lines[..lines.min(self.lines.len())].last().map_or(self.from, |line| line.until)
    }

    /// Whether the line at this index is a step: it changes the run, is a round, or ends a comment that stands alone.
    #[must_use]
    pub fn is_step(&self, at: usize) -> bool {
        self.is_move(at) || self.stands_alone(at) && at >= self.count_opening()
    }

    fn is_move(&self, at: usize) -> bool {
        self.lines.get(at).is_some_and(|line| line.summary.is_some() || self.changes_run(at))
    }

    /// Whether this is a comment that an empty line or the script's end follows.
    fn stands_alone(&self, at: usize) -> bool {
        let is_comment =
            |line: &ScriptLine| line.status == LineStatus::Comment && read_comment(&line.text).is_some();
        self.lines.get(at).is_some_and(is_comment)
            && self.lines.get(at + 1).is_none_or(|next| next.text.is_empty())
            && self.failure().is_none_or(|failure| at < failure)
    }

    /// Returns how many lines belong to the opening picture: the setup with the comments above it, or else a first comment
    /// that stands alone.
    fn count_opening(&self) -> usize {
        let first_move = (0..self.lines.len()).find(|at| self.is_move(*at)).unwrap_or(self.lines.len());
        let setup = self.lines[..first_move].iter().rposition(|line| line.status == LineStatus::Played);
        let setup = setup.map_or(0, |last| last + 1);
        if self.read_comments(0..setup).is_empty() {
            (setup..first_move).find(|at| self.stands_alone(*at)).map_or(setup, |last| last + 1)
        } else {
            setup
        }
    }

    fn read_comments(&self, lines: Range<usize>) -> Vec<String> {
        self.lines[lines].iter().filter_map(|line| read_comment(&line.text)).map(String::from).collect()
    }

    /// Returns the author's caption of the opening picture.
    #[must_use]
    pub fn opening(&self) -> Option<CaptionText> {
        let comments = self.read_comments(0..self.count_opening());
        (!comments.is_empty()).then(|| CaptionText::of_parts(comments))
    }

    fn changes_run(&self, at: usize) -> bool {
        self.lines[at].until > self.count_events(at)
    }

    /// Returns the comments that lead the caption of the line at this index: all that no earlier caption has shown.
    #[must_use]
    pub fn lead(&self, at: usize) -> Vec<String> {
        if !self.changes_run(at) && !self.stands_alone(at) {
            return Vec::new();
        }
        let shown = (0..at).rfind(|before| self.changes_run(*before) || self.stands_alone(*before));
        let first = shown.map_or(0, |before| before + 1).max(self.count_opening());
        self.read_comments(first.min(at + 1)..at + 1)
    }

    /// Returns the caption of the line at this index. The first of its comments is the headline, and its outcome follows them.
    #[must_use]
    pub fn caption(&self, at: usize) -> CaptionText {
        let line = &self.lines[at];
        let words = match &line.summary {
            Some(summary) => vec![summary.text.clone(), summary.detail.clone()],
            None => line.words.clone(),
        };
        let comments = self.lead(at);
        let count = if comments.is_empty() { 2 } else { 1 };
        CaptionText::of_parts(comments.into_iter().chain(words.into_iter().take(count)))
    }

    /// Returns a caption for each line that changes the run.
    #[must_use]
    pub fn captions(&self) -> Vec<Caption> {
        let changing = (0..self.lines.len()).filter(|at| self.changes_run(*at));
        changing.map(|at| self.caption(at).until(self.lines[at].until)).collect()
    }
}

fn is_comment(line: &str) -> bool {
    line.is_empty() || line.starts_with('#')
}

/// Returns the words of a line's comment.
fn read_comment(line: &str) -> Option<&str> {
    let comment = &line[wavetank_console::before_comment(line).len()..];
    Some(comment.trim_start().trim_start_matches('#').trim()).filter(|comment| !comment.is_empty())
}
