//! Tests third-party Raft libraries through the adapters in peers/guests, which `cargo xtask` builds first.

use crate::{LIMIT, assert_no_false_alarm, process, stage};
use std::ffi::OsString;
use wavetank_guest::{CourseStage, GuestTestSuite};

fn adapter(path: &str) -> OsString {
    format!("{}/peers/guests/{path}", env!("CARGO_MANIFEST_DIR")).into()
}

#[test]
#[ignore = "needs the adapters"]
fn published_crates_pass() {
    for words in ["raft-io", "raft-rs", "raft-rs --pre-vote --check-quorum"] {
        let (name, flags) = words.split_once(' ').unwrap_or((words, ""));
        let program = [adapter(&format!("target/debug/{name}"))];
        let command: Vec<OsString> =
            program.into_iter().chain(flags.split_whitespace().map(OsString::from)).collect();
        assert_no_false_alarm(words, &process(&command));
    }
}

#[test]
#[ignore = "needs the adapters"]
fn liferaft_is_caught_deleting_an_entry() {
    let start = process(&["node".into(), adapter("liferaft/guest.mjs")]);
    let outcome = stage(&GuestTestSuite::new(&start, LIMIT, 2), CourseStage::Follow, 0);
    let first = outcome.failure.expect("it fails").verdict;
    let verdicts: Vec<_> = [first].into_iter().chain(outcome.others).collect();
    let found =
        |check: &str| verdicts.iter().find(|verdict| verdict.check == check).map(|verdict| &verdict.sentence);
    assert!(
        found("truncateOnlyOnConflict").is_some_and(|it| it.starts_with("S1 deleted entr")),
        "{verdicts:#?}"
    );
    assert!(found("lastTermFirst").is_some(), "{verdicts:#?}");
}
