//! The screens for the course map and the open lesson. Lesson files (`crate::learn::lesson`) are fetched on
//! demand.

pub mod course;
mod distance;
mod flaws;
mod goals;
mod hand_in;
mod laboratory;
pub mod library;
mod list;
pub mod load;
mod measured;
pub mod open;
mod pairs;
mod paper;
mod prediction;
pub mod prose;
mod reason;
pub mod replay;
mod screen;
mod sheet;
mod sorter;
mod source;
pub mod steps;
pub mod store;
pub mod students;
mod study;
mod toolbox;
pub mod tracking;

pub use course::course_title;
pub use flaws::Flaws;
pub use hand_in::HandIn;
pub use library::take_file;
pub use list::{CourseScreen, Lessons};
pub use screen::LessonScreen;
