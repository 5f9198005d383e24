//! The error that the readers of lessons and of their Markdown share.

use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::shortened;

/// An error in a lesson file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonError {
    /// The line, from 1.
    pub line: usize,
    /// The error and how to fix it, in full sentences.
    pub what: LocalizedText,
}

impl LessonError {
    /// Returns the message, with long quotations shortened.
    #[must_use]
    pub fn sentence(&self) -> String {
        shortened(self.what.to_string())
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("lesson-flaw", line = self.line.to_string(), what = self.sentence()).fmt(f)
    }
}

impl std::error::Error for LessonError {}
