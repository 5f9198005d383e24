//! Reads a sentence about a server that has a row of its own, such as "S1 is the leader of term 3."

use super::super::ServerPattern;
use super::prose::is_question;
use super::row_to_pattern::read_server;
use super::server_field_parser::PastedServerStatus;
use super::server_row::PastedServerRow;
use wavetank_raft::{MAX_SERVERS, ServerId};

/// Words that add nothing to what a sentence says about the present.
const FILLERS: [&str; 11] =
    ["a", "assume", "been", "currently", "elected", "just", "newly", "now", "server", "suppose", "that"];

/// A sentence that gives a server's role, term or commitIndex, and says nothing else.
pub(super) struct PastedStatement {
    pub(super) line: usize,
    pub(super) text: String,
    name: String,
    /// The words that give the facts.
    predicate: String,
}

impl PastedStatement {
    pub(super) fn about(name: &str, line: usize, sentence: &str) -> Option<PastedStatement> {
        let (before, after) = split_at_name(sentence, name).filter(|_| !is_question(sentence))?;
        // Without a verb beside it, "A" is an article, and "S1" begins a row.
        let is_subject = ["is ", "has ", "是"].iter().any(|verb| after.starts_with(verb))
            || before.ends_with([':', '=', '是']) && after.trim_end_matches('.').is_empty()
            || before.ends_with(" is");

        let words = before.split([' ', '是']).chain(after.split([' ', '是', '的']));
        let predicate =
            Vec::from_iter(words.filter(|it| !FILLERS.contains(&it.to_lowercase().as_str()))).join(" ");
        let facts = PastedServerStatus::default().extended_from_text(&predicate)?;
        let (text, name) = (sentence.into(), name.into());
        (is_subject && !facts.is_empty()).then_some(PastedStatement { line, text, name, predicate })
    }
}

/// Returns the text before and after the first mention of a name.
pub(super) fn split_at_name<'a>(sentence: &'a str, name: &str) -> Option<(&'a str, &'a str)> {
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
    let lowercase = sentence.to_ascii_lowercase();
    let (text, name) =
        if name.len() > 1 { (&*lowercase, name.to_ascii_lowercase()) } else { (sentence, name.into()) };
    let mut sides = text.match_indices(&name).map(|(at, _)| (&sentence[..at], &sentence[at + name.len()..]));
    let (before, after) =
        sides.find(|(before, after)| !before.ends_with(is_in_word) && !after.starts_with(is_in_word))?;
    Some((before.trim(), after.trim()))
}

/// Adds the sentences' facts to the rows, and returns those that were used. Sentences that make a second leader
/// tell a story, or are answers to choose from, so then none is used.
pub(super) fn use_statements<'a>(
    statements: &'a [PastedStatement],
    rows: &mut Vec<PastedServerRow>,
    first_index: u64,
) -> Vec<&'a PastedStatement> {
    let mut extended = rows.clone();
    let used = Vec::from_iter(statements.iter().filter(|it| use_statement(it, &mut extended, first_index)));
    let servers = ServerId::first(MAX_SERVERS)
        .zip(&extended)
        .flat_map(|(server, row)| read_server(server, row, first_index));
    if used.is_empty() || servers.filter(ServerPattern::leads).count() > 1 {
        return Vec::new();
    }
    *rows = extended;
    used
}

/// Adds a sentence's facts to its server, and returns whether it did. If they contradict the row, the sentence may
/// tell of another time, so it stays aside.
fn use_statement(statement: &PastedStatement, rows: &mut [PastedServerRow], first_index: u64) -> bool {
    let mut rows = ServerId::first(MAX_SERVERS).zip(rows);
    let Some((server, row)) = rows.find(|(_, row)| row.label == statement.name) else { return false };
    let mut extended = row.clone();
    extended.facts = row.facts.extended_from_text(&statement.predicate).unwrap_or(row.facts);
    let agrees = read_server(server, &extended, first_index)
        .is_ok_and(|server| server.check().and(server.check_references(MAX_SERVERS.into())).is_ok());
    if agrees {
        *row = extended;
    }
    agrees
}
