//! The stage before every reader. It undoes what happens to a file on its way: packing, encodings and line ends.

mod encoding;
mod gunzip;

pub(super) use encoding::{Decoder, to_text};
pub(super) use gunzip::{MAGIC, Unpacker};

use crate::i18n::{Said, say};
use std::borrow::Cow;

/// The number of bytes by which a text is recognised, and that [`is_read`](super::is_read) needs.
pub const PREVIEW: usize = 128 << 10;

/// The text of a whole file, however it was saved: packed with gzip or not, in UTF-8, UTF-16 or Windows-1252, with any line ends.
/// The result has no byte-order mark, and its lines end with `\n`.
///
/// # Errors
/// A sentence that says why it is no text, or that it has more than `bytes_max` bytes.
pub fn text(bytes: &[u8], bytes_max: usize) -> Result<String, Said> {
    let (mut unpacker, mut decoder, mut decoded) = (Unpacker::default(), Decoder::default(), Vec::new());
    let too_long = || say!("file-too-long", most = bytes_max.to_string());
    let mut take = |piece: &[u8]| {
        decoder.take(piece, &mut decoded)?;
        if decoder.nuls + decoded.len() > bytes_max { Err(too_long()) } else { Ok(()) }
    };
    bytes.chunks(1 << 20).try_for_each(|piece| unpacker.take(piece, &mut take))?;
    // A history without its end could get the wrong verdict.
    if unpacker.finish(&mut take)?.is_some() {
        return Err(say!("foreign-gzip-damaged"));
    }
    decoder.finish(&mut decoded)?;
    if decoded.len() > bytes_max {
        return Err(too_long());
    }
    String::from_utf8(decoded).or_else(|error| match encoding::is_western(error.as_bytes()) {
        true => Ok(to_text(error.as_bytes()).into_owned()),
        false => Err(say!("file-unknown-encoding", byte = error.utf8_error().valid_up_to().to_string())),
    })
}

/// The text of as much of a file as its first bytes hold; empty if it is no text.
#[must_use]
pub fn preview(head: &[u8]) -> String {
    let (mut decoder, mut decoded) = (Decoder::default(), Vec::new());
    match decoder.take(&unpacked(head), &mut decoded).and_then(|()| decoder.finish(&mut decoded)) {
        Ok(()) => to_text(&decoded).into_owned(),
        Err(_) => String::new(),
    }
}

/// The first bytes of a file, unpacked if they are packed.
pub(super) fn unpacked(head: &[u8]) -> Vec<u8> {
    if !head.starts_with(&MAGIC) {
        return head.to_vec();
    }
    let mut bytes = Vec::new();
    // The error only stops the unpacking.
    let _ = Unpacker::default().take(head, &mut |piece| {
        bytes.extend_from_slice(piece);
        if bytes.len() < PREVIEW { Ok(()) } else { Err(say!("foreign-record-too-long")) }
    });
    bytes
}

/// A line without the escape sequences that colour it on a terminal.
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
