//! Spells Figure 2's field names as the learner's programming language does, such as `voted_for` in Python.

use wavetank_base::i18n::NameSpellingStyle;

/// Figure 2's names, and JSON's constants, as Python spells them.
const PYTHON_NAMES: [(&str, &str); 14] = [
    ("currentTerm", "current_term"),
    ("votedFor", "voted_for"),
    ("commitIndex", "commit_index"),
    ("nextIndex", "next_index"),
    ("matchIndex", "match_index"),
    ("lastLogIndex", "last_log_index"),
    ("lastLogTerm", "last_log_term"),
    ("prevLogIndex", "prev_log_index"),
    ("prevLogTerm", "prev_log_term"),
    ("leaderCommit", "leader_commit"),
    ("voteGranted", "vote_granted"),
    ("true", "True"),
    ("false", "False"),
    ("null", "None"),
];

/// The naming convention for fields in the code of a server under test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FieldNaming {
    /// The names of the JSON protocol.
    #[default]
    Protocol,
    /// Python's names, in snake case.
    Python,
    /// JavaScript's names, in camel case.
    JavaScript,
}

impl FieldNaming {
    /// Returns the convention for the `language` that a server names in its handshake.
    #[must_use]
    pub fn of(language: &str) -> FieldNaming {
        match language {
            "python" => FieldNaming::Python,
            "javascript" => FieldNaming::JavaScript,
            _ => FieldNaming::Protocol,
        }
    }

    /// Returns the guest's spelling of one of Figure 2's fields, or of a JSON constant.
    #[must_use]
    pub fn spell(self, name: &str) -> &str {
        self.find_spelling(name).unwrap_or(name)
    }

    /// Returns the guest's spelling of any field of a message. Python's kit sends them all in camel case.
    pub(crate) fn spell_field(self, name: &str) -> String {
        let mut spelling = String::new();
        for letter in name.chars() {
            if self == FieldNaming::Python && letter.is_ascii_uppercase() {
                spelling.extend(['_', letter.to_ascii_lowercase()]);
            } else {
                spelling.push(letter);
            }
        }
        spelling
    }

    /// Respells the field that an error begins by quoting. The rest may be the learner's own text.
    pub(crate) fn spell_quoted(self, error: &str) -> String {
        match error.splitn(3, '`').collect::<Vec<_>>()[..] {
            [before, field, after] => format!("{before}`{}`{after}", self.spell(field)),
            _ => error.into(),
        }
    }

    fn find_spelling(self, name: &str) -> Option<&'static str> {
        let spellings: &[_] = if self == FieldNaming::Python { &PYTHON_NAMES } else { &[] };
        spellings.iter().find(|(usual, _)| *usual == name).map(|(_, spelling)| *spelling)
    }

    /// Returns the call with which a server sends a reply. `None` without a kit.
    pub(crate) fn reply_call(self) -> Option<&'static str> {
        match self {
            FieldNaming::Protocol => None,
            FieldNaming::Python => Some("self.io.reply(…)"),
            FieldNaming::JavaScript => Some("this.io.reply(…)"),
        }
    }

    /// Returns the line of code that declares an extension such as `preVote`.
    pub(crate) fn extension_declaration(self, extension: &str) -> String {
        match self {
            FieldNaming::Protocol => format!(r#""uses":["{extension}"]"#),
            FieldNaming::Python => format!(r#"uses = ["{extension}"]"#),
            FieldNaming::JavaScript => format!(r#"static uses = ["{extension}"];"#),
        }
    }
}

impl NameSpellingStyle for FieldNaming {
    fn spell_term(&self, term: &str) -> Option<&str> {
        self.find_spelling(term)
    }
}

#[cfg(test)]
mod tests {
    use super::FieldNaming;
    use crate::verdict_text::say;

    #[test]
    fn our_field_names_are_respelled_but_not_the_learners_text() {
        let message = say!("verdict-changed-commit", commit = "`votedFor is true`");
        assert_eq!(message.format_with(&FieldNaming::Python), "raised commit_index to `votedFor is true`");
        assert_eq!(message.format_with(&FieldNaming::JavaScript), "raised commitIndex to `votedFor is true`");
    }
}
