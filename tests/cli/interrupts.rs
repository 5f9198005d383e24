//! After Ctrl-C at any moment, a command reports its progress and exits with 130. An output file is either
//! unchanged or complete.

use super::{CommandOutput, HOLDS, command, decode_output, expect_exit, file, folder, wavetank};
use serde_json::Value;
use std::fs;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use wavetank::timeline::Recording;

/// At how many moments each command is interrupted, at least.
const MOMENTS: usize = 10;
/// The most attempts at interrupting a command after it has made some progress.
const MOMENTS_MAX: usize = 40;

/// Waits until the child has installed its SIGINT handler; an earlier signal would kill it.
fn wait_until_it_listens(child: &Child) {
    const INTERRUPT: u64 = 1 << 1;
    let status = format!("/proc/{}/status", child.id());
    loop {
        let text = fs::read_to_string(&status).expect("it runs, or has not been waited for");
        let caught = text.lines().find_map(|line| line.strip_prefix("SigCgt:"));
        match caught.map(|mask| u64::from_str_radix(mask.trim(), 16).expect("it is a mask")) {
            Some(mask) if mask & INTERRUPT == 0 => std::thread::yield_now(),
            // The handler is installed, or the child has exited.
            _ => return,
        }
    }
}

fn press_ctrl_c(child: &Child) {
    let kill = format!("kill -INT {}", child.id());
    // `kill` fails harmlessly if the child has exited.
    let _ = Command::new("sh").args(["-c", &kill]).stderr(Stdio::null()).status();
}

/// Runs a command, waits for `after`, and sends SIGINT `times` times.
fn interrupted(arguments: &[&str], after: Duration, times: usize) -> CommandOutput {
    let mut command = command(arguments);
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    wait_until_it_listens(&child);
    std::thread::sleep(after);
    (0..times).for_each(|_| press_ctrl_c(&child));
    decode_output(child.wait_with_output().expect("it ends"))
}

/// Interrupts a command after growing delays. `look` checks each output, and returns whether it has partial
/// results, which at least one must.
fn at_many_moments(arguments: &[&str], look: impl Fn(CommandOutput) -> bool) {
    let mut any = false;
    for moment in 0..MOMENTS_MAX {
        if moment >= MOMENTS && any {
            break;
        }
        let after = Duration::from_millis(if moment == 0 { 0 } else { 1 << (moment / 2).min(12) });
        any |= look(interrupted(arguments, after, 1));
    }
    assert!(any, "{arguments:?} was interrupted in the midst of its work");
}

fn json(text: &str) -> Value {
    assert_eq!(text.lines().count(), 1, "{text}");
    serde_json::from_str(text).expect("it is JSON")
}

#[test]
fn a_search_says_how_far_it_came() {
    let out = folder("interrupted_search").join("out");
    fs::write(&out, "old").unwrap();
    let out = out.to_str().unwrap();
    let endless =
        ["search", "--goal", "violated(ElectionSafety)", "--servers", "5", "--threads", "1", "--out", out];
    at_many_moments(&endless, |CommandOutput { code, out: text, err }| {
        assert_eq!((code, err.as_str()), (130, ""), "{text}");
        assert_eq!(fs::read_to_string(out).unwrap(), "old");
        assert!(text.is_empty() || text.starts_with("Stopped by Ctrl-C. Not found within "), "{text}");
        !text.is_empty()
    });
    // A shortest run to this state takes a long search.
    let reach = ["reach", "S1:F3 1 / S2:F2 112 / S3:F3 113", "--shortest", "--json"];
    at_many_moments(&reach, |CommandOutput { code, out, err }| {
        assert_eq!((code, err.as_str()), (130, ""), "{out}");
        if out.is_empty() {
            return false;
        }
        let line = json(&out);
        assert_eq!((&line["ended"], &line["found"]), (&"interrupted".into(), &false.into()));
        line["words"].as_str().is_some_and(|words| words.starts_with("Stopped by Ctrl-C."))
    });
}

/// The history is slow to refute: no subset of its concurrent appends gives a text of odd length, but the
/// checker has to try them all.
#[test]
fn a_judgement_of_a_history_says_how_far_it_came() {
    let operation = |op: &str, text: String, call: u64, ret: u64| {
        let field = if op == "get" { "out" } else { "value" };
        format!(
            r#"{{"client":0,"key":"k","op":"{op}","{field}":"{text}","ok":true,"call":{call},"ret":{ret}}}"#
        )
    };
    let mut operations = vec![operation("append", "x".into(), 0, 1), operation("put", String::new(), 10, 99)];
    operations.extend((1..=60).map(|n| operation("append", "xx".repeat(n), 10, 99)));
    operations.push(operation("get", "x".repeat(1831), 100, 101));
    // A second key is linearizable, and is decided at once.
    operations.push(operation("put", "1".into(), 0, 1).replace(r#""key":"k""#, r#""key":"easy""#));
    let history = folder("interrupted_history").join("history.json");
    fs::write(&history, format!("[{}]", operations.join(",\n"))).unwrap();
    let endless = ["check-history", history.to_str().unwrap(), "--json"];
    at_many_moments(&endless, |CommandOutput { code, out, err }| {
        assert_eq!((code, err.as_str()), (130, ""), "{out}");
        if out.is_empty() {
            return false;
        }
        let line = json(&out);
        assert_eq!(line["verdict"], "undecided");
        let of_key = line["keys"].as_array().expect("a list").iter().find(|it| it["key"] == "k");
        assert_eq!(of_key.expect("the key that was judged")["bound"], "interrupt");
        line["keysJudged"] == 1
    });
}

/// The result of interrupted fuzzing depends only on how many seeds were run.
#[test]
fn fuzzing_has_the_sums_and_finds_of_the_runs_that_were_done() {
    let folder = folder("interrupted_hunt");
    let [found, kept] = ["found", "kept"].map(|name| folder.join(name).display().to_string());
    let rule = ["--off", "logSurvivesCrash", "--length", "3s", "--all", "--json"];
    let endless = [&["fuzz", "--seeds", "0..1000000", "--out", &found, "--keep", &kept][..], &rule].concat();
    at_many_moments(&endless, |CommandOutput { code, out, err }| {
        assert_eq!((code, err.as_str()), (130, ""), "{out}");
        if out.is_empty() {
            return false;
        }
        let line = json(&out);
        assert_eq!(line["interrupted"], true);
        let runs = line["runs"].as_u64().expect("a number");
        if runs == 0 {
            return false;
        }
        let CommandOutput { out, .. } =
            wavetank(&[&["fuzz", "--seeds", &format!("0..{runs}")][..], &rule].concat());
        let whole = json(&out);
        for field in ["runs", "simulatedUs", "counts", "hits", "violations", "held", "first"] {
            assert_eq!(line[field], whole[field], "{field}");
        }
        for (path, seed, code) in [(&found, &line["first"]["seed"], 1), (&kept, &line["held"], 0)] {
            if let Some(seed) = seed.as_str() {
                assert!(expect_exit(&["run", path], code).contains(&format!("seed {seed}.")), "{path}");
            }
        }
        true
    });
}

#[test]
fn shrinking_leaves_the_smallest_recording_so_far() {
    let folder = folder("interrupted_shrinking");
    let [large, small] = ["large", "small"].map(|name| folder.join(name).display().to_string());
    let goal = ["--goal", "commit(S1) >= 40"];
    expect_exit(&["fuzz", "--seeds", "5..6", "--servers", "5", "--keep", &large], 0);
    let read = |path: &str| Recording::from_json(&fs::read_to_string(path).unwrap()).unwrap();
    let before = read(&large);
    at_many_moments(
        &[&["shrink", &large, "--out", &small][..], &goal].concat(),
        |CommandOutput { code, out, err }| {
            if out.is_empty() {
                assert_eq!(code, 130, "{err}");
                assert!(err.is_empty() || err.contains("in the first replay"), "{err}");
                return false;
            }
            assert!(code == 130 && out.contains("Stopped by Ctrl-C after ") || code == 0, "{out}");
            assert!(read(&small).actions.len() <= before.actions.len());
            // Check that the partly shrunk recording still reaches the goal.
            let CommandOutput { code: there, .. } =
                wavetank(&[&["shrink", &small, "--replays", "0"][..], &goal].concat());
            assert_eq!(there, 3, "{out}");
            code == 130
        },
    );
    // Without `--out`, the recording is printed.
    at_many_moments(&[&["shrink", &large][..], &goal].concat(), |CommandOutput { code, out, err }| {
        if out.is_empty() {
            return false;
        }
        Recording::from_json(&out).unwrap();
        assert!(code == 130 && err.contains("Stopped by Ctrl-C after ") || code == 0, "{err}");
        code == 130
    });
}

#[test]
fn a_trace_that_was_interrupted_leaves_the_old_one() {
    let folder = folder("interrupted_trace");
    let path = folder.join("trace");
    let out = path.to_str().unwrap();
    // Two simulated hours, which takes some seconds.
    let whole = ["run", &file(HOLDS), "--trace", out, "--until", "2h"];
    at_many_moments(&whole, |CommandOutput { code, err, .. }| {
        let names: Vec<_> = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        if code != 130 {
            assert!(names == ["trace"] && fs::read_to_string(&path).unwrap().ends_with("}\n"), "{err}");
            fs::remove_file(&path).unwrap();
            return false;
        }
        assert!(names.is_empty(), "{names:?}: {err}");
        err.contains("stopped by Ctrl-C before the end of the run")
    });
}

#[test]
fn a_second_ctrl_c_ends_any_command_at_once() {
    let path = folder("twice").join("out");
    fs::write(&path, "old").unwrap();
    let out = path.to_str().unwrap();
    let commands: [&[&str]; 3] = [
        &["search", "--goal", "violated(ElectionSafety)", "--servers", "5", "--out", out],
        &["fuzz", "--seeds", "0..1000000", "--length", "5s", "--out", out],
        &["shrink", &file(HOLDS), "--goal", "commit(S1) >= 3", "--out", out],
    ];
    for arguments in commands {
        for ms in [0, 20, 200] {
            let CommandOutput { code, .. } = interrupted(arguments, Duration::from_millis(ms), 2);
            let text = fs::read_to_string(&path).unwrap();
            // Shrinking may finish before the signal arrives.
            assert!(code == 130 || code == 0 && arguments[0] == "shrink", "{arguments:?}: {code}");
            assert!(text == "old" || Recording::from_json(&text).is_ok(), "{arguments:?}");
        }
    }
}

#[test]
fn an_experiment_reports_the_runs_so_far() {
    at_many_moments(&["measure", "commit", "--trials", "1000000", "--threads", "1", "--json"], |output| {
        assert_eq!((output.code, output.err.as_str()), (130, ""), "{}", output.out);
        if output.out.is_empty() {
            return false;
        }

        let result = json(&output.out);
        assert_eq!(result["complete"], false);
        let trials = result["settings"][0]["trials"].as_u64().unwrap();
        if trials > 0 {
            let whole = expect_exit(&["measure", "commit", "--trials", &trials.to_string(), "--json"], 0);
            assert_eq!(result["settings"], json(&whole)["settings"]);
        }
        trials > 0
    });
}

/// A library that raises SIGINT as soon as the system has a handler for it.
const EARLY_SIGNAL: &str = r#"
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
int sigaction(int number, const struct sigaction *new, struct sigaction *old) {
    __typeof__(sigaction) *real = dlsym(RTLD_NEXT, "sigaction");
    int result = real(number, new, old);
    if (number == SIGINT && new) raise(SIGINT);
    return result;
}"#;

#[test]
fn ctrl_c_is_not_lost_while_its_handlers_are_installed() {
    let folder = folder("early_signal");
    fs::write(folder.join("early.c"), EARLY_SIGNAL).unwrap();
    let mut compiler = Command::new("cc");
    compiler.args(["-shared", "-fPIC", "early.c", "-ldl", "-o", "early.so"]).current_dir(&folder);
    assert!(compiler.status().unwrap().success());

    let output = command(&["rules"]).current_dir(&folder).env("LD_PRELOAD", "./early.so").output().unwrap();
    assert_eq!(output.status.code(), Some(130));
}
