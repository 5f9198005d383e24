//! Splits a line into words, finds its comment, and quotes words again.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::ServerId;

/// The most characters of a word that an error quotes.
pub(super) const SHOWN_MAX: usize = 30;

/// A word of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CommandToken {
    pub(super) text: String,
    /// Whether any part was quoted, which makes the word a literal.
    pub(super) quoted: bool,
    /// Where the word ends in its line, in bytes.
    pub(super) end: usize,
    /// Where its semicolons outside quotes are in its line.
    semicolons: Vec<usize>,
}

impl CommandToken {
    pub(super) fn plain(text: impl Into<String>) -> CommandToken {
        CommandToken { text: text.into(), quoted: false, end: 0, semicolons: Vec::new() }
    }

    /// Whether this is the keyword, in any case and without quotes.
    pub(super) fn is(&self, keyword: &str) -> bool {
        !self.quoted && self.text.eq_ignore_ascii_case(keyword)
    }

    pub(super) fn is_leader(&self) -> bool {
        self.is("leader") || self.is("the leader")
    }
}

/// Splits a line at whitespace outside quotes.
///
/// # Errors
/// When a quote is never closed.
pub(super) fn split(line: &str) -> Result<Vec<CommandToken>, LocalizedText> {
    scan(line).map(|(_, word)| word).collect()
}

/// Returns the part of a line before its comment, which begins at a `#` that starts a word.
pub fn before_comment(line: &str) -> &str {
    let comment = scan(line).find(|(start, _)| line[*start..].starts_with('#'));
    comment.map_or(line, |(start, _)| line[..start].trim_end())
}

/// Splits a line at each semicolon outside quotes.
pub fn split_at_semicolons(line: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for at in scan(line).filter_map(|(_, word)| word.ok()).flat_map(|word| word.semicolons) {
        parts.push(&line[start..at]);
        start = at + 1;
    }
    parts.push(&line[start..]);
    parts
}

/// Reads each word, and returns it with its start.
fn scan(line: &str) -> impl Iterator<Item = (usize, Result<CommandToken, LocalizedText>)> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + line[end..].find(|letter: char| !letter.is_whitespace())?;
        let word = read_word(line, start);
        end = word.as_ref().map_or(line.len(), |word| word.end);
        Some((start, word))
    })
}

fn read_word(line: &str, start: usize) -> Result<CommandToken, LocalizedText> {
    let mut word = CommandToken::plain("");
    let mut letters = line[start..].chars();
    while let Some(letter) = letters.next().filter(|letter| !letter.is_whitespace()) {
        // Within a word, an apostrophe opens no quote.
        if letter == '"' || letter == '\'' && word.text.is_empty() {
            word.quoted = true;
            read_quoted(letter, &mut letters, &mut word.text)?;
        } else {
            word.text.push(letter);
        }
        word.end = line.len() - letters.as_str().len();
        if letter == ';' {
            word.semicolons.push(word.end - 1);
        }
    }
    Ok(word)
}

/// Reads up to the closing quote. A backslash escapes the quote or another backslash.
fn read_quoted(quote: char, letters: &mut std::str::Chars, text: &mut String) -> Result<(), LocalizedText> {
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

/// Returns a word that stands for exactly this text.
pub fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

pub(super) fn quote_unless_plain(text: &str) -> String {
    let is_plain = !text.is_empty() && text.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
    if is_plain { text.into() } else { quote(text) }
}

/// Skips the `the` of `the leader`, in a command whose other words may be any text.
pub(super) fn skip_article(words: &[CommandToken]) -> &[CommandToken] {
    match words {
        [article, next, ..] if article.is("the") && next.is("leader") => &words[1..],
        _ => words,
    }
}

/// Makes one word of `the leader`, so that it fits wherever a server's name does.
pub(super) fn join_leader(words: impl Iterator<Item = CommandToken>) -> Vec<CommandToken> {
    let mut joined: Vec<CommandToken> = Vec::new();
    for mut word in words {
        if let Some(article) = joined.pop_if(|last| last.is("the") && word.is("leader")) {
            word.text = format!("{} {}", article.text, word.text);
        }
        joined.push(word);
    }
    joined
}

pub(super) fn texts(words: &[CommandToken]) -> Vec<&str> {
    words.iter().map(|word| word.text.as_str()).collect()
}

/// Whether a word can only be meant as a server, as in `submit S2 text`.
pub(super) fn looks_like_server(word: &CommandToken) -> bool {
    !word.quoted
        && word
            .text
            .strip_prefix(['S', 's'])
            .is_some_and(|n| !n.is_empty() && n.len() <= 2 && n.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Parses two words such as `2` and `CANDIDATE`.
pub(super) fn parse_server_and_role(server: &str, role: &str) -> Option<(ServerId, &'static str)> {
    let server = format!("S{}", server.trim_start_matches(['S', 's'])).parse().ok()?;
    let role =
        ["follower", "candidate", "leader"].into_iter().find(|known| known.eq_ignore_ascii_case(role))?;
    Some((server, role))
}

/// Truncates a word for an error message.
pub(super) fn abbreviate(word: &str) -> String {
    match word.char_indices().nth(SHOWN_MAX) {
        Some((cut, _)) => format!("{}…", &word[..cut]),
        None => word.into(),
    }
}

/// Returns the error for an unknown command, option, rule or preset, suggesting `near`.
pub(crate) fn unknown_name_error(kind: &str, word: &str, near: Option<&str>) -> LocalizedText {
    let word = abbreviate(word);
    match near {
        Some(near) => say!("console-unknown-near", kind, word, near),
        None => say!("console-unknown", kind, word),
    }
}
