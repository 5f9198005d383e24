//! Encodes a run in a URL fragment, which browsers never send to a server.
//!
//! A link is `#w1.` followed by the document's JSON, as a zlib stream (RFC 1950, with a checksum) in unpadded
//! base64url (RFC 4648 §5). The number is the version of this encoding. A link holds only the current branch.
//! A note for the recipient may follow after `&note=`, and is not part of the run.
//!
//! `#l1.` holds a lesson's text instead, and `#c1.` a learner's code.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};

/// The link version that is written. Earlier versions can be read too.
pub const LINK: u32 = 1;
/// The most characters after the `#`. Chromium shows no address above 32,768 characters, and many chat and
/// mail programs stop at 2,000 to 8,000.
pub const LINK_MAX: usize = 32_000;
/// The first letter of a link to a run.
const RUN: char = 'w';
/// The first letter of a link to a lesson.
const LESSON: char = 'l';
/// The first letter of a link to a learner's code.
const CODE: char = 'c';
/// Separates the run in a link from a percent-encoded note for the recipient.
pub const NOTE: &str = "&note=";
/// The most bytes of JSON in a link, which guards against decompression bombs.
pub const LINK_JSON_MAX: usize = 4 << 20;
/// The compression level, out of 10.
const LEVEL: u8 = 9;

/// Why a run does not fit into a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareLinkTooLong {
    /// The link would have this many characters.
    Characters(usize),
    /// The run has this many bytes before compression.
    Bytes(usize),
}

impl fmt::Display for ShareLinkTooLong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            ShareLinkTooLong::Characters(count) => {
                say!("error-link-would-be-too-long", count, most = LINK_MAX)
            }
            ShareLinkTooLong::Bytes(count) => say!("error-link-of-too-much", count, most = LINK_JSON_MAX),
        }
        .fmt(f)
    }
}

impl std::error::Error for ShareLinkTooLong {}

/// Why a link can't be opened. Its text says what was wrong and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// A later version of Wavetank made the link.
    Newer(u32),
    /// The version is 0, which has never existed.
    NoVersion,
    /// The link has this many characters, more than [`LINK_MAX`].
    TooLong(usize),
    /// An invalid character and its position, from 1.
    Foreign(char, usize),
    /// The link is truncated.
    CutOff,
    /// The compressed data is corrupt.
    Damaged,
    /// The link decompresses to more than [`LINK_JSON_MAX`] bytes.
    Bomb,
}

impl LinkError {
    /// Returns the message for users, which says what is wrong and what to do.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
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

/// Whether the text, or its part after the first `#`, begins with `w` and a version. The link may still be
/// damaged.
#[must_use]
pub fn is_link(text: &str) -> bool {
    split_version(text, RUN).is_some()
}

/// Splits a link that begins with `letter` into its version's digits and the rest.
fn split_version(text: &str, letter: char) -> Option<(&str, &str)> {
    let text = text.trim();
    let text = text.split_once('#').map_or(text, |(_, hash)| hash).strip_prefix(letter)?;
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    (end > 0).then(|| text.split_at(end))
}

/// Decodes the document's JSON. `None` if the text is not a link to a run.
pub(super) fn unpack(text: &str) -> Option<Result<String, LinkError>> {
    let (version, rest) = split_version(text, RUN)?;
    Some(decode_payload(version, rest.split_once(NOTE).map_or(rest, |(run, _)| run)))
}

/// Decodes a lesson's text. `None` if the text is not a link to a lesson.
#[must_use]
pub fn lesson(text: &str) -> Option<Result<String, LinkError>> {
    split_version(text, LESSON).map(|(version, rest)| decode_payload(version, rest))
}

/// Decodes a learner's code. `None` if the text is not a link to code.
#[must_use]
pub fn code(text: &str) -> Option<Result<String, LinkError>> {
    split_version(text, CODE).map(|(version, rest)| decode_payload(version, rest))
}

fn decode_payload(version: &str, rest: &str) -> Result<String, LinkError> {
    match version.parse().unwrap_or(u32::MAX) {
        0 => return Err(LinkError::NoVersion),
        newer if newer > LINK => return Err(LinkError::Newer(newer)),
        _ => {}
    }

    let prefix_len = 1 + version.len();
    let count = prefix_len + rest.chars().count();
    if count > LINK_MAX {
        return Err(LinkError::TooLong(count));
    }

    let Some(letters) = rest.strip_prefix('.') else {
        return Err(rest.chars().next().map_or(LinkError::CutOff, |c| LinkError::Foreign(c, prefix_len + 1)));
    };

    // Ignore the parameters that some mail programs append to the whole URL, after its fragment.
    let letters = match letters.split_once(['?', '&']) {
        Some((own, appended)) if appended.contains('=') => own,
        _ => letters,
    };
    // Ignore punctuation copied from the surrounding text, such as a bracket or a full stop.
    let letters = letters.trim_end_matches(|c| !is_base64url(c));
    let bytes = decode_base64url(letters).map_err(|why| match why {
        LinkError::Foreign(character, place) => LinkError::Foreign(character, prefix_len + 1 + place),
        why => why,
    })?;

    let json = decompress_to_vec_zlib_with_limit(&bytes, LINK_JSON_MAX).map_err(|why| match why.status {
        TINFLStatus::HasMoreOutput => LinkError::Bomb,
        TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => LinkError::CutOff,
        _ => LinkError::Damaged,
    })?;
    String::from_utf8(json).map_err(|_| LinkError::Damaged)
}

fn is_base64url(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_')
}

fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes unpadded base64url.
fn decode_base64url(text: &str) -> Result<Vec<u8>, LinkError> {
    // The library reports bytes, but the user needs the first wrong character.
    if let Some((position, character)) = (1..).zip(text.chars()).find(|&(_, c)| !is_base64url(c)) {
        return Err(LinkError::Foreign(character, position));
    }

    // All other errors are leftover bits that make no whole byte.
    URL_SAFE_NO_PAD.decode(text).map_err(|_| LinkError::CutOff)
}

/// Compresses a document's JSON into a URL fragment, without the `#`.
///
/// # Errors
/// If the link would be too long.
pub(super) fn pack(json: &str) -> Result<String, ShareLinkTooLong> {
    link_of(&compress_to_vec_zlib(json.as_bytes(), LEVEL))
}

/// Encodes a document's zlib-compressed JSON as a URL fragment, without the `#`.
///
/// # Errors
/// If the link would be too long.
pub fn link_of(packed: &[u8]) -> Result<String, ShareLinkTooLong> {
    format_link(RUN, packed)
}

/// Encodes a zlib-compressed lesson as a URL fragment, without the `#`.
///
/// # Errors
/// If the link would be too long.
pub fn link_of_lesson(packed: &[u8]) -> Result<String, ShareLinkTooLong> {
    format_link(LESSON, packed)
}

/// Encodes a learner's zlib-compressed code as a URL fragment, without the `#`.
///
/// # Errors
/// If the link would be too long.
pub fn link_of_code(packed: &[u8]) -> Result<String, ShareLinkTooLong> {
    format_link(CODE, packed)
}

fn format_link(letter: char, packed: &[u8]) -> Result<String, ShareLinkTooLong> {
    let link = format!("{letter}{LINK}.{}", encode(packed));
    if link.len() > LINK_MAX { Err(ShareLinkTooLong::Characters(link.len())) } else { Ok(link) }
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
            assert_eq!(decode_base64url(letters).unwrap(), text.as_bytes());
        }
        let all: Vec<u8> = (0..=255).collect();
        assert_eq!(decode_base64url(&encode(&all)).unwrap(), all);
        assert!(encode(&[0xfb, 0xff, 0xbf]) == "-_-_");
    }

    #[test]
    fn parameters_after_a_link_are_ignored() {
        for appended in ["", "?utm_source=mail", "&ref=a&b=c"] {
            assert_eq!(code(&format!("#c1.eJwryUjNLCoGAAjsApA{appended}")), Some(Ok("theirs".into())));
        }
    }

    #[test]
    fn letters_that_nothing_writes_are_not_read() {
        // Too few for a byte; bits that mean nothing; padding; another alphabet.
        for text in ["Z", "Zm9vY", "Zh", "Zm9"] {
            assert_eq!(decode_base64url(text), Err(LinkError::CutOff), "{text}");
        }
        for (text, character, place) in [("Zg==", '=', 3), ("+/", '+', 1), ("Zm 8", ' ', 3), ("Zmé", 'é', 3)]
        {
            assert_eq!(decode_base64url(text), Err(LinkError::Foreign(character, place)), "{text}");
        }
    }
}
