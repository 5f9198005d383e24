//! Tests how *Write your own* stores code and progress, across tabs, links and a full storage.

use super::store::{LearnerCodeTestOutcome, SandboxJobKind, WriteServerStore};
use crate::ui::state::learner_code::LearnerCodeStore;
use crate::ui::state::page_handle::PerScreenStore;
use crate::ui::state::setup::screen_route::LearnerCodeLink;
use crate::ui::state::store::namespaced_storage::{MemoryStorage, NamespacedStorage, StorageBackend};
use std::rc::Rc;
use wavetank_guest::page_jobs::SandboxTestResult;
use wavetank_guest::{CourseStage, LANGUAGES, ProgrammingLanguage};

const PYTHON: ProgrammingLanguage = LANGUAGES[0];

fn open_tab<T: PerScreenStore>(storage: &Rc<MemoryStorage>) -> T {
    T::load(NamespacedStorage::new(storage.clone()))
}

fn list_versions(code: &LearnerCodeStore) -> Vec<String> {
    code.written(PYTHON).into_iter().chain(code.earlier_versions(PYTHON)).collect()
}

#[test]
fn versions_outlast_conflicts_files_and_resets_and_come_back_in_turn() {
    let storage = Rc::default();
    let [mut one, mut other]: [LearnerCodeStore; 2] = [open_tab(&storage), open_tab(&storage)];
    one.edit(PYTHON, "", "a");
    one.edit(PYTHON, "a", "ab");
    other.edit(PYTHON, "a", "ac");
    one.set_passed(PYTHON, CourseStage::Win, true);
    one.merge(PYTHON, "file");
    one.merge(PYTHON, "ab");
    assert!(one.has_passed(PYTHON, CourseStage::Win));
    for expected in [["ac", "file", "ab"], ["file", "ab", "ac"], ["ab", "ac", "file"], ["ac", "file", "ab"]] {
        assert_eq!(list_versions(&open_tab(&storage)), expected);
        other.restore_earlier(PYTHON);
    }
    for attempt in 0..20 {
        one.replace_with_imported(PYTHON, "starter");
        one.edit(PYTHON, "starter", &attempt.to_string());
    }
    assert_eq!(list_versions(&one).len(), 23);
}

#[test]
fn a_full_storage_loses_nothing_and_catches_up() {
    let storage = Rc::default();
    let mut code: LearnerCodeStore = open_tab(&storage);
    code.edit(PYTHON, "", "stored");
    storage.is_full.set(true);
    code.replace_with_imported(PYTHON, "new");
    assert!(!code.is_saved());
    assert_eq!(list_versions(&open_tab(&storage)), ["stored"]);
    storage.is_full.set(false);
    open_tab::<LearnerCodeStore>(&storage).edit(PYTHON, "stored", "other");
    code.refresh();
    assert!(code.is_saved());
    assert_eq!(list_versions(&open_tab(&storage)), ["other", "new", "stored"]);
}

#[test]
fn a_link_cancels_the_job_and_passes_no_stage_for_the_learner() {
    let storage = Rc::default();
    let mut code = open_tab(&storage);
    let mut store: WriteServerStore = open_tab(&storage);
    store.open_stage(CourseStage::Win);
    store.progress = Some((SandboxJobKind::Test, (CourseStage::Win, 0)));
    store.follow_link(Some(&LearnerCodeLink {
        language: "javascript".into(),
        hash: "#c1.eJwryUjNLCoGAAjsApA".into(),
    }));
    assert_eq!((&store.linked, store.progress), (&Some((LANGUAGES[1], "theirs".into())), None));
    store.finish_test(SandboxTestResult::Passed(Vec::new()), &mut code);
    store.follow_link(None);
    store.finish_test(SandboxTestResult::Passed(Vec::new()), &mut code);
    store.follow_link(None);
    assert_eq!(store.outcome, LearnerCodeTestOutcome::Passed(CourseStage::Win, Vec::new()));
    assert_eq!(storage.get("server.python.passed").as_deref(), Some("2"));
    assert_eq!(open_tab::<WriteServerStore>(&storage).stage, CourseStage::Win);
}
