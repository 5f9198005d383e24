//! Works out the changes that bring the simulator's copy of a Go server's log and disk up to date.

use wavetank_raft::{DiskWrite, DurableState, Effect, Index, Log, LogSuffix, SnapshotWrite, WriteToken};
use wavetank_sim::guest_values::compact_log;

/// The changes to one log: first a new snapshot, and then new entries.
pub struct MirroredLogChange {
    pub snapshot: Option<SnapshotWrite>,
    pub suffix: Option<LogSuffix>,
}

/// Compares the simulator's `copy` with the `whole` log, of which a snapshot replaces the entries up to `base`.
pub fn compare_logs(copy: &Log, whole: &Log, base: Index) -> MirroredLogChange {
    let mut copy = copy.clone();
    let mut snapshot = None;
    if base != copy.base_index() {
        let term = whole.term_at(base).unwrap_or_default();
        snapshot = Some(compact_log(&mut copy, base, term));
    }

    let last = copy.last_index().max(whole.last_index());
    // Most steps change nothing, and no entry of a log without snapshots has to be looked at for that.
    let from =
        (copy != *whole).then(|| (base.0 + 1..=last.0).map(Index).find(|it| copy.get(*it) != whole.get(*it)));
    let suffix = from.flatten().map(|from| LogSuffix { from, entries: whole.slice(from, u64::MAX) });
    MirroredLogChange { snapshot, suffix }
}

/// Returns the write that turns the simulator's `copy` into `disk`, if they differ.
pub fn compare_disks(copy: &DurableState, disk: &DurableState, base: Index) -> Option<Effect> {
    let MirroredLogChange { snapshot, suffix } = compare_logs(&copy.log, &disk.log, base);
    let is_changed = snapshot.is_some() || suffix.is_some() || copy.hard != disk.hard;
    let write = DiskWrite { token: WriteToken(0), hard: Some(disk.hard), snapshot, log: suffix };
    is_changed.then_some(Effect::Persist(write))
}
