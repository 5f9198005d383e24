//! Walks through the files of a class, and through the archives among them.

use super::archive::{self, ARCHIVE_MAX};
use crate::i18n::{Said, say};
use crate::learn::record::RECORD_MAX;

/// The most files of a class, those in archives included.
pub const FILES_MAX: usize = 5000;
/// The most files in an archive within an archive, so that one student can't use up the limit of the class.
const INNER_FILES_MAX: usize = 100;

type Read<'a> = &'a dyn Fn() -> Result<Vec<u8>, Said>;

/// What counts against the limits of a class, and what was left out.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    files: usize,
    pub system_files: usize,
    unpacked_bytes: u64,
}

/// A file's bytes, or the reason why it can't be read.
type Content = Result<Vec<u8>, Said>;

/// Hands each file to `take`, with its path.
pub struct Walk<'a> {
    pub totals: &'a mut Totals,
    pub take: &'a mut dyn FnMut(&str, Content),
}

impl Walk<'_> {
    /// A file of `size` bytes, or all files in it if its name ends in `.zip`. It is read only if it is within the limits.
    pub fn file(&mut self, path: &str, size: u64, read: Read) -> Result<(), Said> {
        self.file_within(path, size, read, 0)
    }

    /// The archive of the whole class. `progress` hears how many of its files are done, in percent.
    pub fn archive(&mut self, bytes: &[u8], progress: &dyn Fn(usize)) -> Result<(), Said> {
        self.entries("", &archive::entries(bytes, FILES_MAX)?, 0, progress)
    }

    fn entries(
        &mut self,
        folder: &str,
        (entries, system_files): &(Vec<archive::Entry>, usize),
        depth: usize,
        progress: &dyn Fn(usize),
    ) -> Result<(), Said> {
        self.totals.system_files += system_files;
        let sizes = entries.iter().map(|entry| entry.size).filter(|size| *size <= ARCHIVE_MAX);
        self.totals.unpacked_bytes += sizes.sum::<u64>();
        if self.totals.unpacked_bytes > archive::UNPACKED_MAX {
            return Err(say!("grade-unpacks-too-large", megabytes = archive::UNPACKED_MAX / 1_000_000));
        }
        for (done, entry) in entries.iter().enumerate() {
            progress(100 * done / entries.len());
            self.file_within(&format!("{folder}{}", entry.path), entry.size, &|| entry.read(), depth + 1)?;
        }
        Ok(())
    }

    fn file_within(&mut self, path: &str, size: u64, read: Read, depth: usize) -> Result<(), Said> {
        if self.totals.files >= FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }
        if archive::is_system_file(path) {
            self.totals.system_files += 1;
            return Ok(());
        }
        // A student may have zipped the file, but nobody zips that again.
        let is_archive = path.to_lowercase().ends_with(".zip") && depth < 2;
        let most = if is_archive { ARCHIVE_MAX } else { RECORD_MAX as u64 };
        let bytes = if size > most { Err(say!("file-too-long", most = most.to_string())) } else { read() };
        let bytes = match bytes {
            Ok(bytes) if is_archive => {
                match archive::entries(&bytes, if depth == 0 { FILES_MAX } else { INNER_FILES_MAX }) {
                    Ok(entries) => return self.entries(&format!("{path}/"), &entries, depth, &|_| ()),
                    Err(why) => Err(why),
                }
            }
            bytes => bytes,
        };
        self.totals.files += 1;
        (self.take)(path, bytes);
        Ok(())
    }
}
