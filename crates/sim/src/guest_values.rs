//! What the simulator puts in place of the things that a guest doesn't reveal: the contents of its snapshots, and
//! the terms of a black box's entries.

use std::sync::Arc;
use wavetank_raft::{
    Configuration, HeartbeatRound, Index, Log, MessageBody, Snapshot, SnapshotChunk, SnapshotWrite, Term,
};

/// The term of an entry whose server reports only the commands that it applies. No real entry is from term 0.
pub const UNKNOWN_TERM: Term = Term(0);

/// Returns a guest's snapshot. Its bytes are unknown, and so left empty, which ours never are.
#[must_use]
pub fn create_snapshot(index: Index, term: Term, configuration: Configuration) -> Arc<Snapshot> {
    Arc::new(Snapshot { index, term, configuration, data: Arc::default() })
}

/// Returns the number of a snapshot's bytes, unless it is a guest's.
#[must_use]
pub fn known_size(snapshot: &Snapshot) -> Option<usize> {
    Some(snapshot.data.len()).filter(|size| *size > 0)
}

/// Compacts a guest's log, and keeps the entries after the snapshot if they follow it. Returns that as a write.
pub fn compact_log(log: &mut Log, index: Index, term: Term) -> SnapshotWrite {
    // A guest's cluster never changes, so its snapshots are recorded without their configuration.
    let configuration = *log.configuration();
    let keep = log.term_at(index) == Some(term);
    log.compact(index, term, configuration, keep);
    SnapshotWrite { snapshot: create_snapshot(index, term, configuration), keep }
}

/// Returns a guest's InstallSnapshot, of which only the last entry is known.
#[must_use]
pub fn create_install_snapshot(last_index: Index, last_term: Term) -> MessageBody {
    MessageBody::InstallSnapshot {
        last_index,
        last_term,
        configuration: Configuration::NOBODY,
        offset: 0,
        data: SnapshotChunk(Arc::default()),
        done: true,
        round: HeartbeatRound(0),
    }
}

/// Whether a message came from [`create_install_snapshot`].
#[must_use]
pub fn is_install_snapshot(body: &MessageBody) -> bool {
    matches!(body, MessageBody::InstallSnapshot { configuration, .. } if *configuration == Configuration::NOBODY)
}
