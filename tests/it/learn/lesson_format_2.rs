//! What `format: 2` adds to a lesson file, and that files without it stay as they were.

use wavetank::learn::lesson::{judge, parse};

const START: &str = "Go.\n\n```start\nservers 3\nmanual\n```\n";
const TWO_GOALS: &str = "tools: crash, restart\ngoal: Down :: not up(S1)\ngoal: Back :: up(S1) and once(not up(S1))\n\
                         ```solution\nkill S1\nrestart S1\n```\n";

fn file(head: &str, step: &str) -> String {
    format!("# A\n{head}minutes: 1\n\n{START}{step}")
}

fn lesson_errors(text: &str) -> String {
    let errors = parse(text).map_or_else(|errors| errors, |lesson| judge(&lesson));
    errors.iter().map(ToString::to_string).collect()
}

#[test]
fn goals_hold_at_once_only_in_format_2_and_unless_they_are_kept() {
    assert_eq!(lesson_errors(&file("", TWO_GOALS)), "");
    assert!(lesson_errors(&file("format: 2\n", TWO_GOALS)).contains("never all hold at the same time"));
    assert_eq!(lesson_errors(&file("format: 2\n", &TWO_GOALS.replacen("goal:", "kept:", 1))), "");
}

#[test]
fn a_file_without_the_line_keeps_its_prose() {
    let text = "# A\nminutes: 1\n\nFormat: free.\n\nShow: everything.\n\nDo: nothing.\n";
    let lesson = parse(text).unwrap();
    assert_eq!((lesson.steps[0].prose().len(), lesson.sets_up_screen), (3, false));
    assert_eq!((&lesson.steps[0].scene, &lesson.steps[0].tools), (&Default::default(), &None));
}

#[test]
fn values_last_until_the_next_start_and_neither_they_nor_an_order_change_the_version() {
    let read = |lines: &str| {
        let steps = format!("ask: A?\n- [x] a\n- [ ] b\n{lines}because: B.\n\n---\n\nOn.\n\n---\n\n{START}");
        parse(&file("format: 2\n", &steps)).unwrap()
    };
    let (plain, dressed) = (read(""), read("order: 2, 1\nvalues: 1 of term 1 is x = 1\n"));
    assert_eq!(dressed.steps.iter().map(|step| step.scene.values.len()).collect::<Vec<_>>(), [1, 1, 0]);
    assert_eq!([&plain, &dressed].map(|it| it.steps[0].question.clone().unwrap().order), [[0, 1], [1, 0]]);
    assert_eq!(plain.version, dressed.version);
}

#[test]
fn a_mistake_is_named_with_what_to_write() {
    let table = [
        ("", "show: rows\n", "needs the line “format: 3”"),
        ("format: 4\n", "", "can't read format 4"),
        ("format: 2\nlayout: wide\n", "", "layout: tour"),
        ("format: 2\n", "show: rows, trms\n", "Did you mean “terms”"),
        ("format: 2\n", "values: x = 1\n", "2 of term 3 is x = 1"),
        ("format: 2\n", "ask: A?\n- [x] a\n- [ ] b\norder: 2, 2\nbecause: B.\n", "each of the 2 answers"),
        ("format: 2\n", "ask: A?\n- [x] a\n- [ ] b\norder: 0, one\nbecause: B.\n", "each of the 2 answers"),
        ("format: 2\n", "order: 2, 1\n", "belongs to a question"),
        ("format: 2\n", "point: S1\n", "point: S1:2"),
        ("format: 2\n", "do: kill S1\n", "do: Crash S1 :: kill S1"),
        ("format: 2\n", "do: Wait :: wait 1s\n", "take no time"),
        ("format: 2\n", "slider: T :: option election {9..1}ms\n", "{150..600}"),
        (
            "format: 2\n",
            "goal: Down :: not up(S1)\n```play\nkill S1\n```\n",
            "also have a question, goal or solution",
        ),
        ("format: 2\n", "goal: Down :: not up(S1)\n```solution\nkill S1\n```\n", "offer any of the tools"),
    ];
    for (head, step, wanted) in table {
        let errors = lesson_errors(&file(head, step));
        assert!(errors.contains(wanted), "{head}{step}: {errors}");
    }
}

#[test]
fn the_version_follows_steps_conditions_and_answers_but_not_words() {
    let text = file("format: 2\n", &format!("ask: Is it?\n- [x] Yes\n- [ ] No\nbecause: So.\n{TWO_GOALS}"));
    let version = |text: &str| parse(text).unwrap().version;
    assert_eq!(version(&text.replace("Go.", "Go on,\nand on.\n\nshow: rows")), version(&text));
    for (old, new) in [
        ("Go.", "First.\n\n---\n\nGo."),
        ("servers 3", "servers 5"),
        ("[x] Yes\n- [ ]", "[ ] Yes\n- [x]"),
        ("not up(S1)\n", "not up(S2)\n"),
    ] {
        assert_ne!(version(&text.replace(old, new)), version(&text), "{new}");
    }
}
