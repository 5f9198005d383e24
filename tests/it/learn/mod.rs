//! The console, lessons and examples.

mod author;
mod beliefs;
mod broken_rules;
mod console;
mod figures;
mod generated;
mod grade;
mod kill_matrix;
mod lessons;
mod pars;
mod typed_lessons;
