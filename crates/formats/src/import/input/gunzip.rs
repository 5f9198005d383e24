//! Decompresses gzip files (RFC 1952) chunk by chunk.
//!
//! `miniz_oxide` inflates the data, and only the framing is parsed here. `flate2`'s gzip decoders would
//! change results: they refuse padding between members, and the ones that accept chunks report a missing
//! trailer as a wrong checksum. A truncated log must still be read, and a corrupt one refused.

use crate::i18n::{LocalizedText, say};
use crate::import::hash_functions::GZIP;
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};

/// The first bytes of every gzip file.
pub(in crate::import) const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// The size of the output buffer, in bytes.
const PIECE: usize = 1 << 16;
/// The longest header, in bytes: it can hold a file name and a comment.
const HEADER_MAX: usize = 1 << 17;

/// A callback that receives each decompressed chunk.
type DecompressedChunkCallback<'a> = &'a mut dyn FnMut(&[u8]) -> Result<(), LocalizedText>;

/// Decompresses a stream if it is gzip, and passes it through otherwise.
#[derive(Default)]
pub(in crate::import) enum AutoDecompressor {
    #[default]
    Empty,
    /// Too few bytes have arrived to recognise gzip.
    Begun(Vec<u8>),
    Plain,
    Packed(GzipDecoder),
}

impl AutoDecompressor {
    /// Processes the next chunk, and passes the result to `out`.
    ///
    /// # Errors
    /// When the gzip data is damaged, or `out` fails.
    pub(in crate::import) fn feed(
        &mut self,
        piece: &[u8],
        out: DecompressedChunkCallback,
    ) -> Result<(), LocalizedText> {
        let begin = match self {
            AutoDecompressor::Plain => return out(piece),
            AutoDecompressor::Packed(gunzip) => return gunzip.feed(piece, out),
            AutoDecompressor::Empty => piece.to_vec(),
            AutoDecompressor::Begun(begin) => [begin.as_slice(), piece].concat(),
        };
        if begin.len() < MAGIC.len() {
            *self = AutoDecompressor::Begun(begin);
            return Ok(());
        }

        *self = if begin.starts_with(&MAGIC) {
            AutoDecompressor::Packed(GzipDecoder::new())
        } else {
            AutoDecompressor::Plain
        };
        self.feed(&begin, out)
    }

    /// Ends the stream. Returns a warning if it was truncated or had stray bytes.
    ///
    /// # Errors
    /// When `out` fails.
    pub(in crate::import) fn finish(
        self,
        out: DecompressedChunkCallback,
    ) -> Result<Option<LocalizedText>, LocalizedText> {
        match self {
            AutoDecompressor::Begun(begin) => out(&begin).map(|()| None),
            AutoDecompressor::Packed(gunzip) => Ok(gunzip.truncation_warning()),
            AutoDecompressor::Empty | AutoDecompressor::Plain => Ok(None),
        }
    }
}

/// A streaming gzip decoder. Concatenated gzip members are read as one file.
pub(in crate::import) struct GzipDecoder {
    stage: GzipSection,
    state: Box<InflateState>,
    /// Input that is not consumed yet.
    waiting: Vec<u8>,
    crc: u32,
    length: u32,
    /// Whether non-zero bytes were found between two members, or after the last.
    stray: bool,
}

enum GzipSection {
    Header,
    Data,
    Trailer,
}

impl GzipDecoder {
    fn new() -> GzipDecoder {
        let state = InflateState::new_boxed(DataFormat::Raw);
        GzipDecoder {
            stage: GzipSection::Header,
            state,
            waiting: Vec::new(),
            crc: 0,
            length: 0,
            stray: false,
        }
    }

    /// Decompresses the next chunk into `out`.
    ///
    /// # Errors
    /// When the gzip data is damaged, or `out` fails.
    fn feed(&mut self, piece: &[u8], out: DecompressedChunkCallback) -> Result<(), LocalizedText> {
        self.waiting.extend_from_slice(piece);
        while self.process_section(out)? {}
        Ok(())
    }

    /// Returns a warning if the finished stream was truncated or had stray bytes.
    fn truncation_warning(&self) -> Option<LocalizedText> {
        if !matches!(self.stage, GzipSection::Header) || !self.waiting.is_empty() {
            return Some(say!("foreign-gzip-cut-off"));
        }
        self.stray.then(|| say!("foreign-gzip-stray"))
    }

    /// Processes the current header, data or trailer. Returns `false` if more input is needed.
    fn process_section(&mut self, out: DecompressedChunkCallback) -> Result<bool, LocalizedText> {
        let begins_member = |rest: &[u8]| MAGIC.starts_with(&rest[..rest.len().min(MAGIC.len())]);
        match self.stage {
            GzipSection::Header if !begins_member(&self.waiting) => {
                let all = self.waiting.len();
                let next = (0..all).find(|at| begins_member(&self.waiting[*at..])).unwrap_or(all);
                self.stray |= self.waiting.drain(..next).any(|byte| byte != 0);
                Ok(true)
            }
            GzipSection::Header => {
                let Some(length) = header_length(&self.waiting) else {
                    let too_long = self.waiting.len() > HEADER_MAX;
                    return if too_long { Err(say!("foreign-gzip-damaged")) } else { Ok(false) };
                };
                self.waiting.drain(..length);
                self.state = InflateState::new_boxed(DataFormat::Raw);
                (self.crc, self.length, self.stage) = (0, 0, GzipSection::Data);
                Ok(true)
            }
            GzipSection::Data => self.inflate(out),
            GzipSection::Trailer => {
                let Some(trailer) = self.waiting.first_chunk::<8>() else { return Ok(false) };
                let whole =
                    trailer[..4] == self.crc.to_le_bytes() && trailer[4..] == self.length.to_le_bytes();
                if !whole {
                    return Err(say!("foreign-gzip-damaged"));
                }
                self.waiting.drain(..8);
                self.stage = GzipSection::Header;
                Ok(!self.waiting.is_empty())
            }
        }
    }

    fn inflate(&mut self, out: DecompressedChunkCallback) -> Result<bool, LocalizedText> {
        let mut unpacked = vec![0; PIECE];
        let mut used = 0;
        let ended = loop {
            let result = inflate(&mut self.state, &self.waiting[used..], &mut unpacked, MZFlush::None);
            used += result.bytes_consumed;
            let piece = &unpacked[..result.bytes_written];
            self.crc = GZIP.extend(self.crc, piece);
            self.length = self.length.wrapping_add(piece.len() as u32);
            out(piece)?;
            match result.status {
                Ok(MZStatus::StreamEnd) => break true,
                Ok(_) if result.bytes_consumed > 0 || result.bytes_written > 0 => {}
                Ok(_) | Err(MZError::Buf) => break false,
                Err(_) => return Err(say!("foreign-gzip-damaged")),
            }
        };

        self.waiting.drain(..used);
        if ended {
            self.stage = GzipSection::Trailer;
        }
        Ok(ended)
    }
}

/// Returns the length of a gzip header, or `None` if it is incomplete.
fn header_length(bytes: &[u8]) -> Option<usize> {
    const FIXED_LENGTH: usize = 10;
    // The flags for optional fields, as RFC 1952 names them.
    const FHCRC: u8 = 2;
    const FEXTRA: u8 = 4;
    const FNAME: u8 = 8;
    const FCOMMENT: u8 = 16;

    let flags = *bytes.get(3)?;
    let mut length = FIXED_LENGTH;
    if flags & FEXTRA != 0 {
        let extra = bytes.get(length..length + 2)?;
        length += 2 + usize::from(extra[0]) + 256 * usize::from(extra[1]);
    }
    // The file name and the comment each end with a zero byte.
    for text in [FNAME, FCOMMENT] {
        if flags & text != 0 {
            length += bytes.get(length..)?.iter().position(|byte| *byte == 0)? + 1;
        }
    }
    length += if flags & FHCRC != 0 { 2 } else { 0 };
    (length <= bytes.len()).then_some(length)
}
