//! Marks as the file that Canvas's gradebook or Moodle's grading worksheet imports.
//!
//! The columns are those that `lib/gradebook_importer.rb` in Canvas and `mod/assign/feedback/offline/importgradeslib.php` in Moodle
//! require. A student without a mark gets no line, because an empty cell would clear the grade that Canvas has.

use super::csv::{self, escape_formula};
use super::submission_file_names::{LearningPlatform, PlatformStudentIdentity};
use crate::i18n::{LocalizedText, say};

/// The points that one file has earned.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct SubmissionScore {
    /// The file's name in messages.
    pub file: String,
    /// The path in which the student's ID is looked for.
    pub whole_path: String,
    /// `None` if the file was not graded.
    pub points: Option<u32>,
}

/// A CSV file of marks that a learning platform imports.
#[derive(Debug)]
#[non_exhaustive]
pub struct GradebookCsv {
    /// The file's text.
    pub csv: String,
    /// The number of students in the file.
    pub students: usize,
    /// A message for each student or file that was left out.
    pub left_out: Vec<LocalizedText>,
}

impl GradebookCsv {
    /// Builds the file for an assignment in which `most` points can be earned.
    #[must_use]
    pub fn new(
        platform: LearningPlatform,
        title: &str,
        most: u32,
        marks: &[SubmissionScore],
    ) -> GradebookCsv {
        let mut students: Vec<(PlatformStudentIdentity, Vec<u32>)> = Vec::new();
        let mut left_out = Vec::new();
        for SubmissionScore { file, whole_path, points } in marks {
            let Some(student) = platform.submitter(whole_path) else {
                left_out.push(say!("grade-no-id", file = file.as_str(), platform = platform.name()));
                continue;
            };
            match students.iter_mut().find(|(known, _)| known.id == student.id) {
                Some((_, all)) => all.extend(points),
                None => students.push((student, Vec::from_iter(*points))),
            }
        }

        let mut table = header_rows(platform, title, most);
        let heads = table.len();
        for (PlatformStudentIdentity { id, name }, all) in students {
            match all.first().filter(|first| all.iter().all(|other| other == *first)) {
                Some(points) => table.push(student_row(platform, id, &name, *points)),
                None => left_out.push(say!("grade-no-mark", name, id, has_several = !all.is_empty())),
            }
        }
        GradebookCsv { csv: csv::write(&table), students: table.len() - heads, left_out }
    }
}

fn cells(cells: [&str; 4]) -> Vec<String> {
    cells.map(String::from).into()
}

fn header_rows(platform: LearningPlatform, title: &str, most: u32) -> Vec<Vec<String>> {
    match platform {
        LearningPlatform::Canvas => vec![
            cells(["Student", "ID", "Section", &escape_formula(title)]),
            cells(["Points Possible", "", "", &most.to_string()]),
        ],
        LearningPlatform::Moodle => {
            vec![cells(["Identifier", "Full name", "Grade", "Last modified (grade)"])]
        }
    }
}

fn student_row(platform: LearningPlatform, id: &str, name: &str, points: u32) -> Vec<String> {
    match platform {
        LearningPlatform::Canvas => cells([&escape_formula(name), id, "", &points.to_string()]),
        // A date would let the mark overwrite a newer one without the teacher's consent.
        LearningPlatform::Moodle => {
            cells([&format!("Participant {id}"), &escape_formula(name), &format!("{points}.00"), "-"])
        }
    }
}
