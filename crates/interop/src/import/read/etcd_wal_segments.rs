//! Joins the segment files of an etcd write-ahead log, and turns their records into facts. A record's meaning
//! depends on the earlier segments.

use super::etcd_membership_changes::{EtcdMemberChange, EtcdMembership};
use crate::import::cluster_log::{
    FileDamage, ImportedEntryKind, IndexAndTerm, LogFactKind, ServerIndex, missing_segment,
};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use wavetank_base::collections;
use wavetank_base::i18n::say;

/// One file of a write-ahead log.
#[derive(Debug, Default)]
pub(in crate::import) struct WalSegment {
    /// The IDs of the member and of its cluster.
    pub(super) member: Option<[u64; 2]>,
    /// A segment begins with the checksum that the one before it ended with, and the first with 0.
    pub(super) first_crc: u32,
    pub(super) last_crc: u32,
    /// The records, each with its byte offset.
    pub(super) records: Vec<(u64, WalRecord)>,
}

#[derive(Debug)]
pub(super) enum WalRecord {
    Entry {
        last: IndexAndTerm,
        kind: ImportedEntryKind,
        content: u64,
        changes: Box<[EtcdMemberChange]>,
    },
    State(WalHardState),
    /// The snapshot's last entry, and the voters at that point.
    Snapshot(IndexAndTerm, Option<Box<[u64]>>),
    /// A damaged record.
    Skipped,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct WalHardState {
    pub(super) term: u64,
    pub(super) vote: u64,
    pub(super) commit: u64,
}

impl WalSegment {
    /// Returns a key that sorts segments in log order. Every segment but the first begins with the current
    /// hard state.
    fn sort_key(&self) -> Option<(u64, u64, Option<u64>)> {
        let records = || self.records.iter().map(|(_, record)| record);
        let state = records()
            .find_map(|record| if let WalRecord::State(state) = record { Some(*state) } else { None });
        let index = records().find_map(|record| {
            if let WalRecord::Entry { last, .. } = record { Some(last.index) } else { None }
        });
        // A segment without a state was cut off at its beginning, and so is the last.
        let WalHardState { term, commit, .. } =
            state.unwrap_or(WalHardState { term: u64::MAX, vote: 0, commit: 0 });
        (self.first_crc != 0).then_some((term, commit, index.or(Some(u64::MAX))))
    }
}

/// Adds the facts of each write-ahead log segment to its file. Returns a map from each duplicate file to the
/// longer original.
pub(in crate::import) fn join_segments(
    mut files: Vec<(Option<WalSegment>, &mut ImportedFileFacts)>,
) -> BTreeMap<usize, usize> {
    let mut logs: BTreeMap<[u64; 2], Vec<(usize, WalSegment)>> = BTreeMap::new();
    let mut originals = BTreeMap::new();
    for (file, (segment, _)) in files.iter_mut().enumerate() {
        if let Some(segment @ WalSegment { member: Some(member), .. }) = segment.take() {
            logs.entry(member).or_default().push((file, segment));
        }
    }

    for ([id, cluster], mut segments) in logs {
        collections::sort_by_key(&mut segments, |(_, segment)| Reverse(segment.records.len()));
        let mut longest: BTreeMap<u32, usize> = BTreeMap::new();
        segments.retain(|(file, segment)| {
            let original = *longest.entry(segment.first_crc).or_insert(*file);
            if original != *file {
                originals.insert(*file, original);
            }
            original == *file
        });

        collections::sort_by_key(&mut segments, |(_, segment)| segment.sort_key());
        let mut log = WalReplayState::new(id, &segments);
        for (number, (file, segment)) in segments.iter().enumerate() {
            let draft = &mut *files[*file].1;
            let own = server(id, draft);
            let strand = draft.add_sequence(Some(format!("{cluster:x}")), Some(own), number as i64);
            log.read(segment, &mut WalSegmentFactSink { file_facts: draft, sequence: strand, own });
        }
    }
    originals
}

fn server(id: u64, draft: &mut ImportedFileFacts) -> ServerIndex {
    draft.get_or_add_server(&format!("{id:x}"))
}

/// Receives the facts of one segment.
struct WalSegmentFactSink<'a> {
    file_facts: &'a mut ImportedFileFacts,
    sequence: FactSequenceId,
    own: ServerIndex,
}

impl WalSegmentFactSink<'_> {
    fn add_fact(&mut self, at: u64, what: LogFactKind) {
        self.file_facts.add_fact(self.sequence, self.own, at, None, what);
    }
}

/// A server's state while its write-ahead log is read.
#[derive(Default)]
struct WalReplayState<'a> {
    id: u64,
    /// The checksum at the end of the last segment.
    crc: Option<u32>,
    state: WalHardState,
    /// The index of the last entry; unknown after a gap.
    last: Option<u64>,
    /// Entries that wait for the next hard state record, with their offsets.
    waiting: Vec<&'a (u64, WalRecord)>,
    members: EtcdMembership,
    /// The changes since the voters were last taken from a snapshot, by index, and how many of them are applied.
    changes: Vec<(u64, &'a EtcdMemberChange)>,
    applied: usize,
    /// The index from which on no entry is missing.
    complete_from: Option<u64>,
    /// The voters in all snapshots, and all changes, by index. They show what later became of a change.
    snapshots: BTreeMap<u64, &'a [u64]>,
    all_changes: BTreeMap<u64, &'a [EtcdMemberChange]>,
}

impl<'a> WalReplayState<'a> {
    fn new(id: u64, segments: &'a [(usize, WalSegment)]) -> WalReplayState<'a> {
        let mut log = WalReplayState { id, ..WalReplayState::default() };
        for (_, record) in segments.iter().flat_map(|(_, segment)| &segment.records) {
            match record {
                WalRecord::Snapshot(last, Some(voters)) => drop(log.snapshots.insert(last.index, voters)),
                WalRecord::Entry { last, changes, .. } if !changes.is_empty() => {
                    log.all_changes.insert(last.index, changes);
                }
                _ => {}
            }
        }
        log
    }

    fn read(&mut self, segment: &'a WalSegment, out: &mut WalSegmentFactSink) {
        match self.crc.replace(segment.last_crc) {
            None if segment.first_crc == 0 => {
                (self.members, self.last, self.complete_from) = (EtcdMembership::empty(), Some(0), Some(1))
            }
            Some(crc) if crc != segment.first_crc => {
                out.file_facts.damage.insert(0, FileDamage { at: 0, what: missing_segment(), usual: true });
                (self.members, self.last, self.complete_from) = (EtcdMembership::default(), None, None);
                (self.changes, self.applied) = (Vec::new(), 0);
            }
            _ => {}
        }

        for placed @ (at, record) in &segment.records {
            match record {
                WalRecord::Entry { .. } | WalRecord::Skipped => self.waiting.push(placed),
                WalRecord::State(state) => self.flush(*at, *state, out),
                WalRecord::Snapshot(last, voters) => {
                    self.flush(*at, self.state, out);
                    self.snapshot(*at, *last, voters.as_deref(), out);
                }
            }
        }
        self.flush(segment.records.last().map_or(0, |(at, _)| *at), self.state, out);
    }

    /// Emits the waiting entries, and the hard state that followed them.
    ///
    /// etcd's `WAL.Save` writes new entries *before* the hard state. Read in that order, a former leader
    /// would seem to overwrite entries in its own term, so the new term is emitted first in such cases.
    fn flush(&mut self, at: u64, state: WalHardState, out: &mut WalSegmentFactSink) {
        let old = std::mem::replace(&mut self.state, state);
        let term = state.term;
        let mut entered = term == old.term;
        for (place, record) in std::mem::take(&mut self.waiting) {
            let WalRecord::Entry { last, kind, content, changes } = record else {
                // The damage is already reported, so don't also report the entry as missing.
                self.last = None;
                continue;
            };
            if !entered && (self.last.is_some_and(|own| last.index <= own) || last.term > old.term) {
                entered = true;
                out.add_fact(at, LogFactKind::Term { term });
            }
            self.entry(*place, last.index, changes, out);
            out.add_fact(*place, LogFactKind::Entry { last: *last, kind: *kind, content: *content });
        }

        if !entered {
            out.add_fact(at, LogFactKind::Term { term });
        }
        if state.vote != 0 && (term, state.vote) != (old.term, old.vote) {
            let candidate = server(state.vote, out.file_facts);
            out.add_fact(at, LogFactKind::Vote { term, candidate, logs: None });
        }
        // After a gap, a commitIndex refers to entries that no file has.
        if state.commit != old.commit && self.last.is_some() {
            out.add_fact(at, LogFactKind::Commit { index: state.commit });
            self.apply_committed_changes(at, state.commit, out);
        }
    }

    fn entry(&mut self, at: u64, index: u64, changes: &'a [EtcdMemberChange], out: &mut WalSegmentFactSink) {
        if let Some(from) =
            self.last.map(|last| last.saturating_add(1)).filter(|next| *next < index && *next > 1)
        {
            out.file_facts.report_damage(
                at,
                say!("foreign-missing-entries", count = index - from, from, to = index - 1),
            );
        }

        self.last = Some(index);
        self.complete_from.get_or_insert(index);
        self.changes.truncate(self.changes.partition_point(|(other, _)| *other < index).max(self.applied));
        self.changes.extend(changes.iter().map(|change| (index, change)));
    }

    fn snapshot(
        &mut self,
        at: u64,
        last: IndexAndTerm,
        voters: Option<&[u64]>,
        out: &mut WalSegmentFactSink,
    ) {
        if last.index == 0 {
            return;
        }
        out.add_fact(at, LogFactKind::Snapshot { last });

        // A snapshot beyond the log's end was received from the leader.
        let is_received = self.last.is_some_and(|own| own < last.index);
        if is_received {
            (self.members, self.last) = (EtcdMembership::default(), Some(last.index));
            self.complete_from = Some(last.index.saturating_add(1));
            (self.changes, self.applied) = (Vec::new(), 0);
        }

        let has_the_rest = self.complete_from.is_some_and(|first| first <= last.index.saturating_add(1));
        let is_news = self.members.voters.is_none() && has_the_rest;
        if is_news && let Some(voters) = voters {
            self.changes.retain(|(index, _)| *index > last.index);
            (self.members, self.applied) = (EtcdMembership::default(), 0);
            self.members.voters = Some(voters.iter().copied().collect());
            self.apply_committed_changes(at, self.state.commit, out);
            self.emit_voters(at, out);
        }
    }

    /// Applies the changes that are committed.
    fn apply_committed_changes(&mut self, at: u64, commit: u64, out: &mut WalSegmentFactSink) {
        let votes =
            |log: &WalReplayState| log.members.voters.as_ref().is_some_and(|voters| voters.contains(&log.id));
        let voted = votes(self);
        let before = self.applied;
        while let Some((index, change)) = self.changes.get(self.applied).filter(|(index, _)| *index <= commit)
        {
            if !self.was_refused(*index, change) {
                self.members.apply(change);
            }
            self.applied += 1;
        }

        if self.applied > before {
            self.emit_voters(at, out);
        }
        // etcd never demotes a voter: it removes it.
        if voted && !votes(self) {
            out.add_fact(at, LogFactKind::Left);
        }
    }

    /// Whether the next snapshot lacks a voter that this change adds, although nothing has removed it.
    fn was_refused(&self, index: u64, change: &EtcdMemberChange) -> bool {
        let (Some(id), Some((upto, voters))) = (change.added_voter(), self.snapshots.range(index..).next())
        else {
            return false;
        };
        let mut since = self.all_changes.range(index..=*upto).flat_map(|(_, changes)| *changes);
        !voters.contains(&id) && !since.any(|change| change.removes(id))
    }

    fn emit_voters(&self, at: u64, out: &mut WalSegmentFactSink) {
        if let Some(voters) = &self.members.voters {
            let voters = voters.iter().map(|id| server(*id, out.file_facts)).collect();
            out.file_facts.set_voters(out.sequence, at, None, voters);
        }
    }
}
