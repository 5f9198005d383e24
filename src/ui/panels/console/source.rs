//! Reads from the run what the console tells and offers.

use crate::console::{Line, Shell, complete};
use crate::ui::tank::Tank;

/// Attaches a shell to the run: the replies that C1 has received so far are no news to it.
pub fn attach(tank: &Tank, shell: &mut Shell) {
    tank.with(|run| shell.attach(run));
}

/// What C1 has learnt since the shell last asked.
pub fn news(tank: &Tank, shell: &mut Shell) -> Vec<Line> {
    tank.with(|run| shell.poll(run))
}

/// The ways in which a line could go on.
pub fn completions(tank: &Tank, line: &str) -> Vec<String> {
    tank.with(|run| complete(line, run))
}
