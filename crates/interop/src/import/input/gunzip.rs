//! Decompresses gzip files (RFC 1952) chunk by chunk.

use flate2::write::MultiGzDecoder;
use std::io::{ErrorKind, Write};
use std::mem::take;
use wavetank_base::i18n::{LocalizedText, say};

/// The first bytes of every gzip file.
pub(in crate::import) const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];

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
    Packed(Box<MultiGzDecoder<Vec<u8>>>),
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
            AutoDecompressor::Packed(decoder) => return decompress(decoder, piece, out),
            AutoDecompressor::Empty => piece.to_vec(),
            AutoDecompressor::Begun(begin) => [begin.as_slice(), piece].concat(),
        };
        if begin.len() < MAGIC.len() {
            *self = AutoDecompressor::Begun(begin);
            return Ok(());
        }

        *self = if begin.starts_with(&MAGIC) {
            AutoDecompressor::Packed(Box::new(MultiGzDecoder::new(Vec::new())))
        } else {
            AutoDecompressor::Plain
        };
        self.feed(&begin, out)
    }

    /// Ends the stream. Returns a warning if it was truncated.
    ///
    /// # Errors
    /// When the gzip data is damaged, or `out` fails.
    pub(in crate::import) fn finish(
        self,
        out: DecompressedChunkCallback,
    ) -> Result<Option<LocalizedText>, LocalizedText> {
        match self {
            AutoDecompressor::Begun(begin) => out(&begin).map(|()| None),
            AutoDecompressor::Packed(mut decoder) => {
                let end = decoder.try_finish();
                out(decoder.get_ref())?;
                match end {
                    Ok(()) => Ok(None),
                    Err(why) if why.kind() == ErrorKind::UnexpectedEof => {
                        Ok(Some(say!("foreign-gzip-cut-off")))
                    }
                    Err(_) => Err(say!("foreign-gzip-damaged")),
                }
            }
            AutoDecompressor::Empty | AutoDecompressor::Plain => Ok(None),
        }
    }
}

/// Passes the output on after each write, so that a highly compressed chunk never fills the memory.
fn decompress(
    decoder: &mut MultiGzDecoder<Vec<u8>>,
    mut piece: &[u8],
    out: DecompressedChunkCallback,
) -> Result<(), LocalizedText> {
    while !piece.is_empty() {
        let used = decoder.write(piece).map_err(|_| say!("foreign-gzip-damaged"))?;
        piece = &piece[used..];
        out(&take(decoder.get_mut()))?;
    }
    Ok(())
}
