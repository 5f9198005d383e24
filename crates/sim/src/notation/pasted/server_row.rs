//! Splits one server's pasted text into its name, its log, and its role, term and commitIndex.

use super::super::read_number;
use super::super::shorthand_parser::{ANY, EMPTY};
use super::field_labels;
use super::line_account::PastedTextError;
use super::line_splitting::{bracket_depth, first_word};
use super::prose::{self, has_long_word, split_numbers};
use super::server_field_parser::{self, PastedServerStatus};
use wavetank_base::i18n::LocalizedText;

/// A server's text, before it is parsed.
pub(super) struct PastedServerText {
    /// The number of its first line.
    pub(super) line: usize,
    pub(super) last_line: usize,
    pub(super) row: String,
    /// The further parts of its sentence.
    pub(super) remarks: Vec<String>,
    /// The remarks after a dash or the like.
    pub(super) asides: Vec<String>,
    /// The remarks after `#` or `<-`.
    pub(super) comments: Vec<String>,
}

#[derive(Clone)]
pub(super) struct PastedServerRow {
    /// The number of its first line.
    pub(super) line: usize,
    last_line: usize,
    /// The row's original text, for error messages.
    pub(super) text: String,
    pub(super) label: String,
    pub(super) has_colon: bool,
    pub(super) facts: PastedServerStatus,
    /// The entries, and the shorthand's role and commitIndex.
    pub(super) log: String,
    /// The remarks that were not understood.
    pub(super) unused: Vec<String>,
    /// Those of them that are marked as comments, and so are not meant to change the state.
    pub(super) comments: Vec<String>,
    /// Unknown words directly after the last number, which may say what it counts, as in `3 commands`.
    pub(super) unit: Option<String>,
}

/// What follows a name, from the weakest evidence of a server to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LogEvidence {
    Words,
    Blank,
    /// A role, term or commitIndex, but no log.
    Status,
    /// One number or sign, which a heading may have too.
    Token,
    Entries,
}

impl LogEvidence {
    pub(super) fn weight(self) -> usize {
        match self {
            LogEvidence::Words => 0,
            LogEvidence::Blank => 1,
            LogEvidence::Status | LogEvidence::Token => 3,
            LogEvidence::Entries => 6,
        }
    }
}

impl PastedServerRow {
    pub(super) fn name(&self) -> &str {
        self.label.trim_matches(['(', ')'])
    }

    pub(super) fn refuse(&self, why: LocalizedText) -> PastedTextError {
        PastedTextError { lines: self.line..self.last_line + 1, words: self.text.clone(), why }
    }

    pub(super) fn forget_log(&mut self) {
        self.log = ANY[0].into();
    }

    pub(super) fn has_log(&self) -> bool {
        !ANY.contains(&self.log.as_str())
    }

    /// Finds a remark with a number that may belong to the state, so that leaving it aside would be a guess.
    pub(super) fn find_unclear_number(&self) -> Option<&String> {
        let is_harmless = |remark: &String| {
            let moves_indexes =
                ["snapshot", "compact", "快照"].iter().any(|it| remark.to_lowercase().contains(it));
            let describes_log = self.has_log() && prose::adds_nothing(remark);
            !moves_indexes && (describes_log || self.facts.has_last_entry() || self.comments.contains(remark))
        };
        self.unused
            .iter()
            .find(|remark| server_field_parser::has_state_number(remark) && !is_harmless(remark))
    }

    /// Whether words stand in the place of the log, and none of them says that it is empty.
    fn has_words_for_log(&self, typed_log: &str) -> bool {
        let typed = typed_log.to_lowercase().replace(' ', "");
        let says_empty =
            ["empty", "noentries", "nolog", "nothing", "∅", "[]", "空"].iter().any(|it| typed.contains(it))
                || typed.starts_with(['-', '–'])
                || typed.trim_end_matches([':', '=', '-']).ends_with("log");
        !self.log.contains(char::is_alphanumeric)
            && (self.facts.has_last_entry() || has_long_word(&typed) && !says_empty)
    }

    /// Whether a sign sets the name apart from the log.
    pub(super) fn is_marked(&self) -> bool {
        self.text.contains([':', '=', '[']) || self.label.ends_with(')')
    }

    pub(super) fn evidence(&self) -> LogEvidence {
        let log = self.log.as_str();
        let has_digit = |text: &str| text.contains(|it: char| it.is_ascii_digit());
        let word = prose::split_words(log).next().unwrap_or_default();
        let is_sign = EMPTY.contains(&word) || ANY.contains(&log) || word.is_empty();
        let is_role_letter = self.has_colon && word.len() == 1;
        let is_entry = has_digit(word) && !has_long_word(word)
            || has_digit(log)
                && (log.starts_with(['(', '[', '{']) || named_terms(log) > 0 && named_terms(word) > 0);
        let is_log = is_sign || is_role_letter || is_entry;

        let numbers: Vec<&str> = split_numbers(log).collect();
        let has_terms = numbers.len() > 1 && numbers.iter().all(|digits| prose::is_likely_term(digits));
        if is_log && (has_terms || self.facts.has_last_entry()) {
            LogEvidence::Entries
        } else if !is_log || prose::is_question(&self.text) && !(self.has_colon && has_digit(log)) {
            LogEvidence::Words
        } else if !log.is_empty() {
            LogEvidence::Token
        } else if self.facts.is_empty() {
            LogEvidence::Blank
        } else {
            LogEvidence::Status
        }
    }
}

/// Returns the words that begin several names of two words, as `Server` does in `Server 1 1 2` and `Server 2 1`.
pub(super) fn find_shared_words(texts: &[&str]) -> Vec<String> {
    let mut names = Vec::new();
    for text in texts {
        let (first, rest) = take_word(text);
        let (second, log) = take_word(rest);
        let counts = second.chars().count() == 1 || read_number(second.trim_start_matches('#')).is_some();
        let has_log =
            log.trim_start().starts_with(|first: char| first.is_ascii_digit() || ":=[".contains(first));
        if first.chars().count() > 1 && !second.is_empty() && (counts || has_log) {
            names.push((first, second));
        }
    }

    let is_shared = |name: &&(&str, &str)| names.iter().any(|other| other.0 == name.0 && other.1 != name.1);
    names.iter().filter(is_shared).map(|name| name.0.into()).collect()
}

/// Parses a text without regard to how other rows write their entries.
pub(super) fn read_alone(text: &str, shared_words: &[String]) -> PastedServerRow {
    let mut row = split_name(text, shared_words);
    let has_named_entries = named_terms(&row.log) > 1;
    take_facts(&mut row, has_named_entries);
    row
}

pub(super) fn read_all(texts: &[PastedServerText], shared_words: &[String]) -> Vec<PastedServerRow> {
    let mut rows: Vec<PastedServerRow> =
        texts.iter().map(|text| split_name(&text.row, shared_words)).collect();
    let has_named_entries = rows.iter().any(|row| named_terms(&row.log) > 1);
    for (row, text) in rows.iter_mut().zip(texts) {
        (row.line, row.last_line) = (text.line, text.last_line);
        let typed_log = [row.log.as_str(), &text.asides.concat(), &text.comments.concat()].concat();
        take_facts(row, has_named_entries);
        for remark in text.remarks.iter().chain(&text.asides) {
            row.facts.read_list(remark, &mut row.unused);
        }
        for comment in &text.comments {
            row.facts.read_list(comment, &mut row.comments);
        }
        row.unused.extend(row.comments.clone());
        row.text =
            [std::slice::from_ref(&row.text), &text.remarks, &text.asides, &text.comments].concat().join(" ");
        if row.has_words_for_log(&typed_log) {
            row.forget_log();
        }
    }
    rows
}

/// How many terms are written as `t2` or `term 2`.
fn named_terms(log: &str) -> usize {
    let words = log.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| word.eq_ignore_ascii_case("term") || server_field_parser::is_entry_term(word)).count()
}

/// Splits off the server's name. A name that begins with one of `shared_words` has a second word.
fn split_name(text: &str, shared_words: &[String]) -> PastedServerRow {
    let mut facts = PastedServerStatus::default();
    let (last_entry, others) = field_labels::take_last_entry(text);
    for (label, number) in last_entry {
        facts.add_field(label, number);
    }
    let (mut first, mut rest) = take_word(&others);
    let is_shared = shared_words.iter().any(|word| word == first);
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
    let mut unused = Vec::new();
    facts.read_list(&head.replace(['(', ')', '[', ']'], ","), &mut unused);
    let has_colon = rest[head.len()..].starts_with(':');
    PastedServerRow {
        line: 0,
        last_line: 0,
        text: text.into(),
        label,
        has_colon,
        facts,
        log: log.trim().into(),
        unused,
        comments: Vec::new(),
        unit: None,
    }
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

/// Moves words before and after the entries into the facts, or to the unused remarks.
fn take_facts(row: &mut PastedServerRow, has_named_entries: bool) {
    take_inner_remarks(row);

    let is_entry = |text: &str| has_named_entries && named_terms(text) > 0;
    let mut log = row.log.as_str();
    // In `- v1`, the dash is an empty log.
    if !server_field_parser::starts_negative(log)
        && !log.strip_prefix("- ").map(first_word).is_some_and(server_field_parser::follows_log)
    {
        log = log.trim_start_matches(['-', '>', '→']).trim();
    }
    if log.is_empty() {
        return;
    }

    let boundaries = |log: &str| -> Vec<usize> {
        let signs = log.char_indices().filter(|(_, sign)| " ,=:([".contains(*sign)).map(|(at, _)| at);
        signs.take(FACT_WORDS_MAX).chain([log.len()]).filter(|at| bracket_depth(&log[..*at]) == 0).collect()
    };
    // The number after "index" or "at" is no term.
    let is_cut = |words: &str| {
        let last = prose::split_words(words).last().unwrap_or_default();
        ["index", "at", "in", "of", "for"].iter().any(|it| last.eq_ignore_ascii_case(it))
    };
    let may_be_facts = |words: &str| has_long_word(words) && !is_entry(words) && !is_cut(words);
    let leading = boundaries(log).into_iter().rev().filter(|at| may_be_facts(&log[..*at]));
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
            && (!EMPTY.contains(&word) || before.is_empty() && prose::split_words(words).count() > 1)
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
        row.facts
            .read_list(&log[at..].trim_end_matches('.').replace(['(', ')', '[', ']'], ","), &mut row.unused);
        row.unit = find_unit(&log[..at], &log[at..]).map(String::from);
        log = log[..at].trim_end();
    }
    row.log = log.into();
}

/// Returns the words that no sign sets apart from the last number of a log, unless they are a known field.
fn find_unit<'a>(log: &str, rest: &'a str) -> Option<&'a str> {
    let words = rest.split([',', '(', '[']).next()?.trim().trim_end_matches('.');
    let has_value = prose::split_words(words).count() > 1;
    let is_known = server_field_parser::begins_with_unused_field(words) && has_value
        || PastedServerStatus::default().extended_from_text(words).is_some_and(|facts| !facts.is_empty());
    let follows_number = log.split_whitespace().next_back().and_then(read_number).is_some();
    (follows_number && !words.is_empty() && !is_known).then_some(words)
}

/// Takes remarks out of the middle of a log, as in `1 1 (committed) 2`.
fn take_inner_remarks(row: &mut PastedServerRow) {
    /// Words that stand for entries, or for their absence.
    const PLACEHOLDERS: [&str; 8] = ["empty", "missing", "gap", "none", "snapshot", "unknown", "more", "空"];
    let is_digit = |letter: char| letter.is_ascii_digit();
    let Some(last_digit) = row.log.rfind(is_digit) else { return };

    let mut kept = String::new();
    let mut end = 0;
    for piece in row.log.split_inclusive(')') {
        end += piece.len();
        let (before, words) = piece.strip_suffix(')').and_then(|it| it.rsplit_once('(')).unwrap_or_default();
        let is_remark = end <= last_digit
            && before.trim_end().ends_with(|last: char| is_digit(last) || last == ']')
            && has_long_word(words)
            && !words.contains(is_digit)
            && !prose::split_words(words).any(|word| PLACEHOLDERS.contains(&word));
        if is_remark {
            row.facts.read_list(words, &mut row.unused);
            kept = kept + before + " ";
        } else {
            kept += piece;
        }
    }
    row.log = kept;
}

/// How many words before a log are searched for a role, term or commitIndex.
const FACT_WORDS_MAX: usize = 24;
/// The longest remark after a log, in bytes.
const REMARK_MAX: usize = 200;
