//! Finds labels such as `lastLogTerm`, "Last index" or "log length", in a row or in the header above the rows.

use super::super::read_number;
use std::ops::Range;

/// How many words of a text are searched for labels. Each is compared with those before it.
const WORDS_MAX: usize = 200;

/// What a label says that a number is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldLabel {
    LastTerm,
    LastIndex,
    Term,
    Commit,
    /// An index, without a word on which.
    Index,
    Log,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LabelToken {
    Label(FieldLabel),
    Number(u64),
    /// A word that is no part of a label.
    Word,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LabelWord {
    Last,
    Current,
    Commit,
    Log,
    Entry,
    Term,
    Index,
    Length,
    Filler,
}

/// Of two spellings that begin alike, the longer comes first.
const SPELLINGS: [(LabelWord, &str); 9] = [
    (LabelWord::Last, "latest last 最后 最新"),
    (LabelWord::Current, "current 当前"),
    (LabelWord::Commit, "commitindex commit"),
    (LabelWord::Log, "logs log entries 日志"),
    (LabelWord::Entry, "entry 条目 一条"),
    (LabelWord::Term, "term 任期"),
    (LabelWord::Index, "index idx 索引"),
    (LabelWord::Length, "length len 长度"),
    (LabelWord::Filler, "and at from has in is of with 的 号 为"),
];

/// Splits a word such as `lastLogTerm` into the words of a label, if it has no others.
fn split_label(word: &str) -> Option<Vec<LabelWord>> {
    let word = word.to_lowercase();
    let mut rest = word.as_str();
    let mut words = Vec::new();
    while !rest.is_empty() {
        let (word, after) = SPELLINGS.iter().find_map(|(word, spellings)| {
            Some((*word, spellings.split(' ').find_map(|it| rest.strip_prefix(it))?))
        })?;
        words.push(word);
        rest = after;
    }
    Some(words)
}

/// Whether a word begins a label of the last entry's term or index.
pub(super) fn begins_last_entry(word: &str) -> bool {
    let words = split_label(word.trim_end_matches(|it: char| it.is_ascii_digit())).unwrap_or_default();
    words.contains(&LabelWord::Last) || words.contains(&LabelWord::Length)
}

/// The runs of letters and those of digits.
fn find_words(text: &str) -> Vec<Range<usize>> {
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
        let is_alike = text[..at].ends_with(|last: char| last.is_numeric() == letter.is_numeric());
        match words.last_mut() {
            Some(word) if word.end == at && is_alike => word.end += letter.len_utf8(),
            _ => words.push(at..at + letter.len_utf8()),
        }
    }
    words
}

/// Returns the labels, numbers and other words of a text, each with its place.
pub(super) fn scan(text: &str) -> Vec<(LabelToken, Range<usize>)> {
    let mut scanner = LabelScanner::default();
    for place in find_words(text).into_iter().take(WORDS_MAX) {
        let word = &text[place.clone()];
        match (split_label(word), read_number(word)) {
            (Some(words), _) => words.into_iter().for_each(|it| scanner.read_word(it, place.clone(), text)),
            (None, Some(number)) => scanner.push(LabelToken::Number(number), place),
            (None, None) => {
                scanner.is_in_entry = false;
                scanner.push(LabelToken::Word, place);
            }
        }
    }
    scanner.tokens
}

#[derive(Default)]
struct LabelScanner {
    tokens: Vec<(LabelToken, Range<usize>)>,
    /// Where a "last" stands that has no label yet.
    last: Option<usize>,
    /// After "last entry", a bare "term" is that entry's. Elsewhere it is currentTerm.
    is_in_entry: bool,
}

impl LabelScanner {
    fn push(&mut self, token: LabelToken, place: Range<usize>) {
        self.tokens.push((token, self.last.take().unwrap_or(place.start)..place.end));
    }

    fn follows(&self, label: FieldLabel) -> bool {
        self.tokens.last().is_some_and(|(token, _)| *token == LabelToken::Label(label))
    }

    fn has(&self, label: FieldLabel) -> bool {
        self.tokens.iter().any(|(token, _)| *token == LabelToken::Label(label))
    }

    fn read_word(&mut self, word: LabelWord, mut place: Range<usize>, text: &str) {
        if let Some(last) = self.last {
            self.is_in_entry |= word == LabelWord::Entry || text[last..place.start].contains(['(', '[', ':']);
        }
        self.is_in_entry &= word != LabelWord::Current;
        let is_last = self.last.is_some() || self.is_in_entry;

        let label = match word {
            LabelWord::Last => return self.last = Some(place.start),
            LabelWord::Term if is_last => FieldLabel::LastTerm,
            LabelWord::Term => FieldLabel::Term,
            LabelWord::Index if self.last.is_none() && self.follows(FieldLabel::Commit) => return,
            LabelWord::Index if is_last || self.has(FieldLabel::LastTerm) => FieldLabel::LastIndex,
            LabelWord::Index => FieldLabel::Index,
            LabelWord::Length => FieldLabel::LastIndex,
            LabelWord::Commit => FieldLabel::Commit,
            LabelWord::Log if self.last.is_none() && !self.follows(FieldLabel::Log) => FieldLabel::Log,
            LabelWord::Log | LabelWord::Current | LabelWord::Entry | LabelWord::Filler => return,
        };
        // "Log length" is one label.
        if word == LabelWord::Length && self.follows(FieldLabel::Log) {
            place.start = self.tokens.pop().map_or(place.start, |(_, log)| log.start);
        }
        self.push(LabelToken::Label(label), place);
    }
}

/// Reads `term 3, index 5` as the last entry, if it ends a row that lists no others. So does a header of these two.
pub(super) fn name_lone_entry(
    mut tokens: Vec<(LabelToken, Range<usize>)>,
    text: &str,
) -> Vec<(LabelToken, Range<usize>)> {
    use LabelToken::{Label, Number};
    let kinds = tokens.iter().map(|(token, _)| *token).skip_while(|token| !matches!(token, Label(_)));
    let labels = match Vec::from_iter(kinds)[..] {
        [Label(one), Number(_), Label(other), Number(_)] | [Label(one), Label(other)] => [one, other],
        _ => return tokens,
    };
    // In `currentTerm 3, index 5` and `S1 (term 3): index 5`, the term is the server's own.
    let mut places =
        tokens.iter().filter(|(token, _)| matches!(token, Label(_))).map(|(_, place)| place.start);
    let is_current = ["current", "当前"].iter().any(|it| text.to_lowercase().contains(it))
        || places.next().zip(places.next()).is_some_and(|(one, other)| text[one..other].contains("):"));
    let is_pair = labels.contains(&FieldLabel::Term) && labels.contains(&FieldLabel::Index);
    if is_pair && !is_current && !text.contains(['[', '{']) {
        for (token, _) in &mut tokens {
            match token {
                Label(label @ FieldLabel::Term) => *label = FieldLabel::LastTerm,
                Label(label) => *label = FieldLabel::LastIndex,
                _ => {}
            }
        }
    }
    tokens
}

/// Returns the values of the last entry's labels, and the text without them. The numbers may follow each label, or
/// all of them, as in `last entry (term, index) = (2, 3)`.
pub(super) fn take_last_entry(text: &str) -> (Vec<(FieldLabel, u64)>, String) {
    let mut values = Vec::new();
    let mut taken: Vec<Range<usize>> = Vec::new();
    let mut waiting = Vec::new();
    for (token, place) in name_lone_entry(scan(text), text) {
        match token {
            LabelToken::Label(label @ (FieldLabel::LastTerm | FieldLabel::LastIndex)) => {
                waiting.push((label, place.start));
            }
            LabelToken::Number(number) if !waiting.is_empty() => {
                let (label, start) = waiting.remove(0);
                // Other signs change the meaning, as in `last index > 3` or `-1`.
                if text[start..place.start].chars().all(|it| it.is_alphanumeric() || " _=:,()[]".contains(it))
                {
                    values.push((label, number));
                    // Only words such as "at" stand between two neighbouring tokens.
                    let adjoins = taken
                        .last()
                        .map(|it| it.end)
                        .filter(|end| *end < start && scan(&text[*end..start]).is_empty());
                    taken.push(adjoins.unwrap_or(start)..place.end);
                }
            }
            _ => waiting.clear(),
        }
    }

    let is_kept =
        |(at, sign): &(usize, char)| "()[]".contains(*sign) || !taken.iter().any(|it| it.contains(at));
    (values, text.char_indices().filter(is_kept).map(|(_, letter)| letter).collect())
}
