//! `wavetank open`.

use super::{expect_exit, file, folder, wavetank};
use serde_json::Value;
use std::fs;

/// Opens an OVSDB cluster with that file for its second server.
fn open(second: &str, options: &[&str], code: i32) -> String {
    let [a, b, c] =
        ["replaced/a", second, "replaced/c"].map(|name| file(&format!("tests/data/foreign/ovsdb/{name}.db")));
    expect_exit(&[&["open", &a, &b, &c], options].concat(), code)
}

#[test]
fn a_healthy_cluster_ends_with_0_and_says_what_cannot_be_judged() {
    let out = open("replaced/b", &[], 0);
    for expected in ["a: term 3, leader", "Log Matching held", "Up-to-date votes cannot be judged"] {
        assert!(out.contains(expected), "{expected}: {out}");
    }
    let json: Value = serde_json::from_str(&open("replaced/b", &["--json"], 0)).unwrap();
    assert_eq!(json["accounts"][0]["standings"][0]["commit"], 10);
}

#[test]
fn a_violation_ends_with_1_and_names_its_lines() {
    let out = open("seeded/vote", &[], 1);
    let (_, after) = out.split_once("One Vote was violated. b voted twice in term 2").expect(&out);
    assert_eq!(after.lines().skip(1).take_while(|line| line.contains("vote.db, line ")).count(), 2, "{out}");
}

#[test]
fn a_history_of_any_kind_is_sent_to_the_command_that_judges_it() {
    let path = folder("open-history").join("history").display().to_string();
    for history in [
        r#"{"client":1,"key":"x","op":"get","call":0,"ret":null}"#,
        "{:process 0, :type :invoke, :f :write, :value 1}",
        r#"[{"ClientId":0,"Input":{"Op":0},"Call":1,"Output":{},"Return":2}]"#,
    ] {
        fs::write(&path, history).unwrap();
        let output = wavetank(&["open", &path]);
        assert!(
            output.code == 2 && output.err.contains("`wavetank check-history`"),
            "{history}: {}",
            output.err
        );
    }
}

#[test]
fn a_goal_decides_the_exit_code() {
    for (goal, code, expected) in [
        ("committed(9)", 0, "first holds at"),
        ("committed(99)", 1, "does not hold at any moment"),
        ("applied(S1) > 0", 3, "do not determine ‘applied’"),
    ] {
        let out = open("replaced/b", &["--goal", goal], code);
        assert!(out.contains(expected) && out.contains("S2 = b"), "{out}");
    }
    let output = wavetank(&["open", &file("tests/data/foreign/ovsdb/replaced/a.db"), "--goal", "up(S4)"]);
    assert!(output.code == 2 && output.err.contains("there is no S4"), "{}", output.err);
}

#[test]
fn past_a_limit_it_ends_with_3_and_names_the_limit() {
    let folder = file("tests/data/foreign/made/past-the-limit");
    for more in [&[][..], &["--goal", "leaders > 5"]] {
        let output = wavetank(&[&["open", &folder], more].concat());
        assert!(output.code == 3 && output.err.contains("256 Raft groups"), "{}", output.err);
        assert!(!output.out.contains(" held ("), "{}", output.out);
    }
}

#[test]
fn every_file_is_in_the_report_or_left_out_by_name() {
    let logs = folder("open-mixed");
    fs::create_dir_all(logs.join(".git")).unwrap();
    let no_term = "2026/03/09 09:00:00 [WARN] raft: Election timeout reached, restarting election\n";
    let others = [
        ("empty.log", ""),
        ("notes.txt", "milk"),
        (".hidden.log", no_term),
        ("history.edn", "{:process 0, :type :invoke, :f :write, :value 1}"),
        ("quiet-1.log", no_term),
        ("quiet-2.log", no_term),
    ];
    others.iter().for_each(|(name, text)| fs::write(logs.join(name), text).unwrap());
    let expect_all_named = |code: i32| {
        let output = wavetank(&["open", &logs.display().to_string()]);
        assert_eq!(output.code, code, "{}", output.err);
        let said = output.out + &output.err;
        for entry in fs::read_dir(&logs).unwrap() {
            let path = entry.unwrap().path().display().to_string();
            assert!(said.contains(&path), "{path}: {said}");
        }
    };

    expect_all_named(2);
    fs::copy(file("tests/data/foreign/ovsdb/replaced/a.db"), logs.join("a.db")).unwrap();
    expect_all_named(0);
}

#[test]
fn check_history_refuses_a_second_file_by_name() {
    let history = file("tests/data/foreign/made/histories/overlap.json");
    let output = wavetank(&["check-history", &history, "second.json"]);
    assert!(output.code == 2 && output.err.contains("second.json"), "{}", output.err);
}

#[test]
fn an_excerpt_without_a_term_is_told_as_a_story() {
    let path = folder("open-excerpt").join("a.log").display().to_string();
    fs::write(&path, "2026/03/09 09:00:00 [WARN] raft: Failed to contact quorum of nodes, stepping down\n")
        .unwrap();
    let output = wavetank(&["open", &path]);
    let (files, story) = output.out.split_once("What happened\n").expect(&output.err);
    assert!(files.contains(", 1 event") && story.contains("cannot reach a majority"), "{}", output.out);
    assert!(output.code == 2 && output.err.contains("no verdict") && !output.err.contains("majority"));

    let json = wavetank(&["open", &path, "--json"]);
    assert_eq!((json.code, json.out.as_str(), json.err), (2, "", output.out + &output.err));
}

#[test]
fn properties_that_cannot_be_judged_take_one_line() {
    let path = folder("open-undecided").join("a.log").display().to_string();
    fs::write(&path, "2026-03-09 09:00:01.000000 I | raft: a1 became follower at term 5\n").unwrap();
    let out = expect_exit(&["open", &path], 0);
    assert!(
        out.ends_with("properties\n  9 of 9 properties cannot be judged from these files; --all says why.\n"),
        "{out}"
    );
    assert!(expect_exit(&["open", &path, "--all"], 0).contains("One Vote cannot be judged: these files"));
}

#[test]
fn a_leader_that_has_stepped_down_does_not_lead_again_by_asking_for_pre_votes() {
    let path = folder("open-stepped-down").join("a.log").display().to_string();
    let lines = [
        "a1 became leader at term 1",
        "a1 became follower at term 2",
        "raft.node: a1 lost leader a1 at term 2",
        "a1 became leader at term 3",
        "a1 became follower at term 3",
        "raft.node: a1 lost leader a1 at term 3",
        "a1 became pre-candidate at term 3",
    ];
    fs::write(&path, lines.map(|line| format!("2026-03-09 09:00:01.000000 I | raft: {line}\n")).concat())
        .unwrap();
    let out = expect_exit(&["open", &path], 0);
    assert!(out.contains("a1: term 3, precandidate"), "{out}");
    assert!(out.contains("a1 steps down") && !out.contains("no longer has a1"), "{out}");
}

#[test]
fn an_excerpt_says_why_a_vote_was_refused_and_guesses_no_earlier_role() {
    let path = folder("open-refusal").join("a.log").display().to_string();
    let tell = |index: u32| {
        let lines = [
            "a1 [term: 4] received a MsgVote message with higher term from b2 [term: 5]",
            "a1 became follower at term 5",
            &format!(
                "a1 [logterm: 4, index: 20, vote: 0] rejected MsgVote from b2 [logterm: 4, index: {index}] at term 5"
            ),
            "raft.node: a1 lost leader c3 at term 5",
        ];
        fs::write(&path, lines.map(|line| format!("2026-03-09 09:00:01.000000 I | raft: {line}\n")).concat())
            .unwrap();
        expect_exit(&["open", &path], 0)
    };
    let out = tell(9);
    assert!(out.contains("denies its vote to b2, because it has a more up-to-date log"), "{out}");
    assert!(out.starts_with("etcd: 3 servers") && !out.contains("steps down"), "{out}");
    assert!(!tell(20).contains("more up-to-date log"));
}
