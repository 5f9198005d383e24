//! Grades the servers of a class. Each runs through all stages in a sandbox of its own, once the teacher asks for it.

use super::grade_table::results;
use crate::grading::servers::Language;
use crate::i18n::{self, say};
use crate::ui::pieces::markup::{around, element};
use crate::ui::work::job::use_job;
use crate::ui::work::jobs::Job;
use crate::ui::work::news::{GradeSheet, News};
use crate::ui::work::sandbox::{Sandbox, Stop};
use crate::ui::work::scripts;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::Stage;
use wavetank_guest::jobs::{self, Reply};
use web_sys::File;
use yew::prelude::*;

/// What the table needs.
#[derive(Clone, PartialEq, Properties)]
pub struct ServerGradesProps {
    /// The files of the class.
    pub files: Vec<File>,
}

/// The sandbox of the server that is being graded. The grading ends when this is dropped.
type Running = RefCell<Option<Sandbox>>;

/// How many stages pass, and why the next one does not. There is no number if the page is at fault.
fn outcome(reply: Result<Reply, Stop>, reached: Stage) -> (String, String) {
    match reply {
        Ok(Reply::Failed(report)) => ((report.stage as u8 - 1).to_string(), report.verdict.sentence),
        Ok(Reply::Passed(_)) => (Stage::ALL.len().to_string(), String::new()),
        Err(Stop::Code(why, _)) => ((reached as u8 - 1).to_string(), why),
        Err(Stop::Page(why)) => (String::new(), say!("grade-not-graded", why).into()),
        Ok(Reply::Watched(_)) | Err(Stop::Closed) => Default::default(),
    }
}

/// Grades the rows of `servers::find`, and shows the table after each.
async fn grade(
    found: Vec<Vec<String>>,
    running: std::rc::Weak<Running>,
    show: UseStateSetter<Vec<Vec<String>>>,
) {
    let head = ["file", "student", "stages", "language", "notes"];
    let mut table = vec![head.map(|column| say!("grade-server-column", column).into()).to_vec()];
    let loaded = scripts::load().await;
    for row in found {
        let [file, student, language, code] = &row[..] else { continue };
        let (stages, notes) = match (Language::named(language), &loaded, running.upgrade()) {
            (_, _, None) => return,
            (None, ..) => outcome(Err(Stop::Page(code.clone())), Stage::Vote),
            (_, Err(why), _) => outcome(Err(Stop::Page(why.clone())), Stage::Vote),
            (Some(language), _, Some(running)) => {
                let sandbox = Sandbox::new(language);
                let reached = Rc::new(Cell::new(Stage::Vote));
                let told = Rc::clone(&reached);
                let reply = sandbox
                    .begin(code, &jobs::Job::Test(Stage::ALL.into()), move |(stage, _)| told.set(stage));
                running.replace(Some(sandbox));
                drop(running);
                let (stages, why) = outcome(reply.await, reached.get());
                let taken = scripts::taken_parts(code);
                let taken =
                    (!taken.is_empty()).then(|| say!("grade-server-parts", stages = i18n::all(taken)));
                (stages, format!("{} {why}", taken.map(String::from).unwrap_or_default()).trim().into())
            }
        };
        table.push(vec![file.clone(), student.clone(), stages, language.clone(), notes]);
        show.set(table.clone());
    }
    running.upgrade().inspect(|running| drop(running.take()));
}

/// The table so far, with a row for each server that has not been run, so that no export omits one.
fn with_waiting(table: &[Vec<String>], found: &[Vec<String>]) -> GradeSheet {
    let why = say!("grade-not-graded", why = say!("grade-waiting")).to_string();
    let waiting = found.iter().skip(table.len().saturating_sub(1));
    let waiting =
        waiting.map(|row| vec![row[0].clone(), row[1].clone(), String::new(), row[2].clone(), why.clone()]);
    let rows = table.iter().cloned().chain(waiting).collect();
    GradeSheet { rows, title: "Raft".into(), most: Stage::ALL.len() as u32, ..GradeSheet::default() }
}

/// The servers in these files, and their grades.
#[component]
pub fn ServerGrades(props: &ServerGradesProps) -> Html {
    let news = use_job(Job::Servers, props.files.clone());
    let (table, running) = (use_state(Vec::new), use_state(|| None::<Rc<Running>>));
    let (clear, stop) = (table.setter(), running.setter());
    use_effect_with(props.files.clone(), move |_| {
        stop.set(None);
        clear.set(Vec::new());
    });
    let found = match &*news {
        News::Table(found, _) => found.clone(),
        News::Failed(why) => return around("p", "trouble", why.clone().into()),
        _ => return element("p", &say!("grade-working").to_string()),
    };
    let (done, all) = (table.len().saturating_sub(1), found.len());
    let is_running = running.is_some() && done < all;
    let sheet = with_waiting(&table, &found);
    let (show, toggled) = (table.setter(), running.setter());
    let onclick = move |_: MouseEvent| {
        let running = (!is_running).then(Rc::<Running>::default);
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
            if done > 0 { { results(&sheet) } }
        </>
    }
}
