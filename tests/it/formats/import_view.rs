//! Tests the view of imported logs: its space-time diagram, and the source location of each server's values.

use serde_json::json;
use wavetank::import::diagram::{POINTS_MAX, point_of};
use wavetank::import::{ClusterLogView, ServerStateField, StreamingLogImporter, is_supported, merge_files};

fn view(text: &str) -> ClusterLogView {
    let mut reader = StreamingLogImporter::new("log");
    reader.take(text.as_bytes()).unwrap();
    ClusterLogView::of(&merge_files(vec![reader.finish().unwrap()])[0])
}

/// Formats each arrow by the line numbers of its ends: `1>2`, or `1?2` if it is uncertain.
fn arrows(view: &ClusterLogView) -> String {
    let line = |point: usize| view.diagram[point].place.trim_start_matches("log, line ");
    let mut all = Vec::new();
    for (to, point) in view.diagram.iter().enumerate() {
        for arrow in &point.arrows {
            all.push(format!("{}{}{}", line(arrow.from), if arrow.certain { '>' } else { '?' }, line(to)));
        }
    }
    all.sort();
    all.join(" ")
}

/// A trace of etcd's Raft with a line for each word: in `s7` server 1 sends a message with index 7, in `r7` server 2 receives it.
fn trace(words: &str) -> String {
    let line = |word: &str| {
        let (name, nid, role) = match &word[..1] {
            "s" => ("SendAppendEntriesRequest", "1", "StateLeader"),
            _ => ("ReceiveAppendEntriesRequest", "2", "StateFollower"),
        };
        let index: u64 = word[1..].parse().unwrap();
        let msg = json!({ "type": "MsgApp", "term": 3, "from": "1", "to": "2", "entries": 0, "index": index, "reject": false });
        let state = json!({ "term": 3, "vote": "0", "commit": 0 });
        format!(
            "{}\n",
            json!({ "event": { "name": name, "nid": nid, "role": role, "state": state, "log": 0, "msg": msg } })
        )
    };
    words.split_whitespace().map(line).collect()
}

#[test]
fn an_arrow_joins_equal_messages_and_is_uncertain_if_several_fit() {
    for (case, words, expected) in [
        ("in turn", "s1 r1 s1 r1", "1>2 3>4"),
        ("overtaken", "s1 s2 r2 r1", "1>4 2>3"),
        ("lost", "s1 s2 r2", "2>3"),
        ("sent before the file begins", "r1 s1", ""),
        ("one of two lost", "s1 s1 r1", "2?3"),
        ("two under way, then one", "s1 s1 r1 r1 s1 r1", "1?4 2?3 5>6"),
        ("duplicated", "s1 r1 r1", "1>2 1?3"),
    ] {
        assert_eq!(arrows(&view(&trace(words))), expected, "{case}");
    }
}

#[test]
fn a_message_is_described_with_its_fields() {
    let points: Vec<_> =
        view(&trace("s7 r7")).diagram.into_iter().filter_map(|point| point.sentence).collect();
    let fields = "(term: 3, index: 7, entries: 0)";
    assert_eq!(
        points,
        [format!("1 sends MsgApp to 2 {fields}"), format!("2 receives MsgApp from 1 {fields}")]
    );
}

#[test]
fn vector_clocks_give_arrows_only_from_direct_senders() {
    for (case, log, expected) in [
        ("passed on", r#"a {"a":1};b {"a":1,"b":1};c {"a":1,"b":1,"c":1};"#, "1>2 2>3"),
        ("nothing new", r#"a {"a":1};b {"a":1,"b":1};b {"a":1,"b":2};"#, "1>2"),
        ("two at once", r#"a {"a":1};b {"b":1};c {"a":1,"b":1,"c":1};"#, "1>3 2>3"),
        ("the receiver's lines first", r#"a {"a":1,"b":1};b {"b":1};"#, "2>1"),
        ("a host's lines are missing", r#"a {"a":1};c {"a":1,"b":1,"c":1};"#, "1?2"),
    ] {
        assert_eq!(arrows(&view(&log.replace(';', " event\n"))), expected, "{case}");
    }
}

#[test]
fn a_long_trace_keeps_the_events_around_each_step_and_counts_the_others() {
    let view = view(&trace("s1 r1").repeat(POINTS_MAX));
    let points = &view.diagram;
    assert!((POINTS_MAX / 2..=POINTS_MAX).contains(&points.len()), "{}", points.len());
    assert!(view.steps.iter().all(|step| point_of(points, step.fact).is_some()));
    let messages = points.iter().map(|point| point.left_out + usize::from(point.sentence.is_some()));
    assert_eq!(messages.sum::<usize>(), 2 * POINTS_MAX);
    // No arrow crosses the gap.
    assert!(
        points.iter().all(|point| point.arrows.iter().all(|arrow| points[arrow.from].fact + 1 == point.fact))
    );
}

const OVSDB: &str = include_str!("../../data/foreign/ovsdb/replaced/a.db");

#[test]
fn files_without_messages_have_no_diagram() {
    assert_eq!(view(OVSDB).diagram, []);
}

#[test]
fn each_value_of_a_server_is_in_the_line_that_is_named_for_it() {
    let view = view(OVSDB);
    let row = view.steps.iter().flat_map(|step| &step.changed).rfind(|row| row.standing.server == 0).unwrap();
    for (field, text) in [
        (ServerStateField::Term, "\"term\":3"),
        (ServerStateField::Role, "\"leader\":"),
        (ServerStateField::Leader, "\"leader\":"),
        (ServerStateField::Vote, "\"vote\":"),
        (ServerStateField::Last, "\"index\":10"),
        (ServerStateField::Commit, "\"commit_index\":10"),
    ] {
        let number: usize = row.place(field).unwrap().trim_start_matches("log, line ").parse().unwrap();
        let line = OVSDB.lines().nth(number - 1).unwrap();
        assert!(
            line.contains(text) && (field == ServerStateField::Commit || line.contains("\"term\":3")),
            "{field:?}: {line}"
        );
    }
}

#[test]
fn what_no_file_says_has_no_place() {
    let view = view("a {\"a\":1} starts\n");
    assert_eq!(ServerStateField::ALL.map(|field| view.steps[0].changed[0].place(field)), [None; 6]);
}

#[test]
fn an_empty_log_in_a_trace_is_known_to_be_empty() {
    let view = view(&trace("s0"));
    let row = view.steps.iter().flat_map(|step| &step.changed).rfind(|row| row.standing.server == 0).unwrap();
    assert_eq!(
        [ServerStateField::Last, ServerStateField::Commit].map(|field| row.place(field)),
        [Some("log, line 1"); 2]
    );
}

#[test]
fn messages_that_differ_only_in_commit_or_log_term_are_distinguished() {
    for field in ["commit", "logTerm"] {
        let with =
            |word, value| trace(word).replace("\"reject\"", &format!("\"{field}\":{value},\"reject\""));
        assert_eq!(arrows(&view(&[with("s1", 1), with("s1", 2), with("r1", 1)].concat())), "1>3", "{field}");
    }
}

const PARTITIONS: &str = include_str!("../../data/foreign/mit-6.5840/partitions.html");

/// Formats the changes of faults, with a character per server: its partition, `x` if it is down, or `-`.
fn faults(view: &ClusterLogView) -> String {
    let (mut now, mut all) = (vec!['-'; view.servers.len()], Vec::new());
    for step in &view.steps {
        for row in &step.changed {
            let group = row.group.map_or('-', |group| char::from(b'A' + group as u8));
            now[row.standing.server as usize] = if row.down { 'x' } else { group };
        }
        all.push(String::from_iter(&now));
    }
    all.dedup();
    all.join(" ")
}

#[test]
fn the_testers_partitions_and_crashes_are_in_the_term_history() {
    assert_eq!(faults(&view(PARTITIONS)), "--- ABB --- ACB BBA ---");
    let crashes = faults(&view(include_str!("../../data/foreign/mit-6.5840/crashes.html")));
    assert!(
        crashes.starts_with("----- ---x- ---xx x--xx xx-xx xxxxx xxx-x xxx-- -xx-- --x-- -----"),
        "{crashes}"
    );
}

#[test]
fn a_page_with_operations_is_a_history_but_has_its_faults_too() {
    let page = include_str!("../../data/foreign/mit-6.5840/stale-read.html");
    assert!(is_supported(PARTITIONS.as_bytes()) && !is_supported(page.as_bytes()));
    assert_eq!(faults(&view(page)), "----- BABAB");
}

#[test]
fn a_long_list_of_key_events_keeps_both_ends() {
    let log: String = (1..=9000).map(|n| format!("a {{\"a\":{n}}} event {n}\n")).collect();
    let steps = view(&log).steps;
    let seen = [999, 1000, 1999].map(|step| (steps[step].sentence.as_str(), steps[step].left_out));
    assert_eq!(seen, [("a: event 1000", 0), ("a: event 8001", 7000), ("a: event 9000", 0)]);
}

#[test]
fn what_is_beyond_the_limits_of_a_file_is_counted() {
    let line = |n| {
        format!(
            "{{\"level\":\"info\",\"caller\":\"raft/\",\"msg\":\"1 received MsgVoteResp from {n:x} at term 1\"}}\n"
        )
    };
    let view = view(&(1..=1100).map(line).collect::<String>());
    assert_eq!(view.servers.len(), 1024);
    assert!(view.files[0].contains("76 records beyond the limit of 1024 server names"), "{}", view.files[0]);
}

#[test]
fn raft_groups_beyond_the_limit_are_not_mixed_with_another() {
    let group = |n| {
        (
            format!("g{n}"),
            json!({ "id": "a", "state": "LEADER", "term": n, "quorum_needed": 2, "pindex": 1, "pterm": 1, "committed": 1 }),
        )
    };
    let mut reader = StreamingLogImporter::new("raftz");
    reader
        .take(json!({ "$G": serde_json::Map::from_iter((100..400).map(group)) }).to_string().as_bytes())
        .unwrap();
    let cluster_logs = merge_files(vec![reader.finish().unwrap()]);
    assert_eq!(cluster_logs.len(), 256);
    assert!(cluster_logs.iter().all(|cluster_log| cluster_log.leaders().len() == 1));
}
