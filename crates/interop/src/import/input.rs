//! Prepares raw bytes for the readers: decompresses gzip, decodes text and normalises line ends.

mod encoding;
mod gunzip;

pub(super) use encoding::TextDecoder;
pub(super) use gunzip::{AutoDecompressor, MAGIC};

use std::borrow::Cow;
use wavetank_base::i18n::{LocalizedText, say};

/// The number of leading bytes from which a file's format is detected, as by [`is_supported`](super::is_supported).
pub const PREVIEW: usize = 128 << 10;

/// Decodes a whole file, gzipped or not, from UTF-8 or from UTF-16 with a byte-order mark. The result has no
/// such mark, and its lines end with `\n`.
///
/// # Errors
/// When the file is in another encoding or not text, is damaged, or decodes to more than `bytes_max` bytes.
pub fn text(bytes: &[u8], bytes_max: usize) -> Result<String, LocalizedText> {
    let mut unpacker = AutoDecompressor::default();
    let mut decoder = TextDecoder::default();
    let mut decoded = Vec::new();
    let too_long = || say!("file-too-long", most = bytes_max.to_string());
    let mut take = |piece: &[u8]| {
        decoder.feed(piece, &mut decoded)?;
        if decoder.nuls + decoded.len() > bytes_max { Err(too_long()) } else { Ok(()) }
    };

    bytes.chunks(1 << 20).try_for_each(|piece| unpacker.feed(piece, &mut take))?;
    // Refuse a truncated file, since a partial history could get the wrong verdict.
    if unpacker.finish(&mut take)?.is_some() {
        return Err(say!("foreign-gzip-damaged"));
    }
    decoder.finish(&mut decoded)?;
    if decoded.len() > bytes_max {
        return Err(too_long());
    }

    String::from_utf8(decoded).ok().filter(|_| !decoder.is_damaged).ok_or_else(|| say!("file-not-utf-8"))
}

/// Decodes the first bytes of a file. Returns an empty string if it is not text.
#[must_use]
pub fn preview(head: &[u8]) -> String {
    let mut decoder = TextDecoder::default();
    let mut decoded = Vec::new();
    match decoder.feed(&decompressed_head(head), &mut decoded).and_then(|()| decoder.finish(&mut decoded)) {
        Ok(()) => String::from_utf8_lossy(&decoded).into_owned(),
        Err(_) => String::new(),
    }
}

/// Returns the first bytes of a file, decompressed if it is gzip.
pub(super) fn decompressed_head(head: &[u8]) -> Vec<u8> {
    if !head.starts_with(&MAGIC) {
        return head.to_vec();
    }
    let mut bytes = Vec::new();
    // The callback's error only serves to stop decompressing early.
    let _ = AutoDecompressor::default().feed(head, &mut |piece| {
        bytes.extend_from_slice(piece);
        if bytes.len() < PREVIEW { Ok(()) } else { Err(say!("foreign-record-too-long")) }
    });
    bytes
}

/// Removes ANSI colour codes from a line.
pub(super) fn without_colours(line: &str) -> Cow<'_, str> {
    if !line.contains('\x1b') {
        return line.into();
    }
    let mut pieces = line.split("\x1b[");
    let first = pieces.next().unwrap_or_default();
    let rest = pieces.map(|piece| {
        let last = piece.trim_start_matches(|letter| matches!(letter, ' '..='?'));
        last.strip_prefix(|letter| matches!(letter, '@'..='~')).unwrap_or(last)
    });
    std::iter::once(first).chain(rest).collect::<String>().into()
}
