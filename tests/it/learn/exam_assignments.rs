//! Questions as exams put them, and the students' copy of a lesson.

use wavetank::learn::grade::AssignmentGrader;
use wavetank::learn::lesson::{HIDDEN, judge, parse, without_solutions};
use wavetank::learn::progress::{LessonProgress, RecordedAnswer};

const EXAM: &str = include_str!("../../data/foreign/made/typed/exam.md");
const WEEK_5: &str = include_str!("../../data/foreign/made/typed/week5.md");

fn lesson_errors(text: &str) -> String {
    let errors = parse(text).map_or_else(|errors| errors, |lesson| judge(&lesson));
    errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

fn assignment(text: &str) -> AssignmentGrader {
    let lesson = parse(text).unwrap();
    AssignmentGrader::new(lesson).unwrap()
}

#[test]
fn the_simulator_decides_several_answers_a_number_and_whether_a_state_can_occur() {
    assert_eq!(lesson_errors(EXAM), "");
    let exam = assignment(EXAM);
    assert_eq!(exam.questions, [(0, 0b101), (1, 2), (2, 0)]);
    let answers =
        [(0, 0b001), (1, 2), (2, 0)].map(|(step, chosen)| (step, RecordedAnswer { chosen, right: 0 }));
    let grade = exam.grade(&LessonProgress { answers: answers.into(), ..LessonProgress::default() });
    assert_eq!(exam.points(&grade), [(3, false), (2, true), (1, true), (4, false)]);
    let impossible = EXAM.replace("S1 3 / S2 334 / S3 335", "S1:L3 3 / S2:L3 3 / S3:F3");
    assert_eq!(assignment(&impossible).questions[2], (2, 1));
}

#[test]
fn a_question_that_cannot_work_is_refused_with_the_cause() {
    for (from, to, expected) in [
        ("select: all\n", "", "More than one answer"),
        ("select: all", "select: two", "“select: all”"),
        ("points: 3", "points: many", "whole number from 0 to 1,000"),
        ("format: 2\n", "", "“select:” needs the line “format: 3”"),
        ("number: count(i in 1..7: safe(S1, i))", "number: leaders = 1", "column"),
        ("number: count(i in 1..7: safe(S1, i))", "number: 0 - 1", "not between 0 and"),
        ("number: count(i in 1..7: safe(S1, i))", "number: count(s: once(up(s)))", "cannot use ‘once’"),
        ("number: count(i in 1..7: safe(S1, i))", "number: 2\n- [x] Two", "no answers to choose from"),
        ("S5:F2 112222\n", "S5:F2 112222\nrule logUpToDate off\n", "not known here whether entries are safe"),
        ("S1 3 / S2 334 / S3 335", "servers 3", "need a “start” block with a state"),
    ] {
        assert!(EXAM.contains(from), "{from}");
        let errors = lesson_errors(&EXAM.replace(from, to));
        assert!(errors.contains(expected), "{to}: {errors}");
    }
}

#[test]
fn the_students_copy_has_no_key_and_keeps_the_version() {
    for text in [EXAM, WEEK_5] {
        let copy = without_solutions(text).unwrap();
        for secret in [
            "[x]",
            "because:",
            "```solution",
            "```wrong",
            "canWin",
            "safe(",
            "reachable",
            "  > ",
            "<!--",
            "leaders = 0",
        ] {
            assert!(!copy.contains(secret), "{secret}:\n{copy}");
        }
        let lesson = parse(&copy).unwrap();
        assert_eq!(
            (lesson_errors(&copy).as_str(), &lesson.version),
            ("", &parse(text).unwrap().students_version)
        );
        assert!(lesson.steps.iter().any(|step| !step.goals.is_empty()));
        assert!(assignment(&copy).questions.iter().all(|(_, right)| *right == HIDDEN));
        assert_eq!(without_solutions(&copy).unwrap(), copy);
    }
}

#[test]
fn nothing_in_the_copy_depends_on_the_key_or_on_what_explains_it() {
    let copy = without_solutions(WEEK_5).unwrap();
    for (from, to) in [
        ("- [ ] One\n- [x] Two", "- [x] One\n- [ ] Two"),
        ("are a majority.", "are\na majority, so two."),
        ("terms are equal.", "terms\nare equal, so no.\n>No."),
        ("manual\n", "manual\n# S1 loses\n"),
    ] {
        assert!(WEEK_5.contains(from), "{from}");
        assert_eq!(without_solutions(&WEEK_5.replace(from, to)).unwrap(), copy, "{to}");
    }
    let stray = WEEK_5.replace("doesn't", "doesn`t").replace("One last", "<!-- secret -->One last");
    assert!(!without_solutions(&stray).unwrap().contains("secret"));
}

#[test]
fn a_step_that_builds_on_a_solution_cannot_be_handed_out_without_it() {
    let text = WEEK_5.replace("- [x] Two", "- Two :: leaders = 1");
    assert_eq!(lesson_errors(&text), "");
    assert!(without_solutions(&text).unwrap_err()[0].to_string().contains("Give this step a “start” block"));
}

#[test]
fn a_paragraph_that_begins_like_the_head_of_an_assignment_stays_prose() {
    let lesson = parse("# A\nminutes: 1\n\nAssignment: deadbeef\n").unwrap();
    assert!(!lesson.is_assignment && lesson.steps[0].prose().len() == 1);
}

#[test]
fn only_a_picture_below_the_lessons_folder_is_shown() {
    let addresses = |address: &str| {
        let lesson = parse(&format!("# A\nformat: 2\nminutes: 1\n\nText.\n![Logs]({address})\n")).unwrap();
        lesson.steps[0].pictures().map(String::from).collect::<Vec<_>>()
    };
    assert_eq!(addresses("figures/logs.png"), ["figures/logs.png"]);
    for address in ["https://example.org/a.png", "//example.org/a.png", "../a.png"] {
        assert!(addresses(address).is_empty(), "{address}");
    }
}

#[test]
fn nothing_that_follows_the_reason_reaches_the_copy() {
    let text = include_str!("../../data/foreign/made/teacher/week1.md");
    let reason = "because: Both get the vote of S3.\n";
    let copy = without_solutions(text).unwrap();
    for more in [
        "- secret\n- secret,\n  wrapped\n",
        "1. secret\n",
        "\nA secret paragraph.\n",
        "\n```text\nsecret\n\nsecret: 1\n```\n",
        "\n![secret](secret.png)\n\n## Secret\n",
    ] {
        let longer = without_solutions(&text.replace(reason, &format!("{reason}{more}"))).unwrap();
        assert_eq!(longer.replace('\n', ""), copy.replace('\n', ""), "{more}");
    }
    // Before a goal, a paragraph may be the task.
    let errors = without_solutions(&text.replacen("\n---\n", "", 1)).unwrap_err();
    assert!(errors[0].line == 20 && errors[0].to_string().contains("move it above"), "{errors:?}");
}

#[test]
fn a_directive_in_another_spelling_is_reported_at_its_own_line() {
    let text = include_str!("../../data/foreign/made/teacher/week1.md");
    let lines_with = |line: &str| {
        let text = text.replace("Now elect [S2].\n", &format!("Now elect [S2].\n{line}\n"));
        let errors = parse(&text).map_or_else(|errors| errors, |lesson| judge(&lesson));
        errors.iter().map(|error| error.line).collect::<Vec<_>>()
    };
    for line in [
        "Points: 2",
        "points:2",
        "points : 2",
        "  points: 2",
        "points：2",
        "Poinst: 2",
        "**Points:** 2",
        "Select: all",
        "Show: rows, logs",
        "Number: leaders",
        "Order: 2, 1",
        "Point: S1:2",
        "Tools: fier",
        "**because:** it is so",
        "- because: it is so",
    ] {
        assert_eq!(lines_with(line), [23], "{line}");
    }
    for line in ["Show: what happens next?", "Points\\: 2", "**Goal:** elect it.", "Write `a :: b`."] {
        assert_eq!(lines_with(line), [0; 0], "{line}");
    }
}
