//! The console, lessons and examples.

mod assignments;
mod attempts;
mod author;
mod broken_rules;
mod console;
mod course;
mod fewest_moves;
mod figures;
mod format_2;
mod generated_questions;
mod grade;
mod kill_matrix;
mod lessons;
mod measured_lessons;
mod misconceptions;
mod typed_lessons;
