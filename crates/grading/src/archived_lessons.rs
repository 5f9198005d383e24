//! Grades work on an earlier version of a built-in lesson against the text that the student saw.

use super::lesson_path_normalisation::NormalisedLessonPath;
use crate::learn::grade::{AssignmentGrader, StudentGrade};
use crate::learn::lesson::{Lesson, parse};
use crate::learn::progress::CourseProgress;
use crate::learn::released_lessons::list_versions;
use include_dir::{Dir, include_dir};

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::progress::{LessonProgress, RecordedAnswer};
    use crate::{ClassGrades, SubmittedFile};

    const TODAY: &str = include_str!("../../../static/lessons/en/figure-8.md");
    const OLD: &str = "figure-8@1ea29002";

    /// Grades a student who has given these answers, by the name of a version and its steps.
    fn grade(mut class: ClassGrades, work: &[(&str, &[(usize, usize)])]) -> Vec<String> {
        let lessons = work.iter().map(|(name, answers)| LessonProgress {
            lesson: (*name).into(),
            answers: answers
                .iter()
                .map(|&(step, chosen)| (step, RecordedAnswer { chosen, right: 0 }))
                .collect(),
            ..LessonProgress::default()
        });
        let text = CourseProgress { lessons: lessons.collect(), ..CourseProgress::default() }.to_file();
        let file =
            SubmittedFile { argument: "s001.json".into(), below: None, whole_path: String::new(), size: 1 };
        class.add_files(&[file], &|_| Ok(text.clone().into_bytes()), &|_| ()).unwrap();
        class.table().remove(1).split_off(2)
    }

    fn class(text: &str) -> ClassGrades {
        ClassGrades::new("figure-8", text).unwrap()
    }

    #[test]
    fn a_version_with_other_step_numbers_and_the_same_key_gets_the_same_row() {
        let (old, today) = (class(read_archived(OLD).unwrap()), class(TODAY));
        let (then, now) = (old.assignment.questions.clone(), today.assignment.questions.clone());
        let name = today.assignment.lesson().progress_name("figure-8");
        assert_ne!(then, now);

        let expected = grade(old, &[(OLD, &then)]);
        assert_eq!(expected[0], "2");
        assert_eq!(grade(today, &[(OLD, &then)]), expected);
        assert_eq!(grade(class(TODAY), &[(OLD, &then), (&name, &[])]), expected);
        assert_eq!(grade(class(TODAY), &[(OLD, &[]), (&name, &now)]), expected);
    }

    #[test]
    fn a_version_that_asked_other_things_is_graded_by_its_own_key_and_scaled() {
        let question = "ask: Which?\n- [ ] This\n- [x] That\nbecause: So.\n";
        let earlier =
            parse(&format!("# Old\nformat: 3\nminutes: 1\n\n{question}\n---\n\n{question}")).unwrap();
        let mut today = class(TODAY);
        today.archive[0].assignment = AssignmentGrader::new(earlier).unwrap();
        assert_eq!(today.most_points(), 4);

        let row = grade(today, &[(OLD, &[(0, 1), (1, 0)])]);
        assert_eq!(row[0], "2");
        assert!(row[3].contains("earned 1 of 2"), "{row:?}");
    }

    #[test]
    fn work_on_a_built_in_lesson_never_counts_for_a_teachers_own_of_that_name() {
        let mut published = class(TODAY);
        published.set_address("course/figure-8.md");
        for class in [class(&format!("{TODAY}\n---\n\nOne more step.\n")), published] {
            let row = grade(class, &[(OLD, &[(3, 1)])]);
            assert!(row[3].starts_with("not graded"), "{row:?}");
        }
    }
}
