//! Checks that the page's buttons act on the cluster, and that the picture shows the result.

use super::mounted_page::{click, find_all, press, run_for, start_over, type_request, wait_for};
use wasm_bindgen_test::wasm_bindgen_test;

/// The servers that the picture shows in this role.
fn servers(role: &str) -> Vec<String> {
    let found = find_all(&format!(".stage .server[aria-label*=', {role}']"));
    found.iter().filter_map(|server| server.get_attribute("data-server")).collect()
}

/// The commands of all servers' entries that are `committed` or still `open`.
fn entries(state: &str) -> Vec<String> {
    find_all(&format!(".logs .cell.{state} .cell-text"))
        .iter()
        .filter_map(|cell| cell.text_content())
        .collect()
}

async fn start_with_leader() {
    start_over().await;
    run_for(1000);
    wait_for(|| servers("leader"), ["S2"]).await;
}

#[wasm_bindgen_test]
async fn play_lets_the_servers_elect_a_leader() {
    start_over().await;
    press("play").await;
    wait_for(|| servers("leader"), ["S2"]).await;
    wait_for(|| servers("follower"), ["S1", "S3", "S4", "S5"]).await;
}

#[wasm_bindgen_test]
async fn a_write_is_committed_in_every_log() {
    start_with_leader().await;
    type_request("colour = red").await;
    press("ask").await;
    run_for(500);
    wait_for(|| entries("committed"), ["colour = red"; 5]).await;
}

#[wasm_bindgen_test]
async fn a_crashed_leader_is_replaced_and_returns_as_a_follower() {
    start_with_leader().await;
    press("crash-leader").await;
    wait_for(|| servers("leader").len(), 0).await;
    run_for(2000);
    wait_for(|| servers("leader").len(), 1).await;
    let successor = servers("leader");
    assert_ne!(successor, ["S2"]);

    click("[aria-label='Restart S2']").await;
    run_for(500);
    wait_for(|| servers("follower").len(), 4).await;
    assert_eq!(servers("leader"), successor);
}

#[wasm_bindgen_test]
async fn a_leader_that_is_cut_off_cannot_commit_and_steps_down_when_the_network_heals() {
    start_with_leader().await;
    press("cut-off-leader").await;
    type_request("x = 1").await;
    click("[data-do=ask-side][data-side=S2]").await;
    run_for(100);
    wait_for(|| entries("open").is_empty(), false).await;
    assert_eq!(entries("committed"), [""; 0]);
    run_for(2000);
    wait_for(|| servers("leader").len(), 2).await;

    press("heal").await;
    run_for(3000);
    wait_for(|| servers("follower").len(), 4).await;
    assert_eq!(servers("leader").len(), 1);
    assert!(servers("follower").contains(&"S2".into()));

    type_request("y = 2").await;
    press("ask").await;
    run_for(1000);
    wait_for(|| entries("committed").iter().filter(|entry| *entry == "y = 2").count(), 5).await;
    assert_eq!(entries("open"), [""; 0]);
}
