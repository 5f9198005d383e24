//! Keeps an edit from changing what the lines above it did.
//!
//! A line can reach back in three ways. The first round stops time from the top of a script, and without the last one it
//! runs. A command adds a pause to the line before it, and a `wait` takes that pause away. The editor doesn't predict
//! these: it plays the script and compares.

use super::transcript::{BYTES_MAX, default_setup};
use crate::scenario::{self, Line, describes_cluster, find_first_timeouts, is_staged, read_lines};
use wavetank_console::Command;
use wavetank_timeline::TimedAction;

/// The line that stops time for the lines below it.
pub(super) const ROUNDS: &str = "rounds";

/// Whether a line only says how time passes.
pub(super) fn sets_clock(line: &Line) -> bool {
    matches!(line.command, Ok(Command::Manual(_) | Command::BeginRounds | Command::Settle | Command::Wait(0)))
}

/// What the lines above an index have done.
#[derive(PartialEq)]
enum Past {
    /// None of them is a move.
    Opening { is_stopped: bool },
    /// The number of their events, and their actions. These decide the events.
    Played(u64, Vec<TimedAction>),
}

fn read_past(text: &str, at: usize) -> Option<Past> {
    let lines = read_lines(text);
    let body = &lines[lines.iter().take_while(|line| describes_cluster(line)).count()..];
    let is_opening =
        |line: &&Line| line.command == Ok(Command::BeginRounds) || line.command == Ok(Command::Manual(false));
    let opening = body.first().filter(is_opening);
    if body.iter().skip(usize::from(opening.is_some())).all(|line| line.number > at) {
        // Nothing plays after an invalid line.
        let is_empty = body.first().is_none_or(|first| first.command.is_err());
        return Some(Past::Opening { is_stopped: is_empty || is_staged(&lines) });
    }

    let (played, _) = scenario::play_until_error(text, &default_setup()).ok()?;
    let (next, run) = (played.starts.iter().find(|start| start.line > at), &played.run);
    let (events, actions) =
        next.map_or((run.world().events(), run.actions().len()), |it| (it.events, it.actions));
    Some(Past::Played(events, run.actions()[..actions].to_vec()))
}

/// Whether no time passes in a script, so that no line has a pause.
fn is_always_stopped(text: &str) -> bool {
    let lines = read_lines(text);
    is_staged(&lines) && lines.iter().all(|line| line.command != Ok(Command::Manual(false)))
}

/// Joins the lines of an edited script, which are those of `old` up to the index `at`. If these would now do something
/// else, it adds the first of the `markers` that prevents that, or else stops time at the top.
pub(super) fn keep_past(old: &str, lines: &[&str], at: usize, markers: &[&str]) -> String {
    let plain = lines.join("\n");
    if plain.len() > BYTES_MAX || is_always_stopped(old) && is_always_stopped(&plain) {
        return plain;
    }
    // The first timeouts are a part of the setup, so they are meant to change the whole run.
    if find_first_timeouts(&read_lines(&plain)).contains_key(&(at + 1)) {
        return plain;
    }
    let past = read_past(old, at);
    if read_past(&plain, at) == past {
        return plain;
    }

    let top =
        read_lines(&plain).iter().take_while(|line| describes_cluster(line)).last().map_or(0, |it| it.number);
    let with = |index: usize, marker: &str| [&lines[..index], &[marker], &lines[index..]].concat().join("\n");
    let has_moves = matches!(past, Some(Past::Played(..)));
    let before_edit = markers.iter().filter(|_| has_moves).map(|marker| (with(at, marker), at));
    let at_top = (top <= lines.len()).then(|| (with(top, ROUNDS), at.max(top) + 1));
    let kept = before_edit.chain(at_top).find(|(text, at)| read_past(text, *at) == past);
    kept.map_or(plain, |(text, _)| text)
}
