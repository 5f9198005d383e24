//! Grades a class in the chosen assignments of a course, or in all.

use super::assignments::{
    Assignment, AssignmentContent, BuiltInReader, code_title, find_target, read_assignments, read_outline,
};
use super::lesson_grades::{ClassGrades, is_progress};
use super::mark_sheet::{MarkColumn, MarkSheet, MarkedFile, MarkedWork, SubmittedCode};
use super::stage_range::StageRange;
use super::submission_paths::{SubmissionPath, SubmittedFile};
use super::submission_walker::{FileReadResult, walk_class};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_interop::import;
use wavetank_lessons::edits::Decisions;
use wavetank_lessons::progress::RECORD_MAX;
use wavetank_lessons::stored_progress::StoredProgress;

/// Finds the servers in a file, given its path and text. A server that can't be tested has the reason instead.
pub type ServerFinder = fn(&str, &str) -> Vec<Result<SubmittedCode, LocalizedText>>;

/// The assignments of a course that can be graded.
#[derive(Debug, Default)]
pub struct CourseGrader {
    columns: Vec<MarkColumn>,
    /// The lessons, each with the index of its column.
    pub(super) lessons: Vec<(usize, ClassGrades)>,
    /// `None` where code can't be run.
    find_servers: Option<ServerFinder>,
    remarks: Vec<String>,
    /// Whether an assignment was left out because of a flaw, or although it was chosen.
    has_flaws: bool,
    /// Whether the teacher has said which assignments the files are for.
    pub(super) is_chosen: bool,
}

impl CourseGrader {
    /// Like [`CourseGrader::with_built_in`], for a course that sets no built-in lesson as work.
    ///
    /// # Errors
    /// The same.
    pub fn new(
        paths: &[String],
        read: &dyn Fn(usize) -> FileReadResult,
        only: &[String],
        find_servers: Option<ServerFinder>,
    ) -> Result<CourseGrader, LocalizedText> {
        CourseGrader::with_built_in(paths, read, &|_| None, only, find_servers)
    }

    /// Reads a course. `paths` are those of its files, below its folder, and `read` takes an index into them.
    /// `only` has the files, titles or stages of the assignments to grade; if it is empty, all are graded.
    /// Without `find_servers`, code assignments are left out.
    ///
    /// # Errors
    /// If there is no outline, a name in `only` is not that of one assignment, or none can be graded.
    pub fn with_built_in(
        paths: &[String],
        read: &dyn Fn(usize) -> FileReadResult,
        read_built_in: BuiltInReader,
        only: &[String],
        find_servers: Option<ServerFinder>,
    ) -> Result<CourseGrader, LocalizedText> {
        let outline = read_outline(paths, read)?;
        let assignments = read_assignments(&outline, paths, read, read_built_in);
        let is_chosen = !only.is_empty() && !assignments.is_empty();

        let mut course = CourseGrader { find_servers, is_chosen, ..CourseGrader::default() };
        let mut targets = Vec::new();
        if is_chosen {
            targets = only.iter().map(|name| find_target(&assignments, name)).collect::<Result<_, _>>()?;
        } else {
            for line in &outline.idle_markers {
                course.add_flaw(say!("grade-idle-marker", line = line.to_string()));
            }
            for line in &outline.guessed_markers {
                course.remarks.push(say!("grade-guessed-marker", line = line.to_string()).into());
            }
        }
        for assignment in assignments.iter().filter(|it| !is_chosen || targets.contains(&&*it.name.target)) {
            if let Err(why) = course.add(assignment) {
                course.add_flaw(say!("grade-no-column", title = assignment.name.target.as_str(), why));
            }
        }

        if course.columns.is_empty() {
            return Err(say!(
                "grade-no-assignments",
                reasons = course.remarks.join(" "),
                is_empty = course.remarks.is_empty()
            ));
        }
        Ok(course)
    }

    /// A course whose only assignment is all stages of *Write your own*.
    #[must_use]
    pub fn of_code(find_servers: ServerFinder) -> CourseGrader {
        let mut course = CourseGrader { find_servers: Some(find_servers), ..CourseGrader::default() };
        course.add_code(code_title(StageRange::ALL), StageRange::ALL);
        course
    }

    /// See [`ClassGrades::set_decisions`].
    pub fn set_decisions(&mut self, decisions: &Decisions) {
        self.lessons.iter_mut().for_each(|(_, lesson)| lesson.set_decisions(decisions.clone()));
    }

    /// Whether an assignment was left out because its file is missing, or it or its marker has a flaw.
    #[must_use]
    pub fn has_flaws(&self) -> bool {
        self.has_flaws
    }

    fn add_flaw(&mut self, remark: LocalizedText) {
        self.remarks.push(remark.into());
        self.has_flaws = true;
    }

    fn add(&mut self, assignment: &Assignment) -> Result<(), String> {
        let title = assignment.name.heading.clone();
        match assignment.content.as_ref()? {
            AssignmentContent::Lesson { text, translations, address, .. } => {
                let file = assignment.name.target.as_str();
                let mut lesson = ClassGrades::new(file, text)?;
                lesson.set_address(address);
                translations.iter().for_each(|text| lesson.add_translation(text));
                self.add_lesson(title, file, lesson);
            }
            AssignmentContent::Code(stages) => self.add_code(title, *stages),
        }
        Ok(())
    }

    fn add_lesson(&mut self, title: String, file: &str, lesson: ClassGrades) {
        self.remarks.extend(lesson.warnings().into_iter().map(|why| say!("grade-refused", file, why).into()));
        self.columns.push(MarkColumn { title, most: lesson.most_points(), stages: None });
        self.lessons.push((self.columns.len() - 1, lesson));
    }

    fn add_code(&mut self, title: String, stages: StageRange) {
        if self.find_servers.is_none() {
            self.remarks.push(say!("grade-no-column", title, why = say!("grade-code-needs-page")).into());
            self.has_flaws |= self.is_chosen;
            return;
        }
        self.columns.push(MarkColumn { title, most: stages.numbers().count() as u32, stages: Some(stages) });
    }

    /// Grades the lessons in the files, and finds the servers, which are not run. `read` takes an index into
    /// `files`, and `progress` receives a percentage.
    ///
    /// # Errors
    /// When the class exceeds the limits, or its only archive can't be read.
    pub fn grade(
        &self,
        files: &[SubmittedFile],
        read: &dyn Fn(usize) -> FileReadResult,
        progress: &dyn Fn(usize),
    ) -> Result<MarkSheet, LocalizedText> {
        let lessons = Vec::from_iter(self.lessons.iter().map(|(column, lesson)| (*column, lesson)));
        let sheet = self.grade_in(&lessons, files, read, progress)?;

        let find_earlier = |(column, _): &(usize, &ClassGrades)| {
            let works = sheet.files.iter().flat_map(|file| &file.works);
            let graded = works.filter(|work| work.column == *column && work.points.is_some());
            ClassGrades::of_shared_version(graded.map(|work| work.scaled_from.as_deref()))
        };
        let earlier = Vec::from_iter(lessons.iter().map(find_earlier));
        if earlier.iter().all(Option::is_none) {
            return Ok(sheet);
        }
        let shared =
            lessons.iter().zip(&earlier).map(|((column, today), it)| (*column, it.as_ref().unwrap_or(today)));
        self.grade_in(&Vec::from_iter(shared), files, read, progress)
    }

    /// Grades the files in these versions of the lessons, each of which comes with the index of its column.
    fn grade_in(
        &self,
        lessons: &[(usize, &ClassGrades)],
        files: &[SubmittedFile],
        read: &dyn Fn(usize) -> FileReadResult,
        progress: &dyn Fn(usize),
    ) -> Result<MarkSheet, LocalizedText> {
        let class = walk_class(
            files,
            read,
            progress,
            |file: &MarkedFile| !file.is_unrelated,
            |path, bytes| self.grade_file(lessons, path, bytes),
        )?;
        let mut sheet = MarkSheet {
            columns: self.columns.clone(),
            files: class
                .files
                .into_iter()
                .map(|(file, submitter)| MarkedFile { submitter, ..file })
                .collect(),
            system_files: class.system_files,
            remarks: self
                .remarks
                .iter()
                .cloned()
                .chain(class.remarks.into_iter().map(String::from))
                .collect(),
        };
        for (column, lesson) in lessons {
            sheet.columns[*column].most = lesson.most_points();
        }
        sheet.remarks.extend(sheet.describe_settled_edits());
        Ok(sheet)
    }

    fn grade_file(
        &self,
        lessons: &[(usize, &ClassGrades)],
        path: &SubmissionPath,
        bytes: FileReadResult,
    ) -> MarkedFile {
        let mut file = MarkedFile {
            name: path.name.clone(),
            is_unrelated: !path.suggests_progress(),
            ..MarkedFile::default()
        };
        let graded = bytes
            .and_then(|bytes| import::text(&bytes, RECORD_MAX))
            .and_then(|text| self.grade_text(lessons, &path.whole, &text, &mut file));
        if let Err(why) = graded {
            file.notes.push(say!("grade-not-graded", why).into());
        }
        file
    }

    fn grade_text(
        &self,
        lessons: &[(usize, &ClassGrades)],
        path: &str,
        text: &str,
        file: &mut MarkedFile,
    ) -> Result<(), LocalizedText> {
        let has_code = self.find_code(path, text, file);
        file.is_unrelated &= !has_code && !is_progress(text);
        let saved = match StoredProgress::parse(text) {
            Ok(saved) => saved,
            Err(_) if has_code => return Ok(()),
            Err(why) => return Err(why),
        };
        file.student = saved.student();

        for (column, lesson) in lessons {
            file.works.extend(lesson.mark_work(*column, &saved));
        }
        if file.works.iter().any(|work| work.code.is_none()) {
            file.notes.extend(ClassGrades::explain_digest(&saved, text).map(String::from));
        }
        if file.works.is_empty() && !has_code {
            return Err(say!("grade-no-work", has_lessons = !self.lessons.is_empty()));
        }
        Ok(())
    }

    /// Adds a work for each server and code assignment. Returns whether the file has code.
    fn find_code(&self, path: &str, text: &str, file: &mut MarkedFile) -> bool {
        let columns: Vec<usize> =
            (0..self.columns.len()).filter(|at| self.columns[*at].stages.is_some()).collect();
        let servers = match self.find_servers {
            Some(find_servers) if !columns.is_empty() => find_servers(path, text),
            _ => return false,
        };

        for server in &servers {
            match server {
                Ok(code) => file.works.extend(columns.iter().map(|&column| MarkedWork {
                    column,
                    notes: vec![say!("grade-not-graded", why = say!("grade-waiting")).into()],
                    code: Some(code.clone()),
                    ..MarkedWork::default()
                })),
                Err(why) => file.notes.push(say!("grade-not-graded", why = why.clone()).into()),
            }
        }
        !servers.is_empty()
    }
}
