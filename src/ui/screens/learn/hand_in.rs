//! The controls that save, load and hand in a student's work, and change the student.

use super::{lesson_progress_store, student_profiles};
use crate::i18n::{LocalizedText, say};
use crate::learn::progress::RECORD_MAX;
use crate::learn::stored_progress::{STUDENT_MAX, StoredProgress};
use crate::ui::browser::files;
use crate::ui::browser::scrolling::ScrollIntoView;
use crate::ui::state::hooks::{use_page, use_store};
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::run_store::NoticeKind;
use crate::ui::state::setup::screen_route::{LessonLink, ScreenRoute};
use crate::ui::widgets::button::page_button;
use crate::ui::widgets::fields::submitted_value;
use crate::ui::widgets::localized_html::IntoHtml;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Saves the student's work as a file, and returns its name.
fn download(page: &PageHandle) -> Option<String> {
    let saved = student_profiles::export(page);
    let student = saved.student().replace(|letter: char| !letter.is_alphanumeric(), "-");
    let name = format!("wavetank-{}.json", if student.is_empty() { "lessons" } else { &student });
    files::download_json(&saved.to_file(), &name).map_err(|_| page.warn(say!("run-not-saved"))).ok()?;
    Some(name)
}

fn hand_in_as(page: &PageHandle, name: String) {
    student_profiles::set_name(page, name);
    if let Some(file) = download(page) {
        page.run_store().notify(NoticeKind::Note, say!("hand-in-saved", file));
    }
}

fn merge(page: &PageHandle, file: StoredProgress) {
    student_profiles::merge_file(page, file);
    page.show(ScreenRoute::Course);
    page.run_store().notify(NoticeKind::Note, say!("learn-loaded"));
}

/// The button that adds a student. In a lesson, that student begins at its first step.
pub fn draw_new_student(page: &PageHandle) -> Html {
    page_button(page, "new-student", say!("student-new"), "small", |page| {
        let before = page.latest();
        let run_store = page.run_store();
        if student_profiles::switch(page, student_profiles::count(page)) {
            let name = student_profiles::display_name(page, before.student);
            run_store.notify(NoticeKind::Note, say!("student-started", name));
            if let ScreenRoute::Lesson(link) = &before.screen {
                page.open_link(LessonLink { step: 1, ..link.clone() });
            }
        }
    })
}

/// Draws a confirmation with two answers and *Cancel*. Each button also emits `close`.
fn draw_question(
    page: &PageHandle,
    question: LocalizedText,
    answers: [Html; 2],
    close: Callback<MouseEvent>,
) -> Html {
    html! {
        <ScrollIntoView>
            <div class="student-question">
                <p role="alert">{ question.into_html() }</p>
                <p class="group" onclick={close}>{ for answers }{ page_button(page, "student-cancel", say!("student-cancel"), "small", |_| ()) }</p>
            </div>
        </ScrollIntoView>
    }
}

#[derive(PartialEq, Properties)]
pub struct HandInFormProps {
    /// Whether the form is unfolded.
    #[prop_or_default]
    pub open: bool,
}

/// Saves the work with a name or ID, for a teacher. It asks before it gives one student's work another's name.
#[component]
pub fn HandInForm(props: &HandInFormProps) -> Html {
    let page = use_page();
    let other_name = use_state(|| None::<String>);
    let name = student_profiles::given_name(&page, page.student);

    let question = (*other_name).clone().map(|other| {
        let label = say!("student-rename", other = other.as_str());
        let rename =
            page_button(&page, "student-rename", label, "small", move |page| hand_in_as(page, other.clone()));
        let close = Callback::from(other_name.setter()).reform(|_| None);
        draw_question(&page, say!("student-other-name", name), [draw_new_student(&page), rename], close)
    });

    let onsubmit = move |event: SubmitEvent| {
        let typed = submitted_value(&event).unwrap_or_default();
        if student_profiles::has_other_name(&page, &typed) {
            other_name.set(Some(typed));
        } else {
            hand_in_as(&page, typed);
        }
    };

    html! {
        <details class="hand-in" open={props.open}>
            <summary>{ say!("hand-in").to_string() }</summary>
            <form {onsubmit}>
                <label>{ say!("hand-in-name").to_string() }
                    <input class="field" name="student" required=true pattern=".*\\S.*" maxlength={STUDENT_MAX.to_string()} autocomplete="name" />
                </label>
                <button type="submit" class="button" data-do="hand-in">{ say!("learn-save").to_string() }</button>
            </form>
            { question.unwrap_or_default() }
        </details>
    }
}

/// The footer of the course map: the current student, and buttons to save, load and switch.
#[component]
pub fn StudentWorkControls() -> Html {
    let page = use_page();
    let warning = use_store(lesson_progress_store::get(&page)).read().warning();
    let other_file = use_state(|| None::<StoredProgress>);
    let name = student_profiles::display_name(&page, page.student);

    let question = (*other_file).clone().map(|file| {
        let other = file.student();
        let answer = |id, label, load: fn(&PageHandle, StoredProgress)| {
            let file = file.clone();
            page_button(&page, id, label, "small", move |page| load(page, file.clone()))
        };
        let answers = [
            answer(
                "load-apart",
                say!("student-open-apart", other = other.as_str()),
                student_profiles::open_as_owner,
            ),
            answer("load-merge", say!("student-merge"), merge),
        ];
        let close = Callback::from(other_file.setter()).reform(|_| None);
        draw_question(&page, say!("student-other-file", other, name = name.as_str()), answers, close)
    });

    let loader = page.clone();
    let onchange = move |event: Event| {
        let Some(file) = files::take_chosen(&event).pop() else { return };
        loader.run_store().dismiss_shown();
        let page = loader.clone();
        let other_file = other_file.setter();
        spawn_local(async move {
            match files::read_text(&file, RECORD_MAX).await.and_then(|text| StoredProgress::parse(&text)) {
                Ok(file) if student_profiles::is_anothers(&page, &file) => other_file.set(Some(file)),
                Ok(file) => merge(&page, file),
                Err(why) => page.warn(why),
            }
        });
    };

    let count = student_profiles::count(&page);
    let others = (0..count).filter(|student| *student != page.student).map(|student| {
        let label = say!("student-switch", name = student_profiles::display_name(&page, student));
        page_button(&page, "switch-student", label, "small", move |page| {
            _ = student_profiles::switch(page, student)
        })
    });
    html! {
        <div class="learn-record">
            if let Some(warning) = warning { <p class="trouble" role="status">{ warning.into_html() }</p> }
            <p>
                if count > 1 || !student_profiles::given_name(&page, page.student).is_empty() { <b>{ say!("student-current", name).into_html() }</b>{ " " } }
                { say!("learn-kept") }
            </p>
            <p class="group">
                { page_button(&page, "lessons-save", say!("learn-save"), "small", |page| _ = download(page)) }
                <label class="button small">{ say!("learn-load") }<input type="file" class="unseen" accept=".json,application/json" {onchange} /></label>
                { draw_new_student(&page) }
                { for others }
            </p>
            { question.unwrap_or_default() }
            <HandInForm />
        </div>
    }
}
