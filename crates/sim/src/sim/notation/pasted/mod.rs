//! Reads a state as slides, homework and notes write it. Each row is tidied, and then read as shorthand.
//!
//! Nothing is dropped or guessed silently: what is left aside, and each ambiguous spelling, gets a note or an error.

mod entries;
mod server_field_parser;
mod server_row;
mod server_text_extraction;
mod table;

use super::server_pattern::ServerPattern;
use super::{read_number, shorthand_parser};
use crate::collections::sort_by_key;
use crate::i18n::{LocalizedText, all, say};
use crate::raft::{MAX_SERVERS, RoleName, ServerId, Term};
use crate::spelling::shortened_to;
use server_row::PastedServerRow;

/// In a recording's start state, separates the shorthand from the text that the user typed.
pub(super) const TYPED: &str = "\n# typed:\n";
/// The most ignored fragments that a note quotes.
const QUOTED_MAX: usize = 6;
const QUOTE_LENGTH_MAX: usize = 60;

/// Parses pasted text. Returns the servers, and notes on how the text was interpreted.
pub(super) fn parse_pasted_text(
    text: &str,
) -> Result<(Vec<ServerPattern>, Vec<LocalizedText>), LocalizedText> {
    let text = text.split_once(TYPED).map_or(text, |(_, typed)| typed);
    let server_text_extraction::PastedClusterRows { rows, first_index, mut ignored } =
        server_text_extraction::split(text);
    if rows.len() > usize::from(MAX_SERVERS) {
        return Err(say!("error-cluster-size", most = u64::from(MAX_SERVERS)));
    }

    let mut rows = server_row::read_all(&rows, &mut ignored);
    let mut notes = Vec::new();
    let first_index = entries::rewrite_logs_as_terms(&mut rows, first_index, &mut notes)?;

    let numbers: Option<Vec<u64>> = rows.iter().map(own_number).collect();
    if numbers.is_some() {
        sort_by_key(&mut rows, own_number);
    }

    let mut servers: Vec<ServerPattern> = Vec::new();
    for (server, row) in ServerId::first(MAX_SERVERS).zip(&rows) {
        check_name(row, server, numbers.is_some(), &servers)?;
        servers.push(read_server(server, row, first_index)?);
    }

    match first_index {
        0 => notes.push(say!("state-from-zero")),
        1 => {}
        first => notes.push(say!("state-from-later", first)),
    }
    if !ignored.is_empty() {
        let quoted = ignored.iter().take(QUOTED_MAX);
        let parts = all(quoted.map(|part| format!("‘{}’", shortened_to(QUOTE_LENGTH_MAX, part.clone()))));
        notes.push(say!("state-ignored", parts, more = ignored.len().saturating_sub(QUOTED_MAX)));
    }

    if servers.is_empty() { Err(say!("error-state-empty")) } else { Ok((servers, notes)) }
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
    let (name, part) = (row.name(), row.text.as_str());
    let is_name = name.starts_with(char::is_alphanumeric)
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_ #".contains(letter));
    if !row.has_colon && !row.label.starts_with('(') && read_number(name).is_some() {
        return Err(say!("error-state-no-name", part));
    }

    let typed = (is_ours || !is_name).then(|| name.parse::<ServerId>()).transpose();
    let typed = typed.map_err(|why| say!("error-state-at", part, why))?;
    if typed.is_some_and(|typed| typed != server) || earlier.iter().any(|other| other.name == name) {
        return Err(say!("error-state-order", part, next = server));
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
    if first_index == 0
        && let Some(commit) = &mut pattern.commit
    {
        *commit = commit.next();
    }

    // A role letter must agree with a role in words. Without a letter, follower is only the default.
    let mut facts = row.facts;
    if pattern.role != Some(RoleName::Follower) || log.starts_with(['F', 'f']) {
        facts.add_role(pattern.role);
    }
    facts.apply(&mut pattern, first_index)?;
    Ok(pattern)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the first server in shorthand, or the error.
    fn first_server(text: &str) -> String {
        parse_pasted_text(text).map_or_else(String::from, |(servers, _)| servers[0].filled().to_string())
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
