//! A verdict comes last, and says what it does not rest on.

use super::{expect_exit, folder, wavetank};
use std::fs;
use wavetank::timeline::RunDocument;

fn run(line: &str, code: i32) -> String {
    expect_exit(&Vec::from_iter(line.split(' ')), code)
}

#[test]
fn fuzz_needs_no_seeds_and_prints_its_counters_only_on_request() {
    let out = run("fuzz --length 100ms --ending never", 0);
    assert!(
        out.starts_with("Seeds 0..100 ")
            && out.ends_with("All properties held.\n")
            && out.lines().count() == 3,
        "{out}"
    );
    let out = run("fuzz --seeds 0..3 --length 5s --plan all --counts", 0);
    assert!(out.contains(" writes to disks\n") && !out.contains("hand") && out.ends_with("held.\n"), "{out}");
}

#[test]
fn a_rule_that_was_never_used_gets_no_all_clear() {
    let fuzz = "fuzz --seeds 0..2 --length 2s --plan figure2 --off jointPhase";
    let shards = folder("untested-rule").display().to_string();
    for out in [
        run(fuzz, 0),
        expect_exit(&Vec::from_iter(fuzz.split(' ').chain(["--out-dir", &shards])), 0),
        expect_exit(&["merge", &shards], 0),
        run("search --goal violated --terms 1 --logs 1 --off jointPhase", 1),
    ] {
        assert!(out.contains("needs membership changes") && !out.contains("All properties held"), "{out}");
        assert!(out.ends_with("wavetank fuzz --plan all --off jointPhase\n"), "{out}");
    }
    assert!(run(&format!("{fuzz} --json"), 0).contains(r#""untested":["jointPhase"]"#));
    assert!(
        run("fuzz --seeds 0..2 --length 2s --servers 1 --off oneVotePerTerm", 0)
            .contains("no run reached a decision")
    );
}

#[test]
fn fuzzing_without_a_rule_has_what_that_rule_needs() {
    for rule in ["leaseNeedsStickiness", "jointPhase", "checksumEndsLog"] {
        let out = run(&format!("fuzz --seeds 0..20 --off {rule} --json --finds-ok"), 0);
        assert!(out.contains(r#""untested":[]"#), "{out}");
    }
    let out = run("fuzz --seeds 0..20 --plan figure2 --off jointPhase,oneVotePerTerm,logUpToDate", 1);
    assert!(
        out.lines().any(|line| line.starts_with("To repeat it") && line.contains("--plan figure2")),
        "{out}"
    );
}

#[test]
fn a_search_from_a_typed_state_shows_the_votes_that_it_assumed() {
    let search = |state| wavetank(&["search", "--goal", "violated", "--max", "4", "--state", state]).out;
    let out = search("S1:L2 12 / S2:F2 1 / S3:F1 1");
    assert!(out.starts_with("Not found") && out.contains("S2:F2 1 v1") && out.contains("assumed"), "{out}");
    for state in ["S1:L2 12 / S2:F2 1 v3 / S3:C2 1", "S1:L2 12 / S2:F1 1 / S3:F1 1"] {
        let out = search(state);
        assert!(
            out.contains("The starting state is to blame") && !out.contains("on, that state can occur"),
            "{out}"
        );
    }
}

#[test]
fn a_literal_start_keeps_its_violation_and_gets_the_blame() {
    let path = folder("literal-start").join("a.md").display().to_string();
    let write = |state: &str| {
        let text =
            format!("# A\nminutes: 1\n\nA.\n\n```start\n{state}\nmanual\ntimeout S3\nexchange S3 S2\n```\n");
        fs::write(&path, &text).unwrap();
        text
    };
    let lesson = wavetank::learn::lesson::parse(&write("S1:L2 12 / S2:F2 1 / S3:F1 1")).unwrap();
    let out = expect_exit(&["lesson", "check", &path], 0);
    assert!(out.contains("Election Safety is violated here even with all rules on"), "{out}");
    write(out.lines().find_map(|line| line.split_once("Replace the state with: ")).unwrap().1);
    assert_eq!(expect_exit(&["lesson", "check", &path], 0), format!("{path}: good\n"));

    let link = RunDocument::of(lesson.opening(0).unwrap().recording()).to_link().unwrap();
    assert!(
        expect_exit(&["run", &link], 1).contains("not Raft: a leader has already been elected in term 2")
    );
}

#[test]
fn an_unknown_log_is_not_empty_and_last_indexes_are_no_entries() {
    let answer = |log| expect_exit(&["sheet", &format!("S1: 1 1 2\nS2: {log}\nS3: 1 1")], 0);
    assert_eq!(answer("(unknown)"), answer("*"));
    assert_ne!(answer("(unknown)"), answer("(empty)"));
    let table = "| Server | Last term | Last index |\n| S1 | 2 | 3 |\n| S2 | 2 | 4 |\n| S3 | 1 | 5 |";
    let sheet = expect_exit(&["sheet", table], 0);
    assert!(sheet.contains("S1: follower, last entry at index 3, from term 2."), "{sheet}");
    assert!(sheet.contains("S1 can win") && sheet.contains("S3 cannot win"), "{sheet}");
}

#[test]
fn a_refused_state_is_marked_and_its_rows_are_offered() {
    for command in [&["sheet"][..], &["reach"], &["search", "--goal", "violated", "--state"]] {
        let refused = wavetank(&[command, &["节点1: [1, 1]\n节点2: [1, 1x]"]].concat());
        assert_eq!(refused.code, 2);
        assert!(refused.err.contains("\n  节点2: [1, 1x]\n             ^^\n"), "{}", refused.err);
        assert!(refused.err.ends_with("\n  节点1: 1 1\n  节点2: ?\n"), "{}", refused.err);
    }
}

#[test]
fn a_flag_or_a_word_of_one_command_works_in_the_next() {
    assert_eq!(
        run("measure failover --servers 3 --trials 5", 0),
        run("measure failover --set servers=3 --trials 5", 0)
    );
    let export = |flag| expect_exit(&["export", &super::file(super::BROKEN), flag, "words"], 0);
    assert_eq!(export("--format"), export("--to"));
    assert_eq!(run("help experiment", 0), run("help experiments", 0));
    assert!(run("help lesson", 0).contains("Usage:") && run("help systems", 0).contains("hashicorp"));
    assert!(wavetank(&["fuzz", "--off", "onevote"]).err.contains("oneVotePerTerm"));
}

#[test]
fn an_experiment_with_a_slider_says_that_the_best_value_may_be_untried() {
    assert!(run("measure continent --trials 1", 0).contains("Only these settings were tried"));
    assert!(!run("measure failover --trials 1", 0).contains("Only these"));
}

#[test]
fn a_comparison_of_sizes_says_that_load_is_not_simulated() {
    assert!(run("measure commit --vary servers=3,9 --trials 2", 0).contains("Bandwidth"));
    assert!(!run("measure commit --vary latency=3,9 --trials 2", 0).contains("Bandwidth"));
    assert!(wavetank(&["measure", "failover", "--servers", "2"]).err.contains("It takes 3 servers"));
}

#[test]
fn a_winner_is_not_said_to_need_all_its_crashed_voters() {
    let sheet = expect_exit(&["sheet", "S1:x 11 / S2:x 11 / S3 1"], 0);
    assert!(sheet.contains("S1, S2 and S3, but not while S1 and S2 are all down."), "{sheet}");
}

#[test]
fn a_repair_says_when_it_rests_on_a_term_that_was_not_given() {
    let is_said = |state| {
        expect_exit(&["sheet", state], 0).contains("If it is instead still the leader for term 2, S3 rejects")
    };
    assert!(is_said("S1:L 12 / S2 12 / S3:F5 1"));
    assert!(!is_said("S1:L6 12 / S2 12 / S3:F5 1") && !is_said("S1:L 12 / S2 12 / S3:F2 1"));
}
