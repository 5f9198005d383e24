//! The Markdown of lessons and courses.

use wavetank::learn::lesson::{InlineSpan, Paragraph, check_lesson, parse};
use wavetank::learn::markdown::{Block, LinkTarget, parse_blocks};

/// Writes spans in a notation that shows their kinds.
fn outline_spans(spans: &[InlineSpan]) -> String {
    let Some((first, rest)) = spans.split_first() else { return String::new() };
    let first = match first {
        InlineSpan::Plain(words) => words.clone(),
        InlineSpan::Strong(words) => format!("b({words})"),
        InlineSpan::Code(words) => format!("code({words})"),
        InlineSpan::Thing(words, _) => format!("thing({words})"),
        InlineSpan::Link { words, address } => format!("a({words} → {address})"),
    };
    first + &outline_spans(rest)
}

fn outline(blocks: &[Block]) -> String {
    let row = |cells: &Vec<Paragraph>| Vec::from_iter(cells.iter().map(|it| outline_spans(it))).join(", ");
    let blocks = blocks.iter().map(|block| match block {
        Block::Paragraph(text) => outline_spans(text),
        Block::Heading(text) => format!("h({})", outline_spans(text)),
        Block::Quote(blocks) => format!("quote({})", outline(blocks)),
        Block::List { start, items } => {
            format!(
                "list{}({})",
                start.unwrap_or(0),
                Vec::from_iter(items.iter().map(|it| outline(it))).join("; ")
            )
        }
        Block::Table { rows, .. } => format!("table({})", Vec::from_iter(rows.iter().map(row)).join("; ")),
        Block::Picture { words, address } => format!("img({words} → {address})"),
        other => panic!("{other:?}"),
    });
    Vec::from_iter(blocks).join(" ¶ ")
}

fn lesson(format: u8, text: &str) -> String {
    format!("# T\nformat: {format}\nminutes: 1\n\n{text}\n")
}

#[test]
fn markdown_is_rendered_in_old_and_new_formats() {
    let table = [
        ("_a_ *b* **c** `d` snake_case_name", "b(a) b(b) b(c) code(d) snake_case_name"),
        ("*[S1] leads*, see [its log](S1:3)", "thing(S1)b( leads), see thing(its log)"),
        ("[S1][S2] [S1>S2] Win![S1] \\[S3]", "thing(S1)thing(S2) thing(S1>S2) Win!thing(S1) [S3]"),
        ("[S1]: leader\n\n[S1]: follower", "thing(S1): leader ¶ thing(S1): follower"),
        ("Sizes:\n| n | most |\n|---|--:|\n| 3 | *2* |\n| 5 |", "Sizes: ¶ table(n, most; 3, b(2); 5, )"),
        ("2. a\n3. b\n   - c\n\t- d", "list2(a; b ¶ list0(c; d))"),
        ("nextIndex[S2], log[prevLogIndex]", "nextIndex[S2], log[prevLogIndex]"),
        ("un*commit*ted", "unb(commit)ted"),
        ("*部分。*S1", "b(部分。)S1"),
        ("• a\n• b", "list0(a; b)"),
        ("a) one\nb) two", "a) one ¶ b) two"),
        ("## On [S1]\n> So\n> it is.", "h(b(On )thing(S1)) ¶ quote(So it is.)"),
        ("[8](?lesson=figure-8), [q](quiz.md)", "a(8 → ?lesson=figure-8), a(q → quiz.md)"),
        (
            "[The paper][p]\n\n---\n\nEnd.\n\n[P]: https://example.org/a",
            "a(The paper → https://example.org/a)",
        ),
        ("[1]: https://example.org/a", "[1]: https://example.org/a"),
        ("A\n![Logs](my logs.png)\nB", "A ¶ img(Logs → my logs.png) ¶ B"),
        ("**注意：**这是*“任期”*的", "b(注意：)这是b(“任期”)的"),
        ("Vec<Entry>, $5 or $6, 2 * 3, 2*f &lt; ~7", "Vec<Entry>, $5 or $6, 2 * 3, 2*f < ~7"),
    ];
    for (text, expected) in table {
        for text in [2, 3].map(|format| lesson(format, text)) {
            assert_eq!(outline(&parse(&text).unwrap().steps[0].blocks), expected);
            let check = check_lesson(&text, false, &mut |_| {});
            assert_eq!([check.errors, check.warnings].concat(), [], "{text}");
        }
    }
}

#[test]
fn indented_text_is_code_only_in_format_3() {
    let read = |format| outline(&parse(&lesson(format, "A\n\n    [S1] leads")).unwrap().steps[0].blocks);
    assert_eq!([read(2), read(3)], ["A ¶ thing(S1) leads", "A ¶ code([S1] leads\n)"]);
}

#[test]
fn an_answer_is_never_a_list_or_a_heading() {
    let lesson = parse(&lesson(3, "ask: N?\n- [x] 3.\n- [ ] > 3\n- [ ] # of votes\n- [ ] *1*")).unwrap();
    let choices = &lesson.steps[0].question.as_ref().unwrap().choices;
    assert_eq!(
        Vec::from_iter(choices.iter().map(|it| outline_spans(&it.text))),
        ["3.", "> 3", "# of votes", "b(1)"]
    );
}

#[test]
fn what_is_not_rendered_stays_text_and_is_reported_at_its_line() {
    let deep = ">".repeat(50_000) + " a";
    let table = [
        ("So $2f + 1$.", "Formulas", "$2f + 1$"),
        ("So \\(f\\).", "Formulas", "(f)"),
        ("A <b>b</b>", "HTML is shown as text", "<b>b</b>"),
        ("<script>alert(1)</script>", "HTML is shown as text", "<script>alert(1)</script>"),
        ("<!-- a note", "Put a comment", "<!-- a note"),
        ("A ~~b~~", "isn't part of CommonMark", "~~b~~"),
        ("[//]: # (a note)", "Put a comment", "a note"),
        ("So \\[ f \\]", "Formulas", "[ f ]"),
        ("So $ f $", "Formulas", "$ f $"),
        ("2*3 = 3*2", "Formulas", "3 = 3"),
        ("A[^1]", "isn't part of CommonMark", "[^1]"),
        ("A **b ** c", "Close the emphasis", "**b **"),
        ("[a](my slides.pdf)", "%20", "(my slides.pdf)"),
        ("[a](javascript:alert(1))", "does not become a link", "javascript:"),
        ("[a](?wirte)", "does not become a link", "?wirte"),
        ("[a](?lesson=votes&stpe=2)", "stpe", "?lesson"),
        ("![a](https://example.org/a.png)", "is not shown", "a.png"),
        ("[![a](a.png)](LICENSE)", "is not shown", "LICENSE"),
        ("| a | b |", "A table needs", "| a | b |"),
        ("*[S77]*", "S77", "[S77]"),
    ];
    for (text, message, shown) in table {
        let prose = parse_blocks(&format!("First.\n\n{text}"));
        let [warning] = &prose.warnings[..] else { panic!("{text}: {:?}", prose.warnings) };
        assert!(warning.line == 3 && warning.sentence().contains(message), "{text}: {warning}");
        assert!(outline(&prose.blocks).contains(shown), "{text}: {}", outline(&prose.blocks));
    }
    assert!(
        parse_blocks("| a |\n|---|\n| b | c |").warnings[0]
            .to_string()
            .starts_with("line 3: “c” is not shown")
    );
    assert!(parse_blocks(&deep).warnings[0].sentence().contains("nested"));
}

#[test]
fn brackets_that_point_at_nothing_are_errors() {
    for (text, expected) in [
        ("a [S1 b", "is not closed"),
        ("see [S77]", "S77"),
        ("[it](sessions)", "?show=sessions"),
        ("[it](oneVote)", "oneVote"),
    ] {
        assert!(parse_blocks(text).errors[0].sentence().contains(expected), "{text}");
    }
}

#[test]
fn a_link_leads_to_the_web_the_page_or_a_file_and_never_to_a_script() {
    let href = |address: &str| LinkTarget::parse(address).map(|target| target.href("course/week 1/"));
    for (address, expected) in [
        ("HTTPS://example.org/a?b", "HTTPS://example.org/a?b"),
        ("?show=figure-8", "?show=figure-8"),
        ("./../a&b.md", "?lesson=course/a%26b.md"),
        ("run.wavetank.json", "?run=course/week%201/run.wavetank.json"),
        ("my%20slides.pdf#page=3", "course/week%201/my%20slides.pdf#page=3"),
    ] {
        assert_eq!(href(address).as_deref(), Some(expected));
    }
    for address in [
        "javascript:a.b()",
        " JavaScript:a.b()",
        "java\tscript:a.b()",
        "../../javascript%3Aa.b()",
        "data:text/html,a",
        "//example.org/a",
        "\\\\example.org",
        "#top",
        "",
    ] {
        assert_eq!(href(address), None, "{address}");
    }
}

#[test]
fn a_link_that_would_lead_elsewhere_than_written_is_reported() {
    let list_errors = |text: &str| {
        let lesson = parse(&lesson(3, text)).unwrap();
        let errors = wavetank::learn::lesson::judge(&lesson);
        errors.iter().map(|error| format!("{}: {}", error.line, error.what)).collect::<String>()
    };
    let first = "See [it][p].\n\n[p]: https://example.org/a\n";
    assert!(list_errors(&format!("{first}[P]: https://example.org/b")).starts_with("8: The label “P”"));
    assert_eq!(list_errors(&format!("{first}[p]: https://example.org/a")), "");
    assert_eq!(list_errors(&format!("{first}\n```text\n[p]: https://example.org/b\n```")), "");
    assert!(list_errors("[q](quiz.md?step=2)").starts_with("5: “?step=2” has no effect"));
}
