//! What the page says when a list or a lesson is missing or damaged.

use super::harness::steps::{assert_notice, paused_at, show};
use super::harness::tab::Tab;
use crate::browser::host::BROWSER;
use crate::panels::drawer::rules_panel;
use crate::state::drawer::DrawerTab;

fn damage(path: &str) {
    BROWSER.with_borrow_mut(|browser| browser.files.insert(path.into(), Some("damaged".into())));
}

#[test]
fn a_damaged_list_of_demonstrations_is_explained() {
    damage("broken/index.json");
    let tab = paused_at("?seed=7", 0);
    rules_panel::load_index(&tab.run().panel_store());
    tab.finish_loading();
    show(&tab, DrawerTab::Rules).assert_says(
        ".rules .trouble",
        "The list of demonstrations cannot be read (expected value at line 1 column 1). Reload the page.",
    );
}

#[test]
fn a_lesson_that_is_missing_or_damaged_is_explained() {
    damage("lessons/en/elections.md");
    for (lesson, why) in [
        ("no.such", "There is no such lesson."),
        ("lab:nothing", "There is no such experiment."),
        ("own:0", "This lesson is no longer kept in this browser."),
        ("shared", "The address contains no lesson."),
        ("elections", "This lesson can't be opened ("),
    ] {
        assert_notice(&Tab::open(&format!("?seed=7&lesson={lesson}")), why);
    }
}
