//! Interning: equal values are stored once, and identified by a `u32`.
//!
//! Millions of cluster states consist of only some thousands of distinct server states. So a cluster state is
//! a row of ids, and the effect of a step on a server needs to be computed only once.

use hashbrown::HashTable;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, PoisonError};
use wavetank_sim::Digest;

/// A hasher that, unlike those of the standard library, does not depend on the width of `usize`. Hashes
/// decide the order in which states are visited, so a search finds the same run natively and in the browser.
#[derive(Default)]
struct PortableHasher(Digest);

impl Hasher for PortableHasher {
    fn finish(&self) -> u64 {
        self.0.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.0.word(u64::from_le_bytes(word));
        }
    }

    fn write_usize(&mut self, word: usize) {
        self.0.word(word as u64);
    }

    fn write_isize(&mut self, word: isize) {
        self.0.word(word as i64 as u64);
    }

    fn write_u64(&mut self, word: u64) {
        self.0.word(word);
    }
}

/// Returns a hash of `item` that is the same on every platform.
pub(super) fn portable_hash(item: &impl Hash) -> u64 {
    let mut hash = PortableHasher::default();
    item.hash(&mut hash);
    hash.finish()
}

/// The interned values of one type, shared by all worker threads.
#[derive(Debug)]
pub(super) struct InternPool<T> {
    table: Mutex<InternTable<T>>,
}

#[derive(Debug)]
struct InternTable<T> {
    /// The ids, looked up by hash. Values with equal hashes are compared in full.
    numbers: HashTable<u32>,
    items: Vec<(Arc<T>, u64)>,
}

impl<T> Default for InternPool<T> {
    fn default() -> InternPool<T> {
        InternPool { table: Mutex::new(InternTable { numbers: HashTable::new(), items: Vec::new() }) }
    }
}

impl<T: Eq + Hash> InternPool<T> {
    /// Returns the id of `item`, and adds the item if it is new.
    pub(super) fn intern(&self, item: T) -> u32 {
        let hash = portable_hash(&item);
        let mut kept = self.table.lock().unwrap_or_else(PoisonError::into_inner);
        let InternTable { numbers, items } = &mut *kept;

        let same = |&number: &u32| {
            let (kept, other) = &items[number as usize];
            *other == hash && **kept == item
        };
        if let Some(&number) = numbers.find(hash, same) {
            return number;
        }

        let number = items.len() as u32;
        items.push((Arc::new(item), hash));
        numbers.insert_unique(hash, number, |&number| items[number as usize].1);
        number
    }

    pub(super) fn len(&self) -> usize {
        self.table.lock().unwrap_or_else(PoisonError::into_inner).items.len()
    }
}

/// One worker's copy of a pool's contents, which it can read without locking.
#[derive(Debug)]
pub(super) struct WorkerInternCache<T> {
    items: Vec<(Arc<T>, u64)>,
}

impl<T> Default for WorkerInternCache<T> {
    fn default() -> WorkerInternCache<T> {
        WorkerInternCache { items: Vec::new() }
    }
}

impl<T> WorkerInternCache<T> {
    /// Copies the pool's new values if the id `number` is not cached yet, and calls `new` on each.
    pub(super) fn catch_up(&mut self, pool: &InternPool<T>, number: u32, mut new: impl FnMut(&T)) {
        if (number as usize) < self.items.len() {
            return;
        }

        let kept = pool.table.lock().unwrap_or_else(PoisonError::into_inner);
        for item in &kept.items[self.items.len()..] {
            new(&item.0);
            self.items.push((Arc::clone(&item.0), item.1));
        }
    }

    /// Returns the value with this id.
    #[inline]
    pub(super) fn get(&self, number: u32) -> &Arc<T> {
        &self.items[number as usize].0
    }

    /// Returns the hash of the value with this id.
    #[inline]
    pub(super) fn hash_of(&self, number: u32) -> u64 {
        self.items[number as usize].1
    }
}
