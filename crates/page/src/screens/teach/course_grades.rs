//! Shows the marks of a whole course. Its servers run one by one in sandboxes, once the teacher asks for it.

use super::edit_decisions::draw_open_edits;
use super::grade_table::{draw_progress, draw_remarks, draw_results};
use crate::browser::host::spawn_local;
use crate::jobs::editor_bindings;
use crate::jobs::job_hook::use_job;
use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::JobUpdate;
use crate::jobs::sandbox::{CodeSandbox, SandboxError};
use crate::state::setup::screen_route::EditorContent;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wavetank_base::i18n::say;
use wavetank_grading::submitted_servers::ProgrammingLanguage;
use wavetank_grading::{MarkSheet, ServerScore, StageRange, SubmittedCode};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use web_sys::File;
use yew::prelude::*;

/// The sandbox of the server that is being graded. The grading ends when this is dropped.
type ActiveGradingSandbox = RefCell<Option<CodeSandbox>>;

/// Tests a server in the stages, up to its first failure. `None` if the grading was cancelled.
async fn test_server(
    code: &SubmittedCode,
    range: StageRange,
    running: &Weak<ActiveGradingSandbox>,
) -> Option<ServerScore> {
    let stages = EditorContent::Assigned(range).stages();
    let sandbox = CodeSandbox::new(ProgrammingLanguage::named(&code.language)?);

    // A server that crashes or hangs has failed in the last stage that began.
    let reached = Rc::new(Cell::new(stages[0]));
    let current = Rc::clone(&reached);
    let job = SandboxTestJob::Test(stages);
    let reply = sandbox.start_job(&code.source, &job, move |(stage, _)| current.set(stage));
    // Only the dialog may keep the sandbox alive, so that closing it stops the test.
    running.upgrade()?.replace(Some(sandbox));

    let failure = match reply.await {
        Ok(SandboxTestResult::Passed(_)) => None,
        Ok(SandboxTestResult::Failed(report)) => Some((report.stage as u32, report.verdict.sentence)),
        Err(SandboxError::Code(why, _)) => Some((reached.get() as u32, why.to_string())),
        Err(SandboxError::Page(why)) => return Some(ServerScore::untested(&why.to_string())),
        Ok(SandboxTestResult::Watched(_) | SandboxTestResult::Traced(_)) | Err(SandboxError::Closed) => {
            return running.upgrade().map(|_| ServerScore::untested(&say!("grade-no-verdict").to_string()));
        }
    };
    Some(ServerScore::tested(range, failure, &editor_bindings::taken_parts(&code.source)))
}

/// Tests the servers in turn, and shows the scores after each.
async fn test_servers(
    tests: Vec<(SubmittedCode, StageRange)>,
    running: Weak<ActiveGradingSandbox>,
    show: UseStateSetter<Vec<ServerScore>>,
) {
    let mut scores = Vec::new();
    let loaded = editor_bindings::load().await;
    for (code, stages) in tests {
        let score = match &loaded {
            Ok(()) => test_server(&code, stages, &running).await,
            Err(why) => Some(ServerScore::untested(why)),
        };
        let (Some(score), Some(running)) = (score, running.upgrade()) else { return };
        running.take();
        scores.push(score);
        show.set(scores.clone());
    }
}

/// The properties of [`CourseGrades`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseGradesProps {
    /// The job that returns the mark sheet.
    pub job: WorkerJob,
    /// The files of the course, if it has any, and then those of the class.
    pub files: Vec<File>,
}

/// Grades the lessons in the files, and offers to test the servers.
#[component]
pub fn CourseGrades(props: &CourseGradesProps) -> Html {
    let (update, retry) = use_job(props.job.clone(), props.files.clone());
    match &*update {
        JobUpdate::Marked(sheet) => html! { <CourseMarks sheet={Rc::new(MarkSheet::clone(sheet))} /> },
        update => html! { <div role="status">{ draw_progress(update, retry) }</div> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CourseMarksProps {
    sheet: Rc<MarkSheet>,
}

#[component]
fn CourseMarks(props: &CourseMarksProps) -> Html {
    let scores = use_state(Vec::new);
    let running = use_state(|| None::<Rc<ActiveGradingSandbox>>);
    let clear = scores.setter();
    let stop = running.setter();
    use_effect_with(Rc::clone(&props.sheet), move |_| {
        stop.set(None);
        clear.set(Vec::new());
    });

    let tests = props.sheet.list_server_tests();
    let done = scores.len();
    let all = tests.len();
    let is_running = running.is_some() && done < all;
    let mut sheet = MarkSheet::clone(&props.sheet);
    sheet.enter_server_scores(&scores);

    let onclick = move |_: MouseEvent| {
        let sandbox = (!is_running).then(Rc::<ActiveGradingSandbox>::default);
        if let Some(sandbox) = &sandbox {
            scores.set(Vec::new());
            spawn_local(test_servers(tests.clone(), Rc::downgrade(sandbox), scores.setter()));
        }
        running.set(sandbox);
    };

    let table = sheet.table();
    html! {
        <>
            <div role="status">
                if all > 0 { <p>{ say!("grade-servers-done", done, all).to_string() }</p> }
                if done == all { <p>{ sheet.summary().to_string() }</p> }
            </div>
            { draw_open_edits(&sheet) }
            if all > 0 {
                <p><button type="button" class="button" data-do="grade-servers" {onclick}>{ say!("grade-servers-run", is_running).to_string() }</button></p>
            }
            // Before the first test, the table would mostly say that nothing has run.
            if done > 0 || all == 0 {
                { draw_results(&table, table[0].len(), &sheet, &sheet.remarks) }
            } else {
                { draw_remarks(&sheet.remarks) }
            }
        </>
    }
}
