//! Tests the messages for unusual files: saved runs, client histories, and the logs of other systems.

use super::{check, error, lines};
use crate::common::cluster;
use serde_json::{Value, json};
use wavetank::import::{
    ImportedClusterLog, StreamingLogImporter, find_goal, history, judge, key_events, merge_files,
};
use wavetank::timeline::{Recording, RunDocument, TEXT_MAX};

#[test]
fn a_saved_run_that_cannot_be_opened_says_why() {
    let with = |field: &str, list: Vec<Value>| {
        let mut document = json!(RunDocument::of(cluster(1, 1).recording()));
        document["branches"][0][field] = list.into();
        error(RunDocument::from_text(&document.to_string()))
    };
    let caption = |until: u64| json!({"until": until, "text": "A"});
    let huge = "x".repeat(TEXT_MAX + 1);
    check([
        (with("captions", vec![caption(2), caption(1)]), "captions are not in event order"),
        (with("captions", vec![caption(1); 1001]), "more than 1,000 captions"),
        (
            with("marks", vec![json!({"events": 1, "digest": "0".repeat(16)}); 1001]),
            "more than 1,000 digests",
        ),
        (error(RunDocument::from_text("#w0.AAAA")), "version 0, which never existed"),
        (error(RunDocument::from_text(&huge)), "The file is 33,554,433 bytes long"),
        (error(Recording::from_json(&huge)), "The recording is 33,554,433 bytes long"),
    ]);
}

#[test]
fn a_history_that_cannot_be_read_says_why() {
    let write = |value: &str| format!("{{:type :invoke, :process 0, :f :write, :value {value}}}\n");
    let cases = [
        (
            r#"[{"ClientId":0,"Input":{"Op":7,"Key":"x","Value":""},"Call":0,"Output":{},"Return":1}]"#,
            "‘Op 7’ is not",
        ),
        (
            &(write("[1 2]") + &write("[1 3]").replace(":invoke", ":ok").replace("3]", "[3]]")),
            "completes with a different value",
        ),
        (
            &(write("[1 2]").replace(":write", ":read") + "{:type :ok, :process 0, :f :read, :value 2}"),
            "a key or a version, but this value doesn't",
        ),
        (
            &(write("1") + &write(&("[".repeat(40) + &"]".repeat(40))) + &write("2")),
            "nested more than 32 levels deep",
        ),
    ];
    check(cases.map(|(text, fragment)| (error(history::read(text)), fragment)));
}

fn import_log(text: &str) -> ImportedClusterLog {
    let mut reader = StreamingLogImporter::new("file");
    reader.take(text.as_bytes()).unwrap();
    merge_files(vec![reader.finish().unwrap()]).remove(0)
}

fn verdicts(cluster_log: &ImportedClusterLog) -> String {
    lines(judge(cluster_log).iter().map(|judgement| &judgement.sentence))
}

#[test]
fn rare_lines_of_an_etcd_log_are_understood() {
    let etcd = |messages: &[&str]| {
        let head = r#""level":"info","ts":"2026-12-22T18:30:59.243Z","logger":"raft","caller":"etcdserver/zap_raft.go:77""#;
        import_log(&lines(messages.iter().map(|message| format!(r#"{{{head},"msg":"{message}"}}"#))))
    };
    let log = etcd(&[
        "a1 [logterm: 2, index: 5, vote: 0] cast MsgVote for b2 [logterm: 1, index: 4] at term 3",
        "a1 became leader at term 4",
        "a1 [term 4] starts to transfer leadership to b2",
    ]);
    let crowd = etcd(&["1 switched to configuration voters=(1 2 3 4 5 6 7 8 9 10)"]);
    let goal = "canWin(S1) or leaders >= 1".parse().unwrap();
    check([
        (verdicts(&log), "entry 4 (term 1), although its own log ended at entry 5 (term 2)"),
        (lines(key_events(&log).iter().map(|line| &line.sentence)), "a1 starts to transfer leadership to b2"),
        (find_goal(&log, &[], &goal).unwrap().sentence(&log).into(), "line 2. It may have held earlier"),
        (error(find_goal(&crowd, &[], &goal)), "up to 9 servers"),
    ]);
}

#[test]
fn an_unknown_ovsdb_record_is_reported() {
    let file = import_log(include_str!("../../../data/rare_sentences/unknown_record.db"));
    check([(lines(file.files[0].damage.iter().map(|damage| &damage.what)), "of an unknown kind")]);
}

#[test]
fn a_trace_in_which_a_committed_entry_vanishes_is_a_violation() {
    let state = |log: Value| json!({"currentTerm": {"a": 1}, "state": {"a": "Follower"}, "votedFor": {"a": "Nil"}, "commitIndex": {"a": 1}, "log": {"a": log}});
    let states = [state(json!([{"term": 1, "value": "x"}])), state(json!([]))];
    let trace = json!({"#meta": {"format": "ITF"}, "vars": [], "states": states});
    check([(verdicts(&import_log(&trace.to_string())), "a deleted its committed entry 1.")]);
}

#[test]
fn different_committed_entries_may_have_the_same_term() {
    let both = |value: Value| json!({"a": value, "b": value});
    let log = json!({"a": [{"term": 1, "value": "x"}], "b": [{"term": 1, "value": "y"}]});
    let state = json!({"currentTerm": both(json!(1)), "state": both(json!("Follower")), "votedFor": both(json!("Nil")), "commitIndex": both(json!(1)), "log": log});
    let trace = json!({"#meta": {"format": "ITF"}, "vars": [], "states": [state]});
    check([(verdicts(&import_log(&trace.to_string())), "committed a different entry from the same term.")]);
}

#[test]
fn a_record_that_never_ends_is_refused() {
    let mut reader = StreamingLogImporter::new("file");
    reader.take(b"<!doctype html><title>Porcupine</title>").unwrap();
    let mebibyte = vec![b' '; 1 << 20];
    let taken = (0..256).try_for_each(|_| reader.take(&mebibyte));
    check([(error(taken), "A single record is larger than 256 MB.")]);
}

#[test]
fn a_value_in_a_history_is_a_string_or_null_in_any_format() {
    use serde::Deserialize;
    use serde::de::value::{Error, MapDeserializer};
    // Unlike JSON, this format hands a number directly to the reader of an optional value.
    let fields = MapDeserializer::<_, Error>::new([("value", 5_u32)].into_iter());
    check([(
        error(wavetank::check::history::HistoryOperation::deserialize(fields)),
        "expected a string or null",
    )]);
}
