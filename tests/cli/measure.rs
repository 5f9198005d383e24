//! `wavetank measure`.

use super::{CommandOutput, expect_exit, file, folder, wavetank};
use serde_json::Value;
use std::fs;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use wavetank::timeline::RunDocument;

const VARY: [&str; 4] = ["--vary", "election=150-150,150-300", "--trials", "40"];

/// `tests/page/measure.test.mjs` compares the page's result with the same file.
#[test]
fn every_value_is_the_same_on_any_number_of_threads() {
    let path = file("tests/data/golden/measure.csv");
    for threads in ["1", "2", "7"] {
        let CommandOutput { code, out, err } = wavetank(
            &[
                &["measure", "figure-16", "--set", "limit=1000", "--csv", "-", "--threads", threads],
                &VARY[..],
            ]
            .concat(),
        );
        if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
            fs::write(&path, &out).unwrap();
        }
        assert_eq!((code, out), (0, fs::read_to_string(&path).unwrap()));
        assert!(err.contains("40 of 40 trials elected no leader"), "{err}");
    }
}

#[test]
fn the_table_the_json_the_plot_and_the_worst_run_agree() {
    let folder = folder("measure");
    let [svg, run] = ["plot.svg", "worst.json"].map(|name| folder.join(name).display().to_string());
    let commit =
        ["measure", "commit", "--set", "fsync=2", "--vary", "latency=5,10ms", "--trials", "3", "--seed", "8"];
    let table = expect_exit(&[&commit[..], &["--svg", &svg, "--out", &run]].concat(), 0);
    let row = table.lines().find(|line| line.starts_with("latency=10")).unwrap();
    assert_eq!(Vec::from_iter(row.split_whitespace()).join(" "), "latency=10 42 ms 42 ms 42 ms 42 ms 10 0");
    let json: Value = serde_json::from_str(&expect_exit(&[&commit[..], &["--json"]].concat(), 0)).unwrap();
    assert_eq!((&json["unit"], &json["settings"][0]["p99"]), (&"ms".into(), &22.into()));
    assert!(fs::read_to_string(svg).unwrap().contains("Median write time is 22 ms to 42 ms"));
    let document = RunDocument::from_text(&fs::read_to_string(&run).unwrap()).unwrap();
    assert_eq!(document.name, "10 ms, the worst trial: 42 ms (seed 10)");
    assert!(expect_exit(&["run", &run], 0).contains("seed 10"));
}

#[test]
fn the_plot_of_dots_covers_the_slider_and_changes_no_result() {
    let commit = ["measure", "commit", "--set", "slider=servers={3..9}", "--trials", "3", "--svg", "-"];
    let [curves, dots] = [&[][..], &["--plot", "dots"]].map(|view| wavetank(&[&commit[..], view].concat()));
    assert_eq!([&curves, &dots].map(|it| (it.code, it.out.matches("plot-dot").count())), [(0, 0), (0, 7)]);
    let advice = curves.err.strip_prefix(&dots.err).unwrap();
    assert!(advice.starts_with("Only these settings were tried.") && advice.lines().count() == 1, "{advice}");
}

#[test]
fn a_wrong_request_is_refused_before_any_run() {
    for (arguments, cause) in [
        (&["failover", "--trials", "99999999999"][..], "use 1 to 1,000,000"),
        (&["failover", "--set", "down=3"], "no majority is left"),
        (&["fail"], "There is no experiment “fail”"),
        (&["commit", "--csv", "-", "--json"], "two results would be written there"),
        (&["commit", "--csv", "a", "--svg", "a"], "two results would be written there"),
    ] {
        let CommandOutput { code, out, err } = wavetank(&[&["measure"], arguments].concat());
        assert!(code == 2 && out.is_empty() && err.contains(cause), "{arguments:?}: {err}");
    }
}

#[test]
fn the_manual_has_the_measured_figures() {
    let manual = fs::read_to_string(file("docs/experiments.md")).unwrap();
    for (preset, vary, row, statistic) in [
        ("figure-16", "election=150-155", "150–155 ms, median", "median"),
        ("figure-16", "election=150-200", "150–200 ms, worst", "worst"),
        ("figure-16-scale", "timeout=12", "12–24 ms, mean", "mean"),
        ("figure-16-scale", "timeout=12", "12–24 ms, worst", "worst"),
        ("wan", "down=1", "one server down, mean", "mean"),
        ("wan", "down=2", "two servers down, mean", "mean"),
    ] {
        let json: Value =
            serde_json::from_str(&expect_exit(&["measure", preset, "--vary", vary, "--json"], 0)).unwrap();
        let cell = manual.lines().find(|line| line.contains(row)).unwrap().rsplit('|').nth(1).unwrap();
        let written: f64 = cell.trim().trim_end_matches(" ms").parse().unwrap();
        assert!((json["settings"][0][statistic].as_f64().unwrap() - written).abs() < 1.0, "{row}: {json}");
    }
}

#[test]
fn times_take_units_and_bare_numbers_are_milliseconds() {
    for (flag, with_unit, bare) in [
        ("--set", "limit=10s", "limit=10000"),
        ("--set", "disk=500us", "disk=0.5"),
        ("--vary", "election=1-2s,500ms-1s,150-300", "election=1000-2000,500-1000,150-300"),
    ] {
        let [one, other] = [with_unit, bare]
            .map(|setting| expect_exit(&["measure", "commit", "--trials", "2", flag, setting], 0));
        assert_eq!(one, other);
    }
    for setting in ["servers=0.003s", "limit=10days"] {
        assert_eq!(wavetank(&["measure", "commit", "--set", setting]).code, 2, "{setting}");
    }
}

#[test]
fn checking_a_slow_lesson_says_so_before_its_trials() {
    let path = file("tests/data/slow_lesson.md");
    let mut command = Command::new(env!("CARGO_BIN_EXE_wavetank"));
    let mut child = command.args(["lesson", "check"]).arg(&path).stderr(Stdio::piped()).spawn().unwrap();
    let first_line = BufReader::new(child.stderr.take().unwrap()).lines().next();
    child.kill().unwrap();
    assert!(!child.wait().unwrap().success(), "it was still at work");
    assert!(first_line.unwrap().unwrap().contains("can take minutes"));
}

#[test]
fn the_help_of_measure_describes_the_parameters() {
    assert!(expect_exit(&["measure", "--help"], 0).contains("`down=2` starts with two followers crashed."));
}
