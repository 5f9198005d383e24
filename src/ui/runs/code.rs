//! The learner's own server in the browser's storage. Each change is stored at once, and code that is replaced as a
//! whole is kept as an earlier version.

use crate::grading::servers::Language;
use crate::ui::browser::prefs;
use std::cell::RefCell;

/// How many earlier versions are kept, for each language.
const EARLIER_MAX: usize = 10;

thread_local! {
    /// What the browser refused to store, by key.
    static UNSAVED: RefCell<Vec<(String, String)>> = RefCell::default();
}

fn key(language: Language, part: &str) -> String {
    format!("server.{}{part}", language.name)
}

fn read(key: &str) -> Option<String> {
    let unsaved = UNSAVED.with_borrow(|all| all.iter().find(|it| it.0 == key).map(|it| it.1.clone()));
    unsaved.or_else(|| prefs::read(key))
}

fn store(key: String, text: &str) {
    UNSAVED.with_borrow_mut(|all| {
        all.retain(|it| it.0 != key);
        if !prefs::store(&key, text) {
            all.push((key, text.into()));
        }
    });
}

/// Whether all changes are in the browser's storage.
pub fn is_saved() -> bool {
    UNSAVED.with_borrow(Vec::is_empty)
}

/// The code, if the learner has written any.
pub fn written(language: Language) -> Option<String> {
    read(&key(language, ""))
}

/// Stores an edit of `before`. If another tab has changed the code since, its version is kept as an earlier one.
pub fn edit(language: Language, before: &str, after: &str) {
    prefs::persist();
    match written(language) {
        Some(stored) if stored != before => replace(language, after),
        _ => store(key(language, ""), after),
    }
}

/// The earlier versions, the latest first.
pub fn earlier(language: Language) -> Vec<String> {
    read(&key(language, ".earlier")).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

/// Stores the code and its earlier versions.
fn set(language: Language, code: &str, mut earlier: Vec<String>) {
    earlier.retain(|version| version != code);
    earlier.truncate(EARLIER_MAX);
    store(key(language, ".earlier"), &serde_json::to_string(&earlier).unwrap_or_default());
    store(key(language, ""), code);
}

/// Puts other code in the place of the learner's.
pub fn replace(language: Language, code: &str) {
    set(language, code, written(language).into_iter().chain(earlier(language)).collect());
}

/// The same for code from elsewhere, which has passed no stage here.
pub fn adopt(language: Language, code: &str) {
    replace(language, code);
    store(key(language, ".passed"), "");
}

/// Brings back the latest earlier version. Repeating it leads through all versions, and back to the first.
pub fn bring_back(language: Language) {
    let mut versions = earlier(language);
    versions.extend(written(language));
    if let Some((code, others)) = versions.split_first() {
        set(language, code, others.to_vec());
    }
}

/// The numbers of the stages that passed when they were last tested.
pub fn passed(language: Language) -> String {
    read(&key(language, ".passed")).unwrap_or_default()
}

/// Notes the result of a stage.
pub fn note(language: Language, stage: u8, has_passed: bool) {
    let digit = stage.to_string();
    store(
        key(language, ".passed"),
        &(passed(language).replace(&digit, "") + if has_passed { &digit } else { "" }),
    );
}
