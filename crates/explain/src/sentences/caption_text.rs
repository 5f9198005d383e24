//! A caption's two parts, as whole sentences.

use super::formatting::{list_spelled_sentences, sentence_separator};
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{
    DefaultNameSpelling, LocalizedText, LocalizedTextArgument, NameSpellingStyle, say,
};
use wavetank_timeline::{CAPTION_MAX, Caption};

/// A headline and its detail, both as whole sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaptionText {
    /// The large line, by which lists name the caption.
    pub headline: String,
    /// The smaller text below it, which may be empty.
    pub detail: String,
}

impl CaptionText {
    /// Adds the full stops that are missing.
    pub fn new(headline: impl ToString, detail: impl ToString) -> CaptionText {
        CaptionText { headline: end_sentence(headline), detail: end_sentence(detail) }
    }

    /// Makes the first part the headline, and the others the detail.
    pub fn of_parts(parts: impl IntoIterator<Item = String>) -> CaptionText {
        let mut parts = parts.into_iter().filter(|part| !part.is_empty()).map(end_sentence);
        CaptionText { headline: parts.next().unwrap_or_default(), detail: Vec::from_iter(parts).join(" ") }
    }

    /// Makes a message's first sentence the headline. Only the catalogue's words end a sentence, and never an argument.
    #[must_use]
    pub fn of_message(message: &LocalizedText) -> CaptionText {
        CaptionText::of_spelled(&message.clone().into(), &DefaultNameSpelling)
    }

    /// Like [`Self::of_message`], with the names as this reader spells them.
    #[must_use]
    pub fn of_spelled(text: &LocalizedTextArgument, names: &dyn NameSpellingStyle) -> CaptionText {
        let mut sentences = list_spelled_sentences(text, names).into_iter();
        let headline = sentences.next().unwrap_or_default();
        CaptionText::new(headline, Vec::from_iter(sentences).join(&sentence_separator()))
    }

    /// Moves all but the headline's first line to the detail. An exception's text may have many.
    #[must_use]
    pub fn break_headline(self) -> CaptionText {
        let Some((first, rest)) = self.headline.split_once('\n') else { return self };
        CaptionText { headline: first.into(), detail: format!("{rest} {}", self.detail).trim_end().into() }
    }

    /// Returns the text of a run's caption.
    #[must_use]
    pub fn of_caption(caption: &Caption) -> CaptionText {
        CaptionText::new(&caption.headline, &caption.detail)
    }

    /// Makes this the caption that ends after `until` events, within the limit of a document.
    #[must_use]
    pub fn until(self, until: u64) -> Caption {
        let headline: String = self.headline.chars().take(CAPTION_MAX - 1).collect();
        let detail = self.detail.chars().take(CAPTION_MAX - 1 - headline.chars().count()).collect();
        Caption { until, headline, detail }
    }

    /// Returns the headline without its full stop, as a list shows it.
    #[must_use]
    pub fn title(&self) -> &str {
        self.headline.strip_suffix(&say!("full-stop").to_string()).unwrap_or(&self.headline)
    }
}

/// Adds a full stop, unless the text is empty or already ends in punctuation or a line break.
pub fn end_sentence(text: impl ToString) -> String {
    let text = text.to_string();
    let has_stop = text.is_empty() || text.ends_with(['.', '。', '?', '？', '!', '！', '…', ':', '：', '\n']);
    if has_stop { text } else { format!("{text}{}", say!("full-stop")) }
}
