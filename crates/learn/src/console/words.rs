//! Splits a console line into words, and quotes unknown words in errors.

use crate::i18n::{Said, say};

/// The most characters of a word that an error quotes.
pub(super) const SHOWN_MAX: usize = 30;

/// A word of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word {
    pub(super) text: String,
    /// Whether any part was quoted, which makes the word a literal.
    pub(super) quoted: bool,
}

/// Splits a line at whitespace outside quotes.
///
/// # Errors
/// When a quote is never closed.
pub(super) fn split(line: &str) -> Result<Vec<Word>, Said> {
    let mut words = Vec::new();
    let mut word: Option<Word> = None;
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '"' | '\'' if opens(word.as_ref()) || letter == '"' => {
                let word = word.get_or_insert(Word { text: String::new(), quoted: true });
                word.quoted = true;
                quoted(letter, &mut letters, &mut word.text)?;
            }
            letter if letter.is_whitespace() => words.extend(word.take()),
            letter => word.get_or_insert(Word { text: String::new(), quoted: false }).text.push(letter),
        }
    }
    words.extend(word);
    Ok(words)
}

/// Whether an apostrophe opens a quote here. Within a word, it does not.
fn opens(word: Option<&Word>) -> bool {
    word.is_none_or(|word| word.text.is_empty())
}

/// Reads up to the closing quote. A backslash escapes the quote or another backslash.
fn quoted(quote: char, letters: &mut std::str::Chars, text: &mut String) -> Result<(), Said> {
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => match letters.next() {
                Some(next) if next == quote || next == '\\' => text.push(next),
                Some(next) => text.extend(['\\', next]),
                None => break,
            },
            letter if letter == quote => return Ok(()),
            letter => text.push(letter),
        }
    }
    Err(say!("console-open-quote", quote = quote.to_string()))
}

/// Truncates a word for an error message.
pub(super) fn shown(word: &str) -> String {
    match word.char_indices().nth(SHOWN_MAX) {
        Some((cut, _)) => format!("{}…", &word[..cut]),
        None => word.into(),
    }
}

/// Returns the error for an unknown command, option, rule or preset, suggesting `near`.
pub(super) fn unknown(kind: &str, word: &str, near: Option<&str>) -> Said {
    let word = shown(word);
    match near {
        Some(near) => say!("console-unknown-near", kind, word, near),
        None => say!("console-unknown", kind, word),
    }
}
