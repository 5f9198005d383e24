//! Helpers for error messages: spelling suggestions, and safe quoting of the user's input.

use crate::i18n::{LocalizedText, say};
use std::borrow::Cow;

/// Words with more characters get no suggestion.
const WORD_MAX: usize = 30;

/// Returns the name closest to a misspelled word, if one is close enough.
pub fn nearest<'a>(word: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let length = word.chars().count();
    if length > WORD_MAX {
        return None;
    }

    let word = word.to_ascii_lowercase();
    let bearable = (length / 3).clamp(1, 3);
    // An edit changes the length by at most one, and lengths are much quicker to compare.
    let names = names.filter(|name| name.chars().count().abs_diff(length) <= bearable);
    // Swapping two neighbouring letters counts as one edit.
    let distances = names.map(|name| (strsim::osa_distance(&word, &name.to_ascii_lowercase()), name));
    let (least, name) = distances.min_by_key(|(distance, _)| *distance)?;
    (least <= bearable).then_some(name)
}

/// Returns the name to suggest for an unknown word: the first that begins with it, or else the [`nearest`].
pub fn suggest<'a>(word: &str, names: impl Iterator<Item = &'a str> + Clone) -> Option<&'a str> {
    let begins_so =
        |name: &&str| name.get(..word.len().max(1)).is_some_and(|it| it.eq_ignore_ascii_case(word));
    names.clone().find(begins_so).or_else(|| nearest(word, names))
}

/// The maximum length of an error message, in characters.
const SENTENCE_MAX: usize = 400;

/// Shortens a long error message in the middle, keeping the problem at its start and the position at its end.
pub fn shortened(sentence: String) -> String {
    shortened_to(SENTENCE_MAX, sentence)
}

/// Keeps at most `most` characters of a text, and replaces its middle with an ellipsis.
pub fn shortened_to(most: usize, text: String) -> String {
    let count = text.chars().count();
    if count <= most {
        return text;
    }
    let begin = text.chars().take(most / 2);
    let end = text.chars().skip(count - most / 2);
    begin.chain(['…']).chain(end).collect()
}

/// Makes untrusted text safe for a terminal, by escaping control and bidirectional characters as in `\u001b`.
#[must_use]
pub fn printable(text: &str) -> Cow<'_, str> {
    let steers = |letter: char| {
        letter.is_control() || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    if !text.contains(steers) {
        return text.into();
    }

    let shown =
        |letter: char| if steers(letter) { format!("\\u{:04x}", u32::from(letter)) } else { letter.into() };
    text.chars().map(shown).collect::<String>().into()
}

/// Why a JSON text could not be parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JsonParseError {
    /// The parser's message.
    why: String,
    /// Whether the text ends too early, rather than being malformed.
    is_truncated: bool,
}

impl JsonParseError {
    /// Creates the error for a complete text that lacks something required.
    #[must_use]
    pub fn lacks(what: LocalizedText) -> JsonParseError {
        JsonParseError { why: what.into(), is_truncated: false }
    }

    /// Returns the message for the user. `what` is the expected content: `run` or `recording`.
    #[must_use]
    pub fn message(&self, what: &str) -> LocalizedText {
        let why = self.why.as_str();
        if self.is_truncated { say!("error-cut-off", what, why) } else { say!("error-not-valid", what, why) }
    }
}

impl From<&serde_json::Error> for JsonParseError {
    fn from(why: &serde_json::Error) -> JsonParseError {
        JsonParseError { why: parser_message(why), is_truncated: why.is_eof() }
    }
}

/// Returns `serde_json`'s message without the names of Rust types, which mean nothing to users.
#[must_use]
pub fn parser_message(why: &serde_json::Error) -> String {
    let why = why.to_string();
    let plain = match why.rsplit_once("expected struct ") {
        Some((found, expected)) => {
            let place = expected.find(" at line").map_or("", |at| &expected[at..]);
            format!("{found}{}{place}", say!("error-expected-object"))
        }
        None => why,
    };
    shortened(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_with_a_slip_in_it_is_recognised_and_a_strange_one_is_not() {
        let names = ["leader", "lastTerm", "commit"];
        let table = [
            ("leadre", Some("leader")),
            ("LASTTREM", Some("lastTerm")),
            ("comit", Some("commit")),
            ("leaderrr", Some("leader")),
            ("leaderrrr", Some("leader")),
            ("leaderrrrr", None),
            ("apple", None),
            ("", None),
        ];
        for (word, expected) in table {
            assert_eq!(nearest(word, names.into_iter()), expected, "{word}");
        }
        assert_eq!(nearest(&"x".repeat(1_000_000), names.into_iter()), None);
    }

    #[test]
    fn a_long_sentence_keeps_its_beginning_and_its_end() {
        let long = format!("‘{}’ is wrong at line 1 column 2", "é".repeat(1000));
        let short = shortened(long);
        assert_eq!(short.chars().count(), SENTENCE_MAX + 1);
        assert!(short.starts_with("‘éé") && short.ends_with("éé’ is wrong at line 1 column 2"), "{short}");
        assert_eq!(shortened("as it is".into()), "as it is");
    }
}
