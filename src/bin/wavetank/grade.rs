//! `wavetank grade`: what a class has handed in, held against a lesson.

use crate::input::{text, unreadable};
use crate::limits::count;
use crate::output::{CameOut, End, Fail, about, json_line, report};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use wavetank::learn::grade::{Assignment, Grade, Item, Outcome};
use wavetank::learn::lesson::{TEXT_MAX, parse_presented, unversioned};
use wavetank::learn::own::name_of;
use wavetank::learn::record::{RECORD_MAX, Seal};
use wavetank::learn::saved::Saved;

#[derive(Args)]
#[command(after_help = AFTER)]
pub struct Arguments {
    /// Files that learners have saved in the tab Learn, or folders of them
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// The lesson that was to be done, such as static/lessons/en/votes.md
    #[arg(long, value_name = "LESSON")]
    assignment: PathBuf,
    /// How to print the result
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
}

const AFTER: &str = "\
Right answers and reached goals are not read from the files: each run is replayed. Answers to predictions can't be \
checked in this way; a file that was edited since it was saved is reported.";

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// A table for people, with statistics for each question
    Table,
    /// One line per file, for a spreadsheet
    Csv,
    /// Everything as one line of JSON
    Json,
}

/// What came of a file.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Row {
    file: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    grade: Option<Grade>,
    right: usize,
    reached: usize,
    /// What its reader should know.
    notes: Vec<String>,
}

pub fn grade(arguments: &Arguments) -> CameOut {
    let written = text(&arguments.assignment, TEXT_MAX as u64)?;
    let (lesson, presentation) =
        parse_presented(&written).map_err(|flaws| about(&arguments.assignment, flaws[0].to_string()))?;
    let assignment =
        Assignment::new(lesson).map_err(|flaw| about(&arguments.assignment, flaw.to_string()))?;
    let name = arguments.assignment.file_stem().unwrap_or_default().to_string_lossy();
    // Opened from a file or a link, it is known by its text.
    let names = [&*presentation.progress_name(&name), &name_of(&written)];
    let files = listed(&arguments.files)?;
    if files.is_empty() {
        return Err(Fail::Sentence(
            "no .json file is there. Name the folder with the learners' files.".into(),
        ));
    }
    let rows: Vec<Row> = files.iter().map(|file| row(&assignment, names, file)).collect();
    let grades: Vec<Grade> = rows.iter().filter_map(|row| row.grade.clone()).collect();
    let items = assignment.items(&grades);
    report(&match arguments.format {
        Format::Table => table(&assignment, &rows, &items),
        Format::Csv => csv(&assignment, &rows)?,
        Format::Json => json(&name, &rows, &items),
    })?;
    Ok(if grades.len() == rows.len() { End::Held } else { End::Not })
}

/// The files, and those in the folders, by name.
fn listed(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Fail> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        for entry in fs::read_dir(path).map_err(|why| unreadable(path, &why))? {
            let file = entry.map_err(|why| unreadable(path, &why))?.path();
            if file.extension().is_some_and(|extension| extension == "json") {
                files.push(file);
            }
        }
    }
    files.sort();
    Ok(files)
}

fn row(assignment: &Assignment, lesson: [&str; 2], file: &Path) -> Row {
    let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let refused =
        |why: String| Row { file: name.clone(), grade: None, right: 0, reached: 0, notes: vec![why] };
    let text = match text(file, RECORD_MAX as u64) {
        Ok(text) => text,
        Err(Fail::Sentence(why)) => return refused(why),
        Err(_) => return refused("it can't be read".into()),
    };
    let saved = match Saved::parse(&text) {
        Ok(saved) => saved,
        Err(why) => return refused(why.into()),
    };
    if let Some((_, why)) = saved.unread().find(|(name, _)| lesson.contains(name)) {
        return refused(format!(
            "the progress in this lesson can't be read ({why}); a later version may have saved it"
        ));
    }
    let (record, seal) = (&saved.record, saved.seal(&text));
    let Some(progress) = record.lessons.iter().find(|progress| lesson.contains(&progress.lesson.as_str()))
    else {
        let name = unversioned(lesson[0]);
        return refused(match record.lessons.iter().any(|progress| unversioned(&progress.lesson) == name) {
            true => {
                format!("another version of the lesson ‘{name}’ was done; grade against that version's file")
            }
            false => format!("the lesson ‘{name}’ was not begun"),
        });
    };
    let grade = assignment.grade(progress);
    let changed = (seal == Seal::Changed).then(|| "the file was edited after it was saved".to_owned());
    let about_tasks = assignment.tasks().zip(&grade.tasks).filter_map(|(step, outcome)| {
        let why = match outcome {
            Outcome::Reached | Outcome::Missing => return None,
            Outcome::Elsewhere => "the run begins in another state".to_owned(),
            Outcome::OtherRules => "the run switches rules of Raft".to_owned(),
            Outcome::OtherTools => "the run uses a tool that the task does not offer".to_owned(),
            Outcome::NotReached => "the run does not reach the goal".to_owned(),
            Outcome::Broken { why } => format!("the run can't be replayed ({why})"),
        };
        Some(format!("step {}: {why}", step + 1))
    });
    Row {
        file: name,
        right: assignment.right(&grade),
        reached: grade.tasks.iter().filter(|outcome| **outcome == Outcome::Reached).count(),
        notes: changed.into_iter().chain(about_tasks).collect(),
        grade: Some(grade),
    }
}

fn table(assignment: &Assignment, rows: &[Row], items: &[Item]) -> String {
    let wide = rows.iter().map(|row| row.file.chars().count()).max().unwrap_or(0).max(4);
    let (questions, tasks) = (assignment.questions.len(), assignment.tasks().count());
    let mut text = format!("{:wide$}  predictions  goals\n", "file");
    for row in rows {
        let notes = row.notes.join("; ");
        // Writing to a string never fails.
        let _ = match row.grade {
            Some(_) => writeln!(
                text,
                "{:wide$}  {:>5} of {questions:<2}  {:>2} of {tasks:<2}  {notes}",
                row.file, row.right, row.reached
            ),
            None => writeln!(text, "{:wide$}  not graded: {notes}", row.file),
        };
    }
    text = text.lines().map(|line| line.trim_end().to_owned() + "\n").collect();
    let answered = || items.iter().filter(|item| item.answered > 0);
    if answered().next().is_some() {
        text.push_str("\nQuestions:\n");
    }
    for item in answered() {
        let _ = write!(text, "step {}: {} of {} right", item.step, item.right, item.answered);
        if let Some((choice, times)) = item.favourite {
            let _ = write!(text, "; answer {choice} was chosen {}", count(times as u64, "time"));
        }
        if let Some(tells) = item.tells {
            let _ = write!(text, "; correlation with the other questions {tells:.2}");
        }
        text.push('\n');
    }
    text
}

fn csv(assignment: &Assignment, rows: &[Row]) -> Result<String, Fail> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let steps = |what: &str, steps: Vec<usize>| {
        steps.into_iter().map(|step| format!("{what} {}", step + 1)).collect::<Vec<_>>()
    };
    let questions = steps("answer", assignment.questions.iter().map(|(step, _)| *step).collect());
    let tasks = steps("goal", assignment.tasks().collect());
    let head = ["file", "predictions right", "goals reached"].map(str::to_owned);
    let mut lines =
        vec![[head.to_vec(), questions.clone(), tasks.clone(), vec!["notes".to_owned()]].concat()];
    for row in rows {
        let mut line = vec![plain(&row.file), row.right.to_string(), row.reached.to_string()];
        match &row.grade {
            Some(grade) => {
                line.extend(
                    grade.answers.iter().map(|it| it.map(|it| (it + 1).to_string()).unwrap_or_default()),
                );
                line.extend(grade.tasks.iter().map(|it| u8::from(*it == Outcome::Reached).to_string()));
            }
            None => line.extend(vec![String::new(); questions.len() + tasks.len()]),
        }
        line.push(plain(&row.notes.join("; ")));
        lines.push(line);
    }
    let written = lines.iter().try_for_each(|line| writer.write_record(line));
    let bytes = written.ok().and_then(|()| writer.into_inner().ok()).unwrap_or_default();
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// A text that no spreadsheet takes for a formula.
fn plain(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    if formula { format!("'{text}") } else { text.to_owned() }
}

fn json(lesson: &str, rows: &[Row], items: &[Item]) -> String {
    #[derive(Serialize)]
    struct Line<'a> {
        format: &'static str,
        version: u32,
        assignment: &'a str,
        files: &'a [Row],
        questions: &'a [Item],
    }
    let line =
        Line { format: "wavetank-grades", version: 1, assignment: lesson, files: rows, questions: items };
    json_line(&line)
}
