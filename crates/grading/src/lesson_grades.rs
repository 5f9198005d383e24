//! Grades a class in one lesson, with the result of each question and task.

use super::lesson_path_normalisation::NormalisedLessonPath;
use super::lesson_progress_lookup::{LessonProgressMatcher, MatchedLessonProgress};
use super::mark_sheet::{DoneItem, MarkColumn, MarkSheet, MarkedFile, MarkedWork};
use super::submission_paths::SubmittedFile;
use super::submission_walker::{FileReadResult, walk_class};
use super::submitter::Submitter;
use crate::i18n::{LocalizedText, all, say};
use crate::import;
use crate::learn::grade::{AssignmentGrader, QuizQuestionStatistics, StudentGrade, TaskGradingOutcome};
use crate::learn::lesson::{list_key_flaws, parse_presented};
use crate::learn::progress::{ProgressFileIntegrity, RECORD_MAX};
use crate::learn::stored_progress::StoredProgress;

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
    /// The flaws of the lesson, and remarks on the names of the files.
    remarks: Vec<LocalizedText>,
}

impl ClassGrades {
    /// A class without files, for the lesson in the file of that name.
    ///
    /// # Errors
    /// Why nothing can be graded against this lesson.
    pub fn new(file: &str, text: &str) -> Result<ClassGrades, String> {
        let (lesson, presentation) = parse_presented(text).map_err(|errors| errors[0].to_string())?;
        if presentation.is_assignment {
            return Err(say!("grade-students-copy").into());
        }

        let identity = LessonProgressMatcher::of(file, text, &lesson, &presentation);
        let title = lesson.title.clone();
        let flaws = list_key_flaws(&lesson, &presentation);
        let remarks = flaws.iter().map(|flaw| say!("grade-flawed-lesson", flaw = flaw.to_string())).collect();
        let assignment =
            AssignmentGrader::presented(lesson, presentation).map_err(|error| error.to_string())?;
        Ok(ClassGrades {
            assignment,
            rows: Vec::new(),
            system_files: 0,
            title,
            addresses: Vec::new(),
            identity,
            remarks,
        })
    }

    /// Says where students opened the lesson, such as `course/week2/quiz.md`. Work at other addresses then never counts.
    pub fn set_address(&mut self, address: &str) {
        self.identity.set_address(address);
    }

    /// Returns warnings about flaws of the lesson, the names of the files, and files that disagree.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let marks = self.marks();
        let conflicts = marks.students().into_iter().flat_map(|student| marks.list_conflicts(&student));
        self.remarks.iter().map(ToString::to_string).chain(conflicts).collect()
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
        let is_work = |row: &GradedFile| !row.is_unrelated;
        let mut class = walk_class(files, read, progress, is_work, |path, bytes| {
            let file = path.name.strip_suffix(".json").unwrap_or(&path.name).into();
            let mut row =
                GradedFile { file, is_unrelated: !path.suggests_progress(), ..GradedFile::default() };
            let graded = bytes.and_then(|bytes| self.grade(&bytes, &mut row));
            row.notes.extend(graded.err().map(String::from));
            row
        })?;
        self.rows.extend(class.files.into_iter().map(|(row, submitter)| GradedFile { submitter, ..row }));
        self.system_files += class.system_files;
        self.remarks.append(&mut class.remarks);

        if self.addresses.len() > 1 {
            for row in self.rows.iter_mut().filter(|row| row.is_by_name) {
                let why = say!("grade-namesakes", names = all(self.addresses.iter().map(String::as_str)));
                (row.grade, row.notes, row.is_by_name) = (None, vec![why.into()], false);
            }
        }
        Ok(())
    }

    /// Returns the points of each file, for a platform's gradebook.
    #[must_use]
    pub fn marks(&self) -> MarkSheet {
        let mut sheet = MarkSheet::default();
        sheet.columns.push(MarkColumn { title: self.title.clone(), most: self.most_points(), stages: None });
        for row in &self.rows {
            sheet.files.push(MarkedFile {
                name: row.file.clone(),
                submitter: row.submitter.clone(),
                works: vec![row.grade.as_ref().map(|grade| self.mark(grade)).unwrap_or_default()],
                ..MarkedFile::default()
            });
        }
        sheet
    }

    /// Marks a student's work on this lesson as one column of a course. `None` if they have not begun it.
    pub(super) fn mark_work(&self, column: usize, saved: &StoredProgress) -> Option<MarkedWork> {
        let (work, notes) = match self.identity.find(saved, &self.assignment) {
            Ok(found) => {
                let grade = self.assignment.grade(&found.progress);
                let notes = found.uncertainty_note.into_iter().chain(self.explain_tasks(&grade));
                (self.mark(&grade), notes.map(String::from).collect())
            }
            Err(why) if self.identity.is_begun(saved) => {
                (MarkedWork::default(), vec![say!("grade-not-graded", why).into()])
            }
            Err(_) => return None,
        };
        Some(MarkedWork { column, notes, ..work })
    }

    fn mark(&self, grade: &StudentGrade) -> MarkedWork {
        let questions = self.assignment.questions.iter().zip(&grade.answers);
        let answered = questions.filter_map(|(&(step, right), &answer)| {
            Some(DoneItem { step, is_task: false, is_right: answer? == right })
        });
        let tasks = self.assignment.tasks().zip(&grade.tasks);
        let solved = tasks
            .filter(|(_, outcome)| **outcome == TaskGradingOutcome::Reached)
            .map(|(step, _)| DoneItem { step, is_task: true, is_right: true });
        MarkedWork {
            points: Some(self.points(grade).0),
            done: answered.chain(solved).collect(),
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

        let MatchedLessonProgress { progress, uncertainty_note: doubt, is_by_name } =
            self.identity.find(&saved, &self.assignment)?;
        row.is_by_name = is_by_name;
        let grade = self.assignment.grade(&progress);

        let notes =
            doubt.into_iter().chain(Self::explain_digest(&saved, &text)).chain(self.explain_tasks(&grade));
        row.notes = notes.map(String::from).collect();
        row.grade = Some(grade);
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
        self.assignment.items(&self.rows.iter().filter_map(|row| row.grade.clone()).collect::<Vec<_>>())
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
