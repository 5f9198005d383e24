//! Decodes a text file to UTF-8 with `\n` line ends, chunk by chunk.
//!
//! A file is UTF-8 unless it begins with the byte-order mark of UTF-16. No other encoding is guessed.
//!
//! The standard library does the decoding, because `encoding_rs` links all its tables: they add 100 kB to a module in xz format.

use wavetank_base::i18n::{LocalizedText, say};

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
    Utf8,
    Utf16 { big_endian: bool },
}

#[derive(Default)]
pub(in crate::import) struct TextDecoder {
    encoding: Option<TextEncoding>,
    /// Bytes not decoded yet: the sample for detecting the encoding, or an incomplete UTF-16 character.
    waiting: Vec<u8>,
    /// The number of NULs before the text.
    pub(super) nuls: usize,
    /// Whether the UTF-16 was damaged. Damaged UTF-8 is passed on as it is.
    pub(super) is_damaged: bool,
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
        if self.encoding == Some(TextEncoding::Utf8) {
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
        self.is_damaged |= !self.waiting.is_empty();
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
            self.is_damaged |= char::decode_utf16(units.iter().copied()).any(|letter| letter.is_err());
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

    let is_control = |byte: &&u8| matches!(byte, 1..=6 | 0x0e..=0x1a | 0x1c..=0x1f);
    let stretches_of_nuls = sample.windows(2).filter(|pair| pair[0] != 0 && pair[1] == 0).count();
    match sample {
        // Pictures and PDF are what people most often choose by mistake.
        [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] | [b'%', b'P', b'D', b'F', ..] => {
            Err(say!("file-binary"))
        }
        [0xef, 0xbb, 0xbf, ..] => Ok((TextEncoding::Utf8, 3)),
        // The mark of UTF-32 begins like that of UTF-16.
        [0xff, 0xfe, 0, 0, ..] => Err(say!("file-binary")),
        [0xff, 0xfe, ..] => Ok((TextEncoding::Utf16 { big_endian: false }, 2)),
        [0xfe, 0xff, ..] => Ok((TextEncoding::Utf16 { big_endian: true }, 2)),
        // UTF-16 without a mark ends here too, since every other byte of it is a NUL.
        _ if stretches_of_nuls > 4.min(sample.len() / 8) => Err(say!("file-binary")),
        _ if sample.iter().filter(is_control).count() > sample.len() / 50 => Err(say!("file-binary")),
        _ => Ok((TextEncoding::Utf8, 0)),
    }
}
