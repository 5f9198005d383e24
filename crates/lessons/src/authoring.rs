//! Help for a lesson's author: `wavetank lesson check`, and the copy for students.

pub mod checker;
pub mod control_check;
pub mod findings;
pub mod key_text;
pub mod playable_steps;
pub mod student_copy;
pub mod validate;
