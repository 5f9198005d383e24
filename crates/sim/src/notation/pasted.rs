//! Reads a state as slides, homework and notes write it. Each row is tidied, and then read as shorthand.
//!
//! **Every line is used, or reported with the reason why not.** What may be a part of the state is never left aside:
//! if it cannot be read, the text is refused.

mod column_header;
mod entries;
mod entry_counts;
mod field_labels;
mod index_header;
mod left_aside;
mod line_account;
mod line_splitting;
mod name_pattern;
mod normalization;
mod offered_rows;
mod prose;
mod refusal;
mod row_to_pattern;
mod server_field_parser;
mod server_numbering;
mod server_row;
mod server_text_extraction;
mod statement;
mod table;

pub use line_account::{LineSkipReason, PastedLine};
pub use refusal::StateRefusal;

use super::server_pattern::ServerPattern;
use line_account::{PastedLineAccount, PastedTextError};
use row_to_pattern::{own_number, read_remarks, read_server};
use server_row::PastedServerRow;
use server_text_extraction::PastedClusterRows;
use statement::use_statements;
use wavetank_base::collections::sort_by_key;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, ServerId};

/// In a recording's start state, separates the shorthand from the text that the user typed.
pub(super) const TYPED: &str = "\n# typed:\n";

/// Returns the shorthand part of a stored start state, without the user's original text.
#[must_use]
pub fn without_typed(text: &str) -> &str {
    text.split_once(TYPED).map_or(text, |(shorthand, _)| shorthand)
}

/// What was read from a pasted text.
pub(super) struct PastedState {
    pub(super) servers: Vec<ServerPattern>,
    /// One entry for each line that is not blank.
    pub(super) lines: Vec<PastedLine>,
    /// Sentences on how ambiguous parts were read, and on what was left aside.
    pub(super) notes: Vec<LocalizedText>,
}

pub(super) fn parse_pasted_text(text: &str) -> Result<PastedState, StateRefusal> {
    let lines = normalization::number_lines(text);
    let mut account = PastedLineAccount::new(&lines);
    let mut found = server_text_extraction::extract_rows(&lines, &mut account);
    let state = found.error.take().map_or_else(|| read_rows(&found, account), Err);
    state.map_err(|error| match is_prose(&found.rows, &lines) {
        true => String::from(say!("error-state-prose")).into(),
        false => StateRefusal::of(error, &lines, &offered_rows::list_offered(found, &lines)),
    })
}

/// Whether the rows are only pieces of long sentences, with words in the place of names.
fn is_prose(rows: &[PastedServerRow], lines: &[(usize, &str)]) -> bool {
    const WORDS_MIN: usize = 20;
    let is_long =
        |number| lines.iter().any(|line| line.0 == number && prose::count_words(line.1) >= WORDS_MIN);
    !rows.is_empty() && rows.iter().all(|row| !row.is_marked() && is_long(row.line))
}

fn read_rows(
    found: &PastedClusterRows,
    mut account: PastedLineAccount,
) -> Result<PastedState, PastedTextError> {
    let mut rows = found.rows.clone();
    if rows.is_empty() {
        return Err(PastedTextError::of_whole_text(say!("error-state-empty")));
    }
    if let Some(surplus) = rows.get(usize::from(MAX_SERVERS)) {
        return Err(surplus.refuse(say!("error-cluster-size", most = u64::from(MAX_SERVERS))));
    }

    let mut notes = Vec::new();
    let first_index = entries::rewrite_logs_as_terms(&mut rows, found.first_index, &mut notes)?;
    for statement in use_statements(&found.statements, &mut rows, first_index) {
        account.mark_words_used(statement.line, &statement.text);
    }

    let has_our_names = rows.iter().all(|row| own_number(row).is_some());
    if has_our_names {
        sort_by_key(&mut rows, own_number);
    }

    let mut servers: Vec<ServerPattern> = Vec::new();
    for (server, row) in ServerId::first(MAX_SERVERS).zip(&rows) {
        check_name(row, server, has_our_names, &servers).map_err(|why| row.refuse(why))?;
        let mut pattern = read_server(server, row, first_index).map_err(|why| row.refuse(why))?;
        read_remarks(&mut pattern, &rows, &mut account).map_err(|why| row.refuse(why))?;
        servers.push(pattern);
    }

    left_aside::check_left_aside(account.lines(), &rows, found.numbering.as_ref())?;

    if servers.iter().any(|server| server.vote.is_some()) {
        notes.push(say!("state-votes-only-start"));
    }
    match first_index {
        0 => notes.push(say!("state-from-zero")),
        1 => {}
        first => notes.push(say!("state-from-later", first)),
    }
    let lines = account.into_lines();
    notes.extend(line_account::describe_unused(&lines));
    Ok(PastedState { servers, lines, notes })
}

fn check_name(
    row: &PastedServerRow,
    server: ServerId,
    is_ours: bool,
    earlier: &[ServerPattern],
) -> Result<(), LocalizedText> {
    let part = row.text.as_str();
    if earlier.iter().any(|other| other.name == row.name()) {
        return Err(say!("error-state-twice", part, server = row.label.as_str()));
    }
    if is_ours {
        let typed = row.name().parse::<ServerId>().map_err(|why| say!("error-state-at", part, why))?;
        if typed != server {
            return Err(say!("error-state-order", part, next = server));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the first server in shorthand, or the error.
    fn first_server(text: &str) -> String {
        parse_pasted_text(text)
            .map_or_else(|refusal| refusal.why, |state| state.servers[0].filled().to_string())
    }

    #[test]
    fn commit_index_minus_one_commits_nothing_if_indexes_start_at_zero() {
        for (commit, expected) in [("-1", "S1:L1 11"), ("−1", "S1:L1 11"), ("0", "S1:L1 11 c1")] {
            let text = format!("index: 0 1\nS1 (leader, term 1, commitIndex={commit}): 1 1\nS2: -\nS3: -");
            assert_eq!(first_server(&text), expected);
        }
    }

    #[test]
    fn other_negative_numbers_are_refused() {
        for (text, expected) in [
            ("S1 (commitIndex=-1): 1 1", "S1 has a negative commitIndex"),
            ("S1: term=1, log=[1, 1], commitIndex: -1", "S1 has a negative commitIndex"),
            ("index: 0 1\nS1 (commit -2): 1 1", "S1 has a negative commitIndex"),
            ("S1 (term -2): 1 1", "S1 has a negative term"),
            ("S1: -1 1 2", "not a log"),
            ("S1: (0,-1) (1,1) (2,1)", "not a log"),
            ("S1: [{term: -1}, {term: 1}, {term: 1}]", "not a log"),
        ] {
            let result = first_server(text);
            assert!(result.contains(expected), "{text}: {result}");
        }
    }

    #[test]
    fn a_command_may_have_a_negative_value() {
        assert_eq!(first_server("S1: (1,1,-5) (2,1,7) (3,2,4)"), "S1:F2 112");
    }

    #[test]
    fn hyphens_and_dashes_are_not_signs() {
        for text in ["S1 (term-2): 1 1", "S1 (term - 2): 1 1", "S1 - 1 1 (term 2)", "S1 (term 2): 1-1"] {
            assert_eq!(first_server(text), "S1:F2 11", "{text}");
        }
    }

    #[test]
    fn a_crashed_leader_is_crashed() {
        for text in [
            "S1 (crashed leader): 1 3",
            "S1 (leader, down): 1 3",
            "S1 (leader): x 1 3",
            "Leader (crashed): 1 3",
        ] {
            assert_eq!(first_server(text), "S1:x3 13", "{text}");
        }
    }

    #[test]
    fn a_stated_role_overrides_the_one_in_a_name() {
        assert_eq!(first_server("Follower 1 (candidate, term 3): 1 2\nFollower 2: 1"), "S1:C3 12");
    }

    #[test]
    fn two_different_roles_are_refused() {
        for row in [
            "S2 (term 2, follower of the leader): 1 2",
            "S2 (candidate): 1 2  <- leader",
            "S2 (leader): F2 1 2",
        ] {
            let result = first_server(&format!("S1: 1 2\n{row}"));
            assert!(result.contains("S2 has more than one role"), "{row}: {result}");
        }
        assert_eq!(first_server("S1 (leader): L2 1 2  <- leader"), "S1:L2 12");
    }
}
