//! A term of three assignments, with students who work ahead, hand in twice and change old answers. Each
//! export has exactly the marks that follow from what the students did.

use super::grade_platform_downloads::zip;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use std::array;
use std::collections::BTreeMap;
use wavetank::grading::{CourseGrader, GradeReportFormat, LearningPlatform, MarkSheet, SubmittedFile};
use wavetank::learn::lesson::parse;
use wavetank::learn::stored_progress::StoredProgress;

const TERMS: u64 = 200;
const WEEKS: usize = 3;
const CHOICES: usize = 3;
/// Each set of right answers has a sum of its own.
const POINTS: [u32; 3] = [1, 2, 4];
const NAMES: [&str; 5] = ["ada", "bo", "cy", "dee", "eve"];

/// The marks by the student's name.
type Marks = BTreeMap<String, u32>;

fn key(week: usize, question: usize) -> usize {
    (week + question) % CHOICES
}

/// The quizzes differ only in title and key, so their students' copies share a version.
fn write_quiz(week: usize) -> String {
    let mut text = format!("# Week {week}\nformat: 2\nminutes: 2\n\n");
    for (question, points) in POINTS.iter().enumerate() {
        text += "Three servers.\n\n```start\nservers 3\nmanual\n```\nask: Which?\n";
        for choice in 0..CHOICES {
            text +=
                &format!("- [{}] Choice {choice}\n", if choice == key(week, question) { 'x' } else { ' ' });
        }
        text += &format!("points: {points}\nbecause: So it is.\n\n---\n\n");
    }
    text + "Done.\n"
}

fn create_grader(week: usize) -> CourseGrader {
    let mut paths: Vec<String> = (0..WEEKS).map(|week| format!("week{week}/quiz.md")).collect();
    let outline = paths.join(" (assignment)\n- ");
    paths.push("course.md".into());
    let read = |at| Ok(if at < WEEKS { write_quiz(at) } else { format!("- {outline} (assignment)") }.into());
    CourseGrader::new(&paths, &read, &[format!("Week {week}")], None).unwrap()
}

/// A student's answers, by week and question.
#[derive(Clone, Copy, Default)]
struct Student([[Option<usize>; POINTS.len()]; WEEKS]);

impl Student {
    /// Answers some questions, mostly this week's.
    fn work(&mut self, rng: &mut Xoshiro256PlusPlus, week: usize) {
        for _ in 0..rng.random_range(0..5) {
            let quiz = if rng.random() { week } else { rng.random_range(0..WEEKS) };
            self.0[quiz][rng.random_range(0..POINTS.len())] = Some(rng.random_range(0..CHOICES));
        }
    }

    /// Returns the points for the questions that `earlier` has answered, if there are any.
    fn score(&self, week: usize, earlier: &Student) -> Option<u32> {
        let answered = (0..POINTS.len()).filter(|at| earlier.0[week][*at].is_some());
        answered
            .map(|at| POINTS[at] * u32::from(self.0[week][at] == Some(key(week, at))))
            .reduce(|a, b| a + b)
    }

    fn save(&self, name: &str, version: &str) -> String {
        let begun = (0..WEEKS).filter(|week| self.0[*week].iter().any(Option::is_some));
        let lessons = begun.map(|week| {
            let answers = (0..).zip(self.0[week]).filter_map(|(step, chosen)| Some(json!([step, { "chosen": chosen?, "right": 0 }])));
            json!({ "lesson": format!("course/week{week}/quiz.md@{version}"), "answers": Value::from_iter(answers) })
        });
        let saved = json!({ "student": name, "lessons": Value::from_iter(lessons) });
        StoredProgress::parse(&saved.to_string()).unwrap().to_file()
    }
}

/// Plays a week. Returns the student's hand-ins, and the mark: that of the last, unless it took back an answer.
fn play_week(
    rng: &mut Xoshiro256PlusPlus,
    student: &mut Student,
    week: usize,
) -> (Vec<Student>, Option<u32>) {
    student.work(rng, week);
    let first = *student;
    if rng.random() {
        return (vec![first], first.score(week, &first));
    }

    student.work(rng, week);
    let mark = student.score(week, student);
    let is_kept = student.score(week, &first) == first.score(week, &first);
    // The grader can't know which file is the later.
    let files = if rng.random() { vec![first, *student] } else { vec![*student, first] };
    (files, if is_kept { mark } else { None })
}

fn student_id(platform: LearningPlatform, name: &str, week: usize) -> usize {
    let number = 101 + NAMES.iter().position(|other| *other == name).unwrap();
    if platform == LearningPlatform::Moodle { number + 100 * week } else { number }
}

fn name_file(platform: LearningPlatform, name: &str, week: usize, nth: usize) -> String {
    let id = student_id(platform, name, week);
    match platform {
        LearningPlatform::Moodle => format!("{name}_{id}_assignsubmission_file/work{nth}.json"),
        _ if week == 1 => format!("{name}{id}_question_555_9{nth}_work.json"),
        _ => format!("{name}_{id}_9{nth}_work.json"),
    }
}

fn write_gradebook(platform: LearningPlatform, week: usize, marks: &Marks) -> String {
    let is_moodle = platform == LearningPlatform::Moodle;
    let mut text = if is_moodle {
        "Identifier,Full name,Grade,Last modified (grade)\n".into()
    } else {
        format!("Student,ID,Section,Week {week}\nPoints Possible,,,7\n")
    };
    for (name, mark) in marks {
        let id = student_id(platform, name, week);
        text += &if is_moodle {
            format!("Participant {id},{name},{mark}.00,-\n")
        } else {
            format!("{name},{id},,{mark}\n")
        };
    }
    text
}

/// Reads the marks of the table, which the workbook has too, and those of CSV and JSON.
fn read_reports(grader: &CourseGrader, sheet: &MarkSheet) -> [Marks; 3] {
    let export = |format| grader.report(sheet, format).text.unwrap();
    let read = |name: &str, points: &str| Some((name.to_owned(), points.parse().ok()?));
    let json: Value = export(GradeReportFormat::Json).parse().unwrap();
    assert_eq!((json["assignments"].as_array().unwrap().len(), sheet.table()[0].len()), (1, 4));

    let students = json["students"].as_array().unwrap().iter();
    [
        sheet.table().iter().filter_map(|row| read(&row[1], &row[2])).collect(),
        export(GradeReportFormat::Csv)
            .lines()
            .filter_map(|it| read(it.split(',').nth(1)?, it.split(',').nth(2)?))
            .collect(),
        students.filter_map(|it| read(it["student"].as_str()?, &it["points"][0].to_string())).collect(),
    ]
}

#[test]
fn each_download_of_a_term_exports_the_marks_of_its_own_assignment() {
    let graders: [CourseGrader; WEEKS] = array::from_fn(create_grader);
    let version = parse(&write_quiz(0)).unwrap().students_version;
    let mut conflicts = 0;
    let mut additions = 0;

    for seed in 0..TERMS {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let platform = LearningPlatform::ALL[seed as usize % 2];
        let mut students = [Student::default(); NAMES.len()];
        for (week, grader) in graders.iter().enumerate() {
            let mut files = Vec::new();
            let mut marks = Marks::new();
            for (name, student) in NAMES.into_iter().zip(&mut students) {
                let (handed_in, mark) = play_week(&mut rng, student, week);
                marks.extend(mark.map(|mark| (name.into(), mark)));
                if handed_in.iter().filter_map(|it| it.score(week, it)).any(|points| Some(points) != mark) {
                    conflicts += u64::from(mark.is_none());
                    additions += u64::from(mark.is_some());
                }
                for (nth, work) in handed_in.iter().enumerate() {
                    files.push((name_file(platform, name, week, nth), work.save(name, &version)));
                }
            }

            let download =
                zip(&Vec::from_iter(files.iter().map(|(name, it)| (name.as_str(), it.as_bytes()))));
            let listed = [SubmittedFile::dropped("submissions.zip", download.len() as u64)];
            let sheet = grader.grade(&listed, &|_| Ok(download.clone()), &|_| ()).unwrap();
            let book = sheet.gradebook(platform);
            assert_eq!(book.csv, write_gradebook(platform, week, &marks), "seed {seed}, week {week}");
            assert_eq!(book.left_out.len(), NAMES.len() - marks.len(), "seed {seed}, week {week}");
            for exported in read_reports(grader, &sheet) {
                assert_eq!(exported, marks, "seed {seed}, week {week}");
            }
        }
    }
    assert!(conflicts > TERMS / 4 && additions > TERMS / 4, "{conflicts} conflicts, {additions} additions");
}
