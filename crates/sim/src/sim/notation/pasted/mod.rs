//! Reads a state as slides, homework and notes write it. Each row is tidied, and then read as shorthand.
//!
//! **Every line is used, or reported with the reason why not.** What may be a part of the state is never left aside:
//! if it cannot be read, the text is refused.

mod entries;
mod index_header;
mod line_account;
mod line_splitting;
mod name_pattern;
mod normalization;
mod prose;
mod server_field_parser;
mod server_row;
mod server_text_extraction;
mod table;

pub use line_account::{LineSkipReason, PastedLine};

use super::server_pattern::ServerPattern;
use super::{read_number, shorthand_parser};
use crate::collections::sort_by_key;
use crate::i18n::{LocalizedText, say};
use crate::raft::{MAX_SERVERS, RoleName, ServerId, Term};
use line_account::{PastedLineAccount, PastedTextError};
use server_row::PastedServerRow;
use server_text_extraction::PastedClusterRows;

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

pub(super) fn parse_pasted_text(text: &str) -> Result<PastedState, LocalizedText> {
    let lines = normalization::number_lines(text);
    read_lines(&lines).map_err(|error| match error.line {
        Some(line) if lines.len() > 1 => say!("error-state-line", line, why = error.why),
        _ => error.why,
    })
}

fn read_lines(lines: &[(usize, &str)]) -> Result<PastedState, PastedTextError> {
    let mut account = PastedLineAccount::new(lines);
    let PastedClusterRows { mut rows, first_index } =
        server_text_extraction::extract_rows(lines, &mut account)?;
    if rows.is_empty() {
        return Err(PastedTextError { line: None, why: say!("error-state-empty") });
    }
    if let Some(surplus) = rows.get(usize::from(MAX_SERVERS)) {
        return Err(surplus.refuse(say!("error-cluster-size", most = u64::from(MAX_SERVERS))));
    }

    let mut notes = Vec::new();
    let first_index = entries::rewrite_logs_as_terms(&mut rows, first_index, &mut notes)?;

    let has_our_names = rows.iter().all(|row| own_number(row).is_some());
    if has_our_names {
        sort_by_key(&mut rows, own_number);
    }

    let mut servers: Vec<ServerPattern> = Vec::new();
    for (server, row) in ServerId::first(MAX_SERVERS).zip(&rows) {
        check_name(row, server, has_our_names, &servers).map_err(|why| row.refuse(why))?;
        servers.push(read_server(server, row, first_index).map_err(|why| row.refuse(why))?);
        let is_unknown = servers[server.slot()].entries.is_none();
        for text in row.unused.iter().filter(|text| !(is_unknown && says_unknown(text))) {
            if server_field_parser::has_state_number(text) {
                return Err(row.refuse(say!(
                    "error-state-number",
                    part = row.text.as_str(),
                    text = text.as_str()
                )));
            }
            account.mark_unused(row.line, text, LineSkipReason::NoServer);
        }
    }

    for (server, row) in servers.iter().zip(&rows) {
        server.check_vote(rows.len()).map_err(|why| row.refuse(why))?;
    }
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

/// Whether a remark in place of a log says that the log is not known.
fn says_unknown(remark: &str) -> bool {
    let remark = remark.to_lowercase();
    ["unknown", "not known", "not shown", "not given", "未知"].contains(&remark.trim_start_matches("log "))
}

/// The number in a name such as S2.
fn own_number(row: &PastedServerRow) -> Option<u64> {
    row.label.strip_prefix(['S', 's']).and_then(read_number).filter(|number| *number > 0)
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

fn read_server(
    server: ServerId,
    row: &PastedServerRow,
    first_index: u64,
) -> Result<ServerPattern, LocalizedText> {
    let (name, log) = (row.name(), row.log.as_str());
    let part = format!("{name}{}{log}", if row.has_colon { ':' } else { ' ' });
    let mut pattern = shorthand_parser::read_server(server, &part, (name, log), &[])?;
    pattern.label =
        Some(if own_number(row).is_some() { row.label.to_ascii_uppercase() } else { row.label.clone() });

    if pattern.entries.as_ref().is_some_and(Vec::is_empty) && row.unused.iter().any(|text| says_unknown(text))
    {
        pattern.entries = None;
    }
    if first_index > 1
        && let Some(entries) = &mut pattern.entries
    {
        let total = first_index - 1 + entries.len() as u64;
        if total > shorthand_parser::ENTRIES_MAX as u64 {
            return Err(say!(
                "error-state-entries",
                server,
                entries = total,
                most = shorthand_parser::ENTRIES_MAX
            ));
        }
        entries.splice(..0, (1..first_index).map(|_| Term(1)));
    }

    // The shorthand must agree with what is said in words. Without a role letter, follower is only the default.
    let mut facts = row.facts;
    if pattern.role != Some(RoleName::Follower) || log.starts_with(['F', 'f']) {
        facts.add_role(pattern.role);
    }
    if let Some(term) = pattern.term {
        facts.add_term(term.0.cast_signed());
    }
    // Directly after a colon, `c2` is a candidate.
    for word in log.split_whitespace().skip(usize::from(row.has_colon)) {
        if let Some(commit) = word.strip_prefix(['c', 'C']).and_then(read_number) {
            facts.add_commit(commit.cast_signed());
        }
    }

    let part = row.text.as_str();
    facts.apply(&mut pattern, first_index).map_err(|why| say!("error-state-at", part, why))?;
    Ok(pattern)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the first server in shorthand, or the error.
    fn first_server(text: &str) -> String {
        parse_pasted_text(text).map_or_else(String::from, |state| state.servers[0].filled().to_string())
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
