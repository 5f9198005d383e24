//! Converts translatable messages to strings in the current language.

use super::formatter::CatalogueMessageFormatter;
use super::localized_text::{LocalizedText, LocalizedTextArgument};
use super::name_style::{DefaultNameSpelling, NameSpellingStyle};
use serde::{Serialize, Serializer};
use std::fmt;

impl LocalizedText {
    /// Formats the message, with its names spelled in the given style.
    #[must_use]
    pub fn format_with(&self, names: &dyn NameSpellingStyle) -> String {
        CatalogueMessageFormatter::new(names).format_message(self)
    }
}

impl LocalizedTextArgument {
    /// Formats the argument, with its names spelled in the given style.
    #[must_use]
    pub fn format_with(&self, names: &dyn NameSpellingStyle) -> String {
        CatalogueMessageFormatter::new(names).format_argument(self)
    }
}

impl fmt::Display for LocalizedText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with(&DefaultNameSpelling))
    }
}

/// Many functions return a message as their error.
impl std::error::Error for LocalizedText {}

impl fmt::Display for LocalizedTextArgument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with(&DefaultNameSpelling))
    }
}

/// A message is serialised as its formatted text.
impl Serialize for LocalizedText {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl From<LocalizedText> for String {
    fn from(text: LocalizedText) -> String {
        text.to_string()
    }
}
