//! Lists the repository's folders for tests.

use std::fs::{self, DirEntry};
use std::path::Path;

/// Reads a folder without its hidden files, such as the `.DS_Store` and `._NAME` that macOS leaves. It is sorted, so
/// that a seed picks the same files on every machine.
pub fn read_visible(folder: impl AsRef<Path>) -> impl Iterator<Item = DirEntry> {
    let mut entries = Vec::from_iter(fs::read_dir(folder).expect("the folder exists").map(Result::unwrap));
    entries.sort_by_key(DirEntry::file_name);
    entries.into_iter().filter(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."))
}
