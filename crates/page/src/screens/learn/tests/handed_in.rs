//! A returned assignment shows the work that was handed in.

use super::edited_assignments::finish_quiz;
use super::*;
use crate::browser::host::BROWSER;
use crate::screens::learn::work::hand_in::hand_in_as;
use crate::state::setup::screen_route::ScreenRoute;

fn hand_in(tab: &StudentTab) -> String {
    hand_in_as(&tab.0.latest(), "ada".into());
    BROWSER.with_borrow_mut(|browser| browser.downloads.pop()).unwrap().1
}

fn read_returned_points(tab: &StudentTab) -> u32 {
    tab.open_returned(QUIZ, &Decisions::default());
    tab.lesson().returned.as_ref().unwrap().score().0
}

fn answer_again(tab: &StudentTab, step: usize, chosen: usize) {
    tab.open_assignment(QUIZ, step);
    tab.answer(chosen);
}

#[test]
fn work_counts_only_once_it_is_handed_in_again() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, NUMBER);
    tab.answer(2);
    let first = hand_in(&tab);
    tab.answer(3);
    answer_again(&tab, CHOICE, 1);
    tab.store_solution(QUIZ, TASK);
    assert_eq!((read_cell(&grade_file(QUIZ, &first), "Points"), read_returned_points(&tab)), ("0".into(), 0));
    tab.go_to(NUMBER);
    assert_eq!(tab.shown_answer(), Some(2));

    tab.open_assignment(QUIZ, LAST);
    let second = hand_in(&tab);
    assert_eq!(
        (read_cell(&grade_file(QUIZ, &second), "Notes"), read_returned_points(&tab)),
        (String::new(), 3)
    );
}

#[test]
fn another_browser_shows_the_latest_hand_in_of_the_files_that_it_loads() {
    let tab = finish_quiz();
    let first = hand_in(&tab);
    answer_again(&tab, NUMBER, 2);
    let second = hand_in(&tab);
    answer_again(&tab, SEVERAL, 0b100);
    let saved = tab.file().to_file();

    for files in [[&first, &second], [&second, &first], [&saved, &first]] {
        let other = StudentTab::at(&Rc::default(), "/");
        for file in files {
            student_profiles::merge_file(&other.0, StoredProgress::parse(file).unwrap());
        }
        assert_eq!(read_returned_points(&other), 4);
    }
}

#[test]
fn a_hand_in_is_for_the_open_lesson_and_on_the_map_for_all() {
    let tab = finish_quiz();
    hand_in(&tab);
    answer_again(&tab, NUMBER, 2);

    let lesson = parse(QUIZ).unwrap();
    tab.0.open_lesson("course/next.md", 1);
    step_navigation::open_loaded(&tab.0.latest(), Some(lesson.into()));
    hand_in(&tab);
    assert_eq!(read_returned_points(&tab), 5);
    // It is too late once the key is out.
    hand_in(&tab);
    assert_eq!(read_returned_points(&tab), 5);

    tab.0.show(ScreenRoute::Course);
    hand_in(&tab);
    assert_eq!(read_returned_points(&tab), 4);
}
