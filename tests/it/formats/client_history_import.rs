//! Imports client histories in other tools' formats, intact, truncated and mutated.
//! `tools/real-systems/histories.sh` does the same with files from the tools themselves.

// These tests use only part of the helpers for fault runs.
#[allow(dead_code)]
use crate::common::folders::read_visible;
use crate::common::seeded_fault_runs as storms;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use wavetank::check::history::{ClientHistory, OperationResult};
use wavetank::check::linearizability::{LinearizabilityLimits, LinearizabilityVerdict, STEPS, check, judge};
use wavetank::export::ExportFormat;
use wavetank::export::replay_into;
use wavetank::import::history::{ImportedHistory, read};
use wavetank::kv::{KvOutput, Op};
use wavetank::layout::history::HistoryChart;
use wavetank::timeline::{Recording, RunDocument};

/// A compare-and-set register under a partition, as `history.edn` has it.
const EDN: &str = r#"{:index 0, :time 1000000, :type :invoke, :process 0, :f :write, :value 3}
{:index 1, :time 2000000, :type :info, :process :nemesis, :f :start-partition, :value :majority}
{:index 2, :time 3000000, :type :ok, :process 0, :f :write, :value 3}
{:index 3, :time 4000000, :type :invoke, :process 1, :f :cas, :value [3 4]}
{:index 4, :time 5000000, :type :invoke, :process 2, :f :cas, :value [0 1]}
{:index 5, :time 6000000, :type :info, :process 1, :f :cas, :value [3 4], :error :timeout}
{:index 6, :time 7000000, :type :fail, :process 2, :f :cas, :value [0 1]}
{:index 7, :time 8000000, :type :info, :process :nemesis, :f :stop-partition, :value nil}
{:index 8, :time 9000000, :type :invoke, :process 2, :f :read, :value nil}
{:index 9, :time 9500000, :type :ok, :process 2, :f :read, :value 4}
"#;

/// The history of [`EDN`] as a `jepsen.log`, among unrelated lines.
const LOG: &str = "2021-03-04 10:00:00,000{GMT}\tINFO\t[main] jepsen.core: Running test {:name \"x\"}\n\
2021-03-04 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t3\n\
2021-03-04 10:00:01,002{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t3\n\
2021-03-04 10:00:01,003{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:cas\t[3 4]\n\
2021-03-04 10:00:01,005{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:info\t:cas\t[3 4]\t:timeout\n\
2021-03-04 10:00:01,008{GMT}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:invoke\t:read\tnil\n\
2021-03-04 10:00:01,009{GMT}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:ok\t:read\t4\n";

/// Porcupine's HTML page for a versioned store, with annotations of MIT's tester.
const PAGE: &str = r#"<!doctype html>
<html lang="en"><head><title>Porcupine</title></head><body><script>
      const data = {"Partitions":[{"History":[
{"ClientId":0,"Start":0,"OriginalStart":"5000","End":200,"OriginalEnd":"9000","Description":"put('x', 'a', '0') -\u003e ('OK')","Metadata":""},
{"ClientId":1,"Start":300,"OriginalStart":"12000","End":400,"OriginalEnd":"14000","Description":"get('x') -\u003e ('a', '1', 'OK')","Metadata":""},
{"ClientId":1,"Start":600,"OriginalStart":"21000","End":700,"OriginalEnd":"25000","Description":"put('x', 'b', '1') -\u003e ('ErrMaybe')","Metadata":""}
],"PartialLinearizations":[],"Largest":{}}],
"Annotations":[{"ClientId":0,"Tag":"Partition","Start":100,"End":500,"Description":"partition = [[0 1] [2]]","Details":"","Annotation":true,"TextColor":"","BackgroundColor":""}]}

      render(data)
</script></body></html>
"#;

/// `[]Operation` as Go writes it, on the course's key-value model.
const OPERATIONS: &str = r#"[{"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"a"},"Call":0,"Output":{"Value":""},"Return":10000,"Metadata":null},
{"ClientId":1,"Input":{"Op":2,"Key":"x","Value":"b"},"Call":5000,"Output":{"Value":""},"Return":30000,"Metadata":null},
{"ClientId":0,"Input":{"Op":0,"Key":"x","Value":""},"Call":40000,"Output":{"Value":"ab"},"Return":50000,"Metadata":null}]"#;

/// JSON with one operation per line, mixed strings and numbers, and an unknown field.
const LINES: &str = r#"{"client":"alice","op":"write","key":7,"value":1,"call":0,"ret":5,"node":"n1"}
{"client":"bob","op":"READ","key":7,"out":1,"call":6,"ret":9}
{"client":"bob","op":"write","key":7,"value":2,"ok":false,"call":10,"ret":12}
"#;

const ALL: [&str; 6] =
    [EDN, LOG, PAGE, OPERATIONS, LINES, r#"[{"process":0,"type":"invoke","f":"write","value":1,"time":5}]"#];

/// Formats each operation of a history as a line.
fn lines(history: &ImportedHistory) -> Vec<String> {
    history.history.0.iter().map(|operation| history.describe(operation)).collect()
}

fn verdict(text: &str) -> LinearizabilityVerdict {
    check(&read(text).unwrap().history, STEPS)
}

#[test]
fn jepsens_history_is_read_with_its_faults_and_without_what_failed() {
    let history = read(EDN).unwrap();
    assert_eq!(history.clients, ["process 0", "process 1", "process 2"]);
    assert_eq!(history.places, [0, 3, 8], "the places are those of the invocations");
    let [write, cas, get] = &history.history.0[..] else { panic!("{history:?}") };
    assert_eq!((write.call_us, write.done.as_ref().unwrap().at_us), (0, 2000), "times begin with the test");
    assert_eq!(cas.op, Op::Cas { key: "x".into(), expect: Some("3".into()), value: "4".into() });
    assert_eq!(cas.done, None, "nobody knows what became of it");
    assert_eq!(get.done.as_ref().unwrap().answer, OperationResult::Output(KvOutput::Value(Some("4".into()))));
    let [partition] = &history.annotations[..] else { panic!("{:?}", history.annotations) };
    assert_eq!(
        (partition.from_us, partition.to_us, partition.text.as_str()),
        (1000, 7000, "start-partition majority")
    );
    assert_eq!(
        history.remarks[0].to_string(),
        "One operation failed and was left out, since it never took effect."
    );
    assert_eq!(check(&history.history, STEPS), LinearizabilityVerdict::Yes);
    assert!(matches!(
        verdict(&EDN.replace(":read, :value 4", ":read, :value 5")),
        LinearizabilityVerdict::No(_)
    ));
}

#[test]
fn a_log_of_jepsens_holds_the_same_history() {
    let (log, edn) = (read(LOG).unwrap(), read(EDN).unwrap());
    assert_eq!(lines(&log).len(), 3);
    assert_eq!(read(&LOG.replace(":ok", "\x1b[32m:ok\x1b[0m")).unwrap(), log);
    let operations =
        |history: &ImportedHistory| -> Vec<Op> { history.history.0.iter().map(|it| it.op.clone()).collect() };
    assert_eq!(operations(&log), operations(&edn));
    let times: Vec<u64> = log.history.0.iter().map(|operation| operation.call_us).collect();
    assert_eq!(times, [0, 3000, 8000]);
}

#[test]
fn porcupines_page_is_read_with_the_testers_notes() {
    let history = read(PAGE).unwrap();
    assert_eq!(history.clients, ["client 0", "client 1"]);
    // A version that a client has read is shown with its value.
    let [put, _, maybe] = &history.history.0[..] else { panic!("{history:?}") };
    assert_eq!(put.op, Op::Cas { key: "x".into(), expect: None, value: "a (version 1)".into() });
    assert_eq!((&maybe.done, put.call_us, put.done.as_ref().unwrap().at_us), (&None, 0, 4));
    let [partition] = &history.annotations[..] else { panic!("{:?}", history.annotations) };
    assert_eq!(partition.text, "partition = [[0 1] [2]]");
    assert!(partition.from_us < 4 && partition.to_us > 9, "{partition:?}");
    assert_eq!(check(&history.history, STEPS), LinearizabilityVerdict::Yes);
    // Reading a value with the wrong version is not linearizable.
    assert!(matches!(
        verdict(&PAGE.replace("('a', '1', 'OK')", "('a', '2', 'OK')")),
        LinearizabilityVerdict::No(_)
    ));
}

#[test]
fn operations_for_porcupine_and_lines_of_ones_own_are_read() {
    assert_eq!(verdict(OPERATIONS), LinearizabilityVerdict::Yes);
    assert!(matches!(verdict(&OPERATIONS.replace("\"ab\"", "\"b\"")), LinearizabilityVerdict::No(_)));
    let history = read(LINES).unwrap();
    assert_eq!(history.clients, ["alice", "bob"]);
    assert_eq!(lines(&history)[1], "bob's ‘get 7’ (called at 6 µs, returned ‘1’ at 9 µs)");
    assert_eq!((history.history.0.len(), history.remarks.len()), (2, 1));
    assert_eq!(verdict(LINES), LinearizabilityVerdict::Yes);
}

#[test]
fn an_unknown_operation_for_porcupine_is_refused_with_those_that_its_format_has() {
    let why = read(&OPERATIONS.replace("\"Op\":2", "\"Op\":7")).unwrap_err();
    assert!(why.starts_with("‘Op 7’ is not") && why.ends_with("0 (get), 1 (put) and 2 (append)"), "{why}");
    let described = |words: &str| read(&PAGE.replace("put('x', 'a', '0') -\\u003e ('OK')", words));
    let why = described("enqueue(1)").unwrap_err();
    assert!(why.starts_with("‘enqueue(1)’ is not"), "{why}");
    for example in
        ["get('x') -> 'a'", "put('x', 'a')", "append('x', 'a')", "read() -> 1", "write(1)", "cas(1, 2) -> ok"]
    {
        assert!(why.contains(example) && described(example).is_ok(), "{example}: {why}");
    }
}

#[test]
fn what_cannot_be_judged_is_refused_and_the_place_is_named() {
    let table = [
        ("{:process 0, :type :invoke, :f :enqueue, :value 1}", "line 1: ‘enqueue’ is not an operation"),
        (
            "{:process 0, :type :ok, :f :read, :value 1}",
            "line 1: process 0 completes an operation that it never invoked",
        ),
        (
            "{:process 0, :type :invoke, :f :read}\n{:process 1",
            "line 2: the file ends in the middle of a value",
        ),
        ("<!doctype html><title>Porcupine</title>\n<script>", "this Porcupine page has no data"),
        (
            r#"[{"client":1,"op":"get","key":"x","node":"n1","call":0,"ret":5}]"#,
            "the history cannot be read: operation 1: ‘out’ is missing",
        ),
        ("Dear reader,", "this is not a history but some other text"),
        (
            r#"{"client":"a","op":"write","key":1,"call":0,"ret":5}"#,
            "the history cannot be read: line 1: put needs a ‘value’",
        ),
    ];
    for (text, expected) in table {
        let why = read(text).unwrap_err();
        assert!(why.starts_with(expected), "{text}: {why}");
    }
}

/// Returns runs with random faults, which are linearizable, and runs with a rule off, some of which are not.
fn recordings() -> Vec<Recording> {
    let broken = read_visible(concat!(env!("CARGO_MANIFEST_DIR"), "/static/broken"));
    let broken = broken.map(|file| std::fs::read_to_string(file.path()).unwrap());
    // One of the files lists the others.
    let broken =
        broken.filter_map(|text| RunDocument::from_text(&text).ok()).flat_map(|document| document.branches);
    let fault_runs = (0..8).map(|seed| storms::extended_fault_run(seed).recording());
    fault_runs.chain(broken.map(|branch| branch.recording)).collect()
}

fn written(recording: &Recording, form: ExportFormat) -> String {
    let mut text = Vec::new();
    replay_into(recording, &mut form.writer(&mut text, &|_| ())).unwrap();
    String::from_utf8(text).expect("it is text")
}

#[test]
fn our_own_runs_are_judged_alike_in_every_format() {
    let (mut operations, mut wrong) = (0, 0);
    for recording in recordings() {
        let ours = ClientHistory::parse(&written(&recording, ExportFormat::History)).unwrap();
        for form in [ExportFormat::Jepsen, ExportFormat::Porcupine] {
            let text = written(&recording, form);
            if !text.contains(['"', ':']) || text.lines().all(|line| line.starts_with(';')) {
                // An export without operations has no recognisable format.
                continue;
            }
            let history = read(&text).unwrap();
            // Compare only the keys whose operations the format supports.
            let keys: Vec<&str> = history.history.0.iter().filter_map(|it| it.op.key()).collect();
            let same = ours.0.iter().filter(|it| it.op.key().is_some_and(|key| keys.contains(&key)));
            let same = ClientHistory(same.cloned().collect());
            let (theirs, ours) = (check(&history.history, STEPS), check(&same, STEPS));
            assert_eq!(
                matches!(theirs, LinearizabilityVerdict::No(_)),
                matches!(ours, LinearizabilityVerdict::No(_)),
                "{form:?}\n{text}"
            );
            operations += history.history.0.len();
            wrong += usize::from(matches!(ours, LinearizabilityVerdict::No(_)));
        }
    }
    assert!(wrong > 1 && operations > 200, "{operations} operations, {wrong} histories are wrong");
}

#[test]
fn whatever_is_changed_in_a_file_it_is_read_or_refused() {
    let long = if std::env::var_os("WAVETANK_LONG").is_some() { 200_000 } else { 3000 };
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(17);
    let (mut histories, mut refused) = (0, 0);
    for text in ALL {
        for _ in 0..long {
            let mut bytes = text.as_bytes().to_vec();
            for _ in 0..=dice.next_u64() % 3 {
                let mut place = || (dice.next_u64() % bytes.len().max(1) as u64) as usize;
                let (at, other) = (place(), place());
                match dice.next_u64() % 5 {
                    0 => bytes.truncate(at),
                    1 => bytes.insert(at.min(bytes.len()), b"[]{}()\"':,;#\\-0919\n"[other % 19]),
                    2 if at < bytes.len() => drop(bytes.remove(at)),
                    3 if at < bytes.len() => bytes[at] = (dice.next_u64() % 256) as u8,
                    _ => {
                        let (from, to) = (at.min(other), at.max(other).min(bytes.len()));
                        let piece = bytes[from.min(to)..to].to_vec();
                        bytes.extend(piece);
                    }
                }
            }
            let text = String::from_utf8_lossy(&bytes);
            match read(&text) {
                Err(why) => {
                    assert!(!why.is_empty() && why.chars().count() < 800, "{why}");
                    refused += 1;
                }
                Ok(history) => {
                    let judgement = judge(
                        &history.history,
                        LinearizabilityLimits { steps: 2000, ..LinearizabilityLimits::default() },
                        |_| true,
                    );
                    let drawn = HistoryChart::of_file(&history, &judgement).to_svg();
                    assert!(!drawn.contains("NaN") && !drawn.contains("inf"), "{text}");
                    histories += 1;
                }
            }
        }
    }
    assert!(histories > 100 && refused > 1000, "{histories} were read, {refused} refused");
}

#[test]
fn a_page_that_mits_tester_wrote_gets_the_testers_verdict() {
    let page = include_str!("../../data/foreign/mit-6.5840/stale-read.html");
    assert!(matches!(verdict(page), LinearizabilityVerdict::No(_)));
    let notes = read(page).unwrap().annotations;
    assert!(notes.iter().any(|note| note.text == "partition = [1 3] [0 2 4]" && note.from_us < note.to_us));
}

#[test]
fn a_client_without_a_name_is_anonymous() {
    let write = |client: &str| {
        let text = format!(r#"{{{client}"op":"put","key":"x","value":"one","call":0,"ret":5}}"#);
        lines(&read(&text).unwrap())
    };
    for client in [r#""client":null,"#, r#""client":" ","#] {
        assert_eq!(write(client), write(""), "{client}");
    }
    let jepsen = lines(&read("{:process nil, :type :invoke, :f :write, :value 1}").unwrap());
    assert!(jepsen[0].contains("process nil"), "{jepsen:?}");
}

#[test]
fn a_field_that_may_be_the_key_is_asked_about_instead_of_ignored() {
    let ours = include_str!("../../data/foreign/made/histories/key-under-another-name.jsonl");
    let jepsen =
        "{:process 0, :type :invoke, :f :write, :k a, :value 1} {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :write, :k b, :value 2} {:process 0, :type :ok, :f :write, :value 2}
        {:process 0, :type :invoke, :f :read, :k a, :value nil} {:process 0, :type :ok, :f :read, :value 1}";
    for (text, from, to) in
        [(ours, r#""out": 1"#, r#""out": 2"#), (jepsen, ":read, :value 1", ":read, :value 2")]
    {
        assert!(read(text).unwrap_err().contains("the field ‘k’ may be their key"), "{text}");

        // A value that is written under `b` and read under `a` shows that there is only one register.
        let history = read(&text.replace(from, to)).unwrap();
        assert!(history.remarks.iter().any(|remark| remark.to_string().contains("ignored: ‘k’")), "{text}");
    }
}

#[test]
fn a_unit_that_was_assumed_is_named() {
    let ours = |time: &str| format!(r#"[{{"op":"put","key":"x","value":"1","call":{time},"ret":{time}}}]"#);
    let jepsens = |time: &str| format!("{{:time {time}, :type :invoke, :process 0, :f :write, :value 3}}");
    for (text, is_assumed) in [
        (ours("20.0"), true),
        (ours("\"20\""), true),
        (jepsens("20.0"), true),
        (ours("20"), false),
        (ours("\"2026-03-09T09:00:01.5Z\""), false),
        (jepsens("20"), false),
        (jepsens("\"20\""), false),
    ] {
        let remarks: String = read(&text).unwrap().remarks.iter().map(ToString::to_string).collect();
        assert_eq!(remarks.contains("read as seconds"), is_assumed, "{text}: {remarks}");
    }
}
