//! A teacher's tools: grading a class, and recording a lesson.

mod assignment_choice;
mod course_folder;
mod course_grades;
mod course_grading;
mod custom_lessons;
mod edit_decisions;
mod grade_table;
mod grades_dialog;
mod grading_store;
mod lesson_recorder;

pub use grades_dialog::{GradesDialog, open_class};
pub use lesson_recorder::LessonRecorder;

use crate::screens::learn::CourseMap;
use custom_lessons::CustomLessonList;
use yew::prelude::*;

/// The map of the course, with the teacher's own lessons and tools.
pub fn draw_course_map() -> Html {
    html! { <CourseMap><CustomLessonList /></CourseMap> }
}
