//! The library's log in memory, with a `save` for each `sync`.

use std::cell::RefCell;

use guests::protocol::{GuestStartInput, LogTail, PersistentStateUpdate, ServerId};
use raft_io::{HardState, LogEntry, MemoryLog, RaftLog, Result};

use crate::messages::{export_entries, import_entries};

pub struct Storage {
    log: MemoryLog,
    first_unsynced: Option<u64>,
    /// A cell, because the node lends out its log only for reading.
    saves: RefCell<Vec<PersistentStateUpdate>>,
}

impl Storage {
    pub fn new(start: &GuestStartInput) -> Result<Self> {
        let disk = &start.disk;
        let mut log = MemoryLog::new();
        log.set_hard_state(HardState { term: disk.current_term, voted_for: disk.voted_for.map(|id| id.0) })?;
        log.append(&import_entries(1, &disk.log, &start.voters()))?;
        Ok(Self { log, first_unsynced: None, saves: RefCell::default() })
    }

    pub fn take_saves(&self) -> Vec<PersistentStateUpdate> {
        self.saves.take()
    }

    fn mark_unsynced(&mut self, index: u64) {
        self.first_unsynced = Some(self.first_unsynced.map_or(index, |first| first.min(index)));
    }
}

impl RaftLog for Storage {
    fn last_index(&self) -> u64 {
        self.log.last_index()
    }

    fn last_term(&self) -> u64 {
        self.log.last_term()
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        self.log.term_at(index)
    }

    fn entry(&self, index: u64) -> Option<LogEntry> {
        self.log.entry(index)
    }

    fn append(&mut self, entries: &[LogEntry]) -> Result<()> {
        self.mark_unsynced(self.last_index() + 1);
        self.log.append(entries)
    }

    fn truncate(&mut self, from: u64) -> Result<()> {
        self.mark_unsynced(from);
        self.log.truncate(from)
    }

    fn hard_state(&self) -> HardState {
        self.log.hard_state()
    }

    fn set_hard_state(&mut self, state: HardState) -> Result<()> {
        self.log.set_hard_state(state)
    }

    fn sync(&mut self) -> Result<()> {
        let HardState { term, voted_for } = self.hard_state();
        let first_unsynced = self.first_unsynced.take();
        let log = first_unsynced
            .map(|from| LogTail { from, entries: export_entries(&self.entries(from, self.last_index())) });
        self.saves.get_mut().push(PersistentStateUpdate {
            current_term: term,
            voted_for: voted_for.map(ServerId),
            log,
        });
        Ok(())
    }
}
