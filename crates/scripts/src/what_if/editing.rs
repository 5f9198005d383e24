//! Changes the text of a script.

use crate::scenario::{Line, describes_cluster, read_lines, stops_time};
use wavetank_console::{ClientRequest, Command};
use wavetank_sim::notation::ClusterStatePattern;

/// How much of a text is read to tell whether it is a script.
const SAMPLED_BYTES: usize = 4000;
/// A shorter text is more likely a slip than a story. Chinese has no spaces, so this counts bytes.
const PROSE_BYTES_MIN: usize = 40;
const STOP_TIME: &str = "manual";
const RUN_TIME: &str = "manual off";

/// Whether at least half of a text's lines are commands.
#[must_use]
pub fn is_script(text: &str) -> bool {
    let lines = read_lines(&text[..text.floor_char_boundary(SAMPLED_BYTES)]);
    !lines.is_empty() && 2 * lines.iter().filter(|line| line.command.is_ok()).count() >= lines.len()
}

/// Whether a text may be a story in words.
#[must_use]
pub fn is_prose(text: &str) -> bool {
    let letters = text.chars().filter(|it| it.is_alphabetic()).count();
    let has_words = text.trim().contains(char::is_whitespace) || !text.is_ascii();
    has_words
        && 2 * letters > text.chars().count()
        && text.trim().len() >= PROSE_BYTES_MIN
        && !is_script(text)
}

/// Whether a script does more than describe its cluster.
#[must_use]
pub fn has_moves(text: &str) -> bool {
    !read_lines(text).iter().all(describes_cluster)
}

/// Whether a text has a move other than a write. The rows of a typed state may look like writes.
#[must_use]
pub fn has_verbs(text: &str) -> bool {
    let is_move = |line: &Line| {
        !describes_cluster(line)
            && !matches!(line.command, Err(_) | Ok(Command::Ask(ClientRequest { from: None, .. })))
    };
    read_lines(text).iter().any(is_move)
}

/// Replaces the line at this index. An empty `new` deletes it.
#[must_use]
pub fn replace(text: &str, at: usize, new: &str) -> String {
    let mut lines = Vec::from_iter(text.lines());
    let Some(old) = lines.get(at).copied() else { return text.into() };
    lines.splice(at..=at, new.trim().lines());
    // Whoever changes this line wants time to run.
    if old == STOP_TIME { lines.join("\n") } else { keep_timing(text, lines.join("\n")) }
}

/// Returns where a line goes that is meant for this index: never above the lines that set up the cluster, its time, its
/// options and its rules.
#[must_use]
pub fn find_place(text: &str, at: usize) -> usize {
    let is_setup = |line: &&Line| {
        describes_cluster(line)
            || matches!(line.command, Ok(Command::Manual(_) | Command::Option(_) | Command::Rule(..)))
    };
    read_lines(text).iter().take_while(is_setup).last().map_or(at, |last| at.max(last.number))
}

/// Inserts lines before this index, or else below the setup. A line that describes the cluster goes to the top, in the place of its like.
#[must_use]
pub fn insert(text: &str, at: usize, new: &str) -> String {
    let is_state = !is_script(new) && ClusterStatePattern::parse_shorthand(new).is_ok();
    let new = if is_state { format!("state {new}") } else { new.trim().into() };
    let old = read_lines(text);
    let head = &old[..old.iter().take_while(|line| describes_cluster(line)).count()];
    let mut lines = Vec::from_iter(text.lines());

    match &read_lines(&new)[..] {
        [added] if describes_cluster(added) => {
            let likes = Vec::from_iter(head.iter().filter(|it| replaces(added, it)).map(|it| it.number - 1));
            likes.iter().rev().for_each(|at| _ = lines.remove(*at));
            lines.insert(likes.first().copied().unwrap_or(head.last().map_or(0, |it| it.number)), &new);
        }
        _ => lines.insert(find_place(text, at).min(lines.len()), &new),
    }
    keep_timing(text, lines.join("\n"))
}

/// Adds pasted lines. If the script has no moves yet, they play as they would in a file of their own.
#[must_use]
pub fn paste(text: &str, at: usize, new: &str) -> String {
    match read_lines(new).first() {
        _ if has_moves(text) => insert(text, at, new),
        Some(first) if describes_cluster(first) => new.into(),
        _ => format!("{text}{new}"),
    }
}

/// Whether a line about the cluster says all that an older one did. A state has a number of servers, but not the reverse.
fn replaces(new: &Line, old: &Line) -> bool {
    let is_seed = |line: &Line| matches!(line.command, Ok(Command::Seed(_)));
    let is_state = |line: &Line| matches!(line.command, Ok(Command::Open(_)));
    is_seed(new) == is_seed(old) && (is_state(new) || !is_state(old))
}

/// Whether time passes at the start of a script.
#[derive(PartialEq)]
enum Timing {
    Stopped,
    /// The script begins with `manual off`.
    Running,
    /// It passes only because no line is a round.
    Implied,
}

fn read_timing(lines: &[Line]) -> Timing {
    match lines.iter().find(|line| !describes_cluster(line)).map(|first| &first.command) {
        Some(Ok(Command::Manual(false))) => Timing::Running,
        // Nothing plays after an invalid line.
        None | Some(Err(_) | Ok(Command::Manual(true))) => Timing::Stopped,
        Some(_) if lines.iter().any(stops_time) => Timing::Stopped,
        Some(_) => Timing::Implied,
    }
}

/// The first round stops time from the top of a script, and without the last one it runs. Either would tell another story
/// than the picture has shown, so a line then says how time passes.
fn keep_timing(old: &str, new: String) -> String {
    let read = read_lines(&new);
    let (head, body) = read.split_at(read.iter().take_while(|line| describes_cluster(line)).count());
    // A first line that stops time comes before the whole story, so it changes no earlier line.
    let is_stopped_later = body.first().is_some_and(|first| first.command.is_ok() && !is_stop(first));
    let line = match (read_timing(&read_lines(old)), read_timing(&read)) {
        (Timing::Stopped, Timing::Implied) => STOP_TIME,
        (Timing::Implied, Timing::Stopped) if is_stopped_later => RUN_TIME,
        _ => return new,
    };
    let mut lines = Vec::from_iter(new.lines());
    lines.insert(head.last().map_or(0, |line| line.number), line);
    lines.join("\n")
}

fn is_stop(line: &Line) -> bool {
    stops_time(line) || line.command == Ok(Command::Manual(true))
}
