//! `wavetank power`: how soon the fuzzer detects that a rule is off.

use super::{CommandOutput, expect_exit, wavetank};

#[test]
fn a_rule_that_is_soon_missed_is_found_within_the_budget_and_one_that_nobody_needs_is_not() {
    let few = ["power", "--times", "3", "--budget", "80s", "--threads", "1"];
    let table = |rule| expect_exit(&[&few[..], &["--rule", rule]].concat(), 0);
    let found = table("oneVotePerTerm");
    let row = found.lines().find(|line| line.starts_with("| `oneVotePerTerm` | 0.")).expect("it is found");
    assert!(row.contains("One Vote") || row.contains("Election Safety"), "{row}");
    let not_found = table("refuseStaleVoteRequest");
    assert!(not_found.contains("| `refuseStaleVoteRequest` | ≥ 1.33 |  |"), "{not_found}");
}

#[test]
fn a_program_that_is_no_wavetank_is_reported() {
    let program = |path| wavetank(&["power", "--rule", "oneVotePerTerm", "--program", path]);
    for (path, expected) in [("no/such/program", "can't be run"), (env!("CARGO"), "gave no result")] {
        let CommandOutput { code, out, err } = program(path);
        assert_eq!((code, out.as_str()), (2, ""));
        assert!(err.contains(path) && err.contains(expected), "{err}");
    }
}

/// A change to the fuzzer gives each seed another run. The whole table takes minutes, so this samples it.
#[test]
fn the_manual_has_the_figures_of_this_fuzzer() {
    let manual = std::fs::read_to_string(super::file("docs/broken-rules.md")).unwrap();
    let table = expect_exit(&["power", "--rule", "lengthBreaksTies", "--rule", "prevLogTerm"], 0);
    for row in table.lines().filter(|row| !row.contains("median")) {
        assert!(manual.contains(row), "copy the table of `wavetank power` into docs/broken-rules.md: {row}");
    }

    let (before, _) = manual.split_once("` finds a violation").unwrap();
    let (_, command) = before.rsplit_once("`wavetank ").unwrap();
    expect_exit(&Vec::from_iter(command.split(' ')), 1);
}
