//! Reads one segment of etcd's write-ahead log, `member/wal/*.wal`.
//!
//! Each frame is a length and a protobuf record with a running CRC: see `server/storage/wal/encoder.go`,
//! `walpb/record.proto` and `wal.go` in etcd-io/etcd. A segment is preallocated to 64 MB, and a length of
//! zero marks its end.

use super::FormatReader;
use super::etcd_membership_changes::{decode_member_changes, voters_of};
use super::etcd_protobuf::{Entry, HardState, Metadata, Record, Snapshot};
use super::etcd_wal_segments::{WalHardState, WalRecord, WalSegment};
use crate::import::cluster_log::{FileDamage, ImportedEntryKind, IndexAndTerm};
use crate::import::hash_functions::{CASTAGNOLI, hash_bytes};
use crate::import::parsed_file_contents::{ImportLimit, ImportedFileFacts, SkipReason};
use prost::Message;
use wavetank_base::i18n::say;

/// The most records that are kept of one file.
const RECORDS_MAX: usize = 2_000_000;
/// The size of a sector, in bytes. A disk writes each whole or not at all.
const SECTOR: u64 = 512;
/// The longest record, in bytes: etcd refuses requests above 1.5 MB unless told otherwise.
const RECORD_MAX: u64 = 256 << 20;

/// The kinds of records.
const METADATA: u64 = 1;
const ENTRY: u64 = 2;
const STATE: u64 = 3;
const CRC: u64 = 4;
const SNAPSHOT: u64 = 5;

/// Whether `head` begins like a segment: with a record that holds the previous segment's CRC.
pub(super) fn has_signature(head: &[u8]) -> bool {
    let Some((length, _)) = head.first_chunk().and_then(|frame| frame_of(*frame)) else { return false };
    let record = head.get(8..).and_then(|rest| rest.get(..length));
    length < 32 && record.is_some_and(|record| Record::decode(record).is_ok_and(|record| record.kind == CRC))
}

/// Decodes a frame header into the lengths of the record and of its padding. Returns `None` if the length is
/// implausible.
fn frame_of(frame: [u8; 8]) -> Option<(usize, usize)> {
    let frame = u64::from_le_bytes(frame);
    let length = frame & ((1 << 56) - 1);
    let padding = if frame >> 63 == 1 { frame >> 56 & 7 } else { 0 };
    (1..=RECORD_MAX).contains(&length).then_some((length as usize, padding as usize))
}

#[derive(Default)]
pub(super) struct EtcdWalReader {
    /// The current byte offset in the file.
    at: u64,
    ended: bool,
    segment: WalSegment,
}

impl FormatReader for EtcdWalReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let mut done = 0;
        while !self.ended {
            let rest = &bytes[done..];
            let Some(frame) = rest.first_chunk::<8>() else {
                self.cut_off(last && !rest.is_empty(), draft);
                break;
            };
            if *frame == [0; 8] {
                self.ended = true;
                break;
            }
            let Some((length, padding)) = frame_of(*frame) else {
                draft.report_damage(self.at, say!("foreign-no-more-records"));
                self.ended = true;
                break;
            };
            let Some(record) = rest.get(8..8 + length + padding) else {
                self.cut_off(last, draft);
                break;
            };

            self.record(&record[..length], draft);
            let used = 8 + length + padding;
            self.at += used as u64;
            done += used;
        }
        // After the end marker there are only preallocated zeros.
        if self.ended { bytes.len() } else { done }
    }

    fn into_segment(self: Box<Self>) -> Option<WalSegment> {
        Some(self.segment)
    }
}

impl EtcdWalReader {
    fn cut_off(&mut self, cut: bool, draft: &mut ImportedFileFacts) {
        if cut {
            draft.report_truncation(self.at);
            self.ended = true;
        }
    }

    fn record(&mut self, bytes: &[u8], draft: &mut ImportedFileFacts) {
        // A damaged record keeps the fields before the damage, since its CRC is needed to check the next one.
        let mut record = Record::default();
        let is_decoded = record.merge(bytes).is_ok();
        let (kind, crc, data) = (record.kind, record.crc, &record.data[..]);

        if kind == CRC && self.at == 0 {
            (self.segment.first_crc, self.segment.last_crc) = (crc, crc);
            return;
        }

        let is_whole = is_decoded && CASTAGNOLI.extend(self.segment.last_crc, data) == crc;
        if !is_whole && self.is_torn(bytes) {
            draft.damage.push(FileDamage { at: self.at, what: say!("foreign-torn"), usual: true });
            self.ended = true;
            return;
        }

        // Continue from the stored CRC, so that one damaged record does not invalidate all later ones.
        self.segment.last_crc = crc;
        if !is_whole || self.store_record(kind, data, draft).is_none() {
            let is_changed = is_decoded && !is_whole;
            draft.report_damage(
                self.at,
                if is_changed { say!("foreign-hash") } else { say!("foreign-no-record") },
            );
            self.push(WalRecord::Skipped, draft);
        }
    }

    /// Whether a sector of the record was never written, as etcd decides it: `isTornEntry` in `decoder.go`.
    fn is_torn(&self, record: &[u8]) -> bool {
        let in_first_sector = (SECTOR - (self.at + 8) % SECTOR) as usize;
        let (first, rest) = record.split_at(in_first_sector.min(record.len()));
        // Ignore parts of a single byte, since many intact records end with a zero.
        rest.chunks(SECTOR as usize)
            .chain([first])
            .any(|part| part.len() > 1 && part.iter().all(|byte| *byte == 0))
    }

    fn push(&mut self, record: WalRecord, draft: &mut ImportedFileFacts) {
        match self.segment.records.len() < RECORDS_MAX {
            true => self.segment.records.push((self.at, record)),
            false => draft.count_skipped(SkipReason::Beyond(ImportLimit::Records)),
        }
    }

    /// Decodes and stores a record. Returns `None` if it is malformed.
    fn store_record(&mut self, kind: u64, data: &[u8], draft: &mut ImportedFileFacts) -> Option<()> {
        match kind {
            METADATA => {
                let Metadata { node_id, cluster_id } = Metadata::decode(data).ok()?;
                self.segment.member.get_or_insert([node_id, cluster_id]);
            }
            ENTRY => self.entry(data, draft)?,
            STATE => {
                let HardState { term, vote, commit } = HardState::decode(data).ok()?;
                self.push(WalRecord::State(WalHardState { term, vote, commit }), draft);
            }
            SNAPSHOT => {
                let Snapshot { index, term, conf_state } = Snapshot::decode(data).ok()?;
                self.push(
                    WalRecord::Snapshot(IndexAndTerm { index, term }, conf_state.and_then(voters_of)),
                    draft,
                );
            }
            _ => draft.count_skipped(SkipReason::Details),
        }
        Some(())
    }

    fn entry(&mut self, data: &[u8], draft: &mut ImportedFileFacts) -> Option<()> {
        let Entry { kind, term, index, data: body } = Entry::decode(data).ok()?;
        let content = hash_bytes(&body) ^ kind;
        let changes = decode_member_changes(kind, &body, draft);
        let kind = match (kind, body.is_empty()) {
            (0, true) => ImportedEntryKind::Noop,
            (0, false) => ImportedEntryKind::Data,
            _ => ImportedEntryKind::Configuration,
        };
        self.push(WalRecord::Entry { last: IndexAndTerm { index, term }, kind, content, changes }, draft);
        Some(())
    }
}
