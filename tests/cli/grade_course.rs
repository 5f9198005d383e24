//! `wavetank grade` with a course's folder, and the marks of code.

use super::folder;
use super::grade_platform_downloads::{write, zip};
use super::new_and_test_server::in_folder;
use serde_json::{Value, json};
use std::path::PathBuf;
use wavetank::grading::{ClassGrades, CourseGrader, LearningPlatform};
use wavetank::learn::lesson::{ShownLesson, parse};
use wavetank::learn::stored_progress::StoredProgress;

/// A lesson with one question, whose first choice is right.
pub(super) fn quiz(title: &str) -> String {
    format!(
        "# {title}\nformat: 2\nminutes: 2\n\nThree servers.\n\n```start\nservers 3\nmanual\n```\n\
         ask: Are two a majority?\n- [x] Yes\n- [ ] No\nbecause: Two of three.\n\n---\n\nDone.\n"
    )
}

/// A student's choices in the students' copies of such lessons.
pub(super) fn progress(choices: &[(&str, usize)]) -> StoredProgress {
    let version = parse(&quiz("Quiz")).unwrap().students_version;
    let lessons = choices.iter().map(|(path, chosen)| {
        json!({ "lesson": format!("course/{path}@{version}"), "answers": [[0, { "chosen": chosen, "right": 0 }]] })
    });
    StoredProgress::parse(&json!({ "lessons": Value::from_iter(lessons) }).to_string()).unwrap()
}

fn create_course(name: &str) -> PathBuf {
    let folder = folder(name);
    let outline = "# C\n- votes\n- a/quiz.md (assignment)\n- practice.md\n- b/quiz.md (assignment)\n- write 1-3 (assignment)\n";
    write(&folder, "c/course.md", outline);
    write(&folder, "c/a/quiz.md", quiz("Quiz"));
    write(&folder, "c/b/quiz.zh.md", quiz("Quiz"));
    folder
}

#[test]
fn a_course_has_a_column_for_each_assignment_and_a_row_for_each_student() {
    let folder = create_course("course-table");
    write(&folder, "in/ada_1_11_first.json", progress(&[("a/quiz.md", 0)]).to_file());
    write(&folder, "in/ada_1_12_later.json", progress(&[("a/quiz.md", 0), ("b/quiz.md", 1)]).to_file());
    write(&folder, "in/bo_2_13_work.json", progress(&[("b/quiz.md", 0), ("practice.md", 0)]).to_file());

    let table = in_folder(&folder, "grade in --assignment c");
    let lines: Vec<String> =
        table.out.lines().map(|it| it.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    let expected = [
        "Files Name or ID Quiz (of 1) Quiz, b/quiz.md (of 1) Notes",
        "ada_1_11_first.json; ada_1_12_later.json 1 0",
        "bo_2_13_work.json 1",
        "",
        "Graded: 2 of 2. Files read: 3.",
    ];
    assert_eq!((lines, table.code), (expected.map(String::from).into(), 0), "{}", table.err);
    assert!(
        table.err.contains("Raft, stages 1-3 has no column: Code is graded in the browser"),
        "{}",
        table.err
    );

    let canvas = in_folder(&folder.join("c"), "grade ../in --assignment course.md --format canvas");
    let expected =
        "Student,ID,Section,Quiz,\"Quiz, b/quiz.md\"\nPoints Possible,,,1,1\nada,1,,1,0\nbo,2,,,1\n";
    assert_eq!((canvas.out.as_str(), canvas.code), (expected, 0), "{}", canvas.err);
    assert!(canvas.err.contains("bo (2) has not begun Quiz. The cell is empty"), "{}", canvas.err);

    let json: Value = in_folder(&folder, "grade in --assignment c --format json").out.parse().unwrap();
    assert_eq!(
        (&json["students"][1]["id"], &json["students"][1]["points"]),
        (&json!("2"), &json!([null, 1]))
    );
    let csv = in_folder(&folder, "grade in --assignment c --format csv").out;
    assert!(csv.ends_with("\nbo_2_13_work.json,,,1,\n"), "{csv}");
}

#[test]
fn built_in_lessons_have_columns_apart_from_the_teachers_namesakes() {
    let folder = folder("course-built-in");
    let outline = "- elections (assignment)\n- [Exam](final-quiz) (assignment)\n- [Old](votes) (assignment)\n\
                   - elections.md (assignment, returned)";
    write(&folder, "c/course.md", outline);
    write(&folder, "c/elections.md", quiz("Own"));
    write(&folder, "in/bo_2_12_w.json", progress(&[("elections.md", 0)]).to_file());

    let elections = include_str!("../../static/lessons/en/elections.md");
    let lesson = ClassGrades::new("elections", elections).unwrap();
    let (step, right) = lesson.assignment.questions[0];
    let name = lesson.assignment.lesson().progress_name("elections");
    let work =
        json!({ "lessons": [{ "lesson": name, "answers": [[step, { "chosen": right, "right": right }]] }] });
    write(&folder, "in/ada_1_11_w.json", StoredProgress::parse(&work.to_string()).unwrap().to_file());

    let all = in_folder(&folder, "grade in --assignment c --format canvas");
    let rows: Vec<&str> = all.out.lines().collect();
    assert_eq!(rows[0], format!("Student,ID,Section,{},Exam,Old,Own", lesson.title));
    assert_eq!((&rows[2..], all.code), (&["ada,1,,1,,,", "bo,2,,,,,1"][..], 0), "{}", all.err);

    let only = in_folder(&folder, "grade in/ada_1_11_w.json --assignment c --only elections --format canvas");
    assert_eq!((only.out.lines().last(), only.code), (Some("ada,1,,1"), 0), "{}", only.err);
}

#[test]
fn work_that_cannot_be_graded_never_counts_as_zero_in_a_sum() {
    let folder = create_course("course-sum");
    let both = progress(&[("a/quiz.md", 0), ("b/quiz.md", 0)]).to_json();
    write(&folder, "in/Ada_1_assignsubmission_file/w.json", &both);
    write(&folder, "in/Bo_2_assignsubmission_file/w.json", both.replace("a/quiz.md@", "a/quiz.md@x"));
    write(&folder, "in/Cy_3_assignsubmission_file/w.json", progress(&[("b/quiz.md", 0)]).to_file());

    let output = in_folder(&folder, "grade in --assignment c --format moodle");
    let rows: Vec<&str> = output.out.lines().skip(1).collect();
    assert_eq!((rows, output.code), (vec!["Participant 1,Ada,2.00,-", "Participant 3,Cy,1.00,-"], 1));
    for message in ["Bo (2) is left out: some", "another version", "Cy (3) has not begun Quiz", "out of 2"] {
        assert!(output.err.contains(message), "{message}: {}", output.err);
    }
}

#[test]
fn a_course_that_cannot_be_graded_says_why() {
    let folder = create_course("course-errors");
    write(&folder, "in/a.json", progress(&[("quiz.md", 0)]).to_file());
    write(&folder, "plain/course.md", "- quiz.md");
    write(&folder, "lost/course.md", "- quiz.md (assignment)\n- gone.md (assignment)");
    write(&folder, "lost/quiz.md", quiz("Quiz"));
    write(&folder, "typo/course.md", "- quiz.md (assignment)\n## Lab (assignment)\n- ?write");
    write(&folder, "meant/course.md", "- quiz.md (Assignment, due Friday)");
    write(&folder, "meant/quiz.md", quiz("Quiz"));
    write(&folder, "vote/course.md", "- vote (assignment)");
    write(&folder, "typo/quiz.md", quiz("Quiz"));
    for (more, code, message) in [
        ("in", 2, "no course.md"),
        ("plain", 2, "No line of course.md is marked"),
        ("lost", 1, "gone.md has no column: Its file is not"),
        ("typo", 1, "Line 2 of course.md doesn't add a column"),
        ("meant", 0, "Line 1 of course.md is taken to mark an assignment"),
        ("vote", 2, "vote has no column: No built-in lesson of this name"),
        ("c --address course/a/quiz.md", 2, "--address is for one lesson"),
        ("c --only practice", 2, "Choose from a/quiz.md (“Quiz”), b/quiz.md (“Quiz”) and 1-3 (“Raft"),
        ("c --only Quiz", 2, "“Quiz” fits several"),
        ("c --only 1-3", 2, "Code is graded in the browser"),
        ("lost --only Exam", 2, "gone.md (which can't be graded: Its file"),
        ("lost --only quiz", 0, ""),
        ("lost/quiz.md --only quiz", 2, "Give the course's folder"),
        ("c --out marks.xlsx", 2, "use --xlsx"),
        ("c --out a --xlsx a", 2, "two results"),
        ("c --xlsx c/a/quiz.md", 2, "quiz.md"),
    ] {
        let output = in_folder(&folder, &format!("grade in --assignment {more}"));
        assert!(
            output.code == code && output.err.contains(message),
            "{more}: {} {}",
            output.code,
            output.err
        );
    }
}

#[test]
fn an_export_names_what_the_platform_would_skip_or_misread() {
    let folder = folder("export-cautions");
    write(&folder, "quiz.md", quiz("Final Score (2026)"));
    for (path, format, line, code, message) in [
        ("Ada_1_assignsubmission_file/w", "moodle", "Participant 1,Ada,0.00,-", 0, "Ada (1) has 0 points"),
        ("Team 1_7_assignsubmission_file/w", "moodle", "Identifier", 1, "“Team 1” looks like a team"),
        ("ada_1_2_w", "canvas", "ada,1,,0", 0, "Canvas reads the 2026 in “Final-Score (2026)”"),
        ("doe_jo101_question_2026_11_7_w", "canvas", "doe_jo,101,,0", 0, "If a name ends in a digit"),
        ("101_question_555_9001_w", "canvas", "101,101,,0", 0, "uploads to a quiz"),
        ("s007101_question_555_9001_w", "canvas", "Points", 1, "where the ID begins"),
        ("s007-101_question_555_9001_w", "canvas", "s007-,101,,0", 0, ""),
        ("ada_101_9001_question_1_2_w", "canvas", "ada,101,,0", 0, ""),
        ("ada_101_9001_20261234_w", "canvas", "Points", 1, "may be 101 or 9001"),
    ] {
        let work = write(&folder, &format!("{path}.json"), progress(&[("quiz.md", 1)]).to_file());
        let lesson = folder.join("quiz.md").display().to_string();
        let output = super::wavetank(&["grade", &work, "--assignment", &lesson, "--format", format]);
        assert!(output.out.lines().last().unwrap().starts_with(line), "{path}: {}", output.out);
        assert!(output.code == code && output.err.contains(message), "{path}: {}", output.err);
    }
}

#[test]
fn an_export_renames_the_columns_that_canvas_would_skip() {
    let folder = folder("export-titles");
    let titles = ["Final Score", "Final-Score", "Current Grade and Override Status", "Final quiz"];
    let names = ["a.md", "b.md", "c.md", "d.md"];
    write(
        &folder,
        "c/course.md",
        format!("# C\n{}", names.map(|it| format!("- {it} (assignment)\n")).concat()),
    );
    for (name, title) in names.iter().zip(titles) {
        write(&folder, &format!("c/{name}"), quiz(title));
    }
    write(&folder, "in/ada_1_2_w.json", progress(&names.map(|name| (name, 0))).to_file());

    let output = in_folder(&folder, "grade in --assignment c --format canvas");
    let head = "Student,ID,Section,Final--Score,Final-Score,Current-Grade and Override-Status,Final quiz";
    assert!(output.out.lines().next().unwrap().ends_with(head), "{}", output.out);
    assert!(!output.err.contains("Canvas"), "{}", output.err);
}

#[test]
fn a_student_whose_later_file_has_the_new_question_is_not_called_excused() {
    let folder = folder("course-excused");
    let edited = quiz("Quiz").replace("Are two a majority?", "Is one too few?");
    write(&folder, "c/course.md", "# C\n- quiz.md (assignment)\n");
    write(&folder, "c/quiz.md", &edited);
    let hand_in = |file: &str, text: &str| {
        let mut saved = progress(&[("quiz.md", 1)]);
        saved.claim_name(&saved.record.lessons[0].lesson.clone(), &ShownLesson::of(text));
        write(&folder, file, saved.to_file());
        in_folder(&folder, "grade in --assignment c")
    };
    let asked = hand_in("in/ada_1_2_w.json", &quiz("Quiz")).err;
    write(&folder, "c/grading-decisions.txt", asked.lines().find(|it| it.starts_with("    new ")).unwrap());
    assert!(in_folder(&folder, "grade in --assignment c").out.contains("excused"));
    assert!(!hand_in("in/ada_1_3_w.json", &edited).out.contains("excused"));
}

#[test]
fn decisions_beside_the_outline_count_for_the_course_and_for_a_lesson_below_it() {
    let folder = create_course("course-decisions");
    let mut work = progress(&[("a/quiz.md", 0)]);
    work.claim_name(&work.record.lessons[0].lesson.clone(), &ShownLesson::of(&quiz("Quiz")));
    write(&folder, "in/ada_1_11_w.json", work.to_file());
    write(&folder, "c/a/quiz.md", quiz("Quiz").replace("a majority", "enough"));
    let grade = |options: &str| in_folder(&folder, &format!("grade in --format json --assignment {options}"));

    let asked = grade("c");
    assert!(asked.code == 1 && asked.err.contains("grading-decisions.txt"), "{}", asked.err);
    assert_eq!([grade("c --assume-same").code, grade("c/a/quiz.md --assume-same").code], [0, 0]);
    write(
        &folder,
        "c/grading-decisions.txt",
        asked.err.lines().find(|it| it.starts_with("    new ")).unwrap(),
    );
    assert!(grade("c").out.contains("excused from") && grade("c/a/quiz.md").out.contains(r#""excused":[1]"#));

    write(&folder, "c/grading-decisions.txt", "\nyes");
    let refused = grade("c");
    assert!(refused.code == 2 && refused.err.contains("grading-decisions.txt:2: "), "{}", refused.err);
}

#[test]
fn a_file_that_is_no_progress_is_reported_under_its_own_name() {
    let folder = create_course("course-roster");
    write(&folder, "roster.csv", "name,id\nAda,1\n");
    let output = in_folder(&folder, "grade roster.csv --assignment c");
    assert!(output.code == 1 && output.out.contains("roster.csv"), "{}", output.out);
}

#[test]
fn an_assignment_is_chosen_as_a_teacher_would_type_it() {
    let outline = "- [Quiz 1: Votes](quiz.md) (assignment)\n- [Quiz 10](b/quiz.md) (assignment)\n\
                   - b/Übung.md (assignment)\n- [Lab 1](?write&stages=1-3) (assignment)\n- write 4 (assignment)";
    let paths = ["course.md", "quiz.md", "b/quiz.md", "b/Übung.md"].map(String::from);
    let read = |at| Ok(if at == 0 { outline.into() } else { quiz("Who's next?").into() });
    for (names, expected) in [
        ("quiz.md|quiz 1|QUIZ 1 - votes", "Section,Quiz 1: Votes\n"),
        ("b/quiz|.\\b\\quiz.md|Quiz 10", "Section,Quiz 10\n"),
        ("u\u{308}bung|Übung.md|who’s next", "Section,Who's next?\n"),
        ("lab 1|1-3|Stages 1 to 3|write 1–3|?write&stages=1-3", "Section,Lab 1\n"),
        ("4|stage 4", "Section,\"Raft, stages 4\"\n"),
        ("quiz", "fits several"),
        ("|1-2|Lab 2|x/quiz.md", "is not an assignment"),
    ] {
        for name in names.split('|') {
            let course = CourseGrader::new(&paths, &read, &[name.into()], Some(|_, _| Vec::new()));
            let sheet = course.and_then(|course| course.grade(&[], &read, &|_| ()));
            let text = sheet.map_or_else(String::from, |it| it.gradebook(LearningPlatform::Canvas).csv);
            assert!(text.contains(expected), "{name}: {text}");
        }
    }
}

#[test]
fn a_changed_answer_is_named_and_clears_no_earlier_grade() {
    let folder = create_course("course-conflict");
    write(&folder, "in/ada_1_11_a.json", progress(&[("a/quiz.md", 1)]).to_file());
    write(&folder, "in/ada_1_12_b.json", progress(&[("a/quiz.md", 0), ("b/quiz.md", 0)]).to_file());

    let all = in_folder(&folder, "grade in --assignment c --format canvas");
    assert!(all.code == 1 && !all.out.contains("ada"), "{}", all.out);
    for message in [
        "whole course",
        "a.json (0 points) and ada_1_12_b.json (1 point) differ in step 1;",
        "ada (1) is left out",
    ] {
        assert!(all.err.contains(message), "{message}: {}", all.err);
    }
    let lesson = in_folder(&folder, "grade in --assignment c/a/quiz.md --format canvas");
    for message in ["differ in step 1;", "ada (1) is left out: their files have different"] {
        assert!(lesson.code == 1 && lesson.err.contains(message), "{message}: {}", lesson.err);
    }

    // The second call replaces the result of the first.
    for (more, ending) in
        [("", ",,1,\n"), (" --format canvas", "\"Quiz, b/quiz.md\"\nPoints Possible,,,1\nada,1,,1\n")]
    {
        let line =
            format!("grade in/ada_1_12_b.json --assignment c --only c/b/quiz.zh.md --out c/marks.csv{more}");
        let one = in_folder(&folder, &line);
        assert_eq!((one.code, &*one.out, &*one.err), (0, "", ""));
        assert!(std::fs::read_to_string(folder.join("c/marks.csv")).unwrap().ends_with(ending));
    }
}

#[test]
fn downloads_of_several_moodle_assignments_are_noticed() {
    let folder = create_course("course-moodle-ids");
    for student in ["in/a/Ada_1", "in/b/Ada_7", "blind/Participant_1", "blind/Participant_2"] {
        write(
            &folder,
            &format!("{student}_assignsubmission_file/w.json"),
            progress(&[("a/quiz.md", 0)]).to_file(),
        );
    }
    assert!(in_folder(&folder, "grade in --assignment c").err.contains("Ada has two IDs, 1 and 7"));
    assert!(!in_folder(&folder, "grade blind --assignment c").err.contains("two IDs"));
}

#[test]
fn an_earlier_version_is_graded_as_its_row_says() {
    let folder = create_course("course-versions");
    write(&folder, "in/ada_1_2_w.json", progress(&[("a/quiz.md", 0)]).to_file());
    write(&folder, "c/a/quiz.md", quiz("Quiz").replace("servers 3", "servers 5"));
    let row = in_folder(&folder, "grade in --assignment c").out;
    assert!(row.contains("file: give it as the assignment, with the address course/a/quiz.md"), "{row}");

    for earlier in ["quiz.md", "c/old/quiz.md", "c/a/quiz-v1.md"] {
        write(&folder, earlier, quiz("Quiz"));
        let line = format!("grade in --assignment {earlier} --address course/a/quiz.md --format canvas");
        assert!(in_folder(&folder, &line).out.ends_with("\nada,1,,1\n"), "{earlier}");
    }
}

#[test]
fn a_flawed_key_is_named_and_an_experiment_is_no_flaw() {
    let folder = create_course("course-key");
    write(&folder, "in/ada_1_2_w.json", progress(&[("a/quiz.md", 1)]).to_file());
    write(&folder, "c/a/quiz.md", quiz("Quiz").replace("[ ] No", "[x] No"));
    for assignment in ["c", "c/a/quiz.md"] {
        let output = in_folder(&folder, &format!("grade in --assignment {assignment}"));
        assert!(output.code == 0 && output.err.contains("line 11: More than one answer"), "{}", output.err);
    }

    let false_key = quiz("Quiz").replace("[ ] No", "[ ] No :: leaders = 0");
    assert!(ClassGrades::new("a.md", &false_key).unwrap().warnings()[0].contains("its condition holds"));

    let with_slider = include_str!("../stored/0.3/course/week2/lab.md");
    assert_eq!(ClassGrades::new("lab.md", with_slider).unwrap().warnings(), [""; 0]);
}

#[test]
fn photos_in_a_students_archive_are_no_students() {
    let folder = create_course("course-photos");
    let work = progress(&[("a/quiz.md", 0)]).to_file();
    let files = [
        ("work.json", work.as_bytes()),
        ("IMG_20261012_101500_HDR.jpg", b"x"),
        ("Screenshot_20261013_091200_Chrome.jpg", b"y"),
    ];
    write(&folder, "in/ada_101_901_work.zip", zip(&files));
    for assignment in ["c", "c/a/quiz.md"] {
        let output = in_folder(&folder, &format!("grade in --assignment {assignment} --format canvas"));
        assert!(output.code == 0 && output.out.contains("\nada,101,,1"), "{}", output.err);
    }
}

#[test]
fn the_better_server_counts_once_all_are_tested_and_every_file_has_a_result_or_a_reason() {
    use wavetank::grading::{ServerScore, SubmittedFile, submitted_servers};

    let mut both = StoredProgress::default();
    both.set_server("python", "# later");
    both.set_server("javascript", "// mine");
    let files = [
        ("ada_1_2_work.json", both.to_file()),
        ("bo_3_4_server.py", "# skipped".into()),
        ("bo_3_5_wavetank.py", "\"\"\"Wavetank's kit for a Raft server in Python.".into()),
        ("cy_6_7_work.json", StoredProgress::default().to_file()),
    ];
    let outline = |_| Ok("- [Lab](?write&stages=1-3) (assignment)".into());
    let course = CourseGrader::new(&["course.md".into()], &outline, &[], Some(submitted_servers::find));
    let listed = files.each_ref().map(|(name, text)| SubmittedFile::dropped(name, text.len() as u64));
    let mut sheet = course.unwrap().grade(&listed, &|at| Ok(files[at].1.clone().into()), &|_| ()).unwrap();

    let stages = sheet.list_server_tests()[0].1;
    let scores = [
        ServerScore::tested(stages, Some((1, "No.".into())), &[]),
        ServerScore::tested(stages, Some((3, "No.".into())), &[]),
        ServerScore::tested(stages, None, &[1, 2]),
    ];
    sheet.enter_server_scores(&scores[..1]);
    assert_eq!(sheet.gradebook(LearningPlatform::Canvas).students, 0);

    sheet.enter_server_scores(&scores);
    assert!(sheet.gradebook(LearningPlatform::Canvas).csv.ends_with(",,,3\nada,1,,2\nbo,3,,1\n"));
    let table = sheet.table();
    assert_eq!(table[1][2..5], ["2", "javascript", "2"]);
    assert_eq!(table[2][2..5], ["3", "python", "1"]);
    let notes = &table[2][5];
    assert!(notes.contains("stage 1 and 2") && notes.contains("wavetank.py: not graded: it is"), "{notes}");
    assert_eq!(table[3][2..], ["", "", "", "not graded: it doesn't contain a server"]);
}
