//! Reads a header such as `Server  Last term  Last index` above rows that have no borders. If it were skipped, the
//! numbers below it would pass for logs.

use super::super::read_number;
use super::field_labels::{self, FieldLabel, LabelToken};
use super::index_header::is_header_word;
use super::line_account::{PastedLineAccount, PastedTextError};
use super::line_splitting::first_word;
use super::prose::{split_numbers, split_words};
use super::server_field_parser::to_letters;
use super::server_row::PastedServerRow;
use std::ops::Range;
use wavetank_base::i18n::say;

/// A text with more words outside its labels is a sentence.
const OTHER_WORDS_MAX: usize = 3;
/// The fields of Figure 2 that hold one number.
const COUNTERS: [&str; 6] = ["currentterm", "votedfor", "commitind", "lastapplied", "nextind", "matchind"];

/// Moves each row's numbers into the fields that a skipped line above the rows names.
pub(super) fn apply_header(
    rows: &mut [PastedServerRow],
    account: &mut PastedLineAccount,
) -> Result<(), PastedTextError> {
    let Some(first) = rows.first() else { return Ok(()) };
    let above = account.list_unused(first.line);
    let Some((line, header)) = above.iter().rev().find(|(_, text)| names_columns(text, rows)) else {
        return Ok(());
    };

    let columns = list_labels(field_labels::name_lone_entry(field_labels::scan(header), header));
    let is_clear = !columns.contains(&FieldLabel::Index) && (!is_sentence(header) || header.contains('('));
    if is_clear && rows.iter().all(|row| fits(&columns, row)) {
        rows.iter_mut().for_each(|row| move_numbers(&columns, row));
        account.mark_words_used(*line, header);
        return Ok(());
    }
    rows.iter_mut().for_each(PastedServerRow::forget_log);
    Err(PastedTextError::at(*line, header, say!("error-state-columns", part = header.as_str())))
}

fn list_columns(header: &str) -> Vec<FieldLabel> {
    list_labels(field_labels::scan(header))
}

fn list_labels(tokens: Vec<(LabelToken, Range<usize>)>) -> Vec<FieldLabel> {
    let label = |(token, _)| if let LabelToken::Label(label) = token { Some(label) } else { None };
    tokens.into_iter().filter_map(label).collect()
}

fn is_sentence(text: &str) -> bool {
    field_labels::scan(text).iter().filter(|(token, _)| *token == LabelToken::Word).count() > OTHER_WORDS_MAX
}

/// Whether a text may say that the rows' numbers are something other than entries.
fn names_columns(text: &str, rows: &[PastedServerRow]) -> bool {
    let widths = Vec::from_iter(rows.iter().map(|row| split_numbers(&row.log).count()).filter(|it| *it > 0));
    if widths.is_empty() {
        return false;
    }
    let is_width = |count: usize| count > 1 && widths.iter().all(|width| *width == count);
    let fields = Vec::from_iter(list_columns(text).into_iter().filter(|it| *it != FieldLabel::Log));
    let names_last_entry = fields.iter().any(|it| matches!(it, FieldLabel::LastTerm | FieldLabel::LastIndex));
    let letters = to_letters(text);
    if is_width(2) && ["lastentr", "lastlog"].iter().any(|it| letters.contains(it)) {
        return true;
    }
    if is_sentence(text) || text.ends_with(['?', '.']) || text.contains(|it: char| it.is_ascii_digit()) {
        return names_last_entry && is_width(fields.len());
    }
    if widths.iter().all(|width| *width == 1) && COUNTERS.iter().any(|it| letters.starts_with(it)) {
        return true;
    }

    // In "Server logs (term, index)", the bracket explains the entries.
    let headings = text.split('(').next().unwrap_or_default();
    let corner = first_word(text.trim_start_matches(['#', '|']));
    let has_corner = is_header_word(corner) && list_columns(corner).is_empty();
    let columns = list_columns(headings);
    let has_other_columns = columns.iter().any(|it| *it != FieldLabel::Log)
        || columns.is_empty() && is_width(split_words(headings).count().saturating_sub(1));
    let is_table = widths.iter().all(|width| *width == widths[0]) || columns.contains(&FieldLabel::Log);
    names_last_entry && is_table || is_width(fields.len()) || has_corner && has_other_columns
}

/// Whether a row has a plain number for each field, and further ones only for a log.
fn fits(columns: &[FieldLabel], row: &PastedServerRow) -> bool {
    let numbers = split_numbers(&row.log).count();
    let is_plain = row.log.chars().all(|it| it.is_ascii_digit() || " ,()[]".contains(it))
        && split_numbers(&row.log).all(|digits| read_number(digits).is_some());
    match columns.iter().filter(|it| **it == FieldLabel::Log).count() {
        0 => is_plain && numbers == columns.len(),
        // "Log term" may be one column or two.
        1 => {
            is_plain
                && numbers + 1 >= columns.len()
                && !columns.starts_with(&[FieldLabel::Log, FieldLabel::Term])
        }
        _ => false,
    }
}

fn move_numbers(columns: &[FieldLabel], row: &mut PastedServerRow) {
    let log = std::mem::take(&mut row.log);
    row.forget_log();
    let entries = split_numbers(&log).count() + 1 - columns.len();
    let mut numbers = split_numbers(&log);
    for &column in columns {
        if column != FieldLabel::Log {
            row.facts.add_field(column, numbers.next().and_then(read_number).unwrap_or_default());
        } else if entries > 0 || !columns.contains(&FieldLabel::LastIndex) {
            row.log = Vec::from_iter(numbers.by_ref().take(entries)).join(" ");
        }
    }
}
