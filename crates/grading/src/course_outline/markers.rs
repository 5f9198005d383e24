//! Recognises attempts at an assignment's marker. One that went unnoticed would publish a lesson's solutions.

use wavetank_base::spelling::nearest;

pub const MARKER: &str = "(assignment)";
pub const OPENING: [char; 5] = ['(', '[', '{', '（', '【'];
const CLOSING: [char; 5] = [')', ']', '}', '）', '】'];
const WORD: &str = "assignment";
const CHINESE_WORD: &str = "作业";
/// Real words that are as close to the marker as a typo is.
const OTHER_WORDS: [&str; 7] =
    ["assessment", "alignment", "assortment", "consignment", "assigning", "assignees", "reassignment"];

/// Whether a text is the marker's word alone, perhaps misspelt.
pub fn is_word(text: &str) -> bool {
    let word = text.trim_matches(|it: char| !it.is_alphanumeric());
    word == CHINESE_WORD
        || word.chars().all(char::is_alphabetic)
            && nearest(word, [WORD].into_iter().chain(OTHER_WORDS)) == Some(WORD)
}

/// Whether a line is the marker without its brackets. With a full stop, it is the end of a wrapped sentence.
pub fn is_bare_marker(line: &str) -> bool {
    line.trim_matches(|it: char| !it.is_alphanumeric() && it != '.').eq_ignore_ascii_case(WORD)
}

/// Whether the marker's word is anywhere in a text.
pub fn has_word(text: &str) -> bool {
    text.split(|it: char| !it.is_alphabetic()).any(is_word)
}

/// Whether a text has the marker's word alone in any brackets.
pub fn has_marker(text: &str) -> bool {
    list_bracketed(text).any(is_word)
}

/// Whether a text has the marker's word in any brackets, perhaps among others.
pub fn has_remark(text: &str) -> bool {
    list_bracketed(text).any(has_word)
}

/// Lists the contents of all brackets, except those that make a link.
fn list_bracketed(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(OPENING).filter_map(|(at, bracket)| {
        let rest = &text[at + bracket.len()..];
        let (content, after) = rest.split_once(CLOSING).unwrap_or((rest, ""));
        let is_link = after.starts_with('(') || bracket == "(" && text[..at].ends_with(']');
        (!is_link).then_some(content)
    })
}
