//! An append-only time series whose clones share their memory.

use std::sync::Arc;

/// The number of points in a shared chunk.
const CHUNK_LEN: usize = 256;

/// A value, and the position in a run from which it applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeriesPoint<T> {
    /// After this many events: 0 is the start, `n + 1` is right after event `n`.
    pub after: u64,
    /// The time of that event, in microseconds from the start.
    pub at_us: u64,
    /// The value.
    pub what: T,
}

/// Points in chronological order. Clones share full chunks, so a branch costs little more than the points
/// that it adds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeSeries<T> {
    /// Chunks of exactly [`CHUNK_LEN`] points.
    full: Vec<Arc<Vec<SeriesPoint<T>>>>,
    /// The remaining points, always fewer than [`CHUNK_LEN`].
    tail: Vec<SeriesPoint<T>>,
}

impl<T> Default for TimeSeries<T> {
    fn default() -> TimeSeries<T> {
        TimeSeries { full: Vec::new(), tail: Vec::new() }
    }
}

impl<T> TimeSeries<T> {
    /// How many points there are.
    #[must_use]
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK_LEN + self.tail.len()
    }

    /// Whether there are no points.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.full.is_empty() && self.tail.is_empty()
    }

    /// Returns the point at index `number`.
    #[must_use]
    pub fn get(&self, number: usize) -> Option<&SeriesPoint<T>> {
        match self.full.get(number / CHUNK_LEN) {
            Some(piece) => piece.get(number % CHUNK_LEN),
            None => self.tail.get(number.checked_sub(self.full.len() * CHUNK_LEN)?),
        }
    }

    /// The last point.
    #[must_use]
    pub fn last(&self) -> Option<&SeriesPoint<T>> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Returns the points from index `number` on.
    pub fn from(&self, number: usize) -> impl Iterator<Item = &SeriesPoint<T>> {
        (number..self.len()).map_while(|number| self.get(number))
    }

    /// All points.
    pub fn iter(&self) -> impl Iterator<Item = &SeriesPoint<T>> {
        self.from(0)
    }

    /// Counts the leading points that satisfy the predicate, by binary search, like
    /// [`slice::partition_point`].
    #[must_use]
    pub fn count_while(&self, is_so: impl Fn(&SeriesPoint<T>) -> bool) -> usize {
        if self.tail.first().is_some_and(&is_so) {
            return self.full.len() * CHUNK_LEN + self.tail.partition_point(is_so);
        }
        // The boundary is in the last chunk whose first point satisfies the predicate.
        let pieces = self.full.partition_point(|piece| piece.first().is_some_and(&is_so));
        let Some(last) = pieces.checked_sub(1) else { return 0 };
        last * CHUNK_LEN + self.full[last].partition_point(is_so)
    }

    /// The value after `events` events: the last point up to there.
    #[must_use]
    pub fn at(&self, events: u64) -> Option<&SeriesPoint<T>> {
        self.get(self.count_while(|point| point.after <= events).checked_sub(1)?)
    }

    /// Appends a point, which must not precede the last one.
    pub(super) fn push(&mut self, point: SeriesPoint<T>) {
        debug_assert!(self.last().is_none_or(|last| last.after <= point.after));
        self.tail.push(point);
        if self.tail.len() == CHUNK_LEN {
            self.full.push(Arc::new(std::mem::take(&mut self.tail)));
        }
    }

    /// Returns the memory used, in bytes, including shared chunks.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.len() * size_of::<SeriesPoint<T>>() + size_of_val(&self.full[..])
    }
}

impl<T: Clone> TimeSeries<T> {
    /// Returns the series as it was after `events` events.
    #[must_use]
    pub fn until(&self, events: u64) -> TimeSeries<T> {
        let len = self.count_while(|point| point.after <= events);
        let full: Vec<_> = self.full[..len / CHUNK_LEN].to_vec();
        let tail = self.from(full.len() * CHUNK_LEN).take(len % CHUNK_LEN).cloned().collect();
        TimeSeries { full, tail }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a series in which point `n` applies after `n / 3 + 1` events.
    fn row(len: u64) -> TimeSeries<u64> {
        let mut row = TimeSeries::default();
        for n in 0..len {
            row.push(SeriesPoint { after: n / 3 + 1, at_us: n * 10, what: n });
        }
        row
    }

    #[test]
    fn a_row_gives_back_what_was_added_also_over_several_pieces() {
        for len in [0, 1, 255, 256, 257, 511, 512, 513, 1000] {
            let row = row(len);
            assert_eq!((row.len() as u64, row.is_empty()), (len, len == 0));
            assert!(row.iter().map(|point| point.what).eq(0..len));
            assert_eq!(row.last().map(|point| point.what), len.checked_sub(1));
            assert_eq!(row.get(len as usize), None);
        }
    }

    #[test]
    fn what_was_so_is_found_as_by_looking_at_each() {
        for len in [0, 1, 255, 256, 257, 600, 768] {
            let row = row(len);
            for events in 0..len / 3 + 3 {
                let plain = row.iter().filter(|point| point.after <= events).count();
                assert_eq!(row.count_while(|point| point.after <= events), plain, "{len} {events}");
                assert_eq!(row.at(events), row.get(plain.wrapping_sub(1)));
                assert!(row.until(events).iter().eq(row.iter().take(plain)));
                assert_eq!(row.until(events), self::row(len.min(3 * events)));
            }
        }
    }

    #[test]
    fn a_branch_shares_what_went_before() {
        let row = row(1000);
        let branch = row.until(300);
        assert!(
            branch.full.len() == 3
                && branch.len() == 900
                && branch.full.iter().zip(&row.full).all(|(a, b)| Arc::ptr_eq(a, b))
        );
    }
}
