//! Parses a server's role, term and commitIndex from phrases such as `leader, term 3` or `commitIndex=2`.

use super::super::read_number;
use super::super::server_pattern::ServerPattern;
use crate::raft::{Index, RoleName, Term};

/// The role, term and commitIndex that the text gives for a server.
#[derive(Clone, Copy, Default)]
pub(super) struct ServerFacts {
    /// `Some(None)` if the server has crashed.
    role: Option<Option<RoleName>>,
    term: Option<Term>,
    commit: Option<Index>,
}

const TERM: [&str; 5] = ["term", "currentterm", "curterm", "任期", "当前任期"];
const COMMIT: [&str; 3] = ["commit", "commitindex", "committed"];
/// Fields of Figure 2 that are recognised, but not used.
const UNUSED: [&str; 3] = ["votedfor", "voted", "lastapplied"];
const FIELDS: [&str; 5] = ["role", "state", "status", "current", "角色"];
const FILLERS: [&str; 13] =
    ["in", "of", "for", "the", "new", "is", "at", "with", "index", "log", "logs", "entries", "日志"];

pub(super) fn role(word: &str) -> Option<Option<RoleName>> {
    match word.to_lowercase().as_str() {
        "leader" | "领导者" => Some(Some(RoleName::Leader)),
        "follower" | "跟随者" => Some(Some(RoleName::Follower)),
        "candidate" | "候选人" => Some(Some(RoleName::Candidate)),
        "crashed" | "down" | "dead" | "failed" | "offline" | "宕机" => Some(None),
        _ => None,
    }
}

fn is_among(word: &str, lists: &[&[&str]]) -> bool {
    let word = word.to_lowercase();
    lists.iter().any(|list| list.contains(&word.as_str()))
}

/// Whether a word names a field of a server.
pub(super) fn is_field(word: &str) -> bool {
    is_among(word, &[&TERM, &COMMIT, &UNUSED, &FIELDS])
}

/// Whether a word belongs to the description of a role, term or commitIndex, and so is not part of a name.
pub(super) fn is_keyword(word: &str) -> bool {
    is_field(word) || is_among(word, &[&FILLERS]) || role(word).is_some()
}

/// Whether a word has the form `t2` or `term2`.
pub(super) fn is_entry_term(word: &str) -> bool {
    let (letters, digits) = split_digits(word);
    is_among(letters, &[&["t", "term"]]) && !digits.is_empty()
}

/// Whether the text after a separator, which begins with this word, is about the same server.
pub(super) fn continues_row(word: &str, text: &str) -> bool {
    let (letters, digits) = split_digits(word);
    let is_commit = letters == "c" && !digits.is_empty();
    // A role is a name if a log follows it.
    let after = text.trim_start().trim_start_matches('(').get(word.len()..).unwrap_or_default();
    let is_role = role(word).is_some() && (after.trim().is_empty() || after.starts_with([',', ')']));
    is_commit || is_role || is_entry_term(word) || is_field(word) || is_among(word, &[&FILLERS])
}

fn split_digits(word: &str) -> (&str, &str) {
    word.split_at(word.trim_end_matches(|letter: char| letter.is_ascii_digit()).len())
}

impl ServerFacts {
    /// Parses each part of a comma-separated list. Parts with unknown words go to `ignored`.
    pub(super) fn read_list(&mut self, list: &str, ignored: &mut Vec<String>) {
        for part in list.split([',', ';']).map(str::trim).filter(|part| !part.is_empty()) {
            match self.with(part) {
                Some(facts) => *self = facts,
                None => ignored.push(part.into()),
            }
        }
    }

    /// Returns these facts plus those in `text`, or `None` if `text` has unknown words.
    pub(super) fn with(mut self, text: &str) -> Option<ServerFacts> {
        let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').map(split_digits);
        let words = words.flat_map(|(letters, digits)| [letters, digits]).filter(|word| !word.is_empty());
        let mut words = words.map(|word| word.replace('_', "").to_lowercase());
        while let Some(word) = words.next() {
            let mut number =
                || words.find(|word| !is_among(word, &[&FILLERS])).and_then(|it| read_number(&it));
            match role(&word) {
                Some(role) => self.role = Some(role),
                None if word == "l" => self.role = Some(Some(RoleName::Leader)),
                None if word == "t" || is_among(&word, &[&TERM]) => self.term = Some(Term(number()?)),
                None if is_among(&word, &[&COMMIT]) => self.commit = Some(Index(number()?)),
                None if word == "s" || is_among(&word, &[&FILLERS, &FIELDS]) => {}
                None => return None,
            }
        }
        Some(self)
    }

    pub(super) fn apply(&self, pattern: &mut ServerPattern) {
        pattern.role = self.role.unwrap_or(pattern.role);
        pattern.term = self.term.or(pattern.term);
        pattern.commit = self.commit.or(pattern.commit);
    }
}
