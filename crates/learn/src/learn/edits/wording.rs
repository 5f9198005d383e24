//! Tells a reworded text from another one. It knows no grammar, so it only has to be right in clear cases: all
//! that it accepts is still named to the teacher.

use crate::collections::sort;
use crate::spelling::nearest;

/// From this likeness on, two texts may say the same. Of the pairs of different questions in the built-in
/// lessons, fewer than one in a hundred reach it.
pub(super) const ALIKE: u32 = 55;
/// The lengths of words in which a typo is looked for.
const WORD_LETTERS: std::ops::RangeInclusive<usize> = 4..=20;

/// Each word has the index of its value. “One” is left out, since it is mostly no number.
const NUMBERS: [&str; 13] =
    ["zero", "", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];
const CHINESE_NUMBERS: &str = "零二两三四五六七八九十";
const NEGATIONS: [&str; 8] = ["not", "no", "never", "cannot", "t", "none", "without", "except"];
const CHINESE_NEGATIONS: &str = "不没无非";

/// The sorted runs of three bytes in a text. Unlike words, they also suit Chinese and typos.
pub(super) struct Trigrams(Vec<u32>);

impl Trigrams {
    pub(super) fn of(text: &str) -> Trigrams {
        let padded = format!(" {} ", split_words(&text.to_lowercase()).collect::<Vec<_>>().join(" "));
        let runs = padded.as_bytes().windows(3).map(|it| u32::from_be_bytes([0, it[0], it[1], it[2]]));
        let mut runs: Vec<u32> = runs.collect();
        sort(&mut runs);
        runs.dedup();
        Trigrams(runs)
    }

    /// Returns the Sørensen–Dice coefficient, in percent.
    pub(super) fn likeness(&self, other: &Trigrams) -> u32 {
        let shared = self.0.iter().filter(|run| other.0.binary_search(run).is_ok()).count();
        (200 * shared).checked_div(self.0.len() + other.0.len()).map_or(100, |percent| percent as u32)
    }
}

pub(super) fn is_alike(one: &str, other: &str) -> bool {
    // A typo leaves few trigrams of a single word.
    let is_word = one.is_ascii()
        && !one.contains(' ')
        && [one, other].iter().all(|word| WORD_LETTERS.contains(&word.chars().count()));
    Trigrams::of(one).likeness(&Trigrams::of(other)) >= ALIKE
        || is_word && nearest(one, [other].into_iter()).is_some()
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Whether one text has a negation that the other lacks.
pub(super) fn is_negated(one: &str, other: &str) -> bool {
    let count = |text: &str| {
        let words = split_words(&text.to_lowercase()).filter(|word| NEGATIONS.contains(word)).count();
        words + text.chars().filter(|letter| CHINESE_NEGATIONS.contains(*letter)).count()
    };
    count(one) != count(other)
}

/// Whether a number or a server has taken the place of another. Only adding or removing some does not count.
pub(super) fn replaces_number(one: &str, other: &str) -> bool {
    let (one, other) = (list_numbers(one), list_numbers(other));
    let has_more = |all: &[String], some: &[String]| all.iter().any(|number| !some.contains(number));
    has_more(&one, &other) && has_more(&other, &one) || one.len() == other.len() && one != other
}

fn list_numbers(text: &str) -> Vec<String> {
    let text = text.to_lowercase();
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let numbers = words.filter_map(|word| match NUMBERS.iter().position(|number| *number == word) {
        Some(value) => Some(value.to_string()),
        None => word.contains(|letter: char| letter.is_ascii_digit()).then(|| word.into()),
    });
    numbers.chain(text.chars().filter(|letter| CHINESE_NUMBERS.contains(*letter)).map(String::from)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUESTION: &str = "May a leader overwrite its own entries?";

    #[test]
    fn a_rewording_is_alike_and_another_question_is_not() {
        for other in
            ["May a leder overwrite its own entries?", "Can a leader ever overwrite entries of its own log?"]
        {
            assert!(is_alike(QUESTION, other), "{other}");
        }
        for other in ["May a follower vote twice in a term?", "Does a leader count replicas of old entries?"]
        {
            assert!(!is_alike(QUESTION, other), "{other}");
        }
        assert!(
            is_alike("Ture", "True")
                && !is_alike("Yes", "No")
                && !is_alike("是", "否")
                && !is_alike("A", "B")
        );
        assert!(is_alike("领导者可以覆盖自己的条目吗？", "领导者能否覆盖自己的日志条目？"));
        assert!(!is_alike("领导者可以覆盖自己的条目吗？", "跟随者可以在一个任期里投两次票吗？"));
    }

    #[test]
    fn other_numbers_and_negations_are_noticed() {
        for (one, other) in [
            ("Of seven", "Of nine"),
            ("Can S1 win?", "Can S2 win?"),
            ("S1 before S2", "S2 before S1"),
            ("七台", "九台"),
        ] {
            assert!(replaces_number(one, other), "{other}");
        }
        for (one, other) in [("Of seven", "Of 7"), ("Can S1 win?", "Can S1 win? See §5.4.")] {
            assert!(!replaces_number(one, other), "{other}");
        }
        assert!(is_negated("S1 can win", "S1 can't win") && is_negated("能", "不能"));
        assert!(!is_negated("S1 cannot win", "S1 can't win"));
    }
}
