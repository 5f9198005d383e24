//! Walks through the files of a class, and through the archives among them.

use super::submission_paths::{SubmissionPath, SubmittedFile, is_archive, name_files};
use super::submitter::{Submitter, find_submitters, has_platform_name};
use super::zip_reader::{self, ARCHIVE_MAX, ZipEntry};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_lessons::progress::RECORD_MAX;

/// The most files of a class. A student's archive counts as one.
pub const FILES_MAX: usize = 5000;
/// The most files in a student's archive, and the most bytes that they unpack to. A larger one only gets a reason in its row.
const INNER_FILES_MAX: usize = 100;
const INNER_BYTES_MAX: u64 = 50_000_000;
/// The most files in the archives of all students.
const ALL_INNER_FILES_MAX: usize = 50_000;
/// How many archives of a class may lie one within the other. An archive can contain itself.
const DEPTH_MAX: usize = 5;

/// A file's bytes, or the reason why it can't be read.
pub type FileReadResult = Result<Vec<u8>, LocalizedText>;
type ReadFileFn<'a> = &'a dyn Fn() -> FileReadResult;

/// The account of a class's files: each is either in `files`, or counted in `system_files`.
pub(super) struct WalkedClass<T> {
    /// What was made of each file, and whose it is.
    pub files: Vec<(T, Submitter)>,
    pub system_files: usize,
    pub remarks: Vec<LocalizedText>,
}

/// Hands each file to `examine`, also those in archives. `read` takes an index into `files`, and is called
/// only for files within the limits. `progress` receives a percentage. `is_work` tells a student's work from
/// other files, such as photos.
///
/// # Errors
/// When the class exceeds the limits, or its only archive can't be read.
pub(super) fn walk_class<T>(
    files: &[SubmittedFile],
    read: &dyn Fn(usize) -> FileReadResult,
    progress: &dyn Fn(usize),
    is_work: fn(&T) -> bool,
    mut examine: impl FnMut(&SubmissionPath, FileReadResult) -> T,
) -> Result<WalkedClass<T>, LocalizedText> {
    let mut results = Vec::new();
    let mut paths = Vec::new();
    let mut walker = SubmissionWalker {
        totals: UnpackTotals::default(),
        take: &mut |path, bytes| {
            results.push(examine(path, bytes));
            paths.push(path.whole.clone());
        },
    };
    walker.visit_all(files, read, progress)?;
    let system_files = walker.totals.system_files;

    let paths: Vec<_> = paths.iter().map(String::as_str).zip(results.iter().map(is_work)).collect();
    let (submitters, remarks) = find_submitters(&paths);
    Ok(WalkedClass { files: results.into_iter().zip(submitters).collect(), system_files, remarks })
}

/// Running totals of files and unpacked bytes, which are checked against the limits.
#[derive(Default)]
struct UnpackTotals {
    files: usize,
    system_files: usize,
    /// Bytes unpacked from class archives. Students' own archives count separately, so that no student can
    /// use up the class's limit.
    unpacked_bytes: u64,
    inner_bytes: u64,
    inner_files: usize,
}

struct SubmissionWalker<'a> {
    totals: UnpackTotals,
    take: &'a mut dyn FnMut(&SubmissionPath, FileReadResult),
}

impl SubmissionWalker<'_> {
    fn visit_all(
        &mut self,
        files: &[SubmittedFile],
        read: &dyn Fn(usize) -> FileReadResult,
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        // If an archive is the only input, the rows' names omit its own.
        if let [file] = files
            && file.is_chosen_archive()
        {
            let path =
                SubmissionPath { name: String::new(), whole: file.whole_path.clone(), is_named: false };
            let result = read_within_limit(&path.whole, file.size, &|| read(0))
                .and_then(|bytes| self.visit_class_archive(&path, &bytes, 0, progress));
            let name = file.below.as_deref().unwrap_or(&file.argument);
            return result.map_err(|why| say!("grade-refused", file = name, why));
        }

        for (at, path) in name_files(files).iter().enumerate() {
            progress(100 * at / files.len());
            self.visit_file(path, files[at].size, 0, &|| read(at))?;
        }
        Ok(())
    }

    /// Visits a file that lies within `depth` archives, or all files in it if it is an archive itself.
    fn visit_file(
        &mut self,
        path: &SubmissionPath,
        size: u64,
        depth: usize,
        read: ReadFileFn,
    ) -> Result<(), LocalizedText> {
        if zip_reader::is_system_file(&path.name) {
            self.totals.system_files += 1;
            return Ok(());
        }

        let mut bytes = read_within_limit(&path.name, size, read);
        if let Ok(archive) = &bytes
            && is_part_of_class(path, archive, depth)
        {
            // A part that is too large only gets a row.
            match self.visit_class_archive(path, archive, depth, &|_| ()) {
                Ok(()) => return Ok(()),
                Err(why) => bytes = Err(why),
            }
        }
        self.visit_submission(path, bytes)
    }

    /// Visits each file in a class's archive, or none if the archive exceeds the limits.
    fn visit_class_archive(
        &mut self,
        folder: &SubmissionPath,
        bytes: &[u8],
        depth: usize,
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        if depth >= DEPTH_MAX {
            return Err(say!("grade-nested-too-deep"));
        }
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
            self.visit_file(&folder.join(&entry.path), entry.size, depth + 1, &|| entry.read())?;
        }
        Ok(())
    }

    /// Visits a file that one student has handed in.
    fn visit_submission(
        &mut self,
        path: &SubmissionPath,
        bytes: FileReadResult,
    ) -> Result<(), LocalizedText> {
        if self.totals.files >= FILES_MAX {
            return Err(say!("grade-too-many", most = FILES_MAX));
        }

        self.totals.files += 1;
        match bytes {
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
            let bytes = if is_archive(&entry.path) {
                Err(say!("grade-nested-too-deep"))
            } else {
                read_within_limit(&entry.path, entry.size, &|| entry.read())
            };
            (self.take)(&path.join(&entry.path), bytes);
        }
        Ok(())
    }
}

/// Whether a file is an archive of several students' work, rather than of one. This decides only which
/// limits apply, and not whose the files are.
fn is_part_of_class(path: &SubmissionPath, bytes: &[u8], depth: usize) -> bool {
    if !is_archive(&path.name) {
        return false;
    }
    let is_named = has_platform_name(&path.whole);
    if depth == 0 && !is_named {
        return true;
    }

    let Ok((entries, _)) = zip_reader::list_entries(bytes, FILES_MAX) else { return false };
    let is_submission = |entry: &&ZipEntry| {
        has_platform_name(&entry.path)
            || is_archive(&entry.path)
            || !is_named && entry.path.ends_with(".json")
    };
    2 * entries.iter().filter(is_submission).count() >= entries.len()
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
