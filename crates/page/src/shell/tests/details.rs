//! What the details and the state table say about the selected thing.

use super::harness::rendered::Rendered;
use super::harness::steps::{act, message, paused_at, seek, select, server, show, state};
use super::harness::tab::Tab;
use crate::state::drawer::DrawerTab;
use crate::state::run_store::SelectedItem;
use serde_json::json;
use wavetank_explain::why_questions::about_server;
use wavetank_raft::Index;
use wavetank_sim::{ClientId, EventId, PacketName};
use wavetank_timeline::SeekTarget;

/// A run in which S1 leads and has committed its no-op.
fn led_by_s1(options: &str) -> Tab {
    let tab = paused_at(&format!("?seed=7&noop=yes&{options}"), 0);
    act(&tab, json!({ "fire": "S1" }));
    tab.run_for(150);
    assert_eq!(state(&tab)["leaders"], json!(["S1"]));
    tab
}

/// The value of the first line with this name.
#[track_caller]
pub fn line(page: &Rendered, name: &str) -> String {
    let names = page.texts("#details .lines dt");
    let at = names.iter().position(|it| it == name).unwrap_or_else(|| panic!("no ‘{name}’ in {names:?}"));
    page.texts("#details .lines dd").remove(at)
}

#[test]
fn the_details_show_a_read_that_waits_and_the_rule_by_which_a_leader_stepped_down() {
    let tab = led_by_s1("servers=3&checkQuorum=yes");
    act(&tab, json!({ "submit": { "op": { "get": { "key": "x" } }, "mode": "readIndex" } }));
    act(&tab, json!({ "submit": { "put": { "key": "x", "value": "1" } } }));
    let page = select(&tab, SelectedItem::Client(ClientId::PERSON));
    assert_eq!([line(&page, "Since"), line(&page, "Attempts")], ["150.00 ms", "1"]);
    assert_eq!(
        line(&select(&tab, SelectedItem::Message(message(&tab, "C1", "S1"))), "Read mode"),
        "ReadIndex"
    );

    tab.run_for(200);
    act(&tab, json!({ "crash": "S2" }));
    act(&tab, json!({ "crash": "S3" }));
    tab.run_for(700);
    let offered = select(&tab, SelectedItem::Server(server(1))).texts("#details .questions button");
    let at = offered.iter().position(|it| it == "Why did S1 stop being leader?").unwrap();
    let question = tab.run().with_run(|run| about_server(run, server(1))).into_iter().nth(at).unwrap();
    let rule = select(&tab, SelectedItem::Question(question.into())).text(".answer-line");
    assert!(rule.starts_with("Rule: ") && rule.ends_with(" (D6.2)."), "{rule}");
}

#[test]
fn the_details_say_when_an_entry_is_acknowledged_nowhere_and_when_an_entry_or_a_server_is_not_there() {
    let tab = led_by_s1("servers=3&election=20000-30000");
    act(&tab, json!({ "partition": [["S1"], ["S2", "S3"]] }));
    act(&tab, json!({ "submit": { "op": { "put": { "key": "x", "value": "1" } }, "to": "S1" } }));
    act(&tab, json!({ "fire": "S2" }));
    tab.run_for(100);
    select(&tab, SelectedItem::Entry(server(1), Index(2))).assert_says("#details", "none at the moment");
    seek(&tab, SeekTarget::Time(100_000));
    tab.render().assert_says("#details", "This entry is not in the log at this moment.");

    seek(&tab, SeekTarget::End);
    act(&tab, json!({ "boot": "S4" }));
    tab.run().selection().set(Some(SelectedItem::Server(server(4))));
    seek(&tab, SeekTarget::Time(100_000));
    tab.render().assert_says("#details", "This server does not exist at this moment.");
}

#[test]
fn a_selected_event_says_that_it_is_in_another_branch() {
    let tab = paused_at("?seed=7&servers=3", 1000);
    assert!(select(&tab, SelectedItem::Event(EventId(20))).has(".event-sentence"));
    seek(&tab, SeekTarget::Start);
    act(&tab, json!({ "crash": "S1" }));
    tab.render().assert_says("#details", "This event belongs to another run or another branch.");
}

#[test]
fn the_page_shows_the_register_a_snapshot_and_a_lying_disk() {
    let tab = led_by_s1("servers=3");
    act(&tab, json!({ "propose": { "server": "S1", "op": { "set": { "value": "3" } } } }));
    tab.run_for(150);
    act(&tab, json!({ "snapshot": "S1" }));
    tab.run_for(10);
    assert!(
        show(&tab, DrawerTab::Cluster.group("state")).texts(".state-table td").contains(&"1 to 2".into())
    );
    let page = select(&tab, SelectedItem::Server(server(1)));
    assert_eq!(page.texts("#details .inside-memory dd b").last().unwrap(), "3");

    tab.press("lying-disk S1");
    assert_eq!(tab.render().text("#details [data-do=honest-disk]"), "Make disk honest");
    tab.press("honest-disk S1");
    assert!(tab.render().has("#details [data-do=lying-disk]"));
}

#[test]
fn the_page_describes_a_link_a_copy_and_a_partition() {
    let tab = led_by_s1("servers=5");
    tab.run_for(5);
    let page = select(&tab, SelectedItem::Link(server(1), server(2)));
    assert_eq!(line(&page, "Loss"), "0%");
    assert!(line(&page, "Messages in flight").parse::<u8>().is_ok());
    assert_eq!(page.attribute("[name=link-latency]", "value").unwrap().replace('–', "-"), "10-15");

    act(&tab, json!({ "send": ["S1", "S2"] }));
    act(&tab, json!({ "duplicate": "S1>S2@155000" }));
    let copy = PacketName { sent_us: 155_000, copy: 1, ..message(&tab, "S1", "S2") };
    assert_eq!(line(&select(&tab, SelectedItem::Message(copy)), "Copy"), "1");

    act(&tab, json!({ "partition": [["S1", "S2", "S3", "S4"], ["S5"]] }));
    let page = show(&tab, DrawerTab::Cluster.group("state"));
    page.assert_says(".table-wrap .messages button", "S1 → S2");
    assert!(page.text(".table-wrap").replace(['{', '}'], "").contains("Messages from S1 to S5 are lost"));
}

#[test]
fn messages_that_the_page_cannot_show_are_counted() {
    let tab = led_by_s1("servers=5");
    for _ in 0..103 {
        act(&tab, json!({ "fire": { "server": "S1", "timer": "heartbeat" } }));
        tab.run().run_for(10);
    }
    let count = state(&tab)["messages"].as_array().unwrap().len();
    let page = show(&tab, DrawerTab::Cluster.group("state"));
    assert!(page.texts(".table-wrap > p").contains(&format!("and {} more", count - 60)));
    page.assert_says(".stage-more", &format!("and {} more messages", count - 400));
}

#[test]
fn a_servers_sessions_are_listed_under_its_memory_and_its_snapshot_under_its_disk() {
    let tab = paused_at("?seed=7", 0);
    act(&tab, json!({ "setOptions": { "sessions": true, "snapshotEvery": 2, "workloadEveryUs": 100_000 } }));
    tab.run_for(3000);
    let page = select(&tab, SelectedItem::Server(server(1)));
    page.assert_says(".details .inside-memory", "Session of C2");
    let disk = page.text(".details .inside-disk");
    assert!(disk.contains("snapshot") && !disk.contains("Session"), "{disk}");
}

#[test]
fn a_message_says_what_its_receiver_will_do_and_why() {
    let tab = paused_at("?seed=7&state=S1:F2+11+/+S2:F2+122+c1+/+S3:F2+11", 0);
    tab.run().selection().set(Some(SelectedItem::Server(server(1))));
    tab.perform("fire S1");
    assert_eq!(tab.render().text(".inside-disk dd"), "2 writing 3", "the new term is not on disk yet");
    tab.run_for(3);
    assert_eq!(tab.render().text(".inside-disk dd"), "3 was 2");

    let page = select(&tab, SelectedItem::Message(message(&tab, "S1", "S2")));
    page.assert_says(
        ".arrival",
        "S2 denies its vote to S1 in term 3: S1's log is out of date. S1's last entry is from term 1 (lastLogTerm), \
         but S2's is from term 2 (§5.4.1).",
    );
    assert_eq!(page.text(".arrival summary"), "What the receiver would check");
    assert!(page.has(".arrival .feed-guards li"));
}

#[test]
fn the_diagram_spaces_events_that_have_the_same_time() {
    let tab = Tab::with_tools("?show=oneVotePerTerm&step=99");
    tab.perform("diagram");
    let page = tab.render();
    let labels = page.texts(".figure text[x]").into_iter().zip(page.attributes(".figure text[x]", "x"));
    let places =
        Vec::from_iter(labels.filter(|(text, _)| text.contains("votes")).map(|(_, x)| x.parse().unwrap()));
    assert!(places.iter().any(|x: &f64| (x - places[0]).abs() > 40.0), "{places:?}");
}
