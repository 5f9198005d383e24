//! Reads the console's replies and completions from the run.

use crate::console::{Line, Shell, complete};
use crate::ui::state::tank::Tank;

/// Attaches a shell to the run, skipping the replies that client C1 has already received.
pub fn attach(tank: &Tank, shell: &mut Shell) {
    tank.with(|run| shell.attach(run));
}

/// Returns the replies that client C1 has received since the last poll.
pub fn news(tank: &Tank, shell: &mut Shell) -> Vec<Line> {
    tank.with(|run| shell.poll(run))
}

/// Returns the completions of a partly typed line.
pub fn completions(tank: &Tank, line: &str) -> Vec<String> {
    tank.with(|run| complete(line, run))
}
