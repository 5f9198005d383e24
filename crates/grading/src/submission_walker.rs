//! Walks through the files of a class, and through the archives among them.

use super::submission_file_names::LearningPlatform;
use super::submitted_file::{SubmissionPath, SubmittedFile, is_archive, name_files};
use super::zip_reader::{self, ARCHIVE_MAX};
use crate::i18n::{LocalizedText, say};
use crate::learn::progress::RECORD_MAX;
use std::collections::BTreeSet;

/// The most files of a class. A student's archive counts as one.
pub const FILES_MAX: usize = 5000;
/// The most files in a student's archive, and the most bytes that they unpack to. A larger one only gets a reason in its row.
const INNER_FILES_MAX: usize = 100;
const INNER_BYTES_MAX: u64 = 50_000_000;
/// The most files in the archives of all students.
const ALL_INNER_FILES_MAX: usize = 50_000;

type ReadFileFn<'a> = &'a dyn Fn() -> Result<Vec<u8>, LocalizedText>;

/// Running totals of files and unpacked bytes, which are checked against the limits.
#[derive(Clone, Copy, Debug, Default)]
pub struct UnpackTotals {
    files: usize,
    pub system_files: usize,
    /// Bytes unpacked from class archives. Students' own archives count separately, so that no student can
    /// use up the class's limit.
    unpacked_bytes: u64,
    inner_bytes: u64,
    inner_files: usize,
}

/// A file's bytes, or the reason why it can't be read.
type FileReadResult = Result<Vec<u8>, LocalizedText>;

/// Hands each file to `take`, with its path.
pub struct SubmissionWalker<'a> {
    pub totals: &'a mut UnpackTotals,
    pub take: &'a mut dyn FnMut(&SubmissionPath, FileReadResult),
}

impl SubmissionWalker<'_> {
    /// Visits a file of `size` bytes, or all files in it if its name ends in `.zip`. A file beyond the limits
    /// is not read.
    pub fn visit_file(
        &mut self,
        path: &SubmissionPath,
        size: u64,
        read: ReadFileFn,
    ) -> Result<(), LocalizedText> {
        let is_students = LearningPlatform::ALL.iter().any(|it| it.submitter(&path.whole).is_some());
        if is_students || !is_archive(&path.name) {
            return self.visit_submission(path, size, read);
        }
        // An archive that no platform has named may hold a part of the class. If it is too large, it only gets a row.
        let result = read_within_limit(&path.name, size, read)
            .and_then(|bytes| self.visit_class_archive(path, &bytes, &|_| ()));
        result.or_else(|why| self.visit_submission(path, 0, &|| Err(why.clone())))
    }

    /// Visits all students' files. `read` takes an index into `files`, and `progress` a percentage.
    pub fn visit_all(
        &mut self,
        files: &[SubmittedFile],
        read: &dyn Fn(usize) -> FileReadResult,
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        if let [file] = files
            && file.is_chosen_archive()
        {
            let result = read_within_limit(&file.whole_path, file.size, &|| read(0))
                .and_then(|bytes| self.visit_sole_archive(&file.whole_path, &bytes, progress));
            let name = file.below.as_deref().unwrap_or(&file.argument);
            return result.map_err(|why| say!("grade-refused", file = name, why));
        }

        for (at, path) in name_files(files).iter().enumerate() {
            progress(100 * at / files.len());
            self.visit_file(path, files[at].size, &|| read(at))?;
        }
        Ok(())
    }

    /// Visits an archive that is the only input: the whole class's, or one student's. The rows' names omit the archive's.
    fn visit_sole_archive(
        &mut self,
        path: &str,
        bytes: &[u8],
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        let (entries, _) = zip_reader::list_entries(bytes, FILES_MAX)?;
        let ids: BTreeSet<&str> = entries
            .iter()
            .flat_map(|entry| LearningPlatform::ALL.map(|platform| platform.submitter(&entry.path)))
            .flatten()
            .map(|submitter| submitter.id)
            .collect();

        // With several students inside, the archive is the teacher's, whatever its name looks like.
        let whole = if ids.len() > 1 { String::new() } else { path.into() };
        self.visit_class_archive(&SubmissionPath { name: String::new(), whole }, bytes, progress)
    }

    /// Visits each submission in a class's archive, or none if the archive exceeds the limits.
    fn visit_class_archive(
        &mut self,
        folder: &SubmissionPath,
        bytes: &[u8],
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        let (entries, system_files) = zip_reader::list_entries(bytes, FILES_MAX)?;
        if self.totals.files + entries.len() > FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }
        let sizes =
            entries.iter().filter(|entry| entry.size <= size_limit(&entry.path)).map(|entry| entry.size);
        self.totals.unpacked_bytes = check_unpacked_size(self.totals.unpacked_bytes + sizes.sum::<u64>())?;
        self.totals.system_files += system_files;

        for (done, entry) in entries.iter().enumerate() {
            progress(100 * done / entries.len());
            self.visit_submission(&folder.join(&entry.path), entry.size, &|| entry.read())?;
        }
        Ok(())
    }

    /// Visits a file that one student has handed in.
    fn visit_submission(
        &mut self,
        path: &SubmissionPath,
        size: u64,
        read: ReadFileFn,
    ) -> Result<(), LocalizedText> {
        if self.totals.files >= FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }
        if zip_reader::is_system_file(&path.name) {
            self.totals.system_files += 1;
            return Ok(());
        }

        self.totals.files += 1;
        match read_within_limit(&path.name, size, read) {
            Ok(bytes) if is_archive(&path.name) => {
                self.visit_student_archive(path, &bytes).unwrap_or_else(|why| (self.take)(path, Err(why)));
            }
            bytes => (self.take)(path, bytes),
        }
        Ok(())
    }

    /// Visits the files in a student's own archive. Archives nested inside it are not unpacked.
    fn visit_student_archive(&mut self, path: &SubmissionPath, bytes: &[u8]) -> Result<(), LocalizedText> {
        let (entries, system_files) = zip_reader::list_entries(bytes, INNER_FILES_MAX)?;
        let size: u64 =
            entries.iter().map(|entry| entry.size).filter(|size| *size <= RECORD_MAX as u64).sum();
        if size > INNER_BYTES_MAX {
            return Err(say!("grade-inner-too-large", megabytes = INNER_BYTES_MAX / 1_000_000));
        }
        if self.totals.inner_files + entries.len() > ALL_INNER_FILES_MAX {
            return Err(say!("grade-too-many", most = ALL_INNER_FILES_MAX));
        }

        self.totals.inner_bytes = check_unpacked_size(self.totals.inner_bytes + size)?;
        self.totals.inner_files += entries.len();
        self.totals.system_files += system_files;
        for entry in entries {
            (self.take)(&path.join(&entry.path), read_within_limit("", entry.size, &|| entry.read()));
        }
        Ok(())
    }
}

fn size_limit(path: &str) -> u64 {
    if is_archive(path) { ARCHIVE_MAX } else { RECORD_MAX as u64 }
}

/// Reads a file, unless it exceeds the size limit for its type.
fn read_within_limit(path: &str, size: u64, read: ReadFileFn) -> FileReadResult {
    let most = size_limit(path);
    if size > most { Err(say!("file-too-long", most = most.to_string())) } else { read() }
}

/// A sum of unpacked bytes, if it is within the limit.
fn check_unpacked_size(bytes: u64) -> Result<u64, LocalizedText> {
    let too_large = || say!("grade-unpacks-too-large", megabytes = zip_reader::UNPACKED_MAX / 1_000_000);
    (bytes <= zip_reader::UNPACKED_MAX).then_some(bytes).ok_or_else(too_large)
}
