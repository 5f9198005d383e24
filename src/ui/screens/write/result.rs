//! Draws the result of testing the learner's code: a summary, a diagram of the failure, and buttons for the
//! next steps.

use super::guide::prose;
use super::picture::picture;
use super::run::WriteScreen;
use super::store::{Activity, TestOutcome, WriteStore, number};
use crate::i18n::say;
use crate::ui::pieces::markup::{around, element, join};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::screens::learn;
use std::rc::Rc;
use wavetank_guest::jobs::Report;
use wavetank_guest::{Naming, Stage};
use yew::prelude::*;

/// A headline of more characters than this gets a smaller font.
const HEADLINE_MAX: usize = 110;

/// The first sentence of a text as a headline, and the rest below it.
fn headline(text: &str) -> Html {
    let end = [". ", "。", "\n"].iter().filter_map(|stop| Some(text.find(stop)? + stop.len())).min();
    let (first, rest) = text.split_at(end.unwrap_or(text.len()));
    let class = if first.chars().count() > HEADLINE_MAX { "headline long" } else { "headline" };
    html! { <>{ around("h2", class, prose(first)) } if !rest.is_empty() { { around("p", "rest", prose(rest)) } }</> }
}

/// Draws the summary of the test result, which screen readers announce.
pub fn sentence(store: &WriteStore) -> Html {
    let passed = |stage: Stage| {
        headline(
            &say!("write-passed", stage = number(stage), what = say!("course-passed", stage = number(stage)))
                .to_string(),
        )
    };
    match &store.outcome {
        TestOutcome::Untested => Html::default(),
        TestOutcome::Passed(stage, _) => around("div", "passed", passed(*stage)),
        TestOutcome::Stopped(why, line) => headline(&match line {
            Some(line) => say!("write-at-line", line = line.to_string(), why = why.clone()).into(),
            None => why.clone(),
        }),
        TestOutcome::Failed(report) => html! {
            <>
                if report.stage != store.stage { { element("p", &say!("write-other-stage", stage = number(report.stage)).to_string()) } }
                { headline(&report.verdict.sentence) }
            </>
        },
    }
}

fn failure(screen: &WriteScreen, report: &Rc<Report>) -> Html {
    let costly = Rc::clone(report);
    // These checks, such as an exception in a handler, are not rules of Raft.
    let is_rule =
        !["handlerFails", "protocol", "deterministic", "coverage"].contains(&report.verdict.check.as_str());
    let rule = say!("write-rule", source = report.verdict.source.clone(), rule = report.rule.clone());
    html! {
        <>
            if is_rule { { around("p", "rule", prose(&rule.to_string())) } }
            { picture(&report.picture, Naming::of(screen.language().name)) }
            if is_rule {
                <p class="cost">
                    if report.example.is_some() {
                        { screen.button("show-cost", say!("write-cost"), move |screen| screen.show_cost(&costly)) }
                        <span class="faint">{ report.verdict.cost.clone() }</span>
                    } else if !report.verdict.cost.is_empty() {
                        <span class="faint">{ say!("write-cost-told", cost = report.verdict.cost.clone()).into_html() }</span>
                    }
                </p>
            }
            if !report.script.is_empty() {
                <details class="write-steps">
                    <summary>{ say!("write-steps").into_html() }</summary>
                    { element("pre", &report.script.join("\n")) }
                    if let Some(run) = report.run.clone() {
                        { screen.button("show-failure", say!("write-show-run"), move |screen| screen.show_run(&run)) }
                    }
                </details>
            }
        </>
    }
}

/// Draws the details below the summary: the failure, or the notes and the button for the next stage.
pub fn details(screen: &WriteScreen, store: &WriteStore) -> Html {
    match &store.outcome {
        TestOutcome::Failed(report) => failure(screen, report),
        TestOutcome::Passed(stage, notes) => {
            let note = |note: &wavetank_guest::Verdict| {
                around(
                    "p",
                    "faint",
                    prose(
                        &say!("write-note", note = note.sentence.clone(), cost = note.cost.clone())
                            .to_string(),
                    ),
                )
            };
            let next = Stage::ALL.get(*stage as usize).copied();
            html! {
                <>
                    { join(notes.iter().map(note).collect()) }
                    if let Some(next) = next {
                        <p>{ screen.button("next-stage", say!("write-next", name = say!("course-name", stage = number(next))), move |screen| screen.store.update(|store| store.open_stage(next))) }</p>
                    }
                    if store.linked.is_none() && screen.page.platform().is_course_site { <learn::HandIn /> }
                </>
            }
        }
        _ => Html::default(),
    }
}

/// Draws the progress bar of the running job.
pub fn progress(activity: Activity, (stage, percent): (Stage, u64)) -> Html {
    let activity = match activity {
        Activity::Test => "test",
        Activity::Cost => "cost",
        Activity::Watch => "watch",
    };
    let label = say!("write-working", activity, stage = number(stage)).to_string();
    html! { <label class="write-progress">{ label }<progress max="100" value={percent.to_string()} /></label> }
}

/// Draws the progress bar for loading Python.
pub fn loading(percent: u64) -> Html {
    let label = say!("write-loading-python").to_string();
    html! { <label class="write-progress" data-loading="python">{ label }<progress max="100" value={percent.to_string()} /></label> }
}
