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
use crate::ui::state::learner_code::LearnerCodeStore;
use crate::ui::state::page_handle::{PageHandle, PerScreenStore};
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::state::store::namespaced_storage::NamespacedStorage;
use serde::Deserialize;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::CourseStage;
use yew::prelude::*;

/// The chapter of the closing quiz, where both quizzes are compared.
pub const STUDY: &str = "study";
/// The quizzes that open and close the course. They are optional, and not numbered.
pub const QUIZZES: [&str; 2] = ["study-before", "study-after"];

/// An entry of the course's `index.json`. A test checks it against the lesson files.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct CourseIndexEntry {
    /// The name of a built-in lesson, or the address of a teacher's item.
    pub lesson: String,
    /// The id of the lesson's chapter.
    pub group: String,
    /// Empty for code or an experiment that the teacher has not named.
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
    /// For anything but a lesson: its URL, which may be relative to the page.
    pub href: Option<String>,
    /// Whether the teacher wants it handed in.
    #[serde(default)]
    pub assignment: bool,
}

impl CourseIndexEntry {
    pub fn is_numbered(&self) -> bool {
        self.par.is_none() && !self.challenge && self.href.is_none() && !self.is_quiz()
    }

    pub fn is_quiz(&self) -> bool {
        QUIZZES.contains(&self.lesson.as_str())
    }

    /// Whether the course leads through this entry. The others are optional.
    pub fn is_required(&self) -> bool {
        self.is_numbered() || self.assignment
    }

    /// The editor or the experiment that this entry opens.
    pub fn screen(&self) -> Option<ScreenRoute> {
        let screen = ScreenRoute::parse(self.href.as_ref().filter(|href| href.starts_with('?'))?, false);
        matches!(screen, ScreenRoute::Write(_) | ScreenRoute::Measure(_)).then_some(screen)
    }

    /// The stages of *Write your own* that this entry asks for.
    pub fn stages(&self) -> Vec<CourseStage> {
        match self.screen() {
            Some(ScreenRoute::Write(content)) => content.stages(),
            _ => Vec::new(),
        }
    }

    /// Counts its stages that have passed, in the learner's better programming language.
    pub fn count_passed_stages(&self, code: &LearnerCodeStore) -> usize {
        let stages = self.stages();
        let count = |language| stages.iter().filter(|stage| code.has_passed(language, **stage)).count();
        wavetank_guest::LANGUAGES.into_iter().map(count).max().unwrap_or(0)
    }

    /// Whether all its stages have passed, or its lesson is done in any version.
    pub fn is_done(&self, record: &CourseProgress, code: &LearnerCodeStore) -> bool {
        match self.stages().len() {
            0 => progress_in_all_versions(record, &self.lesson).any(|one| one.done),
            count => self.count_passed_stages(code) == count,
        }
    }

    /// Opens its screen, or its lesson where it was left.
    pub fn open(&self, page: &PageHandle) {
        match self.screen() {
            Some(screen) => page.show(screen),
            None => page.open_lesson(&self.lesson, 0),
        }
    }
}

/// A teacher's text between the entries of a chapter.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct ChapterText {
    group: String,
    chapter: String,
    /// Markdown.
    pub text: String,
}

/// An element of `index.json`.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(untagged)]
pub enum MapPart {
    Entry(CourseIndexEntry),
    Text(ChapterText),
}

impl MapPart {
    pub fn entry(&self) -> Option<&CourseIndexEntry> {
        match self {
            MapPart::Entry(entry) => Some(entry),
            MapPart::Text(_) => None,
        }
    }

    /// The id of its chapter, and the title if a teacher gave one.
    pub fn chapter(&self) -> (&str, Option<&str>) {
        match self {
            MapPart::Entry(entry) => (&entry.group, entry.chapter.as_deref()),
            MapPart::Text(text) => (&text.group, Some(&text.chapter)),
        }
    }
}

/// The index, once it has been fetched.
#[derive(Default)]
struct LessonListCache {
    language: &'static str,
    parts: Rc<Vec<MapPart>>,
    entries: Rc<Vec<CourseIndexEntry>>,
}

impl PerScreenStore for LessonListCache {
    fn load(_: NamespacedStorage) -> LessonListCache {
        LessonListCache::default()
    }
}

/// The index in the language of the page.
pub async fn rows(page: &PageHandle) -> Result<Rc<Vec<CourseIndexEntry>>, String> {
    let language = PageLanguage::current().code;
    let index = page.store::<LessonListCache>();
    if index.read().language != language {
        let parts = serde_json::from_str::<Vec<MapPart>>(&fetch_lesson_file("index.json").await?);
        let parts = parts.map_err(|why| say!("learn-list-unreadable", why = why.to_string()).to_string())?;
        let entries = Rc::new(parts.iter().filter_map(MapPart::entry).cloned().collect());
        index.update(|index| *index = LessonListCache { language, parts: Rc::new(parts), entries });
    }
    Ok(Rc::clone(&index.read().entries))
}

/// The entries together with the texts between them. It is empty until [`rows`] has loaded them.
pub fn map_parts(page: &PageHandle) -> Rc<Vec<MapPart>> {
    Rc::clone(&page.store::<LessonListCache>().read().parts)
}

/// Opens the upcoming entry. After the last one, the lessons begin again.
pub fn continue_course(page: &PageHandle) {
    let page = page.latest();
    spawn_local(async move {
        let rows = match rows(&page).await {
            Ok(rows) => rows,
            Err(why) => return page.warn(why),
        };
        if page.latest().navigations != page.navigations {
            return;
        }

        let progress = lesson_progress_store::get(&page);
        let upcoming =
            find_upcoming(&rows, progress.read().record(), &page.store::<LearnerCodeStore>().read());
        match upcoming.or(rows.iter().find(|row| row.href.is_none() && !row.is_quiz())) {
            Some(row) => row.open(&page),
            None => page.show(ScreenRoute::Course),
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

/// Returns the introduction above the course map, as Markdown.
pub fn introduction() -> String {
    read_meta("course-about").unwrap_or_else(|| say!("learn-course-about").into())
}

/// Returns a lesson's number and successor in the course. It has no successor if code is due next, so that it
/// leads to the map instead of past that assignment.
pub fn position_of(rows: &[CourseIndexEntry], name: &str) -> CoursePosition {
    let Some(at) = rows.iter().position(|row| row.lesson == name) else { return CoursePosition::default() };
    let count = |rows: &[CourseIndexEntry]| rows.iter().filter(|row| row.is_numbered()).count();
    CoursePosition {
        is_challenge: rows[at].challenge,
        number: rows[at].is_numbered().then(|| (count(&rows[..=at]), count(rows))),
        next: rows[at + 1..]
            .iter()
            .find(|row| row.is_required())
            .filter(|row| row.href.is_none())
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

/// Returns the first required entry that is not done.
pub fn find_upcoming<'a>(
    rows: &'a [CourseIndexEntry],
    record: &CourseProgress,
    code: &LearnerCodeStore,
) -> Option<&'a CourseIndexEntry> {
    rows.iter().find(|row| row.is_required() && !row.is_done(record, code))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::store::namespaced_storage::MemoryStorage;

    /// Rows without `assignment` are as earlier releases published them.
    const INDEX: &str = r#"[
        {"lesson": "course/run.json", "href": "?step=0#w1.ab", "group": "0", "title": "", "minutes": 0},
        {"lesson": "?write&stages=1-2", "href": "?write&stages=1-2", "assignment": true, "group": "0", "title": "", "minutes": 0},
        {"lesson": "votes", "group": "0", "title": "", "minutes": 5},
        {"lesson": "?measure=wan", "href": "?measure=wan", "group": "0", "title": "", "minutes": 0},
        {"lesson": "course/quiz.md", "assignment": true, "group": "0", "title": "Quiz", "minutes": 5},
        {"lesson": "?write&stages=3", "href": "?write&stages=3", "assignment": true, "group": "0", "title": "", "minutes": 0},
        {"lesson": "split", "group": "0", "title": "", "minutes": 5}
    ]"#;

    #[test]
    fn only_lessons_have_numbers_and_none_leads_past_an_assignment() {
        let rows: Vec<CourseIndexEntry> = serde_json::from_str(INDEX).unwrap();
        let first = position_of(&rows, "votes");
        assert_eq!(
            (first.number, first.next),
            (Some((1, 3)), Some(("course/quiz.md".into(), "Quiz".into())))
        );
        let quiz = position_of(&rows, "course/quiz.md");
        assert_eq!((quiz.number, quiz.next), (Some((2, 3)), None));
    }

    #[test]
    fn code_is_upcoming_until_its_stages_pass_in_one_language() {
        let rows: Vec<CourseIndexEntry> = serde_json::from_str(INDEX).unwrap();
        let record = CourseProgress::default();
        let mut code = LearnerCodeStore::load(NamespacedStorage::new(Rc::new(MemoryStorage::default())));
        let [python, javascript] = wavetank_guest::LANGUAGES;

        code.set_passed(python, CourseStage::Vote, true);
        code.set_passed(javascript, CourseStage::Win, true);
        assert_eq!(find_upcoming(&rows, &record, &code), Some(&rows[1]));
        code.set_passed(javascript, CourseStage::Vote, true);
        assert_eq!(find_upcoming(&rows, &record, &code), Some(&rows[2]));
    }
}
