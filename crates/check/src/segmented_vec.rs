//! A vector that is cheap to clone, for the history that the checkers keep.
//!
//! As in the Raft log, items are stored in shared segments. A clone increments two reference counts, and a
//! later write copies the items of one segment.

use std::sync::Arc;

/// The number of items in a full segment.
const SEGMENT_LEN: usize = 64;

/// A copy-on-write vector, indexed from 1.
#[derive(Clone, Debug)]
pub(super) struct SegmentedVec<T> {
    /// Full segments, each with exactly [`SEGMENT_LEN`] items.
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// The items after the full segments, always fewer than [`SEGMENT_LEN`].
    tail: Arc<Vec<T>>,
}

impl<T> Default for SegmentedVec<T> {
    fn default() -> SegmentedVec<T> {
        SegmentedVec { full: Arc::default(), tail: Arc::default() }
    }
}

impl<T: Clone> SegmentedVec<T> {
    pub(super) fn len(&self) -> u64 {
        (self.full.len() * SEGMENT_LEN + self.tail.len()) as u64
    }

    /// Returns item `n`, counting from 1.
    pub(super) fn get(&self, n: u64) -> Option<&T> {
        let offset = usize::try_from(n.checked_sub(1)?).ok()?;
        match self.full.get(offset / SEGMENT_LEN) {
            Some(segment) => segment.get(offset % SEGMENT_LEN),
            None => self.tail.get(offset - self.full.len() * SEGMENT_LEN),
        }
    }

    pub(super) fn last(&self) -> Option<&T> {
        self.tail.last().or_else(|| self.full.last()?.last())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.full.iter().flat_map(|segment| segment.iter()).chain(self.tail.iter())
    }

    pub(super) fn push(&mut self, item: T) {
        let tail = Arc::make_mut(&mut self.tail);
        tail.push(item);
        if tail.len() == SEGMENT_LEN {
            let segment = std::mem::take(&mut self.tail);
            Arc::make_mut(&mut self.full).push(segment);
        }
    }

    pub(super) fn pop(&mut self) -> Option<T> {
        if self.tail.is_empty() {
            self.tail = Arc::make_mut(&mut self.full).pop()?;
        }
        Arc::make_mut(&mut self.tail).pop()
    }

    /// Returns the number of items that satisfy `predicate`, all of which must come first.
    pub(super) fn partition_point(&self, predicate: impl Fn(&T) -> bool) -> u64 {
        let whole = self.full.partition_point(|segment| segment.last().is_some_and(&predicate));
        let rest = self.full.get(whole).unwrap_or(&self.tail);
        (whole * SEGMENT_LEN + rest.partition_point(predicate)) as u64
    }

    /// Finds the item with this key in a sorted vector. Tries the last item first, which is the usual hit.
    pub(super) fn find<K: Ord>(&self, key: K, key_of: impl Fn(&T) -> K) -> Option<&T> {
        let last = self.last().filter(|last| key_of(last) <= key);
        let found = last.or_else(|| self.get(self.partition_point(|one| key_of(one) < key) + 1))?;
        (key_of(found) == key).then_some(found)
    }

    /// Inserts an item into a sorted vector. Searches from the end, since items rarely arrive far out of
    /// order.
    pub(super) fn insert<K: Ord>(&mut self, item: T, key_of: impl Fn(&T) -> K) {
        let mut later = Vec::new();
        while self.last().is_some_and(|last| key_of(last) > key_of(&item)) {
            later.extend(self.pop());
        }
        self.push(item);
        later.into_iter().rev().for_each(|item| self.push(item));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn it_holds_what_was_put_there_in_order(numbers in proptest::collection::vec(0..400_u64, 0..300)) {
            let mut past = SegmentedVec::default();
            let mut plain: Vec<u64> = Vec::new();
            let mut earlier = Vec::new();
            for (n, number) in numbers.into_iter().enumerate() {
                if plain.contains(&number) {
                    prop_assert_eq!(past.find(number, |n| *n), Some(&number));
                    continue;
                }
                prop_assert_eq!(past.find(number, |n| *n), None);
                past.insert(number, |n| *n);
                plain.push(number);
                plain.sort_unstable();
                if n % 50 == 0 {
                    earlier.push((past.clone(), plain.clone()));
                }
            }
            earlier.push((past, plain));
            // Later inserts must not have changed the earlier clones.
            for (past, plain) in earlier {
                prop_assert_eq!(past.len(), plain.len() as u64);
                prop_assert_eq!(past.last(), plain.last());
                prop_assert!(past.iter().eq(plain.iter()));
                for n in 0..=past.len() + 1 {
                    let there = usize::try_from(n).unwrap().checked_sub(1).and_then(|n| plain.get(n));
                    prop_assert_eq!(past.get(n), there);
                }
            }
        }
    }

    #[test]
    fn what_is_taken_back_is_still_there_in_a_clone() {
        let mut past = SegmentedVec::default();
        (1..=200_u64).for_each(|n| past.push(n));
        let before = past.clone();
        for n in (1..=200).rev() {
            assert_eq!(past.pop(), Some(n));
        }
        assert_eq!((past.pop(), past.len()), (None, 0));
        assert!(before.iter().copied().eq(1..=200));
    }
}
