//! The students who share this browser, and their work as files.

use super::lesson_progress_store::{self, LessonProgressStore};
use crate::grading::submitted_servers::LANGUAGES;
use crate::i18n::say;
use crate::learn::progress::LessonProgress;
use crate::learn::stored_progress::StoredProgress;
use crate::ui::state::learner_code::LearnerCodeStore;
use crate::ui::state::page_handle::PageHandle;

/// The name or ID that a student has given, or an empty text.
pub fn given_name(page: &PageHandle, student: usize) -> String {
    page.store_of::<LessonProgressStore>(student).read().saved.get().student()
}

pub fn display_name(page: &PageHandle, student: usize) -> String {
    let given = given_name(page, student);
    if given.is_empty() { say!("student-unnamed", number = student + 1).into() } else { given }
}

/// Students are numbered from 0, and each but the first is stored when added.
pub fn count(page: &PageHandle) -> usize {
    1 + (1..).take_while(|student| lesson_progress_store::has_begun(page, *student)).count()
}

fn find(page: &PageHandle, name: &str) -> Option<usize> {
    (0..count(page)).find(|student| is_same_name(&given_name(page, *student), name))
}

fn is_same_name(one: &str, other: &str) -> bool {
    one.trim().eq_ignore_ascii_case(other.trim())
}

/// Whether the current student has given a name, and it is not this one.
pub fn has_other_name(page: &PageHandle, name: &str) -> bool {
    let own = given_name(page, page.latest().student);
    !own.is_empty() && !is_same_name(&own, name)
}

/// Whether a named file may be another student's. If the work here has no name, anything that the file lacks suggests that.
pub fn is_anothers(page: &PageHandle, file: &StoredProgress) -> bool {
    let own = export(page);
    let is_in_file = |ours: &LessonProgress| {
        let theirs =
            file.record.lessons.iter().find(|it| it.lesson == ours.lesson).cloned().unwrap_or_default();
        ours.answers.iter().all(|it| theirs.answers.contains(it))
            && ours.reached.iter().all(|it| theirs.reached.contains(it))
    };
    let has_code = |name| own.server(name).is_none_or(|code| file.server(name) == Some(code));
    let has_all = own.record.lessons.iter().all(is_in_file) && LANGUAGES.iter().all(|it| has_code(it.name));

    let name = file.student();
    !name.is_empty()
        && (has_other_name(page, &name)
            || own.student().is_empty() && (find(page, &name).is_some() || !has_all))
}

/// Switches to a student, adding one if the number is new. Returns whether that could be stored.
pub fn switch(page: &PageHandle, student: usize) -> bool {
    let add = || page.store_of::<LessonProgressStore>(student).update(|store| store.saved.edit(|_| ()));
    let has_switched = (student < count(page) || add()) && page.switch_student(student);
    if !has_switched {
        page.warn(say!("student-not-switched"));
    }
    has_switched
}

/// Adds the progress and the code in a file to the current student's.
pub fn merge_file(page: &PageHandle, file: StoredProgress) {
    for language in LANGUAGES {
        if let Some(code) = file.server(language.name) {
            page.store::<LearnerCodeStore>().update(|store| store.merge(language, code));
        }
    }
    lesson_progress_store::get(page).update(|store| store.saved.edit(move |saved| saved.merge(file.clone())));
}

/// Switches to the student whom the file names, and adds it to their work.
pub fn open_as_owner(page: &PageHandle, file: StoredProgress) {
    if switch(page, find(page, &file.student()).unwrap_or_else(|| count(page))) {
        merge_file(page, file);
    }
}

pub fn set_name(page: &PageHandle, name: String) {
    lesson_progress_store::get(page).update(|store| store.saved.edit(move |saved| saved.set_student(&name)));
}

/// The current student's progress and code.
pub fn export(page: &PageHandle) -> StoredProgress {
    let mut saved = lesson_progress_store::get(page).read().saved.get().clone();
    for language in LANGUAGES {
        if let Some(code) = page.store::<LearnerCodeStore>().read().written(language) {
            saved.set_server(language.name, &code);
        }
    }
    saved
}
