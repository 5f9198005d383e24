//! What the dissertation adds: members, transfers, snapshots, disks, options and sites.

use super::harness::staging::{assert_label, of_servers, paused_at, submit};
use super::harness::steps::{act, actions, server as id, state};
use super::harness::tab::Tab;
use crate::commands;
use crate::state::drawer::DrawerTab;
use crate::state::page_state::PageStateChange;
use serde_json::{Value, json};
use wavetank_sim::sites::SiteLayout;

/// S2 leads, and has committed its no-op.
fn open_led(options: &str) -> Tab {
    let tab = Tab::with_tools(&format!("?seed=7&noop=yes{options}"));
    tab.run_for(2000);
    assert_eq!(state(&tab)["leaders"], json!(["S2"]));
    tab
}

fn press_and_run(tab: &Tab, command: &str, ms: u64) {
    tab.press(command);
    tab.run_for(ms);
}

fn list_voters(tab: &Tab) -> String {
    let voters = state(tab)["servers"][0]["configuration"]["voters"].clone();
    serde_json::from_value::<Vec<String>>(voters).unwrap().join(" ")
}

fn show_group(tab: &Tab, name: &'static str) {
    tab.page().dispatch(PageStateChange::Drawer(DrawerTab::Cluster.group(name)));
}

#[test]
fn two_new_servers_get_the_log_and_vote_and_one_leaves() {
    let tab = open_led("");
    submit(&tab, "x", "1");
    submit(&tab, "y", "2");
    tab.run_for(300);
    tab.perform("members");
    for server in ["S6", "S7"] {
        tab.render().assert_says(".rail [data-do=add-server]", &format!("Add {server} as voter"));
        press_and_run(&tab, "add-server", 500);
    }
    assert_eq!(list_voters(&tab), "S1 S2 S3 S4 S5 S6 S7");
    assert_eq!(state(&tab)["servers"][6]["store"], json!({"x": "1", "y": "2"}));
    let logs = of_servers(&state(&tab), "log");
    assert!(logs.iter().all(|log| *log == logs[0]), "{logs:?}");

    tab.perform("select S6");
    press_and_run(&tab, "remove-server S6", 500);
    assert_eq!(list_voters(&tab), "S1 S2 S3 S4 S5 S7");
    assert_label(&tab, "S6", "not in the configuration");
    tab.render().assert_says("[data-log=S1] .cell.config", "−S6");
}

#[test]
fn a_server_that_a_program_adds_while_nobody_leads_waits_outside_with_a_notice_until_the_next_success() {
    let tab = paused_at("?seed=7&noop=yes", 0);
    tab.perform("add-voter");
    let page = tab.render();
    page.assert_says(".notice", "S6 is running but is not a member yet");
    page.assert_says(".notice", "select S6 and choose ‘Add as voter’");
    assert_label(&tab, "S6", "not in the configuration");
    assert_label(&tab, "S1", "S1, follower, term");

    tab.run().notices().mark_shown(tab.run().notices().current().unwrap().id);
    tab.press("crash S6");
    assert!(!tab.render().has(".notice"));
}

#[test]
fn a_learner_is_added_promoted_and_made_a_learner_again() {
    let tab = open_led("");
    tab.perform("members");
    tab.render().assert_says("[data-do=add-non-voter]", "Add S6 as non-voting member");
    press_and_run(&tab, "add-non-voter", 300);
    assert_label(&tab, "S6", "learner");
    tab.perform("select S6");
    press_and_run(&tab, "promote S6", 300);
    assert_eq!(list_voters(&tab), "S1 S2 S3 S4 S5 S6");
    press_and_run(&tab, "make-learner S6", 300);
    assert_eq!(list_voters(&tab), "S1 S2 S3 S4 S5");
}

#[test]
fn an_arrow_shows_to_whom_leadership_is_handed_over() {
    let tab = open_led("");
    tab.perform("make-leader S3");
    tab.settle();
    assert_label(&tab, "S2", "transferring leadership to S3");
    assert_eq!(tab.render().count(".handing"), 1);
    tab.run_for(300);
    assert_eq!(state(&tab)["leaders"], json!(["S3"]));
    assert_eq!(tab.render().count(".handing"), 0);
}

#[test]
fn joint_consensus_shows_both_majorities_until_it_is_left() {
    let tab = Tab::with_tools("?seed=7&noop=yes&servers=3");
    tab.run_for(2000);
    tab.perform("members");
    (0..2).for_each(|_| press_and_run(&tab, "add-server", 500));
    let joint = json!({"voters": ["S3", "S4", "S5"], "learners": ["S2"], "manual": true});
    act(&tab, json!({"change": {"change": {"joint": joint}}}));
    tab.run_for(300);

    let page = tab.render();
    page.assert_says(".stage-hint", "a majority of both the old and the new voters");
    assert_eq!(page.texts(".server-remark"), ["{1–5}+{3,4,5}"; 5]);
    page.assert_says(".rail p", "S2 still votes in the old configuration, but not in the new one.");
    page.assert_says(".members tbody tr:first-child", "voter in the old configuration only");
    let why_not = page.attribute(".rail [data-do=add-server]", "title").unwrap();
    assert!(why_not.contains("The cluster has to leave joint consensus first"), "{why_not}");

    tab.perform(&format!("select {}", state(&tab)["leaders"][0].as_str().unwrap()));
    tab.render().assert_says(".details", ", old configuration");
    tab.render().assert_says(".details", "Copies of entry");
    tab.render().assert_says(".details", "of 3 (2 needed)");
    press_and_run(&tab, "leave-joint", 500);
    assert!(tab.render().texts(".server-remark").iter().all(|remark| !remark.contains('+')));
    let configuration = &state(&tab)["servers"][3]["configuration"];
    assert_eq!(
        [&configuration["voters"], &configuration["learners"]],
        [&joint["voters"], &joint["learners"]]
    );
}

#[test]
fn a_snapshot_takes_the_place_of_the_logs_beginning_and_a_server_that_missed_it_receives_it() {
    let tab = open_led("&snapshotChunk=16");
    tab.perform("crash S5");
    for (key, value) in [("x", "1"), ("y", "2"), ("z", "3")] {
        submit(&tab, key, value);
    }
    tab.run_for(500);
    tab.perform("select S2");
    press_and_run(&tab, "snapshot S2", 100);
    let page = tab.render();
    page.assert_says("[data-log=S2] .compacted", "last index 4, term 1; x = 1, y = 2, z = 3");
    page.assert_says(".details", "up to index 4, term 1, ");
    assert_eq!(page.count("[data-log=S2] .cell"), 0);

    tab.perform("restart S5");
    let is_receiving = |_| {
        tab.run_for(10);
        tab.render().has(".server[data-server=S5][aria-label*='receiving a snapshot']")
    };
    assert!((0..100).any(is_receiving));
    tab.run_for(1500);
    let server = &state(&tab)["servers"][4];
    assert_eq!([&server["store"]["z"], &server["firstIndex"]], [&json!("3"), &json!(5)]);
}

#[test]
fn the_drawer_shows_the_options_of_the_address() {
    let tab = Tab::with_tools("?seed=3&preset=everything&window=9&reads=local");
    show_group(&tab, "replication");
    show_group(&tab, "clients");
    let page = tab.render();
    assert_eq!(page.attributes("input[name=window]", "value"), ["9"]);
    assert_eq!(page.attributes("select[name=reads] [selected]", "value"), ["local"]);
    assert!(page.has("[name=preVote][checked]") && page.has("[name=lease][checked]"));
}

#[test]
fn the_clients_lane_shows_what_was_done_what_is_waited_for_and_what_nobody_knows() {
    let tab = open_led("&sessions=yes&clientTimeout=200&clientAttempts=2");
    submit(&tab, "x", "1");
    tab.run_for(300);
    (1..=4).for_each(|number| tab.perform(&format!("pause-server S{number}")));
    submit(&tab, "x", "2");
    tab.run_for(1000);
    submit(&tab, "x", "3");
    tab.perform("view-clients");
    tab.settle();
    let page = tab.render();
    assert_eq!(page.texts(".as-bar + text"), ["x = 1 ✓", "x = 2 (no answer)", "x = 3 (waiting)"]);
    assert_eq!(page.count(".as-bar.is-open"), 2);
}

#[test]
fn faults_say_whether_raft_claims_to_survive_them_and_a_wiped_server_is_retired() {
    let tab = open_led("");
    tab.perform("select S4");
    assert!(tab.render().has("[data-do=wipe][title*='a new, empty one waits to be added']"));
    assert!(tab.render().has("[data-do=lying-disk][title*=\"outside Raft's fault model\"]"));
    tab.press("slow-clock S4");
    assert_label(&tab, "S4", "slow clock");

    tab.press("wipe S4");
    tab.perform("members");
    assert_label(&tab, "S4", "retired");
    let page = tab.render();
    assert!(page.has(".server[data-server=S6]"));
    page.assert_says("[data-log=S4]", "disk lost");
    assert_eq!(page.attributes("[data-do=exact-clock]", "aria-disabled"), ["true"]);
    assert!(!page.text(".details").contains("currentTerm"));
    page.assert_says(".members td", "voter, disk lost");
}

#[test]
fn one_servers_disk_is_slow_fast_stalled_and_like_the_others_again() {
    let tab = open_led("");
    tab.perform("select S4");
    tab.press("slow-disk S4");
    assert_label(&tab, "S4", "slow disk");
    tab.render().assert_says(".details", "100 ms to 200 ms on this disk");
    tab.render().assert_says(".details .warning", "elections can fail because of the disk");

    act(&tab, json!({"setDisk": {"server": "S4", "lies": false, "fsync": {"minUs": 100, "maxUs": 100}}}));
    assert_label(&tab, "S4", "fast disk");
    tab.press("stall-disk S4");
    assert_label(&tab, "S4", "disk stalled");
    tab.render().assert_says(".details", "no write finishes before");

    tab.press("common-disk S4");
    assert!(tab.render().has("[data-do=slow-disk]"));
    assert_eq!(tab.render().attribute("[name=diskFsync]", "value").unwrap_or_default(), "");
}

#[test]
fn the_caption_names_a_slow_disk_as_the_reason_for_failing_elections() {
    paused_at("?seed=7&fsync=175-175", 300).render().assert_says(".caption", "disk is slow enough");
}

/// Lists the digits of each site's servers.
fn list_sites(tab: &Tab) -> Vec<String> {
    let labels = tab.render().attributes(".site-name", "aria-label");
    labels.iter().map(|label| label.chars().filter(char::is_ascii_digit).collect()).collect()
}

/// Returns the settings that the link from S1 to a server was given last.
fn read_link(tab: &Tab, to: &str) -> Value {
    let mut links = actions(tab).into_iter().map(|action| action["setLink"].clone());
    links.rfind(|link| link["from"] == "S1" && link["to"] == to).unwrap()["link"].clone()
}

#[test]
fn sites_follow_faults_and_new_servers_and_last_into_a_new_run() {
    let tab = paused_at("?seed=7", 0);
    let arrange =
        |sites, rtt| commands::arrange_sites(&tab.run(), &SiteLayout::parse(sites, rtt, 5).unwrap());
    arrange("3", None).unwrap();
    tab.render().assert_says(".caption", "between the 3 sites");
    assert_eq!(tab.render().texts(".site-link text"), ["60 ms", "80 ms", "140 ms"]);

    arrange("2", Some("90")).unwrap();
    let calm = read_link(&tab, "S3");
    tab.perform("sea-storm");
    assert_eq!(read_link(&tab, "S5")["lossPpm"], 80_000);
    tab.perform("stop-faults");
    assert_eq!(read_link(&tab, "S3"), calm);

    tab.perform("wipe S1");
    tab.render().assert_says(".caption", "S1");
    tab.render().assert_says(".caption", "disk");
    assert_eq!(list_sites(&tab), ["1236", "45"]);
    tab.perform("new-seed");
    assert_eq!(list_sites(&tab), ["123", "45"]);
    tab.perform("measure-cluster");
    assert!(tab.address().starts_with("?measure=") && tab.address().contains("rtt=90"), "{}", tab.address());
}

#[test]
fn a_site_from_the_address_is_crashed_restarted_and_cut_off() {
    let tab = paused_at("?seed=7&sites=2+2+1&rtt=20/30/40", 600);
    for (command, down) in [("crash-site B", 2), ("restart-site B", 0), ("partition-site A", 0)] {
        tab.perform(command);
        assert_eq!(tab.render().count(".server.is-down"), down, "{command}");
    }
    assert_eq!(tab.render().texts(".site-link text"), ["✕ cut", "✕ cut", "40 ms"]);
    tab.perform("rows");
    tab.render().assert_says(".site-round-trips", "A–B 20 ms");
    tab.render().assert_says(".site-round-trips", "B–C 40 ms");

    tab.run_for(1500);
    tab.perform("ask");
    tab.render().assert_says(".caption", "two leaders: S2 in term 1 and S");
    tab.perform("ring");
    assert_eq!(list_sites(&tab).len(), 3);
    act(&tab, json!({"boot": {"server": id(6)}}));
    assert_eq!(list_sites(&tab), [""; 0], "a program's action sets no links");
}
