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
