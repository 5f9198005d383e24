//! Draws the result of testing the learner's code: a summary above the run, and the details and next steps
//! below it.

use super::code_run_controller::ServerEditorController;
use super::file_menu;
use super::shown_run::{LiveScene, RunKind};
use super::stage_guide::{draw_inline_code, draw_way_in, has_own_network, uses_kit};
use super::store::{LearnerCodeTestOutcome, SandboxJobKind, WriteServerStore, stage_number};
use crate::runs::new_run;
use crate::widgets::html_builders::{element, join, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::{DefaultNameSpelling, LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::sentences::CaptionText;
use wavetank_guest::page_jobs::{PageFailureReport, PagePassReport, TranscriptLine};
use wavetank_guest::{CourseStage, LANGUAGES};
use web_sys::Element;
use yew::prelude::*;

/// A headline of more characters than this gets a smaller font.
const HEADLINE_MAX: usize = 110;

fn headline(text: &CaptionText) -> Html {
    let (first, rest) = (&text.headline, text.detail.trim_matches('\n').trim_end());
    let class = if first.chars().count() > HEADLINE_MAX { "headline long" } else { "headline" };
    html! { <>{ wrap_in_element("h2", class, draw_inline_code(first)) } if !rest.is_empty() { { " " }{ wrap_in_element("p", "rest", draw_inline_code(rest)) } }</> }
}

/// Draws the summary of the test result, which screen readers announce.
pub fn draw_summary(store: &WriteServerStore) -> Html {
    let passed = |stage: CourseStage| {
        let what = say!("course-passed", stage = stage_number(stage));
        headline(&CaptionText::of_message(&say!("write-passed", stage = stage_number(stage), what)))
    };
    if let Some(RunKind::Cost(disaster)) = store.run.as_ref().map(|run| &run.kind) {
        return join(vec![element("p", &say!("write-cost-own").to_string()), headline(&disaster.caption)]);
    }
    match &store.outcome {
        LearnerCodeTestOutcome::Untested => Html::default(),
        LearnerCodeTestOutcome::Passed(stage, _) => wrap_in_element("div", "passed", passed(*stage)),
        LearnerCodeTestOutcome::Stopped(why, line) => {
            let mut caption = match why {
                // An exception's text and the learner's prints get no full stop of ours.
                LocalizedTextArgument::Name(text) => {
                    CaptionText { headline: text.clone(), detail: String::new() }
                }
                message => CaptionText::of_spelled(message, &DefaultNameSpelling),
            };
            if let Some(line) = line {
                caption.headline =
                    say!("write-at-line", line = line.to_string(), why = caption.headline).into();
            }
            headline(&caption.break_headline())
        }
        LearnerCodeTestOutcome::Failed(report) => html! {
            <>
                if report.stage != store.stage { { element("p", &say!("write-other-stage", stage = stage_number(report.stage)).to_string()) } }
                { headline(&report.caption) }
            </>
        },
    }
}

/// Draws the fold with a test's steps and prints, open if the learner left the last one open.
fn draw_fold(screen: &ServerEditorController, title: LocalizedText, content: Html) -> Html {
    let is_open = screen.store.read().is_fold_open;
    let store = Rc::clone(&screen.store);
    let ontoggle = move |event: Event| {
        let is_open = event.target_unchecked_into::<Element>().has_attribute("open");
        store.update(|store| store.is_fold_open = is_open);
    };
    html! {
        <details class="write-steps" open={is_open} {ontoggle}>
            <summary>{ title.into_html() }</summary>
            { content }
        </details>
    }
}

fn draw_transcript(lines: &[TranscriptLine]) -> Html {
    let draw = |line: &TranscriptLine| {
        element(if line.is_printed { "samp" } else { "span" }, &format!("{}\n", line.text))
    };
    wrap_in_element("pre", "", join(lines.iter().map(draw).collect()))
}

fn draw_steps(screen: &ServerEditorController, report: &Rc<PageFailureReport>) -> Html {
    let saved = Rc::clone(report);
    html! {
        <>
            { draw_transcript(&report.script) }
            <p class="group">
                { screen.button("save-failure", say!("write-save-run"), move |screen| screen.save_whole_run(&saved)) }
            </p>
        </>
    }
}

fn draw_prints(screen: &ServerEditorController, report: &PagePassReport) -> Html {
    let prints = report.write_prints();
    if prints.is_empty() {
        return Html::default();
    }
    let content = html! {
        <>
            { draw_transcript(&prints) }
            if report.has_more_prints() { <p class="faint">{ say!("write-more-prints").into_html() }</p> }
        </>
    };
    draw_fold(screen, say!("write-prints"), content)
}

/// Whether a failure breaks a rule of Raft, which an exception in a handler does not.
fn breaks_rule(report: &PageFailureReport) -> bool {
    !["handlerFails", "protocol", "deterministic", "coverage"].contains(&report.verdict.check.as_str())
}

/// Draws what follows the summary above the run: the broken rule, or the way on.
pub fn draw_lead(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    let action = |button| wrap_in_element("p", "write-next", button);
    if let Some(RunKind::Cost(_)) = store.run.as_ref().map(|run| &run.kind) {
        return action(screen.button("show-verdict", say!("write-cost-back"), |it| it.return_to_failure()));
    }
    match &store.outcome {
        LearnerCodeTestOutcome::Failed(report) if breaks_rule(report) => {
            let rule = say!("write-rule", source = report.verdict.source.clone(), rule = report.rule.clone());
            wrap_in_element("p", "rule", draw_inline_code(&rule.to_string()))
        }
        LearnerCodeTestOutcome::Passed(stage, _) => action(match CourseStage::ALL.get(*stage as usize) {
            Some(&next) => {
                let label = say!("write-next", name = say!("course-name", stage = stage_number(next)));
                screen.button("next-stage", label, move |it| it.store.update(|store| store.open_stage(next)))
            }
            None => screen.button("next-storm", say!("write-next-storm"), |screen| {
                screen.watch(LiveScene::Stage(CourseStage::Storm, new_run::fresh_seed().0))
            }),
        }),
        // Code without the kit already has this note above the editor.
        LearnerCodeTestOutcome::Stopped(..)
            if store.judged_code.as_deref().is_some_and(|code| has_own_network(code) && uses_kit(code)) =>
        {
            draw_way_in()
        }
        _ => Html::default(),
    }
}

fn draw_failure(screen: &ServerEditorController, report: &Rc<PageFailureReport>) -> Html {
    let costly = Rc::clone(report);
    html! {
        <>
            { for report.remarks.iter().map(|remark| wrap_in_element("pre", "write-remark", remark.clone().into())) }
            if breaks_rule(report) {
                <p class="cost">
                    if report.example.is_some() {
                        { screen.button("show-cost", say!("write-cost"), move |screen| screen.show_cost(&costly)) }
                        <span class="faint">{ report.verdict.cost.clone() }</span>
                    } else if !report.verdict.cost.is_empty() {
                        <span class="faint">{ say!("write-cost-told", cost = report.verdict.cost.clone()).into_html() }</span>
                    }
                </p>
            }
            if !report.script.is_empty() { { draw_fold(screen, say!("write-steps"), draw_steps(screen, report)) } }
        </>
    }
}

/// Shows how the file runs outside the page. Only Python's kit has a network of its own.
fn draw_real_cluster(screen: &ServerEditorController) -> Html {
    let language = screen.language();
    let has_udp = language == LANGUAGES[0];
    let file = language.file;
    let commands = if has_udp {
        ["S1", "S2", "S3"].map(|server| format!("python3 {file} --udp {server}")).join("\n")
    } else {
        format!("wavetank test -- node {file}")
    };
    html! {
        <section class="write-real">
            { element("h2", &say!("write-real", has_udp).to_string()) }
            <p>{ screen.button("real-download", say!("write-real-download", file), file_menu::download_with_kit) }</p>
            { wrap_in_element("p", "", draw_inline_code(&say!("write-real-how", has_udp).to_string())) }
            { element("pre", &commands) }
            { wrap_in_element("p", "", draw_inline_code(&say!("write-real-then", has_udp).to_string())) }
        </section>
    }
}

/// Draws the details below the run: the failure's cost and steps, or the notes and prints of a pass.
pub fn draw_details(screen: &ServerEditorController, store: &WriteServerStore) -> Html {
    match &store.outcome {
        LearnerCodeTestOutcome::Failed(report) => draw_failure(screen, report),
        LearnerCodeTestOutcome::Passed(stage, report) => {
            let note = |note: &wavetank_guest::FindingDescription| {
                let text = say!("write-note", note = note.sentence.clone(), cost = note.cost.clone());
                wrap_in_element("p", "faint", draw_inline_code(&text.to_string()))
            };
            html! {
                <>
                    if *stage == CourseStage::Storm { { draw_real_cluster(screen) } }
                    { join(report.notes.iter().map(note).collect()) }
                    { draw_prints(screen, report) }
                </>
            }
        }
        _ => Html::default(),
    }
}

/// Draws the progress bar of the running job.
pub fn job_progress_bar(activity: SandboxJobKind, (stage, percent): (CourseStage, u64)) -> Html {
    let activity = match activity {
        SandboxJobKind::Test => "test",
        SandboxJobKind::Cost => "cost",
        SandboxJobKind::Watch => "watch",
    };
    let label = say!("write-working", activity, stage = stage_number(stage)).to_string();
    html! { <label class="write-progress">{ label }<progress max="100" value={percent.to_string()} /></label> }
}

/// Draws the progress bar for loading Python.
pub fn python_loading_bar(percent: u64) -> Html {
    let label = say!("write-loading-python").to_string();
    html! { <label class="write-progress" data-loading="python">{ label }<progress max="100" value={percent.to_string()} /></label> }
}
