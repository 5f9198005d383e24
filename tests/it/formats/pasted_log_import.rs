//! Tests the import of pasted server logs: attributing lines, unknown prefixes, the reasons for elections,
//! and limits.

use super::real_systems::{files, import_cluster, opened, violated};
use wavetank::import::cluster_log::ImportedClusterLog;
use wavetank::import::{
    ClusterLogView, LogPropertyVerdict, has_server_remarks, history, judge, key_events, nothing_read,
};

fn made(name: &str, end: &str) -> ImportedClusterLog {
    import_cluster(&files(&format!("made/{name}"), &[end]))
}

fn pasted(text: &str) -> Vec<(String, Vec<u8>)> {
    vec![("pasted.log".into(), text.into())]
}

/// Formats each key event after its line number and its time in seconds.
fn key_event_lines(cluster_log: &ImportedClusterLog) -> Vec<String> {
    let start = cluster_log.facts[0].at_us.unwrap_or(0);
    let line = |line: wavetank::import::ImportedKeyEvent| {
        let fact = &cluster_log.facts[line.fact];
        format!("{} {}s {}", fact.at, (fact.at_us.unwrap_or(0) - start) / 1_000_000, line.sentence)
    };
    key_events(cluster_log).into_iter().map(line).collect()
}

#[test]
fn an_address_without_a_host_identifies_no_server() {
    assert_eq!(violated(&made("same-address/two-leaders", ".log")).len(), 1);
    for address in ["[::]:8201", "0.0.0.0:8201", ":8201"] {
        let mut logs = files("made/same-address/healthy", &[".log"]);
        for (_, bytes) in &mut logs {
            *bytes = String::from_utf8_lossy(bytes).replace("[::]:8201", address).into();
        }
        let healthy = import_cluster(&logs);
        let mut leaders: Vec<u32> = healthy.leaders().values().map(|leader| leader.server).collect();
        leaders.sort_unstable();
        leaders.dedup();
        assert_eq!((leaders.len(), violated(&healthy).len()), (3, 0), "{address}");
        assert!(!key_event_lines(&healthy).concat().contains("comes back"), "{address}");
    }
}

#[test]
fn a_shared_log_without_dates_keeps_the_order_of_its_lines() {
    for roles in [
        &["east Follower", "west Follower", "west Candidate 2", "west Leader", "east Candidate"][..],
        &["east Follower", "west Follower", "west Candidate", "west Leader", "east Candidate"],
        &["west Follower", "west Candidate", "west Leader", "east Candidate"],
    ] {
        let write_line = |(second, words): (usize, &&str)| {
            let mut words = words.split(' ');
            let (host, role) = (words.next().unwrap(), words.next().unwrap());
            let term = words.next().map(|term| format!(" in term {term}")).unwrap_or_default();
            format!(
                "09:15:0{second}.25 [INFO] raft: Node at {host}:7000 [{role}] entering {role} state{term}\n"
            )
        };
        let log = String::from_iter(roles.iter().enumerate().map(write_line));
        let lines = Vec::from_iter(import_cluster(&pasted(&log)).facts.iter().map(|fact| fact.at));
        assert!(lines.is_sorted() && lines.last() == Some(&(roles.len() as u64)), "{log}{lines:?}");
    }
}

#[test]
fn concatenated_logs_without_dates_are_merged_by_term() {
    let write_line = |(host, term)| {
        format!("[INFO] raft: Node at {host}:7000 [Candidate] entering Candidate state in term {term}\n")
    };
    let log = [("east", 2), ("east", 4), ("west", 3)].map(write_line).concat();
    let mut lines = Vec::from_iter(import_cluster(&pasted(&log)).facts.iter().map(|fact| fact.at));
    lines.dedup();
    assert_eq!(lines, [1, 3, 2]);
}

#[test]
fn each_attempt_is_reported_at_its_own_line_and_time() {
    let own = "192.0.2.1:8201";
    assert_eq!(
        key_event_lines(&made("attempts", "three-elections.log")),
        [
            format!("1 0s {own} starts an election for term 4"),
            format!("2 7s {own} starts an election for term 5"),
            format!("3 14s {own} tries to win term 6")
        ]
    );
    assert_eq!(
        key_event_lines(&made("attempts", "lost-election.log")),
        [
            format!("1 0s {own} tries to win term 9"),
            format!("2 1s {own} has not won and becomes a follower again")
        ]
    );
}

#[test]
fn hashicorps_causes_are_reported_with_what_they_led_to() {
    let log = r#"
2026-03-02T10:00:00.000Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=b:1 last-leader-id=birch
2026-03-02T10:00:00.000Z [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
2026-03-02T10:00:02.000Z [INFO]  raft: election won: term=4 tally=2
2026-03-02T10:00:02.000Z [INFO]  raft: entering leader state: leader="Node at a:1 [Leader]"
2026-03-02T10:00:09.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down
2026-03-02T10:00:09.000Z [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]" leader-address= leader-id=
2026-03-02T10:00:11.000Z [WARN]  raft: rejecting vote request since we have a leader: from=c:1 leader=b:1
"#;
    assert_eq!(
        key_event_lines(&import_cluster(&pasted(log.trim_start()))),
        [
            "2 0s a:1 starts an election for term 4, because it has heard nothing from its leader birch in time",
            "3 2s a:1 becomes the leader of term 4",
            "6 9s a:1 steps down as the leader of term 4, because it cannot reach a majority",
            "7 11s a:1 denies its vote to c:1, since it still has a leader (b:1)",
        ]
    );
    // Without a term there is no verdict, but the logged reason is still reported.
    let excerpt: String = log.lines().skip(5).take(2).map(|line| format!("{line}\n")).collect();
    let cluster_logs = opened(&pasted(&excerpt), 4096).unwrap();
    assert!(nothing_read(&cluster_logs).is_some() && has_server_remarks(&cluster_logs[0]));
    let view = ClusterLogView::of(&cluster_logs[0]);
    assert_eq!(view.steps[0].sentence, "a:1 steps down, because it cannot reach a majority");
    assert!(view.steps[0].place.ends_with("line 2"));
    assert!(view.verdicts.iter().all(|it| it.verdict == LogPropertyVerdict::Unknown));
}

#[test]
fn etcds_causes_are_reported_with_what_they_led_to() {
    let log = "\
Mar  2 10:00:00 h etcd[8]: a1 became leader at term 4
Mar  2 10:00:01 h etcd[8]: a1 [logterm: 4, index: 9, vote: a1] ignored MsgVote from b2 [logterm: 4, index: 9] at term 4: lease is not expired (remaining ticks: 3)
Mar  2 10:00:02 h etcd[8]: a1 [term: 4] received a MsgAppResp message with higher term from b2 [term: 5]
Mar  2 10:00:02 h etcd[8]: a1 became follower at term 5
Mar  2 10:00:05 h etcd[8]: a1 became pre-candidate at term 5
";
    assert_eq!(
        key_event_lines(&import_cluster(&pasted(log))),
        [
            "1 0s a1 becomes the leader of term 4",
            "2 1s a1, in term 4, denies its vote to b2, because it has recently heard from a leader (the lease has not expired)",
            "4 2s a1 steps down as the leader of term 4, because it learns about a higher term (5) from b2",
            "5 5s a1 tries to win term 6",
        ]
    );
}

#[test]
fn rafts_sentences_are_recognised_after_anything() {
    for name in ["etcd-journal.log", "etcd-space.log", "caller.log", "no-level.log"] {
        assert_eq!(Vec::from_iter(made("loggers", name).leaders().into_keys()), [4], "{name}");
    }
    for log in [
        "time=\"2026-03-02T10:00:00Z\" level=info msg=\"a1b2c3d4e5f60718 became leader at term 4\" module=raft\n",
        "2026-03-02T10:00:00Z\tINFO\traft/raft.go:771\ta1b2c3d4e5f60718 became leader at term 4\t{\"a\": 1}\n",
        "INFO\tnode\tentering candidate state\t{\"node\": \"Node at a:1 [Candidate]\", \"term\": 4}\nINFO\tnode\telection won\t{\"term\": 4}\n",
        "level=info msg=\"entering candidate state\" node=\"Node at a:1 [Candidate]\" term=4\nlevel=info msg=\"election won\" term=4 tally=2\n",
        "{\"level\":\"info\",\"msg\":\"election won\",\"term\":4}\n",
        "[INFO]\u{a0} raft:\u{a0}entering candidate state: node=\"Node\u{a0}at a:1 [Candidate]\" term=4\n[INFO] raft: election won: term=4 tally=2\n",
        "RAFT [AAAAaaaa - _meta_] Sending out voteRequest {term:4 lastTerm:1 lastIndex:2}\nRAFT [AAAAaaaa - _meta_] Switching to leader\n",
    ] {
        let cluster_log = import_cluster(&pasted(log));
        assert_eq!(
            (Vec::from_iter(cluster_log.leaders().into_keys()), cluster_log.servers.len()),
            (vec![4], 1),
            "{log}"
        );
    }
    // Leaders of two Raft groups in one database must not count as two leaders of one cluster.
    assert!(!wavetank::import::is_supported(
        b"[n1,r7/1] 1 became leader at term 6\n[n2,r8/2] 2 became leader at term 6\n"
    ));
}

#[test]
fn logs_of_programs_with_many_groups_are_refused_with_that_reason() {
    for log in [
        "I0302 10:00:00.000001      17 log.go:34] 1 became leader at term 2\n",
        "Dgraph version   : v23.1.0\n",
        "I260302 10:00:00.000001 1 util/log/file_sync_buffer.go:237 ⋮ [config]   binary: CockroachDB CCL v23.1.0\n",
        // Two ranges, each with a leader of its own, are no violation.
        "I260302 10:00:00.000001 90 go.etcd.io/raft/v3/raft.go:900 ⋮ [n1,s1,r7/1] 5  1 became leader at term 6\n\
         I260302 10:00:00.000002 91 go.etcd.io/raft/v3/raft.go:900 ⋮ [n1,s1,r8/2] 6  2 became leader at term 6\n",
        "I190302 10:00:00.000001 90 vendor/go.etcd.io/etcd/raft/raft.go:700  [n1,s1,r7/1] 1 became leader at term 6\n",
    ] {
        let why = opened(&pasted(log), 4096).unwrap_err();
        assert!(why.contains("Dgraph, CockroachDB") && why.contains("several groups"), "{log}: {why}");
    }
}

#[test]
fn a_history_is_read_after_a_line_of_text_and_a_failed_write_is_named_as_a_source() {
    let text = String::from_utf8(files("made/loggers", &[".edn"]).remove(0).1).unwrap();
    assert_eq!(history::read(&text).unwrap().history.0.len(), 2);
    let failed =
        history::read(&text.replace(":ok, :f :write", ":fail, :f :write").replace('8', "7")).unwrap();
    let remarks: String = failed.remarks.iter().map(ToString::to_string).collect();
    assert!(
        remarks.contains("The value 7 was read, but every write with that value was reported as failed"),
        "{remarks}"
    );
}

#[test]
fn past_a_limit_nothing_has_held_in_any_cluster() {
    let cluster_logs = opened(&files("made/past-the-limit", &[".log", ".gz"]), 4096).unwrap();
    assert_eq!(cluster_logs.len(), 257);
    for judgement in cluster_logs.iter().flat_map(judge) {
        assert_eq!(judgement.verdict, LogPropertyVerdict::Unknown);
        assert!(
            judgement.sentence.to_string().contains("beyond the limit of 256 Raft groups"),
            "{judgement:?}"
        );
    }
}
