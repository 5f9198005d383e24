//! `wavetank grade`: a folder of what a class has saved.

use super::{file, folder, wavetank};
use std::fs;
use wavetank::learn::custom_lesson_ids::{name_of, version_of};
use wavetank::learn::lesson::parse;
use wavetank::learn::progress::{CourseProgress, LessonProgress, RecordedAnswer};
use wavetank::learn::stored_progress::StoredProgress;

#[test]
fn a_folder_is_graded_and_what_cannot_be_is_named() {
    let folder = folder("grade");
    let begun = |lesson: &str| CourseProgress {
        lessons: vec![LessonProgress { lesson: lesson.into(), ..LessonProgress::default() }],
        ..CourseProgress::default()
    };
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).unwrap();
    let text = fs::read_to_string(file("static/earlier-lessons/en/votes.md")).unwrap();
    let votes = &parse(&text).unwrap().progress_name("votes");
    write("dan.json", &begun("votes").to_file());
    write("ada.json", &begun(votes).to_file());
    write("=1+2.json", &begun(votes).to_file().replace("\"done\":false", "\"done\":true"));
    write("bob.json", &begun("commit").to_file());
    write("cut.json", &begun(votes).to_file()[..40]);
    // Opened from its file, a lesson is known by its text.
    write("eve.json", &begun(&name_of(&text)).to_file());
    write("notes.txt", "no progress");
    let path = folder.to_str().unwrap();
    let votes = file("static/earlier-lessons/en/votes.md");
    let output = wavetank(&["grade", path, "--assignment", &votes]);
    assert_eq!(output.code, 1, "{}", output.err);
    for line in [
        "=1+2           0 of 3    0 of 2     0 of 5    the file was edited after it was saved",
        "ada            0 of 3    0 of 2     0 of 5",
        "bob        not graded: the lesson ‘votes’ was not begun",
        "dan        not graded: the work is on another version of the lesson ‘votes’; grade against that version's file",
        "eve            0 of 3    0 of 2     0 of 5",
        "cut        not graded: This lesson progress file is damaged (EOF while parsing a string at line 1 column 40). Save it again.",
    ] {
        assert!(output.out.lines().any(|description| description == line), "{line}\n{}", output.out);
    }
    let csv = wavetank(&["grade", path, "--assignment", &votes, "--format", "csv"]).out;
    assert!(
        csv.lines().any(|line| line.starts_with("'=1+2,0,0,")),
        "no spreadsheet takes it for a formula: {csv}"
    );
    let json = wavetank(&["grade", path, "--assignment", &votes, "--format", "json"]).out;
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(
        (json["format"].as_str(), json["files"].as_array().unwrap().len()),
        (Some("wavetank-grades"), 6)
    );
}

#[test]
fn work_on_a_copy_of_a_challenge_counts_under_its_new_title() {
    let folder = folder("grade-retitled");
    let text = fs::read_to_string(file("static/earlier-lessons/en/two-kings.md")).unwrap();
    for (student, title) in [("ada", "Two kings"), ("bao", "两个国王"), ("cyd", "Two queens")] {
        let copy = format!("# {title}\n{}", text.split_once('\n').unwrap().1);
        let lesson = parse(&copy).unwrap();
        let lesson = format!("{}@{}", name_of(&copy), version_of(&lesson));
        let lessons = vec![LessonProgress { lesson, ..LessonProgress::default() }];
        let saved = CourseProgress { lessons, ..CourseProgress::default() }.to_file();
        fs::write(folder.join(format!("{student}.json")), saved).unwrap();
    }

    let assignment = file("static/earlier-lessons/en/two-kings.md");
    let output = wavetank(&["grade", folder.to_str().unwrap(), "--assignment", &assignment]).out;
    let is_graded = |student| output.lines().any(|line| line.starts_with(student) && line.contains("0 of 1"));
    assert_eq!(["ada", "bao", "cyd"].map(is_graded), [true, true, false], "{output}");
}

#[test]
fn an_assignment_with_an_error_is_refused_with_its_line() {
    let folder = folder("grade-flaw");
    let lesson = folder.join("mine.md");
    fs::write(&lesson, "# Mine\nminutes: x\n").unwrap();
    let output = wavetank(&["grade", ".", "--assignment", lesson.to_str().unwrap()]);
    assert_eq!(output.code, 2);
    assert!(output.err.contains("mine.md: line 2"), "{}", output.err);
}

#[test]
fn the_csv_of_a_lesson_has_the_points() {
    let work = file("tests/data/foreign/made/teacher/week1-done.json");
    let lesson = file("tests/data/foreign/made/teacher/week1.md");
    let [csv, json] = ["csv", "json"]
        .map(|format| wavetank(&["grade", &work, "--assignment", &lesson, "--format", format]).out);
    let points = &json.parse::<serde_json::Value>().unwrap()["files"][0]["points"];
    assert!(points.as_u64() > Some(0), "{json}");
    assert!(
        csv.lines().map(|line| line.rsplit(',').next().unwrap()).eq(["points", &points.to_string()]),
        "{csv}"
    );
}

#[test]
fn a_student_who_hands_in_twice_counts_once_in_the_mean_and_the_statistics() {
    let question = "ask: Which?\n- [ ] This\n- [x] That\n";
    let text = format!("# Quiz\nformat: 3\nminutes: 1\n\n{question}\n---\n\nAgain.\n\n{question}");
    let grade = |files: [(&str, &str, &[usize]); 2]| {
        let folder = folder("grade-twice");
        fs::create_dir(folder.join("class")).unwrap();
        fs::write(folder.join("quiz.md"), &text).unwrap();
        for (file, student, answers) in files.into_iter().chain([("bob", "Bob", &[0, 0][..])]) {
            let answers =
                answers.iter().map(|&chosen| RecordedAnswer { chosen, right: 1 }).enumerate().collect();
            let lessons =
                vec![LessonProgress { lesson: name_of(&text), answers, ..LessonProgress::default() }];
            let record = CourseProgress { lessons, ..CourseProgress::default() };
            let mut saved = StoredProgress::parse(&record.to_file()).unwrap();
            saved.set_student(student);
            fs::write(folder.join(format!("class/{file}.json")), saved.to_file()).unwrap();
        }
        let [class, quiz] = ["class", "quiz.md"].map(|it| folder.join(it).display().to_string());
        ["table", "csv", "json"]
            .map(|it| wavetank(&["grade", &class, "--assignment", &quiz, "--format", it]).out)
    };

    let (first, second, other) = ("ada_11_901_a", "ada_11_902_a", "ada_12_903_a");
    for (files, mean, step, notes) in [
        ([("a1", "Ada", &[1][..]), ("a2", "ada", &[1, 1])], "1.0", "1 of 2", ["has all of", ""]),
        ([("a1", "Ada", &[1, 0]), ("a2", "Ada", &[1, 1])], "1.0", "2 of 3", ["has different work"; 2]),
        ([("a1", "", &[1, 1]), ("a2", "", &[1, 1])], "1.3", "2 of 3", [""; 2]),
        ([(first, "", &[1]), (second, "", &[1, 1])], "1.0", "1 of 2", ["has all of", ""]),
        ([(first, "", &[1, 0]), (second, "", &[0, 1])], "0.5", "1 of 2", ["", "the same mark"]),
        ([(first, "Ada", &[1, 0]), (second, "Ada", &[1, 1])], "0.0", "0 of 1", ["contradicts"; 2]),
        ([(first, "Ada", &[1, 1]), (other, "Ada", &[1, 1])], "1.3", "2 of 3", [""; 2]),
    ] {
        let [table, csv, json] = grade(files);
        assert!(table.contains(&format!("Graded: 3 of 3. Mean points: {mean}.")), "{table}");
        assert!(table.contains(&format!("step 1: {step} right")), "{table}");
        for (row, note) in table.lines().skip(1).zip(notes).chain(csv.lines().skip(1).zip(notes)) {
            assert!(row.contains(note) && row.contains("another file") != note.is_empty(), "{row}");
            assert!(json.contains(note), "{json}");
        }
    }
}
