//! Tests how *Write your own* stores code and progress, across tabs, links and a full storage, and
//! how it follows assignments.

use super::assignment::AssignedStages;
use super::store::{LearnerCodeTestOutcome, SandboxJobKind, WriteServerStore, stage_number};
use crate::screens::learn::state::course_index::CourseIndexEntry;
use crate::state::learner_code::{LearnerCodeStore, StageStatus};
use crate::state::page_handle::PerScreenStore;
use crate::state::setup::screen_route::{EditorContent, LearnerCodeLink, ScreenRoute};
use crate::state::store::namespaced_storage::{MemoryStorage, NamespacedStorage, StorageBackend};
use std::rc::Rc;
use wavetank_grading::StageRange;
use wavetank_guest::page_jobs::{PagePassReport, SandboxTestResult};
use wavetank_guest::{CourseStage, LANGUAGES, ProgrammingLanguage};

const PYTHON: ProgrammingLanguage = LANGUAGES[0];

fn open_tab<T: PerScreenStore>(storage: &Rc<MemoryStorage>) -> T {
    T::load(NamespacedStorage::new(storage.clone()))
}

fn list_versions(code: &LearnerCodeStore) -> Vec<String> {
    code.written(PYTHON).into_iter().chain(code.earlier_versions(PYTHON)).collect()
}

fn pass(store: &mut WriteServerStore, tested: &str, code: &mut LearnerCodeStore) {
    store.finish_test(
        &store.stages_to_test(),
        SandboxTestResult::Passed(PagePassReport::default()),
        tested.into(),
        code,
    );
}

#[test]
fn the_code_that_passed_a_stage_outlasts_edits_failures_and_other_tabs() {
    let storage = Rc::default();
    let [mut code, mut other]: [LearnerCodeStore; 2] = [open_tab(&storage), open_tab(&storage)];
    let mut store: WriteServerStore = open_tab(&storage);
    code.edit(PYTHON, "", "typed during the test");
    pass(&mut store, "votes", &mut code);
    assert!(store.is_outdated("typed during the test") && !store.is_outdated("votes"));

    store.open_stage(CourseStage::Win);
    assert!(!store.is_outdated("wins"));
    pass(&mut store, "wins", &mut other);
    code.edit(PYTHON, "typed during the test", "c");
    code.record_failure(PYTHON, CourseStage::Vote, "c");

    let mut code: LearnerCodeStore = open_tab(&storage);
    assert_eq!(code.restorable_stages(PYTHON), [CourseStage::Win, CourseStage::Vote]);
    assert!(code.restorable_stages(LANGUAGES[1]).is_empty());
    code.restore_passing(PYTHON, CourseStage::Vote);
    assert_eq!(list_versions(&code), ["votes", "c"]);
    assert!(code.has_passed(PYTHON, CourseStage::Vote));
    assert_eq!(code.restorable_stages(PYTHON), [CourseStage::Win]);
}

#[test]
fn a_tick_returns_with_its_code_unless_that_code_has_failed_since() {
    let storage = Rc::default();
    let mut code: LearnerCodeStore = open_tab(&storage);
    let status = || open_tab::<LearnerCodeStore>(&storage).status(PYTHON, CourseStage::Vote);
    code.edit(PYTHON, "", "votes");
    code.record_pass(PYTHON, CourseStage::Win, "votes");
    code.edit(PYTHON, "votes", "votes twice");
    assert_eq!(status(), StageStatus::Outdated);
    code.edit(PYTHON, "votes twice", "votes");
    code.replace_with_imported(PYTHON, "starter");
    assert_eq!(status(), StageStatus::NotPassed);
    code.restore_earlier(PYTHON);
    assert_eq!(status(), StageStatus::Passed);

    code.record_failure(PYTHON, CourseStage::Vote, "votes");
    assert_eq!(status(), StageStatus::NotPassed);
    code.edit(PYTHON, "votes", "mended");
    assert_eq!(list_versions(&open_tab(&storage)), ["mended", "votes", "starter"]);
}

#[test]
fn code_that_passed_all_stages_is_offered_once_and_waits_for_room_in_the_storage() {
    let storage = Rc::default();
    let mut code: LearnerCodeStore = open_tab(&storage);
    let mut store: WriteServerStore = open_tab(&storage);
    store.open_stage(CourseStage::Storm);
    storage.is_full.set(true);
    pass(&mut store, "all", &mut code);
    assert!(!code.is_saved());

    storage.is_full.set(false);
    code.replace_with_imported(PYTHON, "starter");
    assert_eq!(open_tab::<LearnerCodeStore>(&storage).restorable_stages(PYTHON), [CourseStage::Storm]);
}

#[test]
fn versions_outlast_conflicts_files_and_resets_and_come_back_in_turn() {
    let storage = Rc::default();
    let [mut one, mut other]: [LearnerCodeStore; 2] = [open_tab(&storage), open_tab(&storage)];
    one.edit(PYTHON, "", "a");
    one.edit(PYTHON, "a", "ab");
    other.edit(PYTHON, "a", "ac");
    one.record_pass(PYTHON, CourseStage::Win, "earlier");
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
    pass(&mut store, "tested", &mut code);
    store.follow_link(None);
    pass(&mut store, "tested", &mut code);
    store.follow_link(None);
    assert_eq!(store.outcome, LearnerCodeTestOutcome::Passed(CourseStage::Win, PagePassReport::default()));
    assert_eq!(storage.get("server.python.passed").as_deref(), Some("12"));
    assert_eq!(code.restorable_stages(PYTHON), [CourseStage::Win]);
    assert_eq!(open_tab::<WriteServerStore>(&storage).stage, CourseStage::Win);
}

#[test]
fn an_assignment_opens_at_its_first_stage_that_is_not_passed() {
    let storage = Rc::default();
    let mut code: LearnerCodeStore = open_tab(&storage);
    let mut store: WriteServerStore = open_tab(&storage);
    let assigned = EditorContent::Assigned(StageRange::parse("2-4").unwrap());
    let table = [
        (CourseStage::Vote, CourseStage::Win),
        (CourseStage::Lead, CourseStage::Follow),
        (CourseStage::Follow, CourseStage::Follow),
    ];
    for (passed, opened) in table {
        code.record_pass(PYTHON, passed, "earlier");
        store.open_stage(CourseStage::Storm);
        store.follow_address(&assigned, &code);
        assert_eq!(store.stage, opened);
    }

    pass(&mut store, "tested", &mut code);
    store.follow_address(&assigned, &code);
    assert_eq!(store.outcome, LearnerCodeTestOutcome::Passed(CourseStage::Follow, PagePassReport::default()));
}

#[test]
fn only_stages_before_all_assigned_ones_can_be_skipped() {
    let rows = [("6", true), ("3", true), ("4-5", false)].map(|(stages, assignment)| {
        let href = format!("?write&stages={stages}");
        let row = serde_json::json!({ "lesson": href, "href": href, "assignment": assignment, "group": "0", "title": "", "minutes": 0 });
        serde_json::from_value::<CourseIndexEntry>(row).unwrap()
    });
    let table: [(&str, Option<&[CourseIndexEntry]>, &str, &str); 5] = [
        ("?write", Some(&[]), "", "123456"),
        ("?write&stages=2-3", Some(&[]), "23", "1"),
        ("?write", Some(&rows), "36", "12"),
        ("?write&stages=4-5", Some(&rows), "45", "12"),
        // The course's index has not loaded.
        ("?write", None, "", ""),
    ];

    for (address, course, asked, skippable) in table {
        let assigned = AssignedStages::new(&ScreenRoute::parse(address, false), course);
        let can_skip = CourseStage::ALL.into_iter().filter(|stage| assigned.can_skip(*stage));
        assert_eq!(String::from_iter(assigned.asked().iter().copied().map(stage_number)), asked, "{address}");
        assert_eq!(String::from_iter(can_skip.map(stage_number)), skippable, "{address}");
    }
}
