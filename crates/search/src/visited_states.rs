//! The set of visited states, each with its parent.

use hashbrown::HashTable;

/// The number of shards. States are assigned to them by hash, so that workers can insert in parallel.
pub(super) const SHARDS: usize = 16;
/// Rows are stored in blocks of this many words, so that growing never moves them.
const BLOCK_WORDS: usize = 1 << 18;
/// The words before each row, which hold the address of its parent and its length.
const HEADER_WORDS: usize = 2;

/// The address of a visited state: its shard, and its offset there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct VisitedStateAddress {
    pub(super) shard: u8,
    pub(super) at: u32,
}

/// One shard of the visited set. Rows with equal hashes are compared in full, so a collision loses no state.
#[derive(Debug, Default)]
pub(super) struct VisitedShard {
    blocks: Vec<Vec<u32>>,
    /// The offset of each state, and the low 32 bits of its hash.
    table: HashTable<(u32, u32)>,
    /// The offset of the state that was added last.
    last: Option<u32>,
}

/// Returns the index of the shard for a hash.
pub(super) fn shard_of(hash: u64) -> usize {
    (hash >> 60) as usize % SHARDS
}

fn tag(hash: u64) -> u32 {
    hash as u32
}

fn spread(tag: u32) -> u64 {
    u64::from(tag).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

impl VisitedShard {
    /// Returns the offset of a state with a matching hash, without comparing rows. `None` proves that the
    /// state is new.
    pub(super) fn find_by_hash(&self, hash: u64) -> Option<u32> {
        let tag = tag(hash);
        self.table.find(spread(tag), |&(_, other)| other == tag).map(|&(at, _)| at)
    }

    /// Whether the state was seen.
    pub(super) fn contains(&self, hash: u64, row: &[u32]) -> bool {
        let tag = tag(hash);
        let same = |&(at, other): &(u32, u32)| other == tag && self.row(at) == row;
        self.table.find(spread(tag), same).is_some()
    }

    /// Adds a state and returns its offset, or `None` if it was already visited.
    pub(super) fn add(&mut self, hash: u64, row: &[u32], from: VisitedStateAddress) -> Option<u32> {
        if self.contains(hash, row) {
            return None;
        }

        let length = HEADER_WORDS + row.len();
        if self.blocks.last().is_none_or(|block| block.len() + length > BLOCK_WORDS) {
            self.blocks.push(Vec::with_capacity(BLOCK_WORDS));
        }
        let number = self.blocks.len() - 1;
        let block = &mut self.blocks[number];
        let at = (number * BLOCK_WORDS + block.len()) as u32;
        block.extend([from.at, u32::from(from.shard) << 16 | row.len() as u32]);
        block.extend_from_slice(row);

        let tag = tag(hash);
        self.table.insert_unique(spread(tag), (at, tag), |&(_, tag)| spread(tag));
        self.last = Some(at);
        self.last
    }

    /// Returns the offset of the state that was added last.
    pub(super) fn last_offset(&self) -> Option<u32> {
        self.last
    }

    /// Returns the state at an offset.
    pub(super) fn row(&self, at: u32) -> &[u32] {
        let block = &self.blocks[at as usize / BLOCK_WORDS];
        let at = at as usize % BLOCK_WORDS;
        let length = block[at + 1] as usize & 0xffff;
        &block[at + HEADER_WORDS..at + HEADER_WORDS + length]
    }

    /// Returns the address of the state from which the one at this offset was reached.
    pub(super) fn parent(&self, at: u32) -> VisitedStateAddress {
        let block = &self.blocks[at as usize / BLOCK_WORDS];
        let at = at as usize % BLOCK_WORDS;
        VisitedStateAddress { shard: (block[at + 1] >> 16) as u8, at: block[at] }
    }

    /// Returns the offset of the next state in insertion order, if any.
    pub(super) fn next_offset(&self, at: u32) -> Option<u32> {
        let next = at as usize + HEADER_WORDS + self.row(at).len();
        let block = at as usize / BLOCK_WORDS;
        let within = next % BLOCK_WORDS;
        let same_block = next / BLOCK_WORDS == block && within < self.blocks[block].len();
        match same_block {
            true => Some(next as u32),
            false => (block + 1 < self.blocks.len()).then_some(((block + 1) * BLOCK_WORDS) as u32),
        }
    }

    /// Returns the offset of the first state, if any.
    pub(super) fn first_offset(&self) -> Option<u32> {
        (!self.blocks.is_empty()).then_some(0)
    }

    /// Estimates the shard's size in bytes after `more` rows of about `length` words are added.
    pub(super) fn estimated_bytes(&self, more: usize, length: usize) -> u64 {
        let blocks = self.blocks.len() + more * (HEADER_WORDS + length) / BLOCK_WORDS;
        let full = self.table.len() + more > self.table.capacity();
        // While a table grows there are two: the old one, and one twice as large.
        let slots = if full { self.table.capacity() * 3 } else { self.table.capacity() };
        (blocks * BLOCK_WORDS * size_of::<u32>() + slots * 8 / 7 * (size_of::<(u32, u32)>() + 1)) as u64
    }
}
