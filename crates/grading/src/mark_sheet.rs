//! The marks of a class, with a column for each assignment. A student's files are combined here, and only here.

use super::stage_range::StageRange;
use super::submitter::{PlatformStudent, Submitter};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_lessons::edits::{ItemChange, ItemEdit};

/// What each file of a class has earned in each assignment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MarkSheet {
    pub(super) columns: Vec<MarkColumn>,
    pub(super) files: Vec<MarkedFile>,
    /// How many files were left out because an operating system has made them.
    pub(super) system_files: usize,
    /// What the teacher should know about the assignments and the archives.
    pub remarks: Vec<String>,
}

/// One assignment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct MarkColumn {
    pub title: String,
    pub most: u32,
    /// `None` for a lesson.
    pub stages: Option<StageRange>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct MarkedFile {
    pub name: String,
    /// The name or ID that the student has typed, or empty.
    pub student: String,
    pub submitter: Submitter,
    pub works: Vec<MarkedWork>,
    /// Remarks on the whole file. If it has no works, they say why.
    pub notes: Vec<String>,
    /// Whether neither the content nor the extension suggests a student's work, as with a PDF.
    pub is_unrelated: bool,
}

/// One attempt at one assignment: the progress in a lesson, or the server in one language.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct MarkedWork {
    pub column: usize,
    /// `None` if it could not be graded, or has not been yet.
    pub points: Option<u32>,
    pub notes: Vec<String>,
    pub code: Option<SubmittedCode>,
    /// How many stages the code has passed, with the skipped ones.
    pub stages_passed: Option<u32>,
    /// What was done in a lesson.
    pub done: Vec<DoneItem>,
    /// The items that can't be marked, and so are not in `points`: each step, and whether it is its task.
    pub uncertain: Vec<(usize, bool)>,
    /// How the lesson has changed since this work.
    pub edits: Vec<ItemEdit>,
    /// The earlier version of a built-in lesson from which `points` were scaled.
    pub scaled_from: Option<String>,
}

/// An answered question, or a solved task. Which wrong answer was given matters to no mark.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct DoneItem {
    /// Counted from 0.
    pub step: usize,
    pub is_task: bool,
    pub is_right: bool,
}

impl MarkedWork {
    /// Whether this has all of the `other` work on a lesson, and perhaps more. Having seen a new question is more
    /// than being excused from it.
    fn includes(&self, other: &MarkedWork) -> bool {
        let is_excused = |work: &MarkedWork, edit: &ItemEdit| {
            work.edits
                .iter()
                .any(|it| (it.step, it.is_task, it.change) == (edit.step, edit.is_task, ItemChange::Excused))
        };
        other.done.iter().all(|item| self.done.contains(item))
            && self.edits.iter().all(|edit| !is_excused(self, edit) || is_excused(other, edit))
    }
}

/// The source code of a student's server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SubmittedCode {
    /// The identifier of its language, such as `python`.
    pub language: String,
    /// The source, with `\n` as its line ending.
    pub source: String,
}

/// The result of testing one server for one assignment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerScore {
    points: Option<u32>,
    stages_passed: Option<u32>,
    notes: Vec<String>,
}

impl ServerScore {
    /// The score of a server that was tested. `failure` is the first stage that failed, with its verdict.
    /// `skipped` are the stages for which the student took our code.
    #[must_use]
    pub fn tested(stages: StageRange, failure: Option<(u32, String)>, skipped: &[u32]) -> ServerScore {
        let failed = failure.as_ref().map(|(stage, _)| *stage);
        let mut notes = Vec::new();
        if !skipped.is_empty() {
            notes.push(
                say!("grade-server-skipped", stages = wavetank_base::i18n::all(skipped.iter().copied()))
                    .into(),
            );
        }
        notes.extend(failure.map(|(stage, verdict)| say!("grade-server-failed", stage, verdict).into()));
        ServerScore {
            points: Some(stages.count_earned(failed, skipped)),
            stages_passed: Some(stages.count_earned(failed, &[])),
            notes,
        }
    }

    /// The score of a server that could not be tested.
    #[must_use]
    pub fn untested(why: &str) -> ServerScore {
        ServerScore { points: None, stages_passed: None, notes: vec![say!("grade-not-graded", why).into()] }
    }
}

/// A student's result in one assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StudentMark {
    Points(u32),
    /// None of their files has work on it.
    Absent,
    /// There is work, which could not be graded.
    Ungraded,
    /// Their files have different marks for one lesson, and none of them includes the others.
    Conflicting,
}

impl StudentMark {
    pub fn points(self) -> Option<u32> {
        match self {
            StudentMark::Points(points) => Some(points),
            _ => None,
        }
    }
}

/// How a file's work on a lesson compares with the same student's other files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RepeatedWork {
    /// Another file has all of it.
    Included,
    /// Another file has at least as many points, and one of the two is from an earlier version of the lesson.
    Outscored,
    /// Another file has different work, which earns the same mark.
    SameMark,
    /// Another file has different work, so the student has no mark.
    Conflicting,
    /// Another file with the same typed name has different work. Both count, since they may be two students'.
    Namesake,
}

impl RepeatedWork {
    pub fn explain(self) -> LocalizedText {
        let repeat = match self {
            RepeatedWork::Included => "included",
            RepeatedWork::Outscored => "outscored",
            RepeatedWork::SameMark => "sameMark",
            RepeatedWork::Conflicting => "conflicting",
            RepeatedWork::Namesake => "namesake",
        };
        say!("grade-repeated", repeat)
    }
}

/// The files of one student, and their mark in each column.
pub(super) struct StudentMarks<'a> {
    pub files: Vec<&'a MarkedFile>,
    pub marks: Vec<StudentMark>,
}

impl<'a> StudentMarks<'a> {
    pub fn on_platform(&self) -> Option<&'a PlatformStudent> {
        self.files[0].submitter.student()
    }

    /// Whether the student has a mark, and no work of theirs lacks one.
    pub fn is_graded(&self) -> bool {
        self.marks.iter().any(|mark| mark.points().is_some())
            && self.marks.iter().all(|mark| matches!(mark, StudentMark::Points(_) | StudentMark::Absent))
    }

    pub fn works(&self) -> impl Iterator<Item = &'a MarkedWork> {
        self.files.iter().flat_map(|file| &file.works)
    }

    /// Lists the graded attempts at a lesson that no other one includes, each with its file. A scaled total has no
    /// items to compare, so it replaces the others if it is the best mark.
    pub fn fullest_attempts(&self, column: usize) -> Vec<(&'a MarkedFile, &'a MarkedWork)> {
        let mut fullest: Vec<(&MarkedFile, &MarkedWork)> = Vec::new();
        let mut best_scaled: Option<(&MarkedFile, &MarkedWork)> = None;
        for &file in &self.files {
            for work in file.works.iter().filter(|work| work.column == column && work.points.is_some()) {
                if work.scaled_from.is_some() {
                    if best_scaled.is_none_or(|(_, best)| best.points < work.points) {
                        best_scaled = Some((file, work));
                    }
                } else if !fullest.iter().any(|(_, other)| other.includes(work)) {
                    fullest.retain(|(_, other)| !work.includes(other));
                    fullest.push((file, work));
                }
            }
        }

        match best_scaled {
            Some(best) if fullest.iter().all(|(_, work)| work.points < best.1.points) => vec![best],
            _ => fullest,
        }
    }

    /// Whether an item of a lesson can't be marked, and was not done again in another file.
    fn has_uncertain_item(&self, column: usize) -> bool {
        let works = || self.works().filter(|work| work.column == column);
        let is_done =
            |item| works().flat_map(|work| &work.done).any(|done| (done.step, done.is_task) == item);
        works().flat_map(|work| &work.uncertain).any(|item| !is_done(*item))
    }

    /// Combines the attempts in the column with the index `at`. The best server counts. A lesson can be
    /// retaken after seeing it, so the teacher has to choose if changed answers change the mark.
    fn combine(&self, at: usize, column: &MarkColumn) -> StudentMark {
        let points: Vec<_> = self.works().filter(|it| it.column == at).map(|it| it.points).collect();
        let Some(best) = points.iter().copied().max() else { return StudentMark::Absent };
        let Some(best) = best else { return StudentMark::Ungraded };
        let is_code = column.stages.is_some();

        if is_code && best < column.most && points.contains(&None) || self.has_uncertain_item(at) {
            StudentMark::Ungraded
        } else if is_code {
            StudentMark::Points(best)
        } else {
            let fullest = self.fullest_attempts(at);
            let points =
                fullest[0].1.points.filter(|it| fullest.iter().all(|(_, work)| work.points == Some(*it)));
            points.map_or(StudentMark::Conflicting, StudentMark::Points)
        }
    }
}

impl MarkSheet {
    /// Lists the tests that the code assignments need.
    #[must_use]
    pub fn list_server_tests(&self) -> Vec<(SubmittedCode, StageRange)> {
        let works = self.files.iter().flat_map(|file| &file.works);
        works.filter_map(|work| work.code.clone().zip(self.columns[work.column].stages)).collect()
    }

    /// Enters the results of the first tests of [`Self::list_server_tests`].
    pub fn enter_server_scores(&mut self, scores: &[ServerScore]) {
        let works = self.files.iter_mut().flat_map(|file| &mut file.works);
        for (work, score) in works.filter(|work| work.code.is_some()).zip(scores) {
            work.points = score.points;
            work.stages_passed = score.stages_passed;
            work.notes.clone_from(&score.notes);
        }
    }

    /// Groups the files by the student whom their platform names. Any other file stands alone, since two
    /// students can type the same name.
    pub(super) fn students(&self) -> Vec<StudentMarks<'_>> {
        self.group_files(|file| file.submitter.student().map(|it| (it.platform, &it.id)))
    }

    /// Returns for each file how its work on a lesson compares with the same student's other files, if that matters.
    /// Files without a platform's ID are compared if they have the same typed name.
    pub(super) fn find_repeats(&self, column: usize) -> Vec<Option<RepeatedWork>> {
        let namesakes = self.group_files(|file| {
            let has_only_name = file.submitter.student().is_none() && !file.student.is_empty();
            has_only_name.then(|| file.student.to_lowercase())
        });

        let mut repeats = vec![None; self.files.len()];
        for student in self.students().into_iter().chain(namesakes).filter(|it| it.files.len() > 1) {
            let fullest = student.fullest_attempts(column);
            let is_scaled = |file: &MarkedFile| {
                file.works.iter().any(|it| it.column == column && it.scaled_from.is_some())
            };
            let counts_scaled = fullest.iter().any(|(file, _)| is_scaled(file));
            for &file in &student.files {
                let Some(at) = self.files.element_offset(file) else { continue };
                repeats[at] = match fullest.iter().position(|(it, _)| std::ptr::eq(*it, file)) {
                    None if counts_scaled || is_scaled(file) => Some(RepeatedWork::Outscored),
                    None => Some(RepeatedWork::Included),
                    Some(_) if fullest.len() == 1 => None,
                    Some(_) if student.on_platform().is_none() => Some(RepeatedWork::Namesake),
                    Some(_) if student.marks[column] == StudentMark::Conflicting => {
                        Some(RepeatedWork::Conflicting)
                    }
                    Some(0) => None,
                    Some(_) => Some(RepeatedWork::SameMark),
                };
            }
        }
        repeats
    }

    /// A file without a key stands alone.
    fn group_files<'a, K: Ord>(&'a self, key: impl Fn(&'a MarkedFile) -> Option<K>) -> Vec<StudentMarks<'a>> {
        let mut students: Vec<StudentMarks> = Vec::new();
        let mut places = BTreeMap::new();
        for file in &self.files {
            let place = match key(file) {
                Some(key) => *places.entry(key).or_insert(students.len()),
                None => students.len(),
            };
            if place == students.len() {
                students.push(StudentMarks { files: Vec::new(), marks: Vec::new() });
            }
            students[place].files.push(file);
        }

        for student in &mut students {
            for (at, column) in self.columns.iter().enumerate() {
                student.marks.push(student.combine(at, column));
            }
        }
        students
    }

    /// Says how many students were graded.
    #[must_use]
    pub fn summary(&self) -> LocalizedText {
        let students = self.students();
        let graded = students.iter().filter(|student| student.is_graded()).count();
        say!(
            "grade-course-summary",
            graded,
            rows = students.len(),
            files = self.files.len(),
            system = self.system_files
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scaled(points: u32) -> MarkedWork {
        MarkedWork { points: Some(points), scaled_from: Some("old".into()), ..MarkedWork::default() }
    }

    fn today(points: u32, step: usize) -> MarkedWork {
        let done = vec![DoneItem { step, is_task: false, is_right: true }];
        MarkedWork { points: Some(points), done, ..MarkedWork::default() }
    }

    /// A sheet with one student's files, as the page gets it from its worker.
    fn hand_in(works: &[MarkedWork]) -> MarkSheet {
        let files = works.iter().map(|work| MarkedFile {
            student: "Ada".into(),
            works: vec![work.clone()],
            ..MarkedFile::default()
        });
        let sheet = MarkSheet { files: files.collect(), ..MarkSheet::default() };
        serde_json::from_str(&serde_json::to_string(&sheet).unwrap()).unwrap()
    }

    #[test]
    fn a_student_who_did_two_versions_gets_the_better_mark_whichever_file_is_first() {
        for (mut works, expected) in [
            (vec![scaled(1), scaled(3)], StudentMark::Points(3)),
            (vec![today(2, 0), scaled(1)], StudentMark::Points(2)),
            (vec![today(2, 0), scaled(3)], StudentMark::Points(3)),
            (vec![today(1, 0), today(2, 1), scaled(3)], StudentMark::Points(3)),
            (vec![today(1, 0), today(3, 1), scaled(2)], StudentMark::Conflicting),
        ] {
            for _ in 0..works.len() {
                works.rotate_left(1);
                let sheet = hand_in(&works);
                let student = StudentMarks { files: sheet.files.iter().collect(), marks: Vec::new() };
                let column = MarkColumn { title: String::new(), most: 4, stages: None };
                assert_eq!(student.combine(0, &column), expected, "{works:?}");
            }
        }
    }

    #[test]
    fn the_version_with_the_lower_mark_is_not_counted() {
        let outscored = Some(RepeatedWork::Outscored);
        assert_eq!(hand_in(&[today(2, 0), scaled(3)]).find_repeats(0), [outscored, None]);
        assert_eq!(hand_in(&[today(2, 0), scaled(2)]).find_repeats(0), [None, outscored]);
    }
}
