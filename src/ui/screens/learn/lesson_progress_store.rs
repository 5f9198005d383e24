//! A student's progress, and the lesson that is open.

use super::open_lesson_state::OpenLessonState;
use crate::i18n::{LocalizedText, say};
use crate::learn::progress::{CourseProgress, LessonProgress};
use crate::learn::stored_progress::StoredProgress;
use crate::ui::state::page_handle::{PageHandle, PerScreenStore};
use crate::ui::state::store::StoreRef;
use crate::ui::state::store::namespaced_storage::NamespacedStorage;
use crate::ui::state::store::persisted_value::{Persistable, PersistedValue};

impl Persistable for StoredProgress {
    const KEY: &'static str = "lessons";

    fn parse(text: &str) -> Option<StoredProgress> {
        StoredProgress::parse(text).ok()
    }

    fn print(&self) -> Option<String> {
        Some(self.to_json())
    }
}

pub struct LessonProgressStore {
    pub saved: PersistedValue<StoredProgress>,
    /// The lesson that was opened last.
    pub lesson: Option<OpenLessonState>,
}

impl PerScreenStore for LessonProgressStore {
    const IS_PER_STUDENT: bool = true;

    fn load(storage: NamespacedStorage) -> LessonProgressStore {
        LessonProgressStore { saved: PersistedValue::load(storage), lesson: None }
    }

    fn refresh(&mut self) {
        self.saved.refresh();
    }
}

impl LessonProgressStore {
    pub fn record(&self) -> &CourseProgress {
        &self.saved.get().record
    }

    pub fn progress(&self, lesson: &str) -> Option<LessonProgress> {
        self.record().lessons.iter().find(|progress| progress.lesson == lesson).cloned()
    }

    /// Returns a warning if stored progress could not be read or saved.
    pub fn warning(&self) -> Option<LocalizedText> {
        if self.saved.uses_fallback_key || self.saved.get().unread().next().is_some() {
            return Some(say!("learn-record-unread"));
        }
        (!self.saved.is_saved()).then(|| say!("learn-record-not-kept"))
    }

    /// Stores what has changed in the lesson, beside what other tabs have done in it.
    fn replace_lesson(&mut self, mut lesson: OpenLessonState) {
        lesson.progress.done |= lesson.is_complete();
        let after = lesson.progress.clone();
        let changed = self.lesson.replace(lesson).filter(|old| old.progress != after && !old.is_quiz());
        let Some(OpenLessonState { progress: before, .. }) = changed else { return };
        self.saved.edit(move |saved| {
            let lessons = &mut saved.record.lessons;
            let stored = lessons.iter().position(|progress| progress.lesson == after.lesson);
            let mut progress = stored.map_or_else(|| before.clone(), |at| lessons.remove(at));
            progress.merge(&before, &after);
            lessons.push(progress);
        });
    }
}

pub fn get(page: &PageHandle) -> StoreRef<LessonProgressStore> {
    page.store()
}

/// The lesson on the screen.
pub fn lesson(page: &PageHandle) -> Option<OpenLessonState> {
    page.latest().screen.is_lesson().then(|| get(page).read().lesson.clone())?
}

pub fn update_lesson(page: &PageHandle, change: impl FnOnce(&mut OpenLessonState)) {
    let Some(mut lesson) = get(page).read().lesson.clone() else { return };
    change(&mut lesson);
    save_lesson(page, lesson);
}

fn save_lesson(page: &PageHandle, lesson: OpenLessonState) {
    if !lesson.progress.answers.is_empty() || !lesson.progress.reached.is_empty() {
        page.platform().storage.persist();
    }
    let warning = get(page).update(|store| {
        let was_saved = store.saved.is_saved();
        store.replace_lesson(lesson);
        (was_saved && !store.saved.is_saved()).then(|| say!("learn-record-not-kept"))
    });
    warning.into_iter().for_each(|warning| page.warn(warning));
}

/// Counts the answer to a practice question.
pub fn count_answer(page: &PageHandle, is_right: bool) {
    get(page).update(|store| store.saved.edit(move |saved| saved.record.count(is_right)));
}

/// Whether the student has ever begun a lesson. This runs at start-up, so it avoids parsing the progress.
pub fn has_begun(page: &PageHandle, student: usize) -> bool {
    page.platform().storage.for_student(student).get(StoredProgress::KEY).is_some()
}
