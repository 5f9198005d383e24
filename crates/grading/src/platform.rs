//! Reads a student's ID from the file names that Canvas and Moodle give to submissions.
//!
//! The names are those of `lib/content_zipper.rb` in Canvas, and of `mod/assign/classes/downloader.php` in Moodle.

/// A learning platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Platform {
    /// `doejane_LATE_1234_99_work.json`: the user's ID, and then that of the attachment.
    Canvas,
    /// `Jane Doe_4821_assignsubmission_file/work.json`: the participant's ID in this assignment.
    Moodle,
}

/// A student as a platform names them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Submitter<'a> {
    pub(super) id: &'a str,
    pub(super) name: String,
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

impl Platform {
    /// All supported platforms.
    pub const ALL: [Platform; 2] = [Platform::Canvas, Platform::Moodle];

    /// Returns the platform's display name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Platform::Canvas => "Canvas",
            Platform::Moodle => "Moodle",
        }
    }

    /// `None` if the path names no student, or can be read in two ways.
    pub(super) fn submitter(self, path: &str) -> Option<Submitter<'_>> {
        match self {
            Platform::Canvas if path.contains("_assignsubmission_") => None,
            // Canvas makes no folders, so those are the teacher's, or are in a student's archive.
            Platform::Canvas => {
                let last = path.rsplit('/').next();
                let files = path.split('/').filter(|part| part.to_lowercase().ends_with(".zip")).chain(last);
                files.filter_map(in_canvas).next().flatten()
            }
            Platform::Moodle => path.split('/').find_map(in_moodle),
        }
    }
}

/// Parses a Canvas file name. `Some(None)` if it has Canvas's form, but is anonymous or ambiguous.
fn in_canvas(file: &str) -> Option<Option<Submitter<'_>>> {
    let words: Vec<&str> = file.split('_').collect();
    let has_ids = |at: &usize| is_number(words[*at]) && is_number(words[at + 1]);
    let at = (1..words.len().saturating_sub(2)).find(has_ids).filter(|_| !is_number(words[0]))?;
    let is_late = words[at - 1] == "LATE";
    // A third number may end the student's name, or begin that of the file.
    let is_ambiguous = !is_late && words.len() > at + 3 && is_number(words[at + 2]);
    let name = words[..at - usize::from(is_late)].join("_");
    Some((!is_ambiguous && words[at - 1] != "anon").then_some(Submitter { id: words[at], name }))
}

fn in_moodle(part: &str) -> Option<Submitter<'_>> {
    let (name, id) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    is_number(id).then(|| Submitter { id, name: name.into() })
}
