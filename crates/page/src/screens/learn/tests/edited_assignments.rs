//! What becomes of a student's work when the teacher edits or returns an assignment.

use super::*;
use crate::screens::learn::state::returned_work::ItemResult;
use wavetank_grading::GradeReportFormat;
use wavetank_lessons::progress::{Solution, SubmittedSolution};

const RIGHT: &str = "- [x] The terms of the last entries\n";
const WRONG: &str = "- [ ] The length of the logs\n";

/// A student with all five points of [`QUIZ`].
pub(super) fn finish_quiz() -> StudentTab {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, 0);
    for (step, right) in [(SEVERAL, 0b011), (NUMBER, 3), (CHOICE, 1)] {
        tab.go_to(step);
        tab.answer(right);
    }
    tab.store_solution(QUIZ, TASK);
    tab
}

fn edit(from: &str, to: &str) -> String {
    assert!(QUIZ.contains(from), "{from}");
    QUIZ.replacen(from, to, 1)
}

fn swap_choices() -> String {
    edit(&format!("{WRONG}{RIGHT}"), &format!("{RIGHT}{WRONG}"))
}

/// Returns the student's mark in the export for Canvas, which is complete exactly if there is one.
fn export(class: &ClassGrades) -> Option<u32> {
    let report = class.report(GradeReportFormat::Canvas, "");
    let mark = report.text.unwrap().split_once("ada,101,,").map(|(_, mark)| mark.trim().parse().unwrap());
    assert_eq!(report.is_complete, mark.is_some());
    mark
}

/// Copies the printed lines that begin with a word into a file of decisions, and fills their gaps in order.
fn decide(class: &ClassGrades, word: &str, gaps: &[&str]) -> Decisions {
    let printed = class.report(GradeReportFormat::Canvas, "").warnings.join("\n");
    let lines: Vec<&str> = printed.lines().filter(|line| line.starts_with(&format!("    {word} "))).collect();
    let text = gaps.iter().fold(lines.join("\n"), |text, gap| text.replacen('?', gap, 1));
    Decisions::parse("file", &text).unwrap()
}

fn nine_servers() -> String {
    edit("cluster of seven", "cluster of nine").replace("number: 3", "number: 4")
}

#[test]
fn an_edit_that_leaves_the_questions_as_they_were_keeps_the_marks() {
    let tab = finish_quiz();
    for text in [
        swap_choices(),
        format!("{QUIZ}\n---\n\nSee you on Tuesday.\n"),
        edit("Back to three.", "A pause.\n\n---\n\nBack  to *three*."),
        edit("format: 2", "format: 3"),
        edit(WRONG, "- [x] The length of the logs\n").replace("order:", "select: any\norder:"),
        edit("number: 3", "number: 2 or 3"),
        edit("The terms of the last entries", "Terms of last entries"),
    ] {
        let class = tab.grade(&text);
        assert_eq!(
            (export(&class), class.warnings(), open_edits(&class)),
            (Some(5), vec![], vec![]),
            "{text}"
        );
        tab.open_assignment(&text, 0);
        assert_eq!(tab.lesson().assignment().unwrap().missing(), []);
    }
}

#[test]
fn any_other_edit_waits_for_the_teacher_and_either_decision_completes_the_export() {
    let tab = finish_quiz();
    let reworded = edit(RIGHT, "- [x] Their last terms\n").replace("The length of the logs", "Their lengths");
    // The gaps in the line for “same”, and the marks with that line and with `--assume-same`.
    for (text, gaps, same, assumed) in [
        (nine_servers(), &[][..], 4, Some(4)),
        (edit("a voter compare first", "a voter look at first"), &[], 5, Some(5)),
        (edit("Back to three.", "| three |\n|---|\n\nBack to three."), &[], 5, Some(5)),
        (edit("Back to three.", "Back to three.\n\n```text\nx\n```"), &[], 5, Some(5)),
        (edit("of the last entries", "of their last entries"), &[], 5, Some(5)),
        (edit("order: 3, 1, 2", "select: all"), &[], 5, Some(5)),
        (
            edit(RIGHT, "").replace("[ ] The length", "[x] The length").replace("3, 1, 2", "2, 1"),
            &[],
            4,
            Some(4),
        ),
        (reworded.clone(), &["3", "2"], 5, None),
        (reworded, &["3", "none"], 4, None),
        (edit("role(S2) = leader", "role(S2) = leader and term(S2) = 5"), &[], 4, Some(4)),
    ] {
        let class = tab.grade(&text);
        assert_eq!(export(&class), None, "{text}");
        assert!(read_cell(&class, "Notes").ends_with("the rest earns 4"), "{text}");
        assert_eq!(export(&tab.grade_decided(&text, &decide(&class, "same", gaps))), Some(same), "{text}");

        let excused = tab.grade_decided(&text, &decide(&class, "new", &[]));
        assert_eq!(export(&excused), Some(5), "{text}");
        assert!(read_cell(&excused, "Notes").starts_with("excused from the new"), "{text}");

        let assuming = Decisions { assumes_same: true, ..Decisions::default() };
        assert_eq!(export(&tab.grade_decided(&text, &assuming)), assumed, "{text}");
    }
}

#[test]
fn an_added_question_earns_nothing_unless_the_teacher_excuses_it() {
    let tab = finish_quiz();
    let text = edit("That is all.", "ask: Is 2 a majority of 3?\n- [x] Yes\n- [ ] No\n\n---\n\nThat is all.");
    let class = tab.grade(&text);
    assert_eq!(
        [export(&class), export(&tab.grade_decided(&text, &decide(&class, "new", &[])))],
        [Some(5), Some(6)]
    );
}

#[test]
fn an_item_without_points_needs_no_decision_and_a_second_key_gets_no_mark() {
    let tab = finish_quiz();
    assert_eq!(export(&tab.grade(&nine_servers().replace("number: 4", "number: 4\npoints: 0"))), Some(4));
    let class = tab.grade(&edit(WRONG, "- [x] The length of the logs\n"));
    assert!(export(&class).is_none() && class.warnings().concat().contains("add “select: any”"));
}

#[test]
fn another_cluster_pairs_each_question_with_itself_and_one_flag_accepts_them() {
    let (tab, text) = (finish_quiz(), edit("manual\n", "manual\nseed 2\n"));
    let edits = open_edits(&tab.grade(&text));
    assert!(
        edits.len() == 3
            && edits.iter().all(|it| it.before.len() == 1 && it.before[0].remark.contains("cluster"))
    );
    let assuming = Decisions { assumes_same: true, ..Decisions::default() };
    assert_eq!(export(&tab.grade_decided(&text, &assuming)), Some(5));
}

#[test]
fn a_typo_in_each_question_pairs_it_with_its_own_earlier_version() {
    let ask = |text: &str| format!("ask: {text}\n- [x] Yes\n- [ ] No\n");
    let start = |state: &str| format!("```start\n{state}\n```\n");
    let write = |steps: &[String; 3]| {
        format!("# Quiz\nformat: 3\nminutes: 1\n\nThink.\n\n{}", steps.join("\n---\n\nThink.\n\n"))
    };
    let unlike = ["Can a comitted entry be lost?", "Is 3 the smalest majority?", "Who laeds now?"];
    let alike = ["Can S1 win the electon?", "Can S2 win the electon?", "Can S3 win the electon?"];
    let chinese = ["已提文的条目会丢失吗？", "领道者可以覆盖条目吗？", "三台是多树派吗？"];
    let by_cluster = ["S1 1", "S1 11", "S1 111"].map(|state| start(state) + &ask("Is entry 1 comitted?"));
    let by_intro = ["S1 has crashd.", "S2 has crashd.", "S3 has crashd."]
        .map(|intro| format!("{intro}\n\n{}", ask("Is there a leader?")));
    let typos = [
        ("comitted", "committed"),
        ("smalest", "smallest"),
        ("laeds", "leads"),
        ("electon", "election"),
        ("crashd", "crashed"),
        ("提文", "提交"),
        ("领道", "领导"),
        ("多树", "多数"),
    ];

    for mut steps in [unlike.map(ask), alike.map(ask), chinese.map(ask), by_cluster, by_intro] {
        // Only the first answer is right, and only its question has points, so a wrong pair changes the mark.
        steps[0] += "points: 7\n";
        let tab = StudentTab::in_assignment(&Rc::default(), &write(&steps), 0);
        for (step, chosen) in [0, 1, 1].into_iter().enumerate() {
            tab.go_to(step);
            tab.answer(chosen);
        }

        steps.rotate_left(1);
        let text = typos.iter().fold(write(&steps), |text, (typo, word)| text.replace(typo, word));
        let class = tab.grade(&text);
        assert_eq!(Vec::from_iter(open_edits(&class).iter().map(|it| it.before.len())), [1; 3], "{text}");
        assert_eq!(export(&class), None, "{text}");
        let assuming = Decisions { assumes_same: true, ..Decisions::default() };
        assert_eq!(export(&tab.grade_decided(&text, &assuming)), Some(7), "{text}");
    }
}

#[test]
fn the_same_task_replays_the_moves_from_the_new_start() {
    let solved = finish_quiz();
    let skipped = StudentTab::in_assignment(&Rc::default(), QUIZ, NUMBER);
    skipped.answer(3);
    for (from, to, points) in [
        ("S3:F3 1\n", "S3:F3 12\n", "1"),
        ("manual\n", "manual\nkill S1\n", "1"),
        // The student's messages have other names after these.
        ("manual\n", "wait 20ms\nmanual\n", "1"),
        ("manual\n", "manual\ntimeout S2\ndrop S2 S3\n", "1"),
        // S3 no longer votes for S2.
        ("S3:F3 1\n", "S3:F3 133\n", "0"),
    ] {
        let text = edit(from, to);
        let decisions = decide(&skipped.grade(&text), "same", &[]);
        let marks = [&solved, &skipped].map(|tab| tab.grade_decided(&text, &decisions));
        assert_eq!(marks.each_ref().map(|class| read_cell(class, "Step 4: task")), [points, "0"], "{to}");
        assert_eq!(read_cell(&marks[0], "Notes").contains("does not reach the goal"), points == "0", "{to}");
    }
}

#[test]
fn replayed_moves_keep_their_pauses_and_the_students_own_way_through_earlier_tasks() {
    let write = |start: &str, first: &str| {
        format!(
            "# Quiz\nformat: 3\nminutes: 1\n\nElect.\n\n```start\nS1:F1 / S2:F1 / S3:F1\n{start}\n```\n\
             tools: timeout\ngoal: Led :: leaders = 1\n```solution\ntimeout {first}\nwait 50ms\n```\n\n---\n\n\
             Write.\n\ntools: propose\ngoal: Stored :: value(S3, x) = 1\n\
             ```solution\npropose {first} x=1\nwait 200ms\n```\n"
        )
    };
    for (own, start) in [("S1", "wait 70ms\nkill S2"), ("S2", "seed 9\nwait 10ms")] {
        let tab = StudentTab::at(&Rc::default(), "/");
        tab.open_lesson(&write("wait 10ms", "S1"), 0);
        (0..2).for_each(|step| tab.store_solution(&write("wait 10ms", own), step));
        assert_eq!(export(&tab.grade(&write(start, "S1"))), Some(2), "{start}");
    }
}

#[test]
fn the_same_task_repeats_an_edited_experiment_with_the_students_slider() {
    let text = "# Lab\nformat: 3\nminutes: 1\n\nMove the servers closer.\n\n\
                ```measure\ncommit\nfsync=0\ntrials=5\nvary=latency=5\nslider=latency={1..50}\nat=50\n```\n\
                goal: It is fast :: measured p99(2) < 50\npoints: 3\n```solution\nat=10\n```\n";
    let tab = StudentTab::in_assignment(&Rc::default(), text, 0);
    lesson_progress_store::update_lesson(&tab.0, |open| {
        open.progress.reached.push((0, 0));
        open.progress.works.push(SubmittedSolution {
            step: 0,
            goals: vec![0],
            solution: Solution::Slider(10),
        });
    });
    let edited = text.replace("trials=5", "trials=6");
    assert_eq!(export(&tab.grade(&edited)), None);
    let assuming = Decisions { assumes_same: true, ..Decisions::default() };
    assert_eq!(export(&tab.grade_decided(&edited, &assuming)), Some(3));
}

#[test]
fn a_key_that_the_simulation_refutes_gives_no_mark() {
    let class = finish_quiz().grade(&edit("- S3 :: canWin(S3)", "- [x] S3 :: canWin(S3)"));
    assert_eq!(export(&class), None);
    assert!(class.warnings().concat().contains("its condition does not hold"));
}

#[test]
fn the_teacher_pairs_two_rewritten_questions() {
    let tab = finish_quiz();
    let text = edit("How many servers may fail?", "Count the crashes that it survives.")
        .replace("What does a voter compare first?", "Which fact decides an election?");
    let assuming = Decisions { assumes_same: true, ..Decisions::default() };
    let edits = open_edits(&tab.grade_decided(&text, &assuming));
    assert_eq!(edits.iter().map(|it| it.before.len()).collect::<Vec<_>>(), [2, 2]);

    let lines = edits
        .iter()
        .enumerate()
        .map(|(at, it)| it.decide_same(&it.before[at], it.before[at].choices.clone()));
    assert_eq!(
        export(&tab.grade_decided(&text, &Decisions { lines: lines.collect(), ..Decisions::default() })),
        Some(5)
    );
}

#[test]
fn a_run_that_reaches_the_corrected_goal_earns_its_points() {
    let class = finish_quiz().grade(&edit("S2 leads :: role(S2) = leader", "Term 4 :: term(S2) = 4"));
    assert_eq!((export(&class), open_edits(&class)), (Some(5), vec![]));
}

#[test]
fn decisions_add_up_over_several_edits() {
    let second = edit("of the last entries", "of their last entries");
    let third = second.replace("The terms of their last entries", "Last terms");
    let later = StudentTab::in_assignment(&Rc::default(), &second, CHOICE);
    later.answer(0);
    let tab = finish_quiz();
    for (word, note) in [("same", ""), ("new", "excused")] {
        let mut decisions = decide(&tab.grade(&second), word, &[]);
        decisions.lines.extend(decide(&later.grade(&third), "same", &[]).lines);
        let class = tab.grade_decided(&third, &decisions);
        assert!(export(&class) == Some(5) && read_cell(&class, "Notes").starts_with(note), "{word}");
    }

    // Calling the third new beside the first says nothing about the second.
    assert_eq!(export(&later.grade_decided(&third, &decide(&tab.grade(&third), "new", &[]))), None);
}

#[test]
fn a_flawed_decision_is_refused_or_asked_again() {
    let (tab, text) =
        (finish_quiz(), edit(RIGHT, "- [x] Last terms\n").replace("The length of the logs", "Lengths"));
    assert_eq!(export(&tab.grade_decided(&text, &decide(&tab.grade(&text), "same", &["9", "9"]))), None);
    for (text, error) in
        [("# Quiz\n\nsame 1a2b3c4d 5e6f7a8b a=?", "f:3: Replace each ?"), ("same 12", "f:1: This line isn't")]
    {
        assert!(Decisions::parse("f", text).unwrap_err().to_string().starts_with(error));
    }
}

#[test]
fn a_student_who_comes_back_to_a_new_question_is_no_longer_excused() {
    let (tab, text) = (finish_quiz(), nine_servers());
    let decisions = decide(&tab.grade(&text), "new", &[]);
    let first = tab.file().to_file();
    tab.open_returned(&text, &decisions);
    assert_eq!(tab.lesson().returned.as_ref().unwrap().score(), (5, 5));

    tab.open_assignment(&text, NUMBER);
    tab.go_to(LAST);
    let second = tab.file().to_file();
    for files in [[&*first, &second], [&second, &first]] {
        assert_eq!(export(&grade_files(&text, &files, &decisions)), Some(4));
    }
    tab.open_returned(&text, &decisions);
    assert_eq!(tab.lesson().returned.as_ref().unwrap().items[NUMBER].result, ItemResult::Outdated);
}

#[test]
fn a_student_who_comes_back_to_other_steps_stays_excused() {
    let tab = finish_quiz();
    let text = nine_servers().replace("win an election?", "win this election?");
    let mut decisions = decide(&tab.grade(&text), "same", &[]);
    decisions.lines[1] = decide(&tab.grade(&text), "new", &[]).lines.remove(1);
    let first = tab.file().to_file();

    tab.open_assignment(&text, SEVERAL);
    tab.go_to(LAST);
    // A further edit keeps the record of what was seen, and so does a file that is loaded elsewhere.
    let text = text.replace("Back to three.", "Back to *three*.");
    tab.open_assignment(&text, CHOICE);
    let other = StudentTab::at(&Rc::default(), "/");
    student_profiles::merge_file(&other.0, tab.file());
    for tab in [&tab, &other] {
        assert_eq!(export(&grade_files(&text, &[&first, &tab.file().to_file()], &decisions)), Some(5));
        tab.open_returned(&text, &decisions);
        assert_eq!(tab.lesson().returned.as_ref().unwrap().score(), (5, 5));
    }

    // Release 0.7 did not record the steps.
    let mut older = tab.file().to_json().parse::<serde_json::Value>().unwrap();
    for lesson in older["lessons"].as_array_mut().unwrap() {
        lesson.as_object_mut().unwrap().remove("seen");
    }
    assert_eq!(export(&grade_files(&text, &[&older.to_string()], &decisions)), Some(4));
}

#[test]
fn a_new_question_is_seen_if_the_quiz_opens_at_its_step() {
    let (tab, text) = (finish_quiz(), nine_servers());
    let decisions = decide(&tab.grade(&text), "new", &[]);
    tab.go_to(NUMBER);
    tab.open_assignment(&text, NUMBER);
    assert_eq!(export(&tab.grade_decided(&text, &decisions)), Some(4));

    tab.open_assignment(&text.replace("Back to three.", "Three again."), LAST);
    assert_eq!(export(&tab.grade_decided(&text, &decisions)), Some(4));
}

#[test]
fn a_student_who_begins_after_the_edit_is_not_excused() {
    let text = nine_servers();
    let decisions = decide(&finish_quiz().grade(&text), "new", &[]);
    let tab = StudentTab::in_assignment(&Rc::default(), &text, SEVERAL);
    tab.answer(0b011);
    assert_eq!(export(&tab.grade_decided(&text, &decisions)), Some(2));
}

#[test]
fn a_question_whose_translation_alone_has_changed_is_not_the_same() {
    let [before, after] =
        ["它先比较什么？", "它最后比较什么？"].map(|it| edit("What does a voter compare first?", it));
    let translate = |text: &str| {
        let mut shown = ShownLesson::of(QUIZ);
        shown.add_translation(text);
        shown
    };
    let tab = StudentTab::at(&Rc::default(), "/");
    let open = |text: &str| {
        tab.open_shown(
            &without_solutions(text).unwrap(),
            translate(text),
            &Decisions::default(),
            false,
            CHOICE + 1,
        );
    };
    open(&before);
    tab.answer(1);
    assert_eq!(export(&tab.grade(&before)), Some(1));
    open(&after);
    assert_eq!((tab.shown_answer(), export(&tab.grade(&after))), (None, None));
}

#[test]
fn pasting_the_votes_that_the_checker_suggests_changes_no_mark() {
    let before = edit("S1:F3 1222 / S2:F3 13 / S3:F3 1", "S1:L3 / S2:F3 / S3:F2");
    let tab = StudentTab::in_assignment(&Rc::default(), &before, SEVERAL);
    tab.answer(0b111);
    tab.store_solution(&before, TASK);

    let after = before.replace("S2:F3 /", "S2:F3 v1 /");
    assert!(
        wavetank_lessons::check_lesson(&before, true, &mut |_| ()).warnings[0]
            .to_string()
            .contains("S2:F3 v1 /")
    );
    assert_eq!(read_cell(&tab.grade(&after), "Points"), "3");
}

#[test]
fn a_changed_question_is_asked_again_and_the_new_answer_counts() {
    let (tab, text) = (finish_quiz(), nine_servers());
    tab.open_assignment(&text, NUMBER);
    assert_eq!((tab.shown_answer(), tab.lesson().edit(false).is_some()), (None, true));
    tab.answer(4);
    assert_eq!((tab.lesson().edit(false), read_cell(&tab.grade(&text), "Points")), (None, "5".into()));
    assert_eq!(read_cell(&tab.grade(QUIZ), "Points"), "5");
}

#[test]
fn tabs_with_two_texts_store_each_answer_with_its_own() {
    let storage = Rc::default();
    let old = StudentTab::in_assignment(&storage, QUIZ, CHOICE);
    let new = StudentTab::in_assignment(&storage, &swap_choices(), CHOICE);
    new.answer(1);
    old.answer(1);
    new.0.refresh();
    assert_eq!(new.lesson().saved_answer().unwrap().chosen, Some(0));
    assert_eq!(read_cell(&new.grade(&swap_choices()), "Step 3: question"), "1");
}

#[test]
fn a_loaded_file_keeps_the_text_of_its_answers() {
    let other = StudentTab::in_assignment(&Rc::default(), &swap_choices(), NUMBER);
    other.answer(3);
    student_profiles::merge_file(&other.0, finish_quiz().file());
    assert_eq!(read_cell(&other.grade(&swap_choices()), "Points"), "5");

    let third = StudentTab::in_assignment(&Rc::default(), &swap_choices(), CHOICE);
    third.answer(1);
    student_profiles::merge_file(&third.0, finish_quiz().file());
    assert!(third.grade(QUIZ).warnings().concat().contains("two answers"));
}

#[test]
fn a_file_of_an_earlier_release_is_graded_by_position_and_version() {
    let file = finish_quiz().file_of_earlier_release();
    let points = |text: &str| read_cell(&grade_file(text, &file), "Points");
    assert_eq!(
        [points(QUIZ), points(&swap_choices()), points(&format!("{QUIZ}\n---\n\nBye.\n"))],
        ["5", "4", ""]
    );
}

#[test]
fn an_answer_stays_final_after_an_edit() {
    let text = edit("Back to three.", "Watch.\n\n```play\ntimeout S1\n```\n\n---\n\nBack to three.")
        .replace("timeout S2\n", "timeout S2\ntimeout S2\n");
    let text = format!("{}\n---\n\nEnd.\n", text.split("\n---\n\nNow elect").next().unwrap());
    let tab = StudentTab::in_assignment(&Rc::default(), &text, SEVERAL);
    tab.answer(1);
    tab.go_to(NUMBER);
    tab.answer(1);
    tab.go_to(CHOICE);

    tab.open_assignment(&format!("{text}\n---\n\nBye.\n"), NUMBER);
    assert!(tab.lesson().assignment().unwrap().is_final(NUMBER));
}

#[test]
fn a_returned_assignment_shows_the_answers_beside_the_key_and_stores_nothing() {
    let tab = StudentTab::in_assignment(&Rc::default(), QUIZ, SEVERAL);
    tab.answer(0b011);
    tab.go_to(CHOICE);
    tab.answer(0);
    let (file, text) = (tab.file().to_file(), swap_choices());

    tab.open_returned(&text, &Decisions::default());
    let open = tab.lesson();
    let work = open.returned.as_ref().unwrap();
    let results: Vec<_> = work.items.iter().map(|item| item.result).collect();
    assert_eq!(results, [ItemResult::Earned, ItemResult::Blank, ItemResult::Wrong, ItemResult::Blank]);
    assert_eq!((work.score(), open.progress.step), ((2, 5), LAST));

    for (step, chosen, right) in [(NUMBER, None, 3), (CHOICE, Some(1), 0)] {
        tab.go_to(step);
        scripted_run_playback::submit_answer(&tab.0, Some(right));
        let answer = tab.lesson().step_state.answer.unwrap();
        assert_eq!((answer.chosen, answer.right), (chosen, right));
    }
    tab.store_solution(&text, TASK);
    assert_eq!((tab.file().to_file(), read_cell(&tab.grade(&text), "Points")), (file, "2".into()));
}

#[test]
fn work_of_an_earlier_release_is_returned_too() {
    let tab = StudentTab::at(&Rc::default(), "/");
    let file = StoredProgress::parse(&finish_quiz().file_of_earlier_release()).unwrap();
    student_profiles::merge_file(&tab.0, file);
    tab.open_returned(QUIZ, &Decisions::default());
    assert_eq!(tab.lesson().returned.as_ref().unwrap().score(), (5, 5));
}

#[test]
fn a_practice_lesson_accepts_either_answer() {
    let text = edit(WRONG, "- [x] The length of the logs\n").replace("order:", "select: any\norder:");
    for (chosen, right) in [(0, 0), (1, 1), (2, 0)] {
        let tab = StudentTab::at(&Rc::default(), "/");
        tab.open_lesson(&text, CHOICE);
        tab.answer(chosen);
        let answer = tab.lesson().step_state.answer.unwrap();
        assert_eq!((answer.right, answer.accepted), (right, vec![0, 1]));
    }
}
