//! `wavetank grade` on what learning platforms give to teachers: nobody is lost, and only work on this lesson counts.

use super::{CommandOutput, file, folder, wavetank};
use rawzip::{CompressionMethod, ZipArchive, ZipArchiveWriter};
use std::fs;
use std::io::Write;
use std::path::Path;
use wavetank::learn::custom_lesson_ids::{name_of, version_of};
use wavetank::learn::lesson::parse;
use wavetank::learn::stored_progress::StoredProgress;

pub(super) fn typed(name: &str) -> String {
    fs::read_to_string(file(&format!("tests/data/foreign/made/typed/{name}"))).unwrap()
}

pub(super) fn write(folder: &Path, name: &str, bytes: impl AsRef<[u8]>) -> String {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, bytes).unwrap();
    path.display().to_string()
}

fn grade(input: &str, more: &[&str]) -> CommandOutput {
    wavetank(
        &[&["grade", input, "--assignment", &file("tests/data/foreign/made/typed/week5.md")], more].concat(),
    )
}

pub(super) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        let (mut entry, config) =
            archive.new_file(*name).compression_method(CompressionMethod::DEFLATE).start().unwrap();
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, 6)).unwrap();
        let mut counter = config.wrap(std::io::sink());
        counter.write_all(bytes).unwrap();
        entry.finish(counter.finish().unwrap().1).unwrap();
    }
    archive.finish().unwrap()
}

/// The work in export.json, under another name of its lesson and with a student's name.
fn work(lesson: &str, student: &str) -> String {
    let mut saved = StoredProgress::parse(&typed("export.json")).unwrap();
    saved.record.lessons[0].lesson = lesson.into();
    saved.set_student(student);
    saved.to_file()
}

#[test]
fn every_file_of_a_folder_or_its_archive_gets_a_row_or_a_reason() {
    let (folder, export) = (folder("class"), typed("export.json"));
    let own_zip = zip(&[("work.json", export.as_bytes())]);
    let files: [(&str, &[u8]); 7] = [
        ("Student A_201_assignsubmission_file/wavetank-lessons.json", export.as_bytes()),
        ("Élève B_202_assignsubmission_file/wavetank-lessons.json", export.as_bytes()),
        ("studentc_103_wavetank-lessons.json.txt", export.as_bytes()),
        ("studentd_104_work.zip", &own_zip),
        ("studente_105_essay.pdf", b"%PDF-1.4\n\0\x01\x02"),
        ("studentf_106_cut.zip", &own_zip[..100]),
        ("__MACOSX/._work.json", b"\0\x05"),
    ];
    files.iter().for_each(|(name, bytes)| drop(write(&folder.join("all"), name, bytes)));
    let output = grade(&folder.join("all").display().to_string(), &[]);
    for (name, result) in [
        ("Student A_201_assignsubmission_file/wavetank-lessons ", "1 of 2    1 of 1"),
        ("Élève B_202_assignsubmission_file/wavetank-lessons ", "1 of 2    1 of 1"),
        ("studentc_103_wavetank-lessons.json.txt ", "1 of 2    1 of 1"),
        ("studentd_104_work.zip/work ", "1 of 2    1 of 1"),
        ("studente_105_essay.pdf ", "not graded: "),
        ("studentf_106_cut.zip ", "not graded: The zip archive is damaged"),
        ("Graded: 4 of 6.", "System files left out, such as .DS_Store: 1."),
    ] {
        assert!(
            output.out.lines().any(|line| line.starts_with(name) && line.contains(result)),
            "{name}\n{}",
            output.out
        );
    }
    let archive = write(&folder, "all.zip", zip(&files));
    assert_eq!((grade(&archive, &[]).out, output.code), (output.out, 1));
    let csv = grade(&archive, &["--format", "csv"]);
    assert_eq!(csv.out.lines().count(), 6, "{}", csv.out);
    assert!(csv.err.contains("studente_105_essay.pdf: not graded"), "{}", csv.err);
}

#[test]
fn files_of_one_name_in_several_folders_are_distinguished() {
    let folder = folder("class-folders");
    let [a, b] = ["a", "b"].map(|name| write(&folder, &format!("{name}/work.json"), typed("export.json")));
    let out = grade(&a, &[&b, "--format", "csv"]).out;
    assert!(out.contains("a/work,1,1") && out.contains("b/work,1,1"), "{out}");
    let [a, b] = ["a", "b"].map(|name| write(&folder, &format!("{name}/junk.txt"), "junk"));
    let output = grade(&a, &[&b, "--format", "csv"]);
    assert_eq!((output.code, output.out.lines().count()), (1, 3), "{}", output.out);
}

#[test]
fn odd_files_in_an_archive_keep_their_rows_and_do_not_stop_the_class() {
    let (folder, export) = (folder("class-odd"), typed("export.json"));
    let spaced = export.replace("\"lessons\":", "\"lessons\" : ").replacen('{', "{ ", 1);
    let of_names = |start: &str, count: usize| {
        let names: Vec<String> = (0..count).map(|number| format!("{start}{number}")).collect();
        zip(&names.iter().map(|name| (name.as_str(), &b""[..])).collect::<Vec<_>>())
    };
    let (hidden, project) = (of_names(".git/", 6000), of_names("src/", 4999));
    let work = export.as_bytes();
    let mut bytes = zip(&[
        ("a.txt", spaced.as_bytes()),
        ("b.zip", &hidden),
        ("c.zip", &project),
        ("@@/d.json", work),
        ("##/d.json", work),
    ]);
    // Names in GBK and in code page 437.
    for (from, to) in [(b"@@/d", b"\xd5\xc5/d"), (b"##/d", b"\x90\x82/d")] {
        let places: Vec<usize> = (0..bytes.len()).filter(|at| bytes[*at..].starts_with(from)).collect();
        places.into_iter().for_each(|at| bytes[at..at + 4].copy_from_slice(to));
    }
    let out = grade(&write(&folder, "all.zip", bytes), &["--format", "csv"]).out;
    for line in [
        "a.txt,1,1",
        "b.zip,0,0,,,,The zip archive is empty",
        "c.zip,0,0,,,,There are more than 100",
        "%D5%C5/d,1,1",
        "%90%82/d,1,1",
    ] {
        assert!(out.contains(line), "{line}\n{out}");
    }
}

#[test]
fn an_archive_past_a_limit_is_refused_and_one_that_lies_about_a_size_is_not_unpacked() {
    let folder = folder("class-limits");
    let names: Vec<String> = (0..5001).map(|number| format!("{number}.json")).collect();
    let many = zip(&names.iter().map(|name| (name.as_str(), &b""[..])).collect::<Vec<_>>());
    let output = grade(&write(&folder, "many.zip", many), &[]);
    assert!(output.code == 2 && output.err.contains("more than 5,000 files"), "{}", output.err);
    let declaring = |size: u32| {
        let mut bytes = zip(&["a", "b.zip", "c.zip", "d.zip"].map(|name| (name, &[b' '; 5000][..])));
        let headers: Vec<usize> =
            (0..bytes.len()).filter(|at| bytes[*at..].starts_with(b"PK\x01\x02")).collect();
        headers.into_iter().for_each(|at| bytes[at + 24..at + 28].copy_from_slice(&size.to_le_bytes()));
        grade(&write(&folder, "sizes.zip", bytes), &["--format", "csv"]).err
    };
    assert!(declaring(190_000_000).contains("unpack to more than 500 MB"));
    assert!(declaring(17_000_000).contains("a: not graded: The file is longer than"));
    assert!(declaring(10).contains("a: not graded: The zip archive is damaged"));
    let large = folder.join("large.zip");
    fs::File::create(&large).unwrap().set_len(200_000_001).unwrap();
    assert!(grade(&large.display().to_string(), &[]).err.contains("longer than 200000000 bytes"));
}

#[test]
fn mended_prose_keeps_the_marks_and_another_lesson_earns_none() {
    let (folder, text) = (folder("class-identity"), typed("week5.md"));
    let lesson = parse(&text).unwrap();
    let own = work(&format!("{}@{}", name_of(&text), version_of(&lesson)), "");
    let (in_course, old) = (work(&lesson.progress_name("course/week5.md"), ""), typed("export.json"));
    let mended = text.replace("this week", "now");
    let rekeyed = text.replace("[x] Two", "[ ] Two").replace("[ ] One", "[x] One");
    let retitled = text.replace("Week 5", "Week 6");
    for (work, name, text, expected) in [
        (&own, "any.md", &mended, "1 of 2    1 of 1     2 of 3\n"),
        (&in_course, "week5.zh.md", &retitled, "1 of 2    1 of 1     2 of 3\n"),
        (
            &old,
            "week5.md",
            &mended,
            "1 of 2    1 of 1     2 of 3    the work was done on a differently worded lesson",
        ),
        (&own, "week5.md", &rekeyed, "not graded: the work is on another version"),
        (&in_course, "week5.md", &rekeyed, "not graded: the work is on another version"),
        (&old, "week5.md", &rekeyed, "not graded: the work is on a lesson other than"),
        (
            &own,
            "week6.md",
            &retitled,
            "not graded: the work is on a lesson with the same steps but a different title",
        ),
        (&in_course, "week6.md", &retitled, "not graded: the work is on ‘week5’"),
        (
            &typed("built-in-votes.json"),
            "votes.md",
            &typed("adapted-votes.md"),
            "not graded: the work is on another version",
        ),
    ] {
        let output = wavetank(&[
            "grade",
            &write(&folder, "work.json", work),
            "--assignment",
            &write(&folder, name, text),
        ]);
        assert!(output.out.contains(expected), "{name}, {expected}\n{}", output.out);
    }
}

#[test]
fn a_file_without_its_digest_is_noted_and_the_students_copy_grades_nothing() {
    let (folder, export) = (folder("class-digest"), typed("export.json"));
    let bare = write(&folder, "bare.json", format!("{{{}", export.split_once(',').unwrap().1));
    assert!(grade(&bare, &[]).out.contains("the file's digest is missing"));
    let copy =
        wavetank(&["lesson", "export", &file("tests/data/foreign/made/typed/week5.md"), "--no-solutions"])
            .out;
    let output = wavetank(&["grade", &bare, "--assignment", &write(&folder, "copy.md", copy)]);
    assert!(output.code == 2 && output.err.contains("students' copy"), "{}", output.err);
}

#[test]
fn in_the_workbook_names_stay_text_and_marks_are_numbers() {
    let (folder, lesson) = (folder("class-workbook"), name_of(&typed("week5.md")));
    for (name, student) in [("a", "=1+2"), ("b", "00123"), ("c", "<b>Élève & 学生</b>")] {
        write(&folder, &format!("in/{name}.json"), work(&lesson, student));
    }
    let path = folder.join("grades.xlsx");
    let output = grade(&folder.join("in").display().to_string(), &["--xlsx", &path.display().to_string()]);
    assert!(
        output.code == 0 && output.out.contains("b (00123)") && !output.out.contains("edited"),
        "{}",
        output.out
    );
    let archive = ZipArchive::from_slice(fs::read(path).unwrap()).unwrap();
    let (mut entries, mut xml) = (archive.entries(), String::new());
    while let Some(record) = entries.next_entry().unwrap() {
        let entry = archive.get_entry(record.wayfinder()).unwrap();
        // Streaming readers refuse a stored entry whose size comes after it.
        assert_eq!(record.compression_method(), CompressionMethod::DEFLATE);
        let bytes = miniz_oxide::inflate::decompress_to_vec(entry.data()).unwrap();
        assert_eq!(rawzip::crc32(&bytes), record.crc32());
        xml += str::from_utf8(&bytes).unwrap();
    }
    for (row, text) in (2..).zip(["=1+2", "00123", "&lt;b&gt;Élève &amp; 学生&lt;/b&gt;"]) {
        let cells = format!(r#">{text}</t></is></c><c r="C{row}"><v>2</v></c><c r="D{row}"><v>1</v></c>"#);
        assert!(xml.contains(&cells), "{text}: {xml}");
    }
    assert!(xml.contains(">Points (of 3)<") && xml.contains(">Step 2: answer (key: 2)<"), "{xml}");
}
