//! The state of the grading dialog.

use crate::jobs::job_runner::WorkerJob;
use crate::state::page_handle::PerScreenStore;
use crate::state::store::namespaced_storage::NamespacedStorage;

/// What the class had to hand in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GradedAssignmentKind {
    /// Work on the lesson of this name.
    Lesson(String),
    /// All assignments of the course with this outline.
    Course(String),
    /// Raft servers of their own.
    Servers,
}

impl GradedAssignmentKind {
    /// No lesson's name begins with a slash.
    const SERVERS_VALUE: &str = "/servers";

    /// Reads the value of an `<option>`.
    pub fn from_value(value: String) -> GradedAssignmentKind {
        if value == Self::SERVERS_VALUE { Self::Servers } else { Self::Lesson(value) }
    }

    /// Returns the value of this subject's `<option>`.
    pub fn value(&self) -> &str {
        match self {
            Self::Lesson(name) | Self::Course(name) => name,
            Self::Servers => Self::SERVERS_VALUE,
        }
    }
}

/// The assignment and the files that the teacher has chosen. `F` is a file handle, which tests replace.
pub struct GradingStore<F> {
    pub subject: Option<GradedAssignmentKind>,
    /// The grading job, or the error from loading the lesson. `None` until the lesson has loaded.
    pub job: Option<Result<WorkerJob, String>>,
    /// The teacher's own files, if the subject is a course.
    pub course_files: Vec<F>,
    /// The students' files.
    pub files: Vec<F>,
    /// What was left out of the dropped folders, and why.
    pub left_out: Vec<String>,
    /// The text of the teacher's file of decisions.
    pub saved_decisions: String,
    /// The lines that were decided in the dialog. Closing it keeps them, since they may not be saved yet.
    pub new_decisions: Vec<String>,
}

impl<F: 'static> PerScreenStore for GradingStore<F> {
    fn load(_: NamespacedStorage) -> Self {
        GradingStore::empty()
    }
}

impl<F> GradingStore<F> {
    fn empty() -> GradingStore<F> {
        GradingStore {
            subject: None,
            job: None,
            course_files: Vec::new(),
            files: Vec::new(),
            left_out: Vec::new(),
            saved_decisions: String::new(),
            new_decisions: Vec::new(),
        }
    }

    /// Returns all decisions as the text of a file.
    pub fn decisions(&self) -> String {
        let saved = || self.saved_decisions.lines();
        let new = self.new_decisions.iter().map(String::as_str).filter(|line| saved().all(|it| it != *line));
        saved().chain(new).map(|line| format!("{line}\n")).collect()
    }

    /// Chooses what to grade. `job` is `None` while the lesson's text is loading.
    pub fn choose(&mut self, subject: GradedAssignmentKind, job: Option<WorkerJob>) {
        self.subject = Some(subject);
        self.job = job.map(Ok);
        self.course_files.clear();
    }

    /// Chooses a course. `paths` are those of its `files`, below its folder.
    pub fn choose_course(&mut self, outline: String, paths: Vec<String>, files: Vec<F>) {
        self.choose(
            GradedAssignmentKind::Course(outline),
            Some(WorkerJob::GradeCourse {
                paths,
                only: Vec::new(),
                built_in: Vec::new(),
                decisions: String::new(),
            }),
        );
        self.course_files = files;
    }

    /// Adds an assignment to those that the class's files are for, or removes it.
    pub fn toggle_assignment(&mut self, target: &str) {
        let Some(Ok(WorkerJob::GradeCourse { only, .. })) = &mut self.job else { return };
        match only.iter().position(|chosen| chosen == target) {
            Some(at) => _ = only.remove(at),
            None => only.push(target.into()),
        }
    }

    /// Stores a downloaded lesson, unless the teacher has chosen another meanwhile.
    pub fn set_downloaded_lesson(&mut self, lesson: String, text: Result<String, String>) {
        if matches!(&self.subject, Some(GradedAssignmentKind::Lesson(name)) if *name == lesson) {
            self.job = Some(text.map(|text| lesson_job(lesson, text)));
        }
    }

    /// Says where students opened the lesson.
    pub fn set_address(&mut self, address: Option<String>) {
        if let Some(Ok(WorkerJob::Grade { address: known, .. })) = &mut self.job {
            *known = address;
        }
    }

    /// Replaces the students' files. An empty list keeps them, as when only a lesson was dropped.
    pub fn set_files(&mut self, files: Vec<F>, left_out: Vec<String>) {
        if !files.is_empty() {
            self.files = files;
        }
        // The course and the class may come in separate drops.
        for sentence in left_out {
            if !self.left_out.contains(&sentence) {
                self.left_out.push(sentence);
            }
        }
    }

    pub fn clear(&mut self) {
        *self =
            GradingStore { new_decisions: std::mem::take(&mut self.new_decisions), ..GradingStore::empty() };
    }
}

/// The dialog adds the decisions when it starts the job.
pub fn lesson_job(name: String, text: String) -> WorkerJob {
    WorkerJob::Grade { name, text, address: None, decisions: String::new() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_class_is_graded_against_the_lesson_that_was_chosen_last() {
        let mut store = GradingStore { files: vec!["ada.json"], ..GradingStore::empty() };
        store.choose(GradedAssignmentKind::Lesson("slow".into()), None);
        store.choose(GradedAssignmentKind::Lesson("fast".into()), None);
        store.set_files(Vec::new(), Vec::new());
        store.set_downloaded_lesson("fast".into(), Ok("# Fast".into()));
        store.set_downloaded_lesson("slow".into(), Err("offline".into()));
        assert_eq!(store.job, Some(Ok(lesson_job("fast".into(), "# Fast".into()))));
        assert_eq!(store.files, ["ada.json"]);

        store.clear();
        store.set_downloaded_lesson("fast".into(), Ok("# Fast".into()));
        assert!(store.job.is_none() && store.files.is_empty());
    }
}
