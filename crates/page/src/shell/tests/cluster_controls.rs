//! What Explore's controls do to a cluster, and the setup that an address gives it.

use super::harness::probes::{act, assert_contains, logs, of_servers, state, take_notices};
use super::harness::tab::Tab;
use crate::commands;
use crate::screens::explore::playback_controls::{SPEEDS, US_PER_SECOND};
use crate::state::run_store::SelectedItem;
use serde_json::json;

/// With this seed, S2 leads.
fn open_elected() -> Tab {
    let tab = Tab::with_tools("?seed=7");
    tab.run_for(2000);
    tab
}

#[test]
fn the_leader_of_a_minority_stays_visible_cannot_commit_and_is_deposed_on_healing() {
    let tab = open_elected();
    let run = tab.run();
    act(&run, json!({ "partition": { "groups": [["S1", "S2"], ["S3", "S4", "S5"]] } }));
    act(&run, json!({ "propose": { "server": "S2", "op": { "put": { "key": "lost", "value": "1" } } } }));
    tab.run_for(3000);
    assert_eq!(tab.render().count(".stage .server[aria-label*=', leader']"), 2);
    assert!(tab.render().has(".stage .server[aria-label^='S2, leader']"));
    assert_eq!((logs(&run)[1].as_str(), &of_servers(&run, "commit")[1]), ("1", &json!(0)));
    assert_eq!(state(&run)["violations"], json!([]));

    tab.press("heal");
    tab.run_for(1000);
    let leaders = &state(&run)["leaders"];
    assert!(matches!(&leaders.as_array().unwrap()[..], [leader] if leader != "S2"), "{leaders}");
}

#[test]
fn a_selected_message_is_dropped_duplicated_held_and_delivered() {
    let tab = open_elected();
    let run = tab.run();
    let count = || {
        let messages = state(&run)["messages"].as_array().unwrap().clone();
        (messages.len(), messages.iter().filter(|message| message["held"] == true).count())
    };
    let select_last = || {
        let name = run.with_run(|run| run.world().network().packets().last().unwrap().name);
        run.selection().set(Some(SelectedItem::Message(name)));
    };
    run.scripts().choose_server("S2".parse().unwrap());
    tab.render().assert_says("[data-do=fire]", "Send heartbeats now");
    tab.press("fire S2");
    let (before, _) = count();
    assert!(before >= 4, "{before}");

    select_last();
    tab.press("drop");
    assert_eq!(count(), (before - 1, 0));
    select_last();
    tab.press("duplicate");
    assert_eq!(count(), (before, 0));
    tab.press("hold");
    assert_eq!(count(), (before, 1));
    tab.press("deliver");
    assert_eq!(count().1, 0);
}

#[test]
fn a_control_that_would_do_nothing_is_disabled_and_says_why() {
    let tab = open_elected();
    let read = |name| tab.render().attribute("[data-do=crash-leader]", name).unwrap_or_default();
    assert_ne!(read("aria-disabled"), "true");
    tab.press("crash-leader");
    assert_eq!(read("aria-disabled"), "true");
    assert_contains(
        &read("title").to_lowercase(),
        &tab.try_perform("crash-leader").unwrap_err().to_lowercase(),
    );
}

#[test]
fn the_setup_of_an_address_is_taken_and_a_risky_one_is_warned_of() {
    let tab = Tab::open("?servers=3&seed=11&election=200-400&heartbeat=500&latency=5-6");
    assert_eq!((tab.run().server_count(), tab.run().setup().seed.0), (3, 11));
    tab.perform("setup");
    tab.render().assert_says(".tab-panel", "again and again, forcing a working leader to step down");
}

#[test]
fn a_wrong_setup_in_an_address_is_quoted_as_text_and_does_no_harm() {
    let tab = Tab::open("?servers=99&seed=<b>x</b>&election=300-100");
    assert_eq!(tab.run().server_count(), 5);
    let notices = take_notices(&tab.page());
    assert_contains(&notices, "99");
    assert_contains(&notices, "<b>x</b>");
}

#[test]
fn the_key_l_opens_the_replication_scenario_of_raftscope_and_help_says_which_keys_differ() {
    let tab = open_elected();
    let press = |key| tab.perform(commands::all().find(|command| command.key == key).unwrap().name);
    press("L");
    assert_eq!(of_servers(&tab.run(), "up"), json!([true, true, false, false, false]));
    assert_eq!(Vec::from_iter(logs(&tab.run()).iter().map(String::len)), [3, 0, 0, 0, 0]);
    assert!(!tab.run().is_playing());
    press("B");
    tab.run_for(1000);
    assert_eq!(of_servers(&tab.run(), "commit"), json!([3, 3, 3, 3, 3]));
    press("?");
    tab.render().assert_says("dialog", "can't spread out or align the timers");
}

#[test]
fn the_speed_goes_from_a_thousandth_to_ten_times_and_stays_where_it_was_put() {
    let tab = Tab::open("?seed=7");
    for (stop, label) in [(SPEEDS[0], "1/1000 ×"), (SPEEDS[SPEEDS.len() - 1], "10 ×")] {
        tab.run().set_speed(stop as f64 / US_PER_SECOND);
        tab.wait(1500);
        assert_eq!(tab.render().text(".speed-text"), label);
    }
}
