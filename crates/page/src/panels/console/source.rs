//! Reads the console's replies and completions from the run.

use crate::state::run_store::RunStore;
use wavetank_console::{ConsoleOutput, ConsoleShell, complete};

/// Attaches a shell to the run, skipping the replies that the user's clients have already received.
pub fn attach(run_store: &RunStore, shell: &mut ConsoleShell) {
    run_store.with_run(|run| shell.attach(run));
}

/// Returns the replies that the user's clients have received since the last poll.
pub fn poll_replies(run_store: &RunStore, shell: &mut ConsoleShell) -> Vec<ConsoleOutput> {
    run_store.with_run(|run| shell.poll(run))
}

/// Returns the completions of a partly typed line.
pub fn completions(run_store: &RunStore, line: &str) -> Vec<String> {
    run_store.with_run(|run| complete(line, run))
}

/// Returns the number of actions up to the current moment.
pub fn count_actions(run_store: &RunStore) -> usize {
    run_store.with_run(|run| run.actions().len())
}
