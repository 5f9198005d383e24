//! Grades a class in one lesson, with the result of each question and task.

use super::archived_lessons::{ArchivedVersion, read_archived};
use super::lesson_path_normalisation::NormalisedLessonPath;
use super::lesson_progress_lookup::LessonProgressMatcher;
use super::mark_sheet::{DoneItem, MarkColumn, MarkSheet, MarkedFile, MarkedWork, RepeatedWork};
use super::submission_paths::SubmittedFile;
use super::submission_walker::{FileReadResult, walk_class};
use super::submitter::Submitter;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_interop::import;
use wavetank_lessons::edits::{CarriedWork, Decisions, ItemChange, ItemEdit};
use wavetank_lessons::grade::{AssignmentGrader, QuizQuestionStatistics, StudentGrade, TaskGradingOutcome};
use wavetank_lessons::progress::{ProgressFileIntegrity, RECORD_MAX};
use wavetank_lessons::stored_progress::StoredProgress;
use wavetank_lessons::{list_key_flaws, parse, unversioned};

/// The maximum length of [`ClassGrades::addresses`].
const ADDRESSES_MAX: usize = 100;

/// The result of grading one file.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct GradedFile {
    /// The file's path, without the extension `.json`.
    pub file: String,
    submitter: Submitter,
    /// The name or ID that the student has typed.
    pub student: String,
    /// The grade, if the file has work on this lesson.
    pub grade: Option<StudentGrade>,
    /// Why the file has no grade, or other notes for the teacher.
    pub notes: Vec<String>,
    /// Whether the file is unrelated, such as a PDF: neither its content nor its extension suggests saved
    /// progress.
    pub is_unrelated: bool,
    /// Whether the work matched the lesson only by its file name.
    is_by_name: bool,
    /// The items that have changed since the student worked on them.
    edits: Vec<ItemEdit>,
    /// The points for an earlier version that asked other things, scaled to this one. The grade is then blank.
    scaled_points: Option<u32>,
    /// The name of that version.
    scaled_from: Option<&'static str>,
    /// How this file compares with the student's other ones.
    repeat: Option<RepeatedWork>,
}

impl GradedFile {
    /// Returns the notes, and what the student's other files mean for this one's grade.
    pub(super) fn list_notes(&self) -> Vec<String> {
        let repeat = self.repeat.filter(|_| self.grade.is_some()).map(|it| it.explain().into());
        self.notes.iter().cloned().chain(repeat).collect()
    }

    /// Returns the grade item by item. A scaled total has none.
    pub(super) fn itemised(&self) -> Option<&StudentGrade> {
        self.grade.as_ref().filter(|_| self.scaled_points.is_none())
    }

    pub(super) fn change(&self, step: usize, is_task: bool) -> Option<ItemChange> {
        self.edits.iter().find(|edit| (edit.step, edit.is_task) == (step, is_task)).map(|edit| edit.change)
    }

    pub(super) fn excused(&self) -> impl Iterator<Item = &ItemEdit> {
        self.edits.iter().filter(|edit| edit.change == ItemChange::Excused)
    }

    pub(super) fn uncertain(&self) -> impl Iterator<Item = &ItemEdit> {
        self.edits.iter().filter(|edit| edit.change.is_uncertain())
    }
}

/// A lesson, and the files that have been graded against it.
#[derive(Debug)]
#[non_exhaustive]
pub struct ClassGrades {
    /// The lesson.
    pub assignment: AssignmentGrader,
    /// A row for each file, in the order in which they were added.
    pub rows: Vec<GradedFile>,
    /// How many files were left out because an operating system has made them.
    pub system_files: usize,
    /// The lesson's title.
    pub title: String,
    /// Where students have done a lesson with this file's name and these steps.
    pub addresses: Vec<String>,
    identity: LessonProgressMatcher,
    archive: Vec<ArchivedVersion>,
    /// The flaws of the lesson, and remarks on the names of the files.
    remarks: Vec<LocalizedText>,
}

impl ClassGrades {
    /// A class without files, for the lesson in the file of that name.
    ///
    /// # Errors
    /// Why nothing can be graded against this lesson.
    pub fn new(file: &str, text: &str) -> Result<ClassGrades, String> {
        let lesson = parse(text).map_err(|errors| errors[0].to_string())?;
        if lesson.is_assignment {
            return Err(say!("grade-students-copy").into());
        }

        // An archived lesson's file is named with its version, and students' work with the lesson's name.
        let stem = NormalisedLessonPath::of(file).stem;
        let file = if read_archived(&stem).is_some() { unversioned(&stem) } else { file };
        let identity = LessonProgressMatcher::of(file, text, &lesson);
        let archive = ArchivedVersion::list(file, &lesson);
        let title = lesson.title.clone();
        let flaws = list_key_flaws(&lesson);
        let remarks = flaws.iter().map(|flaw| say!("grade-flawed-lesson", flaw = flaw.to_string())).collect();
        let assignment = AssignmentGrader::new(lesson).map_err(|error| error.to_string())?;
        Ok(ClassGrades {
            assignment,
            rows: Vec::new(),
            system_files: 0,
            title,
            addresses: Vec::new(),
            identity,
            archive,
            remarks,
        })
    }

    /// Says where students opened the lesson, such as `course/week2/quiz.md`. Work at other addresses then never counts.
    pub fn set_address(&mut self, address: &str) {
        self.identity.set_address(address);
        self.archive.retain(|it| unversioned(it.name) == address);
    }

    /// Says what the teacher has decided about changed questions, before files are added.
    pub fn set_decisions(&mut self, decisions: Decisions) {
        self.identity.decisions = decisions;
    }

    pub(super) fn decisions(&self) -> &Decisions {
        &self.identity.decisions
    }

    /// Adds a translation of the lesson, so that answers are matched in the language in which they were given.
    pub(super) fn add_translation(&mut self, text: &str) {
        self.identity.add_translation(text);
    }

    /// Returns warnings about flaws and settled edits of the lesson, the names of the files, and files that disagree.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let marks = self.marks();
        let conflicts = marks.students().into_iter().flat_map(|student| marks.list_conflicts(&student));
        self.remarks
            .iter()
            .map(ToString::to_string)
            .chain(marks.describe_settled_edits())
            .chain(conflicts)
            .collect()
    }

    /// Grades files, and those in the archives among them. `read` takes an index into `files`, and is called only for files
    /// within the limits. `progress` receives a percentage.
    ///
    /// # Errors
    /// When the class exceeds the limits, or its only archive can't be read.
    pub fn add_files(
        &mut self,
        files: &[SubmittedFile],
        read: &dyn Fn(usize) -> FileReadResult,
        progress: &dyn Fn(usize),
    ) -> Result<(), LocalizedText> {
        let is_first = self.rows.is_empty();
        let is_work = |row: &GradedFile| !row.is_unrelated;
        let mut class = walk_class(files, read, progress, is_work, |path, bytes| {
            let file = path.without_extension().into();
            let mut row =
                GradedFile { file, is_unrelated: !path.suggests_progress(), ..GradedFile::default() };
            let graded = bytes.and_then(|bytes| self.grade(&bytes, &mut row));
            row.notes.extend(graded.err().map(String::from));
            row
        })?;
        let graded = class.files.iter().filter(|(row, _)| row.grade.is_some());
        if is_first
            && let Some(earlier) = ClassGrades::of_shared_version(graded.map(|(row, _)| row.scaled_from))
        {
            *self = earlier;
            return self.add_files(files, read, progress);
        }

        self.rows.extend(class.files.into_iter().map(|(row, submitter)| GradedFile { submitter, ..row }));
        self.system_files += class.system_files;
        self.remarks.append(&mut class.remarks);

        if self.addresses.len() > 1 {
            for row in self.rows.iter_mut().filter(|row| row.is_by_name) {
                let why = say!("grade-namesakes", names = all(self.addresses.iter().map(String::as_str)));
                (row.grade, row.notes, row.is_by_name) = (None, vec![why.into()], false);
            }
        }
        let repeats = self.marks().find_repeats(0);
        for (row, repeat) in self.rows.iter_mut().zip(repeats) {
            row.repeat = repeat;
        }
        Ok(())
    }

    /// Returns a class for the earlier version from which all works were scaled, if there is one. Graded in that
    /// version, a class keeps the columns and the marks that it had before the lesson was rewritten.
    pub(super) fn of_shared_version<'a>(
        mut scaled_from: impl Iterator<Item = Option<&'a str>>,
    ) -> Option<ClassGrades> {
        let name = scaled_from.next()??;
        let text = read_archived(name).filter(|_| scaled_from.all(|other| other == Some(name)))?;
        let mut class = ClassGrades::new(name, text).ok()?;
        class.archive.clear();
        Some(class)
    }

    /// Returns the points of each file, for a platform's gradebook.
    #[must_use]
    pub fn marks(&self) -> MarkSheet {
        let mut sheet = MarkSheet::default();
        sheet.columns.push(MarkColumn { title: self.title.clone(), most: self.most_points(), stages: None });
        for row in &self.rows {
            sheet.files.push(MarkedFile {
                name: row.file.clone(),
                student: row.student.clone(),
                submitter: row.submitter.clone(),
                works: vec![self.mark(row)],
                ..MarkedFile::default()
            });
        }
        sheet
    }

    /// Marks a student's work on this lesson as one column of a course. `None` if they have not begun it.
    pub(super) fn mark_work(&self, column: usize, saved: &StoredProgress) -> Option<MarkedWork> {
        let (work, notes) = match self.grade_best_version(saved) {
            Ok(row) => (self.mark(&row), row.notes),
            Err(why) if self.identity.is_begun(saved) => {
                (MarkedWork::default(), vec![say!("grade-not-graded", why).into()])
            }
            Err(_) => return None,
        };
        Some(MarkedWork { column, notes, ..work })
    }

    /// Grades each version of the lesson that a student has worked in, and returns the best.
    fn grade_best_version(&self, saved: &StoredProgress) -> Result<GradedFile, LocalizedText> {
        let today = self.identity.find(saved, &self.assignment).map(|found| {
            let notes = found.uncertainty_note.map(String::from).into_iter().collect();
            let mut row = GradedFile { notes, is_by_name: found.is_by_name, ..GradedFile::default() };
            self.enter_grade(found.work, &mut row);
            row
        });
        let earlier = self.archive.iter().filter_map(|version| self.grade_archived(version, saved));
        earlier.chain(today.clone()).max_by_key(|row| self.total(row).unwrap_or(u32::MAX)).map_or(today, Ok)
    }

    fn grade_archived(&self, version: &ArchivedVersion, saved: &StoredProgress) -> Option<GradedFile> {
        let grade = version.grade(&saved.record)?;
        if version.has_key_of(&self.assignment) {
            let notes = self.explain_tasks(&grade).into_iter().map(String::from).collect();
            return Some(GradedFile { grade: Some(grade), notes, ..GradedFile::default() });
        }

        let (points, most) = version.assignment.sum_points(&grade);
        Some(GradedFile {
            grade: Some(self.assignment.grade(&Default::default())),
            scaled_points: Some((points * self.most_points() + most / 2) / most.max(1)),
            scaled_from: Some(version.name),
            notes: vec![say!("grade-earlier-version", points, most).into()],
            ..GradedFile::default()
        })
    }

    /// Grades a student's work, and adds the notes on its items.
    fn enter_grade(&self, mut work: CarriedWork, row: &mut GradedFile) {
        let grade = self.assignment.grade_carried(&mut work);
        row.edits = work.edits;
        row.notes.extend(self.explain_tasks(&grade).into_iter().map(String::from));
        for edit in Vec::from_iter(row.excused().cloned()) {
            let points = self.worth(&edit);
            row.notes.push(say!("grade-excused", step = edit.step + 1, task = edit.is_task, points).into());
        }

        let mut steps = by_key(self.list_unmarked(row).into_iter().map(|(step, _)| step + 1), |step| *step);
        steps.dedup();
        if !steps.is_empty() {
            let points = self.earned(row, &grade);
            row.notes.push(say!("grade-uncertain", count = steps.len(), steps = all(steps), points).into());
        }
        row.grade = Some(grade);
    }

    fn worth(&self, edit: &ItemEdit) -> u32 {
        let step = &self.assignment.lesson().steps[edit.step];
        (if edit.is_task { step.goal_points } else { step.question_points() }).unwrap_or(1)
    }

    /// An excused item earns its points, since a gradebook has one maximum for the whole class.
    fn earned(&self, row: &GradedFile, grade: &StudentGrade) -> u32 {
        row.scaled_points.unwrap_or(self.points(grade).0)
            + row.excused().map(|edit| self.worth(edit)).sum::<u32>()
    }

    /// Lists the uncertain items that are worth points, as their steps and whether they are tasks.
    fn list_unmarked(&self, row: &GradedFile) -> Vec<(usize, bool)> {
        row.uncertain().filter(|edit| self.worth(edit) > 0).map(|edit| (edit.step, edit.is_task)).collect()
    }

    /// Returns a file's points, unless it was not graded, or they depend on an uncertain item.
    pub(super) fn total(&self, row: &GradedFile) -> Option<u32> {
        row.grade.as_ref().filter(|_| self.list_unmarked(row).is_empty()).map(|grade| self.earned(row, grade))
    }

    fn mark(&self, row: &GradedFile) -> MarkedWork {
        let Some(grade) = &row.grade else { return MarkedWork::default() };
        let questions = self.assignment.questions.iter().zip(&grade.answers);
        let answered = questions.filter_map(|(&(step, _), &answer)| {
            Some(DoneItem {
                step,
                is_task: false,
                is_right: self.assignment.accepted(step).contains(&answer?),
            })
        });
        let tasks = self.assignment.tasks().zip(&grade.tasks);
        let solved = tasks
            .filter(|(_, outcome)| **outcome == TaskGradingOutcome::Reached)
            .map(|(step, _)| DoneItem { step, is_task: true, is_right: true });
        MarkedWork {
            points: Some(self.earned(row, grade)),
            done: answered.chain(solved).collect(),
            uncertain: self.list_unmarked(row),
            edits: row.edits.clone(),
            scaled_from: row.scaled_from.map(String::from),
            ..MarkedWork::default()
        }
    }

    fn grade(&mut self, bytes: &[u8], row: &mut GradedFile) -> Result<(), LocalizedText> {
        let text = import::text(bytes, RECORD_MAX)?;
        row.is_unrelated &= !is_progress(&text);
        let saved = StoredProgress::parse(&text)?;
        (row.student, row.is_unrelated) = (saved.student(), false);

        for address in self.identity.addresses(&saved, &self.assignment) {
            let is_new = !self
                .addresses
                .iter()
                .any(|known| NormalisedLessonPath::of(known) == NormalisedLessonPath::of(address));
            if is_new && self.addresses.len() < ADDRESSES_MAX {
                self.addresses.push(address.into());
            }
        }

        let mut graded = self.grade_best_version(&saved)?;
        graded.notes.splice(..0, Self::explain_digest(&saved, &text).map(String::from));
        *row = GradedFile { file: std::mem::take(&mut row.file), student: saved.student(), ..graded };
        Ok(())
    }

    /// Returns a note if `text`, from which `saved` was parsed, has been edited.
    pub(super) fn explain_digest(saved: &StoredProgress, text: &str) -> Option<LocalizedText> {
        match saved.seal(text) {
            ProgressFileIntegrity::Whole => None,
            ProgressFileIntegrity::Changed => Some(say!("grade-edited")),
            ProgressFileIntegrity::None => Some(say!("grade-no-digest")),
        }
    }

    fn explain_tasks(&self, grade: &StudentGrade) -> Vec<LocalizedText> {
        let tasks = self.assignment.tasks().zip(&grade.tasks);
        tasks.filter_map(|(step, outcome)| explain_outcome(step, outcome)).collect()
    }

    /// Returns statistics for each question.
    #[must_use]
    pub fn question_statistics(&self) -> Vec<QuizQuestionStatistics> {
        self.assignment.items(&Vec::from_iter(self.counted_rows().filter_map(|row| row.itemised().cloned())))
    }

    /// Returns the rows that count in the mean and the statistics.
    pub(super) fn counted_rows(&self) -> impl Iterator<Item = &GradedFile> {
        self.rows.iter().filter(|row| matches!(row.repeat, None | Some(RepeatedWork::Namesake)))
    }
}

/// Whether a text, or its beginning, looks like a learner's progress.
#[must_use]
pub fn is_progress(text: &str) -> bool {
    text.trim_start().starts_with('{') && (text.contains("\"lessons\":") || text.starts_with("{\"seal\""))
}

/// Explains why the student's run in a step earns no points. `None` if it reached the goal or is missing.
fn explain_outcome(step: usize, outcome: &TaskGradingOutcome) -> Option<LocalizedText> {
    let (outcome, why) = match outcome {
        TaskGradingOutcome::Reached | TaskGradingOutcome::Missing => return None,
        TaskGradingOutcome::Elsewhere => ("elsewhere", ""),
        TaskGradingOutcome::OtherRules => ("rules", ""),
        TaskGradingOutcome::OtherTools => ("tools", ""),
        TaskGradingOutcome::NotReached => ("missed", ""),
        TaskGradingOutcome::Broken { why } => ("broken", why.as_str()),
    };
    Some(say!("grade-outcome", step = step + 1, outcome, why))
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_lessons::progress::{CourseProgress, LessonProgress, RecordedAnswer};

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
        class.table().pop().unwrap().split_off(2)
    }

    fn class(text: &str) -> ClassGrades {
        ClassGrades::new("figure-8", text).unwrap()
    }

    #[test]
    fn a_version_with_other_step_numbers_and_the_same_key_gets_the_same_row() {
        let (old, today) = (ClassGrades::new(OLD, read_archived(OLD).unwrap()).unwrap(), class(TODAY));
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
        // Another student has done today's version.
        today.rows.push(GradedFile {
            grade: Some(today.assignment.grade(&Default::default())),
            ..GradedFile::default()
        });

        let row = grade(today, &[(OLD, &[(0, 1), (1, 0)])]);
        assert_eq!(row[..3], ["2", "", ""]);
        assert!(row[3].contains("earned 1 of 2") && row[4..].iter().all(String::is_empty), "{row:?}");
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
