//! The print layout of the open lesson: all steps with their clusters, and the answers and endings on a separate page.

use super::source::{self, PrintableLessonStep};
use super::state::lesson_progress_store;
use super::state::open_lesson_state::{LoadedLesson, OpenLessonState};
use super::text::prose::{paragraphs, to_plain_text};
use crate::state::hooks::{use_page, use_store};
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_lessons::{AnswerKind, Paragraph};
use yew::prelude::*;

/// Visible only in print. It is always rendered, since a browser does not wait for the page before it prints.
#[component]
pub fn LessonPrintout() -> Html {
    let page = use_page();
    let open = use_store(lesson_progress_store::get(&page)).read().lesson.clone();
    let key = open.as_ref().map(|open| {
        let withheld = (0..open.lesson.steps.len()).map(|step| find_revealed_question(open, step));
        (Rc::as_ptr(&open.loaded), withheld.collect::<Vec<_>>())
    });
    let sheets = use_memo(key, |_| open.as_ref().map(draw_pages));
    sheets.as_ref().clone().unwrap_or_default()
}

/// Returns a question of an assignment that can still be answered, and that printing this step would reveal.
fn find_revealed_question(open: &OpenLessonState, step: usize) -> Option<usize> {
    let assignment = open.assignment()?;
    assignment.revealed_by_opening(step).find(|question| !assignment.is_final(*question))
}

fn draw_pages(open: &OpenLessonState) -> Html {
    let LoadedLesson { lesson, .. } = &*open.loaded;
    let steps: Vec<_> = lesson.steps.iter().zip(source::printable_steps(lesson)).collect();
    let order = lesson.reading_order();
    let answer = |at: usize| {
        let (step, printed) = &steps[at];
        let question = step.question.as_ref()?;
        let (right, kind) =
            (printed.right.filter(|_| !lesson.is_assignment)?, lesson.steps[at].answer_kind());
        let chosen = question.choices.iter().enumerate().filter(|(choice, _)| kind.has(right, *choice));
        let chosen: Vec<String> = chosen.map(|(_, choice)| to_plain_text(&choice.text)).collect();
        let right = if chosen.is_empty() { kind.text(right) } else { chosen.join(" · ") };
        Some(html! { <><b>{ right }</b>{ " " }{ to_plain_text(&question.because) }{ " " }</> })
    };
    let item = |(number, &at): (usize, &usize)| {
        let ending = lesson.steps[at].ending.as_ref().map(|text| to_plain_text(text).into());
        let parts: Vec<Html> = answer(at).into_iter().chain(ending).collect();
        (!parts.is_empty()).then(|| html! { <li value={number.to_string()}>{ for parts }</li> })
    };
    let answers: Vec<Html> = (1..).zip(&order).filter_map(item).collect();

    html! {
        <article class="printout">
            <h2>{ &lesson.title }</h2>
            <ol>{ for order.iter().map(|&at| draw_step(open, at, &steps[at].1)) }</ol>
            if !answers.is_empty() { <section class="printout-answers"><h2>{ say!("learn-answers").into_html() }</h2><ol>{ for answers }</ol></section> }
        </article>
    }
}

fn draw_step(open: &OpenLessonState, at: usize, printed: &PrintableLessonStep) -> Html {
    if let Some(question) = find_revealed_question(open, at) {
        return html! { <li>{ say!("assignment-not-printed", step = open.lesson.position_of(question)).into_html() }</li> };
    }

    let step = &open.lesson.steps[at];
    let is_several = open.lesson.steps[at].answer_kind() == &AnswerKind::Several;
    let has_cluster =
        open.lesson.steps[at].scene.measure.is_none() && !open.lesson.steps[at].scene.hides_picture;
    let items = |texts: Vec<&Paragraph>| {
        texts.into_iter().map(|text| html! { <li>{ to_plain_text(text) }</li> }).collect::<Html>()
    };
    html! {
        <li>
            { paragraphs(open, at, |text| to_plain_text(text).into()) }
            <table>{ for printed.servers.iter().filter(|_| has_cluster).map(|(server, terms)| html! {
                <tr><th>{ server }</th>{ for terms.iter().map(|term| html! { <td>{ term }</td> }) }</tr>
            }) }</table>
            if let Some(question) = &step.question {
                <p><b>{ to_plain_text(&question.text) }</b>if is_several { { " " }{ say!("learn-select-all").into_html() } }</p>
                <ul>{ items(question.order.iter().map(|&n| &question.choices[n].text).collect()) }</ul>
            }
            if !step.goals.is_empty() {
                <p><b>{ say!("learn-goals").into_html() }</b></p>
                <ul>{ items(step.goals.iter().map(|goal| &goal.text).collect()) }</ul>
            }
        </li>
    }
}
