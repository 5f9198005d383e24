//! The lessons that a teacher writes in the page. Each has a key of its own, so that two tabs can't overwrite each
//! other's drafts.

use crate::runs::saved_runs::clock;
use crate::state::page_handle::{PageHandle, PerScreenStore};
use crate::state::setup::screen_route::ScreenRoute;
use crate::state::store::namespaced_storage::NamespacedStorage;
use serde::{Deserialize, Serialize};
use wavetank_base::collections::by_key;
use wavetank_base::i18n::say;
use wavetank_lessons::custom_lesson_ids::{with_id, without_id};
use wavetank_lessons::normalise_line_ends;

/// The start of a draft's key in the storage. Its ID follows.
pub const DRAFT: &str = "draft.";

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LessonDraft {
    pub id: String,
    pub text: String,
    pub edited_ms: u64,
}

impl LessonDraft {
    /// A draft with errors has a title too.
    pub fn title(&self) -> String {
        let heading = self.text.lines().find_map(|line| line.trim().strip_prefix('#'));
        let title = heading.map(|it| it.trim_start_matches('#').trim()).filter(|it| !it.is_empty());
        title.map_or_else(|| say!("draft-untitled").into(), String::from)
    }

    /// Tells this draft from others with its title.
    pub fn describe(&self) -> String {
        let has_errors = wavetank_lessons::parse(&self.text).is_err();
        say!("draft-edited", time = clock::format_time(self.edited_ms), has_errors).into()
    }

    /// The text as it is shared and graded. Its `id:` line ties students' work to the draft through any edit.
    pub fn published_text(&self) -> String {
        with_id(&self.text, &self.id)
    }
}

pub struct DraftStore {
    storage: NamespacedStorage,
    /// The drafts that the storage has refused. They last as long as the tab.
    unsaved: Vec<LessonDraft>,
}

impl PerScreenStore for DraftStore {
    fn load(storage: NamespacedStorage) -> DraftStore {
        DraftStore { storage, unsaved: Vec::new() }
    }
}

impl DraftStore {
    pub fn get(&self, id: &str) -> Option<LessonDraft> {
        let unsaved = self.unsaved.iter().find(|draft| draft.id == id).cloned();
        unsaved.or_else(|| serde_json::from_str(&self.storage.get(&format!("{DRAFT}{id}"))?).ok())
    }

    /// Lists the drafts, beginning with the one that was edited last.
    pub fn list(&self) -> Vec<LessonDraft> {
        let ids = self.storage.keys_after(DRAFT);
        let stored = ids.iter().filter(|id| self.is_saved(id)).filter_map(|id| self.get(id));
        by_key(stored.chain(self.unsaved.clone()), |draft| u64::MAX - draft.edited_ms)
    }

    pub fn is_saved(&self, id: &str) -> bool {
        self.unsaved.iter().all(|draft| draft.id != id)
    }

    pub fn insert(&mut self, draft: LessonDraft) {
        self.unsaved.retain(|other| other.id != draft.id);
        let key = format!("{DRAFT}{}", draft.id);
        if !serde_json::to_string(&draft).is_ok_and(|text| self.storage.set(&key, &text)) {
            self.unsaved.push(draft);
        }
    }

    pub fn set_text(&mut self, id: &str, text: String) {
        self.insert(LessonDraft { id: id.into(), text, edited_ms: clock::now_ms() });
    }

    /// Returns the ID of a draft with this text, which is a new one unless there is such a draft already.
    pub fn add(&mut self, text: &str) -> String {
        // The editor's field has no other line ends, and would count the change as an edit.
        let text = normalise_line_ends(text);
        let known =
            self.list().into_iter().find(|draft| draft.text == text || draft.published_text() == text);
        known.map_or_else(|| self.create(text), |draft| draft.id)
    }

    fn create(&mut self, text: String) -> String {
        let id = clock::create_id();
        self.set_text(&id, text);
        id
    }

    pub fn remove(&mut self, id: &str) {
        self.unsaved.retain(|draft| draft.id != id);
        self.storage.remove(&format!("{DRAFT}{id}"));
    }
}

/// Opens a file's text in the editor.
pub fn edit_file(page: &PageHandle, text: &str) {
    let id = page.store::<DraftStore>().update(|drafts| drafts.add(text));
    page.show(ScreenRoute::Draft(Some(id)));
}

/// Opens a copy of a lesson in the editor. It is another lesson, so students' work on the two stays apart.
pub fn edit_copy(page: &PageHandle, text: &str) {
    let id =
        page.store::<DraftStore>().update(|drafts| drafts.create(without_id(&normalise_line_ends(text))));
    page.show(ScreenRoute::Draft(Some(id)));
}
