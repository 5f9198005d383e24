//! Represents a key's values as small numbers for the linearizability search.
//!
//! Two values need to differ only if an operation can distinguish them. A string is *observed* if an
//! operation read, found or expected it. All values that are not a prefix of an observed string are merged
//! into one, since no append can make them observed. The exception is a key with increments, for which every
//! string that may become a number is kept.
//!
//! An append then only moves along a string that the history already holds, and allocates nothing.

use std::collections::HashMap;
use std::rc::Rc;

/// A key's value, reduced to what the history's operations can distinguish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(super) enum InternedValue {
    /// The key has no value.
    Absent,
    /// The first `bytes` bytes of observed string number `first`, the lowest with that prefix.
    Prefix { first: u32, bytes: u32 },
    /// An interned numeric string that is no prefix of an observed one. Used only for keys with increments.
    Digits(u32),
    /// Any other value. No operation distinguishes these.
    Other,
}

/// Maps the string values of one key to their compact form.
#[derive(Debug)]
pub(super) struct ValueInterner<'a> {
    /// The observed strings, sorted and deduplicated, so that those with a common prefix are adjacent.
    observed: Vec<&'a [u8]>,
    /// The numeric strings seen so far, if the key has increments.
    digits: Option<NumericStringTable>,
}

#[derive(Debug, Default)]
struct NumericStringTable {
    numbers: HashMap<Rc<[u8]>, u32>,
    texts: Vec<Rc<[u8]>>,
    bytes: u64,
}

/// The approximate overhead of interning one numeric string, in bytes.
const DIGITS_BYTES: u64 = 96;

impl<'a> ValueInterner<'a> {
    /// Creates the table from a key's observed strings, in any order.
    pub(super) fn new(mut looked_for: Vec<&'a [u8]>, increments: bool) -> ValueInterner<'a> {
        wavetank_base::collections::sort(&mut looked_for);
        looked_for.dedup();
        ValueInterner { observed: looked_for, digits: increments.then(NumericStringTable::default) }
    }

    /// Returns the memory allocated since creation, in bytes.
    pub(super) fn allocated_bytes(&self) -> u64 {
        self.digits.as_ref().map_or(0, |digits| digits.bytes)
    }

    /// Returns the compact form of `text`.
    pub(super) fn intern(&mut self, text: &[u8]) -> InternedValue {
        let first = self.observed.partition_point(|other| *other < text);
        match self.observed.get(first) {
            Some(other) if other.starts_with(text) => {
                InternedValue::Prefix { first: first as u32, bytes: text.len() as u32 }
            }
            _ => self.intern_digits(text),
        }
    }

    /// Returns the compact form of a value that may be absent.
    pub(super) fn intern_optional(&mut self, text: Option<&str>) -> InternedValue {
        text.map_or(InternedValue::Absent, |text| self.intern(text.as_bytes()))
    }

    fn intern_digits(&mut self, text: &[u8]) -> InternedValue {
        let Some(digits) = self.digits.as_mut().filter(|_| may_become_a_number(text)) else {
            return InternedValue::Other;
        };
        if let Some(&number) = digits.numbers.get(text) {
            return InternedValue::Digits(number);
        }

        let number = digits.texts.len() as u32;
        let text: Rc<[u8]> = text.into();
        digits.bytes += DIGITS_BYTES + text.len() as u64;
        digits.texts.push(Rc::clone(&text));
        digits.numbers.insert(text, number);
        InternedValue::Digits(number)
    }

    /// Returns the value after appending `word` to `state`.
    pub(super) fn append(&mut self, state: InternedValue, word: &[u8]) -> InternedValue {
        match state {
            InternedValue::Absent => self.intern(word),
            InternedValue::Other => InternedValue::Other,
            InternedValue::Digits(number) => {
                let begun = self.text(InternedValue::Digits(number)).unwrap_or_default();
                let whole = [begun, word].concat();
                self.intern_digits(&whole)
            }
            InternedValue::Prefix { first, bytes } => {
                self.append_to_prefix(first as usize, bytes as usize, word)
            }
        }
    }

    fn append_to_prefix(&mut self, first: usize, bytes: usize, word: &[u8]) -> InternedValue {
        let begun = &self.observed[first][..bytes];
        let state =
            |first: usize| InternedValue::Prefix { first: first as u32, bytes: (bytes + word.len()) as u32 };

        // Fast path: the same observed string usually continues with `word`.
        if self.observed[first][bytes..].starts_with(word) {
            return state(first);
        }

        let before = |other: &&[u8]| match other.strip_prefix(begun) {
            Some(rest) => rest < word,
            None => false,
        };
        let next = first + self.observed[first..].partition_point(before);
        let other = self.observed.get(next).and_then(|other| other.strip_prefix(begun));
        if other.is_some_and(|rest| rest.starts_with(word)) {
            return state(next);
        }

        if self.digits.is_none() || !may_become_a_number(begun) {
            return InternedValue::Other;
        }
        let whole = [begun, word].concat();
        self.intern_digits(&whole)
    }

    /// Whether appends can turn `state` into `whole`.
    pub(super) fn is_prefix_of(&self, state: InternedValue, whole: InternedValue) -> bool {
        match (state, whole) {
            (InternedValue::Prefix { bytes, .. }, InternedValue::Prefix { bytes: all, .. })
                if bytes > all =>
            {
                false
            }
            (InternedValue::Absent, _) => true,
            (InternedValue::Prefix { .. }, InternedValue::Prefix { .. }) => {
                let (text, whole) = (self.text(state), self.text(whole));
                text.zip(whole).is_some_and(|(text, whole)| whole.starts_with(text))
            }
            _ => state == whole,
        }
    }

    /// Whether `state` followed by `word` is a prefix of `whole`.
    pub(super) fn is_prefix_after_append(
        &self,
        state: InternedValue,
        whole: InternedValue,
        word: &[u8],
    ) -> bool {
        let (bytes, Some(text)) = (self.text(state).map_or(0, <[u8]>::len), self.text(whole)) else {
            return false;
        };
        text.get(bytes..).is_some_and(|rest| rest.starts_with(word)) && self.is_prefix_of(state, whole)
    }

    /// Returns the value as an increment reads it: 0 unless it is an integer.
    pub(super) fn as_integer(&self, state: InternedValue) -> i64 {
        let text = self.text(state).and_then(|text| std::str::from_utf8(text).ok());
        text.and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    /// Returns the value after incrementing `state`.
    pub(super) fn increment(&mut self, state: InternedValue) -> InternedValue {
        let next = self.as_integer(state).wrapping_add(1).to_string();
        self.intern(next.as_bytes())
    }

    fn text(&self, state: InternedValue) -> Option<&[u8]> {
        match state {
            InternedValue::Prefix { first, bytes } => Some(&self.observed[first as usize][..bytes as usize]),
            InternedValue::Digits(number) => Some(&self.digits.as_ref()?.texts[number as usize]),
            InternedValue::Absent | InternedValue::Other => None,
        }
    }
}

/// Whether `text` is an optional sign followed only by digits. No append can turn any other string into a
/// number.
fn may_become_a_number(text: &[u8]) -> bool {
    let digits = text.strip_prefix(b"+").or_else(|| text.strip_prefix(b"-")).unwrap_or(text);
    digits.iter().all(u8::is_ascii_digit)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(increments: bool) -> ValueInterner<'static> {
        let looked_for = ["ab", "abc", "abd", "12", "", "ab"];
        ValueInterner::new(looked_for.iter().map(|text| text.as_bytes()).collect(), increments)
    }

    #[test]
    fn beginnings_of_what_is_looked_for_are_distinguished_and_nothing_else_is() {
        let mut texts = texts(false);
        let all = ["", "a", "ab", "abc", "abd", "1", "12"].map(|text| texts.intern(text.as_bytes()));
        let different: std::collections::BTreeSet<InternedValue> = all.iter().copied().collect();
        assert_eq!(different.len(), all.len(), "{all:?}");
        assert!(all.iter().all(|state| matches!(state, InternedValue::Prefix { .. })));
        for other in ["b", "abe", "abcd", "123", "7"] {
            assert_eq!(texts.intern(other.as_bytes()), InternedValue::Other, "{other}");
        }
    }

    #[test]
    fn appending_comes_to_the_state_of_the_longer_text() {
        let all = ["", "a", "ab", "abc", "b", "c", "d", "1", "2", "12", "+", "-", "07", "x1", "120"];
        for increments in [false, true] {
            let mut texts = texts(increments);
            for (one, other) in all.iter().flat_map(|one| all.iter().map(move |other| (one, other))) {
                let state = texts.intern(one.as_bytes());
                let expected = texts.intern(format!("{one}{other}").as_bytes());
                assert_eq!(texts.append(state, other.as_bytes()), expected, "{one} {other} {increments}");
                assert_eq!(
                    texts.append(InternedValue::Absent, other.as_bytes()),
                    texts.intern(other.as_bytes())
                );
            }
        }
    }

    #[test]
    fn where_there_are_increments_numbers_are_distinguished() {
        let mut texts = texts(true);
        for (text, number) in
            [("007", 7), ("+5", 5), ("-3", -3), ("+", 0), ("12", 12), ("x", 0), ("99999999999999999999", 0)]
        {
            let state = texts.intern(text.as_bytes());
            assert_eq!(texts.as_integer(state), number, "{text}");
            let next = (number + 1).to_string();
            assert_eq!(texts.increment(state), texts.intern(next.as_bytes()), "{text}");
        }
        assert_ne!(texts.intern(b"7"), texts.intern(b"07"), "with a digit behind, both are other numbers");
        assert_eq!((texts.intern(b"x"), texts.as_integer(InternedValue::Absent)), (InternedValue::Other, 0));
    }

    #[test]
    fn what_can_become_a_text_by_appending_begins_it() {
        let mut texts = texts(false);
        let [abc, abd, ab, empty, other] =
            ["abc", "abd", "ab", "", "z"].map(|text| texts.intern(text.as_bytes()));
        assert!(
            texts.is_prefix_of(ab, abc) && texts.is_prefix_of(empty, abd) && texts.is_prefix_of(abc, abc)
        );
        assert!(
            texts.is_prefix_of(InternedValue::Absent, abc)
                && texts.is_prefix_of(InternedValue::Absent, InternedValue::Absent)
        );
        assert!(
            !texts.is_prefix_of(abc, ab) && !texts.is_prefix_of(abc, abd) && !texts.is_prefix_of(other, abc)
        );
        assert!(!texts.is_prefix_of(empty, InternedValue::Absent));
    }
}
