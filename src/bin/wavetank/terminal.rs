//! Prints reports and errors.

use crate::exit::{CliError, write_error};
use std::io::{self, Write};
use std::path::Path;
use wavetank::import::printable;

/// Escapes control characters other than line breaks and tabs, since the text may quote a file. JSON keeps
/// its value.
pub fn for_terminal(text: &str) -> String {
    let pieces = text
        .split_inclusive(['\n', '\t'])
        .map(|piece| piece.split_at(piece.trim_end_matches(['\n', '\t']).len()));
    pieces.map(|(words, end)| printable(words) + end).collect()
}

/// Prints a text that ends with its last line.
pub fn say(text: &str) -> Result<(), CliError> {
    let mut out = io::stdout().lock();
    let written = out.write_all(for_terminal(text).as_bytes()).and_then(|()| out.flush());
    written.map_err(|why| write_error(Path::new("standard output"), &why))
}

/// Prints what a command has come to. The result stands, whether or not anybody reads it.
pub fn report(text: &str) -> Result<(), CliError> {
    match say(text) {
        Err(CliError::PipeClosed) => Ok(()),
        done => done,
    }
}

/// Prints an error or a warning on standard error, ignoring a failed write.
pub fn complain(sentence: &str) {
    let _ = writeln!(io::stderr(), "wavetank: {}", for_terminal(sentence));
}
