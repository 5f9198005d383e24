//! Checks that lessons address each common misconception about Raft and each topic of the user study. The
//! table is `tests/data/golden/beliefs.md`: it quotes the lessons, and has no empty cell. `WAVETANK_GOLDEN=write`
//! regenerates it.

use std::fmt::Write as _;
use wavetank::learn::broken_rules;
use wavetank::learn::lesson::{Lesson, parse};
use wavetank::learn::markdown::to_plain_text;

/// A step of a lesson, by its number from 1.
type LessonStepRef = (&'static str, usize);

/// A misconception or topic; the steps that predict it, practise it and ask it again; and the unaided
/// exercise, which is a challenge or a laboratory lesson (`lab:` and its recording).
type MisconceptionCoverage = (&'static str, LessonStepRef, LessonStepRef, LessonStepRef, &'static str);

const BELIEFS: [MisconceptionCoverage; 21] = [
    ("An entry on a majority is committed", ("figure-8", 4), ("figure-8", 6), ("final-quiz", 9), "replaced"),
    (
        "The longest log wins",
        ("election-restriction", 3),
        ("election-restriction", 4),
        ("final-quiz", 8),
        "lab:lastTermFirst",
    ),
    (
        "A majority of the running servers is enough",
        ("faults", 6),
        ("faults", 4),
        ("final-quiz", 2),
        "lab:quorumOfAll",
    ),
    ("A cluster must have an odd size", ("more-servers", 2), ("faults", 7), ("final-quiz", 2), "deadlock"),
    ("There are never two leaders", ("elections", 2), ("elections", 6), ("read-index", 3), "three-kings"),
    (
        "A leader that was replaced can't commit anything",
        ("study-before", 7),
        ("elections", 6),
        ("study-after", 7),
        "decree",
    ),
    (
        "Entries that are not committed disappear with their leader",
        ("partitions", 4),
        ("figure-8", 8),
        ("final-quiz", 7),
        "same-index",
    ),
    (
        "A timeout means that the command failed",
        ("partitions", 4),
        ("sessions", 1),
        ("final-quiz", 7),
        "twice",
    ),
    (
        "A follower commits an entry when it stores it",
        ("replication", 2),
        ("replication", 3),
        ("final-quiz", 5),
        "lab:commitAfterQuorum",
    ),
    (
        "commitIndex must be on disk",
        ("persistence", 4),
        ("persistence", 3),
        ("final-quiz", 10),
        "lab:termSurvivesCrash",
    ),
    (
        "The vote need not be on disk",
        ("study-before", 6),
        ("persistence", 1),
        ("final-quiz", 10),
        "lab:voteSurvivesCrash",
    ),
    (
        "matchIndex is nextIndex − 1",
        ("consistency", 3),
        ("log-matching", 3),
        ("consistency", 5),
        "lab:matchFromRequest",
    ),
    (
        "A wrong nextIndex is dangerous",
        ("study-before", 3),
        ("log-matching", 3),
        ("study-after", 3),
        "missing-and-extra",
    ),
    (
        "Heartbeats are not checked",
        ("log-matching", 2),
        ("log-matching", 3),
        ("proof", 12),
        "lab:heartbeatChecked",
    ),
    (
        "A follower cuts its log to what a message contains",
        ("log-matching", 4),
        ("log-matching", 3),
        ("study-after", 3),
        "lab:truncateOnlyOnConflict",
    ),
    (
        "A higher term makes a better candidate",
        ("election-restriction", 3),
        ("election-restriction", 4),
        ("final-quiz", 3),
        "lost-write",
    ),
    ("Timeouts affect safety", ("split-votes", 4), ("split-votes", 3), ("final-quiz", 4), "sabotage"),
    (
        "Random timeouts prevent split votes",
        ("split-votes", 1),
        ("split-votes", 3),
        ("timeouts", 1),
        "deadlock",
    ),
    (
        "A leader may answer reads from its memory",
        ("read-index", 4),
        ("read-index", 2),
        ("final-quiz", 13),
        "stale-read",
    ),
    (
        "A configuration applies once it is committed",
        ("reconfiguration", 7),
        ("reconfiguration", 2),
        ("study-after", 9),
        "old-bug",
    ),
    (
        "Checking logs keeps removed servers quiet",
        ("reconfiguration", 8),
        ("disruption", 3),
        ("disruption", 4),
        "lab:stickiness",
    ),
];

const TOPICS: [MisconceptionCoverage; 8] = [
    (
        "Which logs can exist",
        ("study-before", 2),
        ("log-matching", 5),
        ("study-after", 2),
        "missing-and-extra",
    ),
    ("A wrong nextIndex", ("study-before", 3), ("log-matching", 3), ("study-after", 3), "lab:prevLogTerm"),
    ("Servers far apart", ("study-before", 4), ("split-votes", 3), ("study-after", 4), "sabotage"),
    (
        "Logs beside a leader",
        ("study-before", 5),
        ("log-matching", 5),
        ("study-after", 5),
        "lab:prevLogIndex",
    ),
    (
        "A disk that forgets",
        ("study-before", 6),
        ("persistence", 1),
        ("study-after", 6),
        "lab:logSurvivesCrash",
    ),
    ("Old leaders", ("study-before", 7), ("elections", 6), ("study-after", 7), "decree"),
    ("What can be applied", ("study-before", 8), ("figure-8", 8), ("study-after", 8), "replaced"),
    (
        "A leader that leaves",
        ("study-before", 9),
        ("reconfiguration", 5),
        ("study-after", 9),
        "lab:leaderOutsideNotCounted",
    ),
];

const HEAD: &str = "# What confronts which belief

Made by `WAVETANK_GOLDEN=write cargo test --test it learn::misconceptions::` from the lessons; the same test compares it.

Most mistakes about Raft are not gaps but beliefs. For each there is a prediction that it gets wrong, something to do about it, another question, and a challenge or an experiment of the laboratory. Numbers are steps.
";

fn lesson(name: &str) -> Lesson {
    parse(&super::lessons::text("en", name)).unwrap()
}

fn asked((name, number): LessonStepRef) -> String {
    let lesson = lesson(name);
    let question = lesson.steps[number - 1].question.as_ref();
    let question = question.unwrap_or_else(|| panic!("{name}, step {number}, asks nothing"));
    format!("{} (`{name}` {number})", to_plain_text(&question.text))
}

fn done((name, number): LessonStepRef) -> String {
    let goals: Vec<String> =
        lesson(name).steps[number - 1].goals.iter().map(|goal| to_plain_text(&goal.text)).collect();
    assert!(!goals.is_empty(), "{name}, step {number}, has no goal");
    format!("{} (`{name}` {number})", goals.join("; "))
}

fn alone(name: &str) -> String {
    let Some(recording) = name.strip_prefix("lab:") else {
        let lesson = lesson(name);
        assert!(!lesson.steps[0].goals.is_empty(), "{name} is no challenge");
        return format!("{} (`{name}`)", lesson.title);
    };
    let row = broken_rules::TABLE.iter().find(|row| row.name() == recording);
    let property = row.and_then(|row| row.falls).unwrap_or_else(|| panic!("{name} violates nothing"));
    format!("Laboratory: {}, without `{recording}`", property.name())
}

fn table(text: &mut String, what: &str, rows: &[MisconceptionCoverage]) {
    let _ =
        write!(text, "\n| {what} | prediction | to be done | question | alone |\n|---|---|---|---|---|\n");
    for (name, prediction, act, question, challenge) in rows {
        assert_ne!(prediction, question, "{name}: it is asked twice, not once");
        let (prediction, act, question) = (asked(*prediction), done(*act), asked(*question));
        let _ = writeln!(text, "| {name} | {prediction} | {act} | {question} | {} |", alone(challenge));
    }
}

#[test]
fn every_belief_and_every_topic_is_confronted_in_four_ways() {
    let mut text = HEAD.to_owned();
    table(&mut text, "belief", &BELIEFS);
    text.push_str(
        "\nThe same for the eight topics of the study whose results the tab “Learn” shows beside yours.\n",
    );
    table(&mut text, "topic", &TOPICS);
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/beliefs.md");
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        std::fs::write(path, &text).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap_or_default(), text);
}
