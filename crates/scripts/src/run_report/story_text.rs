//! Prints the story of a run, with a script's rounds and answers in their places.

use super::totals::pluralise;
use crate::scenario::{Scenario, ToldRound};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use wavetank_console::ConsoleOutput;
use wavetank_explain::story::{StoryLine, story};
use wavetank_timeline::Run;

/// The most events whose story is told. They are all in memory at once.
pub const EVENTS_MAX: usize = 200_000;
/// How many lines of a long stretch of routine are printed.
const ROUTINE_SHOWN: usize = 3;

/// Lays out the rows of a table, of which the first is its head.
pub(super) type TableFormatter = fn(Vec<Vec<String>>) -> String;

/// A run to be told.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    /// The run, with the events that it has kept.
    pub run: &'a Run,
    /// The script that has made the run, or a longer one.
    pub script: Option<&'a Scenario>,
}

/// A line of the narrator's, or a round. No text has its full stop.
pub(crate) struct Line {
    pub(super) at_us: u64,
    pub(crate) events: Vec<u64>,
    pub(super) whole: String,
    /// The event after which the line is told.
    place: u64,
    pub(crate) headline: String,
    pub(crate) details: Vec<String>,
    /// What the headline and the details leave out. They are a caption, and the terminal has room for more.
    rest: String,
    pub(crate) is_routine: bool,
}

impl Line {
    fn of_narrator(line: &StoryLine, run: &Run) -> Line {
        let mut shown = line.list_sentences(run);
        if line.is_routine {
            shown.truncate(1);
        }
        let mut rest = line.list_all_sentences();
        rest.retain(|sentence| !shown.contains(sentence));

        let mut sentences = shown.into_iter();
        Line {
            at_us: line.at_us,
            events: line.events.iter().map(|event| event.0).collect(),
            whole: line.sentence.text.to_string(),
            place: line.sentence.about.event.0,
            headline: sentences.next().unwrap_or_default(),
            details: sentences.collect(),
            rest: rest.join(". "),
            is_routine: line.is_routine,
        }
    }

    fn of_round(round: &ToldRound) -> Line {
        let mut sentences = round.story.sentences.iter().cloned();
        Line {
            at_us: round.at_us,
            events: round.events.clone().collect(),
            whole: round.story.sentences.join(". "),
            place: round.events.start,
            headline: sentences.next().unwrap_or_default(),
            details: sentences.collect(),
            rest: String::new(),
            is_routine: false,
        }
    }
}

impl Story<'_> {
    /// Returns the narrator's lines, with one line for each round in the place of its single messages.
    pub(crate) fn list_lines(self) -> Vec<Line> {
        let run = self.run;
        let rounds = self.script.map_or(&[][..], |script| &script.rounds);
        let rounds = &rounds[..rounds.partition_point(|round| round.events.end <= run.world().events())];
        let is_in_round = |event: u64| {
            let round = rounds.get(rounds.partition_point(|round| round.events.end <= event));
            round.is_some_and(|round| round.events.contains(&event))
        };

        let mut lines = Vec::new();
        let mut waiting = rounds.iter().peekable();
        for line in story(run) {
            let line = Line::of_narrator(&line, run);
            let first = line.events.first().copied().unwrap_or(line.place);
            while let Some(round) = waiting.next_if(|round| round.events.start <= first) {
                lines.push(Line::of_round(round));
            }
            if !is_in_round(first) {
                lines.push(line);
            }
        }
        lines.extend(waiting.map(Line::of_round));
        lines
    }

    /// Formats the story as text.
    #[must_use]
    pub fn format(self, format_table: TableFormatter) -> String {
        let run = self.run;
        let mut text = String::new();
        if let Some(first) = run.events().front().filter(|first| first.id.0 > 0) {
            let events = pluralise(first.id.0, "event");
            let _ = writeln!(text, "The story leaves out the first {events}. --until shows an earlier part.");
        }

        // Where rounds have kept time at zero, the times would say nothing.
        let has_times = run.world().now_us() > 0 || self.script.is_none_or(|script| script.rounds.is_empty());
        let width = (run.world().now_us() / 1000).to_string().len();
        let margin = " ".repeat(if has_times { width + " ms  ".len() } else { 0 });

        let answers = self.script.iter().flat_map(|script| &script.answers);
        let mut answers = answers.filter(|(events, _)| *events <= run.world().events()).peekable();
        let all = self.list_lines();
        let mut told = BTreeSet::new();
        for lines in all.chunk_by(|one, next| one.is_routine && next.is_routine) {
            let shown = if lines.len() > 2 * ROUTINE_SHOWN { ROUTINE_SHOWN } else { lines.len() };
            for line in &lines[..shown] {
                while let Some((_, answer)) = answers.next_if(|(events, _)| *events <= line.place) {
                    text += &format_answer(answer, format_table);
                }
                if has_times {
                    let _ = write!(text, "{:width$} ms  ", line.at_us / 1000);
                }
                let _ = writeln!(text, "{}.", line.headline);
                for detail in line.details.iter().chain([&line.rest]) {
                    // Routine doesn't repeat a reason.
                    if !detail.is_empty() && (told.insert(detail) || !line.is_routine) {
                        let _ = writeln!(text, "{margin}  {detail}.");
                    }
                }
            }
            if shown < lines.len() {
                let more = lines.len() - shown;
                let _ = writeln!(text, "{margin}… {more} more lines of repeats or background requests.");
            }
        }
        text.extend(answers.map(|(_, answer)| format_answer(answer, format_table)));
        text.trim_end_matches('\n').to_owned() + "\n\n"
    }
}

fn format_answer(answer: &ConsoleOutput, format_table: TableFormatter) -> String {
    match answer {
        ConsoleOutput::Table { head, rows } => {
            format!("\n{}\n", format_table(std::iter::once(head).chain(rows).cloned().collect()))
        }
        ConsoleOutput::Text(text) => format!("{text}\n"),
        _ => String::new(),
    }
}
