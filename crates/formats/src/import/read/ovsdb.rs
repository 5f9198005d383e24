//! Reads a server's file of a clustered OVSDB (Open vSwitch) database, which is a Raft log in text.
//!
//! Each record is a line `OVSDB CLUSTER length sha1` followed by JSON of that length: the file format of ovsdb(5), and
//! `raft_header_from_json` and `raft_record_from_json` in openvswitch/ovs, `ovsdb/raft-private.c`. Seen with 3.1.0.

use super::Reader;
use crate::i18n::say;
use crate::import::account::{Kind, Last, Role, Server, What};
use crate::import::checksums::{self, sha1};
use crate::import::draft::{Draft, Left, StrandId};
use serde_json::Value;

/// The first bytes of each record.
const MAGIC: &[u8] = b"OVSDB CLUSTER ";
/// The longest first line of a record, in bytes.
const HEAD_MAX: usize = 128;
/// The longest record, in bytes: one holds a whole database.
const RECORD_MAX: usize = 256 << 20;

#[derive(Default)]
pub(super) struct Ovsdb {
    /// The number of lines read so far.
    lines: u64,
    /// Whether the reader is skipping garbage, which is reported only once until the next record.
    lost: bool,
    /// Whether a damaged record was skipped. If so, the missing entry is not reported again.
    skipped: bool,
    own: Option<(StrandId, Server)>,
    term: u64,
    /// The leader of `term`, if the file names one.
    leader: Option<Server>,
    last: u64,
}

impl Reader for Ovsdb {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
        let mut done = 0;
        loop {
            let used = self.record(&bytes[done..], last, draft);
            done += used;
            if used == 0 {
                return done;
            }
        }
    }
}

impl Ovsdb {
    /// Reads one record, and returns its length; 0 if it is incomplete.
    fn record(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
        let line = self.lines + 1;
        let Some(end) = bytes.iter().take(HEAD_MAX).position(|byte| *byte == b'\n') else {
            return match bytes.len() {
                0 => 0,
                length if last && length < HEAD_MAX => {
                    draft.cut_off(line);
                    length
                }
                length if length < HEAD_MAX => 0,
                _ => self.pass_over(bytes, last, draft),
            };
        };

        let Some((length, hash)) = head(&bytes[..end]) else { return self.pass_over(bytes, last, draft) };
        let from = end + 1;
        let Some(body) = bytes.get(from..from + length) else {
            if last {
                draft.cut_off(line);
                return bytes.len();
            }
            return 0;
        };

        self.lost = false;
        self.lines += 1 + body.iter().filter(|byte| **byte == b'\n').count() as u64;
        if sha1(body) != hash {
            self.skipped = true;
            draft.damaged(line + 1, say!("foreign-hash"));
        } else if let Ok(Ok(record)) = str::from_utf8(body).map(serde_json::from_str::<Value>) {
            self.tell(&record, line + 1, draft);
        } else {
            self.skipped = true;
            draft.damaged(line + 1, say!("foreign-no-json"));
        }
        from + length
    }

    /// Skips data that is not a record and continues with the next one.
    fn pass_over(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
        if !std::mem::replace(&mut self.lost, true) {
            draft.damaged(self.lines + 1, say!("foreign-no-record"));
        }
        let next =
            bytes.windows(MAGIC.len() + 1).position(|window| window[0] == b'\n' && &window[1..] == MAGIC);
        // The beginning of the next record may be at the end of these bytes.
        let kept = if last { 0 } else { MAGIC.len() };
        let used = next.map_or(bytes.len().saturating_sub(kept).max(1), |at| at + 1);
        self.lines += bytes[..used].iter().filter(|byte| **byte == b'\n').count() as u64;
        used
    }

    fn tell(&mut self, record: &Value, line: u64, draft: &mut Draft) {
        let Some((strand, own)) = self.own else { return self.tell_header(record, line, draft) };
        let number = |name: &str| record.get(name).and_then(Value::as_u64);
        let mut tell = |what| draft.tell(strand, own, line, None, what);
        if let Some(note) = record.get("note") {
            if note == "left" { tell(What::Left) } else { draft.left_out(Left::Details) }
        } else if let Some(index) = number("commit_index") {
            tell(What::Commit { index });
        } else if let Some(term) = number("term") {
            match (number("index"), server(record, "vote", draft), server(record, "leader", draft)) {
                (Some(index), ..) => self.tell_entry(record, Last { index, term }, line, draft),
                (_, Some(candidate), _) => {
                    self.enter(term);
                    if candidate == own {
                        draft.tell(strand, own, line, None, What::Role { role: Role::Candidate, term });
                    }
                    draft.tell(strand, own, line, None, What::Vote { term, candidate, logs: None });
                }
                (.., Some(leader)) => {
                    self.enter(term);
                    self.leader = Some(leader);
                    let leads = What::Role { role: Role::Leader, term };
                    let what = if leader == own { leads } else { What::Follows { term, leader } };
                    draft.tell(strand, own, line, None, what);
                }
                _ => {
                    self.enter(term);
                    draft.tell(strand, own, line, None, What::Term { term });
                }
            }
        } else {
            draft.damaged(line, say!("foreign-unknown-record"));
        }
    }

    fn enter(&mut self, term: u64) {
        if term > self.term {
            (self.term, self.leader) = (term, None);
        }
    }

    /// Reads the first record: the server's identity, and the snapshot that its log begins with.
    fn tell_header(&mut self, record: &Value, line: u64, draft: &mut Draft) {
        let text = |name: &str| record.get(name).and_then(Value::as_str);
        let Some(id) = text("server_id") else { return draft.damaged(line, say!("foreign-no-header")) };
        let own = draft.server(id);
        label(own, id, text("local_address").unwrap_or_default(), draft);
        let strand = draft.strand(text("cluster_id").map(String::from), Some(own), 0);
        self.own = Some((strand, own));

        let number = |name: &str| record.get(name).and_then(Value::as_u64);
        if let (Some(index), Some(term)) = (number("prev_index"), number("prev_term")) {
            self.last = index;
            draft.tell(strand, own, line, None, What::Snapshot { last: Last { index, term } });
        }
        self.tell_voters(record.get("prev_servers"), line, draft);
    }

    fn tell_entry(&mut self, record: &Value, last: Last, line: u64, draft: &mut Draft) {
        let Some((strand, own)) = self.own else { return };
        let skipped = std::mem::take(&mut self.skipped);
        if last.index > self.last.saturating_add(1) && !skipped {
            let from = self.last + 1;
            let to = last.index - 1;
            draft.damaged(line, say!("foreign-missing-entries", count = to - from + 1, from, to));
        }
        self.last = last.index;

        let data = record.get("data");
        let servers = record.get("servers");
        let kind = match (data, servers) {
            (Some(_), _) => Kind::Data,
            (None, Some(_)) => Kind::Configuration,
            (None, None) => Kind::Noop,
        };
        let parts = [data, servers, record.get("eid")].map(|part| part.map_or(0, checksums::value));
        let content = checksums::content(&parts.map(u64::to_le_bytes).concat());

        // Use the entry's date only on the leader, since followers merely copy it.
        let date = || data?.get(1)?.get("_date")?.as_i64()?.checked_mul(1000);
        let at_us = if self.leader == Some(own) && last.term == self.term { date() } else { None };
        draft.tell(strand, own, line, at_us, What::Entry { last, kind, content });
        self.tell_voters(servers, line, draft);
    }

    /// Reads a configuration, which maps server IDs to addresses.
    fn tell_voters(&mut self, servers: Option<&Value>, line: u64, draft: &mut Draft) {
        let (Some((strand, _)), Some(Value::Object(servers))) = (self.own, servers) else { return };
        let mut voters = Vec::new();
        for (id, address) in servers {
            let server = draft.server(id);
            label(server, id, address.as_str().unwrap_or_default(), draft);
            voters.push(server);
        }
        draft.voters(strand, line, None, voters);
    }
}

/// The length and the hash in a record's first line.
fn head(line: &[u8]) -> Option<(usize, [u8; 20])> {
    let text = std::str::from_utf8(line.strip_prefix(MAGIC)?).ok()?;
    let (length, digits) = text.split_once(' ')?;
    let mut hash = [0; 20];
    if digits.len() != 40 || !digits.is_ascii() {
        return None;
    }
    for (place, byte) in hash.iter_mut().enumerate() {
        *byte = u8::from_str_radix(&digits[2 * place..2 * place + 2], 16).ok()?;
    }
    length.parse().ok().filter(|length| (1..=RECORD_MAX).contains(length)).map(|length| (length, hash))
}

fn server(record: &Value, field: &str, draft: &mut Draft) -> Option<Server> {
    record.get(field).and_then(Value::as_str).map(|id| draft.server(id))
}

/// OVSDB's own commands call a server by the name of its Unix socket, else by the first four digits of its ID.
fn label(server: Server, id: &str, address: &str, draft: &mut Draft) {
    let socket = address.strip_prefix("unix:").and_then(|path| path.rsplit('/').next());
    let name = socket.and_then(|file| file.split('.').next()).filter(|name| !name.is_empty());
    draft.label(server, name.unwrap_or(id.get(..4).unwrap_or(id)));
}
