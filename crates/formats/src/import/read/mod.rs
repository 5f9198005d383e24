//! Detects the format of an imported file, and has one reader per format. Each reader cites the source code
//! that defines its format, and `tests/foreign` has real files.

mod etcd_log;
mod etcd_members;
mod etcd_segments;
mod etcd_trace;
mod etcd_wal;
mod hashicorp;
mod hashicorp_events;
mod lines;
mod nats;
mod ovsdb;
mod pysyncobj;
mod raftz;
mod server_log;
mod shiviz;
mod tester;
mod tla;

pub(super) use etcd_segments::{Segment, join_segments};

use super::account::System;
use super::draft::Draft;
use crate::file_type::{Kind, recognise};
use crate::i18n::{Said, say};
use lines::Lines;
use serde_json::Value;
use server_log::{LogReader, ServerLog};

/// A streaming parser for one file format.
pub(super) trait Reader {
    /// Parses buffered input, and returns the number of bytes consumed; 0 means that it needs more. `last`
    /// marks the end of the file.
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize;

    /// The records that have to wait for the other files of a write-ahead log.
    fn into_segment(self: Box<Self>) -> Option<Segment> {
        None
    }
}

/// Systems whose logs are recognised but unsupported, each with an identifying string.
const OTHER_LOGS: [(&str, &str); 4] =
    [("ovsdb", "|raft|"), ("ovsdb", "|ovsdb"), ("kafka", "org.apache.kafka"), ("tikv", "raft_id")];

/// The most bytes of a file that is one JSON value, and the most values in it. A parsed value takes up to 400 bytes.
const DOCUMENT_MAX: usize = 64 << 20;
const VALUES_MAX: usize = 2_000_000;

/// Detects a binary format from a file's first bytes.
pub(super) fn binary_system(head: &[u8]) -> Option<System> {
    let wal = etcd_wal::begins_so(head).then_some(System::EtcdWal);
    wal.or(pysyncobj::begins_so(head).then_some(System::PySyncObj))
}

/// Detects a text format from the start of a file.
///
/// # Errors
/// When the format is unsupported. The message says what the file is, and what to do with it.
pub(super) fn text_system(head: &str) -> Result<System, Said> {
    let kind = recognise(head);
    Ok(match kind {
        Kind::Ovsdb => System::Ovsdb,
        Kind::NatsStatus => System::NatsStatus,
        Kind::Shiviz => System::Shiviz,
        Kind::Porcupine if head.trim_start().starts_with('<') => System::Tester,
        Kind::Tlc => System::Tlc,
        Kind::TlcJson => System::TlcJson,
        Kind::Itf => System::Itf,
        // A value in one of our own files may quote a log.
        Kind::Run | Kind::Trace | Kind::Words | Kind::Hunt | Kind::Way => return Err(not_read(kind, head)),
        _ if let Some(system) = log_system(head) => system,
        Kind::EtcdLog => System::EtcdLog,
        Kind::EtcdTrace => System::EtcdTrace,
        Kind::Nats => System::Nats,
        Kind::Hashicorp => System::Hashicorp,
        _ => return Err(not_read(kind, head)),
    })
}

/// Returns the system that wrote the most lines of `head`, if any line is recognised.
fn log_system(head: &str) -> Option<System> {
    let lines = server_log::lines_of(head);
    let count = |is_own: fn(&str) -> bool| lines.iter().filter(|line| is_own(line)).count();
    let counts = [
        (count(etcd_log::EtcdLog::is_own), System::EtcdLog),
        (count(etcd_trace::EtcdTrace::is_own), System::EtcdTrace),
        (count(hashicorp::Hashicorp::is_own), System::Hashicorp),
        (count(nats::Nats::is_own), System::Nats),
    ];
    counts.into_iter().max().filter(|(count, _)| *count > 0).map(|(_, system)| system)
}

/// Returns a message that names the system, if `head` is the start of one of [`OTHER_LOGS`].
pub(super) fn other_log(head: &str) -> Option<Said> {
    let (system, _) = OTHER_LOGS.iter().find(|(_, words)| head.contains(words))?;
    matches!(recognise(head), Kind::Text | Kind::Json).then(|| say!("foreign-other-log", system = *system))
}

fn not_read(kind: Kind, head: &str) -> Said {
    let several = head.contains("\n{\"wavetank\":").then(|| say!("foreign-several-runs"));
    other_log(head)
        .or(several)
        .unwrap_or_else(|| say!("foreign-not-read", what = kind.to_string(), kind = format!("{kind:?}")))
}

/// Creates the reader for a format. `head` is the start of the file's text.
pub(super) fn reader(system: System, head: &str) -> Box<dyn Reader> {
    match system {
        System::Ovsdb => Box::new(ovsdb::Ovsdb::default()),
        System::EtcdWal => Box::new(etcd_wal::EtcdWal::default()),
        System::EtcdLog => Box::new(ServerLog::<etcd_log::EtcdLog>::reader(head)),
        System::EtcdTrace => Box::new(ServerLog::<etcd_trace::EtcdTrace>::reader(head)),
        System::Nats => Box::new(ServerLog::<nats::Nats>::reader(head)),
        System::NatsStatus => Box::new(raftz::Raftz),
        System::PySyncObj => Box::new(pysyncobj::PySyncObj::default()),
        System::Hashicorp => Box::new(ServerLog::<hashicorp::Hashicorp>::reader(head)),
        System::Shiviz => Box::new(Lines::new(shiviz::Shiviz::default())),
        System::Tester => Box::new(tester::Tester),
        System::Tlc => Box::new(Lines::new(tla::Tlc::default())),
        System::TlcJson | System::Itf => Box::new(tla::Trace),
    }
}

/// Parses a file that is one JSON value. Returns `None` until the file is complete, or after recording an
/// error.
fn document(bytes: &[u8], last: bool, draft: &mut Draft) -> Option<Value> {
    let values = || bytes.iter().filter(|byte| b",[{".contains(byte)).count();
    if bytes.len() > DOCUMENT_MAX || last && values() > VALUES_MAX {
        draft.refusal =
            Some(say!("foreign-document-too-large", megabytes = DOCUMENT_MAX >> 20, values = VALUES_MAX));
        return None;
    }
    let parsed = last.then(|| serde_json::from_str(&super::input::to_text(bytes)))?;
    parsed.map_err(|why| draft.damaged(why.line() as u64, say!("foreign-no-json"))).ok()
}
