//! Grades the servers of a class. Each runs through all stages in a sandbox of its own, once the teacher asks for it.

use super::grade_table::draw_results;
use crate::grading::SubmissionScore;
use crate::grading::submitted_servers::ServerSubmission;
use crate::i18n::{self, say};
use crate::ui::jobs::editor_bindings;
use crate::ui::jobs::job_hook::use_job;
use crate::ui::jobs::job_runner::WorkerJob;
use crate::ui::jobs::job_update::{ClassGradeReport, JobUpdate};
use crate::ui::jobs::sandbox::{CodeSandbox, SandboxError};
use crate::ui::widgets::html_builders::{element, wrap_in_element};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::CourseStage;
use wavetank_guest::page_jobs::{self, SandboxTestResult};
use web_sys::File;
use yew::prelude::*;

/// The properties of [`ServerGrades`].
#[derive(Clone, PartialEq, Properties)]
pub struct ServerGradesProps {
    /// The files of the class.
    pub files: Vec<File>,
}

/// The sandbox of the server that is being graded. The grading ends when this is dropped.
type ActiveGradingSandbox = RefCell<Option<CodeSandbox>>;

/// The result of testing one student's server.
#[derive(Clone, Default)]
struct StudentServerScore {
    /// `None` if the server could not be tested.
    stages_passed: Option<u32>,
    notes: String,
}

impl StudentServerScore {
    fn not_graded(why: &str) -> StudentServerScore {
        StudentServerScore { stages_passed: None, notes: say!("grade-not-graded", why).into() }
    }

    /// `reached` is the last stage that began, in which a server that crashed or hung has failed.
    fn from_reply(
        reply: Result<SandboxTestResult, SandboxError>,
        reached: CourseStage,
    ) -> StudentServerScore {
        let (passed, notes) = match reply {
            Ok(SandboxTestResult::Failed(report)) => (report.stage as u32 - 1, report.verdict.sentence),
            Ok(SandboxTestResult::Passed(_)) => (CourseStage::ALL.len() as u32, String::new()),
            Err(SandboxError::Code(why, _)) => (reached as u32 - 1, why),
            Err(SandboxError::Page(why)) => return StudentServerScore::not_graded(&why),
            Ok(SandboxTestResult::Watched(_)) | Err(SandboxError::Closed) => {
                return StudentServerScore::default();
            }
        };
        StudentServerScore { stages_passed: Some(passed), notes }
    }
}

/// Tests the servers in turn, and shows the scores after each.
async fn grade(
    found: Vec<ServerSubmission>,
    running: std::rc::Weak<ActiveGradingSandbox>,
    show: UseStateSetter<Vec<StudentServerScore>>,
) {
    let mut scores = Vec::new();
    let loaded = editor_bindings::load().await;
    for submission in found {
        let score = match (&submission.server, &loaded, running.upgrade()) {
            (_, _, None) => return,
            (Err(why), ..) | (_, Err(why), _) => StudentServerScore::not_graded(why),
            (Ok(server), _, Some(running)) => {
                let sandbox = CodeSandbox::new(server.language);
                let reached = Rc::new(Cell::new(CourseStage::Vote));
                let current = Rc::clone(&reached);
                let job = page_jobs::SandboxTestJob::Test(CourseStage::ALL.into());
                let reply = sandbox.start_job(&server.code, &job, move |(stage, _)| current.set(stage));
                running.replace(Some(sandbox));
                // Only the dialog may keep the sandbox alive, so that closing it stops the test.
                drop(running);

                let mut score = StudentServerScore::from_reply(reply.await, reached.get());
                let taken = editor_bindings::taken_parts(&server.code);
                if !taken.is_empty() {
                    let note = say!("grade-server-parts", stages = i18n::all(taken));
                    score.notes = format!("{note} {}", score.notes);
                }
                score
            }
        };
        scores.push(score);
        show.set(scores.clone());
    }
    running.upgrade().inspect(|running| drop(running.take()));
}

/// Builds the table. Servers without a score yet get a row too, so that no export omits one.
fn build_sheet(scores: &[StudentServerScore], found: &[ServerSubmission]) -> ClassGradeReport {
    let head = ["file", "student", "stages", "language", "notes"];
    let mut rows = vec![head.map(|column| String::from(say!("grade-server-column", column))).to_vec()];
    let mut marks = Vec::new();
    let waiting = StudentServerScore::not_graded(&say!("grade-waiting").to_string());

    for (at, ServerSubmission { file, student, server }) in found.iter().enumerate() {
        let score = scores.get(at).unwrap_or(&waiting);
        let stages = score.stages_passed.map(|passed| passed.to_string()).unwrap_or_default();
        let language = server.as_ref().map_or("", |server| server.language.name);
        rows.push(vec![file.clone(), student.clone(), stages, language.into(), score.notes.trim().into()]);
        marks.push(SubmissionScore {
            file: file.clone(),
            whole_path: file.clone(),
            points: score.stages_passed,
        });
    }
    ClassGradeReport {
        rows,
        marks,
        title: "Raft".into(),
        most: CourseStage::ALL.len() as u32,
        ..ClassGradeReport::default()
    }
}

/// Finds the servers in the files, and shows their grades with a button that starts and stops the tests.
#[component]
pub fn ServerGrades(props: &ServerGradesProps) -> Html {
    let update = use_job(WorkerJob::Servers, props.files.clone());
    let scores = use_state(Vec::new);
    let running = use_state(|| None::<Rc<ActiveGradingSandbox>>);
    let clear = scores.setter();
    let stop = running.setter();
    use_effect_with(props.files.clone(), move |_| {
        stop.set(None);
        clear.set(Vec::new());
    });

    let found = match &*update {
        JobUpdate::Servers(found) => found.clone(),
        JobUpdate::Failed(why) => return wrap_in_element("p", "trouble", why.clone().into()),
        _ => return element("p", &say!("grade-working").to_string()),
    };
    let done = scores.len();
    let all = found.len();
    let is_running = running.is_some() && done < all;
    let sheet = build_sheet(&scores, &found);

    let show = scores.setter();
    let toggled = running.setter();
    let onclick = move |_: MouseEvent| {
        let running = (!is_running).then(Rc::<ActiveGradingSandbox>::default);
        if let Some(running) = &running {
            show.set(Vec::new());
            spawn_local(grade(found.clone(), Rc::downgrade(running), show.clone()));
        }
        toggled.set(running);
    };
    html! {
        <>
            <p role="status">{ say!("grade-servers-done", done, all).to_string() }</p>
            <p><button type="button" class="button" data-do="grade-servers" {onclick}>{ say!("grade-servers-run", is_running).to_string() }</button></p>
            if done > 0 { { draw_results(&sheet) } }
        </>
    }
}
