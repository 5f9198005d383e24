//! The console, lessons and examples.

mod assignments;
mod attempts;
mod author;
mod beliefs;
mod broken_rules;
mod console;
mod course;
mod figures;
mod format_2;
mod generated;
mod grade;
mod kill_matrix;
mod lessons;
mod measured_lessons;
mod pars;
mod typed_lessons;
