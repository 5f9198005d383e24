//! Splits the text of a goal into tokens.

use super::{GOAL_MAX, GoalParseError};
use wavetank_base::i18n::{LocalizedText, say};

/// A token and the column at which it starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct GoalToken {
    pub(super) column: usize,
    pub(super) kind: GoalTokenKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum GoalTokenKind {
    /// Letters and digits, beginning with a letter.
    Word(String),
    /// An unsigned integer.
    Digits(String),
    /// A log literal whose terms are separated by dots, as terms above 9 require.
    Dotted(String),
    /// The text between two quotes.
    Quoted(String),
    /// An operator or punctuation, in its canonical spelling.
    Symbol(&'static str),
    /// The end of the text.
    End,
}

/// Each symbol with its canonical spelling. Two-character symbols come first, so that the longest matches.
const SYMBOLS: [(&str, &str); 18] = [
    ("..", ".."),
    ("<=", "<="),
    (">=", ">="),
    ("!=", "!="),
    ("<>", "!="),
    ("==", "="),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
    ("=", "="),
    ("<", "<"),
    (">", ">"),
    ("+", "+"),
    ("-", "-"),
    ("(", "("),
    (")", ")"),
    (",", ","),
    (":", ":"),
];

/// The opening and closing quotes. There are no escapes: a text with one kind of quote goes in another.
pub(super) const QUOTES: [(char, char); 4] = [('"', '"'), ('\'', '\''), ('“', '”'), ('‘', '’')];

/// Returns the tokens of `text`, ending with [`GoalTokenKind::End`].
pub(super) fn tokenize(text: &str) -> Result<Vec<GoalToken>, GoalParseError> {
    if text.len() > GOAL_MAX {
        let what = say!("goal-too-long", bytes = text.len(), most = GOAL_MAX);
        return Err(GoalParseError { column: 1, what });
    }

    let mut tokens = Vec::new();
    let (mut rest, mut column) = (text, 1);
    loop {
        let trimmed = rest.trim_start();
        column += rest.chars().count() - trimmed.chars().count();
        let Some(first) = trimmed.chars().next() else { break };

        let (piece, bytes) = scan_token(trimmed, first).map_err(|what| GoalParseError { column, what })?;
        tokens.push(GoalToken { column, kind: piece });
        let (taken, after) = trimmed.split_at(bytes);
        column += taken.chars().count();
        rest = after;
    }

    tokens.push(GoalToken { column, kind: GoalTokenKind::End });
    Ok(tokens)
}

/// Returns the first token of `text`, and its length in bytes.
fn scan_token(text: &str, first: char) -> Result<(GoalTokenKind, usize), LocalizedText> {
    if first.is_ascii_digit() {
        return Ok(scan_digits(text));
    }
    if first.is_ascii_alphabetic() {
        let is_letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let length = text.find(|letter| !is_letter(letter)).unwrap_or(text.len());
        return Ok((GoalTokenKind::Word(text[..length].into()), length));
    }
    if let Some((open, close)) = QUOTES.into_iter().find(|(open, _)| *open == first) {
        let (inside, rest) =
            text[open.len_utf8()..].split_once(close).ok_or_else(|| say!("goal-open-quote"))?;
        return Ok((GoalTokenKind::Quoted(inside.into()), text.len() - rest.len()));
    }

    match SYMBOLS.iter().find(|(sign, _)| text.starts_with(sign)) {
        Some((sign, meaning)) => Ok((GoalTokenKind::Symbol(meaning), sign.len())),
        None => Err(say!("goal-no-sign", sign = first.escape_debug().to_string())),
    }
}

/// Scans a number or a dotted log literal. Stops before `..`, the range operator.
fn scan_digits(text: &str) -> (GoalTokenKind, usize) {
    let mut length = 0;
    let mut dotted = false;
    loop {
        let rest = &text[length..];
        match rest.chars().next() {
            Some('0'..='9') => length += 1,
            Some('.') if !rest.starts_with("..") => (length, dotted) = (length + 1, true),
            _ => break,
        }
    }

    let digits = text[..length].into();
    (if dotted { GoalTokenKind::Dotted(digits) } else { GoalTokenKind::Digits(digits) }, length)
}
