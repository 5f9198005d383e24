//! Prints the story of a run, with the answers to a file's commands in their places.

use crate::formatting::{format_table, pluralise};
use serde::Serialize;
use std::fmt::Write as _;
use wavetank::console::ConsoleOutput;
use wavetank::story::story;
use wavetank::timeline::Run;

/// The most events whose story is told. They are all in memory at once.
pub const EVENTS_MAX: usize = 200_000;
/// How many lines of a long stretch of routine are printed.
const ROUTINE_SHOWN: usize = 3;

/// A line of the story in JSON output.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StoryLineJson {
    at_us: u64,
    events: Vec<u64>,
    text: String,
}

pub fn to_json(run: &Run) -> Vec<StoryLineJson> {
    let lines = story(run).into_iter().map(|line| StoryLineJson {
        at_us: line.at_us,
        events: line.events.iter().map(|event| event.0).collect(),
        text: format!("{}.", line.sentence.text),
    });
    lines.collect()
}

pub fn format(run: &Run, answers: &[(u64, ConsoleOutput)]) -> String {
    let mut text = String::new();
    if let Some(first) = run.events().front().filter(|first| first.id.0 > 0) {
        let _ = writeln!(
            text,
            "The story leaves out the first {}. --until shows an earlier part.",
            pluralise(first.id.0, "event")
        );
    }

    let width = (run.world().now_us() / 1000).to_string().len();
    let mut answers = answers.iter().filter(|(events, _)| *events <= run.world().events()).peekable();
    for lines in story(run).chunk_by(|one, next| one.is_routine && next.is_routine) {
        let shown = if lines.len() > 2 * ROUTINE_SHOWN { ROUTINE_SHOWN } else { lines.len() };
        for line in &lines[..shown] {
            while let Some((_, answer)) =
                answers.next_if(|(events, _)| *events <= line.sentence.about.event.0)
            {
                text += &format_answer(answer);
            }
            let told = line.headline(run);
            let _ = writeln!(text, "{:width$} ms  {}.", line.at_us / 1000, told.text);
            let details = [told.detail].into_iter().chain(line.words.iter().skip(2).map(ToString::to_string));
            for detail in details.filter(|detail| !detail.is_empty() && !line.is_routine) {
                let _ = writeln!(text, "{:width$}       {detail}.", "");
            }
        }
        if shown < lines.len() {
            let _ = writeln!(
                text,
                "{:width$}     … {} more lines of repeats or background requests.",
                "",
                lines.len() - shown
            );
        }
    }
    text.extend(answers.map(|(_, answer)| format_answer(answer)));
    text.trim_end_matches('\n').to_owned() + "\n\n"
}

fn format_answer(answer: &ConsoleOutput) -> String {
    match answer {
        ConsoleOutput::Table { head, rows } => {
            format!("\n{}\n", format_table(std::iter::once(head).chain(rows).cloned(), []))
        }
        ConsoleOutput::Text(text) => format!("{text}\n"),
        _ => String::new(),
    }
}
