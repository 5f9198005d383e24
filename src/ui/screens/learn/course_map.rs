//! The course map: chapters and lessons, with their durations and the learner's progress.

use super::course_index::{self, CourseIndexEntry, STUDY};
use super::hand_in::StudentWorkControls;
use super::missing_rule_lesson_list::MissingRuleLab;
use super::{lesson_progress_store, open_lesson_state, user_study_score_comparison};
use crate::i18n::{LocalizedText, LocalizedTextArgument, say};
use crate::learn::progress::CourseProgress;
use crate::ui::state::hooks::{use_page, use_store};
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::notices::Notices;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The screen that contains the course map.
#[component]
pub fn CourseScreen(props: &ChildrenProps) -> Html {
    html! {
        <main class="course-screen" id="main">
            <h2>{ course_index::course_title().unwrap_or_else(|| say!("page-tab", name = "lessons").into()) }</h2>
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
    let chapter = |own: &[CourseIndexEntry]| {
        let group = own[0].group.as_str();
        let title = own[0].chapter.clone().unwrap_or_else(|| say!("learn-group", group).into());
        html! {
            <section key={group} class="chapter">
                if !title.is_empty() { <h3>{ title }</h3> }
                <ul class="plain">
                    { own.iter().map(|row| draw_lesson(&page, &rows, row, &record)).collect::<Html>() }
                    // Each kind of practice follows the chapter whose rules it needs.
                    if group == "log" { { draw_practice(&page, open_lesson_state::SORT, say!("sort-begin")) } }
                    if group == "safety" { { draw_practice(&page, open_lesson_state::QUIZ, say!("quiz-title")) } }
                    if group == "measure" { { draw_experiments(&page) } }
                </ul>
                if group == STUDY { { user_study_score_comparison::results(&record) } }
            </section>
        }
    };

    html! {
        <div class="course-map">
            <p class="course-about">{ course_index::introduction() }</p>
            <div class="chapters">{ for rows.chunk_by(|one, other| one.group == other.group).map(chapter) }</div>
            <div class="chapters"><MissingRuleLab />{ props.children.clone() }</div>
            <StudentWorkControls />
        </div>
    }
}

fn draw_entry(
    page: &PageHandle,
    name: &str,
    class: Classes,
    state: &'static str,
    [mark, title, about]: [String; 3],
) -> Html {
    let (page, opened) = (page.clone(), name.to_owned());
    html! {
        <li key={name}>
            <button type="button" class={classes!("course-entry", class)} data-lesson={name.to_owned()} data-state={state}
                onclick={move |_: MouseEvent| page.open_lesson(&opened, 0)}>
                <span class="course-mark">{ mark }</span><b>{ title }</b><span class="course-facts">{ about }</span>
            </button>
        </li>
    }
}

fn draw_lesson(
    page: &PageHandle,
    rows: &[CourseIndexEntry],
    row: &CourseIndexEntry,
    record: &CourseProgress,
) -> Html {
    if let Some(href) = row.href.clone().filter(|href| href.starts_with('?')) {
        return html! {
            <li key={row.lesson.clone()}>
                <a class="course-entry optional" {href}><span class="course-mark" /><b>{ &row.title }</b><span class="course-facts">{ say!("learn-run").into_html() }</span></a>
            </li>
        };
    }

    let versions = || course_index::progress_in_all_versions(record, &row.lesson);
    let state = match versions().next() {
        _ if versions().any(|one| one.done) => "done",
        Some(_) => "begun",
        None => "new",
    };

    let mut about = say!("learn-about", minutes = row.minutes, state).to_string();
    if let Some(par) = row.par {
        let best = versions()
            .filter_map(|one| one.best)
            .min()
            .map_or_else(|| "none".into(), LocalizedTextArgument::from);
        about = format!("{} · {about} · {}", say!("learn-challenge"), say!("learn-par", par, best));
    } else if row.challenge {
        about = format!("{} · {about}", say!("learn-challenge"));
    }

    let mark = course_index::position_of(rows, &row.lesson).number.map(|(number, _)| number.to_string());
    let is_upcoming = course_index::next_unfinished_lesson(rows, record) == Some(row);
    let class = classes!(mark.is_none().then_some("optional"), is_upcoming.then_some("upcoming"));
    draw_entry(page, &row.lesson, class, state, [mark.unwrap_or_default(), row.title.clone(), about])
}

fn draw_practice(page: &PageHandle, name: &str, title: LocalizedText) -> Html {
    let texts = [String::new(), title.into(), say!("learn-practice").into()];
    draw_entry(page, name, classes!("optional"), "new", texts)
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
