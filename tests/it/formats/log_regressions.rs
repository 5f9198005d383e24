//! Regression tests for misread logs, and tests of real logs at their default log levels.

use super::real_systems::{damage, files, import_cluster, opened, sentences, unpacked, violated};
use std::collections::{BTreeMap, BTreeSet};
use wavetank::import::cluster_log::{ImportedClusterLog, LogFactKind};
use wavetank::import::{final_states, notes, nothing_read};

const N2: &str = "2943212f5e2cf73";
const N3: &str = "3760a4ec3b84f7fa";
const N4: &str = "9a99e58fecb6d0ea";

/// Terms, each with the ID of its leader.
type ExpectedLeaders<'a> = &'a [(u64, &'a str)];

/// Imports the files with the suffix `end` from a subfolder of `made`.
fn made(name: &str, end: &str) -> ImportedClusterLog {
    import_cluster(&files(&format!("made/{name}"), &[end]))
}

fn leaders(cluster_log: &ImportedClusterLog) -> BTreeMap<u64, &str> {
    let id = |server: u32| cluster_log.servers[server as usize].id.as_str();
    cluster_log.leaders().into_iter().map(|(term, leader)| (term, id(leader.server))).collect()
}

fn rollbacks(cluster_log: &ImportedClusterLog) -> Vec<String> {
    let notes = notes(cluster_log).into_iter().map(|note| note.to_string());
    sentences(cluster_log)
        .into_iter()
        .chain(notes)
        .filter(|sentence| sentence.contains("comes back"))
        .collect()
}

fn assert_healthy(cluster_log: &ImportedClusterLog, name: &str) {
    assert_eq!(
        (violated(cluster_log), damage(cluster_log), rollbacks(cluster_log)),
        Default::default(),
        "{name}"
    );
    assert!(nothing_read(std::slice::from_ref(cluster_log)).is_none(), "{name}");
}

/// The rows of a folder's `status.tsv`: the term, and the leader's name, ID and address.
pub(super) fn status(name: &str) -> Vec<(u64, [String; 3])> {
    let text = String::from_utf8(files(name, &["status.tsv"]).remove(0).1).unwrap();
    let row = |line: &str| {
        let cells: Vec<&str> = line.split('\t').collect();
        (cells[1].parse::<u64>().unwrap(), [cells[2], cells[3], cells[4]].map(String::from))
    };
    text.lines().skip(1).map(row).collect()
}

#[test]
fn small_logs_have_their_leaders_and_raise_no_alarm() {
    let etcd: ExpectedLeaders = &[(5, "a1"), (6, "b2")];
    let ash: ExpectedLeaders = &[(5, "ash")];
    let table: &[(&str, &str, ExpectedLeaders)] = &[
        ("info-level", ".log", &[(7, "192.0.2.1:8201"), (8, "192.0.2.2:8201")]),
        ("peer-votes-first", ".log", &[(7, "ash"), (8, "cedar")]),
        ("prefixes", "journal-etcd.log", etcd),
        ("prefixes", "pod-file-etcd.log", etcd),
        ("prefixes", "command-first-etcd.log", etcd),
        ("prefixes", "compose-etcd.log", etcd),
        ("prefixes", "banner-then-json-vault.log", ash),
        ("prefixes", "indented-nomad.log", ash),
        ("prefixes", "bracket-first-rqlite.log", ash),
        ("prefixes", "journal-nats.log", &[(5, "AshAsh01")]),
        ("one-file", "nats.log", &[(5, "AshAsh01"), (6, "Birch002")]),
        ("one-file", "hashicorp.log", &[(5, "ash"), (6, "birch")]),
        ("text-logs", "etcd-3.3.log", etcd),
        ("text-logs", "etcd-3.4.log", etcd),
        ("text-logs", "consul-old.log", &[(5, "192.0.2.1:8300")]),
        ("nothing-read", "etcd-spaces.log", etcd),
        ("nothing-read", "etcd-pretty.log", etcd),
        ("utf16", "etcd.log", etcd),
    ];
    for (name, end, led) in table {
        let cluster_log = made(name, end);
        assert_eq!(Vec::from_iter(leaders(&cluster_log)), *led, "{name}/{end}");
        assert_healthy(&cluster_log, &format!("{name}/{end}"));
    }
}

#[test]
fn each_server_of_hashicorps_raft_is_counted_once() {
    for (name, end) in [("info-level", ".log"), ("peer-votes-first", ".log"), ("one-file", "hashicorp.log")] {
        let servers = made(name, end).servers;
        assert_eq!(servers.len(), 3, "{name}: {servers:?}");
    }
}

#[test]
fn a_json_log_without_an_id_is_named_by_its_file() {
    let cluster_log = made("nothing-read", "vault-json-info.log");
    assert_eq!(Vec::from_iter(cluster_log.leaders().into_keys()), [5]);
    assert!(
        cluster_log.name(cluster_log.leaders()[&5].server).contains("vault-json-info"),
        "{:?}",
        cluster_log.servers
    );
    assert_healthy(&cluster_log, "vault-json-info.log");
}

#[test]
fn a_nats_vote_is_read_behind_a_prefix() {
    let cluster_log = made("prefixes", "journal-nats.log");
    let id = |server: u32| cluster_log.servers[server as usize].id.as_str();
    let mut votes = cluster_log.facts.iter().filter_map(|fact| match fact.what {
        LogFactKind::Vote { term, candidate, .. } => Some((id(fact.server), term, id(candidate))),
        _ => None,
    });
    assert!(votes.any(|vote| vote == ("AshAsh01", 6, "Birch002")));
}

#[test]
fn a_server_that_comes_back_in_a_lower_term_is_named() {
    let table: [(&str, &[&str], u64); 2] = [
        ("term-goes-back", &["b2 comes back in term 8 after term 9: "], 8),
        (
            "restored",
            &["a1 comes back in term 1 after term 3: ", "b2 comes back in term 1 after term 3: "],
            2,
        ),
    ];
    for (name, causes, term) in table {
        let cluster_log = made(name, ".log");
        let text = sentences(&cluster_log).join("\n");
        for cause in causes {
            assert!(text.contains(cause), "{name}: {text}");
            let mut all = final_states(&cluster_log).into_iter();
            let state = all.find(|state| cause.starts_with(cluster_log.name(state.server))).unwrap();
            assert_eq!(state.term, term, "{cause}");
        }
        for sentence in violated(&cluster_log).values() {
            assert!(sentence.starts_with("First, "), "{name}: {sentence}");
        }
    }
}

#[test]
fn logs_of_other_systems_are_refused_by_name() {
    for (file, words) in
        [("kraft.log", ["Kafka", "KRaft"]), ("ovsdb-server.log", ["OVSDB", "database files"])]
    {
        let why = opened(&files("made/other-systems", &[file]), 1 << 16).unwrap_err();
        assert!(words.iter().all(|word| why.contains(word)), "{file}: {why}");
    }
}

#[test]
fn leaders_are_found_in_partial_files() {
    let table = [
        ("wrong-leader", ".gz", 3, N3),
        ("refused-add", ".gz", 2, N3),
        ("purged", ".gz", 4, N4),
        ("logs-end-early", ".gz", 3, N2),
        ("tool-mode", ".tlc", 2, "s1"),
    ];
    for (name, end, term, id) in table {
        assert_eq!(leaders(&made(name, end)).get(&term), Some(&id), "{name}");
    }
}

#[test]
fn no_configuration_is_invented_or_dropped() {
    for (name, never) in [("wrong-leader", 1), ("refused-add", 4)] {
        let size = |what: LogFactKind| {
            if let LogFactKind::Voters { voters } = what { Some(voters.len()) } else { None }
        };
        let facts = made(name, ".gz").facts;
        let sizes: BTreeSet<usize> = facts.into_iter().filter_map(|fact| size(fact.what)).collect();
        assert!(sizes.contains(&3) && !sizes.contains(&never), "{name}: {sizes:?}");
    }
    let text = sentences(&made("configuration-returns", ".log")).join("\n");
    assert_eq!(text.matches("uses a configuration").count(), 3, "{text}");
}

#[test]
fn a_torn_write_and_a_stuttering_step_are_no_damage() {
    for (name, end) in [("torn", ".wal"), ("stuttering", ".tlc")] {
        let cluster_log = made(name, end);
        assert_eq!((violated(&cluster_log), damage(&cluster_log)), Default::default(), "{name}");
        assert!(nothing_read(&[cluster_log]).is_none(), "{name}");
    }
}

#[test]
fn a_gap_is_mentioned() {
    let cluster_log = made("missing-segment", ".gz");
    let remarks = cluster_log.files.iter().flat_map(|file| &file.damage);
    let remarks: Vec<String> = remarks.map(|damage| damage.what.to_string()).collect();
    assert!(remarks.iter().any(|it| it.contains("the segment before this one is missing")), "{remarks:?}");
    assert_eq!(violated(&cluster_log), BTreeMap::new());
}

#[test]
fn a_gzip_file_with_other_bytes_between_its_streams_is_refused_rather_than_read_in_part() {
    let refusal = opened(&files("made/bytes-between-members", &[".gz"]), 1 << 16).unwrap_err();
    assert!(refusal.contains("This gzip file is damaged"), "{refusal}");
}

#[test]
fn real_logs_have_the_leaders_that_their_clusters_reported() {
    let table: [(&str, &[&str]); 8] = [
        ("vault-2.0.1/default", &[".log.gz"]),
        ("vault-2.0.1/debug", &[".log.gz"]),
        ("vault-2.0.1/json", &[".log.gz"]),
        ("nomad-1.11.3/default", &[".log.gz"]),
        ("consul-1.7.3/default", &[".log.gz"]),
        ("etcd-3.4.16/default", &[".log.gz"]),
        ("etcd-3.4.16/default", &[".wal"]),
        ("etcd-3.4.16/default", &[".wal", ".log.gz"]),
    ];
    for (name, ends) in table {
        let cluster_log = import_cluster(&files(name, ends));
        assert_healthy(&cluster_log, &format!("{name} {ends:?}"));
        let leaders = cluster_log.leaders();
        for (term, [server, id, address]) in status(name) {
            let leader =
                leaders.get(&term).unwrap_or_else(|| panic!("{name} {ends:?}: nobody leads term {term}"));
            if name.ends_with("json") {
                let file = &cluster_log.files[cluster_log.facts[leader.fact].file as usize];
                assert_eq!(file.name, format!("{server}.log.gz"), "{name}: term {term}");
            } else {
                let read = &cluster_log.servers[leader.server as usize].id;
                assert!(
                    *read == id || *read == address,
                    "{name} {ends:?}: {read} leads term {term}, not {id}"
                );
            }
        }
    }
}

#[test]
fn nothing_is_read_from_a_nats_log_without_debug_lines() {
    for name in ["nats-2.15.1/healthy", "nats-2.9.10/healthy"] {
        let mut files = unpacked(files(name, &[".log.gz"]));
        assert!(nothing_read(&opened(&files, 1 << 16).unwrap()).is_none(), "{name}");
        for (_, bytes) in &mut files {
            let text = String::from_utf8_lossy(bytes).into_owned();
            *bytes =
                text.split_inclusive('\n').filter(|line| !line.contains("[DBG]")).collect::<String>().into();
        }
        let why = nothing_read(&opened(&files, 1 << 16).unwrap()).expect(name).to_string();
        assert!(why.contains("debug: true"), "{name}: {why}");
    }
}

#[test]
fn a_server_whose_data_was_deleted_comes_back_empty() {
    let etcd = |message: &str| format!("2026-03-09 09:00:01.000000 I | raft: {message}\n");
    let vault = |message: &str| format!("2026-03-09T09:00:01.000Z [INFO]  storage.raft: {message}\n");
    let start = "newRaft a1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]";
    let stands = r#"entering candidate state: node="Node at a1 [Candidate]" term=7"#;
    let follows = r#"entering follower state: follower="Node at a1 [Follower]" leader="#;
    let empty = "initial configuration: index=0 servers=[]";
    for log in [
        ["a1 became follower at term 4", start].map(etcd).concat(),
        [stands, empty, follows].map(vault).concat(),
    ] {
        let text = sentences(&import_cluster(&vec![("a1.log".into(), log.into())]));
        assert_eq!(text.last().unwrap(), "a1 comes back empty: its data was deleted", "{text:?}");
    }
}

#[test]
fn rotated_files_joined_newest_first_and_overlapping_excerpts_are_one_log() {
    let (_, log) = unpacked(files("etcd-3.5.1/rejoined", &[".log.gz"])).remove(2);
    let lines: Vec<&[u8]> = log.split_inclusive(|byte| *byte == b'\n').collect();
    let part = |from: usize, to: usize| lines[lines.len() * from / 4..lines.len() * to / 4].concat();
    let whole = import_cluster(&vec![("all".into(), log.clone())]);
    for parts in [vec![[part(2, 4), part(0, 2)].concat()], vec![part(0, 3), part(0, 4), part(1, 4)]] {
        let joined =
            import_cluster(&parts.into_iter().enumerate().map(|(n, part)| (n.to_string(), part)).collect());
        assert_healthy(&joined, "joined");
        assert_eq!((leaders(&joined), final_states(&joined)), (leaders(&whole), final_states(&whole)));
    }
}

#[test]
fn each_execution_of_a_shiviz_log_is_a_cluster_log() {
    let execution = "a {\"a\":1}\nsends\nb {\"a\":1,\"b\":1}\nreceives\n";
    let cluster_logs = opened(&vec![("log".into(), execution.repeat(2).into())], 1 << 16).unwrap();
    assert_eq!(Vec::from_iter(cluster_logs.iter().map(|cluster_log| cluster_log.facts.len())), [2, 2]);
}
