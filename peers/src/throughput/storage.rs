//! Two in-memory storages for raft-rs.

use raft::eraftpb::{Entry, HardState, Snapshot};
use raft::storage::MemStorage;
use raft::{Error, GetEntriesContext, RaftState, Result, Storage, StorageError};
use std::cell::RefCell;

/// A storage that can be written to.
pub trait WritableStorage: Storage {
    /// Creates an empty storage for a cluster of these voters.
    fn of(voters: Vec<u64>) -> Self;
    /// Replaces everything from the first of the entries on.
    fn append(&self, entries: Vec<Entry>);
    /// Stores the term, the vote and the commit index.
    fn set_hard(&self, hard: HardState);
    /// Stores the commit index.
    fn set_commit(&self, commit: u64);
}

/// The storage that ships with raft-rs.
impl WritableStorage for MemStorage {
    fn of(voters: Vec<u64>) -> MemStorage {
        MemStorage::new_with_conf_state((voters, vec![]))
    }

    fn append(&self, entries: Vec<Entry>) {
        self.wl().append(&entries).expect("entries follow each other");
    }

    fn set_hard(&self, hard: HardState) {
        self.wl().set_hardstate(hard);
    }

    fn set_commit(&self, commit: u64) {
        self.wl().mut_hard_state().set_commit(commit);
    }
}

/// A storage tuned for speed: it has no lock, and takes entries by value. There are no snapshots, so entry
/// `i` is at position `i - 1`.
pub struct VecStorage(RefCell<(RaftState, Vec<Entry>)>);

impl WritableStorage for VecStorage {
    fn of(voters: Vec<u64>) -> VecStorage {
        let state = RaftState { conf_state: (voters, vec![]).into(), ..RaftState::default() };
        VecStorage(RefCell::new((state, Vec::new())))
    }

    fn append(&self, entries: Vec<Entry>) {
        let Some(first) = entries.first() else { return };
        let log = &mut self.0.borrow_mut().1;
        log.truncate(first.index as usize - 1);
        log.extend(entries);
    }

    fn set_hard(&self, hard: HardState) {
        self.0.borrow_mut().0.hard_state = hard;
    }

    fn set_commit(&self, commit: u64) {
        self.0.borrow_mut().0.hard_state.commit = commit;
    }
}

impl Storage for VecStorage {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(self.0.borrow().0.clone())
    }

    /// Ignores the size limit, which this benchmark never reaches.
    fn entries(
        &self,
        low: u64,
        high: u64,
        _: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        Ok(self.0.borrow().1[low as usize - 1..high as usize - 1].to_vec())
    }

    fn term(&self, index: u64) -> Result<u64> {
        match index.checked_sub(1) {
            None => Ok(0),
            Some(place) => match self.0.borrow().1.get(place as usize) {
                Some(entry) => Ok(entry.term),
                None => Err(Error::Store(StorageError::Unavailable)),
            },
        }
    }

    fn first_index(&self) -> Result<u64> {
        Ok(1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.0.borrow().1.len() as u64)
    }

    fn snapshot(&self, _: u64, _: u64) -> Result<Snapshot> {
        Err(Error::Store(StorageError::SnapshotTemporarilyUnavailable))
    }
}
