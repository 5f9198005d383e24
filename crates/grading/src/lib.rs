//! Grades a whole class: files, folders and archives in, a result or a reason for each file out. The page, the
//! command line and the npm package share it. A file's submitter is found once, from its whole path.
//!
//! [`ClassGrades`] grades one lesson in detail, and [`CourseGrader`] the assignments of a course. Both give a
//! [`MarkSheet`], from which the files for learning platforms are written.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod archived_lessons;
mod assignments;
mod class_edits;
mod course_grader;
mod course_outline;
mod course_report;
mod course_table;
mod csv;
mod grade_table;
mod gradebook;
#[cfg(feature = "npm")]
mod js;
mod lesson_grades;
mod lesson_path_normalisation;
mod lesson_progress_lookup;
mod mark_sheet;
mod report;
mod stage_range;
mod submission_paths;
mod submission_walker;
#[cfg(feature = "servers")]
pub mod submitted_servers;
mod submitter;
mod workbook;
mod zip_reader;
mod zip_writer;

pub use archived_lessons::read_archived;
pub use assignments::{AssignmentName, BuiltInReader, list_assignments};
pub use class_edits::ClassEdit;
pub use course_grader::{CourseGrader, ServerFinder};
pub use course_outline::{
    COURSE_FOLDER, CourseOutline, OUTLINE_FILE, OutlineHeading, OutlineItem, OutlineItemKind, OutlineText,
};
pub use grade_table::SUMMARY_COLUMNS;
pub use gradebook::GradebookCsv;
pub use lesson_grades::{ClassGrades, GradedFile, is_progress};
pub use mark_sheet::{MarkSheet, ServerScore, SubmittedCode};
pub use report::{GradeReport, GradeReportFormat};
pub use stage_range::StageRange;
pub use submission_paths::SubmittedFile;
pub use submission_walker::{FILES_MAX, FileReadResult};
pub use submitter::{LearningPlatform, has_platform_name};
pub use workbook::workbook;
pub use zip_reader::{ARCHIVE_MAX, is_zip};
pub use zip_writer::write_zip;
