//! Takes a file in pieces, as they come from a disk or a browser, and reads it on the way.

use super::account::{Damage, LeftOut, System};
use super::checksums::GZIP;
use super::draft::{Draft, Names, Strand};
use super::gunzip::{Gunzip, MAGIC};
use super::history::porcupine::has_only_notes;
use super::read::{Reader, reader, system};
use crate::file_type::Kind;
use crate::i18n::{Said, say};

/// The number of bytes that are enough to recognise a file.
const HEAD: usize = 8192;
/// The number of bytes that [`is_read`] needs: the data of a Porcupine page come after its script.
pub const PREVIEW: usize = 128 << 10;
/// The longest record, in bytes: an incomplete one is kept until the rest arrives.
const WAITING_MAX: usize = 256 << 20;

/// A file on its way in. It can be packed with gzip.
pub struct Intake {
    name: String,
    gunzip: Option<Gunzip>,
    /// Whether the first bytes were seen, by which a packed file is known.
    begun: bool,
    inner: Unpacked,
}

/// What a file says, read to its end.
#[derive(Debug)]
pub struct Reading {
    pub(super) name: String,
    pub(super) system: System,
    pub(super) servers: Vec<Names>,
    pub(super) strands: Vec<Strand>,
    pub(super) left_out: Vec<LeftOut>,
    pub(super) damage: Vec<Damage>,
    /// Equal files have equal numbers.
    pub(super) check: (u32, u64),
}

struct Unpacked {
    /// What has come and was not yet read.
    waiting: Vec<u8>,
    at_work: Option<(Box<dyn Reader>, Draft)>,
    check: (u32, u64),
}

/// Whether a file that begins so can be read here. Of a packed one that shows only when it is unpacked.
/// A Porcupine page with operations is left to [`history`](super::history).
#[must_use]
pub fn is_read(head: &[u8]) -> bool {
    match system(&head[..head.len().min(HEAD)]) {
        Ok(System::Tester) => has_only_notes(&String::from_utf8_lossy(head)),
        system => system.is_ok() || head.starts_with(&MAGIC),
    }
}

impl Intake {
    /// Begins with a file of that name; the name is only there to be told.
    #[must_use]
    pub fn new(name: &str) -> Intake {
        let inner = Unpacked { waiting: Vec::new(), at_work: None, check: (0, 0) };
        Intake { name: name.into(), gunzip: None, begun: false, inner }
    }

    /// Takes the next piece of the file. Pieces of any length will do; 64 KiB to 1 MiB are fast.
    ///
    /// # Errors
    /// When it is no file that can be read, with what it is instead.
    pub fn take(&mut self, piece: &[u8]) -> Result<(), Said> {
        if !self.begun {
            self.inner.waiting.extend_from_slice(piece);
            if self.inner.waiting.len() < MAGIC.len() {
                return Ok(());
            }
            self.begun = true;
            let begin = std::mem::take(&mut self.inner.waiting);
            self.gunzip = begin.starts_with(&MAGIC).then(Gunzip::new);
            return self.pass(&begin);
        }
        self.pass(piece)
    }

    fn pass(&mut self, piece: &[u8]) -> Result<(), Said> {
        match &mut self.gunzip {
            Some(gunzip) => gunzip.take(piece, &mut |unpacked| self.inner.take(unpacked)),
            None => self.inner.take(piece),
        }
    }

    /// The file has ended.
    ///
    /// # Errors
    /// When it is no file that can be read, with what it is instead.
    pub fn finish(mut self) -> Result<Reading, Said> {
        // What of a packed file could be unpacked counts.
        let packed = self.gunzip.take().map_or(Ok(()), |gunzip| gunzip.finish());
        let Unpacked { waiting, at_work, check } = &mut self.inner;
        let (mut reader, mut draft) = match at_work.take() {
            Some(at_work) => at_work,
            None => begin(waiting)?,
        };
        let used = reader.read(waiting, true, &mut draft);
        debug_assert!(used <= waiting.len());
        if draft.is_nameless() {
            // Servers with the same log have equal files then.
            check.0 = GZIP.of(check.0, self.name.as_bytes());
        }
        draft.finish(&self.name);
        if let Err(why) = packed {
            draft.damage.push(Damage { at: 0, what: why, usual: false });
        }
        let left_out = draft.all_left_out();
        let Draft { system, servers, strands, damage, .. } = draft;
        Ok(Reading { name: self.name, system, servers, strands, left_out, damage, check: *check })
    }
}

impl Unpacked {
    fn take(&mut self, piece: &[u8]) -> Result<(), Said> {
        self.check = (GZIP.of(self.check.0, piece), self.check.1 + piece.len() as u64);
        self.waiting.extend_from_slice(piece);
        if self.at_work.is_none() {
            if self.waiting.len() < HEAD {
                return Ok(());
            }
            self.at_work = Some(begin(&self.waiting[..HEAD])?);
        }
        if let Some((reader, draft)) = &mut self.at_work {
            let used = reader.read(&self.waiting, false, draft);
            self.waiting.drain(..used);
        }
        if self.waiting.len() > WAITING_MAX { Err(say!("foreign-record-too-long")) } else { Ok(()) }
    }
}

/// Finds the reader for a file that begins so.
fn begin(head: &[u8]) -> Result<(Box<dyn Reader>, Draft), Said> {
    match system(head) {
        Ok(system) => Ok((reader(system), Draft::new(system))),
        Err(kind) => Err(not_read(kind)),
    }
}

/// Why a file is not read, and what to do with it.
fn not_read(kind: Kind) -> Said {
    say!("foreign-not-read", what = kind.to_string(), kind = format!("{kind:?}"))
}
