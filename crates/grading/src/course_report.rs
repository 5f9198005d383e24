//! Formats the marks of a whole course, for the command line and the npm package's program.

use super::csv::{self, escape_formula};
use super::mark_sheet::{MarkSheet, StudentMarks};
use super::{CourseGrader, GradeReport, GradeReportFormat, LearningPlatform};
use serde_json::{Value, json};
use wavetank_base::i18n::say;

impl CourseGrader {
    /// Formats the marks that [`Self::grade`] has returned. An assignment that a student has not begun does
    /// not make the report incomplete, unless they have begun none.
    #[must_use]
    pub fn report(&self, sheet: &MarkSheet, format: GradeReportFormat) -> GradeReport {
        let students = sheet.students();
        let is_related = |student: &&StudentMarks| student.files.iter().any(|file| !file.is_unrelated);
        let has_work = students.iter().any(|student| is_related(&student));
        let is_complete =
            !self.has_flaws() && students.iter().filter(is_related).all(StudentMarks::is_graded);

        let mut report = GradeReport { text: None, warnings: sheet.remarks.clone(), is_complete };
        if !self.is_chosen && sheet.columns.len() > 1 {
            report.warnings.insert(0, say!("grade-whole-course").into());
        }
        if let Some((_, lesson)) = self.lessons.first() {
            report.warnings.extend(sheet.ask_about_edits(lesson.decisions()));
        }
        report.note_system_files(format, sheet.system_files);
        // Gradebooks omit all notes, so those become warnings.
        if !has_work || matches!(format, GradeReportFormat::Canvas | GradeReportFormat::Moodle) {
            for student in &students {
                let notes = sheet.list_notes(student);
                if !notes.is_empty() {
                    report.warnings.push(format!("{}: {}", student.files[0].name, notes.join("; ")));
                }
            }
        }

        if has_work {
            report.text = Some(match format {
                GradeReportFormat::Table => format!("{}\n{}\n", align(&sheet.table()), sheet.summary()),
                GradeReportFormat::Csv => format_csv(&sheet.table()),
                GradeReportFormat::Json => format_json(sheet, &students),
                GradeReportFormat::Canvas => report.write_gradebook(sheet, LearningPlatform::Canvas),
                GradeReportFormat::Moodle => report.write_gradebook(sheet, LearningPlatform::Moodle),
            });
        }
        report
    }
}

/// Pads the cells itself, because the package's program shares this and has no terminal library.
fn align(table: &[Vec<String>]) -> String {
    let widths: Vec<usize> = (0..table[0].len())
        .map(|column| table.iter().map(|line| line[column].chars().count()).max().unwrap_or(0))
        .collect();
    let mut text = String::new();
    for line in table {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}  "));
        text += cells.collect::<String>().replace(char::is_control, " ").trim_end();
        text.push('\n');
    }
    text
}

fn format_csv(table: &[Vec<String>]) -> String {
    let escaped = table.iter().map(|line| line.iter().map(|cell| escape_formula(cell)).collect());
    csv::write(&escaped.collect::<Vec<Vec<String>>>())
}

fn format_json(sheet: &MarkSheet, students: &[StudentMarks]) -> String {
    let assignments =
        sheet.columns.iter().map(|column| json!({ "title": column.title, "most": column.most }));
    let students = students.iter().map(|student| {
        json!({
            "files": Value::from_iter(student.files.iter().map(|file| file.name.as_str())),
            "student": student.typed_names(),
            "id": student.on_platform().map(|identity| &identity.id),
            "points": Value::from_iter(student.marks.iter().map(|mark| mark.points())),
            "notes": sheet.list_notes(student),
        })
    });
    let all = json!({
        "format": "wavetank-course-grades",
        "version": 1,
        "assignments": Value::from_iter(assignments),
        "students": Value::from_iter(students),
    });
    format!("{all}\n")
}
