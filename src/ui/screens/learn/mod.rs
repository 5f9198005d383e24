//! The screens for the course map and the open lesson. Lesson files (`crate::learn::lesson`) are fetched on
//! demand.

pub mod attempt_tracking;
pub mod course;
mod course_map;
mod distance_hint;
mod experiment_plot;
mod goals;
mod hand_in;
mod lesson_errors;
pub mod library;
pub mod load;
mod missing_rule_lab;
pub mod open_lesson;
mod ordering_puzzle;
pub mod playback;
mod prediction;
mod printout;
pub mod prose;
mod rule_pairs;
mod rule_question;
mod screen;
mod source;
mod step_card;
pub mod steps;
pub mod store;
pub mod students;
mod toolbox;
mod user_study;

pub use course::course_title;
pub use course_map::{CourseMap, CourseScreen};
pub use hand_in::HandInForm;
pub use lesson_errors::LessonErrors;
pub use library::take_file;
pub use screen::LessonScreen;
