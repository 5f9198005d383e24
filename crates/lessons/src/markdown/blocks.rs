//! The blocks of a text, and their form as plain paragraphs.

use super::{InlineSpan, Paragraph, to_plain_text};

/// A block of text.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Block {
    /// A paragraph. A block of code is one span that ends with a line break.
    Paragraph(Paragraph),
    /// A heading of any level.
    Heading(Paragraph),
    /// A quotation.
    Quote(Vec<Block>),
    /// A list.
    List {
        /// The first item's number. `None` for bullets.
        start: Option<u64>,
        /// The blocks of each item.
        items: Vec<Vec<Block>>,
    },
    /// A table.
    Table {
        /// How each column is aligned.
        columns: Vec<ColumnAlignment>,
        /// The cells of each row. The first row is the header.
        rows: Vec<Vec<Paragraph>>,
    },
    /// A picture from the text's folder or below.
    Picture {
        /// The alternative text.
        words: String,
        /// The path, as it was written.
        address: String,
    },
    /// A horizontal line.
    Rule,
}

/// Where the text stands in a table's column.
pub type ColumnAlignment = pulldown_cmark::Alignment;

impl Block {
    /// Returns a paragraph for each item and row. That of a picture comes with the picture's address.
    #[must_use]
    pub fn flatten(&self) -> Vec<(Paragraph, Option<&str>)> {
        match self {
            Block::Paragraph(text) => vec![(text.clone(), None)],
            Block::Heading(text) => vec![(vec![InlineSpan::Strong(to_plain_text(text))], None)],
            Block::Quote(blocks) => blocks.iter().flat_map(Block::flatten).collect(),
            Block::List { start, items } => {
                (0..).zip(items).flat_map(|(at, item)| flatten_item(start.map(|it| it + at), item)).collect()
            }
            Block::Table { rows, .. } => {
                rows.iter().map(|cells| (cells.join(&InlineSpan::Plain(" | ".into())), None)).collect()
            }
            Block::Picture { words, address } => {
                vec![(vec![InlineSpan::Plain(words.clone())], Some(address))]
            }
            Block::Rule => vec![(vec![InlineSpan::Plain("—".into())], None)],
        }
    }
}

fn flatten_item(number: Option<u64>, item: &[Block]) -> Vec<(Paragraph, Option<&str>)> {
    let marker = number.map_or("• ".into(), |number| format!("{number}. "));
    let mut paragraphs: Vec<_> = item.iter().flat_map(Block::flatten).collect();
    if let Some((text, _)) = paragraphs.first_mut() {
        match text.first_mut() {
            Some(InlineSpan::Plain(words)) => words.insert_str(0, &marker),
            _ => text.insert(0, InlineSpan::Plain(marker)),
        }
    }
    paragraphs
}
