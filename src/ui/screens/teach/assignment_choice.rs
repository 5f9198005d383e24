//! The checkboxes with which a teacher says which assignments a download is for.

use super::grade_table::draw_progress;
use super::grading_store::GradingStore;
use crate::grading::AssignmentName;
use crate::i18n::say;
use crate::ui::jobs::job_hook::use_job;
use crate::ui::jobs::job_runner::WorkerJob;
use crate::ui::jobs::job_update::JobUpdate;
use crate::ui::state::hooks::use_page;
use web_sys::File;
use yew::prelude::*;

/// The properties of [`AssignmentChoice`].
#[derive(Clone, PartialEq, Properties)]
pub struct AssignmentChoiceProps {
    /// The paths of `files` below the course's folder.
    pub paths: Vec<String>,
    /// The course's own files.
    pub files: Vec<File>,
    /// The targets of the chosen assignments.
    pub chosen: Vec<String>,
}

/// Offers the assignments of a course that has several.
#[component]
pub fn AssignmentChoice(props: &AssignmentChoiceProps) -> Html {
    let page = use_page();
    let (update, retry) = use_job(WorkerJob::ListAssignments(props.paths.clone()), props.files.clone());
    let assignments = match &*update {
        JobUpdate::Assignments(assignments) if assignments.len() > 1 => assignments,
        JobUpdate::WorkerFailed(_) => return draw_progress(&update, retry),
        // Grading reports an outline that can't be read.
        _ => return Html::default(),
    };

    let checkboxes = assignments.iter().cloned().map(|AssignmentName { target, heading, .. }| {
        let checked = props.chosen.contains(&target);
        let store = page.store::<GradingStore<File>>();
        let onchange = move |_: Event| store.update(|store| store.toggle_assignment(&target));
        html! { <label class="check"><input type="checkbox" name="grade-only" {checked} {onchange} />{ heading }</label> }
    });
    html! {
        <fieldset>
            <legend>{ say!("grade-which").to_string() }</legend>
            { for checkboxes }
            <p>{ say!("grade-which-note", is_chosen = !props.chosen.is_empty()).to_string() }</p>
        </fieldset>
    }
}
