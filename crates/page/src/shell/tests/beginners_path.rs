//! The ways into the beginner's path, its first part, and the links to the game's rounds.

use super::harness::learner::Learner;
use super::harness::staging::{PHONE, resize};
use super::harness::tab::Tab;
use crate::picture::geometry::PixelSize;
use crate::screens::learn::step::lesson_step_controls::perform_control;

fn open_step(step: usize) -> Learner {
    let learner = Learner::open(&format!("?lesson=how-raft-works&step={step}"));
    learner.watch();
    learner
}

#[test]
fn the_first_screen_has_one_invitation_and_the_examples_offer_the_game() {
    let tab = Tab::open("?seed=7");
    let page = tab.render();
    assert_eq!((page.count("[data-do=start-course]"), page.count("[data-do=game], .purpose b")), (1, 0));
    tab.perform("show-examples");
    assert!(tab.render().has(".examples [data-do=game]"));
}

#[test]
fn the_slip_lists_the_confirmed_payments_apart_from_the_others() {
    for (step, confirmed, open) in [
        (2, "Bike $50 ✓", ""),
        (16, "Bike $50 ✓", "Rent $80 is waiting, Taxi $20 is waiting"),
        (17, "Bike $50 ✓, Rent $80 ✓", "Taxi $20 is waiting"),
    ] {
        let page = open_step(step).render();
        assert_eq!(
            [".game-receipts li", ".game-receipts small"].map(|it| page.texts(it).join(", ")),
            [confirmed, open]
        );
    }
}

#[test]
fn a_small_picture_draws_no_decision_and_no_key_in_the_first_part() {
    let learner = open_step(17);
    resize(&learner, PixelSize { height: 400.0, ..PHONE });
    learner.take(&learner.solution());
    learner.play_until(|| learner.lesson().is_solved());
    assert_eq!(learner.render().count(".decision-band, .log-request, .logs-head .faint"), 0);
}

#[test]
fn a_second_press_cannot_repeat_a_steps_action() {
    let learner = open_step(1);
    perform_control(&learner.run(), &learner.lesson().step().controls[0], 0);
    learner.catch_up();
    assert_eq!(learner.render().attributes("[data-control], .main-button", "data-do"), ["lesson-play"]);
}

#[test]
fn one_bar_has_the_three_parts_throughout() {
    let five = r#"{"lessons":[],"game":"disk.majority.longer.newer.fresh"}"#;
    for (learner, part) in [
        (open_step(3), "Watch it work"),
        (Learner::open("?vanish"), "Break it"),
        (Learner::with_progress("?vanish", five), "See why it holds"),
    ] {
        let page = learner.render();
        assert_eq!(
            page.texts(".step-progress :is(h2, p)"),
            ["Watch it work", "Break it", "See why it holds"]
        );
        assert_eq!(page.text(".step-progress h2"), part);
    }
}

#[test]
fn a_link_opens_its_round_whatever_the_student_has_won() {
    let own = r#"{"lessons":[],"game":"p1r1.disk"}"#;
    let page = Learner::with_progress("?vanish=round-4", own).render();
    assert_eq!((page.text(".step-count"), page.count(".game-rule")), ("Round 4 of 5".into(), 3));

    let learner = Learner::with_progress("?vanish=round-6", own);
    assert_eq!(learner.render().text(".step-count"), "Round 2 of 5");
    learner.render().assert_says(".notice", "rounds 1 to 5");
}

#[test]
fn a_step_plays_on_from_where_the_one_before_it_ends_even_if_nothing_happened_there() {
    let learner = Learner::open("?lesson=how-raft-works&step=4");
    learner.click("lesson-next");
    let now_us = learner.run().with_run(|run| run.world().now_us());
    assert_eq!((learner.lesson().progress.step, now_us.div_ceil(1000)), (4, 235));
}
