//! The files that a teacher gives for grading, and the names of their rows.

use std::collections::BTreeSet;

/// A file to grade, which has not been read yet. Its paths are separated by `/`.
#[derive(Clone, Debug, serde::Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SubmittedFile {
    /// The path that the teacher gave: the file's own, or that of a folder above it.
    pub argument: String,
    /// The path below that folder; `None` if `argument` is the file itself.
    pub below: Option<String>,
    /// The longest path that is known, in which a platform's name for the student is looked for.
    pub whole_path: String,
    /// The size in bytes.
    pub size: u64,
}

/// A file's name in the results, and the whole path that identifies its student. Both continue into archives.
pub(super) struct SubmissionPath {
    pub name: String,
    pub whole: String,
    /// A file that the teacher has named by itself is meant as progress, whatever its extension.
    pub is_named: bool,
}

impl SubmissionPath {
    /// Returns the path of a file in the archive at this path.
    pub fn join(&self, inner: &str) -> SubmissionPath {
        SubmissionPath { name: join(&self.name, inner), whole: join(&self.whole, inner), is_named: false }
    }

    /// Whether the extension is that of saved progress, or of an archive that may hold some.
    pub fn suggests_progress(&self) -> bool {
        self.is_named || self.name.to_lowercase().ends_with(".json") || is_archive(&self.name)
    }

    /// Returns the name without its extension, if the file is meant as progress.
    pub fn without_extension(&self) -> &str {
        match self.name.rsplit_once('.') {
            Some((stem, "json")) => stem,
            Some((stem, end)) if self.is_named && !stem.is_empty() && !end.contains('/') => stem,
            _ => &self.name,
        }
    }
}

fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.into() } else { format!("{}/{name}", folder.trim_end_matches('/')) }
}

pub(super) fn is_archive(path: &str) -> bool {
    path.to_lowercase().ends_with(".zip")
}

impl SubmittedFile {
    /// Returns a file that was dropped onto the page, which knows only its path within the drop.
    #[must_use]
    pub fn dropped(path: &str, size: u64) -> SubmittedFile {
        SubmittedFile { argument: String::new(), below: Some(path.into()), whole_path: path.into(), size }
    }

    /// Whether this is an archive that the teacher named or dropped, rather than one found in a folder on disk.
    pub(super) fn is_chosen_archive(&self) -> bool {
        is_archive(&self.whole_path) && (self.below.is_none() || self.argument.is_empty())
    }

    /// Returns the folder, and the short name within it.
    fn split_name(&self) -> (&str, &str) {
        match &self.below {
            Some(below) => (&self.argument, below),
            None => self.argument.rsplit_once('/').unwrap_or(("", &self.argument)),
        }
    }
}

/// Names each file by its path below its argument. If two such names are equal, all names include their folders.
pub(super) fn name_files(files: &[SubmittedFile]) -> Vec<SubmissionPath> {
    let short_names: BTreeSet<&str> = files.iter().map(|file| file.split_name().1).collect();
    let mut paths = Vec::new();
    for file in files {
        let (folder, short) = file.split_name();
        let name = if short_names.len() == files.len() { short.into() } else { join(folder, short) };
        let is_named = file.below.is_none() && !is_archive(short);
        paths.push(SubmissionPath { name, whole: file.whole_path.clone(), is_named });
    }
    paths
}
