//! A run as a link: all of it stands behind the `#` of the page's address, so no server ever sees it.
//!
//! `#w1.` and then, in the letters of base64url (RFC 4648 §5, without padding), the zlib stream (RFC 1950)
//! of the document's JSON. The number is the version of this packing; the stream ends with a checksum.
//! A link carries the branch that is shown and no other: whoever sends more sends a file. A note for the
//! recipient may follow, after `&note=`; it is no part of the run.
//!
//! A link to a lesson begins with `#l1.` and has the lesson's text in the place of the JSON.

use crate::i18n::{Said, say};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use std::fmt;

/// The version of links that this version writes. It reads this one and all before it.
pub const LINK: u32 = 1;
/// The longest link, in characters from the `w` on. Chromium shows no address above 32,768 characters, and a
/// chat or a mail program that takes longer ones is hard to find; many stop much earlier, at 2,000 to 8,000.
pub const LINK_MAX: usize = 32_000;
/// The letter by which a link to a run begins, one to a lesson, and one to a learner's code.
const RUN: char = 'w';
const LESSON: char = 'l';
const CODE: char = 'c';
/// What stands between the run in a link and a note for the recipient, which is percent-encoded.
pub const NOTE: &str = "&note=";
/// The most bytes of JSON in a link. It bounds what a few packed bytes can unfold into.
pub const LINK_JSON_MAX: usize = 4 << 20;
/// How hard to pack, of 10.
const LEVEL: u8 = 9;

/// Why a run does not fit into a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TooLong {
    /// The link would have this many characters.
    Characters(usize),
    /// The run has this many bytes before they are packed.
    Bytes(usize),
}

impl fmt::Display for TooLong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            TooLong::Characters(count) => say!("error-link-would-be-too-long", count, most = LINK_MAX),
            TooLong::Bytes(count) => say!("error-link-of-too-much", count, most = LINK_JSON_MAX),
        }
        .fmt(f)
    }
}

impl std::error::Error for TooLong {}

/// Why a link can't be opened. Its text says what was wrong and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// It was made by a later version.
    Newer(u32),
    /// It has a version number that no version had.
    NoVersion,
    /// It has this many characters, more than [`LINK_MAX`].
    TooLong(usize),
    /// A character that no link has, and its place from 1.
    Foreign(char, usize),
    /// Its end is missing.
    CutOff,
    /// Something in it was changed.
    Damaged,
    /// It unfolds into more than [`LINK_JSON_MAX`] bytes.
    Bomb,
}

impl LinkError {
    /// What was wrong and what to do, in whole sentences.
    #[must_use]
    pub fn said(&self) -> Said {
        match *self {
            LinkError::Newer(version) => say!("error-link-newer", version, known = LINK),
            LinkError::NoVersion => say!("error-link-no-version"),
            LinkError::TooLong(count) => say!("error-link-too-long", count, most = LINK_MAX),
            LinkError::Foreign(character, place) => {
                say!("error-link-character", place, character = character.escape_default().to_string())
            }
            LinkError::CutOff => say!("error-link-cut-off"),
            LinkError::Damaged => say!("error-link-damaged"),
            LinkError::Bomb => say!("error-link-unfolds", most = LINK_JSON_MAX),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for LinkError {}

/// Whether a text looks like a link: `w`, a version, and maybe more, at its beginning or behind the first `#`
/// in it. What looks like one may still be broken.
#[must_use]
pub fn is_link(text: &str) -> bool {
    find(text, RUN).is_some()
}

/// The version's digits and what follows.
fn find(text: &str, letter: char) -> Option<(&str, &str)> {
    let text = text.trim();
    let text = text.split_once('#').map_or(text, |(_, hash)| hash).strip_prefix(letter)?;
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    (end > 0).then(|| text.split_at(end))
}

/// The document's JSON in a link; nothing where there is no link.
pub(super) fn unpack(text: &str) -> Option<Result<String, LinkError>> {
    let (version, rest) = find(text, RUN)?;
    Some(unfold(version, rest.split_once(NOTE).map_or(rest, |(run, _)| run)))
}

/// The lesson in a link; nothing where there is no link to one.
#[must_use]
pub fn lesson(text: &str) -> Option<Result<String, LinkError>> {
    find(text, LESSON).map(|(version, rest)| unfold(version, rest))
}

/// A learner's code in a link; nothing where there is no link to any.
#[doc(hidden)]
#[must_use]
pub fn code(text: &str) -> Option<Result<String, LinkError>> {
    find(text, CODE).map(|(version, rest)| unfold(version, rest))
}

fn unfold(version: &str, rest: &str) -> Result<String, LinkError> {
    match version.parse().unwrap_or(u32::MAX) {
        0 => return Err(LinkError::NoVersion),
        newer if newer > LINK => return Err(LinkError::Newer(newer)),
        _ => {}
    }
    let head = 1 + version.len();
    let count = head + rest.chars().count();
    if count > LINK_MAX {
        return Err(LinkError::TooLong(count));
    }
    let letters = match rest.strip_prefix('.') {
        Some(letters) => letters,
        None => {
            return Err(rest.chars().next().map_or(LinkError::CutOff, |c| LinkError::Foreign(c, head + 1)));
        }
    };
    // A bracket or a full stop that the text around the link has left on it.
    let letters = letters.trim_end_matches(|c| value(c).is_none());
    let bytes = decode(letters).map_err(|why| match why {
        LinkError::Foreign(character, place) => LinkError::Foreign(character, head + 1 + place),
        why => why,
    })?;
    let json = decompress_to_vec_zlib_with_limit(&bytes, LINK_JSON_MAX).map_err(|why| match why.status {
        TINFLStatus::HasMoreOutput => LinkError::Bomb,
        TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => LinkError::CutOff,
        _ => LinkError::Damaged,
    })?;
    String::from_utf8(json).map_err(|_| LinkError::Damaged)
}

/// The 64 letters of base64url.
const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Six bits of a letter.
fn value(letter: char) -> Option<u32> {
    let letter = u8::try_from(letter).ok()?;
    LETTERS.iter().position(|&one| one == letter).map(|value| value as u32)
}

/// Bytes in letters. Written out here: a library for it would cost the page five times as much.
fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for chunk in bytes.chunks(3) {
        let bits = (0..3).fold(0, |bits, n| bits << 8 | usize::from(chunk.get(n).copied().unwrap_or(0)));
        let letters = (0..=chunk.len()).map(|n| char::from(LETTERS[bits >> (18 - 6 * n) & 63]));
        text.extend(letters);
    }
    text
}

/// What [`encode`] has written, and nothing else.
fn decode(text: &str) -> Result<Vec<u8>, LinkError> {
    let mut bytes = Vec::with_capacity(text.len() / 4 * 3 + 2);
    let (mut bits, mut count) = (0_u32, 0);
    for (place, character) in (1..).zip(text.chars()) {
        let letter = value(character).ok_or(LinkError::Foreign(character, place))?;
        bits = bits << 6 | letter;
        count += 6;
        if count >= 8 {
            count -= 8;
            bytes.push((bits >> count) as u8);
            bits &= (1 << count) - 1;
        }
    }
    // Bits are left that make no byte: letters are missing.
    if count == 6 || bits != 0 { Err(LinkError::CutOff) } else { Ok(bytes) }
}

/// The link, from the `w` on, of a document's JSON. The page has the browser do the packing, which saves the code
/// for it, and calls [`link_of`] itself.
///
/// # Errors
/// When it is too long.
pub(super) fn pack(json: &str) -> Result<String, TooLong> {
    link_of(&compress_to_vec_zlib(json.as_bytes(), LEVEL))
}

/// The link, from the `w` on, of a document's JSON that was packed as a zlib stream.
///
/// # Errors
/// When it is too long.
pub fn link_of(packed: &[u8]) -> Result<String, TooLong> {
    written(RUN, packed)
}

/// The link, from the `l` on, of a lesson that was packed as a zlib stream.
///
/// # Errors
/// When it is too long.
pub fn link_of_lesson(packed: &[u8]) -> Result<String, TooLong> {
    written(LESSON, packed)
}

/// The link, from the `c` on, of a learner's code that was packed as a zlib stream.
///
/// # Errors
/// When it is too long.
#[doc(hidden)]
pub fn link_of_code(packed: &[u8]) -> Result<String, TooLong> {
    written(CODE, packed)
}

fn written(letter: char, packed: &[u8]) -> Result<String, TooLong> {
    let link = format!("{letter}{LINK}.{}", encode(packed));
    if link.len() > LINK_MAX { Err(TooLong::Characters(link.len())) } else { Ok(link) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_are_those_of_rfc_4648() {
        let table =
            [("", ""), ("f", "Zg"), ("fo", "Zm8"), ("foo", "Zm9v"), ("foob", "Zm9vYg"), ("fooba", "Zm9vYmE")];
        for (text, letters) in table {
            assert_eq!(encode(text.as_bytes()), letters);
            assert_eq!(decode(letters).unwrap(), text.as_bytes());
        }
        let all: Vec<u8> = (0..=255).collect();
        assert_eq!(decode(&encode(&all)).unwrap(), all);
        assert!(encode(&[0xfb, 0xff, 0xbf]) == "-_-_");
    }

    #[test]
    fn letters_that_nothing_writes_are_not_read() {
        // Too few for a byte; bits that mean nothing; padding; another alphabet.
        for text in ["Z", "Zm9vY", "Zh", "Zm9"] {
            assert_eq!(decode(text), Err(LinkError::CutOff), "{text}");
        }
        for (text, character, place) in [("Zg==", '=', 3), ("+/", '+', 1), ("Zm 8", ' ', 3), ("Zmé", 'é', 3)]
        {
            assert_eq!(decode(text), Err(LinkError::Foreign(character, place)), "{text}");
        }
    }
}
