//! The files in a zip archive. Nothing is written to a disk, and nothing is unpacked beyond the size that it declares.

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use percent_encoding::{CONTROLS, percent_encode};
use rawzip::{CompressionMethod, ZipArchive};
use wavetank_base::collections::sort_by;
use wavetank_base::i18n::{LocalizedText, say};

/// The size of the largest archive, in bytes.
pub const ARCHIVE_MAX: u64 = 200_000_000;
/// The most bytes that all archives of a class may unpack to.
pub(super) const UNPACKED_MAX: u64 = 500_000_000;

/// A file in an archive.
pub(super) struct ZipEntry<'a> {
    pub(super) path: String,
    pub(super) size: u64,
    method: CompressionMethod,
    is_encrypted: bool,
    crc: u32,
    data: &'a [u8],
}

/// Whether the bytes begin with a zip signature.
#[must_use]
pub fn is_zip(head: &[u8]) -> bool {
    head.starts_with(b"PK\x03\x04") || head.starts_with(b"PK\x05\x06")
}

/// Whether an operating system or git has made a file.
pub(super) fn is_system_file(path: &str) -> bool {
    let is_system = |name: &str| {
        name.starts_with("._")
            || ["__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini", ".git"].contains(&name)
    };
    path.split('/').any(is_system)
}

/// Returns an archive's files sorted by path, and the number of system files that were skipped. Fails if
/// there are none, or more than `most`.
pub(super) fn list_entries(bytes: &[u8], most: usize) -> Result<(Vec<ZipEntry<'_>>, usize), LocalizedText> {
    let damaged = |_| say!("grade-zip-damaged");
    let archive = ZipArchive::from_slice(bytes).map_err(damaged)?;
    let (mut records, mut entries, mut count, mut system_files) = (archive.entries(), Vec::new(), 0, 0);
    while let Some(record) = records.next_entry().map_err(damaged)? {
        count += 1;
        let path = decode_path(record.file_path().as_bytes());
        if record.is_dir() || is_system_file(&path) {
            system_files += usize::from(!record.is_dir());
            continue;
        }
        if entries.len() == most {
            return Err(say!("grade-too-many", most));
        }

        let range = archive.get_entry(record.wayfinder()).map(|entry| entry.compressed_data_range());
        let data = range
            .ok()
            .and_then(|(from, to)| bytes.get(usize::try_from(from).ok()?..usize::try_from(to).ok()?));
        entries.push(ZipEntry {
            path,
            size: record.uncompressed_size_hint(),
            method: record.compression_method(),
            is_encrypted: record.flags().is_encrypted(),
            crc: record.crc32(),
            data: data.unwrap_or_default(),
        });
    }

    if count < archive.entries_hint() {
        return Err(say!("grade-zip-damaged"));
    }
    sort_by(&mut entries, |one, other| one.path.cmp(&other.path));
    if entries.is_empty() { Err(say!("grade-zip-empty")) } else { Ok((entries, system_files)) }
}

/// A name that isn't UTF-8 is percent-encoded, so that it stays unique and no code page has to be guessed.
fn decode_path(bytes: &[u8]) -> String {
    let name =
        str::from_utf8(bytes).map_or_else(|_| percent_encode(bytes, CONTROLS).to_string(), String::from);
    name.replace('\\', "/")
}

impl ZipEntry<'_> {
    pub(super) fn read(&self) -> Result<Vec<u8>, LocalizedText> {
        let bytes = match self.method {
            _ if self.is_encrypted => return Err(say!("grade-zip-encrypted")),
            CompressionMethod::STORE => Some(self.data.to_vec()),
            CompressionMethod::DEFLATE => decompress_to_vec_with_limit(self.data, self.size as usize).ok(),
            _ => return Err(say!("grade-zip-method")),
        };
        let is_whole = |bytes: &Vec<u8>| bytes.len() as u64 == self.size && rawzip::crc32(bytes) == self.crc;
        bytes.filter(is_whole).ok_or_else(|| say!("grade-zip-damaged"))
    }
}
