//! What stored work has to know of the built-in lessons of earlier releases.
//!
//! **The tables here are closed.** They are about lessons that were changed in place, of which teachers have copies. A
//! lesson that changes now gets a new version, and its old text goes to `static/archived-lessons`.

use wavetank_timeline::{Recording, StartState};

/// Every version of a built-in lesson since release 0.2, as `name@version`, oldest first.
const ALL_VERSIONS: &str = include_str!("../../../static/archived-lessons/versions.txt");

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

/// The lessons of release 53864b0, whose progress has no version, each with the version that it had.
const RELEASED: &str = "\
    commit@960e564f consistency@31fa1c58 deadlock@dafd9509 decree@ad8f4f02 disk@d778db74 disruption@be46ee54 \
    figure-7@10135fb7 figure-8@55a2832e honest-loss@f2f14296 late-justice@b0beee15 lost-write@df668a15 \
    majority@7fb87b25 membership@3fdbfce9 missing-and-extra@e481723a old-bug@debb94ac once@c437b420 \
    only-one@67253634 order@7756db73 pipelining@bbf30d2c reads@79bcd680 repair@af7afa74 replaced@331a551d \
    sabotage@4dc40919 safe@e16823a5 same-index@770a2b99 snapshots@b595d32b split@701fb0a2 \
    stale-read@a75bc718 study-after@6f48bfbc study-before@e0dab6f0 three-kings@4d44563b transfer@50e261cd \
    twice@4dd0aca4 two-kings@8df80f4c votes@cf80365c winners@2fd2e1c1";

/// The titles of built-in lessons up to release 702f7203, in both languages, by version. Work on a copy of a
/// lesson is stored under its title.
const FORMER_TITLES: [(&str, [&str; 2]); 17] = [
    ("b425dfd5", ["Across a continent", "横跨大陆"]),
    ("dafd9509", ["Nobody wins, three times", "三次都没有胜者"]),
    ("ad8f4f02", ["The dead king's decree", "已故国王的法令"]),
    ("c125f478", ["Seven logs, eight terms", "七份日志，八个任期"]),
    ("f2f14296", ["An honest loss", "正当的丢失"]),
    ("b0beee15", ["Late justice", "迟来的提交"]),
    ("df668a15", ["The lost write", "丢失的写入"]),
    ("430ae27b", ["Missing and extra", "既缺少又多余"]),
    ("debb94ac", ["The bug of 2015", "2015 年的错误"]),
    ("67253634", ["The only candidate", "唯一的人选"]),
    ("331a551d", ["A majority isn't enough", "仅有多数派还不够"]),
    ("4dc40919", ["Sabotage", "破坏"]),
    ("770a2b99", ["One place, two promises", "一个位置，两个承诺"]),
    ("a75bc718", ["Yesterday's news", "昨天的新闻"]),
    ("4d44563b", ["Three kings", "三个国王"]),
    ("4dd0aca4", ["Twice", "两次"]),
    ("8df80f4c", ["Two kings", "两个国王"]),
];

/// Lists the versions of a built-in lesson as the names of their progress, oldest first. The last is today's, and the
/// others are archived under these names.
pub fn list_versions(lesson: &str) -> impl Iterator<Item = &'static str> {
    ALL_VERSIONS.lines().filter(move |name| name.split('@').next() == Some(lesson))
}

/// Returns the version that a built-in lesson had in release 0.1.
#[must_use]
pub fn find_first_version(lesson: &str) -> Option<&'static str> {
    RELEASED.split(' ').find_map(|name| name.strip_prefix(lesson)?.strip_prefix('@'))
}

/// Lists the titles that this version of a built-in lesson has had.
pub fn list_former_titles(version: &str) -> impl Iterator<Item = &str> {
    FORMER_TITLES.iter().filter(move |(other, _)| *other == version).flat_map(|(_, titles)| *titles)
}

/// Returns the version of the lesson with this digest.
pub(super) fn restore_released_version(digest: String) -> String {
    VERSIONS
        .iter()
        .find(|(corrected, _)| *corrected == digest)
        .map_or(digest, |(_, released)| (*released).into())
}

/// Returns a copy of a run for each start state that its task has had: the student and the teacher may have the
/// lesson from different releases.
pub(super) fn swap_start_state(version: &str, run: &Recording) -> Vec<Recording> {
    let own = run.start.shorthand().unwrap_or_default();
    let tasks = START_STATES.iter().filter(|(lesson, states)| *lesson == version && states.contains(&own));
    let swap = |state: &&str| Recording { start: StartState::State((*state).into()), ..run.clone() };
    tasks.flat_map(|(_, states)| *states).map(swap).collect()
}
