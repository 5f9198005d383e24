//! A teacher's jobs in the worker: an answer sheet, the check of a lesson, and the grades of a class.

use super::news::{GradeSheet, News};
use super::open::bytes_from;
use crate::explore::sheet::AnswerSheet;
use crate::grading::{ARCHIVE_MAX, Class, ClassFile, servers};
use crate::i18n::{Said, say};
use crate::learn::lesson::{judge_presented, parse_presented};
use crate::sim::notation::Pattern;
use std::cell::Cell;
use web_sys::File;

/// Builds an answer sheet: one row per question, followed by its answers. The remarks are the assumptions,
/// and then the steps of a run.
pub fn sheet(state: &str) -> Result<News, String> {
    let pattern = Pattern::parse_lenient(state)?;
    let sheet = AnswerSheet::of(&pattern);
    let steps = sheet.labelled_steps();
    let rows = sheet.sections().map(|section| [vec![section.question.into()], section.answers].concat());
    Ok(News::Table(rows.into(), [vec![sheet.assumptions().into()], steps].concat()))
}

/// Lists the errors in a lesson.
pub fn check(text: &str) -> News {
    let flaws =
        parse_presented(text).map_or_else(|flaws| flaws, |(lesson, shown)| judge_presented(&lesson, &shown));
    News::Lesson(flaws.into_iter().map(|flaw| (flaw.line, flaw.sentence())).collect())
}

/// Grades the files against a lesson.
pub fn grade(
    name: &str,
    lesson: &str,
    address: Option<&str>,
    files: &[File],
    report: &dyn Fn(News),
) -> Result<News, String> {
    let about = |file: &str, why: String| String::from(say!("grade-refused", file, why));
    let mut class = Class::new(name, lesson).map_err(|why| about(name, why))?;
    address.inspect(|address| class.set_address(address));
    let reported = Cell::new(0);
    let progress = |percent: usize| {
        if reported.replace(percent) != percent {
            report(News::Reading { percent: percent as u32 });
        }
    };
    let listed: Vec<_> =
        files.iter().map(|file| ClassFile::dropped(&file.name(), file.size() as u64)).collect();
    class.add_files(&listed, &|at| read(&files[at]), &progress)?;
    let remarks = [vec![class.summary().into()], class.warnings(), class.statistics()].concat();
    let rows = class.table();
    let most = class.most_points();
    Ok(News::Graded(Box::new(GradeSheet {
        rows,
        remarks,
        marks: class.marks(),
        title: class.title,
        most,
        addresses: class.addresses,
    })))
}

/// Extracts the students' servers from the files. Nothing is run.
pub fn servers(files: &[File]) -> Result<News, String> {
    let sizes: Vec<_> = files.iter().map(|file| (file.name(), file.size() as u64)).collect();
    Ok(News::Servers(servers::find(&sizes, &|at| read(&files[at]))?))
}

fn read(file: &File) -> Result<Vec<u8>, Said> {
    if file.size() > ARCHIVE_MAX as f64 {
        return Err(say!("file-too-long", most = ARCHIVE_MAX.to_string()));
    }
    bytes_from(file, 0.0, file.size()).map_err(|_| say!("run-file-unreadable"))
}
