//! The order of the course, from the index beside its lessons.

use super::lesson_progress_store;
use super::open_lesson_state::CoursePosition;
use crate::i18n::say;
use crate::learn::lesson::unversioned;
use crate::learn::progress::{CourseProgress, LessonProgress};
use crate::ui::browser::dom::read_meta;
use crate::ui::browser::fetch;
use crate::ui::browser::hooks::use_async;
use crate::ui::browser::language::{LANGUAGES, PageLanguage};
use crate::ui::state::page_handle::{PageHandle, PerScreenStore};
use crate::ui::state::store::namespaced_storage::NamespacedStorage;
use serde::Deserialize;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The chapter with the pre-test and the post-test, which are not numbered.
pub const STUDY: &str = "study";

/// An entry of the course's `index.json`. A test checks it against the lesson files.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct CourseIndexEntry {
    /// The name of a built-in lesson, or the address of a teacher's.
    pub lesson: String,
    /// The id of the lesson's chapter.
    pub group: String,
    pub title: String,
    pub minutes: u32,
    /// For a challenge, the fewest moves.
    pub par: Option<u32>,
    /// Whether the lesson is a challenge without a known number of moves.
    #[serde(default)]
    pub challenge: bool,
    /// In a teacher's course: the title of its chapter.
    pub chapter: Option<String>,
    /// The file in this language, if that is not `lesson`.
    pub file: Option<String>,
    /// For an entry that links to a run: its URL, from the `?` on.
    pub href: Option<String>,
}

impl CourseIndexEntry {
    pub fn is_numbered(&self) -> bool {
        self.par.is_none() && !self.challenge && self.href.is_none() && self.group != STUDY
    }
}

/// The index, once it has been fetched, and its language.
#[derive(Default)]
struct LessonListCache(&'static str, Rc<Vec<CourseIndexEntry>>);

impl PerScreenStore for LessonListCache {
    fn load(_: NamespacedStorage) -> LessonListCache {
        LessonListCache::default()
    }
}

/// The index in the language of the page.
pub async fn rows(page: &PageHandle) -> Result<Rc<Vec<CourseIndexEntry>>, String> {
    let language = PageLanguage::current().code;
    let index = page.store::<LessonListCache>();
    if index.read().0 != language {
        let rows = serde_json::from_str(&fetch_lesson_file("index.json").await?);
        let rows = rows.map_err(|why| say!("learn-list-unreadable", why = why.to_string()).to_string())?;
        index.update(|index| *index = LessonListCache(language, Rc::new(rows)));
    }
    Ok(Rc::clone(&index.read().1))
}

/// Opens the upcoming lesson where it was left. After the last one, the course begins again.
pub fn continue_course(page: &PageHandle) {
    let page = page.latest();
    spawn_local(async move {
        let rows = rows(&page).await.map_err(|why| page.warn(why)).unwrap_or_default();
        let row =
            next_unfinished_lesson(&rows, lesson_progress_store::get(&page).read().record()).or(rows.first());
        if let Some(row) = row.filter(|_| page.latest().navigations == page.navigations) {
            page.open_lesson(&row.lesson, 0);
        }
    });
}

/// Returns the course index, which is empty until it has loaded.
#[hook]
pub fn use_rows(page: &PageHandle) -> Rc<Vec<CourseIndexEntry>> {
    let page = page.clone();
    let known =
        use_async((), async move { rows(&page).await.map_err(|why| page.warn(why)).unwrap_or_default() });
    Rc::clone(&known)
}

/// The title of a teacher's course, if this site is one.
#[must_use]
pub fn course_title() -> Option<String> {
    read_meta("course-title")
}

/// Returns the introduction above the course map.
pub fn introduction() -> String {
    read_meta("course-about").unwrap_or_else(|| say!("learn-course-about").into())
}

/// Returns a lesson's number and successor in the course.
pub fn position_of(rows: &[CourseIndexEntry], name: &str) -> CoursePosition {
    let Some(at) = rows.iter().position(|row| row.lesson == name) else { return CoursePosition::default() };
    let count = |rows: &[CourseIndexEntry]| rows.iter().filter(|row| row.is_numbered()).count();
    CoursePosition {
        is_challenge: rows[at].challenge,
        number: rows[at].is_numbered().then(|| (count(&rows[..=at]), count(rows))),
        next: rows[at + 1..]
            .iter()
            .find(|row| row.is_numbered())
            .map(|row| (row.lesson.clone(), row.title.clone())),
    }
}

/// The progress in every version of a lesson.
pub fn progress_in_all_versions<'a>(
    record: &'a CourseProgress,
    name: &'a str,
) -> impl DoubleEndedIterator<Item = &'a LessonProgress> {
    record.lessons.iter().filter(move |one| unversioned(&one.lesson) == name)
}

/// The first numbered lesson that is not done in any version.
pub fn next_unfinished_lesson<'a>(
    rows: &'a [CourseIndexEntry],
    record: &CourseProgress,
) -> Option<&'a CourseIndexEntry> {
    rows.iter()
        .find(|row| row.is_numbered() && !progress_in_all_versions(record, &row.lesson).any(|one| one.done))
}

/// A file of the lessons, in the language of the page, or else in one that has it.
pub async fn fetch_lesson_file(name: &str) -> Result<String, String> {
    let spoken = PageLanguage::current().code;
    let mut text = fetch::text(&format!("lessons/{spoken}/{name}")).await;
    // Fall back to the first language, which has every built-in lesson.
    if text.is_err() && spoken != LANGUAGES[0].code {
        text = fetch::text(&format!("lessons/{}/{name}", LANGUAGES[0].code)).await.or(text);
    }
    text
}
