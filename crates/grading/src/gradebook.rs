//! Marks as the file that Canvas's gradebook or Moodle's grading worksheet imports.
//!
//! The columns are those that `lib/gradebook_importer.rb` in Canvas and `mod/assign/feedback/offline/importgradeslib.php` in Moodle
//! require. A student without a mark gets no line, because an empty cell would clear the grade that Canvas has.

use super::csv::{self, plain};
use super::platform::{Platform, Submitter};
use crate::i18n::{Said, say};

/// The points that one file has earned.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Mark {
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
pub struct Gradebook {
    /// The file's text.
    pub csv: String,
    /// The number of students in the file.
    pub students: usize,
    /// A message for each student or file that was left out.
    pub left_out: Vec<Said>,
}

impl Gradebook {
    /// Builds the file for an assignment in which `most` points can be earned.
    #[must_use]
    pub fn new(platform: Platform, title: &str, most: u32, marks: &[Mark]) -> Gradebook {
        let mut students: Vec<(Submitter, Vec<u32>)> = Vec::new();
        let mut left_out = Vec::new();
        for Mark { file, whole_path, points } in marks {
            let Some(student) = platform.submitter(whole_path) else {
                left_out.push(say!("grade-no-id", file = file.as_str(), platform = platform.name()));
                continue;
            };
            match students.iter_mut().find(|(known, _)| known.id == student.id) {
                Some((_, all)) => all.extend(points),
                None => students.push((student, Vec::from_iter(*points))),
            }
        }

        let mut table = head(platform, title, most);
        let heads = table.len();
        for (Submitter { id, name }, all) in students {
            match all.first().filter(|first| all.iter().all(|other| other == *first)) {
                Some(points) => table.push(line(platform, id, &name, *points)),
                None => left_out.push(say!("grade-no-mark", name, id, has_several = !all.is_empty())),
            }
        }
        Gradebook { csv: csv::write(&table), students: table.len() - heads, left_out }
    }
}

fn cells(cells: [&str; 4]) -> Vec<String> {
    cells.map(String::from).into()
}

fn head(platform: Platform, title: &str, most: u32) -> Vec<Vec<String>> {
    match platform {
        Platform::Canvas => vec![
            cells(["Student", "ID", "Section", &plain(title)]),
            cells(["Points Possible", "", "", &most.to_string()]),
        ],
        Platform::Moodle => vec![cells(["Identifier", "Full name", "Grade", "Last modified (grade)"])],
    }
}

fn line(platform: Platform, id: &str, name: &str, points: u32) -> Vec<String> {
    match platform {
        Platform::Canvas => cells([&plain(name), id, "", &points.to_string()]),
        // A date would let the mark overwrite a newer one without the teacher's consent.
        Platform::Moodle => cells([&format!("Participant {id}"), &plain(name), &format!("{points}.00"), "-"]),
    }
}
