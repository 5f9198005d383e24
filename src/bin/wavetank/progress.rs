//! The progress line.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};
use wavetank::import::printable;

/// How far it is, on a terminal; in a pipe it is quiet.
pub struct ProgressLine {
    shown: Option<Instant>,
    terminal: bool,
}

/// How often a line is shown anew.
const EVERY: Duration = Duration::from_millis(200);

impl ProgressLine {
    pub fn new() -> ProgressLine {
        ProgressLine { shown: None, terminal: io::stderr().is_terminal() }
    }

    /// Shows a line in the place of the one before, if it is time to.
    pub fn show(&mut self, line: impl FnOnce() -> String) {
        if !self.terminal || self.shown.is_some_and(|shown| shown.elapsed() < EVERY) {
            return;
        }
        self.shown = Some(Instant::now());
        let _ = write!(io::stderr(), "\r\x1b[K{}", printable(&line()));
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.terminal && self.shown.is_some() {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
    }
}
