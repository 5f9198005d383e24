//! Recognises attempts at an assignment's marker. One that went unnoticed would publish a lesson's solutions.

use wavetank_base::spelling::nearest;

pub const MARKER: &str = "(assignment)";
const RETURNED_MARKERS: [&str; 3] = ["(returned)", "(assignment, returned)", "(returned, assignment)"];
pub const OPENING: [char; 5] = ['(', '[', '{', '（', '【'];
const CLOSING: [char; 5] = [')', ']', '}', '）', '】'];
const WORD: &str = "assignment";
const CHINESE_WORD: &str = "作业";
/// Real words that are as close to the marker as a typo is.
const OTHER_WORDS: [&str; 7] =
    ["assessment", "alignment", "assortment", "consignment", "assigning", "assignees", "reassignment"];

/// The words that may stand before and after the marker's word, and leave no doubt that it is one.
const WORDS_BEFORE: [&str; 6] = ["this", "is", "a", "an", "graded", "homework"];
const WORDS_AFTER: [&str; 4] = ["due", "by", "until", "deadline"];
const NEGATIONS: [&str; 3] = ["no", "not", "without"];

/// The markers of an item.
#[derive(Clone, Copy, Default)]
pub struct Markers {
    pub is_assignment: bool,
    pub is_returned: bool,
}

/// Takes the markers from both ends of a text, and returns the rest.
pub fn take(mut text: &str) -> (Markers, &str) {
    let mut markers = Markers::default();
    let returned: &[&str] = if is_still_open(text) { &[] } else { &RETURNED_MARKERS };
    loop {
        text = text.trim();
        let lower = text.to_ascii_lowercase();
        let mut all = returned.iter().copied().chain([MARKER]);
        let Some(marker) = all.find(|it| lower.starts_with(it) || lower.ends_with(it)) else {
            return (markers, text);
        };
        text =
            if lower.ends_with(marker) { &text[..text.len() - marker.len()] } else { &text[marker.len()..] };
        markers.is_assignment = true;
        markers.is_returned |= marker != MARKER;
    }
}

/// Whether “(returned)” can only be a part of a sentence, as in “(assignment), to be (returned)”.
fn is_still_open(text: &str) -> bool {
    let joined = text.to_ascii_lowercase().replace(char::is_whitespace, "");
    joined.contains(MARKER)
        && !joined.contains("(assignment)(returned)")
        && !joined.contains("(returned)(assignment)")
}

/// Returns where the first marker of a text begins, or the first brackets that are plainly meant as one.
pub fn find(text: &str) -> Option<usize> {
    let is_marker = |content: &str| is_meant(content) || content.eq_ignore_ascii_case("returned");
    list_brackets(text).find(|(_, content)| is_marker(content)).map(|(at, _)| at)
}

/// Whether the marker is anywhere in a text, spelt just so.
pub fn has_exact(text: &str) -> bool {
    text.to_ascii_lowercase().replace("](", "").contains(MARKER)
}

/// Whether words are plainly meant as the marker, as “Assignment, due Friday” is and “no assignment” is not.
pub fn is_meant(words: &str) -> bool {
    words.replace(" - ", ",").split([',', ';', ':', '–', '—', '，', '；', '：']).any(|phrase| {
        let mut words = split_words(phrase).skip_while(|word| is_among(word, &WORDS_BEFORE));
        words.next().is_some_and(is_word) && words.next().is_none_or(|word| is_among(word, &WORDS_AFTER))
    })
}

/// Whether any brackets of a text are plainly meant as the marker.
pub fn has_meant(text: &str) -> bool {
    list_brackets(text).any(|(_, content)| is_meant(content))
}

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

/// Whether the marker's word is anywhere in a text, and is not denied.
pub fn has_word(text: &str) -> bool {
    split_words(text).take_while(|word| !is_among(word, &NEGATIONS)).any(is_word)
}

/// Whether a text has the marker's word alone in any brackets.
pub fn has_marker(text: &str) -> bool {
    list_brackets(text).any(|(_, content)| is_word(content))
}

/// Whether a text has the marker's word in any brackets, perhaps among others.
pub fn has_remark(text: &str) -> bool {
    list_brackets(text).any(|(_, content)| has_word(content))
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphabetic()).filter(|word| !word.is_empty())
}

fn is_among(word: &str, words: &[&str]) -> bool {
    words.iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Lists the places and contents of all brackets, except those that make a link.
fn list_brackets(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.match_indices(OPENING).filter_map(|(at, bracket)| {
        let rest = &text[at + bracket.len()..];
        let (content, after) = rest.split_once(CLOSING).unwrap_or((rest, ""));
        let is_link = bracket == "[" && after.starts_with('(') || bracket == "(" && text[..at].ends_with(']');
        (!is_link).then_some((at, content))
    })
}
