//! Keeps the progress and the marks of built-in lessons whose commands differ from those of an earlier release.
//! Their questions, right answers and goals are the same.

use crate::timeline::{Recording, StartState};

/// The digest of each corrected lesson, with the released one.
const VERSIONS: [(&str, &str); 16] = [
    // `figure-8`, and its students' copy.
    ("2043a51c", "1ea29002"),
    ("752c4180", "8baac959"),
    // The same, with votes.
    ("a832636b", "1ea29002"),
    ("92b52d08", "8baac959"),
    // `order`, and its students' copy.
    ("6e1ce1f7", "0c161793"),
    ("5be51b17", "41b06f72"),
    // `study-before`, and its students' copy.
    ("50a8a0aa", "e0dab6f0"),
    ("6908838d", "01dd3bba"),
    // `repair`, and its students' copy.
    ("40a63d9e", "af7afa74"),
    ("65757f45", "65fd4326"),
    // `study-after`, and its students' copy.
    ("c1e5e682", "6f48bfbc"),
    ("eeb73742", "e0c3a490"),
    // `proof`, and its students' copy.
    ("07e385e2", "f7475840"),
    ("e89afe10", "ad5dffbc"),
    // `reconfiguration`, and its students' copy.
    ("20f934e3", "3d720ba2"),
    ("71a94701", "6fac166e"),
];

/// The start states that a task has in different releases, by the version of its lesson.
const START_STATES: [(&str, &[&str]); 4] = [
    (
        "1ea29002",
        &[
            "S1:L4 12 c1 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:x3 13 c1",
            "S1:L4 12 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:x3 13 c1",
            "S1:L4 12 / S2:F4 12 c1 v1 / S3:F4 12 c1 v1 / S4:F4 1 c1 v1 / S5:x3 13 c1",
        ],
    ),
    (
        "1ea29002",
        &[
            "S1:L4 12 c1 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:F4 13 c1",
            "S1:L4 12 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:F4 13",
        ],
    ),
    ("0c161793", &["S1:L1 / S2:L2 / S3:F2 / S4:F2", "S1:L1 / S2:L2 / S3:F2 v2 / S4:F2 v2"]),
    ("af7afa74", &["S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1", "S1:L4 13 c1 / S2:F4 13 c1 / S3:F4 12 c1"]),
];

/// Returns the version of the lesson with this digest.
pub(super) fn restore_released_version(digest: String) -> String {
    VERSIONS
        .iter()
        .find(|(corrected, _)| *corrected == digest)
        .map_or(digest, |(_, released)| (*released).into())
}

/// Returns a copy of a run for each start state that its task has had: the student and the teacher may have the
/// lesson from different releases.
pub(in crate::learn) fn swap_start_state(version: &str, run: &Recording) -> Vec<Recording> {
    let own = run.start.shorthand().unwrap_or_default();
    let tasks = START_STATES.iter().filter(|(lesson, states)| *lesson == version && states.contains(&own));
    let swap = |state: &&str| Recording { start: StartState::State((*state).into()), ..run.clone() };
    tasks.flat_map(|(_, states)| *states).map(swap).collect()
}
