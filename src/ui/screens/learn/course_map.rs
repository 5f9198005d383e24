//! The course map: chapters and lessons, with their durations and the learner's progress.

use super::course_index::{self, CourseIndexEntry, MapPart, STUDY};
use super::hand_in::StudentWorkControls;
use super::missing_rule_lesson_list::MissingRuleLab;
use super::{lesson_progress_store, open_lesson_state, prose, user_study_score_comparison};
use crate::explore::measure::preset_names;
use crate::grading::COURSE_FOLDER;
use crate::i18n::{LocalizedText, LocalizedTextArgument, say};
use crate::learn::markdown;
use crate::learn::page_address::PageAddress;
use crate::learn::progress::CourseProgress;
use crate::ui::browser::hooks::clone;
use crate::ui::state::hooks::{use_page, use_store};
use crate::ui::state::learner_code::LearnerCodeStore;
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::widgets::button::page_button;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::notices::Notices;
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The screen that contains the course map.
#[component]
pub fn CourseScreen(props: &ChildrenProps) -> Html {
    html! {
        <main class="course-screen" id="main">
            <h2>{ course_index::course_title().unwrap_or_else(|| say!("learn-map-title").into()) }</h2>
            { props.children.clone() }
            <Notices />
        </main>
    }
}

/// Lists all chapters. `children` are placed after the laboratory.
#[component]
pub fn CourseMap(props: &ChildrenProps) -> Html {
    let page = use_page();
    let rows = course_index::use_rows(&page);
    let record = use_store(lesson_progress_store::get(&page)).read().record().clone();
    let code = use_store(page.store::<LearnerCodeStore>());
    let parts = if rows.is_empty() { Rc::default() } else { course_index::map_parts(&page) };
    let text_or_list = |parts: &[MapPart]| {
        if let [MapPart::Text(text)] = parts {
            return html! { <div class="course-text">{ draw_text(&text.text) }</div> };
        }
        let (group, _) = parts[0].chapter();
        html! {
            <ul class="plain">
                { parts.iter().filter_map(MapPart::entry).map(|row| draw_row(&page, &rows, row, &record, &code.read())).collect::<Html>() }
                // Each kind of practice follows the chapter whose rules it needs.
                if group == "log" { { draw_practice(&page, open_lesson_state::SORT, say!("sort-begin")) } }
                if group == "safety" { { draw_practice(&page, open_lesson_state::QUIZ, say!("quiz-title")) } }
                if group == "measure" { { draw_experiments(&page) } }
            </ul>
        }
    };
    let chapter = |own: &[MapPart]| {
        let (group, title) = own[0].chapter();
        let title: String = title.map_or_else(|| say!("learn-group", group).into(), String::from);
        html! {
            <section key={group} class="chapter">
                if !title.is_empty() { <h3>{ title }</h3> }
                { for own.chunk_by(|one, other| one.entry().is_some() && other.entry().is_some()).map(text_or_list) }
                if group == STUDY { { user_study_score_comparison::results(&record) } }
            </section>
        }
    };

    html! {
        <div class="course-map">
            <div class="course-about course-text">{ draw_text(&course_index::introduction()) }</div>
            <super::search_field::SearchField />
            { for course_index::find_upcoming(&rows, &record, &code.read()).map(|row| draw_continue(&page, &rows, row)) }
            <div class="chapters">{ for parts.chunk_by(|one, other| one.chapter() == other.chapter()).map(chapter) }</div>
            <div class="chapters"><MissingRuleLab />{ props.children.clone() }</div>
            <StudentWorkControls />
        </div>
    }
}

fn draw_text(text: &str) -> Html {
    prose::draw_blocks(&markdown::parse_blocks(text).blocks, COURSE_FOLDER)
}

fn draw_link(row: &CourseIndexEntry, href: &str) -> Html {
    html! {
        <li key={row.lesson.clone()}>
            <a class="course-entry optional" href={href.to_owned()} rel="noreferrer">
                <span class="course-mark" /><b>{ &row.title }</b><span class="course-facts">{ describe_link(href).into_html() }</span>
            </a>
        </li>
    }
}

fn describe_link(href: &str) -> LocalizedText {
    let address = PageAddress::parse(href);
    if href.starts_with(COURSE_FOLDER) {
        say!("course-item-file")
    } else if !href.starts_with('?') || ScreenRoute::parse(href, true) != ScreenRoute::Explore {
        say!("course-item-link")
    } else if address.get("show").is_some() {
        say!("course-item-example")
    } else if address.get("run").is_some() || !address.fragment.is_empty() {
        say!("learn-run")
    } else {
        say!("course-item-setup")
    }
}

fn draw_row(
    page: &PageHandle,
    rows: &[CourseIndexEntry],
    row: &CourseIndexEntry,
    record: &CourseProgress,
    code: &LearnerCodeStore,
) -> Html {
    let screen = row.screen();
    if let (Some(href), None) = (&row.href, &screen) {
        return draw_link(row, href);
    }

    let has_progress = course_index::progress_in_all_versions(record, &row.lesson).next().is_some();
    let state = if row.is_done(record, code) {
        "done"
    } else if has_progress || row.count_passed_stages(code) > 0 {
        "begun"
    } else {
        "new"
    };

    let (action, about) = match &screen {
        Some(ScreenRoute::Write(_)) => (Some("course-code"), describe_code(row, code)),
        Some(_) => (Some("course-experiment"), say!("course-item-experiment").into()),
        None => (None, describe_lesson(row, record, state)),
    };
    let title = name_row(row);

    let mark = course_index::position_of(rows, &row.lesson).number.map(|(number, _)| number.to_string());
    let is_upcoming = course_index::find_upcoming(rows, record, code) == Some(row);
    let class = classes!(
        "course-entry",
        (!row.is_required()).then_some("optional"),
        is_upcoming.then_some("upcoming")
    );
    let onclick = clone!([page, row], move |_: MouseEvent| row.open(&page));
    html! {
        <li key={row.lesson.clone()}>
            <button type="button" {class} data-do={action} data-lesson={row.lesson.clone()} data-state={state} {onclick}>
                <span class="course-mark">{ mark }</span><b>{ title }</b>
                <span class="course-facts">
                    if row.assignment { <span class="course-assignment">{ say!("course-item-assignment").into_html() }</span>{ " · " } }
                    { about }
                </span>
            </button>
        </li>
    }
}

/// Draws the button that opens the first entry that is not done.
fn draw_continue(page: &PageHandle, rows: &[CourseIndexEntry], row: &CourseIndexEntry) -> Html {
    let begun = lesson_progress_store::has_begun(page, page.student);
    let number = course_index::position_of(rows, &row.lesson).number;
    let open = clone!([row], move |page: &PageHandle| row.open(page));
    html! {
        <p class="course-continue">
            { page_button(page, "start-course", say!("learn-map-continue", begun), "primary", open) }
            <span>
                <b>{ name_row(row) }</b>
                if let Some((number, lessons)) = number { <span class="course-facts">{ say!("learn-number", number, lessons).into_html() }</span> }
            </span>
        </p>
    }
}

/// Returns an entry's title, or a general one for code or an experiment that the teacher has not named.
fn name_row(row: &CourseIndexEntry) -> String {
    match row.screen().filter(|_| row.title.is_empty()) {
        None => row.title.clone(),
        Some(ScreenRoute::Measure(text)) if preset_names().any(|name| name == text) => {
            say!("measure-preset", name = text.as_str()).into()
        }
        Some(ScreenRoute::Measure(_)) => say!("measure-heading").into(),
        Some(_) => say!("page-write", is_short = false).into(),
    }
}

fn describe_code(row: &CourseIndexEntry, code: &LearnerCodeStore) -> String {
    let stages = row.stages();
    let Some((first, last)) = stages.first().zip(stages.last()) else {
        return say!("course-item-code").into();
    };

    let count = stages.len();
    let about = say!("course-item-stages", count, first = *first as u32, last = *last as u32);
    match row.count_passed_stages(code) {
        0 => about.into(),
        passed => format!("{about} · {}", say!("course-item-passed", passed, count)),
    }
}

fn describe_lesson(row: &CourseIndexEntry, record: &CourseProgress, state: &'static str) -> String {
    let about = say!("learn-about", minutes = row.minutes, state);
    if let Some(par) = row.par {
        let best = course_index::progress_in_all_versions(record, &row.lesson)
            .filter_map(|one| one.best)
            .min()
            .map_or_else(|| "none".into(), LocalizedTextArgument::from);
        format!("{} · {about} · {}", say!("learn-challenge"), say!("learn-par", par, best))
    } else if row.challenge {
        format!("{} · {about}", say!("learn-challenge"))
    } else if row.is_quiz() {
        format!("{} · {about}", say!("learn-map-quiz"))
    } else {
        about.into()
    }
}

fn draw_practice(page: &PageHandle, name: &'static str, title: LocalizedText) -> Html {
    let onclick = clone!([page], move |_: MouseEvent| page.open_lesson(name, 0));
    html! {
        <li key={name}>
            <button type="button" class="course-entry optional" data-lesson={name} data-state="new" {onclick}>
                <span class="course-mark" /><b>{ title.to_string() }</b><span class="course-facts">{ say!("learn-practice").into_html() }</span>
            </button>
        </li>
    }
}

fn draw_experiments(page: &PageHandle) -> Html {
    let page = page.clone();
    html! {
        <li>
            <button type="button" class="course-entry optional" data-do="experiments" onclick={move |_: MouseEvent| page.show(ScreenRoute::first_experiment())}>
                <span class="course-mark" /><b>{ say!("measure-heading").into_html() }</b><span class="course-facts">{ say!("measure-about").into_html() }</span>
            </button>
        </li>
    }
}
