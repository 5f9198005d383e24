//! The screens for the course map and the open lesson. Lesson files (`crate::learn::lesson`) are fetched on
//! demand.

pub mod attempt_tracking;
pub mod course_index;
mod course_map;
pub mod custom_lesson_library;
mod distance_hint;
mod experiment_plot;
mod goals;
mod hand_in;
mod lesson_errors;
pub mod lesson_loading;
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
pub mod step_navigation;
pub mod store;
pub mod student_profiles;
mod toolbox;
mod user_study_comparison;

pub use course_index::course_title;
pub use course_map::{CourseMap, CourseScreen};
pub use custom_lesson_library::take_file;
pub use hand_in::HandInForm;
pub use lesson_errors::LessonErrors;
pub use screen::LessonScreen;
