//! Reads what it can of a refused text. Every server that is named gets a row, so that the cluster keeps its size.

use super::super::ServerPattern;
use super::normalization::normalize;
use super::row_to_pattern::{own_number, read_server};
use super::server_row::{PastedServerRow, read_alone};
use super::server_text_extraction::{PastedClusterRows, is_comment};
use super::statement::use_statements;
use super::{entries, prose};
use wavetank_base::collections::{sort, sort_by_key};
use wavetank_raft::{MAX_SERVERS, ServerId};

/// Names for servers that are only counted. Numbered ones would make the free names of the others look like headings.
const ORDINALS: [&str; MAX_SERVERS as usize] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"];

pub(super) fn list_offered(mut found: PastedClusterRows, lines: &[(usize, &str)]) -> Vec<ServerPattern> {
    found.rows.truncate(MAX_SERVERS.into());
    let missing = list_missing(&found, lines);
    let (mut rows, first_index) = rewrite_logs(found.rows, found.first_index);
    rows.extend(missing.iter().map(|label| read_alone(&format!("{label}: ?"), &[])));
    if rows.iter().all(|row| own_number(row).is_some()) {
        sort_by_key(&mut rows, own_number);
    }
    use_statements(&found.statements, &mut rows, first_index);

    let read = |(server, row): (ServerId, &PastedServerRow)| {
        let mut without_log = row.clone();
        without_log.forget_log();
        read_server(server, row, first_index)
            .or_else(|_| read_server(server, &without_log, first_index))
            .unwrap_or_else(|_| ServerPattern {
                label: Some(row.label.clone()),
                ..ServerPattern::any(server)
            })
    };
    ServerId::first(MAX_SERVERS).zip(&rows).map(read).collect()
}

/// Rewrites the logs as terms, and forgets those at fault. Also returns the index of the first entry.
fn rewrite_logs(mut typed: Vec<PastedServerRow>, heading: Option<u64>) -> (Vec<PastedServerRow>, u64) {
    loop {
        let mut rows = typed.clone();
        let error = match entries::rewrite_logs_as_terms(&mut rows, heading, &mut Vec::new()) {
            Ok(first_index) => return (rows, first_index),
            Err(error) => error,
        };
        // Which number of a pair is the term is decided for all rows at once.
        let is_in_one_row = error.why.name() != "error-state-pairs";
        match typed.iter_mut().find(|row| is_in_one_row && row.has_log() && row.text == error.words) {
            Some(row) => row.forget_log(),
            None => {
                typed.iter_mut().for_each(PastedServerRow::forget_log);
                return (typed, heading.unwrap_or(1));
            }
        }
    }
}

/// Returns a label for each server that the text names or counts, but that has no row.
fn list_missing(found: &PastedClusterRows, lines: &[(usize, &str)]) -> Vec<String> {
    let rows = &found.rows;
    if rows.is_empty() {
        return Vec::new();
    }
    let lines = Vec::from_iter(lines.iter().filter_map(|(_, line)| normalize(line)));
    let size = lines.iter().filter_map(|line| prose::find_cluster_size(line)).max().unwrap_or(0);

    let Some(numbering) = &found.numbering else {
        let mut labels = Vec::from_iter(found.misfits.iter().map(|row| row.label.clone()));
        labels.extend(ORDINALS.into_iter().take(size).skip(rows.len() + labels.len()).map(String::from));
        return labels;
    };

    let lines = lines.iter().filter(|line| !is_comment(line));
    let mut counters = Vec::from_iter(lines.flat_map(|line| numbering.list_missing(line)));
    let highest = counters.iter().copied().fold(numbering.highest(), u64::max);
    // Our own names have no gaps.
    if let Some(own) = rows.iter().map(own_number).collect::<Option<Vec<u64>>>() {
        counters.extend((1..highest.min(MAX_SERVERS.into())).filter(|number| !own.contains(number)));
    }
    sort(&mut counters);
    counters.dedup();

    // A name outside the series would be refused again, so its server gets the next one.
    let strangers = found.misfits.iter().filter(|row| numbering.list_named(&row.text).is_empty()).count();
    let unnamed = strangers.max(size.saturating_sub(rows.len() + counters.len()));
    counters.extend((highest + 1..).take(unnamed));
    counters.into_iter().map(|counter| numbering.write_label(counter)).collect()
}
