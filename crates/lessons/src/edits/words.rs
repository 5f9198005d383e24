//! Compares texts word by word. Only spacing, emphasis, a sentence's first capital, and an added or dropped article
//! are ignored, because any other edit can change the meaning.

use pulldown_cmark::{Event, Parser, Tag};
use wavetank_base::collections::sort;

const ARTICLES: [&str; 3] = ["a", "an", "the"];
/// Chinese and its neighbours begin here. They have no spaces, so each character is a word.
const FIRST_IDEOGRAPH: char = '\u{2e80}';
/// The most characters of a text that [`count_unshared`] looks at, since a student's file may be forged.
const COMPARED_MAX: usize = 5000;

/// The words and signs of a text, with one space after each.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Words(pub String);

impl Words {
    pub fn of(text: &str) -> Words {
        let mut words = String::new();
        let mut begins_sentence = true;
        let mut rest = text.trim_start();
        while let Some(first) = rest.chars().next() {
            let end = rest.find(|it| !is_letter(it)).unwrap_or(rest.len()).max(first.len_utf8());
            let initial = if begins_sentence { first.to_ascii_lowercase() } else { first };
            let word = format!("{initial}{}", &rest[first.len_utf8()..end]);
            // Dropping a sentence's first article moves its capital to the next word.
            begins_sentence = ".?!:".contains(first) || begins_sentence && ARTICLES.contains(&&*word);
            words += &(word + " ");
            rest = rest[end..].trim_start();
        }
        Words(words)
    }

    /// Like [`Self::of`], for Markdown. Only a parser can tell emphasis from a sign, as in `2 * n`.
    pub fn of_markdown(text: &str) -> Words {
        let mut is_mark = vec![false; text.len()];
        for (event, range) in Parser::new(text).into_offset_iter() {
            let width = match event {
                Event::Start(Tag::Emphasis) | Event::Code(_) => 1,
                Event::Start(Tag::Strong) => 2,
                _ => continue,
            };
            is_mark[range.start..][..width].fill(true);
            is_mark[range.end - width..range.end].fill(true);
        }
        let plain = text.char_indices().filter(|(at, _)| !is_mark[*at]).map(|(_, letter)| letter);
        Words::of(&plain.collect::<String>())
    }

    /// An article may be added or dropped, but “a leader” is not “the leader”.
    pub fn matches(&self, other: &Words) -> bool {
        let mut one = self.0.as_str();
        let mut other = other.0.as_str();
        loop {
            match (one.split_once(' '), other.split_once(' ')) {
                (Some(left), Some(right)) if left.0 == right.0 => (one, other) = (left.1, right.1),
                _ => match (strip_article(one), strip_article(other)) {
                    (Some(rest), None) => one = rest,
                    (None, Some(rest)) => other = rest,
                    _ => return one == other,
                },
            }
        }
    }
}

/// Compares two texts by their runs of three characters, of which a typo changes only a few. Returns how many runs
/// only one of the texts has, and how many both have in all.
pub(super) fn count_unshared(one: &str, other: &str) -> (usize, usize) {
    let [one, other] = [one, other].map(|text| Vec::from_iter(text.chars().take(COMPARED_MAX)));
    let runs = one.windows(3).map(|run| (run, 1)).chain(other.windows(3).map(|run| (run, -1)));
    let mut runs: Vec<(&[char], isize)> = runs.collect();
    sort(&mut runs);
    let surplus = |same: &[(&[char], isize)]| same.iter().map(|(_, side)| side).sum::<isize>().unsigned_abs();
    (runs.chunk_by(|one, next| one.0 == next.0).map(surplus).sum(), runs.len())
}

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() && letter < FIRST_IDEOGRAPH
}

/// An article needs a word after it, unlike the key in `a = 1`.
fn strip_article(words: &str) -> Option<&str> {
    let (first, rest) = words.split_once(' ')?;
    (ARTICLES.contains(&first) && rest.starts_with(is_letter)).then_some(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_edits_that_cannot_change_the_meaning_are_ignored() {
        for (one, other, is_same) in [
            ("Is x=1  committed?", "Is x = 1 committed ?", true),
            ("It is *not* `lost`", "It is **not** lost", true),
            ("S1 leads. it crashes.", "S1 leads. It crashes.", true),
            ("The leader has an entry", "Leader has entry", true),
            ("S1 能赢吗？", "S1能赢吗？", true),
            ("Can a leader fail?", "Can the leader fail?", false),
            ("S1 votes for S2", "S2 votes for S1", false),
            ("term > currentTerm", "term < currentTerm", false),
            ("committed", "uncommitted", false),
            ("Terms 1 2", "Terms 12", false),
            ("2 * n * 3", "2 n 3", false),
            ("Write a = 1", "Write = 1", false),
            ("Write x", "Write X", false),
            ("能", "不能", false),
        ] {
            let [one, other] = [one, other].map(Words::of_markdown);
            assert_eq!([one.matches(&other), other.matches(&one)], [is_same; 2], "{} / {}", one.0, other.0);
        }
    }
}
