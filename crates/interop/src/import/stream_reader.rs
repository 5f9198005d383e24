//! Reads an imported file chunk by chunk: detects its format, and feeds it to the matching reader.

use super::cluster_log::{FileDamage, ImportedLogFormat};
use super::hash_functions::CASTAGNOLI;
use super::history::porcupine::has_only_notes;
use super::input::{AutoDecompressor, PREVIEW, TextDecoder, decompressed_head, preview};
use super::parsed_file_contents::ImportedFileFacts;
use super::read::{self, FormatReader, WalSegment, binary_system, reader_for_format, text_system};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::printable;

/// The number of bytes that are enough to recognise a binary file.
const BINARY_HEAD: usize = 1024;
/// The longest record, in bytes: an incomplete one is kept until the rest arrives.
const WAITING_MAX: usize = 256 << 20;

/// A streaming reader for one imported file. It accepts gzip, and every encoding that [`text`](super::text)
/// does. Damaged bytes are replaced, since the rest of a log is still worth reading.
pub struct StreamingLogImporter {
    name: String,
    decompressor: AutoDecompressor,
    inner: FormatDispatcher,
}

/// The facts of one completely read file, before they are merged with those of other files.
#[derive(Debug)]
pub struct ParsedLogFile {
    pub(super) name: String,
    pub(super) file_facts: ImportedFileFacts,
    /// The CRC and length of the contents, for detecting duplicate files.
    pub(super) fingerprint: (u32, u64),
    /// The records of a write-ahead log, which become facts together with those of its other files.
    pub(super) segment: Option<WalSegment>,
}

/// Buffers decompressed bytes until their format is known, then feeds them to that format's reader.
#[derive(Default)]
struct FormatDispatcher {
    /// Input that is not parsed yet. It is decoded to UTF-8 once the file is known to be text.
    waiting: Vec<u8>,
    decoder: Option<TextDecoder>,
    active_reader: Option<(Box<dyn FormatReader>, ImportedFileFacts)>,
    fingerprint: (u32, u64),
}

/// Whether `head` is the start of a supported log. A Porcupine page with operations is left to
/// [`history`](super::history).
#[must_use]
pub fn is_supported(head: &[u8]) -> bool {
    let text = preview(head);
    match text_system(&text) {
        Ok(ImportedLogFormat::Tester) => has_only_notes(&text),
        system => system.is_ok() || binary_system(&decompressed_head(head)).is_some(),
    }
}

/// Returns a message that names the system, if `head` is the start of a known but unsupported log.
#[must_use]
pub fn unsupported_log_hint(head: &[u8]) -> Option<LocalizedText> {
    read::other_log(&preview(head))
}

impl StreamingLogImporter {
    /// Starts reading a file. `name` only labels it: nothing is opened.
    #[must_use]
    pub fn new(name: &str) -> StreamingLogImporter {
        StreamingLogImporter {
            name: printable(name).into(),
            decompressor: AutoDecompressor::default(),
            inner: FormatDispatcher::default(),
        }
    }

    /// Reads the next chunk. Any length works; 64 KiB to 1 MiB is fast.
    ///
    /// # Errors
    /// When the file is unsupported or unreadable. The message says what it seems to be.
    pub fn take(&mut self, piece: &[u8]) -> Result<(), LocalizedText> {
        self.decompressor.feed(piece, &mut |unpacked| self.inner.take(unpacked, false))
    }

    /// Ends the file, and returns its facts.
    ///
    /// # Errors
    /// When the file is unsupported or unreadable. The message says what it seems to be.
    pub fn finish(self) -> Result<ParsedLogFile, LocalizedText> {
        let StreamingLogImporter { name, decompressor: unpacker, mut inner } = self;
        // Keep whatever could be decompressed from a truncated gzip file.
        let loss = unpacker.finish(&mut |unpacked| inner.take(unpacked, false))?;
        inner.take(&[], true)?;

        let FormatDispatcher { active_reader: at_work, fingerprint: mut check, .. } = inner;
        let (reader, mut draft) = at_work.ok_or_else(|| say!("file-binary"))?;
        if draft.system == ImportedLogFormat::PySyncObj {
            // A journal does not name its server, so servers with the same log have equal files.
            check.0 = CASTAGNOLI.extend(check.0, name.as_bytes());
        }
        draft.damage.extend(loss.map(|what| FileDamage { at: 0, what, usual: false }));
        Ok(ParsedLogFile { name, file_facts: draft, fingerprint: check, segment: reader.into_segment() })
    }
}

impl FormatDispatcher {
    fn take(&mut self, piece: &[u8], last: bool) -> Result<(), LocalizedText> {
        self.fingerprint =
            (CASTAGNOLI.extend(self.fingerprint.0, piece), self.fingerprint.1 + piece.len() as u64);
        match &mut self.decoder {
            Some(decoder) => decoder.feed(piece, &mut self.waiting)?,
            None => self.waiting.extend_from_slice(piece),
        }

        if self.active_reader.is_none()
            && self.decoder.is_none()
            && (last || self.waiting.len() >= BINARY_HEAD)
        {
            self.detect_binary_or_text()?;
        }
        if last && let Some(decoder) = self.decoder.as_mut() {
            decoder.finish(&mut self.waiting)?;
        }
        if self.active_reader.is_none() && (last || self.waiting.len() >= PREVIEW) {
            let head = String::from_utf8_lossy(&self.waiting[..self.waiting.len().min(PREVIEW)]);
            let system = text_system(&head)?;
            self.active_reader = Some((reader_for_format(system, &head), ImportedFileFacts::new(system)));
        }

        if let Some((reader, draft)) = &mut self.active_reader {
            let used = reader.read(&self.waiting, last, draft);
            self.waiting.drain(..used);
            draft.refusal.take().map_or(Ok(()), Err)?;
        }
        if self.waiting.len() > WAITING_MAX { Err(say!("foreign-record-too-long")) } else { Ok(()) }
    }

    fn detect_binary_or_text(&mut self) -> Result<(), LocalizedText> {
        if let Some(system) = binary_system(&self.waiting) {
            self.active_reader = Some((reader_for_format(system, ""), ImportedFileFacts::new(system)));
            return Ok(());
        }
        let bytes = std::mem::take(&mut self.waiting);
        self.decoder.insert(TextDecoder::default()).feed(&bytes, &mut self.waiting)
    }
}
