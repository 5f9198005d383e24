//! The fewest moves that solve a challenge (its `par:`), and a greedy shrinker for when exhaustive search
//! does not apply.

use crate::markdown_line_parser::normalised;
use crate::{Lesson, LessonError, LessonScript, LessonTask};
use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;
use wavetank_base::i18n::say;

/// The suffix of a number that is only an upper bound.
const OR_FEWER: &str = " or fewer";
/// The most consecutive commands that [`shorten`] removes at once: an election with its messages.
const REMOVED_MAX: usize = 12;

/// The length of the shortest known solution, written as `4` or `12 or fewer`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FewestMoves {
    /// The number of moves.
    pub gestures: u32,
    /// Whether exhaustive search proved the number minimal. That search has no clocks, clients, snapshots or
    /// membership changes.
    pub proven: bool,
}

impl FromStr for FewestMoves {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<FewestMoves, ParseIntError> {
        let bound = text.strip_suffix(OR_FEWER);
        Ok(FewestMoves { gestures: bound.unwrap_or(text).parse()?, proven: bound.is_none() })
    }
}

impl fmt::Display for FewestMoves {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.gestures, if self.proven { "" } else { OR_FEWER })
    }
}

/// Removes commands from a solution while it still solves the task in no more moves. The remaining commands
/// keep their line numbers. `None` if the script is not a solution.
#[must_use]
pub fn shorten(task: &LessonTask, solution: &LessonScript) -> Option<(FewestMoves, LessonScript)> {
    let (mut moves, mut best) = (task.play(solution)?, solution.clone());
    loop {
        let before = best.moves.len();
        for length in (1..=REMOVED_MAX).rev() {
            for from in (0..best.moves.len()).rev() {
                let Some(shorter) = script_without_commands(task, &best, from, length) else { continue };
                if let Some(fewer) = task.play(&shorter).filter(|fewer| *fewer <= moves) {
                    (moves, best) = (fewer, shorter);
                }
            }
        }
        if best.moves.len() == before {
            return Some((FewestMoves { gestures: moves, proven: false }, best));
        }
    }
}

/// Shortens the solutions of the lesson that `text` holds. Returns a line `par:`, and the commands of the best.
///
/// # Errors
/// If no solution reaches the goals.
pub fn describe_shortest_known(lesson: &Lesson, text: &str) -> Result<String, LessonError> {
    let at = lesson.first_task();
    let task = lesson.task(at)?;
    let shortened = lesson.steps[at].solutions.iter().filter_map(|solution| shorten(&task, solution));
    let Some((par, script)) = shortened.min_by_key(|(par, _)| par.gestures) else {
        return Err(LessonError { line: lesson.steps[at].line, what: say!("lesson-par-unsolved") });
    };

    let text = normalised(text);
    let commands: Vec<&str> = script.moves.iter().filter_map(|one| text.lines().nth(one.line - 1)).collect();
    Ok(format!("par: {par}\n{}\n", commands.join("\n")))
}

/// The script without these commands, and without later ones that depended on them.
fn script_without_commands(
    task: &LessonTask,
    script: &LessonScript,
    from: usize,
    length: usize,
) -> Option<LessonScript> {
    let mut moves = [script.moves.get(..from)?, script.moves.get(from + length..)?].concat();
    let mut run = task.begun().clone();
    let mut shell = script.open_shell();
    moves.retain(|command| command.perform(&mut run, &mut shell).is_ok());
    Some(LessonScript { moves, ..*script })
}
