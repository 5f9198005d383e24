//! `wavetank lesson check`.

use super::{expect_exit, file, folder, wavetank};
use std::fs;

const LESSON: &str = "static/earlier-lessons/en/majority.md";

/// Leaves out the key, whose lines are indented.
pub fn without_key(out: &str) -> String {
    out.split_inclusive('\n').filter(|line| !line.starts_with("  ")).collect()
}

#[test]
fn a_good_lesson_ends_with_0_and_can_show_its_states() {
    let good = file(LESSON);
    let out = expect_exit(&["lesson", "check", &good], 0);
    assert_eq!(without_key(&out), format!("{good}: good\n"));
    assert!(out.contains(", question (1 point): ") && out.contains("\n    [x] "), "{out}");
    assert!(expect_exit(&["lesson", "check", &good, "--states"], 0).contains(", solution: S1:L1"));
}

#[test]
fn a_solution_that_misses_its_goal_ends_with_1_and_later_files_are_still_checked() {
    let (good, bad) = (file(LESSON), folder("lesson-check").join("bad.md").display().to_string());
    fs::write(&bad, fs::read_to_string(&good).unwrap().replacen("\nkill S3 S4 S5", "\nkill S3", 1)).unwrap();
    let out = without_key(&expect_exit(&["lesson", "check", &bad, &good], 1));
    let line = out.strip_prefix(&format!("{bad}:")).and_then(|rest| rest.split(':').next());
    assert!(line.is_some_and(|line| line.parse::<usize>().is_ok()), "{out}");
    assert!(out.ends_with(&format!("{good}: good\n")), "{out}");
}

#[test]
fn a_refuted_key_ends_with_1_without_a_format_line() {
    let path = folder("lesson-check-key").join("q.md").display().to_string();
    let question = "ask: Does S1 lead?\n- [ ] Yes :: role(S1) = leader\n- [x] No\n";
    fs::write(&path, format!("# Q\nminutes: 1\n\nLook.\n\n```start\nS1:L1\n```\n{question}")).unwrap();
    let out = expect_exit(&["lesson", "check", &path], 1);
    assert!(out.contains("q.md:10: This answer is marked as wrong"), "{out}");
}

#[test]
fn files_that_cannot_be_read_are_named_and_the_others_are_still_checked() {
    let good = file(LESSON);
    let output = wavetank(&["lesson", "check", "none.md", &good, "nothing"]);
    assert_eq!((output.code, without_key(&output.out)), (2, format!("{good}: good\n")));
    assert!(output.err.contains("none.md: ") && output.err.contains("nothing: "), "{}", output.err);
}

/// tests/npm/lesson.test.mjs holds the package to the same file.
#[test]
fn the_commands_print_what_those_of_the_package_do() {
    for case in include_str!("../data/golden/lesson_commands.txt").split("$ ").skip(1) {
        let (line, expected) = case.split_once('\n').unwrap();
        let (command, code) = line.split_once(" → ").unwrap();
        assert_eq!(expect_exit(&Vec::from_iter(command.split(' ')), code.parse().unwrap()), expected);
    }
}
