//! Tests the details panel's text in short-lived states, such as a pending read or a leadership transfer.

use super::server::source::server_view_in;
use super::source::client_lines_in;
use crate::labels::{LabelledValue, content_lines};
use crate::picture::inside::source::read_inside;
use crate::state::setup::url_query;
use wavetank_js::args;
use wavetank_raft::ServerId;
use wavetank_sim::ClientId;
use wavetank_timeline::Run;

const READ: &str = r#"{"submit":{"op":{"get":{"key":"x"}},"mode":"readIndex"}}"#;
const READ_AT_S2: &str = r#"{"submit":{"op":{"get":{"key":"x"}},"mode":"follower","to":"S2"}}"#;
const WRITE: &str = r#"{"submit":{"op":{"put":{"key":"x","value":"1"}}}}"#;
const WRITE_AT_S2: &str = r#"{"submit":{"op":{"put":{"key":"x","value":"2"}},"to":"S2"}}"#;

/// Creates a run of three servers, with options written as a URL query.
fn cluster(options: &str) -> Run {
    Run::new(&url_query::parse(&format!("?seed=7&servers=3&noop=yes&{options}")).setup).unwrap()
}

fn act(run: &mut Run, json: &str) {
    run.act(args::action(json, run.world().options()).unwrap()).unwrap();
}

fn wait(run: &mut Run, ms: u64) {
    run.run_until(run.world().now_us() + ms * 1000);
}

fn time_out(run: &mut Run, server: &str) {
    act(run, &format!(r#"{{"fire":{{"server":"{server}","timer":"election"}}}}"#));
}

fn elect(run: &mut Run, server: &str, ms: u64) {
    time_out(run, server);
    wait(run, ms);
    assert_eq!(run.world().leader().unwrap().node.id().to_string(), server);
}

fn server(run: &Run, number: u8) -> Vec<LabelledValue> {
    let facts = server_view_in(run, ServerId::new(number).unwrap()).unwrap();
    let inside = read_inside(run, ServerId::new(number).unwrap(), 22.0).unwrap();
    [facts.lines, inside.reads, inside.sessions].concat()
}

fn client(run: &Run) -> Vec<LabelledValue> {
    client_lines_in(run, ClientId::PERSON).unwrap()
}

/// Runs until a message is in flight that has `part` in its JSON.
fn run_until_message(run: &mut Run, part: &str) -> Vec<LabelledValue> {
    for _ in 0..1000 {
        let packets = run.world().network().packets();
        let matching =
            packets.filter(|packet| serde_json::to_string(&packet.content).unwrap().contains(part));
        if let Some(packet) = matching.min_by_key(|packet| packet.arrives_us) {
            return content_lines(&packet.content);
        }
        wait(run, 1);
    }
    panic!("no message has {part}");
}

/// Asserts lines as `name: value`. An ellipsis stands for any text.
#[track_caller]
fn assert_lines(lines: Vec<LabelledValue>, expected: &[&str]) {
    let lines: Vec<String> = lines
        .iter()
        .map(|(name, value)| format!("{name}: {value}").replace(char::is_whitespace, " "))
        .collect();
    for line in expected {
        let is_it = |other: &String| match line.split_once('…') {
            Some((start, end)) => other.starts_with(start) && other.ends_with(end),
            None => other == line,
        };
        assert!(lines.iter().any(is_it), "no `{line}` among {lines:#?}");
    }
}

#[test]
fn the_details_follow_a_read_its_heartbeat_round_the_lease_and_a_followers_read_index() {
    let run = &mut cluster("lease=yes&stickiness=yes&checkQuorum=yes");
    // With these options, servers that have just started refuse their votes for the shortest election timeout.
    wait(run, 151);
    elect(run, "S1", 149);
    act(run, READ);
    assert_lines(client(run), &["Since: 300.00 ms", "Attempts: 1"]);
    assert_lines(run_until_message(run, r#""get""#), &["Read mode: ReadIndex"]);
    wait(run, 16);
    assert_lines(
        server(run, 1),
        &[
            "get x: readIndex 1; waits for a majority to confirm the leader",
            "Lease until: 428.58 ms",
            "CheckQuorum timer: expires at 478.58 ms",
        ],
    );
    assert_lines(run_until_message(run, r#""appendEntries""#), &["Heartbeat round: 4"]);
    assert_lines(server(run, 2), &["Leader presumed alive: until … ms (D4.2.3, D9.6)"]);

    wait(run, 200);
    act(run, READ_AT_S2);
    assert_lines(
        run_until_message(run, r#""readIndex":"#),
        &["Request: how far must I apply my log before I answer a read?"],
    );
    assert_lines(
        run_until_message(run, r#""readIndexReply""#),
        &["Reply: apply the log up to index 1 first"],
    );
    wait(run, 100);
    act(run, READ_AT_S2);
    act(run, r#"{"stepDown":"S1"}"#);
    assert_lines(
        run_until_message(run, r#""readIndexReply""#),
        &["Reply: not the leader in the request's term"],
    );
}

#[test]
fn the_details_follow_a_pre_vote_and_a_leadership_transfer() {
    let run = &mut cluster("preVote=yes&checkQuorum=yes");
    time_out(run, "S1");
    assert_lines(server(run, 1), &["PreVotes: 1 of 3 (2 needed)"]);
    assert_lines(run_until_message(run, r#""preVote""#), &["Election term: 1"]);
    wait(run, 150);

    act(run, r#"{"transfer":{"to":"S2"}}"#);
    let transfer = "Transferring leadership to: S2, which was told to start an election (D3.10)";
    assert_lines(server(run, 1), &[transfer, "Transfer timeout: expires at 450.00 ms"]);
    assert_lines(
        run_until_message(run, r#""timeoutNow""#),
        &["Request: S2 should start an election immediately"],
    );
    assert_lines(
        run_until_message(run, r#""requestVote""#),
        &["Leadership transfer: yes, requested by the leader"],
    );
}

#[test]
fn the_details_follow_a_new_server_that_catches_up_and_its_snapshot() {
    let run = &mut cluster("catchUpRounds=10&snapshotChunk=4");
    elect(run, "S1", 150);
    act(run, WRITE);
    wait(run, 150);
    act(run, r#"{"snapshot":{"server":"S1"}}"#);
    wait(run, 10);
    // Without its followers S1 cannot commit that S4 is a learner, so the change waits although S4 has caught up.
    for action in [r#"{"crash":"S2"}"#, r#"{"crash":"S3"}"#, r#"{"boot":{"server":"S4"}}"#] {
        act(run, action);
    }
    act(run, r#"{"change":{"change":{"add":"S4"}}}"#);
    assert_lines(
        server(run, 1),
        &["Catching up: S4: round 1, up to index 3", "Catch-up round timeout: expires at 460.00 ms"],
    );
    assert_lines(run_until_message(run, r#""more""#), &["Reply: send more, from byte 4"]);
    wait(run, 1000);
    assert_lines(server(run, 1), &["Catching up: S4: done; the change ‘…’ is next"]);
}

#[test]
fn the_details_say_why_a_request_was_refused_and_that_it_failed() {
    let run = &mut cluster("election=20000-30000&backtrack=hints&clientAttempts=1");
    act(run, WRITE);
    assert_lines(run_until_message(run, r#""notLeader""#), &["Reply: not the leader; no leader is known"]);
    wait(run, 1000);
    assert_lines(client(run), &["Request 1: …: ✕ failed"]);

    elect(run, "S1", 150);
    act(run, WRITE_AT_S2);
    assert_lines(run_until_message(run, r#""notLeader""#), &["Reply: not the leader; try S1"]);

    // S1 appends the request as entry 2 while it is cut off; two later leaders have other entries from there on.
    act(run, r#"{"partition":{"groups":[["S1"],["S2","S3"]]}}"#);
    elect(run, "S2", 100);
    elect(run, "S3", 100);
    act(run, r#""heal""#);
    assert_lines(run_until_message(run, r#""mismatch""#), &["…conflict: term 1 starts at index 1"]);
    assert_lines(run_until_message(run, r#""erased""#), &["Reply: another entry was committed in its place"]);
}

#[test]
fn the_details_show_a_session_until_it_expires() {
    let run = &mut cluster("sessions=yes&sessionLife=2");
    elect(run, "S1", 150);
    act(run, WRITE);
    assert_lines(
        run_until_message(run, r#""session":true"#),
        &["Session (D6.3): yes; should take effect at most once"],
    );
    wait(run, 100);
    assert_lines(
        server(run, 1),
        &["…: last command: no. 2, result OK; expires after 2 entries without a new command"],
    );
    for _ in 0..3 {
        act(run, r#"{"propose":{"server":"S1","op":{"set":{"value":"1"}}}}"#);
    }
    wait(run, 100);
    assert_lines(server(run, 1), &["…: expired; last command: no. 2"]);
}
