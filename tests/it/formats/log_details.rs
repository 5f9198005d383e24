//! The readers of servers' logs use the terms, names and log positions that a line gives.

use super::real_systems::{files, import_cluster, sentences};
use wavetank::import::{ImportedClusterLog, final_states};

fn import_lines(prefix: &str, lines: &[&str]) -> ImportedClusterLog {
    let text = String::from_iter(lines.iter().map(|line| format!("{prefix}{line}\n")));
    import_cluster(&vec![("a.log".into(), text.into())])
}

fn etcd(lines: &[&str]) -> ImportedClusterLog {
    import_lines("2026-03-09 09:00:01.000000 I | raft: ", lines)
}

/// Returns the last known term of each server, in the order of their names.
fn terms(cluster_log: &ImportedClusterLog) -> Vec<u64> {
    final_states(cluster_log).iter().map(|state| state.term).collect()
}

#[test]
fn etcds_request_for_a_pre_vote_gives_the_askers_term_and_log() {
    let cluster_log = etcd(&[
        "b2 [logterm: 8, index: 400] sent MsgPreVote request to a1 at term 9",
        "a1 [logterm: 9, index: 950, vote: c3] ignored MsgPreVote from b2 [logterm: 8, index: 400] at term 9: lease is not expired (remaining ticks: 7)",
    ]);
    assert_eq!(terms(&cluster_log), [9, 9]);
    let mut told = sentences(&cluster_log);
    told.sort();
    assert_eq!(
        told,
        [
            "a1, in term 9, denies b2 a PreVote, because it has recently heard from a leader (the lease has not \
             expired); its log ends at entry 950 (term 9), and the candidate's at entry 400 (term 8)",
            "b2 asks a1 for a PreVote; its log ends at entry 400 (term 8)",
            "b2 tries to win term 10",
        ]
    );
}

#[test]
fn etcds_requests_add_nothing_to_an_election_that_was_told() {
    let cluster_log = etcd(&[
        "b2 became candidate at term 9",
        "b2 [logterm: 8, index: 400] sent MsgVote request to a1 at term 9",
    ]);
    assert_eq!(sentences(&cluster_log), ["b2 starts an election for term 9"]);
}

#[test]
fn every_line_of_etcd_with_a_term_gives_that_term() {
    for (line, expected) in [
        ("a1 is starting a new election at term 7", &[7][..]),
        ("a1 no leader at term 7; dropping proposal", &[7]),
        ("a1 [term: 7] ignored a MsgApp message with lower term from b2 [term: 6]", &[7]),
        ("a1 [term: 7] received a MsgApp message with higher term from b2 [term: 8]", &[7, 8]),
        ("a1 [term 7] received MsgTimeoutNow from b2 and starts an election to get leadership.", &[7, 0]),
        ("a1 [term 7] starts to transfer leadership to b2", &[7, 0]),
        ("raft.node: a1 lost leader b2 at term 7", &[7, 0]),
        ("a1 received MsgPreVoteResp rejection from b2 at term 7", &[7, 0]),
        ("a1 received MsgVoteResp rejection from b2 at term 7", &[7, 7]),
        ("a1 [logterm: 6, index: 3] sent MsgVote request to b2 at term 7", &[7, 0]),
        ("a1 [logterm: 6, index: 3, vote: 0] cast MsgVote for b2 [logterm: 6, index: 3] at term 7", &[7, 7]),
    ] {
        assert_eq!(terms(&etcd(&[line])), expected, "{line}");
    }
}

#[test]
fn a_denied_pre_vote_is_told_once_from_either_servers_log() {
    let denies =
        "b2 [logterm: 7, index: 3, vote: 0] rejected MsgPreVote from a1 [logterm: 7, index: 3] at term 7";
    let is_denied = "a1 received MsgPreVoteResp rejection from b2 at term 7";
    assert_eq!(sentences(&etcd(&[is_denied])), ["a1 is denied a PreVote by b2"]);

    let lines = [format!("1.000000 I | raft: {denies}"), format!("2.000000 I | raft: {is_denied}")];
    let both = import_lines("2026-03-09 09:00:0", &[&lines[0], &lines[1]]);
    assert_eq!(sentences(&both), ["b2, in term 7, denies a1 a PreVote"]);
}

#[test]
fn etcds_console_format_gives_the_names_of_server_and_cluster() {
    let lines = [
        "embed/etcd.go:300\tstarting an etcd server\t{\"etcd-version\": \"3.6.4\", \"name\": \"alder\"}",
        "etcdserver/bootstrap.go:500\tstarting local member\t{\"local-member-id\": \"a1b2c3d4e5f60001\", \"cluster-id\": \"c0c1\"}",
        "raft\tv3@v3.6.0/raft.go:970\ta1b2c3d4e5f60001 became leader at term 2",
    ];
    // A terminal turns the tabs into spaces.
    for gap in ["\t", "    "] {
        let lines = lines.map(|line| format!("2026-03-09T09:00:00.000000Z\tinfo\t{line}").replace('\t', gap));
        let cluster_log = import_lines("", &lines.each_ref().map(String::as_str));
        assert_eq!(sentences(&cluster_log), ["alder becomes the leader of term 2"]);
        assert_eq!(cluster_log.cluster.as_deref(), Some("c0c1"));
    }
}

#[test]
fn hashicorps_causes_keep_their_peers_terms_and_log_positions() {
    let deposed = "learns about a higher term from c:1";
    let outdated = "denies its vote to c:1, since its own log is more up to date; its log ends";
    for (line, expected) in [
        ("peer c:1 has newer term, stopping replication", deposed),
        ("peer {Nonvoter c:1 c:1} has newer term, stopping replication", deposed),
        (r#"peer has newer term, stopping replication: peer="{Voter c:1 c:1}""#, deposed),
        ("newer term discovered, fallback to follower: term=8", "learns about a higher term (8)"),
        (
            "pre-vote denied: found newer term, falling back to follower: term=8",
            "learns about a higher term (8)",
        ),
        (
            "Rejecting vote request from c:1 since we have a leader: b:1",
            "denies its vote to c:1, since it still has a leader (b:1)",
        ),
        (
            "Rejecting vote request from c:1 since our last index is greater (12, 10)",
            &format!("{outdated} at entry 12, and the candidate's at entry 10"),
        ),
        (
            "rejecting vote request since our last term is greater: candidate=c:1 last-term=5 last-candidate-term=4",
            &format!("{outdated} in term 5, and the candidate's in term 4"),
        ),
        (
            "rejecting pre-vote request since node is not in configuration: from=c:1",
            "denies its vote to c:1, since the candidate is not a voter in its configuration",
        ),
        (r#"Node at a:1 [Follower] entering Follower state (Leader: "b:1")"#, "follows b:1"),
        (
            r#"entering follower state: follower="Node at a:1 [Follower]" leader-address=b:1 leader-id=birch"#,
            "follows birch",
        ),
    ] {
        let start = "Node at a:1 [Follower] entering Follower state";
        let cluster_log = import_lines("2026/03/09 09:00:01 [WARN] raft: ", &[start, line]);
        assert_eq!(sentences(&cluster_log), [format!("a:1 {expected}")], "{line}");
    }
}

#[test]
fn hashicorps_json_names_the_peer_with_the_higher_term() {
    let line = r#"{"@message":"peer has newer term, stopping replication","@module":"raft","peer":{"Suffrage":0,"ID":"n3","Address":"c:1"}}"#;
    assert_eq!(sentences(&import_lines("", &[line])), ["a.log learns about a higher term from n3"]);
}

#[test]
fn a_server_that_steps_down_is_in_the_term_that_it_learned_about() {
    let hashicorp = [
        r#"entering candidate state: node="Node at a:1 [Candidate]" term=4"#,
        "newer term discovered, fallback to follower: term=8",
        r#"entering follower state: follower="Node at a:1 [Follower]" leader-address= leader-id="#,
    ];
    assert_eq!(terms(&import_lines("[DEBUG] raft: ", &hashicorp)), [8]);

    let nats = [
        "Sending out voteRequest {term:4 lastTerm:1 lastIndex:2}",
        "Switching to leader",
        "Stepping down from leader, detected higher term: 8 vs 4",
        "Switching to follower",
        "AppendEntry updating leader to \"BBBBbbbb\"",
    ];
    let cluster_log = import_lines("[DBG] RAFT [AAAAaaaa - _meta_] ", &nats);
    assert_eq!(terms(&cluster_log), [8]);
    assert_eq!(
        sentences(&cluster_log)[2..],
        [
            "AAAAaaaa steps down as the leader of term 4, because it learns about a higher term (8)",
            "AAAAaaaa follows BBBBbbbb"
        ]
    );
}

#[test]
fn a_candidate_that_is_logged_by_address_has_its_usual_name() {
    let told = sentences(&import_cluster(&files("vault-2.0.1/default", &[".log.gz"])));
    let denials = Vec::from_iter(told.iter().filter(|sentence| sentence.contains("denies its vote")));
    assert!(!denials.is_empty() && denials.iter().all(|it| !it.contains("127.0.0.1")), "{denials:?}");
}
