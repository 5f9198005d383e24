//! End-to-end tests of the command line, which run the compiled program.

#![cfg(not(target_arch = "wasm32"))]

mod atomic_writes;
mod bad_input;
mod broken_rules_doc;
mod file_arguments;
#[path = "../common/folders.rs"]
mod folders;
mod fuzz_campaign;
mod fuzzer_detection_time;
mod go_lab;
mod grade;
mod grade_course;
mod grade_platform_downloads;
mod grade_random_archives;
mod grade_term;
mod gradebook_export;
mod help;
mod input_formats;
#[path = "../common/interpreter.rs"]
mod interpreter;
#[cfg(target_os = "linux")]
mod interrupts;
mod lesson_check;
mod measure;
mod new_and_test_server;
mod older_semantics;
mod open;
mod python_kit_udp;
mod run_script;
mod run_story;
mod state_reachability;
#[cfg(target_os = "linux")]
mod terminal;
mod verdicts;
mod vocabulary;
mod windows;
mod without_checkout;

use std::fs;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use wavetank::sim::{Seed, chaos};
use wavetank::timeline::{Recording, Run, RunDocument};

/// Creates an empty folder for one test.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("there is room for tests");
    folder
}

/// A file of the repository.
fn file(name: &str) -> String {
    format!("{}/{name}", env!("CARGO_MANIFEST_DIR"))
}

const HOLDS: &str = "tests/data/golden/run.json";
const BROKEN: &str = "static/broken/oneVotePerTerm.json";

fn command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_wavetank"));
    command.args(arguments).stdin(Stdio::null());
    command
}

/// A command's exit code, standard output and standard error.
struct CommandOutput {
    code: i32,
    out: String,
    err: String,
}

fn decode_output(output: Output) -> CommandOutput {
    let text = |bytes| String::from_utf8(bytes).expect("what is printed is text");
    let result = CommandOutput {
        code: output.status.code().expect("nothing has killed it"),
        out: text(output.stdout),
        err: text(output.stderr),
    };
    assert!(!result.err.contains("panicked"), "{}", result.err);
    result
}

fn wavetank(arguments: &[&str]) -> CommandOutput {
    decode_output(command(arguments).output().expect("the command runs"))
}

/// Runs a command, asserts its exit code and an empty standard error, and returns its standard output.
#[track_caller]
fn expect_exit(arguments: &[&str], code: i32) -> String {
    let CommandOutput { code: ended, out, err } = wavetank(arguments);
    assert_eq!((ended, err.as_str()), (code, ""), "{arguments:?}: {out}");
    out
}

#[test]
fn a_run_is_taken_from_a_recording_a_document_or_a_link() {
    let text = fs::read_to_string(file(HOLDS)).unwrap();
    let out = expect_exit(&["run", &file(HOLDS), "--digest"], 0);
    let document = RunDocument::from_text(&text).unwrap();
    let folder = folder("documents");
    let path = folder.join("run.wavetank.json");
    fs::write(&path, document.to_json()).unwrap();
    let link = document.to_link().unwrap();
    let in_file = folder.join("link.txt");
    fs::write(&in_file, format!("https://wavetank.example/#{link}\n")).unwrap();
    let paths = [path, in_file].map(|path| path.display().to_string());
    for source in
        [paths[0].clone(), paths[1].clone(), link.clone(), format!("https://wavetank.example/#{link}")]
    {
        assert_eq!(expect_exit(&["run", &source, "--digest"], 0), out, "{source}");
    }
    let one = expect_exit(&["export", &file(HOLDS), "--to", "trace"], 0);
    assert_eq!(expect_exit(&["export", &paths[0], "--to", "trace"], 0), one);
}

#[test]
fn a_run_says_what_came_of_it_and_ends_with_0_if_every_property_held() {
    let out = expect_exit(&["run", &file(HOLDS), "--digest"], 0);
    let recording = Recording::from_json(&fs::read_to_string(file(HOLDS)).unwrap()).unwrap();
    let run = Run::replay(&recording).unwrap();
    for expected in [
        "5 servers, seed 7. All rules are on.".to_string(),
        format!("{} events", run.world().events()),
        format!("{} entries were committed", run.checker().committed()),
        "S2 in term 1".into(),
        format!("Digest {}.", run.digest()),
        "All properties held.".into(),
    ] {
        assert!(out.contains(&expected), "{expected}: {out}");
    }
    assert!(!expect_exit(&["run", &file(HOLDS)], 0).contains("Digest"));
}

#[test]
fn a_violated_property_is_reported_with_servers_values_and_events_and_ends_with_1() {
    let out = expect_exit(&["run", &file(BROKEN)], 1);
    for expected in [
        "off: oneVotePerTerm",
        "Election Safety was violated at",
        "Term 2 has two leaders",
        "S1",
        "S3",
        "- event",
    ] {
        assert!(out.contains(expected), "{expected}: {out}");
    }
}

#[test]
fn rules_that_are_named_hold_from_the_start_to_the_end() {
    assert!(
        expect_exit(&["run", &file(BROKEN), "--on", "oneVotePerTerm"], 0).contains("All properties held.")
    );
    let out = expect_exit(&["run", &file(HOLDS), "--off", "commitAfterQuorum"], 1);
    assert!(out.contains("off: commitAfterQuorum"), "{out}");
    // The flags also override rule changes inside the recording.
    let recording = fs::read_to_string(file(HOLDS)).unwrap();
    let folder = folder("rules");
    let switched = recording.replacen(
        "\"actions\": [",
        "\"actions\": [{\"when\":{\"atUs\":1},\"action\":{\"setRules\":{\"off\":[\"preVote\"]}}},",
        1,
    );
    let path = folder.join("switched.json");
    fs::write(&path, switched).unwrap();
    let path = path.to_str().unwrap();
    assert!(
        expect_exit(&["run", path, "--off", "commitAfterQuorum"], 1).contains("Durable Commit was violated")
    );
    expect_exit(&["run", path], 0);
}

#[test]
fn until_cuts_a_run_short_or_lets_it_go_on() {
    let events = |until: &str| {
        let out = expect_exit(&["run", &file(HOLDS), "--until", until], 0);
        let line = out.lines().find(|line| line.contains(" events in ")).expect("how many events");
        line.split(' ').next().unwrap().parse::<u64>().unwrap()
    };
    let [none, short, whole, long] = ["0s", "1s", "5330ms", "20s"].map(events);
    assert!(none == 0 && short < whole && whole < long, "{none} {short} {whole} {long}");
    assert_eq!(events("1000000us"), short);
    assert_eq!(events("0.5m"), events("30s"));
}

#[test]
fn the_trace_that_a_run_writes_is_the_one_that_export_prints() {
    let folder = folder("trace");
    let trace = folder.join("out.ndjson");
    let short = ["--until", "2s"];
    let out =
        expect_exit(&[&["run", &file(HOLDS), "--trace", trace.to_str().unwrap()][..], &short].concat(), 0);
    assert!(out.contains("All properties held."));
    let exported = expect_exit(&[&["export", &file(HOLDS), "--to", "trace"][..], &short].concat(), 0);
    assert_eq!(fs::read_to_string(&trace).unwrap(), exported);
    assert!(exported.lines().count() > 200);
    let other = folder.join("again.ndjson");
    let to_file = ["export", &file(HOLDS), "--to", "trace", "--out", other.to_str().unwrap()];
    assert_eq!(expect_exit(&[&to_file[..], &short].concat(), 0), "");
    assert_eq!(fs::read_to_string(&other).unwrap(), exported);
}

#[test]
fn a_recording_comes_from_standard_input_as_well() {
    let mut child = command(&["run", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command runs");
    let text = fs::read(file(HOLDS)).unwrap();
    child.stdin.take().expect("it is a pipe").write_all(&text).unwrap();
    let CommandOutput { code, out, .. } = decode_output(child.wait_with_output().unwrap());
    assert_eq!((code, out), (0, expect_exit(&["run", &file(HOLDS)], 0)));
}

#[test]
fn exports_are_in_the_format_that_was_asked_for() {
    let history = expect_exit(&["export", &file(HOLDS), "--to", "history"], 0);
    assert!(
        history
            .starts_with(r#"[{"client":1,"key":"x","op":"put","value":"1","ok":true,"call":400000,"ret":"#)
    );
    let shiviz = expect_exit(&["export", &file(HOLDS), "--to", "shiviz"], 0);
    assert!(shiviz.starts_with("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n"));
    assert!(shiviz.contains("times out and becomes a candidate in term 1"), "events are told in words");
    let paper = expect_exit(&["export", &file(HOLDS), "--to", "trace", "--paper"], 0);
    let header: serde_json::Value = serde_json::from_str(paper.lines().next().unwrap()).unwrap();
    assert_eq!(header["setup"]["options"]["paper"], true);
    assert_eq!(header["setup"]["options"]["maxEntries"], 1);
}

#[test]
fn histories_are_judged() {
    let folder = folder("histories");
    let judged = |text: &str, more: &[&str]| {
        let path = folder.join("history.json");
        fs::write(&path, text).unwrap();
        let CommandOutput { code, out, err } =
            wavetank(&[&["check-history", path.to_str().unwrap()], more].concat());
        assert_eq!(err, "");
        (code, out)
    };
    let history = expect_exit(&["export", &file(HOLDS), "--to", "history"], 0);
    assert_eq!(judged(&history, &[]), (0, "14 operations: linearizable.\n".into()));
    let stale = r#"[{"client":1,"key":"x","op":"put","value":"1","ok":true,"call":0,"ret":10},
        {"client":2,"key":"x","op":"get","out":null,"ok":true,"call":20,"ret":30}]"#;
    let (code, out) = judged(stale, &[]);
    assert_eq!(
        (code, out.as_str()),
        (
            1,
            "2 operations: not linearizable.\n\
             C2's ‘get x’ (called at 20 µs, returned nothing at 30 µs) does not fit anywhere among the operations on ‘x’. In the \
             longest valid order, the value after C1's x = 1 (called at 0 µs, returned ‘OK’ at 10 µs) is ‘1’.\n\
             The longest valid order found has 1 of the 2 operations on ‘x’:\n  \
             C1's x = 1 (called at 0 µs, returned ‘OK’ at 10 µs)\nEvery key was assumed to be empty at the start. If not, use --initial VALUE.\n"
        )
    );
    let (code, out) = judged(stale, &["--steps", "0"]);
    assert_eq!(code, 3);
    assert_eq!(
        out,
        "2 operations: undecided.\n\
         0 steps were not enough for ‘x’. Raise --steps, or leave it out.\n\
         Linearizable so far: 0 of 1 key, after 0 steps.\n"
    );
    let (code, out) = judged(stale, &["--memory", "1kB"]);
    assert_eq!(code, 1, "nothing was to be remembered: {out}");
    let overlapping = stale.replace("20", "5").replace("\"client\":2", "\"client\":1");
    let (code, out) = judged(&overlapping, &[]);
    assert!(code == 0 && out.contains("Warning: a client sends one request at a time"), "{out}");
    fs::write(folder.join("empty.json"), "[]").unwrap();
    let CommandOutput { code, out, err } =
        wavetank(&["check-history", folder.join("empty.json").to_str().unwrap()]);
    assert!((code, out.as_str()) == (2, "") && err.contains("no client operations"), "{err}");
}

#[test]
fn judgements_are_printed_as_json_with_the_orders() {
    let folder = folder("judgements");
    let judged = |text: &str, more: &[&str]| -> (i32, serde_json::Value) {
        let path = folder.join("history.json");
        fs::write(&path, text).unwrap();
        let args = [&["check-history", path.to_str().unwrap(), "--json"], more].concat();
        let CommandOutput { code, out, .. } = wavetank(&args);
        (code, serde_json::from_str(&out).unwrap_or_else(|why| panic!("{why}: {out}")))
    };
    let history = |read: &str| {
        format!(
            r#"[{{"client":0,"key":"x","op":"put","value":"1","call":0,"ret":null}},
                {{"client":0,"key":"x","op":"put","value":"2","call":0,"ret":null}},
                {{"client":1,"key":"x","op":"get","out":"2","ok":true,"call":10,"ret":20}},
                {{"client":1,"key":"x","op":"get","out":"1","ok":true,"call":30,"ret":40}},
                {{"client":1,"key":"y","op":"get","out":{read},"ok":true,"call":50,"ret":60}}]"#
        )
    };
    let (code, line) = judged(&history("null"), &[]);
    assert_eq!(code, 0);
    let wanted = serde_json::json!({
        "format": "wavetank-check-history", "version": 1, "operations": 5, "verdict": "linearizable",
        "sentence": null,
        "keys": [
            { "key": "x", "order": [1, 2, 0, 3], "fitsNowhere": [], "bound": null },
            { "key": "y", "order": [4], "fitsNowhere": [], "bound": null },
        ],
        "keysJudged": 2, "steps": line["steps"], "remarks": [],
    });
    assert_eq!(line, wanted);
    let (code, line) = judged(&history("\"3\""), &[]);
    assert_eq!((code, &line["verdict"]), (1, &"notLinearizable".into()));
    let y = serde_json::json!([{ "key": "y", "order": [], "fitsNowhere": [4], "bound": null }]);
    assert_eq!(line["keys"], y);
    assert!(line["sentence"].as_str().unwrap().contains("cannot produce ‘3’"), "{line}");
    let (code, line) = judged(&history("null"), &["--steps", "1"]);
    assert_eq!((code, &line["verdict"], &line["keysJudged"]), (3, &"undecided".into(), &1.into()));
    assert_eq!((&line["keys"][0]["key"], &line["keys"][0]["bound"]), (&"x".into(), &"steps".into()));
}

#[test]
fn fuzzing_finds_nothing_in_raft_and_shows_that_it_was_not_idle() {
    let out = expect_exit(&["fuzz", "--seeds", "0..6", "--plan", "all", "--length", "10s", "--counts"], 0);
    // Each run has 10 s of faults, and 20 s to recover.
    assert!(out.contains("\nSeeds 0..6 (") && out.contains(": 6 runs, 3 simulated minutes.\n"), "{out}");
    for counted in ["crashes", "partitions", "messages lost", "terms with a leader", "entries committed"] {
        let line =
            out.lines().find(|line| line.ends_with(counted)).unwrap_or_else(|| panic!("{counted}: {out}"));
        assert!(line.trim().split(' ').next().unwrap().parse::<u64>().unwrap() > 0, "{line}");
    }
    assert!(out.ends_with("All properties held.\n"), "{out}");
}

#[test]
fn one_simulated_minute_is_singular() {
    let out = expect_exit(&["fuzz", "--seeds", "0..3", "--servers", "3", "--length", "1s"], 0);
    assert!(out.contains(": 3 runs, 1 simulated minute.\n"), "{out}");
}

#[test]
fn what_fuzzing_finds_comes_back_by_its_seed_and_by_its_recording() {
    let found = folder("fuzz").join("found.json");
    let fuzz_args =
        ["fuzz", "--seeds", "3..20", "--length", "5s", "--off", "commitAfterQuorum", "--servers", "3"];
    let out = expect_exit(&[&fuzz_args[..], &["--out", found.to_str().unwrap()]].concat(), 1);
    let again = out
        .lines()
        .find_map(|line| line.strip_prefix("To repeat it: wavetank "))
        .expect("how to do it again");
    let findings = |out: &str| out.split_once("\n\n").unwrap().1.to_string();
    assert_eq!(findings(&expect_exit(&again.split(' ').collect::<Vec<_>>(), 1)), findings(&out));
    let run = expect_exit(&["run", found.to_str().unwrap()], 1);
    let falls = |text: &str| text.lines().find(|line| line.contains(" was violated at ")).map(str::to_string);
    assert_eq!(falls(&run), falls(&out));
}

#[test]
fn shards_share_the_seeds_and_the_result_does_not_depend_on_cores() {
    let result = |more: &[&str]| {
        let fuzz_args =
            ["fuzz", "--seeds", "0..10", "--length", "3s", "--off", "commitAfterQuorum", "--all", "--json"];
        let out = expect_exit(&[&fuzz_args[..], more].concat(), 1);
        assert_eq!(out.lines().count(), 1);
        serde_json::from_str::<serde_json::Value>(&out).unwrap()
    };
    let whole = result(&[]);
    assert_eq!(whole, result(&["--threads", "1"]));
    assert_eq!((&whole["format"], &whole["version"]), (&"wavetank-fuzz".into(), &1.into()));
    assert!(whole["first"]["violation"]["sentence"].is_string(), "{whole}");
    let parts = ["1/3", "2/3", "3/3"].map(|shard| result(&["--shard", shard]));
    let ends: Vec<_> = parts.iter().map(|part| part["seeds"].clone()).collect();
    assert_eq!(serde_json::json!(ends), serde_json::json!([["0", "3"], ["3", "6"], ["6", "10"]]));
    for what in ["runs", "hits", "simulatedUs"] {
        let sum: u64 = parts.iter().map(|part| part[what].as_u64().unwrap()).sum();
        assert_eq!(whole[what], sum, "{what}");
    }
}

#[test]
fn how_faults_end_can_be_chosen_and_is_part_of_how_to_do_it_again() {
    let fuzz_args = ["fuzz", "--seeds", "0..12", "--length", "3s", "--all", "--json", "--off", "prevLogTerm"];
    let result = |ending: &str| {
        let out = expect_exit(&[&fuzz_args[..], &["--ending", ending]].concat(), 1);
        serde_json::from_str::<serde_json::Value>(&out).unwrap()
    };
    let (everyone, majority) = ("storms that ended for everyone", "storms that ended for a majority");
    let table =
        [("drawn", true, true), ("healed", true, false), ("majority", true, true), ("never", false, false)];
    for (ending, for_everyone, for_majority) in table {
        let json = result(ending);
        let some = |what: &str| json["counts"][what].as_u64().is_some_and(|times| times > 0);
        assert_eq!(json["ending"], ending);
        // In a cluster of one or two, the only majority is all servers.
        assert_eq!((some(everyone), some(majority)), (for_everyone, for_majority), "{json}");
        let again = json["first"]["again"].as_str().expect("the rule is broken");
        assert_eq!(again.contains(&format!("--ending {ending}")), ending != "drawn", "{again}");
    }
}

#[test]
fn paper_restricts_fuzzing_too() {
    let fuzz_args = ["fuzz", "--seeds", "0..4", "--length", "10s", "--plan", "all", "--json"];
    let counts = |more: &[&str]| {
        let out = expect_exit(&[&fuzz_args[..], more].concat(), 0);
        serde_json::from_str::<serde_json::Value>(&out).unwrap()["counts"].clone()
    };
    let (free, paper) = (counts(&[]), counts(&["--paper"]));
    for beyond in ["servers started", "questions before standing", "configurations delivered"] {
        assert!(free[beyond].as_u64() > Some(0), "{beyond}: {free}");
        assert!(paper.get(beyond).is_none_or(|times| times == 0), "{beyond}: {paper}");
    }
}

#[test]
fn a_search_prints_the_shortest_run_and_writes_it_as_a_recording() {
    let found = folder("search").join("found.json");
    let search = ["search", "--goal", "violated(ElectionSafety)", "--off", "oneVotePerTerm"];
    let out = expect_exit(&[&search[..], &["--out", found.to_str().unwrap()]].concat(), 0);
    assert!(out.starts_with("Found in 4 moves"), "{out}");
    assert!(out.contains("  4. ") && !out.contains("  5. "), "{out}");
    assert!(out.contains("becomes leader in term 1"), "{out}");
    assert!(expect_exit(&["run", found.to_str().unwrap()], 1).contains("Election Safety was violated"));
    let from = ["search", "--goal", "leaders >= 2", "--from", found.to_str().unwrap()];
    assert!(expect_exit(&from, 0).starts_with("The goal holds at the start."));
}

#[test]
fn a_search_that_finds_nothing_says_how_far_it_looked_and_ends_with_1_or_where_a_bound_ended_it_with_3() {
    let goal = ["search", "--goal", "violated(ElectionSafety)"];
    let bounds = ["--terms", "2", "--logs", "1", "--restarts", "0"];
    let out = expect_exit(&[&goal[..], &bounds].concat(), 1);
    assert!(
        out.starts_with(
            "Not found: no run within these limits reaches the goal (terms ≤ 2, log length ≤ 1, "
        ),
        "{out}"
    );
    let out = expect_exit(&[&goal[..], &["--max", "3"]].concat(), 3);
    assert!(out.starts_with("Not found within 3 moves"), "{out}");
    let out = expect_exit(&[&goal[..], &["--memory", "1MiB"]].concat(), 3);
    assert!(out.contains("used all of its memory"), "{out}");
    // Even a tiny memory limit is printed exactly.
    for (given, expected) in
        [("1KiB", "1 KiB"), ("1000b", "1000 bytes"), ("0GiB", "0 bytes"), ("1.5KiB", "1536 bytes")]
    {
        let out = expect_exit(&[&goal[..], &["--memory", given]].concat(), 3);
        assert!(
            out.starts_with("Not found within 0 moves") && out.contains(&format!("memory ({expected});")),
            "{out}"
        );
    }
    let finer = [&goal[..], &["--grain", "message", "--max", "4", "--off", "oneVotePerTerm"]].concat();
    assert!(expect_exit(&finer, 3).contains("messages in flight"));
}

#[test]
fn a_search_begins_in_any_state() {
    let search = |state: &str, goal: &str, code| {
        expect_exit(&["search", "--max", "3", "--state", state, "--goal", goal], code)
    };
    // From the beginning it would take an election and two requests.
    let out = search("S1:L2 12 c2 / S2:F2 12 / S3:F1 1", "commit(S2) = 2", 0);
    assert!(out.starts_with("Found in 1 move ("), "{out}");
    // S3 lacks an entry that the others have.
    let out = search("S1:F2 12 c2 / S2:F2 12 / S3:F2 1", "role(S3) = leader and last(S3) = 1", 3);
    assert!(out.starts_with("Not found"), "{out}");
}

#[test]
fn a_recording_shrinks_to_what_still_violates_the_property() {
    let folder = folder("shrink");
    let [large, small] =
        ["large.json", "small.json"].map(|name| folder.join(name).to_str().unwrap().to_string());
    let fuzz_args =
        ["fuzz", "--seeds", "0..20", "--length", "10s", "--off", "commitAfterQuorum", "--servers", "3"];
    expect_exit(&[&fuzz_args[..], &["--out", &large]].concat(), 1);
    let out = expect_exit(&["shrink", &large, "--out", &small], 0);
    assert!(out.starts_with("Shrunk from ") && out.contains("Durable Commit was violated"), "{out}");
    let [before, after] =
        [&large, &small].map(|path| Recording::from_json(&fs::read_to_string(path).unwrap()).unwrap());
    assert!(after.actions.len() < before.actions.len() && after.end < before.end, "{out}");
    assert!(expect_exit(&["run", &small], 1).contains("Durable Commit was violated"));
    // Without `--out`, the recording is printed.
    let printed = expect_exit(&["shrink", &large, "--property", "durable-commit"], 0);
    assert_eq!(Recording::from_json(&printed).unwrap(), after);
    let out = expect_exit(&["shrink", &large, "--goal", "leaders = 1", "--out", &small], 0);
    assert!(out.starts_with("Shrunk from "), "{out}");
    assert!(expect_exit(&["shrink", &file(HOLDS)], 1).contains("No property is violated"));
    assert!(
        expect_exit(&["shrink", &large, "--property", "ElectionSafety"], 1)
            .contains("Election Safety is not violated")
    );
    // At the limit of replays, the smallest recording so far is written or printed.
    let out = expect_exit(&["shrink", &large, "--replays", "1", "--out", &small], 3);
    assert!(out.contains("The limit of replays was reached"), "{out}");
    let first = Recording::from_json(&fs::read_to_string(&small).unwrap()).unwrap();
    assert!(first.end <= before.end && first.actions.len() > after.actions.len());
    let CommandOutput { code, out, err } = wavetank(&["shrink", &large, "--replays", "1"]);
    assert_eq!((code, Recording::from_json(&out).unwrap()), (3, first));
    assert!(err.contains("The limit of replays was reached"), "{err}");
}

#[test]
fn all_rules_are_listed_with_their_sources() {
    let out = expect_exit(&["rules"], 0);
    let names: Vec<&str> = out.lines().filter_map(|line| line.split_whitespace().next()).collect();
    let all: Vec<&str> = wavetank::raft::Rule::ALL.iter().map(|rule| rule.name()).collect();
    assert_eq!(names, all);
    assert!(out.contains("§5.4.2") && out.contains("a server votes for at most one candidate per term"));
}

/// A reader may close the pipe at any time, which must cause neither an error nor a panic.
#[test]
fn a_closed_pipe_ends_every_command_quietly() {
    let long = folder("pipe").join("long.json");
    let (setup, actions) = chaos::plan(Seed(5), 5, 30_000_000);
    let mut run = Run::new(&setup).unwrap();
    for (at_us, action) in actions {
        run.run_until(at_us);
        let _ = run.act(action);
    }
    fs::write(&long, run.recording().to_json()).unwrap();
    let long = long.to_str().unwrap();
    let cases: [(&[&str], i32); 11] = [
        (&["export", long, "--to", "trace"], 0),
        (&["export", long, "--to", "shiviz"], 0),
        (&["rules"], 0),
        (&["--help"], 0),
        (&["run", &file(BROKEN)], 1),
        (&["search", "--goal", "leaders >= 1"], 0),
        (&["search", "--goal", "leaders >= 1", "--max", "0"], 3),
        (&["reach", "S1:L1 / S2:F1 / S3:F0", "--json"], 0),
        (&["shrink", &file(BROKEN)], 0),
        (&["run", &file(HOLDS), "--trace", "-"], 0),
        (&["fuzz", "--seeds", "0..2", "--length", "1s", "--json"], 0),
    ];
    for (arguments, code) in cases {
        let mut child =
            command(arguments).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it runs");
        let mut out = child.stdout.take().expect("it is a pipe");
        if arguments[0] == "export" {
            // Read only the start, as `head` does.
            out.read_exact(&mut [0; 100]).unwrap();
        }
        drop(out);
        let CommandOutput { code: ended, err, .. } = decode_output(child.wait_with_output().unwrap());
        assert_eq!((ended, err.as_str()), (code, ""), "{arguments:?}");
    }
}

#[test]
fn the_program_has_a_version_and_help_for_its_commands() {
    let help = expect_exit(&["--help"], 0);
    assert_eq!(expect_exit(&["--version"], 0), format!("wavetank {}\n", env!("CARGO_PKG_VERSION")));
    for command in ["run", "fuzz", "search", "reach", "shrink", "export", "check-history", "rules"] {
        assert!(help.contains(&format!("\n  {command} ")), "{command}");
        let own = expect_exit(&[command, "--help"], 0);
        assert!(own.contains("Usage: wavetank ") && own.contains("--help"), "{own}");
    }
}
