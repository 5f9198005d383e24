//! Splits text into search terms, with stemming, synonyms and stop words.

use std::collections::BTreeMap;
use wavetank_base::spelling::nearest;

/// The most words, or Chinese characters, of a phrase in a thesaurus.
const PHRASE_MAX: usize = 6;

/// Synonyms and stop words.
#[derive(Default)]
pub struct SearchThesaurus {
    /// The term for each stemmed phrase. That of a stop word is empty.
    terms: BTreeMap<Vec<String>, String>,
}

impl SearchThesaurus {
    /// Reads the lines `term = phrase, phrase` of a file.
    pub fn add_file(&mut self, file: &str) {
        for (term, phrases) in file.lines().filter_map(|line| line.split_once('=')) {
            for phrase in phrases.split(',') {
                self.terms.insert(split_words(phrase), split_words(term).concat());
            }
        }
    }

    /// The terms of a text, in order. The longest phrase wins.
    pub fn analyze(&self, text: &str) -> Vec<String> {
        let words = split_words(text);
        let mut rest = &words[..];
        let mut terms = Vec::new();
        while let Some(word) = rest.first() {
            let look_up = |length| Some((length, self.terms.get(rest.get(..length)?)?));
            let (length, term) = (1..=PHRASE_MAX).rev().find_map(look_up).unwrap_or((1, word));
            terms.extend((!term.is_empty()).then(|| term.clone()));
            rest = &rest[length..];
        }
        terms
    }

    /// Whether a text has every term of a query.
    pub fn contains_all_terms(&self, text: &str, query: &str) -> bool {
        let terms = [self.analyze(text), split_words(text)].concat();
        self.analyze(query).iter().all(|typed| terms.iter().any(|term| may_mean(typed, term)))
    }
}

/// Whether a typed word is the beginning of a term, or a misspelling of it.
pub fn may_mean(typed: &str, term: &str) -> bool {
    let is_similar =
        typed.len() > 4 && typed.len().abs_diff(term.len()) < 2 && typed.get(..2) == term.get(..2);
    term.starts_with(typed) || is_similar && nearest(typed, [term].into_iter()).is_some()
}

/// Stemmed words in small letters. In scripts without spaces, each character is a word.
fn split_words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for letter in text.chars().flat_map(char::to_lowercase) {
        match letter {
            '\'' | '’' => {}
            _ if !letter.is_alphanumeric() => spaced.push(' '),
            '\u{2e80}'.. => spaced.extend([' ', letter, ' ']),
            _ => spaced.push(letter),
        }
    }
    spaced.split_whitespace().map(stem).collect()
}

/// Removes regular English endings. The thesaurus has the irregular forms.
fn stem(mut word: &str) -> String {
    for endings in [&["s"][..], &["ing", "ed", "ion", "ment"], &["e"], &["i", "y"]] {
        let shorter = endings.iter().find_map(|ending| word.strip_suffix(ending));
        word = shorter.filter(|stem| stem.len() > 2).unwrap_or(word);
    }
    let mut letters: Vec<char> = word.chars().collect();
    letters.dedup_by(|one, other| one == other && one.is_alphabetic());
    letters.into_iter().collect()
}
