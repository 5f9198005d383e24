//! Fetches the summary's text, and splits it at its headings.

use crate::learn::markdown::{self, Block};
use crate::ui::browser::fetch;
use crate::ui::browser::language::{ENGLISH, PageLanguage};

/// A heading, and the text up to the next one.
pub struct SummarySection {
    /// The number of the heading's `#` signs.
    pub level: usize,
    pub title: String,
    /// The section's fragment in an address, without the `#`.
    pub anchor: String,
    pub blocks: Vec<Block>,
}

/// Fetches the summary in the page's language, or else in English.
pub async fn fetch_sections() -> Result<Vec<SummarySection>, String> {
    let language = PageLanguage::current();
    let mut text = fetch::text(&format!("summary/{}.md", language.code)).await;
    if text.is_err() && *language != ENGLISH {
        text = fetch::text("summary/en.md").await;
    }
    text.map(|text| split_sections(&text))
}

pub fn split_sections(text: &str) -> Vec<SummarySection> {
    let read = |part: &str| {
        let (heading, body) = part.split_once('\n').unwrap_or((part, ""));
        let (signs, title) = heading.trim_end().split_once(' ')?;
        Some(SummarySection {
            level: signs.len() + 1,
            title: title.into(),
            anchor: create_anchor(title),
            blocks: markdown::parse_blocks(body).blocks,
        })
    };
    format!("\n{text}").split("\n#").skip(1).filter_map(read).collect()
}

fn create_anchor(title: &str) -> String {
    let kept = title.chars().filter(|letter| letter.is_alphanumeric() || matches!(letter, ' ' | '-'));
    kept.map(|letter| if letter == ' ' { '-' } else { letter.to_ascii_lowercase() }).collect()
}
