//! etcd's write-ahead log: `member/wal/*.wal`.
//!
//! Frames of a length and a protobuf record with a running CRC: `server/storage/wal/encoder.go`, `walpb/record.proto` and
//! `wal.go` in etcd-io/etcd. The file is 64 MB from the start and ends at a length of zero. Seen with 3.4.23 and 3.5.1.

use super::Reader;
use crate::i18n::say;
use crate::import::account::{Kind, Last, Server, What};
use crate::import::checksums::{CASTAGNOLI, content};
use crate::import::draft::{Draft, Left, StrandId};
use crate::import::proto::{fields, numbers};
use serde_json::Value;

/// The longest record, in bytes: etcd refuses requests above 1.5 MB unless told otherwise.
const RECORD_MAX: u64 = 256 << 20;

/// The kinds of records.
const METADATA: u64 = 1;
const ENTRY: u64 = 2;
const STATE: u64 = 3;
const CRC: u64 = 4;
const SNAPSHOT: u64 = 5;

/// Whether a file begins as a write-ahead log does: with a record of the check that the file before it ended with.
pub(super) fn begins_so(head: &[u8]) -> bool {
    let Some((length, _)) = head.first_chunk().and_then(|frame| frame_of(*frame)) else { return false };
    let record = head.get(8..).and_then(|rest| rest.get(..length)).and_then(fields);
    length < 32
        && record
            .is_some_and(|record| record.first().is_some_and(|(key, kind)| (*key, kind.number()) == (1, CRC)))
}

/// The lengths of a record and of what fills its frame up to 8 bytes; nothing where no record can be so long.
fn frame_of(frame: [u8; 8]) -> Option<(usize, usize)> {
    let frame = u64::from_le_bytes(frame);
    let length = frame & ((1 << 56) - 1);
    let padding = if frame >> 63 == 1 { frame >> 56 & 7 } else { 0 };
    (1..=RECORD_MAX).contains(&length).then_some((length as usize, padding as usize))
}

/// The most entries that wait for the state that follows them.
const WAITING_MAX: usize = 1 << 20;

#[derive(Default)]
pub(super) struct EtcdWal {
    /// Bytes so far.
    at: u64,
    ended: bool,
    /// A damaged record was skipped: that an entry is missing after it is no news.
    skipped: bool,
    crc: u32,
    /// Whether the file is the first one of this log.
    first: bool,
    own: Option<(StrandId, Server)>,
    state: [u64; 3],
    last: u64,
    /// Entries whose state has not come yet.
    waiting: Vec<Entry>,
    voters: Vec<Server>,
    /// Changes of the configuration by the index of their entry: etcd goes by them when they are committed.
    changes: Vec<(u64, Change)>,
}

struct Entry {
    at: u64,
    last: Last,
    kind: Kind,
    content: u64,
}

#[derive(Clone, Copy)]
enum Change {
    /// The server votes from then on.
    Adds(Server),
    /// It is no member any more, or one without a vote.
    Removes(Server),
}

impl Reader for EtcdWal {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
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
                draft.damaged(self.at, say!("foreign-no-more-records"));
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
        if last {
            self.flush(None, draft);
        }
        // What follows the end is nothing but zeros.
        if self.ended { bytes.len() } else { done }
    }
}

impl EtcdWal {
    fn cut_off(&mut self, cut: bool, draft: &mut Draft) {
        if cut {
            draft.cut_off(self.at);
            self.ended = true;
        }
    }

    fn record(&mut self, bytes: &[u8], draft: &mut Draft) {
        let Some(record) = fields(bytes) else {
            draft.damaged(self.at, say!("foreign-no-record"));
            return;
        };
        let field = |number| record.iter().find(|(key, _)| *key == number).map(|(_, field)| *field);
        let (kind, crc) =
            (field(1).map_or(0, |kind| kind.number()), field(2).map_or(0, |crc| crc.number() as u32));
        let data = field(3).map_or(&[][..], |data| data.bytes());
        if kind == CRC {
            (self.first, self.crc) = (crc == 0, crc);
            return;
        }
        self.crc = CASTAGNOLI.of(self.crc, data);
        if self.crc != crc {
            // The next records are checked from what this one claims, so that one damage is told once.
            (self.crc, self.skipped) = (crc, true);
            draft.damaged(self.at, say!("foreign-hash"));
            return;
        }
        if self.tell(kind, data, draft).is_none() {
            draft.damaged(self.at, say!("foreign-no-record"));
        }
    }

    /// Tells a record of that kind; nothing if it can't be read.
    fn tell(&mut self, kind: u64, data: &[u8], draft: &mut Draft) -> Option<()> {
        if kind == METADATA {
            let [node, cluster] = numbers(data)?;
            if self.own.is_none() {
                let own = draft.server(&format!("{node:x}"));
                let begins = if self.first { 0 } else { i64::MAX };
                self.own = Some((draft.strand(Some(format!("{cluster:x}")), Some(own), begins), own));
            }
            return Some(());
        }
        let (strand, own) = self.own?;
        match kind {
            ENTRY => self.entry(data, draft)?,
            STATE => self.flush(Some(numbers(data)?), draft),
            SNAPSHOT => {
                self.flush(None, draft);
                let [index, term] = numbers(data)?;
                self.begins_at(index, draft);
                if index > 0 {
                    draft.tell(strand, own, self.at, None, What::Snapshot { last: Last { index, term } });
                    self.last = self.last.max(index);
                }
            }
            _ => draft.left_out(Left::Details),
        }
        Some(())
    }

    /// A file that is not the first one has its place by the first index in it.
    fn begins_at(&self, index: u64, draft: &mut Draft) {
        if let Some((strand, _)) = self.own
            && draft.strands[strand].begins == i64::MAX
        {
            draft.strands[strand].begins = index.max(1).try_into().unwrap_or(i64::MAX - 1);
        }
    }

    fn entry(&mut self, data: &[u8], draft: &mut Draft) -> Option<()> {
        let (mut numbers, mut body) = ([0; 3], &[][..]);
        for (key, field) in fields(data)? {
            match key {
                1..=3 => numbers[key as usize - 1] = field.number(),
                4 => body = field.bytes(),
                _ => {}
            }
        }
        let [kind, term, index] = numbers;
        self.begins_at(index, draft);
        let content = content(body) ^ kind;
        self.changes.retain(|(other, _)| *other < index);
        let changes = changes(kind, body, draft);
        self.changes.extend(changes.into_iter().map(|change| (index, change)));
        let kind = match (kind, body.is_empty()) {
            (0, true) => Kind::Noop,
            (0, false) => Kind::Data,
            _ => Kind::Configuration,
        };
        self.waiting.push(Entry { at: self.at, last: Last { index, term }, kind, content });
        if self.waiting.len() >= WAITING_MAX {
            self.flush(None, draft);
        }
        Some(())
    }

    /// Tells the entries that wait, and the state that came after them.
    ///
    /// etcd writes new entries *before* the state in which it took them: `WAL.Save`. So a follower that replaces entries for a new
    /// leader seems to do it in the old term, in which it may have led itself.
    fn flush(&mut self, state: Option<[u64; 3]>, draft: &mut Draft) {
        let Some((strand, own)) = self.own else { return };
        let [term, vote, commit] = state.unwrap_or(self.state);
        let [old_term, old_vote, old_commit] = std::mem::replace(&mut self.state, [term, vote, commit]);
        let waiting = std::mem::take(&mut self.waiting);
        let mut entered = term == old_term;
        for Entry { at, last, kind, content } in waiting {
            if !entered && (last.index <= self.last || last.term > old_term) {
                entered = true;
                draft.tell(strand, own, self.at, None, What::Term { term });
            }
            let skipped = std::mem::take(&mut self.skipped);
            if last.index > self.last.saturating_add(1) && self.last > 0 && !skipped {
                let (from, to) = (self.last + 1, last.index - 1);
                draft.damaged(at, say!("foreign-missing-entries", count = to - from + 1, from, to));
            }
            self.last = last.index;
            draft.tell(strand, own, at, None, What::Entry { last, kind, content });
        }
        self.begins_at(commit, draft);
        if !entered {
            draft.tell(strand, own, self.at, None, What::Term { term });
        }
        if vote != 0 && (term, vote) != (old_term, old_vote) {
            let candidate = draft.server(&format!("{vote:x}"));
            draft.tell(strand, own, self.at, None, What::Vote { term, candidate, logs: None });
        }
        if commit != old_commit {
            draft.tell(strand, own, self.at, None, What::Commit { index: commit });
            self.configure(commit, draft);
        }
    }

    /// Goes by the changes that are committed.
    fn configure(&mut self, commit: u64, draft: &mut Draft) {
        let Some((strand, own)) = self.own else { return };
        let voted = self.voters.contains(&own);
        let committed = self.changes.partition_point(|(index, _)| *index <= commit);
        for (_, change) in self.changes.drain(..committed) {
            let (Change::Adds(server) | Change::Removes(server)) = change;
            self.voters.retain(|voter| *voter != server);
            if let Change::Adds(server) = change {
                self.voters.push(server);
            }
        }
        if committed > 0 {
            draft.voters(strand, self.at, None, self.voters.clone());
        }
        // etcd never demotes a voter: it removes it.
        if voted && !self.voters.contains(&own) {
            draft.tell(strand, own, self.at, None, What::Left);
        }
    }
}

/// The changes in an entry: `ConfChange` and `ConfChangeV2` in `raftpb/raft.proto`. The first kind also has the member's name.
fn changes(kind: u64, body: &[u8], draft: &mut Draft) -> Vec<Change> {
    let mut changes = Vec::new();
    if kind == 1 {
        changes.extend(numbers(body).map(|[_, kind, node]| [kind, node]));
        let context = fields(body).and_then(|all| all.into_iter().find(|(key, _)| *key == 4));
        let member: Option<Value> =
            context.and_then(|(_, member)| serde_json::from_slice(member.bytes()).ok());
        let name = member.as_ref().and_then(|member| member.get("name")?.as_str());
        if let (Some([_, node]), Some(name)) = (changes.first(), name) {
            let server = draft.server(&format!("{node:x}"));
            draft.label(server, name);
        }
    } else if kind == 2 {
        let all = fields(body).unwrap_or_default().into_iter().filter(|(key, _)| *key == 2);
        changes.extend(all.filter_map(|(_, change)| numbers(change.bytes())));
    }
    let change = |[kind, node]: [u64; 2]| {
        let server = draft.server(&format!("{node:x}"));
        // 0 adds a voter, 1 removes a member, 2 changes its address, 3 adds a learner.
        match kind {
            0 => Some(Change::Adds(server)),
            1 | 3 => Some(Change::Removes(server)),
            _ => None,
        }
    };
    changes.into_iter().filter_map(change).collect()
}
