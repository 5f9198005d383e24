//! The words of a typed line, and how a wrong one is repeated.

use crate::i18n::{Said, say};

/// How much of a wrong word is repeated.
pub(super) const SHOWN_MAX: usize = 30;

/// A word of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word {
    pub(super) text: String,
    /// Whether any of it stood in quotes: then it is text and nothing else.
    pub(super) quoted: bool,
}

/// The words of a line: apart by spaces, together in quotes.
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

/// An apostrophe in the middle of a word is a letter.
fn opens(word: Option<&Word>) -> bool {
    word.is_none_or(|word| word.text.is_empty())
}

/// Takes what stands in quotes. A backslash before the quote or another backslash is left out.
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

/// A wrong word, short enough to be repeated.
pub(super) fn shown(word: &str) -> String {
    match word.char_indices().nth(SHOWN_MAX) {
        Some((cut, _)) => format!("{}…", &word[..cut]),
        None => word.into(),
    }
}

/// That there is no command, option, rule or preset of that name, and which one was probably meant.
pub(super) fn unknown(kind: &str, word: &str, near: Option<&str>) -> Said {
    let word = shown(word);
    match near {
        Some(near) => say!("console-unknown-near", kind, word, near),
        None => say!("console-unknown", kind, word),
    }
}
