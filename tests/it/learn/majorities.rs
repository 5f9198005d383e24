//! The lines and the block with which a lesson draws two majorities, or only some of its servers.

use wavetank::learn::lesson::{judge, parse, without_solutions};
use wavetank::raft::{ServerId, ServerSet};

const BLOCK: &str = "```majorities\nS1:L2 12 c2 / S2:F2 12 / S3:F2 1\ngiven: copies of 2 of term 2\npick: voters for S3\n```\n";
const QUESTION: &str = "Text.\n\nask: Well?\n- [x] Yes\n- [ ] No\nbecause: So.\n";

fn file(steps: &[&str]) -> String {
    format!("# A\nformat: 2\nminutes: 1\n\n{}", steps.join("\n---\n\n"))
}

fn list_errors(text: &str) -> String {
    let errors = parse(text).map_or_else(|errors| errors, |lesson| judge(&lesson));
    errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn an_inserted_step_changes_neither_the_version_nor_the_numbers_of_the_others() {
    let old = parse(&file(&["First.\n", QUESTION, "Last.\n"])).unwrap();
    let text = file(&["First.\n", &format!("New.\n\ninserted: 4\n{BLOCK}"), QUESTION, "Last.\n"]);
    assert_eq!(list_errors(&text), "");

    let new = parse(&text).unwrap();
    assert_eq!((&new.version, &new.students_version), (&old.version, &old.students_version));
    assert!(old.steps.iter().zip(&new.steps).all(|(old, new)| old.prose() == new.prose()));
    assert_eq!(new.reading_order(), [0, 3, 1, 2]);
}

#[test]
fn an_experiment_continues_after_an_inserted_step() {
    let plot = "Plot.\n\n```measure\ncommit\ntrials=1\n```\n";
    let inserted = format!("New.\n\ninserted: 3\n{BLOCK}");
    let [old, new] =
        [vec![plot, "Last.\n"], vec![plot, &inserted, "Last.\n"]].map(|steps| parse(&file(&steps)).unwrap());
    assert!(new.steps[1].scene.measure.is_some() && new.version == old.version);
}

#[test]
fn the_students_copy_keeps_the_drawings_and_loses_the_answers() {
    let text = file(&[
        "First.\n",
        &format!("New.\n\ninserted: 4\n{BLOCK}"),
        &format!("{QUESTION}{BLOCK}"),
        "Last.\n",
    ]);
    let copy = without_solutions(&text).unwrap();
    assert_eq!(copy.matches(BLOCK).count(), 2, "{copy}");
    assert!(!copy.contains("because") && !copy.contains("[x]"), "{copy}");
    assert_eq!(parse(&copy).unwrap().reading_order(), [0, 3, 1, 2]);
}

#[test]
fn a_block_without_the_keywords_stays_code_for_the_reader() {
    let text = file(&["Text.\n\n```majorities\n3 of 5\n```\n"]);
    assert_eq!((list_errors(&text).as_str(), parse(&text).unwrap().steps[0].prose().len()), ("", 2));
}

#[test]
fn a_mistake_is_named_with_its_line() {
    let table = [
        (
            BLOCK.replace("copies of 2 of term 2", "entry 2"),
            "13: A “majorities” block needs one line such as “given:",
        ),
        (
            BLOCK.replace("pick: voters for S3\n", ""),
            "11: A “majorities” block needs one line such as “pick:",
        ),
        (
            BLOCK.replace("pick:", "pick: survivors\npick:"),
            "15: A “majorities” block needs one line such as “pick:",
        ),
        (BLOCK.replace("2 of term 2", "3 of term 2"), "13: No server belongs to this group"),
        (BLOCK.replace("for S3", "for S7"), "14: This server can't be a candidate"),
        (BLOCK.replace("given:", "kill S3\ngiven:"), "S3 is down"),
        (format!("{BLOCK}```play\nwait 1ms\n```\n"), "does not show the run"),
        (format!("{BLOCK}tools: all\n"), "does not show the run"),
        (format!("{BLOCK}focus: S1\n"), "does not show the run"),
        (format!("{BLOCK}point: S1:1\n"), "does not show the run"),
        (format!("{BLOCK}{BLOCK}"), "only one “majorities” block"),
        (format!("inserted: 2\n{BLOCK}"), "Write “inserted: 3”"),
        ("inserted: 3\n".into(), "It needs a “majorities” block"),
        (format!("{BLOCK}ask: Well?\n- Yes :: canWin(S3)\n- [ ] No\nbecause: So.\n"), "mark the answers"),
        (BLOCK.replace("given:", "kill S2\ngiven:").replace("voters for S3", "survivors"), "have to be running"),
        (BLOCK.replace("given: copies of 2 of term 2", "snapshot S1\nwait 50ms\ngiven: copies of 1 of term 1"), "A snapshot has replaced"),
        (
            "focus: S1\ntools: all\ngoal: Voted :: vote(S2) = S1\n```solution\nmanual\ntimeout S1\ndeliver S1 S2\n```\n".into(),
            "one of S2's messages",
        ),
        ("inserted: last\n".into(), "“inserted: 7”"),
        ("focus: S1, two\n".into(), "“focus: S1, S3”"),
        ("focus: S1, S8\n".into(), "names S8"),
        ("show: inside S8\n".into(), "“show:” names S8"),
        ("show: inside two\n".into(), "“show: inside S2, memory, disk”"),
        ("show: messages, requests\n".into(), "“messages” and “requests”"),
        ("show: disk, inside S2, requests\n".into(), "“disk” and “requests”"),
    ];
    for (lines, expected) in table {
        let errors = list_errors(&file(&["First.\n", &format!("Text.\n\n{lines}"), "Last.\n"]));
        assert!(errors.contains(expected), "{lines}\n{errors}");
    }
    let at_end = list_errors(&file(&["First.\n", &format!("Text.\n\ninserted: 2\n{BLOCK}")]));
    assert!(at_end.contains("between two other steps"), "{at_end}");
}

#[test]
fn a_picking_task_concludes_after_a_success_or_enough_tries() {
    let five = "S1:L1 1 c1 / S2:F1 1 / S3:F1 1 / S4:F1 / S5:F1";
    let three = "S1:L1 1 c1 / S2:F1 1 / S3:F1";
    let one_copy = "S1:L1 1 / S2:F1 / S3:F1";
    for (state, pick, tries, expected) in [
        (five, "survivors", "4 45 345 245 145", "It can't be done. Without S1, S2 and S3,"),
        (five, "voters for S5", "123 345 245 145", "It can't be done. S1, S2 and S3 would not vote for S5"),
        (three, "voters for S3", "13 23", "It can't be done. S1 and S2 would not"),
        (one_copy, "survivors", "12 13 123 23", "It can be done: your majority, S2 and S3,"),
        (one_copy, "voters for S3", "13 123", "It can be done: the votes of S2 and S3"),
    ] {
        let step =
            format!("Try.\n\n```majorities\n{state}\ngiven: copies of 1 of term 1\npick: {pick}\n```\n");
        let lesson = parse(&file(&[&step])).unwrap();
        let overlap = lesson.steps[0].scene.majorities.as_ref().unwrap().compare().unwrap();
        let read = |digits: &str| digits.bytes().filter_map(|digit| ServerId::new(digit - b'0')).collect();
        let tried: Vec<ServerSet> = tries.split(' ').map(read).collect();

        assert_eq!(overlap.conclude(&tried[..tried.len() - 1]), None, "{tries}");
        let conclusion = overlap.conclude(&tried).unwrap().to_string();
        assert!(conclusion.starts_with(expected), "{conclusion}");
    }
}
