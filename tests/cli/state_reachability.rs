//! Typed states on the command line: why some are unreachable, and runs that lead to the others.

use super::{CommandOutput, expect_exit, folder, wavetank};
use std::fs;
use wavetank::timeline::{Recording, Run};

/// Two logs with an entry of term 3, and different entries before it.
const IMPOSSIBLE: &str = "S1:F3 1122 / S2:F3 113 / S3:F3 11223";
const AGAINST: &str = "With all rules on, Raft cannot reach this state from a fresh cluster of these servers:
  - The entries from term 3 begin at index 3 on S2 but at index 5 on S3. A single leader appended them all, one after the other (§5.3).\n";
/// S1 created the entry but is a follower in the same term, which requires a restart.
const RESTARTED: &str = "S1:F1 1 / S2:F1 / S3:F0";

#[test]
fn a_search_from_a_state_that_no_run_leads_to_says_so_and_goes_on() {
    let folder = folder("impossible");
    let [found, away] = ["found.json", "away.json"].map(|name| folder.join(name).display().to_string());
    let search = ["search", "--goal", "canWin(S3)", "--max", "0"];
    let CommandOutput { code, out, err } =
        wavetank(&[&search[..], &["--state", IMPOSSIBLE, "--out", &found]].concat());
    assert_eq!((code, out.lines().next()), (0, Some("The goal holds at the start.")));
    assert!(out.ends_with("that state cannot occur, so neither can a run from it.\n"), "{out}");
    assert_eq!(err, format!("wavetank: --state: {AGAINST}"));
    // The recording starts there as well.
    let CommandOutput { code, out, err } = wavetank(&[&search[..], &["--from", &found]].concat());
    assert_eq!((code, out.as_str()), (0, "The goal holds at the start.\n"));
    assert_eq!(err, format!("wavetank: {found}: {AGAINST}"));
    assert!(expect_exit(&["run", &found], 0).contains(&format!("Initial state: {AGAINST}")));
    // A reachable state causes no warning.
    expect_exit(&["search", "--goal", "canWin(S1)", "--max", "0", "--state", RESTARTED, "--out", &away], 0);
    assert!(!expect_exit(&["run", &away], 0).contains("Initial state"));
}

#[test]
fn no_run_is_looked_for_to_a_state_that_something_speaks_against() {
    assert_eq!(expect_exit(&["reach", IMPOSSIBLE], 1), format!("Unreachable: {AGAINST}"));
    let json = expect_exit(&["reach", IMPOSSIBLE, "--json"], 1);
    let line: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(json.lines().count(), 1);
    assert_eq!((&line["format"], &line["version"]), (&"wavetank-reach".into(), &1.into()));
    assert_eq!((&line["state"], &line["found"]), (&IMPOSSIBLE.into(), &false.into()));
    assert_eq!(line["objections"].as_array().map(Vec::len), Some(1));
    assert_eq!(line["recording"], serde_json::Value::Null);
    // The state becomes reachable when the rule that forbids it is off.
    let two = ["reach", "S1:L1 / S2:L1 / S3:F1", "--off", "oneVotePerTerm"];
    let CommandOutput { code, out, err } = wavetank(&two);
    assert!(code == 0 && out.starts_with("Found in 4 moves ("), "{out}");
    assert!(err.contains("both leaders for term 1"), "{err}");
    assert!(out.contains("Election Safety was violated"), "{out}");
}

/// Asserts that `reach` prints its steps, and writes a run that ends in the state.
#[track_caller]
fn leads_there(state: &str, more: &[&str], begins: &str) {
    let found = folder("reach").join("found.json").display().to_string();
    let out = expect_exit(&[&["reach", state, "--out", &found][..], more].concat(), 0);
    assert!(out.starts_with(begins), "{state}: {out}");
    let steps = out.lines().filter(|line| line.get(3..5) == Some(". ")).count();
    assert!(out.contains(&format!("in {steps} moves")), "{state}: {out}");
    let recording = Recording::from_json(&fs::read_to_string(&found).unwrap()).unwrap();
    assert_eq!(Run::replay(&recording).unwrap().shorthand(), state);
    let json = expect_exit(&[&["reach", state, "--json"][..], more].concat(), 0);
    let line: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!((&line["found"], line["words"].as_str()), (&true.into(), Some(out.as_str())));
    assert_eq!(line["recording"], serde_json::to_value(&recording).unwrap());
}

#[test]
fn a_run_that_leads_to_a_state_is_reported_and_written() {
    // A student's doubt: how does S3 come to term 3 if only S2 has an entry of term 2?
    leads_there("S1:F3 1 / S2:F2 112 / S3:F3 113", &[], "Reached in 16 moves. ");
    leads_there("S1:L1 1 c1 / S2:F1 1 / S3:x0", &[], "Reached in 5 moves. ");
    leads_there(RESTARTED, &["--shortest"], "Found in ");
    leads_there("S1:F1 / S2:L1 / S3:x1", &["--shortest"], "Found in ");
    leads_there("S1:L1 / S2:F1 / S3:F0", &["--grain", "message"], "Found in ");
    assert_eq!(
        expect_exit(&["reach", "S1 / S2 / S3"], 0),
        "This is the state of servers that have never run.\n"
    );
}

#[test]
fn where_no_run_is_found_it_is_reported_how_far_it_was_looked_and_how_to_look_further() {
    for (limits, expected) in [
        (
            &["--restarts", "0"][..],
            &[
                "Not found: nothing rules this state out",
                "terms ≤ 1, log length ≤ 1, restarts ≤ 0",
                "use --terms 2 --logs 2 --restarts 1 --messages 2, or --grain message",
            ][..],
        ),
        (&["--max", "2"], &["Not found within 2 moves", "raise --max"]),
        (&["--memory", "1MiB"], &["used all of its memory", "raise --memory", "--restarts 0 --messages 0"]),
    ] {
        let code = if limits[0] == "--restarts" { 1 } else { 3 };
        let out = expect_exit(&[&["reach", RESTARTED, "--shortest"][..], limits].concat(), code);
        for expected in expected {
            assert!(out.contains(expected), "{limits:?}: {expected} is not in\n{out}");
        }
    }
}

/// Five servers have far more states than three, so the search needs tight bounds to reach its goal.
#[test]
fn a_search_whose_memory_is_full_says_which_closer_bounds_to_try() {
    let state = "S1:F2 12 / S2:F2 12 / S3:F2 1 / S4:F1 1 / S5:F1 1";
    let search = |memory: &str, closer: &[&str], code| {
        let goal = ["search", "--state", state, "--goal", "committed(2 of term 2)"];
        expect_exit(&[&goal[..], &["--threads", "1", "--memory", memory], closer].concat(), code)
    };
    let out = search("24MiB", &[], 3);
    let closer = ["--terms", "3", "--logs", "3", "--restarts", "0", "--messages", "0"];
    assert!(out.contains("used all of its memory"), "{out}");
    assert!(out.contains(&format!("try {}.\n\nThe search started", closer.join(" "))), "{out}");
    assert!(search("24MiB", &closer, 0).starts_with("Found in 7 moves"));
    // No tighter bounds are suggested if they are tight already.
    let out = search("1MiB", &closer, 3);
    assert!(out.contains("used all of its memory") && !out.contains("try "), "{out}");
}

#[test]
fn a_search_says_which_terms_it_assumed_and_whether_they_can_occur() {
    let search = |state| ["search", "--goal", "role(S1) = leader", "--state", state];
    let CommandOutput { out, err, .. } = wavetank(&search("S1:L3 113 / S2 11 / S3 12"));
    let possible = "S1:L3 113 / S2:F3 11 / S3:F2 12";
    for words in ["assumed: S2 in term 1, S3 in term 2.", "that state cannot occur", possible] {
        assert!(out.contains(words), "{words}\n{out}");
    }
    assert!(err.contains("only S1 has reached term 3"), "{err}");

    let out = expect_exit(&[&search(possible)[..], &["--json"]].concat(), 0);
    let json: serde_json::Value = out.parse().unwrap();
    let note = "These votes are assumed, since otherwise a second leader could be elected in the same term: S2 for S1.";
    let start = serde_json::json!({"state": "S1:L3 113 / S2:F3 11 v1 / S3:F2 12", "notes": [note], "canOccur": true, "instead": null});
    assert_eq!(json["start"], start);
    assert_eq!(wavetank(&search("S1: 1 1\nS2: 1\nBob: 1 1")).code, 2);
}

#[test]
fn a_sheet_reads_a_file_and_first_shows_what_it_read() {
    let path = folder("sheet-file").join("logs.txt").display().to_string();
    assert!(wavetank(&["sheet", &path]).err.contains("can't be read"));
    fs::write(&path, "Question 2\n\nS1 (leader, term 2): 1 2 c1\nS2: -\nS3: *\n").unwrap();

    let reading = "How did Wavetank interpret the state?
  S1: leader, term 2, commitIndex 1, log 1 2.
  S2: follower, empty log.
  S3: follower, any log.
  Line 1, ‘Question 2’, was skipped: it is not written like a server's row.\n\nCan this";
    let out = expect_exit(&["sheet", &path], 0);
    assert!(out.starts_with(reading) && out.matches("Question 2").count() == 1, "{out}");

    let json: serde_json::Value = expect_exit(&["sheet", &path, "--json"], 0).parse().unwrap();
    let server =
        serde_json::json!({"name": "S1", "role": "leader", "term": 2, "commitIndex": 1, "log": [1, 2]});
    let line = serde_json::json!({"number": 1, "text": "Question 2", "skipped": "noServer", "unused": []});
    assert_eq!((&json["read"][0], &json["lines"][0]), (&server, &line));
    assert!(wavetank(&["reach", &path, "--out", &path]).err.contains("this is the input file"));
}
