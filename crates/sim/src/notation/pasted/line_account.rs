//! The account of a pasted text: what became of each of its lines.

use super::normalization::trim;
use serde::Serialize;
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::shortened_to;

/// The most characters of a line that a note quotes.
const QUOTE_LENGTH_MAX: usize = 60;

/// A line of a typed state that is not blank, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PastedLine {
    /// The line's number, from 1. Blank lines count.
    pub number: usize,
    /// The line as it was typed, without spaces around it.
    pub text: String,
    /// Why the line was skipped, or `None` if it was used.
    pub skipped: Option<LineSkipReason>,
    /// The words of a used line that were left aside.
    pub unused: Vec<String>,
}

/// Why a line says nothing about the state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum LineSkipReason {
    /// It is a border or a code fence.
    Decoration,
    /// It begins with `#` or `//`.
    Comment,
    /// It is a question.
    Question,
    /// It is not written like the servers' rows.
    NoServer,
}

/// Why a text is refused.
pub(super) struct PastedTextError {
    /// The numbers of the lines at fault, if any are.
    pub(super) lines: Range<usize>,
    /// The tidied row or sentence at fault.
    pub(super) words: String,
    /// Its arguments `part` and `text` quote the row, and the words in it that are at fault.
    pub(super) why: LocalizedText,
}

impl PastedTextError {
    pub(super) fn at(line: usize, words: &str, why: LocalizedText) -> PastedTextError {
        PastedTextError { lines: line..line + 1, words: words.into(), why }
    }

    pub(super) fn of_whole_text(why: LocalizedText) -> PastedTextError {
        PastedTextError { lines: 0..0, words: String::new(), why }
    }
}

/// One entry for each line. A line counts as skipped until the reader says that it has used it.
pub(super) struct PastedLineAccount(Vec<PastedLine>);

impl PastedLineAccount {
    pub(super) fn new(lines: &[(usize, &str)]) -> PastedLineAccount {
        let entry = |&(number, text): &(usize, &str)| PastedLine {
            number,
            text: trim(text).into(),
            skipped: Some(LineSkipReason::NoServer),
            unused: Vec::new(),
        };
        PastedLineAccount(lines.iter().map(entry).collect())
    }

    fn entry(&mut self, number: usize) -> &mut PastedLine {
        let at = self.0.partition_point(|line| line.number < number);
        &mut self.0[at]
    }

    pub(super) fn mark_used(&mut self, numbers: &[usize]) {
        for &number in numbers {
            self.entry(number).skipped = None;
        }
    }

    /// Records words that were left aside. `reason` counts if nothing else in their line is used.
    pub(super) fn mark_unused(&mut self, number: usize, words: &str, reason: LineSkipReason) {
        let line = self.entry(number);
        line.skipped = line.skipped.and(Some(reason));
        line.unused.push(words.into());
    }

    /// Takes back [`PastedLineAccount::mark_unused`].
    pub(super) fn mark_words_used(&mut self, number: usize, words: &str) {
        self.mark_used(&[number]);
        self.entry(number).unused.retain(|unused| unused != words);
    }

    /// Returns the words that were left aside up to a line, with the numbers of their lines.
    pub(super) fn list_unused(&self, last: usize) -> Vec<(usize, String)> {
        let lines = self.0.iter().take_while(|line| line.number <= last);
        lines.flat_map(|line| line.unused.iter().map(|words| (line.number, words.clone()))).collect()
    }

    pub(super) fn lines(&self) -> &[PastedLine] {
        &self.0
    }

    pub(super) fn into_lines(mut self) -> Vec<PastedLine> {
        for line in self.0.iter_mut().filter(|line| line.skipped.is_some()) {
            line.unused.clear();
        }
        self.0
    }
}

/// Returns a sentence for each line that was not used in full. Borders share one.
pub(super) fn describe_unused(lines: &[PastedLine]) -> Vec<LocalizedText> {
    let quote = |text: &String| say!("state-quote", text = shortened_to(QUOTE_LENGTH_MAX, text.clone()));
    let mut notes = Vec::new();
    let mut borders = Vec::new();
    for line in lines {
        let skipped = |reason| say!("state-skipped", line = line.number, text = quote(&line.text), reason);
        match line.skipped {
            Some(LineSkipReason::Decoration) => borders.push(line.number),
            Some(LineSkipReason::Comment) => notes.push(skipped("comment")),
            Some(LineSkipReason::Question) => notes.push(skipped("question")),
            Some(LineSkipReason::NoServer) => notes.push(skipped("other")),
            None if line.unused.is_empty() => {}
            None => {
                let parts = all(line.unused.iter().map(quote));
                notes.push(say!("state-unused", line = line.number, parts));
            }
        }
    }

    if !borders.is_empty() {
        notes.push(say!("state-borders", count = borders.len(), lines = all(borders)));
    }
    notes
}
