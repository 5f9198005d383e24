//! Refuses numbers that may count entries, as in `3 entries` or `1-5`, and so may be no terms.

use super::super::read_number;
use super::line_account::{PastedLineAccount, PastedTextError};
use super::prose::{split_numbers, split_words};
use super::server_row::PastedServerRow;
use wavetank_base::i18n::say;

/// Forgets the logs that are in doubt, so that they are not offered as understood.
pub(super) fn refuse_counts(
    rows: &mut [PastedServerRow],
    has_index_row: bool,
    account: &PastedLineAccount,
) -> Result<(), PastedTextError> {
    // The word may be in a row, in a line that continues it, or in a table's header. "Entries by term" is clear.
    let mut used = account.lines().iter().filter(|line| line.skipped.is_none());
    let says_entries = used.any(|line| {
        let names_terms =
            line.text.to_lowercase().contains("term") && split_numbers(&line.text).next().is_none();
        let remarks = rows.iter().filter(|row| row.line == line.number && row.unit.is_none());
        let aside = remarks.flat_map(|row| &row.unused).chain(&line.unused);
        !names_terms && count_mentions(&line.text) > aside.map(|words| count_mentions(words)).sum()
    });
    let are_counts = !has_index_row
        && (says_entries || rows.iter().any(|row| is_range(&row.log)))
        && rows.iter().all(|row| may_count_entries(&row.log));

    let mut result = Ok(());
    for row in rows {
        let numbers = split_numbers(&row.log).count();
        let part = row.text.as_str();
        if let Some(text) = row.unit.as_deref().filter(|_| numbers > 1 && !are_counts) {
            result = result.and(Err(row.refuse(say!("error-state-unread", part, text))));
        } else if numbers > 0 && (are_counts || row.unit.is_some()) {
            result = result.and(Err(row.refuse(say!("error-state-count", part))));
            row.forget_log();
        }
    }
    result
}

fn count_mentions(text: &str) -> usize {
    split_words(text).filter(|word| word.eq_ignore_ascii_case("entries")).count()
}

fn is_range(log: &str) -> bool {
    let ends = log.split_once('-').and_then(|(first, last)| read_number(first).zip(read_number(last)));
    ends.is_some_and(|(first, last)| first < last)
}

/// Whether a log could as well be a number of entries, or their indexes.
fn may_count_entries(log: &str) -> bool {
    let words = log.trim_end_matches('.').split([' ', ',']).filter(|word| !word.is_empty());
    match words.map(read_number).collect::<Option<Vec<u64>>>() {
        Some(numbers) => numbers.windows(2).all(|pair| pair[0] + 1 == pair[1]),
        None => is_range(log) || split_numbers(log).next().is_none(),
    }
}
