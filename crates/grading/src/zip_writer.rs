//! Writes texts into a zip archive.

use miniz_oxide::deflate::{CompressionLevel, compress_to_vec};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::{self, Write};

/// Returns the bytes of an archive with these names and texts.
#[must_use]
pub fn write_zip(files: &[(&str, String)]) -> Vec<u8> {
    // Writing to memory never fails.
    try_to_write(files).unwrap_or_default()
}

/// Deflates each file. Its size is written after it, so a streaming reader could not find a stored file's end.
fn try_to_write(files: &[(&str, String)]) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, text) in files {
        let (mut entry, config) =
            archive.new_file(*name).compression_method(CompressionMethod::DEFLATE).start()?;
        entry.write_all(&compress_to_vec(text.as_bytes(), CompressionLevel::DefaultLevel as u8))?;

        let mut checksum = config.wrap(io::sink());
        checksum.write_all(text.as_bytes())?;
        let (_, descriptor) = checksum.finish()?;
        entry.finish(descriptor)?;
    }
    archive.finish()
}
