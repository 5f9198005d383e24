//! All commands use the same words, and explain those that are not Raft's.

use super::{expect_exit, folder, wavetank};
use std::fs;

fn run(line: &str, code: i32) -> String {
    expect_exit(&Vec::from_iter(line.split(' ')), code)
}

/// Returns the error of a command.
#[track_caller]
fn refuse(arguments: &[&str]) -> String {
    let output = wavetank(arguments);
    assert_eq!(output.code, 2, "{}", output.out);
    output.err
}

fn write(name: &str, text: &str) -> String {
    let path = folder(&format!("vocabulary-{name}")).join(name);
    fs::write(&path, text).unwrap();
    path.display().to_string()
}

#[test]
fn the_console_completes_a_rule_as_the_flag_does() {
    let err = refuse(&["run", &write("rule.txt", "x = 1\nrule onevote off\n")]);
    assert!(err.contains("oneVotePerTerm"), "{err}");
}

#[test]
fn the_fuzzers_keys_are_named_like_the_clients() {
    let mut numbers = Vec::new();
    for seed in 0..8 {
        let seeds = format!("{seed}..{}", seed + 1);
        let out = wavetank(&["fuzz", "--plan", "all", "--seeds", &seeds, "--keep", "-"]).out.replace(' ', "");
        let keys = out.split(r#""key":"k"#).skip(1);
        numbers.extend(keys.filter_map(|rest| rest.split('"').next()?.parse::<u64>().ok()));
    }
    assert!(numbers.iter().any(|number| *number > 4));
}

#[test]
fn shards_of_another_version_leave_open_whether_a_rule_was_tested() {
    let shards = folder("other-version").display().to_string();
    expect_exit(
        &["fuzz", "--seeds", "0..1", "--length", "1s", "--off", "jointPhase", "--out-dir", &shards],
        0,
    );
    let shard = format!("{shards}/shard-1-of-1.json");
    fs::write(&shard, fs::read_to_string(&shard).unwrap().replace(env!("CARGO_PKG_VERSION"), "0.4.0"))
        .unwrap();
    let out = expect_exit(&["merge", &shards], 0);
    assert!(
        out.contains("unknown whether the rule jointPhase was tested") && !out.contains("semantics"),
        "{out}"
    );
}

#[test]
fn errors_name_a_help_topic_or_the_right_command() {
    let notes = write("docs.txt", "milk");
    for (arguments, advice) in [
        (["open", &notes], "`wavetank help foreign-files`"),
        (["check-history", &notes], "`wavetank help formats`"),
        (["help", "experimnts"], " experiments, "),
        (["run", "figure-16"], "`wavetank measure figure-16`"),
        (["run", "etcd"], "`--preset etcd`"),
    ] {
        let err = refuse(&arguments);
        assert!(err.starts_with("error: ") && err.contains(advice), "{err}");
    }
}

#[test]
fn a_caret_marks_the_mistake_in_a_goal_of_any_shape() {
    for (command, before) in
        [("search", String::new()), ("open", "up(S1)\n\tand ".into()), ("shrink", "up(S1) and ".repeat(20))]
    {
        let err = refuse(&[command, "--goal", &format!("{before}leaders = or 1")]);
        let mut lines = err.lines().rev().skip_while(|line| line.trim() != "^");
        let column = lines.next().expect(&err).len();
        assert_eq!(String::from_iter(lines.next().unwrap().chars().skip(column - 1)), "or 1");
        assert!(column < 80 && !err.contains("did you mean"), "{err}");
    }
}

#[test]
fn a_search_counts_moves() {
    let out = run("search --goal leaders=1 --grain move", 0);
    assert!(out.starts_with("Found in 2 moves"), "{out}");
    assert!(!run("search --help", 0).contains("gesture"));
}

#[test]
fn sources_and_properties_are_explained_where_they_appear() {
    let out = run("run old-leader-reads", 1);
    assert!(
        out.contains("D6.4 is section 6.4 of") && out.contains("Linearizability means: Clients"),
        "{out}"
    );
    assert!(!run("run double-vote", 1).contains("D6.4"));
    assert!(run("rules", 0).contains(" dissertation 6.4 "));
}

#[test]
fn rows_keep_the_typed_name_and_json_the_options() {
    let line = "measure failover --trials 2 --vary timeout=150,1000";
    assert!(run(line, 0).contains("\ntimeout=1000-2000 "));
    assert!(run(&format!("{line} --json"), 0).contains(r#""setting":"election=1000-2000""#));
}

#[test]
fn a_varied_pair_measures_the_same_as_setting_both() {
    let mean = |flags: &str, setting: usize| {
        let out = run(&format!("measure failover --trials 5 --json {flags}"), 0);
        serde_json::from_str::<serde_json::Value>(&out).unwrap()["settings"][setting]["mean"]
            .as_f64()
            .unwrap()
    };
    let pairs = "--vary timeout/heartbeat=150/20,1000/100";
    assert_eq!(mean(pairs, 0), mean("--set timeout=150 --set heartbeat=20", 0));
    assert_eq!(mean(pairs, 1), mean("--set timeout=1000 --set heartbeat=100", 0));
    assert!(
        run(&format!("measure figure-16 --trials 2 {pairs}"), 0).contains("\ntimeout/heartbeat=150-300/20 ")
    );

    for (vary, set, expected) in [
        ("timeout/heartbeat=150/20,1000", "loss=0", "For pairs"),
        ("timeout/heartbeat=150/20/5", "loss=0", "20/5"),
        ("timeout/election=150/150", "loss=0", "given twice"),
        ("timeout/heartbeat=150/20", "heartbeat=9", "“heartbeat” is given twice"),
        ("timeout/heartbeat=150/20", "slider=timeout={100..200}", "“timeout” is given twice"),
    ] {
        let err = refuse(&["measure", "failover", "--vary", vary, "--set", set]);
        assert!(err.contains(expected), "{err}");
    }
}

#[test]
fn a_command_that_fails_only_after_the_pause_is_told_so() {
    let refuse_line =
        |line| refuse(&["run", &write("late.txt", &format!("state S1:C9 1 / S2:L1 - / S3:F1 1\n{line}\n"))]);
    assert!(refuse_line("heartbeat S2").contains("put “wait 0ms” above the line"));
    assert!(!refuse_line("heartbeat S7").contains("wait 0ms"));
}

#[test]
fn a_rule_whose_extension_is_off_is_said_to_play_no_part() {
    for (rule, option) in [("preVote", "preVote"), ("leaseBoundedByDrift", "lease")] {
        let warn = |text: &str| wavetank(&["run", &write("unused.txt", text), "--on", rule]).err;
        assert!(warn("x = 1").contains(&format!("`option {option} on`")), "{rule}");
        assert_eq!(warn(&format!("option stickiness on\noption {option} on")), "");
    }
}
