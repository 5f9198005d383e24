//! What a run says when it reaches its limits.

use super::harness::steps::{act, assert_notice, paused_at, seek};
use serde_json::json;
use wavetank_sim::Action;
use wavetank_timeline::{RunTimestamp, SeekTarget, TimedAction};

#[test]
fn a_run_says_that_it_has_reached_its_maximum_length() {
    // While all servers are down, two hours pass at once.
    let tab = paused_at("?seed=7&servers=1&do=crash+S1", 7_200_000);
    tab.press("play");
    tab.wait(1000);
    assert_notice(&tab, "This run has reached its maximum length.");
}

#[test]
fn a_run_says_that_it_has_reached_the_maximum_of_actions() {
    let tab = paused_at("?seed=7&servers=3", 0);
    // Actions without an effect count as well.
    let mut recording = tab.run().recording();
    let heal = |k| TimedAction { when: RunTimestamp { at_us: 0, k }, action: Action::Heal };
    recording.actions = (0..99_999).map(heal).collect();
    recording.end.k = 99_999;
    tab.run().load(&recording).unwrap();
    act(&tab, json!({ "crash": "S1" }));
    assert!(
        tab.run()
            .notices()
            .current()
            .unwrap()
            .text
            .to_string()
            .contains("This run has reached the maximum of 100,000 actions.")
    );
}

#[test]
fn a_seek_beyond_the_longest_run_stops_there_and_says_so() {
    let tab = paused_at("?seed=7&servers=9&heartbeat=1", 0);
    // A file opens at its start, before anyone knows how many events it has.
    let mut document = tab.run().document();
    document.branches[0].recording.end.at_us = 3_600_000_000;
    tab.run().open_document(&document).unwrap();
    seek(&tab, SeekTarget::End);
    assert_notice(&tab, "That moment lies beyond 5,000,000 events");
}
