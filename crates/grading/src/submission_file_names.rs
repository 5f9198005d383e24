//! Reads a student's ID from the file names that Canvas and Moodle give to submissions.
//!
//! The names are those of `lib/content_zipper.rb` in Canvas, and of `mod/assign/classes/downloader.php` in Moodle.

use super::submitted_file::is_archive;

/// A learning platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LearningPlatform {
    /// `doejane_LATE_1234_99_work.json`: the user's ID, and then that of the attachment.
    Canvas,
    /// `Jane Doe_4821_assignsubmission_file/work.json`: the participant's ID in this assignment.
    Moodle,
}

/// A student as a platform names them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PlatformStudentIdentity<'a> {
    pub(super) id: &'a str,
    pub(super) name: String,
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

impl LearningPlatform {
    /// All supported platforms.
    pub const ALL: [LearningPlatform; 2] = [LearningPlatform::Canvas, LearningPlatform::Moodle];

    /// Returns the platform's display name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            LearningPlatform::Canvas => "Canvas",
            LearningPlatform::Moodle => "Moodle",
        }
    }

    /// Finds the student in a file's whole path. `None` if the path names no student, or several, or is ambiguous.
    pub(super) fn submitter(self, path: &str) -> Option<PlatformStudentIdentity<'_>> {
        let mut parts = Vec::new();
        for part in path.split('/') {
            if part == ".." {
                parts.pop();
            } else {
                parts.push(part);
            }
        }

        let named: Vec<PlatformStudentIdentity> = match self {
            LearningPlatform::Moodle => parts.into_iter().filter_map(parse_moodle_name).collect(),
            LearningPlatform::Canvas if path.contains("_assignsubmission_") => return None,
            LearningPlatform::Canvas => list_canvas_submitters(&parts)?,
        };
        named.first().filter(|first| named.iter().all(|other| other.id == first.id)).cloned()
    }
}

/// Returns the students that the parts of a path name, outermost first. `None` if a name is anonymous or ambiguous.
fn list_canvas_submitters<'a>(parts: &[&'a str]) -> Option<Vec<PlatformStudentIdentity<'a>>> {
    let (file, parents) = parts.split_last()?;
    let mut named = Vec::new();
    // Canvas makes no folders, so only archives and the file itself can have its names.
    for part in parents.iter().filter(|part| is_archive(part)).chain([file]) {
        let Some(submitter) = parse_canvas_name(part) else { continue };
        let submitter = submitter?;
        // This marker shows that Canvas named the archive, so the names inside are the student's own.
        let is_certain = part.contains(&format!("_LATE_{}_", submitter.id));
        named.push(submitter);
        if is_certain {
            break;
        }
    }
    Some(named)
}

/// Whether two numbers are a year and a month, as in `quiz_2026_10_a.zip`, rather than two IDs.
fn is_date(year: &str, month: &str) -> bool {
    matches!(year.parse(), Ok(2000..=2099_u32)) && month.len() == 2 && matches!(month.parse(), Ok(1..=12_u32))
}

/// Parses a Canvas file name. `Some(None)` if it has Canvas's form, but is anonymous or ambiguous.
fn parse_canvas_name(file: &str) -> Option<Option<PlatformStudentIdentity<'_>>> {
    let words: Vec<&str> = file.split('_').collect();
    let has_ids = |at: &usize| is_number(words[*at]) && is_number(words[at + 1]);
    let at = (1..words.len().saturating_sub(2)).find(has_ids)?;
    if is_number(words[0]) || is_date(words[at], words[at + 1]) {
        return None;
    }

    let is_late = words[at - 1] == "LATE";
    // A third number may end the student's name, or begin that of the file.
    let is_ambiguous = !is_late && words.len() > at + 3 && is_number(words[at + 2]);
    let name = words[..at - usize::from(is_late)].join("_");
    Some(
        (!is_ambiguous && words[at - 1] != "anon").then_some(PlatformStudentIdentity { id: words[at], name }),
    )
}

fn parse_moodle_name(part: &str) -> Option<PlatformStudentIdentity<'_>> {
    let (name, id) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    is_number(id).then(|| PlatformStudentIdentity { id, name: name.into() })
}
