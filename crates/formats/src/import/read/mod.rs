//! A reader for each kind of file. What the formats are was read in the systems' sources, which each reader names, and seen in
//! files that they wrote: `tests/foreign` has some.

mod etcd_log;
mod etcd_trace;
mod etcd_wal;
mod hashicorp;
mod lines;
mod nats;
mod ovsdb;
mod pysyncobj;
mod raftz;
mod shiviz;
mod tester;
mod tla;

use super::account::System;
use super::draft::Draft;
use crate::file_type::{Kind, recognise};

/// Reads a file from its beginning to its end.
pub(super) trait Reader {
    /// Reads the next bytes of the file, and returns how many of them it is done with. None at all means that it needs more of them
    /// at once; if these are the last ones, there are no more.
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize;
}

/// Which system wrote a file that begins so, if it is one that can be read.
///
/// # Errors
/// What it is instead.
pub(super) fn system(head: &[u8]) -> Result<System, Kind> {
    if etcd_wal::begins_so(head) {
        return Ok(System::EtcdWal);
    }
    if pysyncobj::begins_so(head) {
        return Ok(System::PySyncObj);
    }
    // The text may be cut off within a letter.
    let text = String::from_utf8_lossy(head);
    match recognise(text.trim_end_matches(char::REPLACEMENT_CHARACTER)) {
        Kind::Ovsdb => Ok(System::Ovsdb),
        Kind::EtcdLog => Ok(System::EtcdLog),
        Kind::EtcdTrace => Ok(System::EtcdTrace),
        Kind::Nats => Ok(System::Nats),
        Kind::NatsStatus => Ok(System::NatsStatus),
        Kind::Hashicorp => Ok(System::Hashicorp),
        Kind::Shiviz => Ok(System::Shiviz),
        Kind::Porcupine if text.trim_start().starts_with('<') => Ok(System::Tester),
        Kind::Tlc => Ok(System::Tlc),
        Kind::TlcJson => Ok(System::TlcJson),
        Kind::Itf => Ok(System::Itf),
        other => Err(other),
    }
}

/// The reader for a system's files.
pub(super) fn reader(system: System) -> Box<dyn Reader> {
    match system {
        System::Ovsdb => Box::new(ovsdb::Ovsdb::default()),
        System::EtcdWal => Box::new(etcd_wal::EtcdWal::default()),
        System::EtcdLog => Box::new(lines::Lines::new(etcd_log::EtcdLog::default())),
        System::EtcdTrace => Box::new(lines::Lines::new(etcd_trace::EtcdTrace::default())),
        System::Nats => Box::new(lines::Lines::new(nats::Nats::default())),
        System::NatsStatus => Box::new(raftz::Raftz),
        System::PySyncObj => Box::new(pysyncobj::PySyncObj::default()),
        System::Hashicorp => Box::new(lines::Lines::new(hashicorp::Hashicorp::default())),
        System::Shiviz => Box::new(lines::Lines::new(shiviz::Shiviz::default())),
        System::Tester => Box::new(tester::Tester),
        System::Tlc => Box::new(lines::Lines::new(tla::Tlc::default())),
        System::TlcJson | System::Itf => Box::new(tla::Trace),
    }
}
