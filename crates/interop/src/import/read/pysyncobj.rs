//! Reads the journal of PySyncObj, and its metadata file with the term and commitIndex. See
//! `pysyncobj/journal.py` in bakwc/PySyncObj. Tested with 0.3.17.
//!
//! A journal has the entries of the log as it is now; replaced ones are overwritten. Neither file names its server. The vote is left
//! out, because it goes to an address, and no file says whose that is.

use super::FormatReader;
use crate::import::cluster_log::{ImportedEntryKind, IndexAndTerm, LogFactKind};
use crate::import::hash_functions::hash_bytes;
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use wavetank_base::i18n::say;

const MAGIC: &[u8] = b"PYSYNCOBJ\0";
/// The size of the journal's header: name, versions, and the offset after the last entry.
const HEADER: usize = 40;
/// The size of the index and term before an entry's payload.
const ENTRY: usize = 16;

/// Whether `head` is the start of a journal or of its metadata file.
pub(super) fn has_signature(head: &[u8]) -> bool {
    head.starts_with(MAGIC)
        || (head.starts_with(b"\x80\x02}") && pickled_integer(head, "currentTerm").is_some())
}

#[derive(Default)]
pub(super) struct PySyncObjReader {
    sequence: Option<FactSequenceId>,
    /// The current byte offset in the file.
    at: usize,
    /// The offset after the last entry. Later bytes belong to deleted entries.
    end: usize,
}

impl FormatReader for PySyncObjReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let mut rest = bytes;
        if self.sequence.is_none() {
            if !bytes.starts_with(MAGIC) {
                read_metadata(bytes, draft);
                return bytes.len();
            }
            let own = draft.file_owner();
            self.sequence = Some(draft.add_sequence(None, Some(own), 0));
            let Some((header, after)) = bytes.split_first_chunk::<HEADER>() else {
                draft.report_truncation(0);
                return bytes.len();
            };
            (self.at, self.end, rest) = (HEADER, number_at(header, HEADER - 4), after);
        }

        while self.at < self.end {
            // An entry's length is stored both before and after it.
            let length = rest.first_chunk::<4>().map(|length| number_at(length, 0));
            let Some((length, record)) =
                length.and_then(|length| Some((length, rest.get(4..length.checked_add(8)?)?)))
            else {
                if last {
                    draft.report_truncation(self.at as u64);
                }
                return bytes.len() - rest.len();
            };
            if length <= ENTRY || number_at(record, length) != length {
                draft.report_damage(self.at as u64, say!("foreign-no-more-records"));
                self.end = 0;
                break;
            }

            self.entry(&record[..length], draft);
            self.at += length + 8;
            rest = &rest[length + 8..];
        }
        bytes.len()
    }
}

impl PySyncObjReader {
    fn entry(&self, record: &[u8], draft: &mut ImportedFileFacts) {
        let (Some((index, rest)), Some(strand)) = (record.split_first_chunk::<8>(), self.sequence) else {
            return;
        };
        let Some((term, command)) = rest.split_first_chunk::<8>() else { return };
        let last = IndexAndTerm { index: u64::from_le_bytes(*index), term: u64::from_le_bytes(*term) };
        let kind = match command.first() {
            Some(1) => ImportedEntryKind::Noop,
            Some(2) => ImportedEntryKind::Configuration,
            _ => ImportedEntryKind::Data,
        };

        let own = draft.file_owner();
        let what = LogFactKind::Entry { last, kind, content: hash_bytes(command) };
        draft.add_fact(strand, own, self.at as u64, None, what);
    }
}

/// Reads the term and commitIndex from the metadata file. They are ordered after all entries of the journal.
fn read_metadata(bytes: &[u8], draft: &mut ImportedFileFacts) {
    let own = draft.file_owner();
    let strand = draft.add_sequence(None, Some(own), i64::MAX);
    if let Some(term) = pickled_integer(bytes, "currentTerm") {
        draft.add_fact(strand, own, 0, None, LogFactKind::Term { term });
    }
    if let Some(index) = pickled_integer(bytes, "raftCommitIndex") {
        draft.add_fact(strand, own, 0, None, LogFactKind::Commit { index });
    }
    draft.count_skipped(SkipReason::Details);
}

/// Looks up an integer by its key in a dictionary that Python's `pickle` wrote with protocol 2.
fn pickled_integer(pickle: &[u8], name: &str) -> Option<u64> {
    let found = pickle.windows(name.len()).position(|word| word == name.as_bytes())?;
    // Skip pickle's memo opcode `q` and its one-byte argument.
    let [b'q', _, kind, value @ ..] = &pickle[found + name.len()..] else { return None };
    let (value, length) = match kind {
        b'K' => (value, 1),
        b'M' => (value, 2),
        b'J' => (value, 4),
        b'\x8a' => value.split_first().map(|(length, value)| (value, usize::from(*length)))?,
        _ => return None,
    };
    let digits = value.get(..length).filter(|digits| digits.len() <= 8)?;
    Some(digits.iter().rev().fold(0, |number, digit| number << 8 | u64::from(*digit)))
}

/// Reads a little-endian `u32` at offset `at`; 0 if that is out of bounds.
fn number_at(bytes: &[u8], at: usize) -> usize {
    let number = bytes.get(at..).and_then(|rest| rest.first_chunk());
    number.map_or(0, |number| u32::from_le_bytes(*number) as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_pickle_writes_them() {
        // From `pickle.dumps({"a": n}, protocol=2)`.
        let table: [(&[u8], Option<u64>); 6] = [
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01K\x07s.", Some(7)),
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01M,\x01s.", Some(300)),
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01Jp\x11\x01\x00s.", Some(70_000)),
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01\x8a\x05\x00\xf2\x05*\x01s.", Some(5_000_000_000)),
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01Ns.", None),
            (b"\x80\x02}q\x00X\x01\x00\x00\x00aq\x01\x8a\xff", None),
        ];
        for (pickle, value) in table {
            assert_eq!(pickled_integer(pickle, "a"), value);
        }
    }
}
