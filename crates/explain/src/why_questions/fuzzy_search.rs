//! Fuzzy search over questions: words may be in any order, incomplete or misspelled.

use super::QuestionAtEvent;
use super::context::QuestionContext;
use super::entries::index_of_command;
use super::suggestions::all_questions;
use std::collections::BTreeMap;
use wavetank_base::collections;
use wavetank_base::i18n::say;
use wavetank_base::spelling::nearest;
use wavetank_timeline::Run;

/// From this length on, a word may be misspelled.
const MISSPELLED_MIN: usize = 4;
/// The extra weight of names and numbers, since a query with “S2” is about no other server.
const NAME_WEIGHT: u32 = 6;
/// The minimum score of a match, as a percentage of the best possible score.
const FOUND_MIN: u32 = 55;

/// A result of [`find`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionSearchMatch {
    /// A question about the run.
    Question(QuestionAtEvent),
    /// The item at this index among the others that the caller offered.
    Other(usize),
}

/// The questions and `others` that a text may mean, the likeliest first. Each of `others` is a label, then optionally `|` and keywords.
#[must_use]
pub fn find(run: &Run, text: &str, others: impl IntoIterator<Item = String>) -> Vec<QuestionSearchMatch> {
    let text = &replace_commands_by_indexes(run, text);
    let questions = all_questions(run, text);
    let text_of = |asked: &QuestionAtEvent| format!("{} | {}", asked.label(run), asked.keywords(run));
    let texts: Vec<String> = questions.iter().map(text_of).chain(others).collect();
    let meant = |at: usize| match questions.get(at) {
        Some(asked) => QuestionSearchMatch::Question(*asked),
        None => QuestionSearchMatch::Other(at - questions.len()),
    };
    rank_matches(text, &texts).into_iter().map(meant).collect()
}

/// Replaces each command in the query by its log index, so that “why was x=1 lost” finds that entry's
/// questions.
fn replace_commands_by_indexes(run: &Run, text: &str) -> String {
    let view = QuestionContext { run, upto: None };
    let word = |word: &str| {
        let command = word.trim_matches(['?', '.', ',', '“', '”', '"', '`']);
        let names = command.contains(['=', '←']);
        let index = if names { index_of_command(view, command) } else { None };
        index.map_or_else(|| word.to_owned(), |index| index.to_string())
    };
    text.replace(" = ", "=").split_whitespace().map(word).collect::<Vec<_>>().join(" ")
}

/// Returns the indexes of the texts that match the query, best first. Words before a `|` weigh more than the
/// keywords after it. Common words weigh little, in any language.
fn rank_matches(typed: &str, texts: &[String]) -> Vec<usize> {
    let mut vocabulary = WordInterner::default();
    let split = |text: &String| {
        text.split_once('|').map_or((text.clone(), String::new()), |(a, b)| (a.into(), b.into()))
    };
    let texts: Vec<[Vec<usize>; 2]> = texts
        .iter()
        .map(|text| {
            let (name, more) = split(text);
            [name, more]
                .map(|part| split_words(&part).into_iter().map(|word| vocabulary.intern(word)).collect())
        })
        .collect();

    let (mut scores, mut most) = (vec![0_u32; texts.len()], 0);
    let small = split_words(&say!("ask-small-words").to_string());
    // Ignore one-letter words such as “a”.
    for word in split_words(typed).into_iter().filter(|word| word.len() > 1 || is_name(word)) {
        let alike: Vec<u32> = vocabulary.words.iter().map(|other| similarity(&word, other)).collect();
        let best = |part: &Vec<usize>| part.iter().map(|number| alike[*number]).max().unwrap_or(0);
        let found: Vec<u32> = texts.iter().map(|[name, more]| best(name).max(best(more) * 3 / 4)).collect();
        let rare = found.iter().filter(|found| **found == 0).count() as u32;
        // A word that no text contains is probably filler, such as “did”.
        let says_little = rare as usize == texts.len() || small.contains(&word);
        let weight = if says_little { 1 } else { 1 + 8 * rare / texts.len() as u32 };
        let weight = if is_name(&word) { weight * NAME_WEIGHT } else { weight };
        most += 4 * weight;
        scores.iter_mut().zip(found).for_each(|(score, found)| *score += weight * found);
    }

    let places = (0..texts.len()).filter(|at| scores[*at] > 0 && scores[*at] * 100 >= most * FOUND_MIN);
    // On a tie, prefer the shorter text.
    collections::by_key(places, |at| (u32::MAX - scores[*at], texts[*at][0].len()))
}

/// Gives each distinct word an id, so that words shared by many texts are compared once.
#[derive(Default)]
struct WordInterner {
    numbers: BTreeMap<String, usize>,
    words: Vec<String>,
}

impl WordInterner {
    /// Returns the word's id, adding the word if it is new.
    fn intern(&mut self, word: String) -> usize {
        if let Some(number) = self.numbers.get(&word) {
            return *number;
        }
        self.numbers.insert(word.clone(), self.words.len());
        self.words.push(word);
        self.words.len() - 1
    }
}

/// How much a word is like another, from 0 to 4.
fn similarity(typed: &str, other: &str) -> u32 {
    match () {
        () if typed == other => 4,
        () if is_name(typed) || is_name(other) => 0,
        () if typed.len() > 1 && other.starts_with(typed) => 3,
        () if typed.chars().count() >= MISSPELLED_MIN && nearest(typed, [other].into_iter()).is_some() => 2,
        () => 0,
    }
}

/// Whether a word is a name or a number, such as S2 or 5, which must match exactly.
fn is_name(word: &str) -> bool {
    word.bytes().any(|byte| byte.is_ascii_digit())
}

/// Splits a text into lowercase words. In CJK scripts, each character is a word.
fn split_words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut goes_on = false;
    for letter in text.chars().flat_map(char::to_lowercase) {
        let alone = letter >= '\u{2e80}';
        if !letter.is_alphanumeric() {
            // “isn't” and “isnt” are one word, but “S2's” has S2 in it.
            goes_on &= matches!(letter, '\'' | '’') && !words.last().is_some_and(|word| is_name(word));
        } else if let Some(word) = words.last_mut().filter(|_| goes_on && !alone) {
            word.push(letter);
        } else {
            words.push(letter.into());
            goes_on = !alone;
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    fn best(typed: &str, texts: &[&str]) -> Vec<usize> {
        rank_matches(typed, &texts.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn words_in_any_order_begun_or_misspelled_find_the_text() {
        let texts =
            ["Why is entry 5 not committed?", "Why does S2 not lead?", "Crash the leader | kill stop"];
        assert_eq!(best("commited entry 5", &texts)[0], 0);
        assert_eq!(best("lea s2 not", &texts)[0], 1);
        assert_eq!(best("kill", &texts), [2]);
        assert_eq!(best("zebra", &texts), [0; 0]);
    }

    #[test]
    fn small_words_that_no_text_has_do_no_harm() {
        let texts = ["Why was the entry erased? | lost disappeared", "Why does S2 not lead?"];
        assert_eq!(best("did my entry disappear", &texts), [0]);
    }

    #[test]
    fn a_number_means_only_itself() {
        let texts = ["Why does S1 not lead?", "Why does S10 not lead?"];
        assert_eq!(best("s1 lead", &texts), [0]);
        assert_eq!(best("s10 lead", &texts), [1]);
    }

    #[test]
    fn scripts_without_spaces_are_read_letter_by_letter() {
        assert_eq!(split_words("为什么 S2"), ["为", "什", "么", "s2"]);
        assert_eq!(split_words("isn't it S2's"), ["isnt", "it", "s2", "s"]);
    }
}
