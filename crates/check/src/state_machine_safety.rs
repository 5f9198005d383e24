//! State Machine Safety (Figure 3, §5.4.3): if a server has applied a log entry at a given index to its
//! state machine, no other server will ever apply a different log entry for the same index.

use super::ViolationDraft;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::{self, same_payload};
use wavetank_base::i18n::say;
use wavetank_raft::{Entry, Index, MAX_SERVERS, ServerId};
use wavetank_sim::guest_values::UNKNOWN_TERM;
use wavetank_sim::{Digest, EventId};

/// Remembers the first entry applied at each index, and a digest of each snapshot.
#[derive(Clone, Debug, Default)]
pub(super) struct StateMachineSafetyChecker {
    /// The first entry applied at each log index.
    applied: SegmentedVec<FirstAppliedEntry>,
    /// Sorted by the last index that each snapshot covers.
    snapshots: SegmentedVec<SnapshotFingerprint>,
    /// For each server, the index of the last snapshot checked.
    last_checked_snapshot: [Index; MAX_SERVERS as usize],
}

/// An entry, and the server that applied it first.
#[derive(Clone, Debug)]
struct FirstAppliedEntry {
    entry: Entry,
    by: ServerId,
    event: EventId,
}

/// The digest of the first snapshot at an index, and the server that had it.
#[derive(Clone, Copy, Debug)]
struct SnapshotFingerprint {
    index: Index,
    digest: Digest,
    by: ServerId,
    event: EventId,
}

impl StateMachineSafetyChecker {
    pub(super) fn check(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let found = if look.now.applied > look.before.applied || look.restarted {
            self.check_applied(look)
        } else {
            None
        };
        found.or_else(|| self.check_snapshot(look))
    }

    fn check_applied(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let log = look.node.log();
        // A restarted server applies its log again, starting after its snapshot.
        let from = if look.restarted { log.base_index() } else { look.before.applied.max(log.base_index()) };

        for index in (from.0 + 1..=look.now.applied.0).map(Index) {
            let Some(entry) = log.get(index) else { continue };
            match self.applied.get(index.0) {
                Some(first)
                    if first.entry.term != entry.term
                        || !same_payload(&first.entry.payload, &entry.payload) =>
                {
                    return Some(first.mismatch_finding(index, entry, look.id));
                }
                None if index.0 == self.applied.len() + 1 => {
                    self.applied.push(FirstAppliedEntry {
                        entry: entry.clone(),
                        by: look.id,
                        event: look.event,
                    });
                }
                _ => {}
            }
        }
        None
    }

    /// Checks that snapshots at the same index have the same contents.
    fn check_snapshot(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let looked = &mut self.last_checked_snapshot[look.id.slot()];
        if look.now.base == *looked {
            return None;
        }
        *looked = look.now.base;

        let (snapshot, id, event) = (look.node.snapshot()?, look.id, look.event);
        let mut digest = Digest::default();
        digest.bytes(&snapshot.data);
        let index = snapshot.index;

        let Some(first) = self.snapshots.find(index, |held| held.index) else {
            self.snapshots.insert(SnapshotFingerprint { index, digest, by: id, event }, |held| held.index);
            return None;
        };

        let SnapshotFingerprint { by, digest: known, event, .. } = *first;
        (known != digest).then(|| {
            let sentence = say!("property-snapshots-differ", first = by, second = id, index, same = by == id);
            let finding = ViolationDraft::new([by, id], sentence).at(index).caused_by([event]);
            let label = |server| say!("property-fact-fingerprint", server);
            finding.value(label(by), known.to_string()).value(label(id), digest.to_string())
        })
    }
}

impl FirstAppliedEntry {
    #[cold]
    fn mismatch_finding(&self, index: Index, entry: &Entry, id: ServerId) -> ViolationDraft {
        let FirstAppliedEntry { entry: first, by, event } = self;
        let (one, other) = (first.term, entry.term);
        let finding = |sentence| ViolationDraft::new([*by, id], sentence).at(index).caused_by([*event]);

        if one == UNKNOWN_TERM {
            return finding(say!(
                "property-applied-other-command",
                index,
                first = *by,
                second = id,
                same = *by == id
            ));
        }

        let sentence = say!(
            "property-applied-other",
            index,
            first = *by,
            one,
            second = id,
            other,
            same = *by == id,
            equal = one == other
        );
        let label = |server| say!("property-fact-applied", server);
        finding(sentence)
            .value(label(*by), violation::describe_entry(first))
            .value(label(id), violation::describe_entry(entry))
    }
}
