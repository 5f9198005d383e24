//! `wavetank grade`: what a class has handed in, held against a lesson.

use crate::builtin::lesson_text;
use crate::input::unreadable;
use crate::output::{CameOut, End, Fail, about, complain, json_line, not_over, report, write_bytes};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::fmt::Write as _;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use wavetank::grading::{ARCHIVE_MAX, Class, FILES_MAX, Row, workbook};
use wavetank::i18n::say;
use wavetank::learn::grade::{Grade, Item, Outcome};

#[derive(Args)]
#[command(after_help = AFTER)]
pub struct Arguments {
    /// Files that learners have saved, or folders or zip archives of them, as Moodle and Canvas give them
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// The lesson that was to be done: its file, or the name of a built-in one, such as votes
    #[arg(long, value_name = "LESSON")]
    assignment: PathBuf,
    /// How to print the result
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
    /// Also write the grades as a workbook for Excel, such as grades.xlsx
    #[arg(long, value_name = "FILE")]
    xlsx: Option<PathBuf>,
}

const AFTER: &str = "\
Right answers and reached goals are not read from the files: each run is replayed. Answers to predictions can't be \
checked in this way; a file that was edited since it was saved is reported.";

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// A table for people, with statistics for each question
    Table,
    /// One line per file, for programs
    Csv,
    /// Everything as one line of JSON
    Json,
}

pub fn grade(arguments: &Arguments) -> CameOut {
    let lesson = &arguments.assignment;
    let class = Class::new(&lesson.to_string_lossy(), &lesson_text(lesson)?);
    let mut class = class.map_err(|why| about(lesson, why))?;
    read_class(&mut class, &arguments.files)?;
    let (strays, rows): (Vec<&Row>, Vec<&Row>) = class.rows.iter().partition(|row| row.is_stray);
    // The output for programs has a line only for what was meant as progress.
    for row in strays.iter().filter(|_| rows.is_empty() || !matches!(arguments.format, Format::Table)) {
        complain(&format!("{}: not graded: {}", row.file, row.notes.join("; ")));
    }
    if rows.is_empty() {
        return Err(Fail::Sentence(
            "no .json file is there. Name the folder with the learners' files.".into(),
        ));
    }
    if let Some(path) = &arguments.xlsx {
        arguments.files.iter().chain([lesson]).try_for_each(|input| not_over(path, input))?;
        write_bytes(path, &workbook(&class.table()))?;
    }
    report(&match arguments.format {
        Format::Table => table(&class),
        Format::Csv => csv(&class, &rows),
        Format::Json => json(&class, &lesson.file_stem().unwrap_or_default().to_string_lossy(), &rows),
    })?;
    Ok(if rows.iter().all(|row| row.grade.is_some()) { End::Held } else { End::Not })
}

fn read_class(class: &mut Class, paths: &[PathBuf]) -> Result<(), Fail> {
    if let [archive] = paths
        && is_archive(archive)
    {
        if size(archive) > ARCHIVE_MAX {
            return Err(about(archive, say!("file-too-long", most = ARCHIVE_MAX.to_string())));
        }
        let bytes = fs::read(archive).map_err(|why| unreadable(archive, &why))?;
        return class.add_archive(&bytes, &|_| ()).map_err(|why| about(archive, why));
    }
    for (name, path) in listed(paths)? {
        let read = || read(&path).map_err(|why| say!("grade-unreadable", why = why.to_string()));
        class.add(&name, size(&path), &read).map_err(|why| Fail::Sentence(why.into()))?;
    }
    Ok(())
}

fn is_archive(path: &Path) -> bool {
    path.is_file() && path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("zip"))
}

fn size(path: &Path) -> u64 {
    fs::metadata(path).map_or(0, |metadata| metadata.len())
}

/// A pipe has no size, so reading has its own limit.
fn read(path: &Path) -> std::io::Result<Vec<u8>> {
    let file: Box<dyn Read> =
        if path == Path::new("-") { Box::new(std::io::stdin()) } else { Box::new(fs::File::open(path)?) };
    let mut bytes = Vec::new();
    file.take(ARCHIVE_MAX).read_to_end(&mut bytes).map(|_| bytes)
}

/// All files, each with its path below its argument, or with its whole path where that alone tells files apart.
fn listed(paths: &[PathBuf]) -> Result<Vec<(String, PathBuf)>, Fail> {
    let slashed = |path: &Path| path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
    let mut files = Vec::new();
    for path in paths {
        let (folder, mut below) =
            (if path.is_dir() { path } else { path.parent().unwrap_or(path) }, Vec::new());
        walk(path, &mut below)?;
        let name = |file: &Path| match file.strip_prefix(path) {
            Ok(rest) if path.is_dir() => slashed(rest),
            // A file that is named by itself is meant as progress, whatever its ending.
            _ => {
                let name = Path::new(file.file_name().unwrap_or_default());
                slashed(&if is_archive(file) { name.into() } else { name.with_extension("json") })
            }
        };
        files.extend(below.into_iter().map(|file| (name(&file), file, folder)));
    }
    files.sort();
    if files.windows(2).any(|pair| pair[0].0 == pair[1].0) {
        files.iter_mut().for_each(|(name, _, folder)| *name = slashed(&folder.join(&name)));
    }
    files.sort_by(|one, other| one.1.cmp(&other.1));
    Ok(files.into_iter().map(|(name, path, _)| (name, path)).collect())
}

fn walk(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), Fail> {
    if !path.is_dir() {
        files.push(path.into());
        return Ok(());
    }
    for entry in fs::read_dir(path).map_err(|why| unreadable(path, &why))? {
        let below = entry.map_err(|why| unreadable(path, &why))?.path();
        if files.len() > FILES_MAX {
            return Err(about(path, say!("grade-too-many", most = FILES_MAX)));
        }
        // A link to a folder may lead in a circle. It gets a row, as any file that can't be read.
        if below.is_symlink() || below.ends_with(".git") { files.push(below) } else { walk(&below, files)? }
    }
    Ok(())
}

fn has_points(class: &Class) -> bool {
    class
        .assignment
        .presentation()
        .steps
        .iter()
        .any(|step| step.question_points.or(step.goal_points).is_some())
}

fn table(class: &Class) -> String {
    let name = |row: &Row| match row.student.as_str() {
        "" => row.file.clone(),
        student => format!("{} ({student})", row.file),
    };
    let wide = class.rows.iter().map(|row| name(row).chars().count()).max().unwrap_or(0).max(4);
    let (questions, tasks) = (class.assignment.questions.len(), class.assignment.tasks().count());
    let mut text = format!(
        "{:wide$}  predictions  goals{}\n",
        "file",
        if has_points(class) { "     points" } else { "" }
    );
    for row in &class.rows {
        let (name, notes) = (name(row).replace(char::is_control, " "), row.notes.join("; "));
        let Some(grade) = &row.grade else {
            // Writing to a string never fails.
            let _ = writeln!(text, "{name:wide$}  not graded: {notes}");
            continue;
        };
        let (right, reached, (points, most)) =
            (class.assignment.right(grade), Class::reached(grade), class.points(grade));
        let points = if has_points(class) { format!("{points:>3} of {most:<3}  ") } else { String::new() };
        let line = format!(
            "{name:wide$}  {right:>5} of {questions:<2}  {reached:>2} of {tasks:<2}  {points}{notes}"
        );
        let _ = writeln!(text, "{}", line.trim_end());
    }
    let _ = writeln!(text, "\n{}", class.summary());
    let statistics = class.statistics();
    if !statistics.is_empty() {
        let _ = writeln!(text, "\nQuestions:\n{}", statistics.join("\n"));
    }
    text
}

fn sums(class: &Class, row: &Row) -> (usize, usize) {
    row.grade.as_ref().map_or((0, 0), |grade| (class.assignment.right(grade), Class::reached(grade)))
}

fn csv(class: &Class, rows: &[&Row]) -> String {
    let questions: Vec<usize> = class.assignment.questions.iter().map(|(step, _)| *step).collect();
    let mut head = ["file", "predictions right", "goals reached"].map(str::to_owned).to_vec();
    head.extend(questions.iter().map(|step| format!("answer {}", step + 1)));
    head.extend(class.assignment.tasks().map(|step| format!("goal {}", step + 1)));
    let columns = head.len();
    let line = |row: &&Row| {
        let (right, reached) = sums(class, row);
        let mut line = vec![plain(&row.file), right.to_string(), reached.to_string()];
        if let Some(grade) = &row.grade {
            let answers = questions.iter().zip(&grade.answers);
            line.extend(
                answers.map(|(step, it)| it.map(|it| class.answer_text(*step, it)).unwrap_or_default()),
            );
            line.extend(grade.tasks.iter().map(|it| u8::from(*it == Outcome::Reached).to_string()));
        }
        line.resize(columns, String::new());
        [line, vec![plain(&row.notes.join("; "))]].concat()
    };
    let mut lines = [[head, vec!["notes".to_owned()]].concat()].into_iter().chain(rows.iter().map(line));
    let mut writer = csv::Writer::from_writer(Vec::new());
    let written = lines.try_for_each(|line| writer.write_record(line));
    let bytes = written.ok().and_then(|()| writer.into_inner().ok()).unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A text that no spreadsheet takes for a formula.
fn plain(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    if formula { format!("'{text}") } else { text.to_owned() }
}

fn json(class: &Class, lesson: &str, rows: &[&Row]) -> String {
    #[derive(Serialize)]
    struct File<'a> {
        file: &'a str,
        #[serde(skip_serializing_if = "str::is_empty")]
        student: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        grade: Option<&'a Grade>,
        right: usize,
        reached: usize,
        #[serde(skip_serializing_if = "Option::is_none")]
        points: Option<u32>,
        notes: &'a [String],
    }
    #[derive(Serialize)]
    struct Line<'a> {
        format: &'static str,
        version: u32,
        assignment: &'a str,
        files: Vec<File<'a>>,
        questions: Vec<Item>,
    }
    let files = rows.iter().map(|row| {
        let ((right, reached), grade) = (sums(class, row), row.grade.as_ref());
        let points = grade.filter(|_| has_points(class)).map(|grade| class.points(grade).0);
        File { file: &row.file, student: &row.student, grade, right, reached, points, notes: &row.notes }
    });
    let (files, questions) = (files.collect(), class.items());
    json_line(&Line { format: "wavetank-grades", version: 1, assignment: lesson, files, questions })
}
