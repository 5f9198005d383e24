//! A caption is stored as one text, with a line break between its headline and its detail.

use crate::{CAPTION_MAX, Caption};
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredCaption {
    until: u64,
    text: String,
}

wavetank_base::stored_as!(Caption, StoredCaption);

impl From<Caption> for StoredCaption {
    /// The line break is there even without a detail, so that the headline is never split.
    fn from(Caption { until, headline, detail }: Caption) -> StoredCaption {
        let headline = headline.chars().map(|it| if it == '\n' { ' ' } else { it }).take(CAPTION_MAX - 1);
        StoredCaption {
            until,
            text: headline.chain(['\n']).chain(detail.chars()).take(CAPTION_MAX).collect(),
        }
    }
}

impl From<StoredCaption> for Caption {
    fn from(StoredCaption { until, text }: StoredCaption) -> Caption {
        let (headline, detail) = text.split_once('\n').unwrap_or_else(|| split_first_sentence(&text));
        Caption { until, headline: headline.into(), detail: detail.into() }
    }
}

/// Guesses the headline of a caption that has no line break, as in earlier releases.
fn split_first_sentence(text: &str) -> (&str, &str) {
    let mut is_quoted = false;
    for (at, letter) in text.char_indices() {
        let (first, rest) = text.split_at(at + letter.len_utf8());
        // "e.g. this" and "Fig. 8" end no sentence.
        let goes_on =
            |rest: &str| rest.starts_with(|it: char| it.is_ascii_lowercase() || it.is_ascii_digit());
        match (letter, rest.strip_prefix(' ')) {
            ('‘' | '“', _) => is_quoted = true,
            ('’' | '”', _) => is_quoted = false,
            ('.', Some(rest)) if !is_quoted && !goes_on(rest) => return (first, rest),
            ('。', _) if !is_quoted => return (first, rest),
            _ => {}
        }
    }
    (text, "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_headline_ends_at_the_first_full_stop_that_ends_a_sentence() {
        assert_eq!(split_first_sentence("S1 wins. It leads. Good"), ("S1 wins.", "It leads. Good"));
        assert_eq!(split_first_sentence("S1 当选。它是领导者。"), ("S1 当选。", "它是领导者。"));
        for whole in ["C1 sends ‘Hi. You’ to S1", "See Fig. 8, e.g. here."] {
            assert_eq!(split_first_sentence(whole), (whole, ""));
        }
    }
}
