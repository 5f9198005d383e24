//! Marks as the file that Canvas's gradebook or Moodle's grading worksheet imports.
//!
//! The columns are those that `lib/gradebook_importer.rb` in Canvas and `mod/assign/feedback/offline/importgradeslib.php` in Moodle
//! require. A student without a mark gets no line, because an empty cell would clear the grade that Canvas has.

use super::csv::{self, escape_formula};
use super::mark_sheet::{MarkSheet, MarkedFile, StudentMark, StudentMarks};
use super::submitter::{LearningPlatform, PlatformStudent, Submitter};
use wavetank_base::i18n::{LocalizedText, all, say};

/// Canvas takes a column whose title contains one of these for a total, and skips it.
const CANVAS_TOTALS: [&str; 9] = [
    "Current Score",
    "Current Points",
    "Current Grade",
    "Final Score",
    "Final Points",
    "Final Grade",
    "Override Score",
    "Override Grade",
    "Override Status",
];

/// A CSV file of marks that a learning platform imports.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct GradebookCsv {
    /// The file's text.
    pub csv: String,
    /// The number of students in the file.
    pub students: usize,
    /// A message for each student or file that was left out.
    pub left_out: Vec<LocalizedText>,
    /// A message for each thing in the file that the platform may skip or misread.
    pub cautions: Vec<LocalizedText>,
}

impl MarkSheet {
    /// Whether the name of any file has this platform's form.
    #[must_use]
    pub fn is_from(&self, platform: LearningPlatform) -> bool {
        self.files.iter().any(|file| file.submitter.platform() == Some(platform))
    }

    /// Builds the file to import. Canvas gets a column for each assignment. Moodle's worksheet has only
    /// one, so it gets their sum.
    #[must_use]
    pub fn gradebook(&self, platform: LearningPlatform) -> GradebookCsv {
        let mut book = GradebookCsv::default();
        let mut table = self.write_head(platform, &mut book.cautions);

        for student in self.students() {
            let Some(identity) = student.on_platform().filter(|it| it.platform == platform) else {
                book.left_out.extend(student.files.iter().map(|file| explain_no_id(file, platform)));
                continue;
            };
            let PlatformStudent { id, name, .. } = identity;
            if !student.is_graded() {
                book.left_out.push(say!(
                    "grade-no-mark",
                    name = &**name,
                    id = &**id,
                    cause = name_cause(&student)
                ));
                continue;
            }

            book.cautions.extend(self.list_cautions(identity, &student.marks));
            table.push(write_student(identity, &student.marks));
            book.students += 1;
        }
        book.csv = csv::write(&table);
        book
    }

    fn write_head(&self, platform: LearningPlatform, cautions: &mut Vec<LocalizedText>) -> Vec<Vec<String>> {
        if platform == LearningPlatform::Moodle {
            if self.columns.len() > 1 {
                let most: u32 = self.columns.iter().map(|column| column.most).sum();
                cautions.push(say!("grade-moodle-sum", most));
            }
            return vec![cells(&["Identifier", "Full name", "Grade", "Last modified (grade)"])];
        }

        let mut titles = cells(&["Student", "ID", "Section"]);
        let mut points = cells(&["Points Possible", "", ""]);
        for column in &self.columns {
            let title = self.name_for_canvas(&column.title);
            if let Some(id) = find_assignment_id(&title) {
                cautions.push(say!("grade-canvas-title", title = title.as_str(), id));
            }
            titles.push(escape_formula(&title));
            points.push(column.most.to_string());
        }
        vec![titles, points]
    }

    /// Puts a hyphen into each name of a total, or more if another column has that title. Canvas would give two columns
    /// with one title the marks of the first.
    fn name_for_canvas(&self, title: &str) -> String {
        let mut hyphens = String::new();
        loop {
            hyphens.push('-');
            let split = |name: String, total: &&str| name.replace(total, &total.replace(' ', &hyphens));
            let name = CANVAS_TOTALS.iter().fold(title.to_owned(), split);
            if name == title || self.columns.iter().all(|column| column.title != name) {
                return name;
            }
        }
    }

    fn list_cautions(&self, student: &PlatformStudent, marks: &[StudentMark]) -> Vec<LocalizedText> {
        let name = student.name.as_str();
        let id = student.id.as_str();
        let is_moodle = student.platform == LearningPlatform::Moodle;
        let mut cautions = Vec::new();

        if marks.contains(&StudentMark::Absent) {
            let absent = self.columns.iter().zip(marks).filter(|(_, mark)| **mark == StudentMark::Absent);
            let titles = all(absent.map(|(column, _)| column.title.as_str()));
            cautions.push(say!("grade-absent", name, id, titles, is_moodle));
        }
        // Recent versions of `mod/assign/feedback/offline/locallib.php` take a zero for an empty cell.
        if is_moodle && sum_points(marks) == 0 {
            cautions.push(say!("grade-moodle-zero", name, id));
        }
        cautions
    }
}

fn explain_no_id(file: &MarkedFile, platform: LearningPlatform) -> LocalizedText {
    let why = match &file.submitter {
        Submitter::Unclear(of, why) if *of == platform => why.clone(),
        _ => say!("grade-id-missing").into(),
    };
    say!("grade-no-id", file = file.name.as_str(), platform = platform.name(), why)
}

/// Selects the variant of `grade-no-mark`.
fn name_cause(student: &StudentMarks) -> &'static str {
    if student.marks.contains(&StudentMark::Conflicting) {
        "conflict"
    } else if student.works().any(|work| work.points.is_some()) {
        "partly"
    } else {
        "none"
    }
}

/// Returns the number in a title such as `Quiz (2026)`, which Canvas takes for an assignment's ID.
fn find_assignment_id(title: &str) -> Option<&str> {
    let (_, number) = title.strip_suffix(')')?.rsplit_once(" (")?;
    number.parse::<u64>().is_ok().then_some(number)
}

fn sum_points(marks: &[StudentMark]) -> u32 {
    marks.iter().filter_map(|mark| mark.points()).sum()
}

fn cells(texts: &[&str]) -> Vec<String> {
    texts.iter().copied().map(String::from).collect()
}

fn write_student(student: &PlatformStudent, marks: &[StudentMark]) -> Vec<String> {
    let name = escape_formula(&student.name);
    match student.platform {
        LearningPlatform::Canvas => {
            let points = marks.iter().map(|mark| mark.points().map(|it| it.to_string()).unwrap_or_default());
            [name, student.id.clone(), String::new()].into_iter().chain(points).collect()
        }
        // A date would let the mark overwrite a newer one without the teacher's consent.
        LearningPlatform::Moodle => {
            cells(&[&format!("Participant {}", student.id), &name, &format!("{}.00", sum_points(marks)), "-"])
        }
    }
}
