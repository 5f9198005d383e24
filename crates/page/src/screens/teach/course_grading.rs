//! Finds a course's assignments and fetches the built-in lessons among them, before its class is graded.

use super::assignment_choice::draw_choice;
use super::course_grades::CourseGrades;
use super::grade_table::draw_progress;
use crate::browser::hooks::use_async;
use crate::jobs::job_hook::use_job;
use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::JobUpdate;
use crate::screens::learn::loading::lesson_loading;
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::widgets::html_builders::element;
use wavetank_grading::AssignmentName;
use web_sys::File;
use yew::prelude::*;

/// The properties of [`CourseGrading`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseGradingProps {
    /// The paths of `files` below the course's folder.
    pub paths: Vec<String>,
    /// The course's own files.
    pub files: Vec<File>,
    /// The targets of the chosen assignments.
    pub chosen: Vec<String>,
    /// The students' files.
    pub students_files: Vec<File>,
    /// The text of the teacher's decisions.
    pub decisions: String,
}

#[derive(Default)]
struct BuiltInLessons {
    /// The names that were asked for.
    names: Vec<String>,
    /// Each text after its name.
    texts: Vec<(String, String)>,
    errors: Vec<String>,
}

async fn fetch_lessons(page: PageHandle, names: Vec<String>) -> BuiltInLessons {
    let mut lessons = BuiltInLessons { names, ..BuiltInLessons::default() };
    for name in &lessons.names {
        match lesson_loading::load_text(&page, name).await {
            Ok(text) => lessons.texts.push((name.clone(), text)),
            Err(why) => lessons.errors.push(why),
        }
    }
    lessons
}

/// Offers the assignments, and shows the marks.
#[component]
pub fn CourseGrading(
    CourseGradingProps { paths, files, chosen, students_files, decisions }: &CourseGradingProps,
) -> Html {
    let page = use_page();
    let (update, retry) = use_job(WorkerJob::ListAssignments(paths.clone()), files.clone());
    let assignments: Option<&[AssignmentName]> = match &*update {
        JobUpdate::Assignments(assignments) => Some(assignments),
        // Grading reports an outline that can't be read.
        JobUpdate::Failed(_) => Some(&[]),
        _ => None,
    };
    let built_in = assignments.into_iter().flatten().filter(|it| it.is_built_in);
    let names: Vec<String> = built_in.map(|it| it.target.clone()).collect();
    let lessons = use_async(names.clone(), fetch_lessons(page.clone(), names.clone()));

    let Some(assignments) = assignments.filter(|_| lessons.names == names) else {
        let progress = if assignments.is_some() { &JobUpdate::Reading { percent: 0 } } else { &*update };
        return html! { <div role="status">{ draw_progress(progress, retry) }</div> };
    };
    let job = WorkerJob::GradeCourse {
        paths: paths.clone(),
        only: chosen.clone(),
        built_in: lessons.texts.clone(),
        decisions: decisions.clone(),
    };
    html! {
        <>
            { draw_choice(&page, assignments, chosen) }
            if !students_files.is_empty() { <CourseGrades {job} files={[files.clone(), students_files.clone()].concat()} /> }
            { for lessons.errors.iter().map(|why| element("p", why)) }
        </>
    }
}
