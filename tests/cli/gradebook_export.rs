//! Each mark belongs to one student and one lesson, and goes back to the platform that the files came from.

use super::grade_platform_downloads::{typed, write, zip};
use super::new_and_test_server::in_folder;
use super::{file, folder, wavetank};
use serde_json::Value;
use std::fs;
use wavetank::learn::custom_lesson_ids::{name_of, version_of};
use wavetank::learn::lesson::{parse, without_solutions};

fn teacher(name: &str) -> String {
    file(&format!("tests/data/foreign/made/teacher/{name}"))
}

/// For each row, the right answers or else its notes.
fn marks(work: &str, lesson: &str, more: &[&str]) -> Vec<String> {
    let output = wavetank(&[&["grade", work, "--assignment", lesson, "--format", "json"], more].concat());
    let json: Value = serde_json::from_str(&output.out).expect(&output.err);
    let mark = |row: &Value| row[if row["grade"].is_null() { "notes" } else { "right" }].to_string();
    json["files"].as_array().unwrap().iter().map(mark).collect()
}

#[test]
fn one_weeks_quiz_is_never_graded_with_another_weeks_answers() {
    let [both, first] = ["both-right.json", "only-week1.json"].map(teacher);
    let [week1, week2] = ["weekly/week1/quiz.md", "weekly/week2/quiz.md"].map(teacher);
    assert_eq!([marks(&both, &week1, &[]), marks(&both, &week2, &[])], [["1"], ["1"]]);
    assert!(marks(&first, &week2, &[])[0].contains("course/week1/quiz.md, another lesson of this name"));
    // Outside its course, the file's folder or its address has to say which it is.
    let (folder, text) = (folder("marks-weeks"), fs::read(&week2).unwrap());
    assert_eq!(marks(&both, &write(&folder, "week2/quiz.md", &text), &[]), ["1"]);
    let copy = write(&folder, "quiz.md", &text);
    assert!(marks(&both, &copy, &[])[0].contains("not clear"));
    assert!(marks(&first, &copy, &[])[0].contains("not clear"));
    assert_eq!(marks(&both, &copy, &["--address", "course/week2/quiz.md"]), ["1"]);
    // Work at the top of the course is taken by its name, unless the class shows a namesake.
    let top = write(&folder, "class/a.json", fs::read_to_string(&first).unwrap().replace("week1/", ""));
    assert_eq!(marks(&top, &copy, &[]), ["0"]);
    fs::copy(&both, folder.join("class/b.json")).unwrap();
    assert!(marks(&folder.join("class").display().to_string(), &copy, &[])[0].contains("not clear which of"));
}

#[test]
fn two_quizzes_from_files_with_one_title_are_not_merged() {
    let texts = ["week1", "week2"].map(|week| {
        let text = fs::read_to_string(teacher(&format!("weekly/{week}/quiz.md"))).unwrap();
        format!("# Quiz\n{}", text.split_once('\n').unwrap().1)
    });
    let work = |(chosen, text): (usize, &String)| {
        let copy = without_solutions(text).unwrap();
        let lesson = parse(&copy).unwrap();
        let name = format!("{}@{}", name_of(&copy), version_of(&lesson));
        format!(r#"{{"lesson":"{name}","answers":[[0,{{"chosen":{chosen},"right":0}}]]}}"#)
    };
    let (folder, lessons) = (folder("marks-own"), texts.iter().enumerate().map(work).collect::<Vec<_>>());
    let work = write(&folder, "work.json", format!(r#"{{"lessons":[{}]}}"#, lessons.join(",")));
    assert_eq!(marks(&work, &write(&folder, "a.md", &texts[1]), &[]), ["1"]);
    let mended = write(&folder, "b.md", texts[1].replace("Three", "3"));
    assert!(marks(&work, &mended, &[])[0].contains("2 lessons have these steps"));
}

#[test]
fn a_decomposed_accent_names_the_same_lesson() {
    let lesson =
        write(&folder("marks-accent"), "U\u{308}bung.md", fs::read(teacher("weekly/week1/quiz.md")).unwrap());
    assert_eq!(marks(&teacher("umlaut.json"), &lesson, &[]), ["1"]);
}

#[test]
fn one_students_large_archive_affects_only_that_row() {
    let rows = marks(&teacher("one-large-project.zip"), &teacher("week1.md"), &[]);
    assert!(rows[0] == "0" && rows[1..].iter().all(|row| row.starts_with('[')), "{rows:?}");
    // In a folder, an archive with as many files as a whole class may have.
    let (folder, names) =
        (folder("marks-project"), Vec::from_iter((0..5000).map(|number| number.to_string())));
    write(
        &folder,
        "ada_1_2_project.zip",
        zip(&Vec::from_iter(names.iter().map(|name| (name.as_str(), &b""[..])))),
    );
    fs::copy(teacher("week1-done.json"), folder.join("bob_3_4_work.json")).unwrap();
    let rows = marks(&folder.display().to_string(), &teacher("week1.md"), &[]);
    assert!(rows[0].contains("more than 100 files") && rows[1] == "1", "{rows:?}");
}

#[test]
fn a_line_that_looks_like_points_is_named_when_checking_and_when_grading() {
    let lesson = teacher("capital-points.md");
    let output = wavetank(&["lesson", "check", &lesson]);
    assert!(
        output.code == 1 && output.out.contains("capital-points.md:17: The line “Points: 2"),
        "{}",
        output.out
    );
    let output = wavetank(&["grade", &teacher("week1-done.json"), "--assignment", &lesson]);
    assert!(output.err.contains("Points: 2"), "{}", output.err);
}

#[test]
fn marks_go_back_to_canvas_and_moodle_and_whoever_is_left_out_is_named() {
    let (folder, work) = (folder("marks-platforms"), typed("export.json"));
    let (worse, own_zip) =
        (work.replace("\"works\"", "\"other\""), zip(&[("hw_7_8_x.json", work.as_bytes())]));
    let export = |format: &str, files: &[(&str, &[u8])]| {
        let class = write(&folder, "class.zip", zip(files));
        wavetank(&[
            "grade",
            &class,
            "--assignment",
            &file("tests/data/foreign/made/typed/week5.md"),
            "--format",
            format,
        ])
    };
    let canvas = export(
        "canvas",
        &[
            ("ada_11_901_work.json", work.as_bytes()),
            ("ada_11_902_essay.pdf", b"%PDF"),
            ("bob_LATE_12_903_2026_work.zip", &own_zip),
            ("cy_13_904_work.json", work.as_bytes()),
            ("cy_13_905_work-1.json", worse.as_bytes()),
            ("dee_14_906_essay.pdf", b"%PDF"),
            ("team_12_15_907_work.json", work.as_bytes()),
            ("anon_12345_908_work.json", work.as_bytes()),
        ],
    );
    let lines: Vec<&str> = canvas.out.lines().collect();
    assert!(lines[0].starts_with("Student,ID,Section,Week 5"), "{lines:?}");
    assert_eq!(
        (&lines[1..], canvas.code),
        (&["Points Possible,,,3", "ada,11,,2", "bob,12,,2", "cy,13,,2"][..], 1)
    );
    for named in ["dee (14) is left out: none", "team_12_15_907_work is not", "anon_12345_908_work is not"] {
        assert!(canvas.err.contains(named), "{named}: {}", canvas.err);
    }
    let moodle = export(
        "moodle",
        &[
            ("Doe, Jane_4821_assignsubmission_file/work.json", work.as_bytes()),
            ("=Bo_4822_assignsubmission_file_work.json", worse.as_bytes()),
        ],
    );
    let expected = "Identifier,Full name,Grade,Last modified (grade)\nParticipant 4822,'=Bo,1.00,-\nParticipant 4821,\"Doe, Jane\",2.00,-\n";
    assert_eq!((moodle.out.as_str(), moodle.code), (expected, 0));
}

#[test]
fn the_submitter_is_found_in_the_whole_path_and_conflicting_ids_are_refused() {
    let folder = folder("marks-paths");
    let work = typed("export.json");
    write(&folder, "week5.md", typed("week5.md"));
    write(&folder, "A_4821_assignsubmission_file/s0.json", &work);
    write(&folder, "B_4822_assignsubmission_file/s1.json", &work);
    for (archive, names) in [
        ("quiz_2026_10_a.zip", "a_101_901_work.json b_102_902_work.json"),
        ("quiz_2026_11_late.zip", "c_103_903_work.json"),
        ("d_LATE_104_904_work.zip", "work.json"),
        ("e_105_905_work.zip", "a_101_901_work.json"),
        ("hw_1_2_all.zip", "a_101_901_work.json b_102_902_work.json"),
    ] {
        write(&folder, archive, zip(&Vec::from_iter(names.split(' ').map(|name| (name, work.as_bytes())))));
    }

    for (files, format, lines, code) in [
        ("quiz_2026_10_a.zip quiz_2026_11_late.zip", "canvas", "a,101,,2 b,102,,2 c,103,,2", 0),
        ("d_LATE_104_904_work.zip", "canvas", "d,104,,2", 0),
        ("hw_1_2_all.zip", "canvas", "a,101,,2 b,102,,2", 0),
        ("hw_1_2_all.zip d_LATE_104_904_work.zip", "canvas", "d,104,,2 a,101,,2 b,102,,2", 0),
        ("e_105_905_work.zip", "canvas", "", 1),
        (
            "A_4821_assignsubmission_file B_4822_assignsubmission_file",
            "moodle",
            "Participant 4821,A,2.00,- Participant 4822,B,2.00,-",
            0,
        ),
        (
            "A_4821_assignsubmission_file/../B_4822_assignsubmission_file/s1.json",
            "moodle",
            "Participant 4822,B,2.00,-",
            0,
        ),
    ] {
        let output = in_folder(&folder, &format!("grade {files} --assignment week5.md --format {format}"));
        let rows: Vec<&str> = output.out.lines().skip(if format == "canvas" { 2 } else { 1 }).collect();
        assert_eq!((rows.join(" ").as_str(), output.code), (lines, code), "{files}: {}", output.err);
    }
}
