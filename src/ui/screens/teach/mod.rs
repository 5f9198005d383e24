//! A teacher's tools: grading a class, and recording a lesson.

mod grade_table;
mod grades;
mod grading_store;
mod own_lessons;
mod server_grades;
mod studio;

pub use grades::{GradesDialog, open_class};
pub use studio::Studio;

use crate::ui::screens::learn::Lessons;
use own_lessons::OwnLessons;
use yew::prelude::*;

/// The map of the course, with the teacher's own lessons and tools.
pub fn draw_course_map() -> Html {
    html! { <Lessons><OwnLessons /></Lessons> }
}
