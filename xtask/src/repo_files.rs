//! The repository's paths, and helpers that read, write and list its files.

use crate::subprocess::TaskResult;
use std::fs::{self, DirEntry};
use std::io;
use std::path::{Path, PathBuf};

/// Returns the repository's root. Cargo's variable at run time is preferred, since this program may have been
/// built in another checkout that shares the target folder.
pub fn root() -> PathBuf {
    let manifest = std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
    let xtask = PathBuf::from(manifest);
    xtask.parent().expect("xtask lies in the repository's root").to_path_buf()
}

/// Where cargo builds: `CARGO_TARGET_DIR`, else `target`.
pub fn target_dir() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(folder) => root().join(folder),
        None => root().join("target"),
    }
}

/// Reads a text file, given by its path from the repository's root.
pub fn read(path: impl AsRef<Path>) -> TaskResult<String> {
    let path = path.as_ref();
    fs::read_to_string(root().join(path))
        .map_err(|error| format!("{} cannot be read: {error}.", path.display()))
}

/// Writes a file, and creates its folder if needed.
pub fn write(path: &Path, text: &str) -> TaskResult {
    let folder = path.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(path, text))
        .map_err(|error| format!("{} cannot be written: {error}.", path.display()))
}

/// Copies a file, or a folder without its hidden files.
pub fn copy(from: &Path, to: &Path) -> TaskResult {
    let cannot = |error| format!("{} cannot be copied: {error}.", from.display());
    if !from.is_dir() {
        return fs::copy(from, to).map(drop).map_err(cannot);
    }
    fs::create_dir_all(to).map_err(cannot)?;
    for entry in read_visible(from).map_err(cannot)? {
        copy(&entry.path(), &to.join(entry.file_name()))?;
    }
    Ok(())
}

/// Every Rust file of the product, with its path from the root and its text.
pub fn sources() -> TaskResult<Vec<(PathBuf, String)>> {
    Ok([rust_files("src")?, rust_files("crates")?].concat())
}

/// The Rust files below a folder, each with its path from the root and its text.
///
/// # Errors
/// If the folder has no Rust files, since a check that reads nothing would pass.
pub fn rust_files(folder: &str) -> TaskResult<Vec<(PathBuf, String)>> {
    let root = root();
    let found = files(&root.join(folder), ".rs");
    if found.is_empty() {
        return Err(format!("there are no Rust files in {folder}."));
    }
    found.iter().map(|path| Ok((path.strip_prefix(&root).unwrap_or(path).into(), read(path)?))).collect()
}

/// All files below `folder` whose name ends in `ending`, in a fixed order.
pub fn files(folder: &Path, ending: &str) -> Vec<PathBuf> {
    let below = entries(folder).into_iter().filter(|path| path.is_dir() && !path.ends_with("node_modules"));
    let mut found: Vec<PathBuf> = below.flat_map(|path| files(&path, ending)).collect();
    found.extend(files_in(folder, ending));
    found.sort();
    found
}

/// The files in `folder` itself whose name ends in `ending`, in a fixed order.
pub fn files_in(folder: &Path, ending: &str) -> Vec<PathBuf> {
    let ends = |path: &PathBuf| path.is_file() && path.to_string_lossy().ends_with(ending);
    let mut found: Vec<PathBuf> = entries(folder).into_iter().filter(ends).collect();
    found.sort();
    found
}

/// Lists a folder's visible entries. Empty if the folder does not exist.
pub fn entries(folder: &Path) -> Vec<PathBuf> {
    read_visible(folder).unwrap_or_default().iter().map(DirEntry::path).collect()
}

/// Reads a folder without its hidden files, such as the `.DS_Store` and `._NAME` that macOS leaves.
pub fn read_visible(folder: &Path) -> io::Result<Vec<DirEntry>> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.retain(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
    Ok(entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_files_are_neither_listed_nor_copied() {
        let folder = std::env::temp_dir().join(format!("wavetank-hidden-{}", std::process::id()));
        let words = folder.join("words");
        for name in [".DS_Store", "en/._a.ftl", "en/a.ftl"] {
            write(&words.join(name), "").unwrap();
        }
        assert_eq!(entries(&words), [words.join("en")]);
        assert_eq!(files(&words, ".ftl"), [words.join("en/a.ftl")]);

        copy(&words, &folder.join("copy")).unwrap();
        assert_eq!(fs::read_dir(folder.join("copy/en")).unwrap().count(), 1);
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn a_folder_without_sources_is_an_error() {
        assert_eq!(rust_files("static").unwrap_err(), "there are no Rust files in static.");
        assert!(sources().unwrap().iter().any(|(path, _)| path == Path::new("crates/raft/src/node.rs")));
    }
}
