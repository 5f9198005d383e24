//! Reads the text of lessons and courses: CommonMark with tables, and brackets that point at the picture.
//!
//! **Text never becomes HTML.** The result has no place for it, and only a [`LinkTarget`] can become a link.

mod blocks;
mod inline;
mod links;
mod reader;
mod spans;

pub use blocks::{Block, ColumnAlignment};
pub use links::LinkTarget;
pub(super) use links::is_below_folder;
pub(super) use reader::Document;
pub use spans::{InlineReferenceTarget, InlineSpan, Paragraph, to_plain_text};

use super::lesson_error::LessonError;

/// A parsed text. Its lines count from 1.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Prose {
    /// What is shown.
    pub blocks: Vec<Block>,
    /// The line and the address of each link that has a [`LinkTarget`].
    pub links: Vec<(usize, String)>,
    /// Brackets that point at nothing.
    pub errors: Vec<LessonError>,
    /// Markup that is not rendered.
    pub warnings: Vec<LessonError>,
}

/// Parses a text that stands alone.
#[must_use]
pub fn parse_blocks(text: &str) -> Prose {
    Document::new(text, true).parse_blocks(text, 1)
}
