//! All errors of a lesson as one error, which `?` can pass on. A `Vec` cannot implement `Error`.

use super::{Lesson, LessonError, parse};
use std::fmt;
use std::str::FromStr;

/// The errors in a lesson file, as `text.parse::<Lesson>()` returns them. It prints one on each line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LessonErrors {
    /// The errors, sorted by line.
    pub errors: Vec<LessonError>,
}

impl From<Vec<LessonError>> for LessonErrors {
    fn from(errors: Vec<LessonError>) -> LessonErrors {
        LessonErrors { errors }
    }
}

impl fmt::Display for LessonErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines: Vec<String> = self.errors.iter().map(LessonError::to_string).collect();
        f.write_str(&lines.join("\n"))
    }
}

impl std::error::Error for LessonErrors {}

impl FromStr for Lesson {
    type Err = LessonErrors;

    fn from_str(text: &str) -> Result<Lesson, LessonErrors> {
        Ok(parse(text)?)
    }
}
