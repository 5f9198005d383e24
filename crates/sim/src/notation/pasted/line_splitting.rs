//! Splits a line into its bullet, its sentences, their parts, and a trailing remark.

use super::super::read_number;
use super::prose;
use super::server_field_parser::{self, PastedServerStatus};

/// The symbols that introduce a trailing remark.
const REMARK_SIGNS: [&str; 12] = ["<-", "<=", "←", "⬅", " //", " #", " -- ", "—", " - ", " – ", "->", "→"];

/// The symbols that programmers use for comments. After the others, a remark may still be a part of the state.
const COMMENT_SIGNS: [&str; 4] = ["#", "//", "<-", "←"];

/// How many characters show whether a question begins.
const LOOK_AHEAD_MAX: usize = 200;

pub(super) fn first_word(text: &str) -> &str {
    text.trim_start().split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default()
}

/// How many brackets are open at the end of a text.
pub(super) fn bracket_depth(text: &str) -> usize {
    text.matches(['(', '[', '{']).count().saturating_sub(text.matches([')', ']', '}']).count())
}

pub(super) fn without_bullet(line: &str) -> &str {
    let Some((first, rest)) = line.split_once([' ', '\t']) else { return line };
    let is_numbered = first.strip_suffix(['.', ')']).and_then(read_number).is_some()
        && rest.trim_start().starts_with(char::is_alphabetic);
    let is_sign = first.chars().count() == 1 && "•·◦▪‣●○■-–*+>".contains(first);
    if is_numbered || is_sign { rest.trim_start() } else { line.trim_start_matches('•') }
}

/// Splits off a trailing remark, which begins with a symbol and a word. Before a number, an arrow or a dash
/// only separates entries.
pub(super) fn split_remark(line: &str) -> (&str, &str) {
    // A single slash begins the next server.
    let after = |at: usize| {
        let rest = line[at..].strip_prefix(" //").map_or(&line[at..], |rest| rest.trim_start_matches('/'));
        rest.trim_start_matches(|sign: char| " <=-←⬅#—–>→".contains(sign))
    };
    // No log has a hash in it, so in `S2: 1 1 # 2 entries short` the number belongs to the remark.
    let is_counting_comment = |at: usize| {
        line[..at].contains(':') && line[at..].starts_with(" # ") && prose::has_long_word(after(at))
    };
    let is_remark = |at: &usize| {
        bracket_depth(&line[..*at]) == 0
            && line[..*at].ends_with(|last: char| !last.is_alphabetic())
            && (after(*at).starts_with(|first: char| first.is_alphabetic() || first == '(') || is_counting_comment(*at))
            && !after(*at).contains(['/', ';'])
            // In `S1: - (crashed)`, the dash is an empty log.
            && !(line[..*at].ends_with(':') && line[*at..].starts_with(" - ("))
            // `S3 - S5` is a range of servers.
            && (line[..*at].contains([' ', ':']) || !first_word(after(*at)).ends_with(char::is_numeric))
            && !server_field_parser::follows_log(first_word(after(*at)))
            && !server_field_parser::is_entry_term(first_word(after(*at)))
    };

    let signs = REMARK_SIGNS.iter().flat_map(|sign| line.match_indices(sign).map(|(at, _)| at));
    // A few words after a wide gap are a remark too.
    let is_words =
        |at: &usize| !line[*at..].contains([':', '[']) && line[*at..].split_whitespace().count() > 2;
    let gap = line.find("]   ").map(|at| at + 1).filter(is_words);
    signs.chain(gap).filter(is_remark).min().map_or((line, ""), |at| (line[..at].trim_end(), after(at)))
}

/// Whether the remark that [`split_remark`] finds in a line is marked as a comment.
pub(super) fn ends_with_comment(line: &str) -> bool {
    let rest = line[split_remark(line).0.len()..].trim_start();
    COMMENT_SIGNS.iter().any(|sign| rest.starts_with(sign))
}

/// Splits a line into sentences, which keep their final signs.
pub(super) fn split_sentences(line: &str) -> Vec<&str> {
    let begins_sentence = |rest: &str| {
        let is_apart = rest.starts_with(|first: char| first == ' ' || !first.is_ascii());
        // In `12. c1` and `12. leader`, the dot belongs to the log.
        let is_about_server = server_field_parser::is_commit(first_word(rest))
            || PastedServerStatus::default().extended_from_text(rest).is_some();
        is_apart && rest.trim_start().starts_with(char::is_alphabetic) && !is_about_server
    };

    let mut sentences = Vec::new();
    let mut start = 0;
    for (at, sign) in signs_outside_brackets(line).filter(|(_, sign)| ".?! ".contains(*sign)) {
        let is_end = if sign == ' ' {
            begins_question_part(&line[at + 1..]) && !line[start..at].trim().is_empty()
        } else {
            begins_sentence(line[at + 1..].split_inclusive(['.', '?', '!']).next().unwrap_or_default())
        };
        if is_end {
            sentences.push(line[start..=at].trim());
            start = at + 1;
        }
    }
    sentences.push(line[start..].trim());
    sentences
}

/// Whether a text begins like "(a) Who can win?" or "2) Explain why.", and not like the row "(a) 1 1 2".
fn begins_question_part(text: &str) -> bool {
    let (marker, rest) = text.split_once(' ').unwrap_or_default();
    let counter = marker.trim_start_matches('(').strip_suffix(')').unwrap_or_default();
    if !(counter.len() == 1 || ["ii", "iii", "iv"].contains(&counter)) {
        return false;
    }
    let rest = rest.char_indices().nth(LOOK_AHEAD_MAX).map_or(rest, |(end, _)| &rest[..end]);
    let word = first_word(rest);
    let sentence = rest.split_inclusive(['.', '?', '/', ';', '|']).next().unwrap_or_default();
    prose::has_long_word(word)
        && !server_field_parser::is_entry_term(word)
        && (sentence.ends_with('?') || prose::is_sentence(sentence) && !server_field_parser::is_keyword(word))
}

/// A part of a sentence that may describe one server.
#[derive(Clone, Copy)]
pub(super) struct SentencePart<'a> {
    pub(super) text: &'a str,
    /// The sign that ends it, unless it is the last part.
    pub(super) separator: Option<char>,
}

/// Splits a sentence where a new server may begin. A comma or "and" separates servers only if a name follows it.
pub(super) fn split_parts(sentence: &str) -> Vec<SentencePart<'_>> {
    const AND: &str = " and ";
    let is_name = |rest: &str| {
        let rest = rest.trim_start();
        let word = first_word(rest.strip_prefix('(').unwrap_or(rest));
        word.starts_with(char::is_alphabetic) && !server_field_parser::continues_row(word, rest)
    };

    let mut parts = Vec::new();
    let mut start = 0;
    for (at, sign) in signs_outside_brackets(sentence) {
        if at < start {
            continue;
        }
        let text = &sentence[start..at];
        let rest = &sentence[at + sign.len_utf8()..];
        let next = match sign {
            '/' | ';' | '|' => at + 1,
            ',' if rest.starts_with(AND) && is_name(&rest[AND.len()..]) => at + 1 + AND.len(),
            ',' if is_name(rest) => at + 1,
            ' ' if sentence[at..].starts_with(AND)
                && text.contains([':', '[', '='])
                && is_name(&sentence[at + AND.len()..]) =>
            {
                at + AND.len()
            }
            _ => continue,
        };
        parts.push(SentencePart { text: text.trim(), separator: Some(sign) });
        start = next;
    }

    parts.push(SentencePart { text: sentence[start..].trim(), separator: None });
    parts.retain(|part| !part.text.is_empty());
    parts
}

/// The characters outside all brackets, with their offsets.
pub(super) fn signs_outside_brackets(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut open = 0_usize;
    text.char_indices().filter(move |(_, sign)| {
        match sign {
            '(' | '[' | '{' => open += 1,
            ')' | ']' | '}' => open = open.saturating_sub(1),
            _ => {}
        }
        open == 0
    })
}
