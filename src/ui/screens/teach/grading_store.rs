//! The state of the grading dialog.

use crate::ui::pieces::page::ScreenStore;
use crate::ui::store::storage::KeyStorage;
use crate::ui::work::jobs::Job;

/// The assignment and the files that the teacher has chosen. `F` is a file handle, which tests replace.
pub struct GradingStore<F> {
    /// The name of the chosen lesson.
    pub lesson: Option<String>,
    /// The grading job, or the error from loading the lesson. `None` until the lesson has loaded.
    pub job: Option<Result<Job, String>>,
    pub files: Vec<F>,
}

impl<F: 'static> ScreenStore for GradingStore<F> {
    fn load(_: KeyStorage) -> Self {
        GradingStore { lesson: None, job: None, files: Vec::new() }
    }
}

impl<F> GradingStore<F> {
    /// Chooses what to grade. `job` is `None` while the lesson's text is loading.
    pub fn choose(&mut self, lesson: &str, job: Option<Job>) {
        self.lesson = Some(lesson.into());
        self.job = job.map(Ok);
    }

    /// Stores a downloaded lesson, unless the teacher has chosen another meanwhile.
    pub fn receive(&mut self, lesson: String, text: Result<String, String>) {
        if self.lesson.as_ref() == Some(&lesson) {
            self.job = Some(text.map(|text| Job::Grade(lesson, text, None)));
        }
    }

    /// Says where students opened the lesson.
    pub fn set_address(&mut self, address: Option<String>) {
        if let Some(Ok(Job::Grade(_, _, known))) = &mut self.job {
            *known = address;
        }
    }

    /// Replaces the students' files. An empty list keeps them, as when only a lesson was dropped.
    pub fn set_files(&mut self, files: Vec<F>) {
        if !files.is_empty() {
            self.files = files;
        }
    }

    pub fn clear(&mut self) {
        *self = GradingStore { lesson: None, job: None, files: Vec::new() };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_class_is_graded_against_the_lesson_that_was_chosen_last() {
        let mut store = GradingStore { lesson: None, job: None, files: vec!["ada.json"] };
        store.choose("slow", None);
        store.choose("fast", None);
        store.set_files(Vec::new());
        store.receive("fast".into(), Ok("# Fast".into()));
        store.receive("slow".into(), Err("offline".into()));
        assert_eq!(store.job, Some(Ok(Job::Grade("fast".into(), "# Fast".into(), None))));
        assert_eq!(store.files, ["ada.json"]);

        store.clear();
        store.receive("fast".into(), Ok("# Fast".into()));
        assert!(store.job.is_none() && store.files.is_empty());
    }
}
