//! Walks through the files of a class, and through the archives among them.

use super::archive::{self, ARCHIVE_MAX};
use super::class_file::{ClassFile, SubmissionPath, is_archive, name_files};
use super::platform::Platform;
use crate::i18n::{Said, say};
use crate::learn::record::RECORD_MAX;
use std::collections::BTreeSet;

/// The most files of a class. A student's archive counts as one.
pub const FILES_MAX: usize = 5000;
/// The most files in a student's archive, and the most bytes that they unpack to. A larger one only gets a reason in its row.
const INNER_FILES_MAX: usize = 100;
const INNER_BYTES_MAX: u64 = 50_000_000;
/// The most files in the archives of all students.
const ALL_INNER_FILES_MAX: usize = 50_000;

type Read<'a> = &'a dyn Fn() -> Result<Vec<u8>, Said>;

/// Running totals of files and unpacked bytes, which are checked against the limits.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    files: usize,
    pub system_files: usize,
    /// Bytes unpacked from class archives. Students' own archives count separately, so that no student can
    /// use up the class's limit.
    unpacked_bytes: u64,
    inner_bytes: u64,
    inner_files: usize,
}

/// A file's bytes, or the reason why it can't be read.
type Content = Result<Vec<u8>, Said>;

/// Hands each file to `take`, with its path.
pub struct Walk<'a> {
    pub totals: &'a mut Totals,
    pub take: &'a mut dyn FnMut(&SubmissionPath, Content),
}

impl Walk<'_> {
    /// Visits a file of `size` bytes, or all files in it if its name ends in `.zip`. A file beyond the limits
    /// is not read.
    pub fn file(&mut self, path: &SubmissionPath, size: u64, read: Read) -> Result<(), Said> {
        let is_students = Platform::ALL.iter().any(|it| it.submitter(&path.whole).is_some());
        if is_students || !is_archive(&path.name) {
            return self.submission(path, size, read);
        }
        // An archive that no platform has named may hold a part of the class. If it is too large, it only gets a row.
        let result = within_limit(&path.name, size, read).and_then(|bytes| self.class(path, &bytes, &|_| ()));
        result.or_else(|why| self.submission(path, 0, &|| Err(why.clone())))
    }

    /// Visits all files of a class. `read` takes an index into `files`, and `progress` a percentage.
    pub fn visit_all(
        &mut self,
        files: &[ClassFile],
        read: &dyn Fn(usize) -> Content,
        progress: &dyn Fn(usize),
    ) -> Result<(), Said> {
        if let [file] = files
            && file.is_chosen_archive()
        {
            let result = within_limit(&file.whole_path, file.size, &|| read(0))
                .and_then(|bytes| self.visit_sole_archive(&file.whole_path, &bytes, progress));
            let name = file.below.as_deref().unwrap_or(&file.argument);
            return result.map_err(|why| say!("grade-refused", file = name, why));
        }

        for (at, path) in name_files(files).iter().enumerate() {
            progress(100 * at / files.len());
            self.file(path, files[at].size, &|| read(at))?;
        }
        Ok(())
    }

    /// Visits an archive that is the only input: the whole class's, or one student's. The rows' names omit the archive's.
    fn visit_sole_archive(&mut self, path: &str, bytes: &[u8], progress: &dyn Fn(usize)) -> Result<(), Said> {
        let (entries, _) = archive::entries(bytes, FILES_MAX)?;
        let ids: BTreeSet<&str> = entries
            .iter()
            .flat_map(|entry| Platform::ALL.map(|platform| platform.submitter(&entry.path)))
            .flatten()
            .map(|submitter| submitter.id)
            .collect();

        // With several students inside, the archive is the teacher's, whatever its name looks like.
        let whole = if ids.len() > 1 { String::new() } else { path.into() };
        self.class(&SubmissionPath { name: String::new(), whole }, bytes, progress)
    }

    /// Visits each submission in a class's archive, or none if the archive exceeds the limits.
    fn class(&mut self, folder: &SubmissionPath, bytes: &[u8], progress: &dyn Fn(usize)) -> Result<(), Said> {
        let (entries, system_files) = archive::entries(bytes, FILES_MAX)?;
        if self.totals.files + entries.len() > FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }
        let sizes =
            entries.iter().filter(|entry| entry.size <= size_limit(&entry.path)).map(|entry| entry.size);
        self.totals.unpacked_bytes = unpacked(self.totals.unpacked_bytes + sizes.sum::<u64>())?;
        self.totals.system_files += system_files;

        for (done, entry) in entries.iter().enumerate() {
            progress(100 * done / entries.len());
            self.submission(&folder.join(&entry.path), entry.size, &|| entry.read())?;
        }
        Ok(())
    }

    /// Visits a file that one student has handed in.
    fn submission(&mut self, path: &SubmissionPath, size: u64, read: Read) -> Result<(), Said> {
        if self.totals.files >= FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }
        if archive::is_system_file(&path.name) {
            self.totals.system_files += 1;
            return Ok(());
        }

        self.totals.files += 1;
        match within_limit(&path.name, size, read) {
            Ok(bytes) if is_archive(&path.name) => {
                self.students_archive(path, &bytes).unwrap_or_else(|why| (self.take)(path, Err(why)));
            }
            bytes => (self.take)(path, bytes),
        }
        Ok(())
    }

    /// Visits the files in a student's own archive. Archives nested inside it are not unpacked.
    fn students_archive(&mut self, path: &SubmissionPath, bytes: &[u8]) -> Result<(), Said> {
        let (entries, system_files) = archive::entries(bytes, INNER_FILES_MAX)?;
        let size: u64 =
            entries.iter().map(|entry| entry.size).filter(|size| *size <= RECORD_MAX as u64).sum();
        if size > INNER_BYTES_MAX {
            return Err(say!("grade-inner-too-large", megabytes = INNER_BYTES_MAX / 1_000_000));
        }
        if self.totals.inner_files + entries.len() > ALL_INNER_FILES_MAX {
            return Err(say!("grade-too-many", most = ALL_INNER_FILES_MAX));
        }

        self.totals.inner_bytes = unpacked(self.totals.inner_bytes + size)?;
        self.totals.inner_files += entries.len();
        self.totals.system_files += system_files;
        for entry in entries {
            (self.take)(&path.join(&entry.path), within_limit("", entry.size, &|| entry.read()));
        }
        Ok(())
    }
}

fn size_limit(path: &str) -> u64 {
    if is_archive(path) { ARCHIVE_MAX } else { RECORD_MAX as u64 }
}

/// Reads a file, unless it exceeds the size limit for its type.
fn within_limit(path: &str, size: u64, read: Read) -> Content {
    let most = size_limit(path);
    if size > most { Err(say!("file-too-long", most = most.to_string())) } else { read() }
}

/// A sum of unpacked bytes, if it is within the limit.
fn unpacked(bytes: u64) -> Result<u64, Said> {
    let too_large = || say!("grade-unpacks-too-large", megabytes = archive::UNPACKED_MAX / 1_000_000);
    (bytes <= archive::UNPACKED_MAX).then_some(bytes).ok_or_else(too_large)
}
