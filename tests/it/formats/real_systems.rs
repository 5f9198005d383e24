//! Imports files of real systems (`tests/data/foreign/README.md`), and compares the result with those systems' own
//! status. Faults planted in the files must be found, with no false alarms.

use crate::common::folders::read_visible;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use wavetank::import::cluster_log::{ImportedClusterLog, ImportedLogFormat, ImportedRole, LogFactKind};
use wavetank::import::{
    ClusterLogView, ImportedLogCheckKind, ImportedServerState, LogPropertyVerdict, StreamingLogImporter,
    final_states, judge, key_events, merge_files, notes,
};

/// Files with their names.
pub(super) type NamedFiles = Vec<(String, Vec<u8>)>;

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/foreign").join(name)
}

/// Reads the files of a folder that have one of these suffixes, sorted by name.
pub(super) fn files(name: &str, ends: &[&str]) -> NamedFiles {
    let entries = read_visible(folder(name)).map(|entry| entry.path());
    let name = |path: &Path| path.file_name().unwrap().to_str().unwrap().to_owned();
    let mut files: NamedFiles = entries
        .filter(|path| ends.iter().any(|end| name(path).ends_with(end)))
        .map(|path| (name(&path), fs::read(&path).unwrap()))
        .collect();
    files.sort();
    assert!(!files.is_empty(), "{ends:?}");
    files
}

/// Imports files in chunks of `piece` bytes.
pub(super) fn opened(files: &NamedFiles, piece: usize) -> Result<Vec<ImportedClusterLog>, String> {
    let read = |(name, bytes): &(String, Vec<u8>)| {
        let mut reader = StreamingLogImporter::new(name);
        bytes.chunks(piece).try_for_each(|piece| reader.take(piece))?;
        reader.finish()
    };
    files.iter().map(read).collect::<Result<Vec<_>, _>>().map(merge_files).map_err(|why| why.to_string())
}

/// Imports files that describe exactly one cluster.
pub(super) fn import_cluster(files: &NamedFiles) -> ImportedClusterLog {
    let mut cluster_logs = opened(files, 1 << 16).unwrap();
    assert_eq!(cluster_logs.len(), 1);
    cluster_logs.remove(0)
}

/// Returns each violated property with its message.
pub(super) fn violated(cluster_log: &ImportedClusterLog) -> BTreeMap<String, String> {
    let violated =
        judge(cluster_log).into_iter().filter(|judgement| judgement.verdict == LogPropertyVerdict::Violated);
    violated
        .map(|judgement| (judgement.question.name().to_string(), judgement.sentence.to_string()))
        .collect()
}

/// Damage that no crash explains.
pub(super) fn damage(cluster_log: &ImportedClusterLog) -> Vec<String> {
    let all = cluster_log.files.iter().flat_map(|file| &file.damage).filter(|damage| !damage.usual);
    all.map(|damage| format!("{}: {}", damage.at, damage.what)).collect()
}

/// The folders of captured files, each with the suffixes to import.
const MOMENTS: &[(&str, &[&str])] = &[
    ("ovsdb/healthy", &[".db"]),
    ("ovsdb/rejoined", &[".db"]),
    ("ovsdb/replaced", &[".db"]),
    ("etcd-3.5.1/rejoined", &[".wal", ".log.gz"]),
    ("etcd-3.5.1/replaced", &[".wal", ".log.gz"]),
    ("etcd-3.4.23/rejoined", &[".wal", ".log.gz"]),
    ("etcd-3.4.23/replaced", &[".wal", ".log.gz"]),
    ("nats-2.15.1/healthy", &[".log.gz"]),
    ("nats-2.15.1/rejoined", &[".log.gz"]),
    ("nats-2.9.10/healthy", &[".log.gz"]),
    ("nats-2.15.1/healthy", &[".status"]),
    ("nats-2.15.1/rejoined", &[".status", ".log.gz"]),
    ("pysyncobj-0.3.17", &[".journal", ".meta"]),
    ("hashicorp-1.1.2", &[".log"]),
];

#[test]
fn healthy_clusters_raise_no_alarm_in_any_order_of_their_files_and_alone() {
    for (name, ends) in MOMENTS {
        let mut files = files(name, ends);
        let describe = |cluster_logs: &[ImportedClusterLog]| -> Vec<String> {
            cluster_logs
                .iter()
                .flat_map(|cluster_log| {
                    key_events(cluster_log).into_iter().map(|line| line.sentence.to_string())
                })
                .collect()
        };
        let all = opened(&files, 1 << 16).unwrap();
        for _ in 0..files.len() {
            files.rotate_left(1);
            let cluster_logs = opened(&files, 1 << 16).unwrap();
            assert_eq!(cluster_logs.len(), all.len(), "{name}");
            for cluster_log in &cluster_logs {
                assert_eq!((violated(cluster_log), damage(cluster_log)), Default::default(), "{name}");
            }
            let (mut now, mut before) = (describe(&cluster_logs), describe(&all));
            now.sort();
            before.sort();
            assert_eq!(now, before, "{name}");
            for cluster_log in opened(&vec![files[0].clone()], 1 << 16).unwrap() {
                assert_eq!(
                    (violated(&cluster_log), damage(&cluster_log)),
                    Default::default(),
                    "{name}: {}",
                    files[0].0
                );
            }
        }
    }
}

#[test]
fn pieces_of_any_length_make_the_same_cluster_log() {
    for (name, ends) in MOMENTS {
        let files = files(name, ends);
        let json = |piece| serde_json::to_string(&opened(&files, piece).unwrap()).unwrap();
        assert!(json(1 << 16) == json(61), "{name}");
    }
}

#[test]
fn a_file_that_a_crash_cut_off_anywhere_is_no_alarm() {
    let cut = [("ovsdb/replaced", ".db"), ("etcd-3.5.1/replaced", ".wal"), ("etcd-3.4.23/rejoined", ".wal")];
    for (name, end) in cut {
        let files = files(name, &[end]);
        for at in (200..files[0].1.len()).step_by(7) {
            let mut files = files.clone();
            files[0].1.truncate(at);
            for cluster_log in opened(&files, 1 << 16).unwrap() {
                assert_eq!(
                    (violated(&cluster_log), damage(&cluster_log)),
                    Default::default(),
                    "{name}, cut off at {at}"
                );
            }
        }
    }
}

/// Parses the output of OVSDB's `cluster/status`.
fn parse_ovsdb_status(cluster_log: &ImportedClusterLog, name: &str, text: &str) -> ImportedServerState {
    let field = |field: &str| text.lines().find_map(|line| line.strip_prefix(field)).unwrap().trim();
    let server = |text: &str| {
        let name = if text == "self" { name } else { text };
        cluster_log.servers.iter().position(|server| server.name == name).map(|place| place as u32)
    };
    // `Log: [2, 7]` has the entries 2 to 6.
    let last = field("Log: [").trim_end_matches(']').split(", ").nth(1).unwrap().parse::<u64>().unwrap() - 1;
    let role = if field("Role:") == "leader" { ImportedRole::Leader } else { ImportedRole::Follower };
    ImportedServerState {
        server: server("self").unwrap(),
        term: field("Term:").parse().unwrap(),
        role: Some(role),
        leader: server(field("Leader:")),
        vote: server(field("Vote:")),
        last: Some(last),
        commit: Some(last - field("Entries not yet committed:").parse::<u64>().unwrap()),
    }
}

#[test]
fn ovsdb_files_agree_with_cluster_status() {
    for moment in ["healthy", "rejoined", "replaced"] {
        let name = format!("ovsdb/{moment}");
        let cluster_log = import_cluster(&files(&name, &[".db"]));
        for (file, text) in files(&name, &[".status"]) {
            let reported = parse_ovsdb_status(
                &cluster_log,
                file.trim_end_matches(".status"),
                &String::from_utf8(text).unwrap(),
            );
            assert_eq!(final_states(&cluster_log)[reported.server as usize], reported, "{name}/{file}");
        }
    }
}

#[test]
fn etcd_logs_agree_with_endpoint_status() {
    for name in ["etcd-3.5.1/rejoined", "etcd-3.5.1/replaced", "etcd-3.4.23/rejoined", "etcd-3.4.23/replaced"]
    {
        for ends in [&[".wal", ".log.gz"][..], &[".wal"]] {
            let cluster_log = import_cluster(&files(name, ends));
            for (file, text) in files(name, &[".status"]) {
                let status: Value = serde_json::from_slice(&text).unwrap();
                let status = &status[0]["Status"];
                let number = |value: &Value| value.as_u64().unwrap();
                let server = |value: &Value| {
                    let id = format!("{:x}", number(value));
                    cluster_log.servers.iter().position(|server| server.id == id).unwrap() as u32
                };
                let own = server(&status["header"]["member_id"]);
                let read = final_states(&cluster_log)[own as usize].clone();
                assert_eq!(cluster_log.name(own), file.trim_end_matches(".status"));
                assert_eq!(read.term, number(&status["raftTerm"]), "{name}/{file}");
                assert_eq!(read.leader, Some(server(&status["leader"])), "{name}/{file}");
                // The file's commitIndex may lag, since it is persisted only with the next write.
                let index = number(&status["raftIndex"]);
                assert_eq!(read.last, Some(index), "{name}/{file}");
                assert!(read.commit == Some(index) || read.commit == Some(index - 1), "{name}/{file}");
            }
        }
    }
}

/// etcd's own logs of this run name a leader for each of the terms 2 to 9.
#[test]
fn votes_in_write_ahead_logs_are_counted_against_the_configuration_of_their_time() {
    let cluster_log = import_cluster(&files("etcd-3.5.1/members", &[".wal"]));
    let text: String = key_events(&cluster_log).iter().map(|line| line.sentence.to_string()).collect();
    let led: Vec<u64> =
        (1..=12).filter(|term| text.contains(&format!("is the leader for term {term}:"))).collect();
    assert_eq!(led, Vec::from_iter(2..=9));
    assert_eq!(violated(&cluster_log), BTreeMap::new());
}

/// Lines of NATS 2.15.1. `/raftz` of this server said term 7.
#[test]
fn a_nats_server_that_joins_after_the_election_is_in_the_leaders_term() {
    let line = |message| format!("[1] 2026/12/25 02:30:51.432868 [DBG] RAFT [C7B8kAbl - _meta_] {message}\n");
    for message in [
        "Stepping down from candidate, detected higher term: 7 vs 1",
        "AppendEntry did not match [7:8] with [0:0]",
    ] {
        let log = ["Switching to follower", message, "Switching to follower"].map(line).concat();
        assert_eq!(
            final_states(&import_cluster(&vec![("n4.log".into(), log.into())]))[0].term,
            7,
            "{message}"
        );
    }
}

#[test]
fn nats_logs_agree_with_raftz() {
    for name in ["nats-2.15.1/healthy", "nats-2.15.1/rejoined"] {
        let cluster_logs = opened(&files(name, &[".log.gz"]), 1 << 16).unwrap();
        let cluster_log =
            cluster_logs.iter().find(|cluster_log| cluster_log.cluster.as_deref() == Some("_meta_")).unwrap();
        for (file, text) in files(name, &[".status"]) {
            let status: Value = serde_json::from_slice(&text).unwrap();
            let status = &status["$SYS"]["_meta_"];
            let server = |field: &str| {
                let place = cluster_log.servers.iter().position(|server| status[field] == server.id.as_str());
                place.map(|place| place as u32)
            };
            let own = server("id").unwrap();
            let read = final_states(cluster_log)[own as usize].clone();
            assert_eq!(cluster_log.name(own), file.trim_end_matches(".status"));
            let role =
                if status["state"] == "LEADER" { ImportedRole::Leader } else { ImportedRole::Follower };
            let reported =
                (status["term"].as_u64().unwrap(), server("leader"), server("voted_for"), Some(role));
            assert_eq!((read.term, read.leader, read.vote, read.role), reported, "{name}/{file}");
        }
    }
}

/// `/raftz` supplies the log lengths that NATS's server logs lack.
#[test]
fn raftz_output_is_read_too() {
    let cluster_log = import_cluster(&files("nats-2.15.1/rejoined", &[".status"]));
    assert_eq!(cluster_log.cluster.as_deref(), Some("_meta_"));
    let read = |state: ImportedServerState| {
        let name = |server: u32| cluster_log.name(server).to_string();
        let (leader, vote) = (state.leader.map(name), state.vote.map(name));
        (name(state.server), state.term, leader, vote, state.last, state.commit)
    };
    let n1 = || Some("n1".to_string());
    let all = [("n1", n1()), ("n2", n1()), ("n3", None)];
    let all = all.map(|(name, vote)| (name.to_string(), 5, n1(), vote, Some(6), Some(6)));
    assert_eq!(final_states(&cluster_log).into_iter().map(read).collect::<Vec<_>>(), all);
}

#[test]
fn journals_of_pysyncobj_agree_with_its_status() {
    let mut files = files("pysyncobj-0.3.17", &[".journal", ".meta"]);
    let read = import_cluster(&files);
    for (file, text) in self::files("pysyncobj-0.3.17", &[".status"]) {
        let status: Value = serde_json::from_slice(&text).unwrap();
        let journal = file.replace("status", "journal");
        let server = read.servers.iter().position(|server| server.name == journal).unwrap();
        let state = &final_states(&read)[server];
        assert_eq!(status["raft_term"], state.term, "{file}");
        assert_eq!(status["commit_idx"], state.commit.unwrap(), "{file}");
        assert_eq!(status["log_len"], state.last.unwrap(), "{file}");
    }
    // Entry 4 of n2 has another term. All three have committed it.
    let n2 = files.iter_mut().find(|(name, _)| name == "n2.journal").unwrap();
    assert_eq!(n2.1[120..140], [17, 0, 0, 0, 4, 0, 0, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0][..]);
    n2.1[132] = 1;
    let violated = violated(&import_cluster(&files));
    assert!(violated.contains_key("State Machine Safety"), "{violated:?}");
    assert!(violated["Log Matching"].contains("Entry 5"), "{violated:?}");
}

#[test]
fn logs_of_hashicorps_raft_agree_with_its_stats() {
    let cluster_log = import_cluster(&files("hashicorp-1.1.2", &[".log"]));
    for (file, text) in files("hashicorp-1.1.2", &[".status"]) {
        let status: Value = serde_json::from_slice(&text).unwrap();
        let server = |field: &str| {
            cluster_log.servers.iter().position(|server| status[field] == server.id.as_str()).unwrap() as u32
        };
        let read = final_states(&cluster_log)[server("id") as usize].clone();
        assert_eq!(status["term"], read.term.to_string().as_str(), "{file}");
        assert_eq!(read.leader, Some(server("leader")), "{file}");
        assert_eq!(read.role == Some(ImportedRole::Leader), status["state"] == "Leader", "{file}");
    }
}

#[test]
fn faults_in_ovsdb_files_are_found_and_named() {
    let table = [
        ("vote", "One Vote", "b voted twice in term 2: for itself and for a."),
        ("entry", "Log Matching", "Entry 5 (term 1) has different contents on a and b."),
        (
            "replace",
            "State Machine Safety",
            "b replaced its committed entry 10 (term 3) with an entry from term 4.",
        ),
    ];
    for (fault, property, sentence) in table {
        let mut files = files("ovsdb/replaced", &[".db"]);
        files[1].1 = fs::read(folder(&format!("ovsdb/seeded/{fault}.db"))).unwrap();
        let violated = violated(&import_cluster(&files));
        assert_eq!(violated.get(property).map(String::as_str), Some(sentence), "{violated:?}");
    }
    // A changed character with a stale checksum is reported as damage, and the rest is still read.
    let mut files = files("ovsdb/replaced", &[".db"]);
    let at = files[0].1.windows(5).position(|word| word == b"\"one\"").unwrap();
    files[0].1[at + 1] = b'x';
    let cluster_log = import_cluster(&files);
    assert_eq!(damage(&cluster_log).len(), 1, "{:?}", damage(&cluster_log));
    assert_eq!(final_states(&cluster_log)[0].last, Some(10));
}

/// Applies `change` to the records of an etcd write-ahead log, and encodes them again with valid CRCs.
fn changed_wal(wal: &[u8], change: impl Fn(&mut Vec<(u8, Vec<u8>)>)) -> Vec<u8> {
    let mut records = Vec::new();
    let mut rest = wal;
    while let Some((frame, after)) = rest.split_first_chunk::<8>().filter(|(frame, _)| **frame != [0; 8]) {
        let frame = u64::from_le_bytes(*frame);
        let (length, padding) =
            ((frame & ((1 << 56) - 1)) as usize, if frame >> 63 == 1 { frame >> 56 & 7 } else { 0 });
        let record = &after[..length];
        // A record is `08 type 10 crc 1a length data`. Every length here is a varint of one or two bytes.
        let check = 3 + record[3..].iter().position(|byte| *byte < 128).unwrap() + 1;
        let data = if check == length {
            0
        } else {
            check + 1 + record[check + 1..].iter().position(|byte| *byte < 128).unwrap() + 1
        };
        records.push((record[1], if data == 0 { Vec::new() } else { record[data..].to_vec() }));
        rest = &after[length + padding as usize..];
    }
    change(&mut records);
    let (mut out, mut check) = (Vec::new(), 0);
    for (kind, data) in records {
        check = crc(check, &data);
        let mut record = vec![8, kind, 16];
        record.extend(varint(check.into()));
        if kind != 4 {
            record.push(0x1a);
            record.extend(varint(data.len() as u64));
            record.extend(&data);
        }
        let padding = (8 - record.len() % 8) % 8;
        let mark = if padding > 0 { 0x80 | padding as u64 } else { 0 };
        out.extend((record.len() as u64 | mark << 56).to_le_bytes());
        out.extend(record);
        out.extend(vec![0; padding]);
    }
    out.extend([0; 64]);
    out
}

fn varint(mut number: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number > 127 {
        bytes.push(number as u8 | 128);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}

/// Computes CRC-32C bit by bit, independently of the importer.
fn crc(before: u32, data: &[u8]) -> u32 {
    let bit = |crc: u32, _| if crc & 1 == 1 { crc >> 1 ^ 0x82f6_3b78 } else { crc >> 1 };
    !data.iter().fold(!before, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), bit))
}

#[test]
fn faults_in_etcds_write_ahead_log_are_found_and_named() {
    let files = files("etcd-3.5.1/replaced", &[".wal"]);
    /// The records of a write-ahead log, as type and data.
    type WalRecords = Vec<(u8, Vec<u8>)>;
    let with = |change: &dyn Fn(&mut WalRecords)| {
        let mut files = files.clone();
        files[2].1 = changed_wal(&files[2].1, change);
        import_cluster(&files)
    };
    assert_eq!((violated(&with(&|_| {})), damage(&with(&|_| {}))), Default::default());

    // Change the last byte of the last command, `put d 4`.
    let entry = with(&|records| {
        let entry = records.iter_mut().rev().find(|(kind, data)| *kind == 2 && data.len() > 20).unwrap();
        *entry.1.last_mut().unwrap() ^= 1;
    });
    assert!(
        violated(&entry).get("Log Matching").is_some_and(|sentence| sentence.contains("different contents"))
    );

    // A state with a vote is followed by one of the same term with a vote for somebody else.
    let vote = with(&|records| {
        let place =
            records.iter().rposition(|(kind, data)| *kind == 3 && data[2] == 16 && data[3] != 0).unwrap();
        let mut second = records[place].clone();
        second.1[3] ^= 1;
        records.insert(place + 1, second);
    });
    assert!(violated(&vote).contains_key("One Vote"), "{:?}", violated(&vote));

    // Delete one record.
    let gone = with(&|records| {
        let place = records.iter().rposition(|(kind, _)| *kind == 2).unwrap();
        records.remove(place - 2);
    });
    assert!(!damage(&gone).is_empty() || !violated(&gone).is_empty());
}

#[test]
fn counterexamples_of_specifications_show_what_their_model_checkers_found() {
    for file in ["two-leaders.tlc", "two-leaders.tlc.json", "two-leaders.itf.json"] {
        let cluster_log = import_cluster(&files("tla", &[file]));
        let violated = violated(&cluster_log);
        assert!(
            violated.get("Election Safety").is_some_and(|why| why.starts_with("Term 2 has two leaders")),
            "{violated:?}"
        );
        assert!(violated.contains_key("One Vote"), "{file}: {violated:?}");
        assert_eq!(damage(&cluster_log), Vec::<String>::new());
        assert_eq!(
            cluster_log.servers.iter().map(|server| server.name.as_str()).collect::<Vec<_>>(),
            ["s1", "s2", "s3"]
        );
    }
}

#[test]
fn a_clock_that_is_an_hour_behind_is_corrected_and_named() {
    let mut files = unpacked(files("etcd-3.5.1/rejoined", &[".log.gz"]));
    assert_eq!(import_cluster(&files).clocks, []);
    files[0].1 = String::from_utf8_lossy(&files[0].1).replace("T18:", "T17:").into_bytes();
    let skewed = import_cluster(&files);
    let [shift] = skewed.clocks[..] else { panic!("{:?}", skewed.clocks) };
    // The files show the skew only up to the delay of a message.
    assert!((3_599_900_000..=3_600_000_000).contains(&shift.by_us), "{shift:?}");
    assert!(notes(&skewed)[1].to_string().starts_with("n1's clock was at least"));
    let times = || skewed.facts.iter().filter_map(|fact| fact.at_us);
    assert!(times().max().unwrap() - times().min().unwrap() < 600_000_000);
    assert_eq!(violated(&skewed), BTreeMap::new());
}

/// A small seeded random number generator.
pub(super) struct SeededRng(pub(super) u64);

impl SeededRng {
    pub(super) fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
        ((self.0 >> 33) as usize) % end.max(1)
    }
}

/// Extreme values that replace a number in a file.
const HOSTILE: [&[u8]; 6] = [
    b"99999999999999999999",
    b"18446744073709551615",
    b"-1",
    b"\xff\xff\xff\xff\xff\xff\xff\xff",
    b"\0\0\0\0\0\0\0\x80",
    b"\xc3\xa9\"}\n",
];

/// Applies one random mutation: changes a byte or a number, or truncates, deletes, repeats, moves or splices
/// in a part.
fn change(bytes: &mut Vec<u8>, other: &[u8], chance: &mut SeededRng) {
    let at = chance.below(bytes.len());
    let end = (at + chance.below(400)).min(bytes.len());
    match chance.below(8) {
        0 => bytes[at] = chance.below(256) as u8,
        1 => bytes[at] ^= 1 << chance.below(8),
        2 => bytes.truncate(at + 1),
        3 => drop(bytes.drain(at..end)),
        4 => drop(bytes.splice(at..end.min(at + 8), HOSTILE[chance.below(HOSTILE.len())].iter().copied())),
        5 => bytes.extend_from_within(at..),
        6 => {
            let piece: Vec<u8> = bytes.drain(at..end).collect();
            let to = chance.below(bytes.len() + 1);
            drop(bytes.splice(to..to, piece));
        }
        _ => {
            let from = chance.below(other.len());
            let piece = &other[from..(from + 400).min(other.len())];
            drop(bytes.splice(at..end, piece.iter().copied()));
        }
    }
    if bytes.is_empty() {
        bytes.push(0);
    }
}

/// Returns the files to mutate: some for every reader, and some that stay gzipped.
fn corpus() -> Vec<NamedFiles> {
    let others = [
        ("tla", &[".tlc", ".json"][..]),
        ("ovsdb/seeded", &[".db"]),
        ("made", &[".ndjson"]),
        ("made", &[".log"]),
        ("mit-6.5840", &[".html"]),
    ];
    let plain = MOMENTS.iter().copied().chain(others).map(|(name, ends)| unpacked(files(name, ends)));
    plain.chain([files("nats-2.9.10/healthy", &[".gz"])]).collect()
}

pub(super) fn unpacked(files: NamedFiles) -> NamedFiles {
    let plain = |bytes: Vec<u8>| if bytes.starts_with(&[0x1f, 0x8b]) { gunzipped(&bytes) } else { bytes };
    files.into_iter().map(|(name, bytes)| (name, plain(bytes))).collect()
}

/// `cargo xtask test --long` tries a million cases. `WAVETANK_FILES` sets another number.
#[test]
fn whatever_is_changed_in_files_they_are_judged_or_refused_in_a_sentence() {
    let usual = if std::env::var_os("WAVETANK_LONG").is_some() { 1_000_000 } else { 10_000 };
    let wanted = std::env::var("WAVETANK_FILES").ok();
    let count = wanted.map_or(usual, |count| count.parse().expect("WAVETANK_FILES is a number"));
    let goal = "any a, b: agree(a, b) > commit(a) + 99 and lost(2 of term 1)".parse().unwrap();
    let (all, mut systems) = (corpus(), BTreeSet::new());
    let (mut chance, mut judged, mut refused) = (SeededRng(7), 0, 0);
    for _ in 0..count {
        let moment = &all[chance.below(all.len())];
        let other = &all[chance.below(all.len())];
        // Files of one cluster, and now and then one of another.
        let several = 1 + chance.below(3) * chance.below(2);
        let mut files: NamedFiles =
            (0..several).map(|_| moment[chance.below(moment.len())].clone()).collect();
        if chance.below(10) == 0 {
            files.push(other[chance.below(other.len())].clone());
        }
        for (_, bytes) in &mut files {
            // A part of the file is enough, and much faster.
            let from = if chance.below(3) > 0 { 0 } else { chance.below(bytes.len()) };
            bytes.drain(..from);
            bytes.truncate(4000);
            for _ in 0..chance.below(4) {
                change(bytes, &other[0].1, &mut chance);
            }
        }
        match opened(&files, 1 << 16) {
            Ok(cluster_logs) => {
                judged += 1;
                for cluster_log in &cluster_logs {
                    assert!(!ClusterLogView::with_goal(cluster_log, Some(&goal)).verdicts.is_empty());
                    systems.insert(cluster_log.system);
                }
            }
            Err(why) => {
                refused += 1;
                assert!(why.ends_with(['.', '?']) && why.len() < 400, "{why}");
            }
        }
    }
    assert!(
        systems.contains(&ImportedLogFormat::EtcdTrace) && systems.contains(&ImportedLogFormat::Shiviz),
        "{systems:?}"
    );
    println!("{judged} times files were judged, and {refused} times refused");
    assert!(judged > count / 4 && refused > count / 100, "{judged} judged, {refused} refused");
}

fn gunzipped(bytes: &[u8]) -> Vec<u8> {
    // Skip the 10-byte header of `gzip -n`, and the 8-byte trailer.
    miniz_oxide::inflate::decompress_to_vec(&bytes[10..bytes.len() - 8]).unwrap()
}

#[test]
fn every_question_has_an_answer_or_a_reason() {
    for (name, ends) in MOMENTS {
        for cluster_log in opened(&files(name, ends), 1 << 16).unwrap() {
            let judgements = judge(&cluster_log);
            assert_eq!(judgements.len(), ImportedLogCheckKind::ALL.len());
            for judgement in judgements {
                assert!(judgement.sentence.to_string().len() > 3, "{name}: {judgement:?}");
            }
        }
    }
}

pub(super) fn sentences(cluster_log: &ImportedClusterLog) -> Vec<String> {
    key_events(cluster_log).into_iter().map(|line| line.sentence.to_string()).collect()
}

#[test]
fn an_etcd_leader_that_was_removed_leads_no_longer() {
    for (name, end) in [("etcd-3.5.1/removed", ".log.gz"), ("etcd-3.5.1/members", ".wal")] {
        let cluster_log = import_cluster(&files(name, &[end]));
        let left = cluster_log.facts.iter().find(|fact| fact.what == LogFactKind::Left).expect(name).server;
        let state = &final_states(&cluster_log)[left as usize];
        assert_eq!(cluster_log.leaders()[&state.term].server, left, "{name}");
        assert_eq!((state.role, state.leader), (None, None), "{name}");
    }
}

#[test]
fn every_pre_vote_that_etcd_grants_is_read() {
    let files = unpacked(files("etcd-3.5.1/removed", &[".log.gz"]));
    let cluster_log = import_cluster(&files);
    let granted = cluster_log
        .facts
        .iter()
        .filter(|fact| matches!(fact.what, LogFactKind::PreVote { granted: true, .. }));
    assert_eq!(granted.count(), String::from_utf8_lossy(&files[0].1).matches("cast MsgPreVote").count());
    assert!(sentences(&cluster_log).contains(&"n1, in term 2, grants 796dded39052272b a PreVote".into()));
}

#[test]
fn an_etcd_leader_that_was_killed_restarts_without_stepping_down() {
    let text = sentences(&import_cluster(&files("etcd-3.5.1/rejoined", &[".log.gz"]))).join("\n");
    assert!(text.contains("restarts") && !text.contains("steps down"), "{text}");
}
