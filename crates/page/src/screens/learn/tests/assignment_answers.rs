//! Saved, changed, missing and revealed answers.

use super::*;
use crate::screens::learn::state::assignment::AssignmentItem::{Question, Task};
use wavetank_lessons::grade::AssignmentGrader;

const START: &str = "```start\nservers 3\nmanual\n```\n";
const ASK: &str = "ask: Which?\n- [x] This\n- [ ] That\nbecause: So.\n";
const THEN: &str = "ask: Which?\n- [x] This\n- [ ] That\n```then\ntimeout S1\n```\nbecause: So.\n";
const PLAY: &str = "```play\ntimeout S2\n```\n";
const PLOT: &str = "```measure\ncommit\ntrials=1\n```\n";
const GOAL: &str = "tools: fire\ngoal: S3 runs :: role(S3) = candidate\n```solution\ntimeout S3\n```\n";

/// Returns a lesson with a step for each list of parts.
fn write_lesson(steps: &[&[&str]]) -> String {
    let steps: Vec<_> = steps.iter().map(|parts| format!("Text.\n\n{}", parts.concat())).collect();
    format!("# Quiz\nformat: 2\nminutes: 1\n\n{}", steps.join("\n---\n\n"))
}

#[test]
fn saved_answers_are_shown_again_and_a_changed_one_is_graded() {
    let storage = Rc::default();
    let tab = StudentTab::in_assignment(&storage, QUIZ, 0);
    for (step, wrong, right) in [(SEVERAL, 0b101, 0b011), (NUMBER, 0, 3), (CHOICE, 0, 1)] {
        tab.go_to(step);
        tab.answer(wrong);
        step_navigation::next(&tab.0);
        step_navigation::back(&tab.0);
        assert_eq!(tab.shown_answer(), Some(wrong));
        assert_eq!(StudentTab::in_assignment(&storage, QUIZ, step).shown_answer(), Some(wrong));
        tab.answer(right);
    }

    let lesson = parse(QUIZ).unwrap();
    let grader = AssignmentGrader::new(lesson).unwrap();
    let file = StudentTab::at(&storage, "/").file();
    assert_eq!(grader.right(&grader.grade(&file.record.lessons[0])), 3);
}

#[test]
fn in_a_practice_lesson_the_first_prediction_counts() {
    let tab = StudentTab::at(&Rc::default(), "/");
    tab.open_lesson(QUIZ, CHOICE);
    tab.answer(0);
    tab.go_to(CHOICE);
    assert_eq!(tab.shown_answer(), None);
    tab.answer(1);
    assert_eq!(tab.handed_in(), [(CHOICE, 0)]);
}

#[test]
fn all_tabs_hand_in_the_answer_that_was_stored_last() {
    for is_full in [false, true] {
        let storage = Rc::default();
        let one = StudentTab::in_assignment(&storage, QUIZ, NUMBER);
        one.answer(1);
        let other = StudentTab::in_assignment(&storage, QUIZ, NUMBER);

        // A full storage refuses the longer number, which then has to be merged with the other tab's.
        storage.is_full.set(is_full);
        one.answer(20);
        other.answer(3);
        other.go_to(CHOICE);
        storage.is_full.set(false);
        one.go_to(LAST);
        other.0.refresh();

        let latest = [(NUMBER, if is_full { 20 } else { 3 })];
        assert_eq!([one.handed_in(), other.handed_in()], [latest; 2]);
    }
}

#[test]
fn a_step_is_outdated_only_if_another_tab_changes_its_own_answer() {
    let storage = Rc::default();
    let [one, other] = [CHOICE, NUMBER].map(|step| StudentTab::in_assignment(&storage, QUIZ, step));
    other.answer(3);
    one.0.refresh();
    assert!(!one.lesson().step_state.is_outdated);
    other.go_to(CHOICE);
    other.answer(2);
    one.0.refresh();
    assert!(one.lesson().step_state.is_outdated);
}

#[test]
fn going_on_saves_what_is_entered_and_going_back_keeps_it() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, SEVERAL);
    lesson_progress_store::update_lesson(&tab.0, |open| open.draft_mut().selected = 0b11);
    step_navigation::next(&tab.0);
    for typed in ["2.5", "-1", "1e10"] {
        lesson_progress_store::update_lesson(&tab.0, |open| open.draft_mut().typed = typed.into());
        step_navigation::next(&tab.0);
        assert_eq!(tab.lesson().progress.step, NUMBER);
    }
    assert!(tab.0.run_store().notices().current().unwrap().text.to_string().contains("whole number"));

    lesson_progress_store::update_lesson(&tab.0, |open| open.draft_mut().typed = "0".into());
    step_navigation::back(&tab.0);
    step_navigation::next(&tab.0);
    step_navigation::next(&tab.0);
    assert_eq!(tab.handed_in(), [(SEVERAL, 0b11), (NUMBER, 0)]);
}

#[test]
fn open_items_are_listed_and_keep_an_assignment_from_being_done() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, NUMBER);
    tab.answer(3);
    assert_eq!(
        tab.lesson().assignment().unwrap().missing(),
        [(SEVERAL, Question), (CHOICE, Question), (TASK, Task)]
    );

    let tab = StudentTab::in_assignment(&Rc::default(), &write_lesson(&[&[START, ASK], &[]]), 1);
    assert!(!tab.lesson().progress.done);
    tab.go_to(0);
    tab.answer(1);
    tab.go_to(1);
    assert!(tab.lesson().progress.done);
}

#[test]
fn a_step_waits_for_the_open_question_that_it_would_reveal() {
    let cases: [(&[&[&str]], bool); 12] = [
        (&[&[PLOT, ASK], &[]], true),
        (&[&[PLOT, ASK], &[PLOT]], true),
        (&[&[ASK], &[PLOT]], true),
        (&[&[START, THEN], &[]], true),
        (&[&[START, THEN], &[], &[GOAL]], true),
        (&[&[START, ASK], &[PLAY]], true),
        (&[&[START, ASK], &[PLAY], &[]], true),
        (&[&[START, ASK], &[THEN]], true),
        (&[&[START, ASK], &[PLOT]], false),
        (&[&[START, ASK], &[GOAL]], false),
        (&[&[START, THEN], &[START, PLAY]], false),
        (&[&[PLOT, ASK], &[START]], false),
    ];
    for (steps, waits) in cases {
        let last = steps.len() - 1;
        let tab = StudentTab::in_assignment(&Rc::default(), &write_lesson(steps), 0);
        (0..last).for_each(|_| step_navigation::next(&tab.0));
        assert_eq!(tab.lesson().awaited_question(), waits.then_some(0), "{steps:?}");
        if waits {
            tab.answer(0);
            assert_eq!(tab.handed_in(), [], "{steps:?}");
            assert_eq!(
                tab.0.run_store().recording(),
                tab.lesson().lesson.opening(0).unwrap().recording(),
                "{steps:?}"
            );
        }

        tab.go_to(0);
        tab.answer(0);
        tab.go_to(last);
        assert!(!tab.lesson().is_waiting(), "{steps:?}");
    }
}

#[test]
fn a_revealed_answer_is_final_after_a_reload_and_in_a_tab_that_was_open_before() {
    let cases: [&[&[&str]]; 6] = [
        &[&[START, THEN]],
        &[&[PLOT, ASK]],
        &[&[START, ASK, GOAL]],
        &[&[START, ASK], &[PLAY]],
        &[&[START, ASK], &[THEN]],
        &[&[ASK], &[PLOT]],
    ];
    for steps in cases {
        let storage = Rc::default();
        let text = write_lesson(steps);
        let [tab, earlier] = [0, 0].map(|step| StudentTab::in_assignment(&storage, &text, step));
        tab.answer(1);
        if steps.len() > 1 {
            assert!(!tab.lesson().assignment().unwrap().is_final(0), "{steps:?}");
            step_navigation::next(&tab.0);
            tab.answer(0);
        }

        for other in [earlier, StudentTab::in_assignment(&storage, &text, 0)] {
            other.answer(0);
            assert_eq!(other.handed_in()[0], (0, 1), "{steps:?}");
        }
    }
}

#[test]
fn an_inserted_step_waits_for_no_question_and_loads_no_later_run() {
    let inserted =
        "inserted: 4\n```majorities\nS1:L1 1 / S2:F1\ngiven: copies of 1 of term 1\npick: survivors\n```\n";
    let tab =
        StudentTab::in_assignment(&Rc::default(), &write_lesson(&[&[START], &[inserted], &[THEN], &[]]), 3);
    assert!(!tab.lesson().is_waiting());
    assert_eq!(tab.0.run_store().recording().setup.servers, 2);
}

#[test]
fn presenting_an_assignment_reveals_nothing() {
    let tab = StudentTab::in_assignment(&Rc::default(), &write_lesson(&[&[START, THEN], &[]]), 0);
    step_navigation::move_as_presenter(&tab.0, true);
    assert!(tab.lesson().is_waiting());
}
