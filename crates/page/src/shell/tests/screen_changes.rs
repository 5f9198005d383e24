//! Moving between screens: whose run, tools and modes they are.

use super::harness::staging::{of_servers, open_step, paused_at, use_control, watch};
use super::harness::steps::state;
use super::harness::tab::Tab;
use crate::screens::learn::playing::step_navigation;
use crate::screens::learn::work::student_profiles;
use crate::shell::router;
use crate::state::setup::screen_route::ScreenRoute;
use serde_json::{Value, json};
use wavetank_lessons::stored_progress::StoredProgress;

fn open_lesson(tab: &Tab, name: &str) {
    tab.page().show(ScreenRoute::Course);
    tab.page().open_lesson(name, 0);
    tab.finish_loading();
    assert!(tab.render().has(".lesson"));
}

#[test]
fn the_tools_are_remembered_open_or_closed() {
    let mut tab = Tab::open("?seed=7");
    for is_open in [true, false] {
        tab.press("tools");
        tab = tab.reload();
        assert_eq!(tab.render().has(".tab-list"), is_open);
    }
}

#[test]
fn an_address_or_a_command_that_needs_a_tool_opens_the_tools() {
    let tab = Tab::open("?seed=7&do=show-rules");
    for (command, tool) in [
        (None, "[data-row=oneVotePerTerm]"),
        (Some("console"), "#console-input"),
        (Some("runs"), ".run-actions"),
    ] {
        command.into_iter().for_each(|command| tab.perform(command));
        assert!(tab.render().has(tool) && tab.render().has("[data-do=tools][aria-pressed=true]"), "{tool}");
        tab.press("tools");
        assert!(!tab.render().has(".tab-list"));
    }
    assert!(tab.page().takes_shortcut("/"), "the console's key works without the tools");
}

#[test]
fn lessons_leave_explores_run_alone_and_the_tools_continue_a_lessons_run() {
    let tab = paused_at("?seed=7", 700);
    let digest = || tab.run().with_run(|run| run.digest());
    assert!(tab.enter(""));
    let own = digest();
    open_lesson(&tab, "quiz");
    tab.page().show(ScreenRoute::Explore);
    assert_eq!(digest(), own);

    open_lesson(&tab, "votes");
    step_navigation::next(&tab.page());
    use_control(&tab, "Let S1 time out");
    watch(&tab);
    let attempt = digest();
    tab.page().show(ScreenRoute::Explore);
    assert_eq!(digest(), own);
    tab.back();
    assert!(tab.render().has(".lesson[data-step='2']"));
    tab.perform("tools");
    assert!(tab.render().has(".tab-list"));
    assert_eq!(digest(), attempt);
}

#[test]
fn explore_runs_after_a_visit_that_began_with_practice_and_stands_still_while_it_is_out_of_sight() {
    let tab = Tab::open("?lesson=quiz").reload();
    assert!(tab.render().has(".lesson") && !tab.render().has(".notice"));
    tab.page().show(ScreenRoute::Explore);
    assert!(!tab.run().is_manual());
    tab.play_until(|| state(&tab)["leaders"] != json!([]));

    let explore = tab.run();
    tab.page().show(ScreenRoute::Course);
    let before = explore.now_us();
    explore.frame(50.0);
    assert_eq!(explore.now_us(), before);
}

#[test]
fn an_untouched_run_that_is_restored_behind_practice_plays_in_explore_without_a_note() {
    let explore = Tab::open("?seed=7").run();
    let tab = Tab::open("?lesson=quiz").resume(&explore);
    tab.page().show(ScreenRoute::Explore);
    assert!(tab.run().notices().current().is_none());
    assert!(tab.run().is_playing());
    tab.play_until(|| state(&tab)["leaders"] != json!([]));
}

#[test]
fn a_lesson_has_neither_the_workbench_nor_the_sides_of_a_partition() {
    let tab = Tab::with_tools("?seed=7");
    tab.perform("partition");
    assert!(tab.render().has("[data-do=cancel-partition]"));
    open_lesson(&tab, "tour");
    assert!(!tab.render().has(".hands, .tab-list, [data-do=cancel-partition]"));
    tab.page().show(ScreenRoute::Explore);
    assert!(tab.render().has(".hands .ask") && !tab.render().has("[data-do=cancel-partition]"));
}

#[test]
fn a_lesson_that_arrives_after_the_user_has_moved_on_stays_closed() {
    let tab = Tab::open("?learn");
    tab.page().open_lesson("elections", 0);
    router::load_lesson(tab.page());
    tab.page().show(ScreenRoute::Explore);
    tab.finish_loading();
    assert!(!tab.render().has(".lesson"));
}

#[test]
fn an_assignment_has_hand_in_however_it_is_shown_and_a_built_in_lesson_has_none() {
    let links = include_str!("../../../../../tests/stored/0.2/links.json");
    let links: Value = serde_json::from_str(links).unwrap();
    let (_, hash) = links["assignment"].as_str().unwrap().split_once('#').unwrap();
    for layout in ["", "&embed", "&do=present"] {
        let tab = Tab::open(&format!("?lesson=shared&step=99{layout}#{hash}"));
        assert!(tab.render().has("[data-do=hand-in]"), "{layout}");
    }
    let page = open_step("votes", 99).render();
    assert!(page.has(".lesson") && !page.has(".hand-in"));
}

#[test]
fn undo_in_a_lesson_does_not_bring_back_the_run_of_another_lesson() {
    let tab = open_step("figure-8", 4);
    open_lesson(&tab, "tour");
    tab.perform("undo");
    assert_eq!(of_servers(&state(&tab), "id"), ["S1"]);
}

#[test]
fn an_embedded_maps_address_shows_a_running_cluster() {
    let tab = Tab::open("?learn&embed");
    tab.wait(500);
    assert!(tab.render().has(".stage") && tab.run().now_us() > 0);
}

#[test]
fn a_named_file_that_contradicts_unnamed_work_is_taken_for_another_students() {
    let page = Tab::open("?learn").page();
    let file = |student, chosen| {
        let lesson =
            json!({"lesson": "votes", "done": true, "answers": [[2, {"chosen": chosen, "right": 1}]]});
        StoredProgress::parse(&json!({"student": student, "lessons": [lesson]}).to_string()).unwrap()
    };
    student_profiles::merge_file(&page, file("", 0));
    assert_eq!(
        [0, 1].map(|chosen| student_profiles::is_anothers(&page, &file("s002", chosen))),
        [false, true]
    );
    assert_eq!(student_profiles::display_name(&page, 0), "Student 1");
}
