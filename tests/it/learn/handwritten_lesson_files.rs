//! Lesson files as people type them.

use wavetank::learn::lesson::{Lesson, judge, parse};

const LESSON: &str = include_str!("../../data/foreign/made/typed/week5.md");

/// What a lesson asks and offers, without the numbers of its lines.
fn outline(lesson: &Lesson) -> String {
    let steps = lesson.steps.iter().map(|step| {
        let choices = step
            .question
            .iter()
            .flat_map(|question| &question.choices)
            .map(|choice| (&choice.text, &choice.right));
        format!(
            "{:?}",
            (
                &step.prose(),
                &step.tools,
                choices.collect::<Vec<_>>(),
                step.goals.len(),
                &step.hints,
                step.wrong.len()
            )
        )
    });
    format!("{} {} {}", lesson.title, lesson.minutes, steps.collect::<String>())
}

#[test]
fn other_spellings_make_the_same_lesson() {
    let expected = outline(&parse(LESSON).unwrap());
    for (ours, theirs) in [
        ("# Week", "\u{feff}\n#\u{a0}Week"),
        ("minutes: 10\n", "\nMinutes : 10 min\n\n"),
        ("goal:", "Goal:"),
        ("hint: ", "HINT :"),
        ("ask:", "Ask:"),
        ("wrong:", "Wrong:"),
        ("tools: fire", "Tools: Fire"),
        ("\n- ", "\n-\t"),
        ("\n- ", "\n* "),
        ("\n- ", "\n– "),
        ("\n- ", "\n1. "),
        ("[x]", "[X]"),
        ("\n---\n", "\n—\n"),
        ("\n---\n", "\n* * *\n"),
        ("\n---\n", "\n-----\n"),
        ("```start", "```Start"),
        ("manual\n", "Manual\n"),
        ("exchange", "Exchange"),
        ("567 / S2:F8 58 / S3", "5 6 7\nS2:F8 5 8\nS3"),
        ("One last question.", "One last question.<!-- a note\n\nto myself -->"),
        ("\n", "\r"),
    ] {
        let lesson =
            parse(&LESSON.replace(ours, theirs)).unwrap_or_else(|errors| panic!("{theirs:?}: {errors:?}"));
        assert_eq!((outline(&lesson), judge(&lesson)), (expected.clone(), Vec::new()), "{theirs:?}");
    }
}

#[test]
fn ordinary_teaching_text_is_prose() {
    let text = "Wait [150, 300] ms for log[3], 2 * 3 * 4 \\[S9].\n\nSee [the paper](https://raft.github.io/raft.pdf).\n\n- one\n- two\n\n```go\nif x {\n  y()\n}\n```";
    let lesson = parse(&LESSON.replace("One last question.", text)).unwrap();
    let prose: Vec<String> =
        lesson.steps[3].prose().iter().map(wavetank::learn::markdown::to_plain_text).collect();
    let link = "See the paper (https://raft.github.io/raft.pdf).";
    assert_eq!(
        prose,
        ["Wait [150, 300] ms for log[3], 2 * 3 * 4 [S9].", link, "• one", "• two", "if x {\n  y()\n}\n"]
    );
}

#[test]
fn what_looks_like_a_directive_never_silently_becomes_prose() {
    for paragraph in [
        "Goal: elect S1.",
        "Hnit: wait.",
        "**Goal:** S1 leads :: role(S1) = leader",
        "Goal: S1 leads :: role(S1 =",
    ] {
        // The lesson still parses, as in earlier versions.
        let lesson = parse(&LESSON.replace("One last question.", paragraph)).expect(paragraph);
        assert!(
            judge(&lesson).iter().any(|error| error.sentence().contains("looks like a directive")),
            "{paragraph}"
        );
    }
    assert_eq!(judge(&parse(&LESSON.replace("One last question.", "Goal\\: elect S1.")).unwrap()), []);
    assert!(parse(&LESSON.replace("```wrong", "```")).is_err());
    let capitals = parse(include_str!("../../data/foreign/made/typed/lesson-capital-goal.md")).unwrap();
    assert_eq!(capitals.steps[0].goals.len(), 1);
}

#[test]
fn lessons_whose_prose_has_the_newer_spellings_still_open() {
    for prose in ["Source: the paper.", "Text.\n\n—", "Text.\n\n~~~", "Because: it is so."] {
        let lesson = parse(&format!("# T\nminutes: 1\n\n{prose}\n")).expect(prose);
        assert_eq!(lesson.steps.len(), 1, "{prose}");
    }
}
