//! Lessons with their authoring, progress and grading, and the demonstrations of why each rule is needed.

pub mod author;
pub mod broken;
pub mod figure2;
pub mod grade;
pub mod lesson;
pub mod own;
pub mod record;
pub mod saved;
pub mod together;
