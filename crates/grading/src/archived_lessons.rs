//! Grades work on an earlier version of a built-in lesson against the text that the student saw.

use super::lesson_path_normalisation::NormalisedLessonPath;
use include_dir::{Dir, include_dir};
use wavetank_lessons::grade::{AssignmentGrader, StudentGrade};
use wavetank_lessons::progress::CourseProgress;
use wavetank_lessons::released_lessons::list_versions;
use wavetank_lessons::{Lesson, parse};

static ARCHIVE: Dir = include_dir!("$CARGO_MANIFEST_DIR/../../static/archived-lessons/en");

/// Returns the text of an earlier version of a built-in lesson, given as `name@version`.
#[must_use]
pub fn read_archived(name: &str) -> Option<&'static str> {
    ARCHIVE.get_file(format!("{name}.md"))?.contents_utf8()
}

#[derive(Debug)]
pub(super) struct ArchivedVersion {
    /// The name under which progress in it is stored.
    pub name: &'static str,
    pub assignment: AssignmentGrader,
}

impl ArchivedVersion {
    /// Lists the other archived versions, if the lesson in this file is a built-in one.
    pub fn list(file: &str, lesson: &Lesson) -> Vec<ArchivedVersion> {
        let stem = NormalisedLessonPath::of(file).stem;
        let own = lesson.progress_name(&stem);
        let is_built_in = list_versions(&stem).any(|name| name == own);
        let read = |name| {
            let assignment = AssignmentGrader::new(parse(read_archived(name)?).ok()?).ok()?;
            Some(ArchivedVersion { name, assignment })
        };
        list_versions(&stem).filter(|name| is_built_in && *name != own).filter_map(read).collect()
    }

    /// Grades a student's work on this version, if they have begun it.
    pub fn grade(&self, record: &CourseProgress) -> Option<StudentGrade> {
        record.lessons.iter().find(|one| one.lesson == self.name).map(|one| self.assignment.grade(one))
    }

    /// Whether a grade means the same in another lesson, since their keys and points agree.
    pub fn has_key_of(&self, other: &AssignmentGrader) -> bool {
        let key = |it: &AssignmentGrader| {
            let accepted = Vec::from_iter(it.questions.iter().map(|(step, _)| it.accepted(*step).to_vec()));
            (accepted, it.points(&it.grade(&Default::default())))
        };
        key(&self.assignment) == key(other)
    }
}
