//! Brings a tab to the scene that a test looks at, and reads its run as `window.wavetank` does.

use super::steps::{act, state};
use super::tab::Tab;
use crate::commands;
use crate::picture::cluster_and_logs::store_size;
use crate::picture::geometry::PixelSize;
use crate::screens::learn::loading::custom_lesson_library::{self, LessonSource};
use crate::screens::learn::playing::{attempt_tracking, scripted_run_playback};
use crate::screens::learn::state::lesson_progress_store;
use crate::screens::learn::state::open_lesson_state::OpenLessonState;
use serde_json::{Value, json};

/// The picture's room on a phone.
pub const PHONE: PixelSize = PixelSize { width: 382.0, height: 530.0 };

pub fn paused_at(address: &str, ms: u64) -> Tab {
    let tab = Tab::open(address);
    tab.run_for(ms);
    tab
}

pub fn resize(tab: &Tab, room: PixelSize) {
    store_size(&tab.page(), room);
}

pub fn put(key: &str, value: &str) -> Value {
    json!({"put": {"key": key, "value": value}})
}

/// Has C1 send a write.
pub fn submit(tab: &Tab, key: &str, value: &str) {
    act(tab, json!({"submit": {"op": put(key, value)}}));
}

/// Enters a line into the write field, and lets virtual time pass.
#[track_caller]
pub fn enter_and_run(tab: &Tab, line: &str, ms: u64) {
    assert!(tab.enter(line), "{line}");
    tab.run_for(ms);
}

/// Lets virtual time pass, a millisecond at a time, until the run's state is as wanted.
#[track_caller]
pub fn run_until(tab: &Tab, is_reached: impl Fn(&Value) -> bool) {
    for _ in 0..3000 {
        if is_reached(&state(tab)) {
            return;
        }
        tab.run_for(1);
    }
    panic!("that has not happened within three seconds");
}

/// Lists one field of each server.
pub fn of_servers(state: &Value, field: &str) -> Vec<Value> {
    state["servers"].as_array().unwrap().iter().map(|server| server[field].clone()).collect()
}

pub fn headline(tab: &Tab) -> String {
    tab.run().caption(None).map(|caption| caption.text).unwrap_or_default()
}

/// Asserts that a screen reader hears these words about a server.
#[track_caller]
pub fn assert_label(tab: &Tab, server: &str, part: &str) {
    let label = tab.render().attribute(&format!(".server[data-server={server}]"), "aria-label").unwrap();
    assert!(label.contains(part), "{label}");
}

#[track_caller]
pub fn open_step(lesson: &str, step: usize) -> Tab {
    let tab = Tab::open(&format!("?lesson={lesson}&step={step}"));
    assert!(tab.page().screen.is_lesson(), "{lesson}");
    tab.run().frame(0.0);
    tab
}

/// Opens the text of a teacher's lesson, as choosing its file does.
pub fn open_lesson_file(text: &str) -> Tab {
    let tab = Tab::open("?seed=11");
    let name = custom_lesson_library::add(&tab.page(), "lesson.md", text, LessonSource::File).unwrap();
    tab.page().open_lesson(&name, 0);
    tab.finish_loading();
    tab
}

pub fn lesson(tab: &Tab) -> OpenLessonState {
    lesson_progress_store::lesson(&tab.page()).unwrap()
}

/// Plays until nothing moves any more, while the lesson follows its goals.
#[track_caller]
pub fn watch(tab: &Tab) {
    tab.play_until(|| {
        attempt_tracking::check_new_events(&tab.page());
        !tab.run().frame(0.0)
    });
}

/// Gives the answer with this number, and watches what happens.
#[track_caller]
pub fn answer(tab: &Tab, number: usize) {
    scripted_run_playback::submit_answer(&tab.page(), Some(number - 1));
    watch(tab);
}

/// Applies the actions of one of the step's own buttons.
#[track_caller]
pub fn use_control(tab: &Tab, label: &str) {
    tab.render().assert_says("[data-control]", label);
    let open = lesson(tab);
    let control = open.step().controls.iter().find(|it| it.label == label).unwrap();
    for action in tab.run().with_run(|run| control.actions(run, 0)).unwrap() {
        commands::dispatch_action(&tab.run(), action);
    }
}
