//! What a lesson's steps show: answers, ticks, endings, the address and the printout.

use super::harness::learner::Learner;
use crate::browser::host::SITE;
use crate::panels::share::source::shareable_run;
use crate::screens::learn::course::course_path;
use crate::screens::learn::playing::scripted_run_playback;
use crate::screens::learn::playing::step_navigation::move_as_presenter;
use wavetank_lessons::progress::RecordedAnswer;

fn read_ticks(learner: &Learner) -> Vec<String> {
    learner.render().attributes(".lesson [data-reached]", "data-reached")
}

fn solve(address: &str) -> Learner {
    let learner = Learner::open(address);
    learner.take(&learner.solution());
    learner.settle();
    learner
}

#[test]
fn answers_are_marked_and_only_the_first_is_stored() {
    let learner = Learner::open("?lesson=figure-8&step=4");
    assert!(learner.render().has(".cell-mark"));
    learner.answer(1);
    assert_eq!(
        learner.render().attributes("[data-choice]", "class"),
        ["choice right", "choice chosen wrong"]
    );
    learner.click("lesson-next");
    learner.click("lesson-back");
    assert!(!learner.render().has(".because"));
    learner.answer(2);
    assert_eq!(learner.stored().lessons[0].answers, [(3, RecordedAnswer { chosen: 0, right: 1 })]);
}

#[test]
fn next_during_a_predicted_event_leads_to_its_explanation() {
    let learner = Learner::open("?lesson=split&step=4");
    scripted_run_playback::submit_answer(&learner.page(), Some(0));
    assert!(!learner.render().has(".because"));
    learner.click("lesson-next");
    assert!(learner.render().has(".lesson[data-step='4'] .because"));
}

#[test]
fn a_dead_end_says_so_and_undo_and_start_over_take_the_ticks_back() {
    let learner = Learner::open("?lesson=order&step=3");
    learner.take(&["deliver S1 S3", "deliver S2 S3", "deliver S1 S4", "deliver S2 S4"]);
    assert!(learner.render().has(".dead-end"));
    assert_eq!(read_ticks(&learner), ["true", "false"]);
    learner.click("lesson-undo");
    assert_eq!(read_ticks(&learner), ["false", "false"]);
    learner.click("lesson-again");
    assert!(!learner.render().has(".dead-end"));

    learner.take(&learner.solution());
    assert_eq!(read_ticks(&learner), ["true", "true"]);
    learner.click("lesson-again");
    assert_eq!(read_ticks(&learner), ["false", "false"]);
}

#[test]
fn a_tasks_text_stays_above_its_ending_and_the_learner_can_play_on() {
    let learner = solve("?lesson=log-matching&step=3");
    let page = learner.render();
    assert!(page.has(".task-ending") && page.has(".mail[data-message^='S3>S1'] .mail-card:not([disabled])"));
    let before = Learner::open("?lesson=log-matching&step=3").render().text("#lesson-text");
    assert!(!before.is_empty() && page.text("#lesson-text") == before);
    learner.make_move("deliver S3 S1", true);
    let progress =
        learner.run().with_run(|run| run.world().servers()[0].node.progress("S3".parse().unwrap()));
    assert_eq!(progress.unwrap().matched.0, 4);
}

#[test]
fn a_kept_tick_survives_start_over() {
    let learner = Learner::open("?lesson=winners&step=3");
    learner.take(&learner.solution()[..2]);
    learner.play_until(|| learner.lesson().is_ticked(0));
    learner.click("lesson-again");
    assert_eq!(read_ticks(&learner), ["true", "false"]);
}

#[test]
fn the_address_follows_the_step_and_serves_share_reload_and_back() {
    let learner = Learner::open("?seed=7");
    course_path::continue_course(&learner.page());
    learner.catch_up();
    learner.click("lesson-next");
    assert_eq!(learner.address(), "?lesson=how-raft-works&step=2");
    learner.press("share");
    assert_eq!(shareable_run(&learner.page()).step, Some(format!("{SITE}?lesson=how-raft-works&step=2")));

    let learner = learner.reload();
    assert!(learner.render().has(".lesson[data-step='2']"));
    learner.back();
    assert!(learner.render().has(".lesson[data-step='1']"));
    learner.back();
    assert!(!learner.render().has(".lesson"));
    assert_eq!(learner.render().count(".server[data-server]"), 5);
}

#[test]
fn the_hall_sees_the_question_before_the_answer_even_after_a_rehearsal() {
    let learner = Learner::open("?lesson=votes&step=3");
    learner.answer(1);
    learner.click("lesson-back");
    learner.press("keys");
    learner.press("present");
    let forward = || assert!(move_as_presenter(&learner.page(), true));

    // The remote demonstrates this step's task first.
    forward();
    learner.render().assert_says(".present .lesson", "This is one solution.");
    while learner.lesson().progress.step == 1 {
        forward();
    }
    let page = learner.render();
    assert!(page.has(".lesson[data-step='3']") && !page.has(".lesson :is(.because, .right)"));
    forward();
    learner.watch();
    assert!(learner.render().has(".because"));
    forward();
    assert!(learner.render().has(".lesson[data-step='4']"));
}

#[test]
fn a_printout_has_all_steps_with_the_answers_apart() {
    let learner = Learner::open("?lesson=figure-8&step=2");
    let page = learner.render();
    assert_eq!(page.count(".printout > ol > li"), learner.lesson().lesson.steps.len());
    let step = ".printout > ol > li:nth-child(4)";
    assert_eq!(page.texts(&format!("{step} tr:last-child > *")), ["S5 · crashed · term 3", "1", "3"]);
    page.assert_says(step, "Does S1 commit it?");
    page.assert_says(".printout-answers", "No, it can still be lost");
}

#[test]
fn the_picture_marks_the_violation_in_the_caption_and_no_entry_that_was_written_after_it() {
    let page = solve("?lesson=lost-write").render();
    page.assert_says(".caption", "S1 applied an entry from term 1, but S3 applied a different entry");
    assert_eq!(page.attributes(".log-row:has(.accused)", "data-log"), ["S3"]);
}

#[test]
fn a_lesson_that_hides_terms_hides_those_of_deleted_entries_too() {
    let mut deleted = solve("?lesson=order&step=3").render().texts(".ghost text");
    deleted.sort();
    assert_eq!(deleted, ["x = 1", "x = 2"]);
}

#[test]
fn a_challenge_offers_other_views_after_its_first_move() {
    let learner = Learner::open("?lesson=stale-read");
    assert!(!learner.render().has("[data-do=views]"));
    learner.take(&["partition S1 | S2 S3"]);
    assert!(learner.render().has("[data-do=views]"));
}
