//! Decodes a text file to UTF-8 with `\n` line ends, chunk by chunk.
//!
//! Bytes that are not valid UTF-8 pass through, and [`to_text`] reads them as Windows-1252.
//!
//! The standard library decodes UTF-8 and UTF-16. `encoding_rs` would replace only the table for
//! Windows-1252, and would change results: it maps the five undefined bytes to control characters instead of
//! U+FFFD, by which binary files are recognised.

use crate::i18n::{LocalizedText, say};
use std::borrow::Cow;

/// The number of bytes that decide the encoding.
const SAMPLE: usize = 4096;
/// The most NUL bytes before the text. A log that was truncated while its writer had it open begins with them.
const NULS_MAX: usize = 256 << 20;

/// The signatures of archive formats: name, offset and magic bytes.
const ARCHIVES: [(&str, usize, &[u8]); 6] = [
    ("zip", 0, b"PK\x03\x04"),
    ("tar", 257, b"ustar"),
    ("xz", 0, b"\xfd7zXZ"),
    ("bzip2", 4, b"1AY&SY"),
    ("zstd", 0, b"\x28\xb5\x2f\xfd"),
    ("7z", 0, b"7z\xbc\xaf"),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum TextEncoding {
    Bytes,
    Utf16 { big_endian: bool },
}

#[derive(Default)]
pub(in crate::import) struct TextDecoder {
    encoding: Option<TextEncoding>,
    /// Bytes not decoded yet: the sample for detecting the encoding, or an incomplete UTF-16 character.
    waiting: Vec<u8>,
    /// The number of NULs before the text.
    pub(super) nuls: usize,
    /// Carriage returns whose meaning depends on the next byte.
    carriage_returns: usize,
}

impl TextDecoder {
    /// Appends the text of the next bytes to `out`.
    ///
    /// # Errors
    /// When the file is binary or an archive.
    pub(in crate::import) fn feed(
        &mut self,
        mut piece: &[u8],
        out: &mut Vec<u8>,
    ) -> Result<(), LocalizedText> {
        if self.encoding == Some(TextEncoding::Bytes) {
            self.normalise_line_ends(piece, out);
            return Ok(());
        }

        if self.encoding.is_none() && self.waiting.is_empty() {
            let nuls = piece.iter().take_while(|byte| **byte == 0).count();
            (self.nuls, piece) = (self.nuls + nuls, &piece[nuls..]);
            if self.nuls > NULS_MAX {
                return Err(say!("file-binary"));
            }
        }

        self.waiting.extend_from_slice(piece);
        if self.encoding.is_some() || self.waiting.len() >= SAMPLE { self.decode(out) } else { Ok(()) }
    }

    /// Appends the buffered rest to `out` at the end of the file.
    ///
    /// # Errors
    /// When the file is binary or an archive.
    pub(in crate::import) fn finish(&mut self, out: &mut Vec<u8>) -> Result<(), LocalizedText> {
        self.decode(out)?;
        if self.waiting.len() == 1 {
            // Big-endian text without a mark lost its first NUL, and was read as little-endian.
            self.waiting.push(0);
            self.decode(out)?;
        }
        out.extend(std::iter::repeat_n(b'\n', std::mem::take(&mut self.carriage_returns)));
        Ok(())
    }

    fn decode(&mut self, out: &mut Vec<u8>) -> Result<(), LocalizedText> {
        let mut bytes = std::mem::take(&mut self.waiting);
        if self.encoding.is_none() {
            let (encoding, mark) = detect_encoding(&bytes[..bytes.len().min(SAMPLE)])?;
            self.encoding = Some(encoding);
            bytes.drain(..mark);
        }

        if let Some(TextEncoding::Utf16 { big_endian }) = self.encoding {
            let unit = if big_endian { u16::from_be_bytes } else { u16::from_le_bytes };
            let mut units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
            units.pop_if(|unit| (0xd800..0xdc00).contains(unit));
            self.waiting = bytes.split_off(2 * units.len());
            bytes = String::from_utf16_lossy(&units).into_bytes();
        }
        self.normalise_line_ends(&bytes, out);
        Ok(())
    }

    /// Copies bytes with `\n` for every kind of line end, and without the NULs that a crash leaves in a log.
    fn normalise_line_ends(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        if self.carriage_returns == 0 && !bytes.contains(&b'\r') && !bytes.contains(&0) {
            return out.extend_from_slice(bytes);
        }
        for &byte in bytes {
            match byte {
                0 => {}
                b'\r' => self.carriage_returns += 1,
                _ => {
                    let returns = std::mem::take(&mut self.carriage_returns);
                    out.extend(std::iter::repeat_n(b'\n', if byte == b'\n' { 0 } else { returns }));
                    out.push(byte);
                }
            }
        }
    }
}

/// Detects the encoding from a file's first bytes. Also returns the length of its byte-order mark.
fn detect_encoding(sample: &[u8]) -> Result<(TextEncoding, usize), LocalizedText> {
    let is_at = |at: usize, mark: &[u8]| sample.get(at..).is_some_and(|rest| rest.starts_with(mark));
    if let Some((kind, ..)) = ARCHIVES.iter().find(|(_, at, mark)| is_at(*at, mark)) {
        return Err(say!("file-archive", kind = *kind));
    }

    let nuls_from = |first: usize| sample.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let is_control = |byte: &&u8| matches!(byte, 1..=6 | 0x0e..=0x1a | 0x1c..=0x1f);
    let stretches_of_nuls = sample.windows(2).filter(|pair| pair[0] != 0 && pair[1] == 0).count();
    match sample {
        // Pictures and PDF are what people most often choose by mistake.
        [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] | [b'%', b'P', b'D', b'F', ..] => {
            Err(say!("file-binary"))
        }
        [0xef, 0xbb, 0xbf, ..] => Ok((TextEncoding::Bytes, 3)),
        [0xff, 0xfe, ..] => Ok((TextEncoding::Utf16 { big_endian: false }, 2)),
        [0xfe, 0xff, ..] => Ok((TextEncoding::Utf16 { big_endian: true }, 2)),
        _ if nuls_from(0) == 0 && nuls_from(1) > sample.len() / 3 => {
            Ok((TextEncoding::Utf16 { big_endian: false }, 0))
        }
        _ if stretches_of_nuls > 4 || sample.iter().filter(is_control).count() > sample.len() / 50 => {
            Err(say!("file-binary"))
        }
        _ => Ok((TextEncoding::Bytes, 0)),
    }
}

/// The characters 0x80 to 0x9f of Windows-1252. The others are those of Unicode.
const WINDOWS_1252: &str = "€\u{fffd}‚ƒ„…†‡ˆ‰Š‹Œ\u{fffd}Ž\u{fffd}\u{fffd}‘’“”•–—˜™š›œ\u{fffd}žŸ";

/// Reads bytes as UTF-8, and those that are not valid in it as Windows-1252.
pub(in crate::import) fn to_text(bytes: &[u8]) -> Cow<'_, str> {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return text.into();
    }
    let western = |byte: &u8| WINDOWS_1252.chars().nth(usize::from(byte & 0x7f)).unwrap_or(char::from(*byte));
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(western));
    }
    text.into()
}

/// Whether bytes that are not UTF-8 can be Windows-1252. Western text has few letters beyond ASCII in a row; text in GBK, Shift JIS
/// or Windows-1251 has many.
pub(super) fn is_western(bytes: &[u8]) -> bool {
    bytes.split(u8::is_ascii).all(|run| run.len() < 5 || std::str::from_utf8(run).is_ok())
}
