//! Tests that an election timeout in the wrong unit is named, and that no rule is blamed for it.

use crate::solution_patches::{ServerTimerStyle, SolutionPatch};
use crate::unusual_servers::{assert_says, failure, patch};
use crate::{LIMIT, process, sample};
use wavetank_guest::{CourseStage, GuestTestSuite, StageOutcome};

fn set_timeout(range: &str) -> String {
    format!(
        "-        self.io.set_timer(\"election\", 150, 300)\n+        self.io.set_timer(\"election\", {range})\n"
    )
}

/// Plays a stage's fixed step tests and one seed of each scenario.
fn play(server: &SolutionPatch, polls: bool, one: CourseStage) -> StageOutcome {
    let start = process(&server.styled_command(ServerTimerStyle { factor: 1.0, polls }));
    sample(&GuestTestSuite::new(&start, LIMIT, 1), one, 0, 0)
}

#[test]
fn seconds_and_microseconds_are_named() {
    for (range, polls, one, words) in [
        ("1.5, 3.0", false, CourseStage::Win, "of 1.5 ms is too short"),
        ("1.5, 3.0", false, CourseStage::Lead, "of 1.5 ms is too short"),
        ("150_000, 300_000", false, CourseStage::Win, "of 300000 ms is too long"),
        // These check their deadline every 10 ms.
        ("1.5, 3.0", true, CourseStage::Win, "ms is too short"),
        ("150_000, 300_000", true, CourseStage::Win, "ms is too long"),
    ] {
        let failure = play(&patch(&set_timeout(range)), polls, one).failure.expect(range);
        assert_says(&failure, words);
        assert_says(&failure, "in milliseconds");
    }
}

#[test]
fn a_fraction_of_a_millisecond_is_refused_with_the_unit() {
    assert_says(&failure(&set_timeout("0.15, 0.3"), CourseStage::Vote), "a number of milliseconds");
}

#[test]
fn a_stage_that_does_not_depend_on_the_timeout_passes_with_a_note() {
    let outcome = play(&patch(&set_timeout("1.5, 3.0")), false, CourseStage::Vote);
    assert_eq!(outcome.failure, None);
    assert_eq!(Vec::from_iter(outcome.notes.iter().map(|note| &note.check)), ["timeoutInRange"]);
}

#[test]
fn other_mistakes_are_still_told() {
    let votes_twice = "-        is_free = self.voted_for in (None, candidate)\n+        is_free = True\n";
    let server = patch(&format!("{}@\n{votes_twice}", set_timeout("1.5, 3.0")));
    assert_eq!(play(&server, false, CourseStage::Vote).failure.unwrap().verdict.check, "oneVotePerTerm");

    // This server also times out at the same tick each time, but its timeout has the right unit.
    let fixed = play(&patch(&set_timeout("155, 155")), true, CourseStage::Win);
    assert_eq!((fixed.failure.unwrap().verdict.check.as_str(), fixed.notes), ("randomisedTimeouts", vec![]));
}
