use super::*;

/// The names that have to exist for an outline to be read as it is meant.
const NAMES: [&str; 10] = [
    "tour",
    "a.md",
    "Week 2.md",
    "old/Übung [1].md",
    "week1/_intro.md",
    "quiz_1.md",
    "__draft__.md",
    "1. intro.md",
    "100%25.md",
    "my slides.pdf",
];

fn read(text: &str) -> CourseOutline {
    CourseOutline::parse_in(text, &|name| NAMES.contains(&name))
}

/// Lists the targets. Those of assignments end in `*`.
fn describe(outline: &CourseOutline) -> String {
    let items =
        outline.items.iter().map(|it| format!("{}{}", it.target, if it.is_assignment { "*" } else { "" }));
    items.collect::<Vec<_>>().join("; ")
}

#[test]
fn an_outline_has_a_title_an_introduction_and_items_in_chapters() {
    let text = "# Raft\r\nRead\n\nfirst. <!-- a\n- b.md -->\n## One\n1. `./a b.md` (Assignment)\n• [A](B](<c%20d.json>)\n-not an item";
    let outline = CourseOutline::parse(text);
    assert_eq!(outline.title.as_deref(), Some("Raft"));
    let texts = outline.about.iter().chain(&outline.texts).map(|it| (it.line, &*it.chapter, &*it.text));
    assert!(texts.eq([(2, "", "Read\n\nfirst."), (9, "One", "-not an item")]));
    let items = outline.items.iter().map(|it| {
        format!("{} {} {:?} {} {} {:?}", it.line, it.target, it.title, it.chapter, it.is_assignment, it.kind)
    });
    assert!(items.eq(["7 a b.md None One true Lesson", "8 c d.json Some(\"A](B\") One false Run"]));
}

#[test]
fn an_item_is_known_by_its_text() {
    for (item, expected) in [
        ("write", "?write&stages=1-7 code"),
        ("write stages 1 to 3", "?write&stages=1-3 code"),
        ("write stage 2 (assignment)", "?write&stages=2 code"),
        ("[Lab](?write&stages=4-6) (assignment)", "?write&stages=4-6 code"),
        ("write up.md", "write up.md lesson"),
        ("[Plot](?measure=figure-16)", "?measure=figure-16 experiment"),
        ("[Slides](./week%201.pdf#page=2)", "week%201.pdf#page=2 link"),
        ("[Slides](slides/)", "slides/ link"),
        ("[Raft](https://example.org/Raft_(algorithm))", "https://example.org/Raft_(algorithm) link"),
        ("<https://example.org/a.md>", "https://example.org/a.md link"),
        ("?servers=7", "?servers=7 link"),
        ("[A](%C3%9Cbung+1%2Emd)", "Übung+1.md lesson"),
        ("[A](week 1 (b).md)", "week 1 (b).md lesson"),
        ("week1\\quiz.md", "week1/quiz.md lesson"),
        ("[A](https://example.org) (part 1)", "https://example.org link"),
        ("[A](a.pdf), [B](b.pdf)", "a.pdf link"),
        ("[A](%2e%2e/a.pdf)", "../a.pdf invalid"),
        ("Do [A](a.md) (assignment)", "Do [A](a.md) invalid"),
        ("votes", "votes builtIn"),
        ("write 1-9", "write 1-9 invalid"),
        ("?write&stage=1", "?write&stage=1 invalid"),
        ("../a.md", "../a.md invalid"),
    ] {
        let item = serde_json::to_value(&CourseOutline::parse(&format!("- {item}")).items[0]).unwrap();
        let [target, kind] = ["target", "kind"].map(|field| item[field].as_str().unwrap());
        assert_eq!(format!("{target} {kind}"), expected);
    }
}

#[test]
fn headings_nest_below_their_chapter() {
    let outline =
        read("# C\n### Start\n## Week 5\n### Homework\n#### Extra\n- tour\n## Week 6\n#### Homework\n- a.md");
    let headings: Vec<_> = outline.headings.iter().map(|it| (it.depth, &*it.text)).collect();
    assert_eq!(
        headings,
        [(0, "Start"), (0, "Week 5"), (1, "Homework"), (2, "Extra"), (0, "Week 6"), (1, "Homework")]
    );
    assert!(outline.items.iter().map(|it| &it.chapter).eq(["Week 5", "Week 6"]));
}

#[test]
fn a_bullet_that_names_nothing_is_text() {
    for text in [
        "Office hours:\n\n- Tuesday 14:00, room 2.11\n- Thursday 10:00, online",
        "1. say why a minority\n   cannot commit;\n2. write a summary\n   - of section 5.1",
        "- Homework:\n- Read [the paper](https://example.org)\n- 理解多数派",
        "- Tuesday\\\n  at noon",
        "Room 2.11  \nBuilding C\\\nCampus",
        "> - a.md\n> # Quoted",
        "| a | b |\n|---|---|\n| 1 | 2 |",
        "```yaml\n# Settings\n- name: one\n- two\n```",
    ] {
        let outline = read(&format!("{text}\n\n- tour"));
        assert_eq!((describe(&outline), outline.doubtful_items), ("tour".into(), vec![]), "{text}");
        assert_eq!(outline.about.unwrap().text, text);
    }
    assert_eq!(read("• one thing\n• another thing").about.unwrap().text, "- one thing\n- another thing");

    let outline =
        read("- Week 3.md\n- a.md is due\n- tour (optional)\n- Week 2.md\n- toor\n- gone.md\n- 测验.md");
    assert_eq!(
        (&*describe(&outline), outline.doubtful_items),
        ("Week 2.md; toor; gone.md; 测验.md", vec![1, 2, 3])
    );
}

#[test]
fn words_after_an_item_are_its_note() {
    for (text, expected, note) in [
        (
            "- [A](https://example.org/a_(b)), sections *5.1* (or 5.2)",
            "https://example.org/a_(b)",
            "sections *5.1* (or 5.2)",
        ),
        ("- [A](a.pdf), before [the quiz](a.md)", "a.pdf", "before [the quiz](a.md)"),
        ("- [A](a.md) (assignment): due\n  on Friday\nText.", "a.md*", "due\non Friday"),
        ("- [A](a.md), part 1 (assignment)", "a.md*", "part 1"),
        ("- tour\n  See [this][1].\n\n[1]: a.pdf", "tour", "See [this][1].\n\n[1]: a.pdf"),
        ("- a.md (Assignment, due Friday)", "a.md*", "(Assignment, due Friday)"),
    ] {
        let outline = read(text);
        assert_eq!((&*describe(&outline), outline.items[0].note.as_deref()), (expected, Some(note)));
    }
}

#[test]
fn a_marker_without_effect_is_found() {
    let idle = "## Homework (assignment)\n  (assignment)\n[Assignment]\n*assignment*\n- a.md\n(assignment)";
    assert_eq!(read(idle).idle_markers, [1, 2, 3, 4, 6]);
}

#[test]
fn a_marker_that_is_plainly_meant_counts() {
    for marker in [
        "(asignment)",
        "(assignmnet)",
        "[assignment]",
        "\\[assignment\\]",
        "（作业）",
        "(Assignment, due Friday)",
        "(assignment 2 due Friday)",
        "(graded assignment)",
    ] {
        for form in [
            "- a.md @",
            "- [A](a.md) @",
            "- [A @](a.md)",
            "- a.md\n  @",
            "## A @\n### B\n- a.md\n## C\n- b.md",
            "Do this @:\n- a.md",
            "- write 1 @",
            "- tour @",
        ] {
            let text = form.replace('@', marker);
            let outline = read(&text);
            assert!(outline.guessed_markers == [1] && outline.idle_markers.is_empty(), "{text}");
            assert!(
                outline.items[0].is_assignment && !outline.items[1..].iter().any(|it| it.is_assignment),
                "{text}"
            );
        }
    }
    for text in ["- [A](a.md): assignment", "- [A](a.md \"assignment\")"] {
        assert_eq!(describe(&read(text)), "a.md*", "{text}");
    }
    assert_eq!(describe(&read("- b.md (assignment)\n- a.md\n\n(Assignment, due Friday)")), "b.md*; a.md*");
}

#[test]
fn other_mentions_of_an_assignment_mark_nothing() {
    let doubtful =
        read("Do this (the assignment is due Friday).\nAssignments:\n- [A](a.md), before the assignment");
    assert_eq!((&*describe(&doubtful), doubtful.doubtful_markers), ("a.md", vec![1, 2, 3]));

    let harmless = read(
        "## A (assignment due Friday)\n- a.md\nAssignments:\n- b.md (assignment)\nDo the\nassignment.\n## B (alignment)\nSee [it](assignment.pdf).\n- [Assignment 1](assignment.md)\n## C (no assignment this week)\n- c.md",
    );
    assert_eq!(describe(&harmless), "a.md; b.md*; assignment.md; c.md");
    assert!([harmless.idle_markers, harmless.guessed_markers, harmless.doubtful_markers].concat().is_empty());
}

#[test]
fn only_the_teachers_own_lesson_can_be_returned() {
    for marker in ["(returned)", "(Assignment, returned)", "(assignment) (returned)"] {
        let outline = read(&"- a.md @\n- [B](b.md) @\n- tour @\n- write @\n- a.pdf @".replace('@', marker));
        assert!(
            outline.items.iter().all(|it| it.is_assignment && it.is_returned && it.note.is_none()),
            "{marker}"
        );
        let is_refused = |item: &OutlineItem| matches!(&item.kind, OutlineItemKind::Invalid { why } if why.contains("your own"));
        assert!(outline.items.iter().map(is_refused).eq([false, false, true, true, true]), "{marker}");
    }
    let outline =
        read("## Quiz (returned)\n- [Quiz (returned)](a.md)\n- b.md (assignment), to be (returned)");
    assert!(describe(&outline) == "a.md; b.md*" && outline.items.iter().all(|it| !it.is_returned));
}

#[test]
fn outlines_of_earlier_releases_keep_their_items_and_assignments() {
    for case in include_str!("released_outlines.txt").split("\n=== ").skip(1) {
        let (expected, text) = case.split_once('\n').unwrap();
        let outline = read(text);
        assert_eq!(describe(&outline), expected, "{text}");
        assert!(outline.items.iter().all(|it| !matches!(it.kind, OutlineItemKind::Invalid { .. })), "{text}");
        assert!(outline.idle_markers.is_empty() && outline.guessed_markers.is_empty(), "{text}");
    }
}

#[test]
fn an_outline_means_the_same_after_an_editor_has_rewritten_it() {
    let read = |text: &str| {
        let outline = CourseOutline::parse(text);
        let items: Vec<_> = outline.items.into_iter().map(|it| OutlineItem { line: 0, ..it }).collect();
        let texts: Vec<_> = outline.texts.into_iter().map(|it| it.text).collect();
        (outline.title, outline.about, items, texts, outline.idle_markers)
    };
    let text = "# Q & A\n## Week 1\n- quiz_1.md (assignment)\nDue soon.\n- [The *first* lab](?write&stages=1) (assignment)\n";
    for (from, to) in [
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\n", "  \n\n"),
        ("\n", "\n    "),
        (" ", "\u{a0}"),
        ("- ", "*\t"),
        ("- ", "1.  "),
        ("_", "\\_"),
        ("*", "_"),
        ("&", "\\&"),
        ("&", "&amp;"),
        ("# Q", "\u{feff}# Q"),
        ("# Q", "---\neditor: visual\n---\n# Q"),
        ("# Q & A\n## Week 1", "Q & A\n=====\n\nWeek 1\n------"),
        ("Week 1", "Week 1 ##"),
        (" lab", "\n  lab"),
        (" (assignment)", "\n  (assignment)"),
        ("(?write&stages=1) (assignment)", "[1] (assignment)\n\n[1]: ?write&stages=1"),
    ] {
        assert_eq!(read(&text.replace(from, to)), read(text), "{to:?}");
    }
}

#[test]
fn a_comment_is_text_only_where_it_is_shown_as_code() {
    for text in
        ["Hide words in `<!-- -->`.", "Begin with `<!--`, and end with `-->`.", "~~~html\n<!--\nA\n-->\n~~~"]
    {
        assert_eq!(read(&format!("{text}\n\n- tour <!-- key -->")).about.unwrap().text, text);
    }
    for text in [
        "Use `a` <!-- `key` --> or `b`.\n- tour",
        "It`s\n<!-- key -->\nwhat`s due.\n- tour",
        "It`s <!-- key\n--> what`s due.\n- tour",
        "    <!-- key -->\n- tour",
        "```\n<!--\n- key.md\n-->\n- tour\n```",
    ] {
        let outline = read(text);
        assert!(describe(&outline) == "tour" && !format!("{outline:?}").contains("key"), "{text}");
    }
}

#[test]
fn a_fence_holds_code_unless_it_has_items() {
    let code = "```sh\n# Test it\n  go test\n```\n\n* * *";
    assert_eq!(CourseOutline::parse(code).about.unwrap().text, code);
    assert_eq!(CourseOutline::parse("```markdown\n# A\n- a.md\n```").items.len(), 1);
}
