//! Lessons, questions and puzzles that are generated instead of written.

pub mod missing_rule_lesson_generator;
pub mod ordering_puzzle;
pub mod quiz_generator;
