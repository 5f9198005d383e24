//! Formats the grades of a class in one lesson, for the command line and the npm package's program.

use super::csv::{self, escape_formula};
use super::{ClassGrades, GradedFile, LearningPlatform, MarkSheet};
use serde::Serialize;
use std::fmt::Write as _;
use wavetank_base::i18n::say;
use wavetank_lessons::grade::{QuizQuestionStatistics, StudentGrade, TaskGradingOutcome};

/// How a report is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum GradeReportFormat {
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

/// The result of grading.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GradeReport {
    /// For standard output; `None` if no file was meant as progress.
    pub text: Option<String>,
    /// Messages for standard error, such as files that `text` does not list.
    pub warnings: Vec<String>,
    /// Whether every file of progress got its mark.
    pub is_complete: bool,
}

impl GradeReport {
    /// Returns a platform's file, and notes what it leaves out. Only that makes the report incomplete.
    pub(super) fn write_gradebook(&mut self, marks: &MarkSheet, platform: LearningPlatform) -> String {
        let book = marks.gradebook(platform);
        self.is_complete &= book.left_out.is_empty();
        self.warnings.extend(book.left_out.into_iter().chain(book.cautions).map(String::from));
        book.csv
    }

    /// Notes the files of operating systems, unless the format has a summary that counts them.
    pub(super) fn note_system_files(&mut self, format: GradeReportFormat, system: usize) {
        if system > 0 && format != GradeReportFormat::Table {
            self.warnings.push(say!("grade-system-files", system).into());
        }
    }
}

impl ClassGrades {
    /// Formats the grades. `lesson` is the assignment's name in JSON output.
    #[must_use]
    pub fn report(&self, format: GradeReportFormat, lesson: &str) -> GradeReport {
        let (strays, rows): (Vec<&GradedFile>, Vec<&GradedFile>) =
            self.rows.iter().partition(|row| row.is_unrelated);
        // A gradebook is complete if each student has a mark, even if only from their second file.
        let is_gradebook = matches!(format, GradeReportFormat::Canvas | GradeReportFormat::Moodle);
        let is_complete =
            rows.iter().all(|row| self.total(row).is_some() || is_gradebook && row.grade.is_some());
        // CSV and JSON omit unrelated files, and gradebooks omit all notes, so those become warnings.
        let unlisted = match format {
            GradeReportFormat::Table if !rows.is_empty() => Vec::new(),
            GradeReportFormat::Canvas | GradeReportFormat::Moodle => {
                self.rows.iter().filter(|row| !row.notes.is_empty()).collect()
            }
            _ => strays,
        };
        let warning = |row: &&GradedFile| {
            format!(
                "{}: {}{}",
                row.file,
                if row.grade.is_none() { "not graded: " } else { "" },
                row.notes.join("; ")
            )
        };
        let questions = self.marks().ask_about_edits(self.decisions());
        let warnings = [self.warnings(), questions, unlisted.iter().map(warning).collect()].concat();
        let mut report = GradeReport { text: None, warnings, is_complete };
        report.note_system_files(format, self.system_files);

        if !rows.is_empty() {
            report.text = Some(match format {
                GradeReportFormat::Table => format_table(self),
                GradeReportFormat::Csv => format_csv(self, &rows),
                GradeReportFormat::Json => format_json(self, lesson, &rows),
                GradeReportFormat::Canvas => report.write_gradebook(&self.marks(), LearningPlatform::Canvas),
                GradeReportFormat::Moodle => report.write_gradebook(&self.marks(), LearningPlatform::Moodle),
            });
        }
        report
    }
}

/// Aligns the columns itself, because the reason why a file has no grade spans several of them.
fn format_table(class: &ClassGrades) -> String {
    let name = |row: &GradedFile| match row.student.as_str() {
        "" => row.file.clone(),
        student => format!("{} ({student})", row.file),
    };
    let wide = class.rows.iter().map(|row| name(row).chars().count()).max().unwrap_or(0).max(4);
    let (questions, tasks) = (class.assignment.questions.len(), class.assignment.tasks().count());
    let mut text = format!("{:wide$}  predictions  goals     points\n", "file");

    for row in &class.rows {
        let (name, notes) = (name(row).replace(char::is_control, " "), row.list_notes().join("; "));
        if row.grade.is_none() {
            // Writing to a string never fails.
            let _ = writeln!(text, "{name:wide$}  not graded: {notes}");
            continue;
        }
        let ([right, reached], most) = (format_right_and_reached(class, row, "-"), class.most_points());
        let points = class.total(row).map_or("?".into(), |points| points.to_string());
        let line = format!(
            "{name:wide$}  {right:>5} of {questions:<2}  {reached:>2} of {tasks:<2}  {points:>3} of {most:<3}  {notes}"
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

fn count_right_and_reached(class: &ClassGrades, row: &GradedFile) -> (usize, usize) {
    row.grade.as_ref().map_or((0, 0), |grade| (class.assignment.right(grade), ClassGrades::reached(grade)))
}

/// Has `blank` for both if the row has only a scaled total.
fn format_right_and_reached(class: &ClassGrades, row: &GradedFile, blank: &str) -> [String; 2] {
    let is_scaled = row.grade.is_some() && row.itemised().is_none();
    <[usize; 2]>::from(count_right_and_reached(class, row))
        .map(|sum| if is_scaled { blank.into() } else { sum.to_string() })
}

fn format_csv(class: &ClassGrades, rows: &[&GradedFile]) -> String {
    let questions: Vec<usize> = class.assignment.questions.iter().map(|(step, _)| *step).collect();
    let mut head = ["file", "predictions right", "goals reached"].map(str::to_owned).to_vec();
    head.extend(questions.iter().map(|step| format!("answer {}", step + 1)));
    head.extend(class.assignment.tasks().map(|step| format!("goal {}", step + 1)));
    let columns = head.len();
    let line = |row: &&GradedFile| {
        let [right, reached] = format_right_and_reached(class, row, "");
        let mut line = vec![escape_formula(&row.file), right, reached];
        if let Some(grade) = row.itemised() {
            let answers = questions.iter().zip(&grade.answers);
            line.extend(
                answers.map(|(step, it)| it.map(|it| class.answer_text(*step, it)).unwrap_or_default()),
            );
            line.extend(
                grade.tasks.iter().map(|it| u8::from(*it == TaskGradingOutcome::Reached).to_string()),
            );
        }
        line.resize(columns, String::new());
        line.push(escape_formula(&row.list_notes().join("; ")));
        line.push(class.total(row).map(|points| points.to_string()).unwrap_or_default());
        line
    };
    head.extend(["notes", "points"].map(str::to_owned));
    csv::write(&[head].into_iter().chain(rows.iter().map(line)).collect::<Vec<_>>())
}

fn format_json(class: &ClassGrades, lesson: &str, rows: &[&GradedFile]) -> String {
    #[derive(Serialize)]
    struct GradedFileJson<'a> {
        file: &'a str,
        #[serde(skip_serializing_if = "str::is_empty")]
        student: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        grade: Option<&'a StudentGrade>,
        right: usize,
        reached: usize,
        #[serde(skip_serializing_if = "Option::is_none")]
        points: Option<u32>,
        /// The steps, from 1, whose question or task can't be marked.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        uncertain: Vec<usize>,
        /// The steps whose points were given because their question or task is new.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        excused: Vec<usize>,
        notes: Vec<String>,
    }
    #[derive(Serialize)]
    struct GradesJson<'a> {
        format: &'static str,
        version: u32,
        assignment: &'a str,
        files: Vec<GradedFileJson<'a>>,
        questions: Vec<QuizQuestionStatistics>,
    }
    let files = rows.iter().map(|row| {
        let ((right, reached), grade) = (count_right_and_reached(class, row), row.grade.as_ref());
        GradedFileJson {
            file: &row.file,
            student: &row.student,
            grade,
            right,
            reached,
            points: class.total(row),
            uncertain: row.uncertain().map(|edit| edit.step + 1).collect(),
            excused: row.excused().map(|edit| edit.step + 1).collect(),
            notes: row.list_notes(),
        }
    });
    let (files, questions) = (files.collect(), class.question_statistics());
    let line = GradesJson { format: "wavetank-grades", version: 1, assignment: lesson, files, questions };
    serde_json::to_string(&line).unwrap_or_default() + "\n"
}
