//! Splits one server's pasted text into its name, its log, and its role, term and commitIndex.

use super::super::shorthand_parser::{ANY, EMPTY};
use super::server_field_parser::{self, PastedServerStatus};
use super::server_text_extraction::bracket_depth;
use super::table::first_word;

pub(super) struct PastedServerRow {
    /// The row's original text, for error messages.
    pub(super) text: String,
    pub(super) label: String,
    pub(super) has_colon: bool,
    pub(super) facts: PastedServerStatus,
    /// The entries, and the shorthand's role and commitIndex.
    pub(super) log: String,
}

impl PastedServerRow {
    pub(super) fn name(&self) -> &str {
        self.label.trim_matches(['(', ')'])
    }
}

/// Parses rows, each given as a server's text and its trailing remark.
pub(super) fn read_all(rows: &[(String, String)], ignored: &mut Vec<String>) -> Vec<PastedServerRow> {
    let is_shared = |text: &str| rows.iter().filter(|row| first_word(&row.0) == first_word(text)).count() > 1;
    let mut read: Vec<PastedServerRow> =
        rows.iter().map(|(text, _)| split_name(text, is_shared(text), ignored)).collect();
    let has_named_entries = read.iter().any(|row| named_terms(&row.log) > 1);
    for (row, (_, remark)) in read.iter_mut().zip(rows) {
        take_facts(row, has_named_entries, ignored);
        row.facts.read_list(remark, ignored);
    }
    read
}

/// How many terms are written as `t2` or `term 2`.
fn named_terms(log: &str) -> usize {
    let words = log.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| word.eq_ignore_ascii_case("term") || server_field_parser::is_entry_term(word)).count()
}

/// Splits off the server's name. `is_shared` means that other rows begin with the same word, so the name has
/// a second word, as in `Server 1`.
fn split_name(text: &str, is_shared: bool, ignored: &mut Vec<String>) -> PastedServerRow {
    let mut facts = PastedServerStatus::default();
    let (mut first, mut rest) = take_word(text);
    // Skip words before the name, as in "Log of S1" or "Leader S1".
    loop {
        let (next, after) = take_word(rest);
        let leads_in = server_field_parser::is_keyword(first)
            && next.starts_with(char::is_alphabetic)
            && (server_field_parser::parse_role(first).is_none()
                || next.ends_with(|last: char| last.is_ascii_digit()))
            && !server_field_parser::is_entry_term(next)
            && !(next.starts_with('c') && server_field_parser::continues_row(next, next));
        let is_described = ["old", "new", "current"].contains(&first.to_lowercase().as_str());
        if !leads_in || is_described {
            break;
        }
        (facts, first, rest) = (facts.extended_from_text(first).unwrap_or(facts), next, after);
    }

    let mut label = first.strip_suffix("'s").unwrap_or(first).to_owned();
    let (second, after) = take_word(rest);
    let is_bare = label.chars().all(char::is_alphabetic);
    let ends_name = after.trim_start().starts_with([':', '=']) || second.ends_with("'s");
    let is_word = second.starts_with(char::is_alphanumeric) || second.starts_with('#') || is_shared;
    let is_leader = server_field_parser::parse_role(second).is_some()
        && !label.eq_ignore_ascii_case(second)
        && label.len() > 2;
    if is_bare
        && is_word
        && !second.is_empty()
        && (is_leader || !server_field_parser::is_keyword(second))
        && (is_shared
            || ends_name
            || is_leader
            || after.trim_start().starts_with('(') && head_end(after).is_some())
    {
        if is_leader && !label.eq_ignore_ascii_case("old") {
            facts = facts.extended_from_text(second).unwrap_or(facts);
        }
        label = format!("{label} {}", second.strip_suffix("'s").unwrap_or(second));
        rest = after;
    }

    facts =
        server_field_parser::parse_role(first).and_then(|_| facts.extended_from_text(first)).unwrap_or(facts);
    facts.end_name();

    let (head, log) = head_end(rest).map_or(("", rest), |at| (&rest[..at], &rest[at + 1..]));
    facts.read_list(&head.replace(['(', ')', '[', ']'], ","), ignored);
    let has_colon = rest[head.len()..].starts_with(':');
    PastedServerRow { text: text.into(), label, has_colon, facts, log: log.trim().into() }
}

/// The first word, which may be in brackets, and the rest.
fn take_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let is_bracketed =
        |end: &usize| text.starts_with('(') && text[1..*end].chars().all(char::is_alphanumeric);
    let end = match text.find(')').filter(is_bracketed) {
        Some(end) => end + 1,
        None => text
            .find(|letter: char| letter.is_whitespace() || ":=[({,".contains(letter))
            .unwrap_or(text.len()),
    };
    text.split_at(end)
}

/// Returns the offset of the `:` or `=` that introduces the log, if only a description of the server precedes
/// it.
fn head_end(rest: &str) -> Option<usize> {
    let (at, _) = rest.match_indices([':', '=']).find(|(at, _)| bracket_depth(&rest[..*at]) == 0)?;
    let head = rest[..at].trim();
    let is_bracketed = head.ends_with([')', ']']) && head.contains(char::is_alphabetic);
    (is_bracketed || PastedServerStatus::default().extended_from_text(head).is_some()).then_some(at)
}

/// Moves words before and after the entries into the facts, or to `ignored`.
fn take_facts(row: &mut PastedServerRow, has_named_entries: bool, ignored: &mut Vec<String>) {
    let is_entry = |text: &str| has_named_entries && named_terms(text) > 0;
    let mut log = row.log.as_str();
    if !server_field_parser::starts_negative(log) {
        log = log.trim_start_matches(['-', '>', '→']).trim();
    }
    if log.is_empty() {
        return;
    }

    let boundaries = |log: &str| -> Vec<usize> {
        let signs = log.char_indices().filter(|(_, sign)| " ,=:([".contains(*sign)).map(|(at, _)| at);
        signs.take(FACT_WORDS_MAX).chain([log.len()]).filter(|at| bracket_depth(&log[..*at]) == 0).collect()
    };
    let leading =
        boundaries(log).into_iter().rev().filter(|at| has_long_word(&log[..*at]) && !is_entry(&log[..*at]));
    if let Some((at, facts)) =
        leading.filter_map(|at| Some((at, row.facts.extended_from_text(&log[..at])?))).next()
    {
        // The facts may end with the bracket that opens the log.
        (row.facts, log) = (facts, log[at..].trim_start_matches([' ', ',', '=', ':']));
    }

    let starts_remark = |at: &usize| {
        let (before, after) = log.split_at(*at);
        let words = after.trim_start_matches([' ', ',', '(', '[']);
        let word = first_word(words);
        has_long_word(word)
            && !EMPTY.contains(&word)
            && !ANY.contains(&word)
            && !is_entry(words)
            && bracket_depth(before) == 0
            && (!words.contains(|it: char| it.is_ascii_digit())
                || server_field_parser::is_keyword(word)
                || after.starts_with(" (") && after.find(')') == Some(after.trim_end_matches('.').len() - 1))
    };
    let signs =
        log.match_indices([' ', ',', '(']).map(|(at, _)| at).filter(|at| *at > 0 || log.starts_with('('));
    if let Some(at) = signs.filter(|at| log.len() - at < REMARK_MAX).find(starts_remark) {
        row.facts.read_list(&log[at..].trim_end_matches('.').replace(['(', ')', '[', ']'], ","), ignored);
        log = log[..at].trim_end();
    }
    row.log = log.into();
}

/// How many words before a log are searched for a role, term or commitIndex.
const FACT_WORDS_MAX: usize = 24;
/// The longest remark after a log, in bytes.
const REMARK_MAX: usize = 200;

/// Whether there is a word of two or more letters, which the shorthand's roles and `c2` are not.
fn has_long_word(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphabetic()).any(|word| word.chars().count() > 1)
}
