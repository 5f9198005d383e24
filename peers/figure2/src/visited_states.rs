//! The set of visited states, in the order of their discovery.

/// The position of a stored state. Later states have higher offsets.
pub type VisitedStateOffset = u32;

/// The size of a chunk. It is a power of two, so an offset splits into a chunk number and a position.
const CHUNK: usize = 1 << 24;
/// The number of chunks that an offset can address.
const CHUNKS: usize = 1 << 8;
/// The size of a record's header: its length, and the offset of its parent state.
const HEAD: usize = 5;
const EMPTY: VisitedStateOffset = VisitedStateOffset::MAX;

/// The result of inserting a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateInsertOutcome {
    New,
    Known,
    /// The memory limit is reached.
    Full,
}

/// Encoded states in large chunks, with a hash table of their offsets.
pub struct VisitedStates {
    chunks: Vec<Vec<u8>>,
    table: Vec<VisitedStateOffset>,
    /// How many states there are.
    pub len: u64,
    bytes_max: u64,
}

impl VisitedStates {
    /// Creates a store that uses about `bytes_max` of memory at most.
    pub fn new(bytes_max: u64) -> VisitedStates {
        VisitedStates { chunks: vec![Vec::new()], table: vec![EMPTY; 1 << 12], len: 0, bytes_max }
    }

    /// Inserts a state, unless it is present.
    pub fn put(&mut self, bytes: &[u8], parent: VisitedStateOffset) -> StateInsertOutcome {
        let mut slot = self.find_slot(bytes);
        if self.table[slot] != EMPTY {
            return StateInsertOutcome::Known;
        }
        // A table three quarters full is doubled.
        if 4 * self.len >= 3 * self.table.len() as u64 {
            if !self.grow() {
                return StateInsertOutcome::Full;
            }
            slot = self.find_slot(bytes);
        }
        let Some(place) = self.append(bytes, parent) else { return StateInsertOutcome::Full };
        self.table[slot] = place;
        self.len += 1;
        StateInsertOutcome::New
    }

    /// Returns the encoded state at an offset.
    pub fn bytes(&self, place: VisitedStateOffset) -> &[u8] {
        let (record, len) = self.record(place);
        &record[HEAD..HEAD + len]
    }

    /// Returns the offset of a state's parent. The initial state is its own parent.
    pub fn parent(&self, place: VisitedStateOffset) -> VisitedStateOffset {
        let (record, _) = self.record(place);
        VisitedStateOffset::from_le_bytes([record[1], record[2], record[3], record[4]])
    }

    /// Returns the offset that the next inserted state will get.
    pub fn end(&self) -> VisitedStateOffset {
        let chunk = self.chunks.len() - 1;
        next_place(chunk, self.chunks[chunk].len())
    }

    /// Returns the offset of the following state, or [`VisitedStates::end`] after the last.
    pub fn next(&self, place: VisitedStateOffset) -> VisitedStateOffset {
        let (chunk, offset) = (place as usize / CHUNK, place as usize % CHUNK);
        next_place(chunk, offset + HEAD + self.record(place).1)
    }

    fn record(&self, place: VisitedStateOffset) -> (&[u8], usize) {
        let record = &self.chunks[place as usize / CHUNK][place as usize % CHUNK..];
        (record, usize::from(record[0]))
    }

    /// Where in the table the state is, or would be.
    fn find_slot(&self, bytes: &[u8]) -> usize {
        let mask = self.table.len() - 1;
        let mut slot = hash(bytes) as usize & mask;
        while self.table[slot] != EMPTY && self.bytes(self.table[slot]) != bytes {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn append(&mut self, bytes: &[u8], parent: VisitedStateOffset) -> Option<VisitedStateOffset> {
        let len = u8::try_from(bytes.len()).ok()?;
        let place = self.end();
        if place as usize / CHUNK == self.chunks.len() {
            if self.chunks.len() == CHUNKS - 1 || self.memory_bytes() + CHUNK as u64 > self.bytes_max {
                return None;
            }
            self.chunks.push(Vec::with_capacity(CHUNK));
        }
        let chunk = self.chunks.last_mut()?;
        chunk.push(len);
        chunk.extend(parent.to_le_bytes());
        chunk.extend(bytes);
        Some(place)
    }

    /// Doubles the hash table, if the old and the new one fit in memory together.
    fn grow(&mut self) -> bool {
        let size = 2 * self.table.len();
        if self.memory_bytes() + (size * size_of::<VisitedStateOffset>()) as u64 > self.bytes_max {
            return false;
        }
        self.table = vec![EMPTY; size];
        let mut place = 0;
        while place < self.end() {
            let slot = self.find_slot(self.bytes(place));
            self.table[slot] = place;
            place = self.next(place);
        }
        true
    }

    /// Returns the memory in use, in bytes.
    fn memory_bytes(&self) -> u64 {
        (self.chunks.len() * CHUNK + self.table.len() * size_of::<VisitedStateOffset>()) as u64
    }
}

/// Returns where the record after `offset` starts. It moves to the next chunk if the longest record might not
/// fit.
fn next_place(chunk: usize, offset: usize) -> VisitedStateOffset {
    let fits = offset + HEAD + usize::from(u8::MAX) <= CHUNK;
    (if fits { chunk * CHUNK + offset } else { (chunk + 1) * CHUNK }) as VisitedStateOffset
}

/// Hashes eight bytes at a time, by multiplying and folding.
fn hash(bytes: &[u8]) -> u64 {
    let fold = |value: u64| {
        let product = u128::from(value) * 0x9e37_79b9_7f4a_7c15;
        (product >> 64) as u64 ^ product as u64
    };
    let words = bytes.chunks(8).map(|chunk| {
        let mut word = [0; 8];
        word[..chunk.len()].copy_from_slice(chunk);
        u64::from_le_bytes(word)
    });
    words.fold(bytes.len() as u64, |hash, word| fold(hash.rotate_left(29) ^ word ^ 0xd6e8_feb8_6659_fd93))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// States of many lengths, enough for several chunks and tables.
    fn state(number: u32) -> Vec<u8> {
        let len = 8 + number as usize % 57;
        number.to_le_bytes().into_iter().cycle().take(len).collect()
    }

    #[test]
    fn every_state_is_kept_once_in_the_order_of_finding() {
        const COUNT: u32 = 800_000;
        let mut store = VisitedStates::new(u64::MAX);
        let mut last = 0;
        for number in 0..COUNT {
            let place = store.end();
            assert_eq!(store.put(&state(number), last), StateInsertOutcome::New);
            last = place;
        }
        assert!(store.chunks.len() > 1);
        assert_eq!(store.len, u64::from(COUNT));
        let (mut place, mut before) = (0, 0);
        for number in 0..COUNT {
            assert_eq!(store.bytes(place), state(number));
            assert_eq!(store.parent(place), before);
            (before, place) = (place, store.next(place));
        }
        assert_eq!(place, store.end());
        assert_eq!(store.put(&state(17), 0), StateInsertOutcome::Known);
    }

    #[test]
    fn a_full_store_says_so() {
        let mut store = VisitedStates::new((CHUNK + (1 << 20)) as u64);
        let full = (0..).find(|number| store.put(&state(*number), 0) == StateInsertOutcome::Full);
        assert!(full.is_some_and(|number| number > 10_000));
        assert!(store.memory_bytes() <= store.bytes_max);
    }
}
