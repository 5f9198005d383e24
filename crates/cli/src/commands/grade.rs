//! `wavetank grade`: grades the files that students have handed in for a lesson or a course.

use crate::builtin_lessons::{read_built_in, read_lesson};
use crate::exit::{CliError, CliOutcome, CliResult, file_error, read_error};
use crate::input_file::InputFile;
use crate::output_file::{OutputFile, print_beside};
use crate::overwrite_check::check_outputs;
use crate::terminal::{StyledTerminalText, print_diagnostic};
use clap::{Args, ValueEnum};
use same_file::is_same_file;
use std::fs;
use std::path::{Path, PathBuf};
use wavetank_base::i18n::say;
use wavetank_grading::{
    ARCHIVE_MAX, ClassGrades, CourseGrader, FILES_MAX, FileReadResult, GradeReport, GradeReportFormat,
    OUTLINE_FILE, SubmittedFile, workbook,
};
use wavetank_lessons::TEXT_MAX;
use wavetank_lessons::edits::{DECISIONS_FILE, Decisions};

#[derive(Args)]
#[command(after_help = HELP_NOTES)]
pub struct GradeArgs {
    /// Files that learners have saved, or folders or zip archives of them, as Moodle and Canvas give them
    #[arg(value_name = "FILE", required = true)]
    files: Vec<InputFile>,
    /// What was to be done: a lesson's file, the name of a built-in one, such as votes, or a course's folder
    #[arg(long, value_name = "LESSON")]
    assignment: InputFile,
    /// The course's assignment that the files are for, by its file or title; can be repeated [default: all]
    #[arg(long, value_name = "NAME")]
    only: Vec<String>,
    /// Where students opened the lesson, such as course/week2/quiz.md [default: by its place below a course.md]
    #[arg(long)]
    address: Option<String>,
    /// Count each changed question as the same one, wherever it is clear which question it replaces
    #[arg(long)]
    assume_same: bool,
    /// How to write the result [default: table, or csv or json if --out ends so]
    #[arg(long, value_enum)]
    format: Option<GradeFormatArg>,
    /// Write the result to this file, in UTF-8, instead of printing it
    #[arg(long, short, value_name = "FILE")]
    out: Option<OutputFile>,
    /// Also write the grades as a workbook for Excel, such as grades.xlsx
    #[arg(long, value_name = "FILE")]
    xlsx: Option<OutputFile>,
}

impl GradeArgs {
    fn is_out_extension(&self, extension: &str) -> bool {
        self.out.as_ref().and_then(|out| out.extension()).is_some_and(|it| it.eq_ignore_ascii_case(extension))
    }

    fn format(&self) -> GradeReportFormat {
        match self.format {
            Some(format) => format.into(),
            None if self.is_out_extension("csv") => GradeReportFormat::Csv,
            None if self.is_out_extension("json") => GradeReportFormat::Json,
            None => GradeReportFormat::Table,
        }
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum GradeFormatArg {
    /// A table for people, with statistics for each question
    Table,
    /// One line per file, for programs
    Csv,
    /// Everything as one line of JSON
    Json,
    /// What the gradebook of Canvas imports
    Canvas,
    /// What Moodle imports as a grading worksheet
    Moodle,
}

impl From<GradeFormatArg> for GradeReportFormat {
    fn from(format: GradeFormatArg) -> Self {
        match format {
            GradeFormatArg::Table => Self::Table,
            GradeFormatArg::Csv => Self::Csv,
            GradeFormatArg::Json => Self::Json,
            GradeFormatArg::Canvas => Self::Canvas,
            GradeFormatArg::Moodle => Self::Moodle,
        }
    }
}

const HELP_NOTES: &str = "\
Right answers and reached goals are not read from the files: each run is replayed. Answers to predictions can't be \
checked in this way; a file that was edited since it was saved is reported.";

/// Files on disk, each with the names that grading needs.
struct ListedFiles {
    inputs: Vec<InputFile>,
    files: Vec<SubmittedFile>,
}

impl ListedFiles {
    fn read(&self, at: usize) -> FileReadResult {
        self.inputs[at].read_bytes(ARCHIVE_MAX).map_err(|why| say!("grade-unreadable", why = why.to_string()))
    }

    /// Refuses an output that would replace one of the files. Those with the `replaceable` extensions are
    /// never graded, and may be the results of an earlier call.
    fn check_outputs(&self, arguments: &GradeArgs, replaceable: &[&str]) -> Result<(), CliError> {
        let read = self
            .inputs
            .iter()
            .filter(|input| replaceable.iter().all(|it| input.extension() != Some(it.as_ref())));
        let outputs = arguments.xlsx.iter().chain(&arguments.out);
        check_outputs(outputs, read.chain(&arguments.files).chain([&arguments.assignment]))
    }

    /// Returns the path below the listed folder, if `path` leads to one of its files.
    fn locate(&self, path: &Path) -> Option<String> {
        // Comparing opens both files, which would block on a named pipe.
        let at = self.inputs.iter().position(|input| {
            path.is_file() && input.is_file() && is_same_file(path, &**input).unwrap_or(false)
        })?;
        self.files[at].below.clone()
    }
}

/// The report, and the table for a workbook.
type GradingOutput = (GradeReport, Vec<Vec<String>>);

pub fn grade(arguments: &GradeArgs) -> CliResult {
    if arguments.is_out_extension("xlsx") {
        return Err(CliError::Message("--out writes text. For a workbook, use --xlsx.".into()));
    }
    let (report, table) = match find_course_folder(&arguments.assignment) {
        Some(folder) => grade_course(&InputFile::new(folder), arguments)?,
        None => grade_lesson(arguments)?,
    };
    report.warnings.iter().for_each(|warning| print_diagnostic(warning));
    let no_files =
        || CliError::Message("no .json file is there. Name the folder with the learners' files.".into());
    let text = report.text.ok_or_else(no_files)?;

    if let Some(path) = &arguments.xlsx {
        path.write_bytes(&workbook(&table))?;
    }
    match &arguments.out {
        Some(path) => path.write_text(&text)?,
        None => print_beside(&StyledTerminalText::plain(text), &arguments.xlsx)?,
    }
    Ok(if report.is_complete { CliOutcome::Success } else { CliOutcome::Negative })
}

/// Returns the folder, if the assignment is a course's folder or outline. A folder without an outline may
/// just have the name of a built-in lesson.
fn find_course_folder(assignment: &InputFile) -> Option<PathBuf> {
    if assignment.ends_with(OUTLINE_FILE) && assignment.is_file() {
        return Some(assignment.with_file_name("."));
    }
    let is_course =
        assignment.join(OUTLINE_FILE).is_file() || assignment.is_dir() && read_lesson(assignment).is_err();
    is_course.then(|| assignment.to_path_buf())
}

fn grade_lesson(arguments: &GradeArgs) -> Result<GradingOutput, CliError> {
    if !arguments.only.is_empty() {
        let why = "--only chooses among a course's assignments. Give the course's folder as --assignment.";
        return Err(CliError::Message(why.into()));
    }
    let lesson = &arguments.assignment;
    // The absolute path distinguishes lessons of the same name. A built-in lesson has no path.
    let file = std::path::absolute(&**lesson).ok().filter(|file| file.is_file());
    let class = ClassGrades::new(&file.as_deref().unwrap_or(lesson).to_string_lossy(), &read_lesson(lesson)?);
    let mut class = class.map_err(|why| file_error(lesson, why))?;
    let place = file.as_deref().and_then(place_in_course);
    if let Some(address) = arguments.address.as_ref().or(place.as_ref().map(|(_, address)| address)) {
        class.set_address(address);
    }
    let folder = place.map_or_else(|| lesson.with_file_name(""), |(course, _)| course);
    class.set_decisions(read_decisions(&folder, arguments)?);

    let work = list_files(&arguments.files)?;
    work.check_outputs(arguments, &["xlsx"])?;
    class
        .add_files(&work.files, &|at| work.read(at), &|_| ())
        .map_err(|why| CliError::Message(why.into()))?;

    let name = lesson.file_stem().unwrap_or_default().to_string_lossy();
    Ok((class.report(arguments.format(), &name), class.table()))
}

fn grade_course(folder: &InputFile, arguments: &GradeArgs) -> Result<GradingOutput, CliError> {
    if arguments.address.is_some() {
        return Err(CliError::Message("--address is for one lesson. A course knows its addresses.".into()));
    }
    let own = list_files(std::slice::from_ref(folder))?;
    let paths: Vec<String> = own.files.iter().map(|file| file.below.clone().unwrap_or_default()).collect();
    // A shell completes a path from the current folder, which need not be the course's.
    let only: Vec<String> = arguments
        .only
        .iter()
        .map(|name| own.locate(Path::new(name)).unwrap_or_else(|| name.clone()))
        .collect();
    let course = CourseGrader::with_built_in(&paths, &|at| own.read(at), &read_built_in, &only, None);
    let mut course = course.map_err(|why| file_error(&arguments.assignment, why))?;
    course.set_decisions(&read_decisions(folder, arguments)?);

    let work = list_files(&arguments.files)?;
    own.check_outputs(arguments, &["xlsx", "csv"])?;
    work.check_outputs(arguments, &["xlsx"])?;
    let sheet = course.grade(&work.files, &|at| work.read(at), &|_| ());
    let sheet = sheet.map_err(|why| CliError::Message(why.into()))?;
    Ok((course.report(&sheet, arguments.format()), sheet.table()))
}

fn read_decisions(folder: &Path, arguments: &GradeArgs) -> Result<Decisions, CliError> {
    let file = InputFile::new(folder.join(DECISIONS_FILE));
    check_outputs(arguments.xlsx.iter().chain(&arguments.out), [&file])?;
    let text = if file.exists() { file.read_text(TEXT_MAX as u64)? } else { String::new() };
    let decisions =
        Decisions::parse(&file.to_string_lossy(), &text).map_err(|why| CliError::Message(why.into()))?;
    Ok(Decisions { assumes_same: arguments.assume_same, ..decisions })
}

/// Returns the course's folder and the lesson's address in its site, if the lesson lies below an outline.
fn place_in_course(file: &Path) -> Option<(PathBuf, String)> {
    let folder = fs::canonicalize(file.parent()?).ok()?;
    let course = folder.ancestors().find(|folder| folder.join(OUTLINE_FILE).is_file())?;
    let below = folder.strip_prefix(course).ok()?.join(file.file_name()?);
    Some((course.into(), format!("course/{}", below.to_string_lossy())))
}

/// Lists the files that the arguments name or contain, sorted by path.
fn list_files(arguments: &[InputFile]) -> Result<ListedFiles, CliError> {
    let mut files = Vec::new();
    for argument in arguments {
        let mut paths = Vec::new();
        collect_paths(argument, &mut paths)?;
        for path in paths {
            let file = SubmittedFile {
                argument: with_slashes(argument),
                below: path
                    .strip_prefix(&**argument)
                    .ok()
                    .map(with_slashes)
                    .filter(|below| !below.is_empty()),
                whole_path: with_slashes(&std::path::absolute(&path).map_err(|why| read_error(&path, &why))?),
                size: fs::metadata(&path).map_or(0, |metadata| metadata.len()),
            };
            files.push((InputFile::new(path), file));
        }
    }
    files.sort_by(|(one, _), (other, _)| Path::cmp(one, other));
    let (inputs, files) = files.into_iter().unzip();
    Ok(ListedFiles { inputs, files })
}

fn with_slashes(path: &Path) -> String {
    path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

fn collect_paths(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), CliError> {
    if !path.is_dir() {
        files.push(path.into());
        return Ok(());
    }
    for entry in fs::read_dir(path).map_err(|why| read_error(path, &why))? {
        let below = entry.map_err(|why| read_error(path, &why))?.path();
        if files.len() > FILES_MAX {
            return Err(file_error(path, say!("grade-too-many", most = FILES_MAX)));
        }
        // A link to a folder may lead in a circle. It gets a row, as any file that can't be read.
        if below.is_symlink() || below.ends_with(".git") {
            files.push(below)
        } else {
            collect_paths(&below, files)?
        }
    }
    Ok(())
}
