//! Parses a server's role, term and commitIndex from phrases such as `leader, term 3` or `commitIndex=2`.

use super::super::read_number;
use super::super::server_pattern::ServerPattern;
use super::super::shorthand_parser::{ENTRIES_MAX, read_vote};
use super::field_labels::{self, FieldLabel};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, RoleName, Term};

/// The role, term, commitIndex and last entry that the text gives for a server.
#[derive(Clone, Copy, Default)]
pub(super) struct PastedServerStatus {
    role: Option<RoleName>,
    /// The role in a name such as `Follower 1`. It counts only if no role is stated.
    role_in_name: Option<RoleName>,
    /// The field for which the text gave two values, as "follower of the leader" does for the role.
    conflict: Option<&'static str>,
    /// A crash overrides any role: a "crashed leader" does not lead.
    is_crashed: bool,
    term: Option<i64>,
    /// As written, in the text's own numbering of entries.
    commit: Option<i64>,
    last_term: Option<u64>,
    last_index: Option<u64>,
}

const TERM: [&str; 5] = ["term", "currentterm", "curterm", "任期", "当前任期"];
const COMMIT: [&str; 3] = ["commit", "commitindex", "committed"];
/// Fields of Figure 2 on which no answer depends.
const UNUSED: [&str; 5] = ["votedfor", "voted", "lastapplied", "nextindex", "matchindex"];
/// The labels of a row of commands below a log.
const COMMANDS: [&str; 7] = ["cmd", "command", "commands", "op", "value", "values", "命令"];
/// Signs that change what a word or number means, as in `term > 2` or `leader?`.
const QUALIFIERS: &str = "<>≤≥≠!?~≈+±";
const FIELDS: [&str; 5] = ["role", "state", "status", "current", "角色"];
const FILLERS: [&str; 14] =
    ["has", "in", "of", "for", "the", "new", "is", "at", "with", "index", "log", "logs", "entries", "日志"];

/// Parses the name of a role. `Some(None)` means that the server has crashed.
pub(super) fn parse_role(word: &str) -> Option<Option<RoleName>> {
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

pub(super) fn is_commit_label(word: &str) -> bool {
    is_among(word, &[&COMMIT])
}

/// Whether a text begins with the label of something that no answer depends on.
pub(super) fn begins_with_unused_field(text: &str) -> bool {
    tokenize(text).first().is_some_and(|word| is_among(word, &[&UNUSED, &COMMANDS]))
}

/// Returns the name in `votedFor=S1` or "voted for S1", in lowercase and without signs.
pub(super) fn read_voted_for(text: &str) -> Option<String> {
    to_letters(text).strip_prefix("votedfor").map(String::from)
}

pub(super) fn to_letters(text: &str) -> String {
    tokenize(text).concat()
}

/// Whether a word has the form `c2`.
pub(super) fn is_commit(word: &str) -> bool {
    word.strip_prefix('c').and_then(read_number).is_some()
}

/// Whether a word is the shorthand's commitIndex or vote.
pub(super) fn follows_log(word: &str) -> bool {
    is_commit(word) || read_vote(word).is_some()
}

/// Whether a remark has a number that may be a term, an entry or an index. Those in `S1`, `votedFor=1` and "since
/// term 1" are not.
pub(super) fn has_state_number(remark: &str) -> bool {
    const TIMES: [&str; 5] = ["since", "after", "before", "until", "during"];
    let is_digit = |letter: char| letter.is_ascii_digit();
    let words: Vec<&str> =
        remark.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let is_time =
        |at: usize| at > 1 && is_among(words[at - 1], &[&TERM]) && is_among(words[at - 2], &[&TIMES]);
    !begins_with_unused_field(remark)
        && (0..words.len()).any(|at| words[at].starts_with(is_digit) && !is_time(at))
}

/// Whether a word belongs to the description of a role, term or commitIndex, and so is not part of a name.
pub(super) fn is_keyword(word: &str) -> bool {
    is_field(word) || is_among(word, &[&FILLERS]) || parse_role(word).is_some()
}

/// Whether a word has the form `t2` or `term2`.
pub(super) fn is_entry_term(word: &str) -> bool {
    let (letters, digits) = split_digits(word);
    is_among(letters, &[&["t", "term"]]) && !digits.is_empty()
}

/// Whether the text after a separator, which begins with this word, is about the same server.
pub(super) fn continues_row(word: &str, text: &str) -> bool {
    // A role is a name if a log follows it.
    let after = text.trim_start().trim_start_matches('(').get(word.len()..).unwrap_or_default();
    let is_role = parse_role(word).is_some() && (after.trim().is_empty() || after.starts_with([',', ')']));
    is_commit(word)
        || is_role
        || is_entry_term(word)
        || is_field(word)
        || is_among(word, &[&FILLERS])
        || field_labels::begins_last_entry(word)
}

fn split_digits(word: &str) -> (&str, &str) {
    word.split_at(word.trim_end_matches(|letter: char| letter.is_ascii_digit()).len())
}

/// Whether `text` begins with a minus sign and a digit.
pub(super) fn starts_negative(text: &str) -> bool {
    text.strip_prefix(['-', '−', '–']).is_some_and(|rest| rest.starts_with(|it: char| it.is_ascii_digit()))
}

/// Splits text into lowercase words and signed numbers. A dash that follows a word, as in `term-2`, is a hyphen.
pub(super) fn tokenize(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for (at, letter) in text.char_indices() {
        if letter.is_alphanumeric() || letter == '_' {
            spaced.push(letter);
        } else if starts_negative(&text[at..]) && !text[..at].ends_with(char::is_alphanumeric) {
            spaced.push_str(" -");
        } else if QUALIFIERS.contains(letter) {
            spaced.push_str(" ? ");
        } else {
            spaced.push(' ');
        }
    }

    let mut tokens = Vec::new();
    for word in spaced.split_whitespace() {
        match split_digits(word) {
            ("" | "-", _) | (_, "") => tokens.push(word),
            (letters, digits) => tokens.extend([letters, digits]),
        }
    }
    tokens.iter().map(|token| token.replace('_', "").to_lowercase()).collect()
}

fn read_signed(token: &str) -> Option<i64> {
    read_number(token.trim_start_matches('-'))?;
    token.parse().ok()
}

impl PastedServerStatus {
    /// Marks the role that was read so far as a part of the server's name.
    pub(super) fn end_name(&mut self) {
        self.role_in_name = self.role.take();
    }

    /// Parses each part of a comma-separated list. Parts with unknown words go to `ignored`.
    pub(super) fn read_list(&mut self, list: &str, ignored: &mut Vec<String>) {
        for part in list.split([',', ';']).map(str::trim).filter(|part| !part.is_empty()) {
            match self.extended_from_text(part) {
                Some(facts) => *self = facts,
                None => match ignored.last_mut() {
                    // The numbers of `nextIndex: 3, 3` stay with their label.
                    Some(field) if !part.contains(char::is_alphabetic) && begins_with_unused_field(field) => {
                        *field = format!("{field} {part}");
                    }
                    _ => ignored.push(part.into()),
                },
            }
        }
    }

    /// Returns these facts plus those in `text`, or `None` if `text` has unknown words.
    pub(super) fn extended_from_text(mut self, text: &str) -> Option<PastedServerStatus> {
        let mut words = tokenize(text).into_iter();
        while let Some(word) = words.next() {
            let mut number =
                || words.find(|word| !is_among(word, &[&FILLERS])).and_then(|it| read_signed(&it));
            match parse_role(&word) {
                Some(role) => self.add_role(role),
                None if word == "l" => self.add_role(Some(RoleName::Leader)),
                None if word == "t" || is_among(&word, &[&TERM]) => self.add_term(number()?),
                None if is_among(&word, &[&COMMIT]) => self.add_commit(number()?),
                None if word == "s" || is_among(&word, &[&FILLERS, &FIELDS]) => {}
                None => return None,
            }
        }
        Some(self)
    }

    /// Records a role, or a crash for `None`.
    pub(super) fn add_role(&mut self, role: Option<RoleName>) {
        if role.is_none() {
            self.is_crashed = true;
        } else {
            if self.role.is_some() && self.role != role {
                self.conflict = Some("role");
            }
            self.role = role;
        }
    }

    pub(super) fn add_term(&mut self, term: i64) {
        if self.term.replace(term).is_some_and(|earlier| earlier != term) {
            self.conflict = Some("term");
        }
    }

    pub(super) fn add_commit(&mut self, commit: i64) {
        if self.commit.replace(commit).is_some_and(|earlier| earlier != commit) {
            self.conflict = Some("commit");
        }
    }

    pub(super) fn add_field(&mut self, label: FieldLabel, number: u64) {
        let field = match label {
            FieldLabel::LastTerm => &mut self.last_term,
            FieldLabel::LastIndex => &mut self.last_index,
            FieldLabel::Term => return self.add_term(number.cast_signed()),
            FieldLabel::Commit => return self.add_commit(number.cast_signed()),
            FieldLabel::Index | FieldLabel::Log => return,
        };
        if field.replace(number).is_some_and(|earlier| earlier != number) {
            self.conflict = Some("last");
        }
    }

    pub(super) fn has_last_entry(&self) -> bool {
        self.last_term.is_some() || self.last_index.is_some()
    }

    pub(super) fn has_number(&self) -> bool {
        self.term.is_some() || self.commit.is_some() || self.has_last_entry()
    }

    /// Whether nothing was stated. A role in a name is not a statement.
    pub(super) fn is_empty(&self) -> bool {
        self.role.is_none() && !self.is_crashed && !self.has_number()
    }

    /// Writes these facts into `pattern`. `first_index` is the index that the text gives to the first entry.
    pub(super) fn apply(&self, pattern: &mut ServerPattern, first_index: u64) -> Result<(), LocalizedText> {
        if let Some(field) = self.conflict {
            return Err(say!("error-state-two-values", server = pattern.label(), field));
        }
        pattern.role = if self.is_crashed { None } else { self.role.or(self.role_in_name).or(pattern.role) };

        if let Some(term) = self.term {
            let term = u64::try_from(term)
                .map_err(|_| say!("error-state-negative-term", server = pattern.label()))?;
            pattern.term = Some(Term(term));
        }

        if let Some(commit) = self.commit {
            // Where indexes start at 0, a commitIndex of -1 means that nothing is committed.
            let commit = if first_index == 0 { commit + 1 } else { commit };
            let commit = u64::try_from(commit)
                .map_err(|_| say!("error-state-negative-commit", server = pattern.label()))?;
            pattern.commit = Some(Index(commit));
        }
        self.apply_last_entry(pattern, first_index)
    }

    fn apply_last_entry(&self, pattern: &mut ServerPattern, first_index: u64) -> Result<(), LocalizedText> {
        let server = pattern.label();
        let last_index = self.last_index.map(|index| index + u64::from(first_index == 0));
        match (pattern.log_end(), self.last_term, last_index) {
            (Some((term, index)), ..) => {
                if self.last_term.is_some_and(|it| it != term.0) || last_index.is_some_and(|it| it != index.0)
                {
                    return Err(say!("error-state-last-differs", server, term, index));
                }
            }
            (None, None, None) => {}
            (None, None | Some(0), Some(0)) => pattern.entries = Some(Vec::new()),
            (None, Some(term @ 1..), Some(1)) => pattern.entries = Some(vec![Term(term)]),
            (None, Some(1..), Some(index)) if index > ENTRIES_MAX as u64 => {
                return Err(say!("error-state-last-high", most = ENTRIES_MAX));
            }
            (None, Some(term @ 1..), Some(index @ 1..)) => {
                pattern.last_entry = Some((Term(term), Index(index)))
            }
            (None, ..) => return Err(say!("error-state-last-half", server)),
        }
        Ok(())
    }
}
