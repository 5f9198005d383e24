//! Unpacks gzip files (RFC 1952) piece by piece.

use super::checksums::GZIP;
use crate::i18n::{Said, say};
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};

/// How every gzip file begins.
pub(super) const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// So much is unpacked at a time, in bytes.
const PIECE: usize = 1 << 16;
/// The longest header, in bytes: it can hold a file name and a comment.
const HEADER_MAX: usize = 1 << 16;

/// A gzip file on its way. One can hold several packed files, which count as one.
pub(super) struct Gunzip {
    stage: Stage,
    state: Box<InflateState>,
    /// What has come and was not yet used.
    waiting: Vec<u8>,
    crc: u32,
    length: u32,
    members: u32,
}

enum Stage {
    Header,
    Data,
    Trailer,
}

impl Gunzip {
    pub(super) fn new() -> Gunzip {
        let state = InflateState::new_boxed(DataFormat::Raw);
        Gunzip { stage: Stage::Header, state, waiting: Vec::new(), crc: 0, length: 0, members: 0 }
    }

    /// Takes the next bytes, and hands on what they unpack to.
    ///
    /// # Errors
    /// When they are damaged, or the taker fails.
    pub(super) fn take(
        &mut self,
        piece: &[u8],
        out: &mut dyn FnMut(&[u8]) -> Result<(), Said>,
    ) -> Result<(), Said> {
        self.waiting.extend_from_slice(piece);
        while self.step(out)? {}
        Ok(())
    }

    /// Everything has come.
    ///
    /// # Errors
    /// When the end is missing.
    pub(super) fn finish(&self) -> Result<(), Said> {
        if matches!(self.stage, Stage::Header) && self.members > 0 {
            Ok(())
        } else {
            Err(say!("foreign-gzip-cut-off"))
        }
    }

    /// Goes as far as one stage does; whether it is worth going on.
    fn step(&mut self, out: &mut dyn FnMut(&[u8]) -> Result<(), Said>) -> Result<bool, Said> {
        match self.stage {
            // What follows the last packed file is filled up with anything.
            Stage::Header
                if self.members > 0 && !MAGIC.starts_with(&self.waiting[..self.waiting.len().min(3)]) =>
            {
                self.waiting.clear();
                Ok(false)
            }
            Stage::Header => {
                let Some(length) = header(&self.waiting) else {
                    let too_long = self.waiting.len() > HEADER_MAX;
                    return if too_long { Err(say!("foreign-gzip-damaged")) } else { Ok(false) };
                };
                self.waiting.drain(..length);
                self.state = InflateState::new_boxed(DataFormat::Raw);
                (self.crc, self.length, self.stage) = (0, 0, Stage::Data);
                Ok(true)
            }
            Stage::Data => self.inflate(out),
            Stage::Trailer => {
                let Some(trailer) = self.waiting.first_chunk::<8>() else { return Ok(false) };
                let whole =
                    trailer[..4] == self.crc.to_le_bytes() && trailer[4..] == self.length.to_le_bytes();
                if !whole {
                    return Err(say!("foreign-gzip-damaged"));
                }
                self.waiting.drain(..8);
                self.members += 1;
                self.stage = Stage::Header;
                Ok(!self.waiting.is_empty())
            }
        }
    }

    fn inflate(&mut self, out: &mut dyn FnMut(&[u8]) -> Result<(), Said>) -> Result<bool, Said> {
        let mut unpacked = vec![0; PIECE];
        let mut used = 0;
        let ended = loop {
            let result = inflate(&mut self.state, &self.waiting[used..], &mut unpacked, MZFlush::None);
            used += result.bytes_consumed;
            let piece = &unpacked[..result.bytes_written];
            self.crc = GZIP.of(self.crc, piece);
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
            self.stage = Stage::Trailer;
        }
        Ok(ended)
    }
}

/// The length of a header, if all of it is there.
fn header(bytes: &[u8]) -> Option<usize> {
    let flags = *bytes.get(3)?;
    let mut length = 10;
    if flags & 4 != 0 {
        let extra = bytes.get(length..length + 2)?;
        length += 2 + usize::from(extra[0]) + 256 * usize::from(extra[1]);
    }
    // A file name, a comment: each ends with a zero.
    for text in [8, 16] {
        if flags & text != 0 {
            length += bytes.get(length..)?.iter().position(|byte| *byte == 0)? + 1;
        }
    }
    length += if flags & 2 != 0 { 2 } else { 0 };
    (length <= bytes.len()).then_some(length)
}
