//! One module for each subcommand, named as the user types it.

pub mod check_history;
pub mod export;
pub mod fuzz;
pub mod grade;
pub mod lesson;
pub mod measure;
pub mod merge;
pub mod new;
pub mod open;
pub mod power;
pub mod reach;
pub mod rules;
pub mod run;
pub mod search;
pub mod sheet;
pub mod shrink;
pub mod test;
pub mod together;
