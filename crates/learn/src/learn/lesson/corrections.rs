//! Keeps the progress and the marks of built-in lessons whose commands differ from those of release 702f7203.
//! Their questions, right answers and goals are the same.

use crate::timeline::{Recording, StartState};

/// The digest of each corrected lesson, with the released one.
const VERSIONS: [(&str, &str); 6] = [
    // `figure-8`, and its students' copy.
    ("2043a51c", "1ea29002"),
    ("752c4180", "8baac959"),
    // `repair`, and its students' copy.
    ("40a63d9e", "af7afa74"),
    ("65757f45", "65fd4326"),
    // `study-after`, and its students' copy.
    ("c1e5e682", "6f48bfbc"),
    ("eeb73742", "e0c3a490"),
];

/// The released and the corrected start state of a task, by the version of its lesson.
const START_STATES: [(&str, [&str; 2]); 3] = [
    (
        "1ea29002",
        [
            "S1:L4 12 c1 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:x3 13 c1",
            "S1:L4 12 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:x3 13 c1",
        ],
    ),
    (
        "1ea29002",
        [
            "S1:L4 12 c1 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:F4 13 c1",
            "S1:L4 12 / S2:F4 12 c1 / S3:F4 12 c1 / S4:F4 1 c1 / S5:F4 13",
        ],
    ),
    ("af7afa74", ["S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1", "S1:L4 13 c1 / S2:F4 13 c1 / S3:F4 12 c1"]),
];

/// Returns the version of the lesson with this digest.
pub(super) fn restore_released_version(digest: String) -> String {
    VERSIONS
        .iter()
        .find(|(corrected, _)| *corrected == digest)
        .map_or(digest, |(_, released)| (*released).into())
}

/// Returns a copy of a run with the corrected start state in place of the released one, or the other way round:
/// either the student or the teacher may have the released lesson.
pub(in crate::learn) fn swap_start_state(version: &str, run: &Recording) -> Option<Recording> {
    let own = run.start.shorthand()?;
    let (_, states) =
        START_STATES.iter().find(|(lesson, states)| *lesson == version && states.contains(&own))?;
    let other = states.iter().find(|state| **state != own)?;
    Some(Recording { start: StartState::State((*other).into()), ..run.clone() })
}
