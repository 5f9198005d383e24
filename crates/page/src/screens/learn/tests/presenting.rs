//! A remote control demonstrates a lesson's tasks.

use super::{CHOICE, Decisions, NUMBER, QUIZ, StudentTab, TASK};
use crate::screens::learn::playing::attempt_tracking;
use crate::screens::learn::playing::step_navigation::{move_as_presenter, reopen_returned_question};
use crate::screens::learn::state::lesson_progress_store;
use crate::state::page_state::PageStateChange;
use crate::state::store::namespaced_storage::MemoryStorage;
use std::rc::Rc;

fn press(tab: &StudentTab, forward: bool) -> bool {
    let has_moved = move_as_presenter(&tab.0, forward);
    attempt_tracking::check_new_events(&tab.0);
    has_moved
}

#[test]
fn a_remote_shows_every_solution_to_its_end_and_stores_nothing() {
    for name in ["partitions", "elections", "figure-8", "replication"] {
        let tab = StudentTab::at(&Rc::default(), "/");
        tab.open_lesson(&std::fs::read_to_string(format!("../../static/lessons/en/{name}.md")).unwrap(), 0);
        let before = tab.file().record;

        let mut shown = Vec::new();
        while press(&tab, true) {
            let open = tab.lesson();
            let is_over =
                tab.0.run_store().walkthroughs().walkthrough().is_some_and(|view| view.is_at_last());
            if open.step_state.shows_solution && (is_over || !open.has_captions()) {
                shown.push(open.progress.step);
            }
        }
        let lesson = &tab.lesson().lesson;
        let tasks = lesson.reading_order().into_iter().filter(|step| !lesson.steps[*step].goals.is_empty());
        assert_eq!(shown, Vec::from_iter(tasks), "{name}");
        assert!(!shown.is_empty() && tab.lesson().progress.reached.is_empty(), "{name}");
        assert_eq!(tab.file().record, before, "{name}");
    }
}

#[test]
fn back_undoes_a_demonstration() {
    let tab = StudentTab::at(&Rc::default(), "/");
    tab.open_lesson(&std::fs::read_to_string("../../static/lessons/en/partitions.md").unwrap(), 0);
    let read = || (tab.lesson().progress.step, tab.0.run_store().count_events());
    let before = Vec::from_iter((0..3).map(|_| (read(), press(&tab, true)).0));
    assert!(before.is_sorted_by(|one, next| one.1 < next.1), "{before:?}");
    for moment in before.into_iter().rev() {
        press(&tab, false);
        assert_eq!(read(), moment);
    }
}

#[test]
fn a_remote_demonstrates_nothing_of_an_assignment() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, TASK);
    assert!(press(&tab, true));
    assert!(tab.lesson().progress.step > TASK && !tab.0.run_store().walkthroughs().has_walkthrough());
}

#[test]
fn a_returned_quiz_is_presented_without_its_key_until_the_next_press() {
    let tab = StudentTab::at(&Rc::default(), "/");
    tab.open_returned(QUIZ, &Decisions::default());
    tab.go_to(CHOICE);
    let has_key = || tab.lesson().step_state.answer.is_some();
    let present = |is_on| {
        tab.0.dispatch(PageStateChange::Present(is_on));
        reopen_returned_question(&tab.0.latest());
    };
    assert!(has_key());
    present(true);
    assert!(!has_key());
    assert!(press(&tab, true) && has_key() && tab.lesson().progress.step == CHOICE);

    tab.go_to(CHOICE);
    present(false);
    assert!(has_key());
}

#[test]
fn what_is_done_in_a_presentation_is_stored_neither_then_nor_afterwards() {
    let storage = Rc::<MemoryStorage>::default();
    let tab = StudentTab::at(&storage, "/");
    tab.open_lesson(QUIZ, 0);
    tab.0.dispatch(PageStateChange::Present(true));
    let before = storage.items.borrow().clone();
    tab.go_to(CHOICE);
    tab.answer(0);
    assert_eq!(tab.shown_answer(), Some(0));
    tab.go_to(TASK);
    tab.solve(0);
    assert!(tab.lesson().is_solved());
    assert_eq!(*storage.items.borrow(), before);

    // The screen begins an outdated step again.
    tab.0.dispatch(PageStateChange::Present(false));
    lesson_progress_store::follow_layout(&tab.0);
    assert!(tab.lesson().step_state.is_outdated);
    tab.open_lesson(QUIZ, TASK);
    attempt_tracking::check_new_events(&tab.0);
    tab.go_to(CHOICE);
    tab.answer(1);
    assert_eq!((tab.handed_in(), &tab.file().record.lessons[0].reached), (vec![(CHOICE, 1)], &vec![]));
}

#[test]
fn a_presented_assignment_takes_no_answer() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, NUMBER);
    tab.0.dispatch(PageStateChange::Present(true));
    tab.answer(3);
    assert_eq!((tab.shown_answer(), tab.handed_in()), (None, vec![]));
    tab.0.dispatch(PageStateChange::Present(false));
    tab.answer(2);
    assert_eq!(tab.handed_in(), [(NUMBER, 2)]);
}
