//! The work of several courses and several students in one browser.

use super::*;
use crate::state::learner_code::LearnerCodeStore;
use crate::state::store::namespaced_storage::StorageBackend;
use wavetank_grading::submitted_servers::LANGUAGES;

fn answer_in_course(storage: &Rc<MemoryStorage>, path: &str, step: usize, chosen: usize) -> StudentTab {
    let tab = StudentTab::at(storage, path);
    tab.open_assignment(QUIZ, step);
    tab.answer(chosen);
    tab
}

/// Gives the current student a name, answers in two courses, and code with an earlier version.
fn work_as(storage: &Rc<MemoryStorage>, name: &str) -> StudentTab {
    answer_in_course(storage, "/other/", NUMBER, 7);
    let tab = answer_in_course(storage, "/", NUMBER, 3);
    student_profiles::set_name(&tab.0, name.into());
    for code in ["draft", "code"] {
        tab.0
            .store::<LearnerCodeStore>()
            .update(|store| store.replace(LANGUAGES[0], &format!("{name}'s {code}")));
    }
    tab
}

#[test]
fn courses_on_one_origin_keep_separate_answers_under_the_same_name() {
    let storage = Rc::default();
    let first = answer_in_course(&storage, "/ds/2027/", NUMBER, 3);
    let second = answer_in_course(&storage, "/ds/other/", CHOICE, 1);
    assert_eq!(second.handed_in(), [(CHOICE, 1)]);
    for path in ["/ds/2027/", "/ds/2027/index.html", "/ds//2027/"] {
        assert_eq!(StudentTab::at(&storage, path).handed_in(), [(NUMBER, 3)], "{path}");
    }
    assert_eq!(StudentTab::at(&storage, "/ds/").handed_in(), []);

    let name = parse(&without_solutions(QUIZ).unwrap()).unwrap().progress_name(ADDRESS);
    assert_eq!([first, second].map(|tab| tab.file().record.lessons[0].lesson.clone()), [name.clone(), name]);
}

#[test]
fn each_course_starts_from_a_copy_of_what_an_earlier_release_stored() {
    let old = answer_in_course(&Rc::default(), "/", NUMBER, 3).file_of_earlier_release();
    let storage = Rc::<MemoryStorage>::default();
    storage.set("lessons", &old);

    assert_eq!(answer_in_course(&storage, "/a/", NUMBER, 4).handed_in(), [(NUMBER, 4)]);
    assert_eq!(answer_in_course(&storage, "/b/", CHOICE, 1).handed_in(), [(NUMBER, 3), (CHOICE, 1)]);
    assert_eq!(storage.get("lessons"), Some(old));
}

#[test]
fn a_loaded_file_is_added_to_this_course_alone() {
    let elsewhere = answer_in_course(&Rc::default(), "/", NUMBER, 5);
    elsewhere.go_to(CHOICE);
    elsewhere.answer(1);
    let storage = Rc::<MemoryStorage>::default();
    storage.set("lessons", &answer_in_course(&Rc::default(), "/", NUMBER, 3).file_of_earlier_release());

    student_profiles::merge_file(&StudentTab::at(&storage, "/a/").0, elsewhere.file());
    assert_eq!(StudentTab::at(&storage, "/a/").handed_in(), [(NUMBER, 3), (CHOICE, 1)]);
    assert_eq!(StudentTab::at(&storage, "/b/").handed_in(), [(NUMBER, 3)]);
}

#[test]
fn the_work_of_other_courses_can_be_saved_before_it_is_removed() {
    let tab = work_as(&Rc::default(), "ada");
    assert_eq!(lesson_progress_store::get(&tab.0).read().other_courses(), ["/other/"]);
    let file = student_profiles::export_course(&tab.0, "/other/");
    assert_eq!((answers_in(&file), file.student()), (vec![(NUMBER, 7)], "ada".into()));
}

#[test]
fn removing_a_students_work_leaves_all_else_and_frees_their_number() {
    let names = ["ada", "bob", "cy"];
    for (removed, name) in names.into_iter().enumerate() {
        let storage = Rc::<MemoryStorage>::default();
        storage.set("own-lessons", "[]");
        let page = StudentTab::at(&storage, "/").0;
        for student in (0..names.len()).filter(|student| *student != removed) {
            (0..=student).for_each(|earlier| assert!(student_profiles::switch(&page, earlier)));
            work_as(&storage, names[student]);
        }
        student_profiles::switch(&page, removed);
        let mut expected = storage.items.borrow().clone();

        let tab = work_as(&storage, name);
        assert!(student_profiles::remove_work(&tab.0));
        let prefix = if removed == 0 { String::new() } else { format!("student.{removed}.") };
        expected.insert(prefix + "removals", "1".into());
        assert_eq!(*storage.items.borrow(), expected);
        assert_eq!(student_profiles::export(&tab.0).to_file(), StoredProgress::default().to_file());

        student_profiles::switch(&tab.0, (removed + 1) % names.len());
        assert_eq!((student_profiles::count(&tab.0), student_profiles::next_vacant(&tab.0)), (3, removed));
    }
}

#[test]
fn another_tab_does_not_bring_removed_work_back() {
    let storage = Rc::default();
    let other = work_as(&storage, "ada");
    storage.is_full.set(true);
    other.answer(1000);
    storage.is_full.set(false);
    assert!(student_profiles::remove_work(&StudentTab::at(&storage, "/").0));

    other.0.refresh();
    assert!(!other.0.latest().screen.is_lesson());
    other.open_assignment(QUIZ, CHOICE);
    other.answer(1);
    let file = other.file();
    assert_eq!(
        (answers_in(&file), file.student(), file.server(LANGUAGES[0].name)),
        (vec![(CHOICE, 1)], String::new(), None)
    );
}
