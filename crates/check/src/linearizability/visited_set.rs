//! The linearizability search's visited set, stored compactly within a memory limit.
//!
//! Each row holds an encoded search position, and the unanswered operations used to reach it. Reaching that
//! position again with the same operations used, or more, offers nothing new.

use hashbrown::HashTable;
use std::hash::Hasher;

/// The size of a block of rows, in bytes. Full blocks are never reallocated.
const BLOCK: usize = 1 << 20;
/// The alignment of rows, in bytes.
const ALIGN: usize = 4;
/// The maximum number of a position's rows to test for a subset. Testing more would cost more than it saves.
const SUBSET_CHECKS_MAX: usize = 32;
/// The offset that means "no row".
const NONE: u32 = u32::MAX;
/// The peak bytes per hash table entry, during a resize: 9 bytes a slot at a load of 7/16, plus half as much
/// for the old table.
const ENTRY_BYTES: u64 = 31;
/// The size of a row's header: the offset of the position's previous row, and two lengths.
const HEADER_BYTES: usize = 12;

/// The result of looking up a search position in the visited set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum VisitedSetLookup {
    /// No earlier visit covers this one, which is now recorded.
    New,
    /// An earlier visit covers this one.
    Known,
    /// The visit is new, but recording it would exceed the memory limit.
    Full,
}

/// The visited search positions. Rows are found by hash and then compared in full, so collisions are
/// harmless.
#[derive(Debug, Default)]
pub(super) struct LinearizationVisitedSet {
    blocks: Vec<Vec<u8>>,
    block_bytes: u64,
    /// Each row's offset and 32-bit hash.
    rows: HashTable<(u32, u32)>,
    /// The latest row of each position. Kept only if the key has unanswered operations.
    places: HashTable<(u32, u32)>,
    uses: bool,
}

impl LinearizationVisitedSet {
    /// Creates an empty set. `uses` says whether the key has unanswered operations.
    pub(super) fn new(uses: bool) -> LinearizationVisitedSet {
        LinearizationVisitedSet { uses, ..LinearizationVisitedSet::default() }
    }

    /// Returns an upper bound on the memory used, in bytes.
    pub(super) fn allocated_bytes(&self) -> u64 {
        self.block_bytes + ENTRY_BYTES * (self.rows.len() + self.places.len()) as u64
    }

    /// Looks up the position `place`, reached with the sorted multiset `used`. Records it if it is new and
    /// the set stays within `bytes_max`.
    pub(super) fn visit(&mut self, place: &[u8], used: &[u8], bytes_max: u64) -> VisitedSetLookup {
        let (at_place, at_row) = (hash(place, &[]), hash(place, used));
        let same = |&(at, other): &(u32, u32)| other == at_row && self.row(at) == (place, used);
        if self.rows.find(spread(at_row), same).is_some() {
            return VisitedSetLookup::Known;
        }

        let before = if self.uses { self.last_at(place, at_place) } else { None };
        let beside = std::iter::successors(before, |&at| self.before(at)).take(SUBSET_CHECKS_MAX);
        if beside.into_iter().any(|at| is_sub_multiset(self.row(at).1, used)) {
            return VisitedSetLookup::Known;
        }

        let length = (HEADER_BYTES + place.len() + used.len()).next_multiple_of(ALIGN);
        if length > BLOCK
            || self.allocated_bytes() + self.growth_bytes(length) as u64 + 2 * ENTRY_BYTES > bytes_max
        {
            return VisitedSetLookup::Full;
        }

        let Some(at) = self.write(before, place, used, length) else { return VisitedSetLookup::Full };
        self.rows.insert_unique(spread(at_row), (at, at_row), |&(_, tag)| spread(tag));
        match before {
            None if !self.uses => {}
            None => {
                self.places.insert_unique(spread(at_place), (at, at_place), |&(_, tag)| spread(tag));
            }
            Some(before) => {
                let last = |&(other, _): &(u32, u32)| other == before;
                if let Some(entry) = self.places.find_mut(spread(at_place), last) {
                    entry.0 = at;
                }
            }
        }
        VisitedSetLookup::New
    }

    fn last_at(&self, place: &[u8], tag: u32) -> Option<u32> {
        let same = |&(at, other): &(u32, u32)| other == tag && self.row(at).0 == place;
        self.places.find(spread(tag), same).map(|&(at, _)| at)
    }

    fn write(&mut self, before: Option<u32>, place: &[u8], used: &[u8], length: usize) -> Option<u32> {
        if self.blocks.last().is_none_or(|block| block.len() + length > BLOCK) {
            self.blocks.push(Vec::new());
        }

        let growth = self.growth_bytes(length);
        let number = self.blocks.len() - 1;
        let block = &mut self.blocks[number];
        if growth > 0 {
            block.reserve_exact(block.capacity() + growth - block.len());
        }

        let at = u32::try_from((number * BLOCK + block.len()) / ALIGN).ok().filter(|at| *at != NONE)?;
        block.extend(before.unwrap_or(NONE).to_le_bytes());
        block.extend((place.len() as u32).to_le_bytes());
        block.extend((used.len() as u32).to_le_bytes());
        block.extend(place);
        block.extend(used);
        block.resize(block.len().next_multiple_of(ALIGN), 0);
        self.block_bytes += growth as u64;
        Some(at)
    }

    /// Returns how many bytes the last block must grow for a row of this length. Blocks grow by a quarter.
    fn growth_bytes(&self, length: usize) -> usize {
        let last = self.blocks.last().filter(|block| block.len() + length <= BLOCK);
        let (size, capacity) = last.map_or((0, 0), |block| (block.len(), block.capacity()));
        if size + length <= capacity {
            return 0;
        }
        let larger = (capacity + capacity / 4).clamp(size + length, BLOCK);
        larger - capacity
    }

    fn head(&self, at: u32) -> (&[u8], [u32; 3]) {
        let at = at as usize * ALIGN;
        let from = &self.blocks[at / BLOCK][at % BLOCK..];
        let number = |nth: usize| {
            let bytes = &from[4 * nth..4 * nth + 4];
            u32::from_le_bytes([bytes[0], bytes[1], bytes[2], bytes[3]])
        };
        (&from[HEADER_BYTES..], [number(0), number(1), number(2)])
    }

    fn before(&self, at: u32) -> Option<u32> {
        Some(self.head(at).1[0]).filter(|before| *before != NONE)
    }

    fn row(&self, at: u32) -> (&[u8], &[u8]) {
        let (bytes, [_, place, used]) = self.head(at);
        let (place, rest) = bytes.split_at(place as usize);
        (place, &rest[..used as usize])
    }
}

fn hash(place: &[u8], used: &[u8]) -> u32 {
    let mut hasher = rustc_hash::FxHasher::default();
    hasher.write(place);
    hasher.write(used);
    (hasher.finish() >> 32) as u32
}

fn spread(tag: u32) -> u64 {
    u64::from(tag).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

/// Appends a variable-length integer, seven bits per byte.
pub(super) fn push_varint(bytes: &mut Vec<u8>, mut number: u32) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Decodes a sequence of variable-length integers.
fn read_varints(bytes: &[u8]) -> impl Iterator<Item = u32> {
    let mut bytes = bytes.iter();
    std::iter::from_fn(move || {
        let (mut number, mut shift) = (0, 0);
        loop {
            let byte = *bytes.next()?;
            number |= u32::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Some(number);
            }
            shift += 7;
        }
    })
}

/// Whether the sorted multiset `part` is contained in `whole`.
fn is_sub_multiset(part: &[u8], whole: &[u8]) -> bool {
    let mut others = read_varints(whole);
    part.len() <= whole.len()
        && read_varints(part).all(|number| others.by_ref().find(|other| *other >= number) == Some(number))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOM: u64 = 1 << 20;

    fn used(all: &[u32]) -> Vec<u8> {
        let mut bytes = Vec::new();
        all.iter().for_each(|number| push_varint(&mut bytes, *number));
        bytes
    }

    #[test]
    fn who_has_used_as_much_or_more_is_known() {
        let mut seen = LinearizationVisitedSet::new(true);
        let mut visit = |place: &[u8], all: &[u32]| seen.visit(place, &used(all), ROOM);
        assert_eq!(visit(b"a", &[3, 300]), VisitedSetLookup::New);
        assert_eq!(visit(b"a", &[3, 300]), VisitedSetLookup::Known);
        assert_eq!(visit(b"a", &[1, 3, 300]), VisitedSetLookup::Known);
        assert_eq!(visit(b"a", &[3, 3, 70_000]), VisitedSetLookup::New);
        assert_eq!(visit(b"a", &[3, 70_000]), VisitedSetLookup::New, "once is less than twice");
        assert_eq!(visit(b"a", &[300]), VisitedSetLookup::New);
        assert_eq!(visit(b"a", &[3, 3, 3, 70_000]), VisitedSetLookup::Known);
        assert_eq!(visit(b"b", &[3, 300]), VisitedSetLookup::New, "it is another place");
        assert_eq!(visit(b"", &[]), VisitedSetLookup::New);
        assert_eq!(visit(b"", &[7]), VisitedSetLookup::Known);
    }

    #[test]
    fn all_that_was_seen_is_remembered_and_no_more_memory_is_taken_than_allowed() {
        let mut seen = LinearizationVisitedSet::new(true);
        let place = |n: u32| n.to_string().into_bytes();
        let mut full = None;
        for n in 0..1_000_000 {
            match seen.visit(&place(n), &used(&[n]), ROOM) {
                VisitedSetLookup::New => assert!(seen.allocated_bytes() <= 2 * ROOM, "{n}"),
                VisitedSetLookup::Full => {
                    full = Some(n);
                    break;
                }
                VisitedSetLookup::Known => panic!("{n} is new"),
            }
        }
        let full = full.expect("a megabyte is soon full");
        assert!(full > 5000, "{full}");
        assert!((0..full).all(|n| seen.visit(&place(n), &used(&[n]), ROOM) == VisitedSetLookup::Known));
        assert_eq!(seen.visit(&place(full), &[], ROOM), VisitedSetLookup::Full);
    }
}
