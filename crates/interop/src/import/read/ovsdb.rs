//! Reads a server's file of a clustered OVSDB (Open vSwitch) database, which is a Raft log in text.
//!
//! Each record is a line `OVSDB CLUSTER length sha1` followed by JSON of that length: the file format of ovsdb(5), and
//! `raft_header_from_json` and `raft_record_from_json` in openvswitch/ovs, `ovsdb/raft-private.c`. Seen with 3.1.0.

use super::FormatReader;
use crate::import::cluster_log::{ImportedEntryKind, ImportedRole, IndexAndTerm, LogFactKind, ServerIndex};
use crate::import::hash_functions::{self, sha1};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use serde_json::Value;
use wavetank_base::i18n::say;

/// The first bytes of each record.
const MAGIC: &[u8] = b"OVSDB CLUSTER ";
/// The longest first line of a record, in bytes.
const HEAD_MAX: usize = 128;
/// The longest record, in bytes: one holds a whole database.
const RECORD_MAX: usize = 256 << 20;

#[derive(Default)]
pub(super) struct OvsdbReader {
    /// The number of lines read so far.
    lines: u64,
    /// Whether the reader is skipping garbage, which is reported only once until the next record.
    is_skipping_garbage: bool,
    /// Whether a damaged record was skipped. If so, the missing entry is not reported again.
    skipped: bool,
    own: Option<(FactSequenceId, ServerIndex)>,
    term: u64,
    /// The leader of `term`, if the file names one.
    leader: Option<ServerIndex>,
    last: u64,
}

impl FormatReader for OvsdbReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let mut done = 0;
        loop {
            let used = self.read_record(&bytes[done..], last, draft);
            done += used;
            if used == 0 {
                return done;
            }
        }
    }
}

impl OvsdbReader {
    /// Reads one record, and returns its length; 0 if it is incomplete.
    fn read_record(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let line = self.lines + 1;
        let Some(end) = bytes.iter().take(HEAD_MAX).position(|byte| *byte == b'\n') else {
            return match bytes.len() {
                0 => 0,
                length if last && length < HEAD_MAX => {
                    draft.report_truncation(line);
                    length
                }
                length if length < HEAD_MAX => 0,
                _ => self.skip_to_next_record(bytes, last, draft),
            };
        };

        if bytes[..end].trim_ascii().is_empty() {
            self.lines += 1;
            return end + 1;
        }
        let Some((length, hash)) = parse_record_header(&bytes[..end]) else {
            return self.skip_to_next_record(bytes, last, draft);
        };
        let from = end + 1;
        let Some(body) = bytes.get(from..from + length) else {
            if last {
                draft.report_truncation(line);
                return bytes.len();
            }
            return 0;
        };

        self.is_skipping_garbage = false;
        self.lines += 1 + body.iter().filter(|byte| **byte == b'\n').count() as u64;
        if sha1(body) != hash {
            self.skipped = true;
            draft.report_damage(line + 1, say!("foreign-hash"));
        } else if let Ok(Ok(record)) = str::from_utf8(body).map(serde_json::from_str::<Value>) {
            self.read_json(&record, line + 1, draft);
        } else {
            self.skipped = true;
            draft.report_damage(line + 1, say!("foreign-no-json"));
        }
        from + length
    }

    /// Skips data that is not a record and continues with the next one.
    fn skip_to_next_record(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        if !std::mem::replace(&mut self.is_skipping_garbage, true) {
            draft.report_damage(self.lines + 1, say!("foreign-no-record"));
        }
        let next =
            bytes.windows(MAGIC.len() + 1).position(|window| window[0] == b'\n' && &window[1..] == MAGIC);
        // The beginning of the next record may be at the end of these bytes.
        let kept = if last { 0 } else { MAGIC.len() };
        let used = next.map_or(bytes.len().saturating_sub(kept).max(1), |at| at + 1);
        self.lines += bytes[..used].iter().filter(|byte| **byte == b'\n').count() as u64;
        used
    }

    fn read_json(&mut self, record: &Value, line: u64, draft: &mut ImportedFileFacts) {
        let Some((strand, own)) = self.own else { return self.read_header(record, line, draft) };
        let number = |name: &str| record.get(name).and_then(Value::as_u64);
        let mut tell = |what| draft.add_fact(strand, own, line, None, what);
        if let Some(note) = record.get("note") {
            if note == "left" { tell(LogFactKind::Left) } else { draft.count_skipped(SkipReason::Details) }
        } else if let Some(index) = number("commit_index") {
            tell(LogFactKind::Commit { index });
        } else if let Some(term) = number("term") {
            match (number("index"), server(record, "vote", draft), server(record, "leader", draft)) {
                (Some(index), ..) => self.read_entry(record, IndexAndTerm { index, term }, line, draft),
                (_, Some(candidate), _) => {
                    self.enter(term);
                    if candidate == own {
                        draft.add_fact(
                            strand,
                            own,
                            line,
                            None,
                            LogFactKind::Role { role: ImportedRole::Candidate, term },
                        );
                    }
                    draft.add_fact(
                        strand,
                        own,
                        line,
                        None,
                        LogFactKind::Vote { term, candidate, logs: None },
                    );
                }
                (.., Some(leader)) => {
                    self.enter(term);
                    self.leader = Some(leader);
                    let leads = LogFactKind::Role { role: ImportedRole::Leader, term };
                    let what = if leader == own { leads } else { LogFactKind::Follows { term, leader } };
                    draft.add_fact(strand, own, line, None, what);
                }
                _ => {
                    self.enter(term);
                    draft.add_fact(strand, own, line, None, LogFactKind::Term { term });
                }
            }
        } else {
            draft.report_damage(line, say!("foreign-unknown-record"));
        }
    }

    fn enter(&mut self, term: u64) {
        if term > self.term {
            (self.term, self.leader) = (term, None);
        }
    }

    /// Reads the first record: the server's identity, and the snapshot that its log begins with.
    fn read_header(&mut self, record: &Value, line: u64, draft: &mut ImportedFileFacts) {
        let text = |name: &str| record.get(name).and_then(Value::as_str);
        let Some(id) = text("server_id") else { return draft.report_damage(line, say!("foreign-no-header")) };
        let own = draft.get_or_add_server(id);
        server_label(own, id, text("local_address").unwrap_or_default(), draft);
        let strand = draft.add_sequence(text("cluster_id").map(String::from), Some(own), 0);
        self.own = Some((strand, own));

        let number = |name: &str| record.get(name).and_then(Value::as_u64);
        if let (Some(index), Some(term)) = (number("prev_index"), number("prev_term")) {
            self.last = index;
            draft.add_fact(
                strand,
                own,
                line,
                None,
                LogFactKind::Snapshot { last: IndexAndTerm { index, term } },
            );
        }
        self.read_voters(record.get("prev_servers"), line, draft);
    }

    fn read_entry(&mut self, record: &Value, last: IndexAndTerm, line: u64, draft: &mut ImportedFileFacts) {
        let Some((strand, own)) = self.own else { return };
        let skipped = std::mem::take(&mut self.skipped);
        if last.index > self.last.saturating_add(1) && !skipped {
            let from = self.last + 1;
            let to = last.index - 1;
            draft.report_damage(line, say!("foreign-missing-entries", count = to - from + 1, from, to));
        }
        self.last = last.index;

        let data = record.get("data");
        let servers = record.get("servers");
        let kind = match (data, servers) {
            (Some(_), _) => ImportedEntryKind::Data,
            (None, Some(_)) => ImportedEntryKind::Configuration,
            (None, None) => ImportedEntryKind::Noop,
        };
        let parts = [data, servers, record.get("eid")].map(|part| part.map_or(0, hash_functions::hash_json));
        let content = hash_functions::hash_bytes(&parts.map(u64::to_le_bytes).concat());

        // Use the entry's date only on the leader, since followers merely copy it.
        let date = || data?.get(1)?.get("_date")?.as_i64()?.checked_mul(1000);
        let at_us = if self.leader == Some(own) && last.term == self.term { date() } else { None };
        draft.add_fact(strand, own, line, at_us, LogFactKind::Entry { last, kind, content });
        self.read_voters(servers, line, draft);
    }

    /// Reads a configuration, which maps server IDs to addresses.
    fn read_voters(&mut self, servers: Option<&Value>, line: u64, draft: &mut ImportedFileFacts) {
        let (Some((strand, _)), Some(Value::Object(servers))) = (self.own, servers) else { return };
        let mut voters = Vec::new();
        for (id, address) in servers {
            let server = draft.get_or_add_server(id);
            server_label(server, id, address.as_str().unwrap_or_default(), draft);
            voters.push(server);
        }
        draft.set_voters(strand, line, None, voters);
    }
}

/// The length and the hash in a record's first line.
fn parse_record_header(line: &[u8]) -> Option<(usize, [u8; 20])> {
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

fn server(record: &Value, field: &str, draft: &mut ImportedFileFacts) -> Option<ServerIndex> {
    record.get(field).and_then(Value::as_str).map(|id| draft.get_or_add_server(id))
}

/// OVSDB's own commands call a server by the name of its Unix socket, else by the first four digits of its ID.
fn server_label(server: ServerIndex, id: &str, address: &str, draft: &mut ImportedFileFacts) {
    let socket = address.strip_prefix("unix:").and_then(|path| path.rsplit('/').next());
    let name = socket.and_then(|file| file.split('.').next()).filter(|name| !name.is_empty());
    draft.set_label(server, name.unwrap_or(id.get(..4).unwrap_or(id)));
}
