//! However a teacher names, nests, splits or orders a class's archives, each student keeps their mark.

use super::grade_course::{progress, quiz};
use super::grade_platform_downloads::zip;
use rand::rngs::Xoshiro256PlusPlus;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;
use wavetank::grading::{ClassGrades, CourseGrader, LearningPlatform, SubmittedFile};

type NamedBytes = (String, Vec<u8>);

const PLAIN_NAMES: [&str; 5] = ["submissions", "quiz_2026_10_a", "DS-Quiz 1-4711", "2026_1_2_late", "第一组"];
/// These have the form that Canvas gives to a student's own archive.
const CANVAS_LIKE_NAMES: [&str; 2] = ["hw_1_2_all", "week_3_101_part"];

struct RandomClass {
    files: Vec<NamedBytes>,
    /// The number of files, with those in students' archives.
    count: usize,
    marks: BTreeMap<String, String>,
}

fn pack(files: &[NamedBytes]) -> Vec<u8> {
    zip(&files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())).collect::<Vec<_>>())
}

fn draw_class(rng: &mut Xoshiro256PlusPlus, platform: LearningPlatform) -> RandomClass {
    let mut class = RandomClass { files: Vec::new(), count: 0, marks: BTreeMap::new() };
    for (id, name) in (101..).zip(["ada", "bo", "cy", "dee", "eve", "fay"]).take(rng.random_range(1..=6)) {
        let prefix = match platform {
            LearningPlatform::Moodle => format!("{name}_{id}_assignsubmission_file/"),
            _ => format!("{name}_{}{id}_9{id}_", if rng.random() { "LATE_" } else { "" }),
        };
        let chosen = rng.random_range(0..2);
        let work = ("work.json".to_owned(), progress(&[("quiz.md", chosen)]).to_file().into_bytes());
        let mut own = vec![if rng.random_ratio(1, 3) { ("own.zip".into(), pack(&[work])) } else { work }];
        if rng.random_ratio(1, 3) {
            own.push(("essay.pdf".into(), b"%PDF\0".to_vec()));
        }

        class.count += own.len();
        class.files.extend(own.into_iter().map(|(name, bytes)| (format!("{prefix}{name}"), bytes)));
        class.marks.insert(id.to_string(), u8::from(chosen == 0).to_string());
    }
    class.files.push((".DS_Store".into(), vec![0]));
    class.count += 1;
    class
}

/// Puts runs of the files into archives and folders, up to `depth` deep.
fn repack(
    rng: &mut Xoshiro256PlusPlus,
    mut files: Vec<NamedBytes>,
    names: &[&str],
    depth: u32,
) -> Vec<NamedBytes> {
    files.shuffle(rng);
    let mut packed = Vec::new();
    while depth > 0 && !files.is_empty() && rng.random_ratio(3, 4) {
        let part = files.split_off(rng.random_range(0..files.len()));
        let part = repack(rng, part, names, depth - 1);
        let name = format!("{}{}", names.choose(rng).unwrap(), packed.len());
        if rng.random_ratio(1, 4) || part.iter().all(|(name, _)| name.ends_with(".DS_Store")) {
            packed.extend(part.into_iter().map(|(inner, bytes)| (format!("{name}/{inner}"), bytes)));
        } else {
            packed.push((format!("{name}.zip"), pack(&part)));
        }
    }
    packed.append(&mut files);
    packed
}

/// Grades as one lesson and as a course. Returns the marks by ID, the messages about whoever was left out,
/// and the number of files that are accounted for.
fn grade(files: &[NamedBytes], platform: LearningPlatform) -> (BTreeMap<String, String>, String, usize) {
    let listed: Vec<_> =
        files.iter().map(|(name, it)| SubmittedFile::dropped(name, it.len() as u64)).collect();
    let read = |at: usize| Ok(files[at].1.clone());
    let mut class = ClassGrades::new("quiz.md", &quiz("Quiz")).unwrap();
    class.add_files(&listed, &read, &|_| ()).unwrap();
    assert!(class.rows.iter().all(|row| row.grade.is_some() || !row.notes.is_empty()));
    let book = class.marks().gradebook(platform);

    let own = ["- quiz.md (assignment)".into(), quiz("Quiz")];
    let course = CourseGrader::new(
        &["course.md".into(), "quiz.md".into()],
        &|at| Ok(own[at].clone().into()),
        &[],
        None,
    );
    assert_eq!(course.unwrap().grade(&listed, &read, &|_| ()).unwrap().gradebook(platform).csv, book.csv);

    let lines = book.csv.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let marks = lines.filter_map(|cells| match platform {
        LearningPlatform::Moodle => {
            Some((cells[0].strip_prefix("Participant ")?.into(), cells[2].replace(".00", "")))
        }
        _ => cells[1].parse::<u32>().ok().map(|id| (id.to_string(), cells[3].into())),
    });
    let left_out = book.left_out.iter().map(ToString::to_string).collect();
    (marks.collect(), left_out, class.rows.len() + class.system_files)
}

#[test]
fn repacking_a_class_changes_no_mark_and_loses_no_file() {
    for seed in 0..150 {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let platform = LearningPlatform::ALL[seed as usize % 2];
        let class = draw_class(&mut rng, platform);
        let (marks, left_out, count) = grade(&repack(&mut rng, class.files, &PLAIN_NAMES, 4), platform);
        assert_eq!((marks, &*left_out, count), (class.marks, "", class.count), "seed {seed}");
    }
}

/// Such an archive with one student in it can't be told from a student's own with a classmate's file in it.
#[test]
fn an_archive_named_like_a_students_gives_nobody_anothers_mark() {
    let mut students = 0;
    let mut marked = 0;
    for seed in 0..150 {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let class = draw_class(&mut rng, LearningPlatform::Canvas);
        let files = repack(&mut rng, class.files, &CANVAS_LIKE_NAMES, 3);
        let (marks, left_out, count) = grade(&files, LearningPlatform::Canvas);

        assert_eq!(count, class.count, "seed {seed}");
        assert!(marks.iter().all(|(id, mark)| class.marks.get(id) == Some(mark)), "seed {seed}: {marks:?}");
        for id in class.marks.keys().filter(|id| !marks.contains_key(*id)) {
            assert!(left_out.contains(&format!("_{id}_9{id}_")), "seed {seed}: {id} in {left_out}");
        }
        students += class.marks.len();
        marked += marks.len();
    }
    assert!(2 * marked > students, "{marked} of {students}");
}

#[test]
fn archives_nested_past_the_limit_get_a_reason() {
    let mut file = ("ada_1_2_work.json".to_owned(), progress(&[("quiz.md", 0)]).to_file().into_bytes());
    for _ in 0..6 {
        file = ("class.zip".into(), pack(&[file]));
    }
    let mut class = ClassGrades::new("quiz.md", &quiz("Quiz")).unwrap();
    let listed = [SubmittedFile::dropped(&file.0, file.1.len() as u64)];
    class.add_files(&listed, &|_| Ok(file.1.clone()), &|_| ()).unwrap();
    assert!(class.rows[0].notes[0].contains("too deep"), "{:?}", class.rows);
}
