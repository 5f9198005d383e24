//! The player beside the editor: the cluster, what the learner's code prints and holds, and the controls.

use super::code_run_controller::{SERVERS, ServerEditorController};
use super::shown_run::{LiveScene, RunKind, ShownRun};
use super::source;
use super::stage_guide::draw_inline_code;
use super::store::stage_number;
use crate::commands;
use crate::panels::caption::CaptionPanel;
use crate::panels::step_count::StepCount;
use crate::picture::cluster_and_logs::ClusterAndLogs;
use crate::picture::time_bar::TimeBar;
use crate::screens::explore::{ClusterControls, NetworkSliders};
use crate::state::hooks::{use_page, use_run_store, use_view, use_view_of};
use crate::state::page_state::ServerArrangement;
use crate::widgets::button::button;
use crate::widgets::html_builders::{element, join, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_guest::{CourseStage, ShownStep, StepLines};
use yew::prelude::*;

/// Says what the marks in the editor are, or why there are none.
pub fn describe_marks(step: &ShownStep, is_live: bool) -> LocalizedText {
    match step.lines {
        StepLines::Ran(..) if is_live => say!("write-marks-of", input = step.input.as_str()),
        StepLines::Ran(..) => say!("write-marks", server = step.server),
        StepLines::Differs => say!("write-marks-differ", server = step.server),
        StepLines::Unknown => say!("write-marks-unknown"),
    }
}

/// Draws the sentences about the lines that touched the check's subject and their callers. Pressing one shows its line.
pub fn draw_line_fact(step: Option<&ShownStep>, show_line: Callback<u32>) -> Html {
    let draw = |name: &'static str, text: &str, lines: &[u32]| match lines.first().copied() {
        Some(line) => html! {
            <button type="button" class="text-button" data-do={name} onclick={show_line.reform(move |_| line)}>{ draw_inline_code(text) }</button>
        },
        None => draw_inline_code(text),
    };
    let content = match step.map(|step| (step, &step.lines)) {
        Some((_, StepLines::Ran(_, Some(fact)))) => html! {
            <>
                { draw("show-line", &fact.text, &fact.lines) }
                if let Some(callers) = fact.describe_callers() { { " " }{ draw("show-caller", &callers.to_string(), &fact.callers) } }
            </>
        },
        Some((step, StepLines::Differs)) => describe_marks(step, false).into_html(),
        _ => Html::default(),
    };
    wrap_in_element("p", "write-fact", content)
}

fn describe_fields(step: &ShownStep) -> Option<String> {
    let fields: Vec<&str> =
        [&step.indexes, &step.fields].map(String::as_str).into_iter().filter(|it| !it.is_empty()).collect();
    (!fields.is_empty())
        .then(|| say!("write-fields", server = step.server, fields = fields.join(", ")).into())
}

fn describe_scene(scene: LiveScene, lacks_timers: bool) -> LocalizedText {
    match scene {
        _ if lacks_timers => say!("write-scene-idle"),
        LiveScene::Stage(stage, _) => say!("write-scene", stage = stage_number(stage)),
        LiveScene::Cluster(guests) => {
            say!("write-watch-with", guests = u32::from(guests), ours = u32::from(SERVERS - guests))
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct RunPanelProps {
    pub run: Rc<ShownRun>,
    pub step: Option<Rc<ShownStep>>,
    pub on_start_over: Callback<()>,
}

#[derive(PartialEq, Properties)]
struct ServerOutputProps {
    run: Rc<ShownRun>,
    step: Option<Rc<ShownStep>>,
}

/// The fields of the step's server, and all output up to the displayed moment.
#[component]
fn ServerOutput(props: &ServerOutputProps) -> Html {
    let run_store = use_run_store();
    let printed = use_view_of(run_store, Rc::clone(&props.run), source::printed_lines);
    let fields = props.step.as_deref().and_then(describe_fields);
    let line = |(server, text): &(_, String)| element("samp", &format!("{server} | {text}"));
    html! {
        <div class="write-output">
            <p class="write-fields" tabindex="0">{ fields }</p>
            if !printed.is_empty() {
                <div class="write-printed" tabindex="0" role="group" aria-label={say!("write-step-printed").to_string()}>{ join(printed.iter().map(line).collect()) }</div>
            }
        </div>
    }
}

/// Says what a live run shows. A cluster that the learner has started also has a button that stops it.
#[component]
fn SceneHeader(&SceneHeaderProps { scene }: &SceneHeaderProps) -> Html {
    let screen = ServerEditorController::new(use_page());
    let ((seats, is_live), lacks_timers) = *use_view(|it| (source::guests(it), source::lacks_timers(it)));
    let stop = move || screen.store.update(|store| store.run = None);
    html! {
        <div class="write-scene">
            <p>{ describe_scene(scene, lacks_timers).into_html() }</p>
            if matches!(scene, LiveScene::Cluster(_)) { { button("our-servers", say!("watch-seats", seats, is_live), "quiet", stop) } }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SceneHeaderProps {
    scene: LiveScene,
}

#[component]
pub fn RunPanel(props: &RunPanelProps) -> Html {
    let RunPanelProps { run, step, on_start_over } = props;
    let scene = if let RunKind::Live(scene) = run.kind { Some(scene) } else { None };
    let start_over = on_start_over.clone();
    let stage = match &run.kind {
        RunKind::Failure(report) | RunKind::Cost(report) => report.stage,
        RunKind::Live(LiveScene::Stage(stage, _)) => *stage,
        RunKind::Live(LiveScene::Cluster(_)) => CourseStage::Commit,
    };
    let has_writes = stage >= CourseStage::Commit;
    html! {
        <div class={classes!("write-run", (!has_writes).then_some("takes-no-writes"))}>
            <div>if let Some(scene) = scene { <SceneHeader {scene} /> }</div>
            // From stage 5 on, a verdict may speak of nextIndex and matchIndex. Half a screen is too small for a ring above the logs.
            <div class="scene"><ClusterAndLogs detailed={scene.is_none() && has_writes} has_details=false arrangement={ServerArrangement::Rows} /></div>
            <div>
                if let Some(step) = step.as_ref().filter(|_| scene.is_none()) {
                    { wrap_in_element("p", "write-input", draw_inline_code(&step.input)) }
                } else {
                    <CaptionPanel explains=false />
                }
            </div>
            <ServerOutput run={Rc::clone(run)} step={step.clone()} />
            <div>if scene.is_some() { <ClusterControls><NetworkSliders /></ClusterControls> }</div>
            <section class="transport" aria-label={say!("page-controls").to_string()}>
                { for ["play", "previous-caption", "next-caption"].map(commands::draw_named) }<StepCount />
                <div class="time-track"><TimeBar /></div>
                { button("reset", say!("act-reset"), "write-start-over", move || start_over.emit(())) }
            </section>
        </div>
    }
}
