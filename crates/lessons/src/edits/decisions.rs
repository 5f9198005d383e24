//! What a teacher has decided about changed questions and tasks, as a file with one decision on each line.

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};

/// The name of the file, which lies beside the course's outline or the lesson.
pub const DECISIONS_FILE: &str = "grading-decisions.txt";

/// What became of one of a question's earlier choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChoiceFate {
    /// It is today's choice with this index.
    Kept(usize),
    /// Today's question doesn't have it.
    Removed,
    /// The teacher has yet to say.
    Unpaired,
}

/// One line of the file. It names items by the IDs of their [`Wording`](super::Wording).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The item is the earlier one in other words.
    Same {
        /// The earlier item.
        before: String,
        /// Today's item.
        now: String,
        /// What became of each earlier choice.
        choices: Vec<ChoiceFate>,
    },
    /// The item is a new one.
    New {
        /// The earlier items that it isn't.
        before: Vec<String>,
        /// Today's item.
        now: String,
    },
}

/// Returns the letter of an earlier choice; after z come aa, bb and so on. Today's choices have numbers.
#[must_use]
pub fn choice_letter(index: usize) -> String {
    ('a'..='z').cycle().nth(index).map(String::from).unwrap_or_default().repeat(index / 26 + 1)
}

impl fmt::Display for Decision {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Decision::New { before, now } => {
                write!(out, "new {}{now}", before.iter().map(|id| id.clone() + " ").collect::<String>())
            }
            Decision::Same { before, now, choices } => {
                write!(out, "same {before} {now}")?;
                choices.iter().enumerate().try_for_each(|(at, fate)| match fate {
                    ChoiceFate::Kept(index) => write!(out, " {}={}", choice_letter(at), index + 1),
                    ChoiceFate::Removed => write!(out, " {}=none", choice_letter(at)),
                    ChoiceFate::Unpaired => write!(out, " {}=?", choice_letter(at)),
                })
            }
        }
    }
}

impl Decision {
    fn parse(words: &[&str]) -> Option<Decision> {
        let id = |word: &&str| {
            (word.len() == 8 && word.bytes().all(|it| it.is_ascii_hexdigit())).then(|| word.to_string())
        };
        let fate = |(at, word): (usize, &&str)| match word.strip_prefix(&choice_letter(at))? {
            "=none" => Some(ChoiceFate::Removed),
            rest => rest.strip_prefix('=')?.parse::<usize>().ok()?.checked_sub(1).map(ChoiceFate::Kept),
        };
        match words {
            ["same", before, now, choices @ ..] => Some(Decision::Same {
                before: id(before)?,
                now: id(now)?,
                choices: choices.iter().enumerate().map(fate).collect::<Option<_>>()?,
            }),
            ["new", before @ .., now] => {
                Some(Decision::New { before: before.iter().map(id).collect::<Option<_>>()?, now: id(now)? })
            }
            _ => None,
        }
    }
}

/// All of a teacher's decisions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Decisions {
    /// Where the teacher keeps them, for messages.
    pub file: String,
    /// The decisions in the order of their file.
    pub lines: Vec<Decision>,
    /// Whether a changed item counts as the same if it has only one possible predecessor.
    pub assumes_same: bool,
}

impl Decisions {
    /// # Errors
    /// The first line that is neither a decision nor a comment.
    pub fn parse(file: &str, text: &str) -> Result<Decisions, LocalizedText> {
        let mut lines = Vec::new();
        for (number, line) in (1_usize..).zip(text.lines()) {
            let line = line.split('#').next().unwrap_or_default().to_ascii_lowercase();
            let words: Vec<&str> = line.split_whitespace().collect();
            if !words.is_empty() {
                let is_unfinished = line.contains("=?");
                let error = || say!("edit-bad-decision", file, line = number.to_string(), is_unfinished);
                lines.push(Decision::parse(&words).ok_or_else(error)?);
            }
        }
        Ok(Decisions { file: file.into(), lines, assumes_same: false })
    }

    /// Returns what became of the choices, if the teacher has said that two wordings are one question, perhaps by
    /// way of wordings in between. A later line overrides an earlier one.
    pub(super) fn find_same(&self, from: &str, to: &str) -> Option<Vec<ChoiceFate>> {
        let mut reached: Vec<(&str, Option<Vec<ChoiceFate>>)> = vec![(from, None)];
        let mut next = 0;
        while let Some((id, so_far)) = reached.get(next).cloned() {
            for line in self.lines.iter().rev() {
                let Decision::Same { before, now, choices } = line else { continue };
                if before != id {
                    continue;
                }
                let follow = |fate: &ChoiceFate| match fate {
                    ChoiceFate::Kept(at) => choices.get(*at).copied().unwrap_or(ChoiceFate::Unpaired),
                    ChoiceFate::Removed | ChoiceFate::Unpaired => *fate,
                };
                let fates = so_far.as_ref().map_or(choices.clone(), |it| it.iter().map(follow).collect());
                if now == to {
                    return Some(fates);
                }
                if reached.iter().all(|(known, _)| known != now) {
                    reached.push((now, Some(fates)));
                }
            }
            next += 1;
        }
        None
    }

    /// Whether the teacher has called a wording new: compared with an `earlier` one, if one is given.
    pub(super) fn is_new(&self, earlier: Option<&str>, today: &str) -> bool {
        let leads_to = |from: &str, to: &str| from == to || self.find_same(from, to).is_some();
        self.lines.iter().any(|line| match line {
            Decision::New { before, now } => {
                leads_to(now, today) && earlier.is_none_or(|id| before.iter().any(|it| leads_to(id, it)))
            }
            Decision::Same { .. } => false,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::{ChoiceFate, Decision};

    #[test]
    fn a_decision_about_more_choices_than_letters_is_read_back() {
        let choices = (0..60).map(ChoiceFate::Kept).collect();
        let decision = Decision::Same { before: "0123abcd".into(), now: "4567abcd".into(), choices };
        let line = decision.to_string();
        assert!(line.contains(" z=26 aa=27 bb=28 "), "{line}");
        assert_eq!(Decision::parse(&Vec::from_iter(line.split_whitespace())), Some(decision));
    }
}
