//! A student's progress, and the lesson that is open.

use super::open::Open;
use crate::i18n::{Said, say};
use crate::learn::record::{Progress, Record};
use crate::learn::saved::Saved;
use crate::ui::state::page::{Page, ScreenStore};
use crate::ui::state::store::StoreRef;
use crate::ui::state::store::persisted::{Persisted, StoredValue};
use crate::ui::state::store::storage::KeyStorage;

impl StoredValue for Saved {
    const KEY: &'static str = "lessons";

    fn parse(text: &str) -> Option<Saved> {
        Saved::parse(text).ok()
    }

    fn print(&self) -> Option<String> {
        Some(self.to_json())
    }
}

pub struct LearnStore {
    pub saved: Persisted<Saved>,
    /// The lesson that was opened last.
    pub lesson: Option<Open>,
}

impl ScreenStore for LearnStore {
    const IS_PER_STUDENT: bool = true;

    fn load(storage: KeyStorage) -> LearnStore {
        LearnStore { saved: Persisted::load(storage), lesson: None }
    }

    fn refresh(&mut self) {
        self.saved.refresh();
    }
}

impl LearnStore {
    pub fn record(&self) -> &Record {
        &self.saved.get().record
    }

    pub fn progress(&self, lesson: &str) -> Option<Progress> {
        self.record().lessons.iter().find(|progress| progress.lesson == lesson).cloned()
    }

    /// Returns a warning if stored progress could not be read or saved.
    pub fn warning(&self) -> Option<Said> {
        if self.saved.is_beside || self.saved.get().unread().next().is_some() {
            return Some(say!("learn-record-unread"));
        }
        (!self.saved.is_saved()).then(|| say!("learn-record-not-kept"))
    }

    /// Stores what has changed in the lesson, beside what other tabs have done in it.
    fn replace_lesson(&mut self, mut lesson: Open) {
        lesson.progress.done |= lesson.is_complete();
        let after = lesson.progress.clone();
        let changed = self.lesson.replace(lesson).filter(|old| old.progress != after && !old.is_quiz());
        let Some(Open { progress: before, .. }) = changed else { return };
        self.saved.edit(move |saved| {
            let lessons = &mut saved.record.lessons;
            let stored = lessons.iter().position(|progress| progress.lesson == after.lesson);
            let mut progress = stored.map_or_else(|| before.clone(), |at| lessons.remove(at));
            progress.merge(&before, &after);
            lessons.push(progress);
        });
    }
}

pub fn get(page: &Page) -> StoreRef<LearnStore> {
    page.store()
}

/// The lesson on the screen.
pub fn lesson(page: &Page) -> Option<Open> {
    page.latest().screen.is_lesson().then(|| get(page).read().lesson.clone())?
}

pub fn update_lesson(page: &Page, change: impl FnOnce(&mut Open)) {
    let Some(mut lesson) = get(page).read().lesson.clone() else { return };
    change(&mut lesson);
    save_lesson(page, lesson);
}

fn save_lesson(page: &Page, lesson: Open) {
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
pub fn count_answer(page: &Page, is_right: bool) {
    get(page).update(|store| store.saved.edit(move |saved| saved.record.count(is_right)));
}

/// Whether the student has ever begun a lesson. This runs at start-up, so it avoids parsing the progress.
pub fn has_begun(page: &Page, student: usize) -> bool {
    page.platform().storage.of_student(student).get(Saved::KEY).is_some()
}
