//! Prints reports and errors, with control characters escaped and verdicts in colour.

use crate::exit::{CliError, CliOutcome, write_error};
use crate::progress;
use clap::builder::styling::{AnsiColor, Style};
use std::fmt;
use std::io::{self, Write};
use std::path::Path;
use wavetank_interop::import::printable;

/// A report in which verdicts are marked for colouring. Styles are kept apart from the text, so that a quoted file can't
/// forge them.
#[derive(Default)]
pub struct StyledTerminalText(Vec<(Style, String)>);

impl StyledTerminalText {
    pub fn plain(text: impl Into<String>) -> StyledTerminalText {
        StyledTerminalText(vec![(Style::new(), text.into())])
    }

    /// Returns a text whose first line is a verdict: green for success, red for a negative result, and otherwise yellow.
    pub fn verdict(outcome: CliOutcome, text: &str) -> StyledTerminalText {
        let colour = match outcome {
            CliOutcome::Success => AnsiColor::Green,
            CliOutcome::Negative => AnsiColor::Red,
            CliOutcome::LimitReached | CliOutcome::Interrupted => AnsiColor::Yellow,
        };
        let (first, rest) = text.split_at(text.find('\n').unwrap_or(text.len()));
        StyledTerminalText(vec![(colour.on_default().bold(), first.into()), (Style::new(), rest.into())])
    }

    pub fn append(&mut self, other: StyledTerminalText) {
        self.0.extend(other.0);
    }

    pub fn push_str(&mut self, text: &str) {
        self.append(StyledTerminalText::plain(text));
    }

    pub fn push_verdict(&mut self, outcome: CliOutcome, text: &str) {
        self.append(StyledTerminalText::verdict(outcome, text));
    }

    /// Prints on standard output. A closed pipe is no error, so that the command keeps its exit code.
    pub fn print(&self) -> Result<(), CliError> {
        match self.write_to(anstream::stdout()) {
            Err(why) if why.kind() != io::ErrorKind::BrokenPipe => {
                Err(write_error(Path::new("standard output"), &why))
            }
            _ => Ok(()),
        }
    }

    /// Prints on standard error, where a failed write can't be reported.
    pub fn eprint(&self) {
        let _ = self.write_to(anstream::stderr());
    }

    fn write_to(&self, mut stream: impl Write) -> io::Result<()> {
        progress::suspend(|| {
            for (style, text) in &self.0 {
                write!(stream, "{style}{}{style:#}", escape_controls(text))?;
            }
            stream.flush()
        })
    }
}

impl fmt::Write for StyledTerminalText {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.push_str(text);
        Ok(())
    }
}

/// Whether the terminal understands no escape sequences.
pub fn is_dumb() -> bool {
    std::env::var_os("TERM").is_some_and(|term| term == "dumb")
}

/// Prints plain text on standard output.
pub fn print_report(text: &str) -> Result<(), CliError> {
    StyledTerminalText::plain(text).print()
}

/// Prints the error that ends a command, with the prefix that clap gives its own. It may have several lines.
pub fn print_error(message: &str) {
    let mut text = StyledTerminalText::verdict(CliOutcome::Negative, "error:");
    text.push_str(&format!(" {message}\n"));
    text.eprint();
}

/// Prints a warning or a remark on standard error.
pub fn print_diagnostic(message: &str) {
    StyledTerminalText::plain(format!("wavetank: {message}\n")).eprint();
}

/// Escapes control characters other than line breaks and tabs, since the text may quote a file. JSON keeps
/// its value.
pub fn escape_controls(text: &str) -> String {
    let pieces = text
        .split_inclusive(['\n', '\t'])
        .map(|piece| piece.split_at(piece.trim_end_matches(['\n', '\t']).len()));
    pieces.map(|(words, end)| printable(words) + end).collect()
}
