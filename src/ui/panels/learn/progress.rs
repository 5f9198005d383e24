//! What somebody has learned so far: kept in the browser, and as a file out and in.

use crate::i18n::say;
pub use crate::learn::record::{Answer, Progress, Record, Work};
use crate::ui::browser::{files, prefs};
use std::cell::RefCell;

/// The preference that holds it.
const KEPT: &str = "lessons";
thread_local! {
    static RECORD: RefCell<Option<Record>> = const { RefCell::new(None) };
}

/// Looks at the record. What the browser has kept is read once; what can't be read counts as nothing.
pub fn look<T>(look: impl FnOnce(&Record) -> T) -> T {
    RECORD.with_borrow_mut(|record| look(record.get_or_insert_with(stored)))
}

fn stored() -> Record {
    prefs::read(KEPT).and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

/// Changes the record, and keeps it.
pub fn change(change: impl FnOnce(&mut Record)) {
    let text = RECORD.with_borrow_mut(|record| {
        let record = record.get_or_insert_with(stored);
        change(record);
        serde_json::to_string(record).unwrap_or_default()
    });
    prefs::write(KEPT, &text);
}

/// How far a lesson is.
pub fn of(lesson: &str) -> Progress {
    let known = look(|record| record.lessons.iter().find(|one| one.lesson == lesson).cloned());
    known.unwrap_or_else(|| new(lesson))
}

/// A lesson that nobody has begun.
pub fn new(lesson: &str) -> Progress {
    Progress { lesson: lesson.into(), ..Progress::default() }
}

/// Keeps how far a lesson is.
pub fn keep(progress: Progress) {
    change(|record| {
        record.lessons.retain(|one| one.lesson != progress.lesson);
        record.lessons.push(progress);
    });
}

/// Hands the record to the person as a file.
///
/// # Errors
/// A sentence, when the browser does not take it.
pub fn save() -> Result<(), String> {
    files::offer(&look(Record::to_file), "wavetank-lessons.json").map_err(|_| say!("run-not-saved").into())
}

/// Takes a record from a file, in the place of the one that was there.
///
/// # Errors
/// A sentence, when it is none.
pub fn load(text: &str) -> Result<(), String> {
    let Some((new, _)) = Record::from_file(text) else {
        return Err(say!("learn-no-record").into());
    };
    change(|record| *record = Record { open: record.open.take(), ..new });
    Ok(())
}
