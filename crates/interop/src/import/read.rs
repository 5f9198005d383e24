//! Detects the format of an imported file, and has one reader per format. Each reader cites the source code
//! that defines its format, and `tests/data/foreign` has real files.

mod etcd_log;
mod etcd_membership_changes;
mod etcd_protobuf;
mod etcd_trace;
mod etcd_wal;
mod etcd_wal_segments;
mod hashicorp;
mod hashicorp_events;
mod line_splitter;
mod mit_tester;
mod nats;
mod nats_status;
mod ovsdb;
mod pysyncobj;
mod server_log_preprocessor;
mod shiviz;
mod tla;

pub(super) use etcd_wal_segments::{WalSegment, join_segments};

use super::cluster_log::ImportedLogFormat;
use super::parsed_file_contents::ImportedFileFacts;
use line_splitter::LineSplitter;
use serde_json::Value;
use server_log_preprocessor::{ServerLogParser, ServerLogPreprocessor};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_file_type::{DetectedFileType, recognise};

/// A streaming parser for one file format.
pub(super) trait FormatReader {
    /// Parses buffered input, and returns the number of bytes consumed; 0 means that it needs more. `last`
    /// marks the end of the file.
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize;

    /// The records that have to wait for the other files of a write-ahead log.
    fn into_segment(self: Box<Self>) -> Option<WalSegment> {
        None
    }
}

/// Systems whose logs are recognised but unsupported, each with an identifying string.
const OTHER_LOGS: [(&str, &str); 6] = [
    ("ovsdb", "|raft|"),
    ("ovsdb", "|ovsdb"),
    ("kafka", "org.apache.kafka"),
    ("groups", "binary: CockroachDB"),
    ("groups", "Dgraph version   :"),
    ("tikv", "raft_id"),
];

/// The most bytes of a file that is one JSON value, and the most values in it. A parsed value takes up to 400 bytes.
const DOCUMENT_MAX: usize = 64 << 20;
const VALUES_MAX: usize = 2_000_000;

/// Detects a binary format from a file's first bytes.
pub(super) fn binary_system(head: &[u8]) -> Option<ImportedLogFormat> {
    let wal = etcd_wal::has_signature(head).then_some(ImportedLogFormat::EtcdWal);
    wal.or(pysyncobj::has_signature(head).then_some(ImportedLogFormat::PySyncObj))
}

/// Detects a text format from the start of a file.
///
/// # Errors
/// When the format is unsupported. The message says what the file is, and what to do with it.
pub(super) fn text_system(head: &str) -> Result<ImportedLogFormat, LocalizedText> {
    let kind = recognise(head);
    Ok(match kind {
        DetectedFileType::Ovsdb => ImportedLogFormat::Ovsdb,
        DetectedFileType::NatsStatus => ImportedLogFormat::NatsStatus,
        DetectedFileType::Shiviz => ImportedLogFormat::Shiviz,
        DetectedFileType::Porcupine if head.trim_start().starts_with('<') => ImportedLogFormat::Tester,
        DetectedFileType::Tlc => ImportedLogFormat::Tlc,
        DetectedFileType::TlcJson => ImportedLogFormat::TlcJson,
        DetectedFileType::Itf => ImportedLogFormat::Itf,
        // A value in one of our own files may quote a log.
        DetectedFileType::Run
        | DetectedFileType::Trace
        | DetectedFileType::Words
        | DetectedFileType::Hunt
        | DetectedFileType::Way => {
            return Err(not_read(kind, head));
        }
        _ if let Some(system) = log_system(head) => system,
        DetectedFileType::EtcdLog => ImportedLogFormat::EtcdLog,
        DetectedFileType::EtcdTrace => ImportedLogFormat::EtcdTrace,
        DetectedFileType::Nats => ImportedLogFormat::Nats,
        DetectedFileType::Hashicorp => ImportedLogFormat::Hashicorp,
        _ => return Err(not_read(kind, head)),
    })
}

/// Returns the system that wrote the most lines of `head`, if any line is recognised.
fn log_system(head: &str) -> Option<ImportedLogFormat> {
    let lines = server_log_preprocessor::lines_of(head);
    let count = |is_own: fn(&str) -> bool| lines.iter().filter(|line| is_own(line)).count();
    let counts = [
        (count(etcd_log::EtcdLogReader::is_own), ImportedLogFormat::EtcdLog),
        (count(etcd_trace::EtcdTraceReader::is_own), ImportedLogFormat::EtcdTrace),
        (count(hashicorp::HashicorpLogReader::is_own), ImportedLogFormat::Hashicorp),
        (count(nats::NatsLogReader::is_own), ImportedLogFormat::Nats),
    ];
    counts.into_iter().max().filter(|(count, _)| *count > 0).map(|(_, system)| system)
}

/// Returns a message that names the system, if `head` is the start of a known but unsupported log.
pub(super) fn other_log(head: &str) -> Option<LocalizedText> {
    let named = OTHER_LOGS.iter().find(|(_, words)| head.contains(words)).map(|(system, _)| *system);
    let system = named.or_else(|| head.lines().any(etcd_log::is_of_another_program).then_some("groups"))?;
    matches!(recognise(head), DetectedFileType::Text | DetectedFileType::Json)
        .then(|| say!("foreign-other-log", system))
}

fn not_read(kind: DetectedFileType, head: &str) -> LocalizedText {
    let several = head.contains("\n{\"wavetank\":").then(|| say!("foreign-several-runs"));
    other_log(head)
        .or(several)
        .unwrap_or_else(|| say!("foreign-not-read", what = kind.to_string(), kind = format!("{kind:?}")))
}

/// Creates the reader for a format. `head` is the start of the file's text.
pub(super) fn reader_for_format(system: ImportedLogFormat, head: &str) -> Box<dyn FormatReader> {
    match system {
        ImportedLogFormat::Ovsdb => Box::new(ovsdb::OvsdbReader::default()),
        ImportedLogFormat::EtcdWal => Box::new(etcd_wal::EtcdWalReader::default()),
        ImportedLogFormat::EtcdLog => {
            Box::new(ServerLogPreprocessor::<etcd_log::EtcdLogReader>::reader(head))
        }
        ImportedLogFormat::EtcdTrace => {
            Box::new(ServerLogPreprocessor::<etcd_trace::EtcdTraceReader>::reader(head))
        }
        ImportedLogFormat::Nats => Box::new(ServerLogPreprocessor::<nats::NatsLogReader>::reader(head)),
        ImportedLogFormat::NatsStatus => Box::new(nats_status::NatsStatusReader),
        ImportedLogFormat::PySyncObj => Box::new(pysyncobj::PySyncObjReader::default()),
        ImportedLogFormat::Hashicorp => {
            Box::new(ServerLogPreprocessor::<hashicorp::HashicorpLogReader>::reader(head))
        }
        ImportedLogFormat::Shiviz => Box::new(LineSplitter::new(shiviz::ShivizReader::default())),
        ImportedLogFormat::Tester => Box::new(mit_tester::MitTesterReportReader),
        ImportedLogFormat::Tlc => Box::new(LineSplitter::new(tla::TlcOutputReader::default())),
        ImportedLogFormat::TlcJson | ImportedLogFormat::Itf => Box::new(tla::TlaJsonReader),
    }
}

/// Parses a file that is one JSON value. Returns `None` until the file is complete, or after recording an
/// error.
fn parse_json_document(bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> Option<Value> {
    let values = || bytes.iter().filter(|byte| b",[{".contains(byte)).count();
    if bytes.len() > DOCUMENT_MAX || last && values() > VALUES_MAX {
        draft.refusal =
            Some(say!("foreign-document-too-large", megabytes = DOCUMENT_MAX >> 20, values = VALUES_MAX));
        return None;
    }
    let parsed = last.then(|| serde_json::from_str(&String::from_utf8_lossy(bytes)))?;
    parsed.map_err(|why| draft.report_damage(why.line() as u64, say!("foreign-no-json"))).ok()
}
