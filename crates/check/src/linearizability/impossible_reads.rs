//! A quick test before the search: finds reads of values that no order of the writes can produce.
//!
//! A key's value is the result of a put, a compare-and-set or an increment (or is empty), followed by
//! appended strings. So a value is impossible if it can't be assembled from the operations called before it
//! was read. The test lets each append happen at any time and repeatedly. It may therefore miss a violation,
//! but never reports a false one.

use super::super::history::{HistoryOperation, OperationResult};
use std::collections::HashMap;
use wavetank_sim::kv::{KvOutput, Op};

/// The most bytes to compare. Anything beyond that is left to the search.
const BYTES_MAX: usize = 50_000_000;

/// Returns the index of the first operation to return a value that no writes can produce.
pub(super) fn find_impossible_read(operations: &[&HistoryOperation]) -> Option<usize> {
    let mut seen: Vec<(u64, &str, usize)> = Vec::new();
    for (which, operation) in operations.iter().enumerate() {
        if let Some(done) = &operation.done
            && let OperationResult::Output(
                KvOutput::Value(Some(text)) | KvOutput::Cas { was: Some(text), .. },
            ) = &done.answer
            && !matches!(operation.op, Op::Increment { .. })
        {
            seen.push((done.at_us, text, which));
        }
    }
    wavetank_base::collections::sort(&mut seen);

    let pieces = WrittenValues::of(operations);
    let mut bytes_left = BYTES_MAX;

    // Check only the earliest read of each value, since later reads have more writes to explain them.
    let mut looked_at = HashMap::new();
    seen.retain(|(_, text, _)| looked_at.insert(*text, ()).is_none());
    let impossible = |(at_us, text, _): &&(u64, &str, usize)| {
        pieces.can_make(text.as_bytes(), *at_us, &mut bytes_left) == Some(false)
    };
    seen.iter().find(impossible).map(|(_, _, which)| *which)
}

/// The strings that operations write, each with the time of its earliest call.
#[derive(Default)]
struct WrittenValues<'a> {
    assigned: WrittenStringIndex<'a>,
    appended: WrittenStringIndex<'a>,
    increment: Option<u64>,
}

#[derive(Default)]
struct WrittenStringIndex<'a> {
    called_us: HashMap<&'a [u8], u64>,
    lengths: Vec<usize>,
}

impl<'a> WrittenStringIndex<'a> {
    fn add(&mut self, text: &'a str, call_us: u64) {
        let first = self.called_us.entry(text.as_bytes()).or_insert(call_us);
        *first = call_us.min(*first);
    }

    fn index_lengths(&mut self) {
        self.lengths = self.called_us.keys().map(|text| text.len()).collect();
        wavetank_base::collections::sort(&mut self.lengths);
        self.lengths.dedup();
    }

    /// Calls `found` with the length of each prefix of `text` whose write was called by `by_us`. Returns
    /// `None` if the budget runs out.
    fn find_prefixes(
        &self,
        text: &[u8],
        by_us: u64,
        bytes_left: &mut usize,
        mut found: impl FnMut(usize),
    ) -> Option<()> {
        for &length in self.lengths.iter().take_while(|length| **length <= text.len()) {
            *bytes_left = bytes_left.checked_sub(1 + length)?;
            if self.called_us.get(&text[..length]).is_some_and(|call_us| *call_us <= by_us) {
                found(length);
            }
        }
        Some(())
    }
}

impl<'a> WrittenValues<'a> {
    fn of(operations: &[&'a HistoryOperation]) -> WrittenValues<'a> {
        let mut pieces = WrittenValues::default();
        for HistoryOperation { op, call_us, done, .. } in operations.iter().copied() {
            match op {
                Op::Put { value, .. } | Op::Set { value } => pieces.assigned.add(value, *call_us),
                Op::Cas { value, .. } => {
                    let answer = done.as_ref().map(|done| &done.answer);
                    let swapped = |answer| {
                        matches!(answer, &OperationResult::Output(KvOutput::Cas { swapped: true, .. }))
                    };
                    if answer.is_none_or(swapped) {
                        pieces.assigned.add(value, *call_us);
                    }
                }
                Op::Append { value, .. } => pieces.appended.add(value, *call_us),
                Op::Increment { .. } => {
                    pieces.increment = Some(pieces.increment.map_or(*call_us, |first| first.min(*call_us)));
                }
                Op::Get { .. } | Op::Delete { .. } | Op::Submit { .. } | Op::Register { .. } => {}
            }
        }

        pieces.assigned.index_lengths();
        pieces.appended.index_lengths();
        pieces
    }

    /// Whether the writes called by `by_us` can produce `text`. Returns `None` if the budget runs out.
    fn can_make(&self, text: &[u8], by_us: u64, bytes_left: &mut usize) -> Option<bool> {
        if self.assigned.called_us.get(text).is_some_and(|call_us| *call_us <= by_us) {
            return Some(true);
        }

        // `reached[n]` says whether the first n bytes can be produced.
        let mut reached = vec![false; text.len() + 1];
        *bytes_left = bytes_left.checked_sub(text.len())?;
        self.assigned.find_prefixes(text, by_us, bytes_left, |length| reached[length] = true)?;
        if self.increment.is_some_and(|call_us| call_us <= by_us) {
            number_prefix_lengths(text).for_each(|length| reached[length] = true);
        }

        let whole = text.len();
        for at in 0..=whole {
            // An append also works on an absent key.
            if at == 0 || reached[at] {
                let rest = &text[at..];
                self.appended.find_prefixes(rest, by_us, bytes_left, |length| reached[at + length] = true)?;
            }
        }
        Some(reached[whole])
    }
}

/// Returns the lengths of the prefixes of `text` that an increment could have written.
fn number_prefix_lengths(text: &[u8]) -> impl Iterator<Item = usize> {
    const LONGEST: usize = "-9223372036854775808".len();
    (1..=text.len().min(LONGEST)).filter(|&length| {
        let number = std::str::from_utf8(&text[..length]).ok();
        number.is_some_and(|text| text.parse::<i64>().is_ok_and(|number| number.to_string() == text))
    })
}
