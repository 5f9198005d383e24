//! Converts translatable messages to strings in the current language.

use super::catalogue::MessageFormatter;
use super::name_style::{DefaultNames, NameStyle};
use super::said::{Arg, Said};
use serde::{Serialize, Serializer};
use std::fmt;

impl Said {
    /// Formats the message, with its names spelled in the given style.
    #[doc(hidden)]
    #[must_use]
    pub fn format_with(&self, names: &dyn NameStyle) -> String {
        MessageFormatter::new(names).format_message(self)
    }
}

impl Arg {
    /// Formats the argument, with its names spelled in the given style.
    #[doc(hidden)]
    #[must_use]
    pub fn format_with(&self, names: &dyn NameStyle) -> String {
        MessageFormatter::new(names).format_argument(self)
    }
}

impl fmt::Display for Said {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with(&DefaultNames))
    }
}

impl fmt::Display for Arg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with(&DefaultNames))
    }
}

/// A message is serialised as its formatted text.
impl Serialize for Said {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl From<Said> for String {
    fn from(said: Said) -> String {
        said.to_string()
    }
}
