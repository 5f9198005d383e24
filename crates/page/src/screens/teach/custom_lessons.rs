//! The course map's section for a teacher's custom lessons.

use crate::browser::hooks::{clone, use_async};
use crate::browser::link_compression;
use crate::runs::address_bar;
use crate::screens::learn::loading::custom_lesson_library::{self, CustomLesson, CustomLessonLibrary};
use crate::screens::learn::state::{course_index, lesson_progress_store};
use crate::state::drawer::DrawerTab;
use crate::state::hooks::{use_page, use_store};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageStateChange;
use crate::state::setup::screen_route::{SHARED, ScreenRoute};
use crate::widgets::button::page_button;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::manual_link;
use crate::widgets::share_link_field::{ShareLinkField, ShareLinkStatus};
use wavetank_base::i18n::say;
use wavetank_lessons::without_solutions;
use yew::prelude::*;

/// Lists the custom lessons stored in this browser, and folds away the buttons to open, record and grade lessons.
#[component]
pub fn CustomLessonList() -> Html {
    let page = use_page();
    let lessons = use_store(page.store::<CustomLessonLibrary>()).read().lessons.get().clone();
    let progress = use_store(lesson_progress_store::get(&page));
    let shared = use_state(|| None::<String>);
    let removed = use_state(|| None::<CustomLesson>);

    let row = |one: &CustomLesson| {
        let done = course_index::progress_in_all_versions(progress.read().record(), &one.name)
            .any(|version| version.done);
        let open = clone!([page, name = one.name.clone()], move |_: MouseEvent| page.open_lesson(&name, 0));
        let is_shared = shared.as_ref() == Some(&one.name);
        let toggled = (!is_shared).then(|| one.name.clone());
        let share = clone!([shared], move |_: MouseEvent| shared.set(toggled.clone()));
        let remove = clone!([removed, one], move |page: &PageHandle| {
            page.store::<CustomLessonLibrary>().update(|library| library.remove(one.name.clone()));
            removed.set(Some(one.clone()));
        });
        html! {
            <li key={one.name.clone()}>
                <button type="button" class="example" data-lesson={one.name.clone()} data-state={if done { "done" } else { "new" }} onclick={open}><b>{ &one.title }</b></button>
                <button type="button" class="button small" data-do="own-share" aria-expanded={is_shared.to_string()} onclick={share}>{ say!("own-share").into_html() }</button>
                { page_button(&page, "own-remove", say!("own-remove"), "small", remove) }
                if is_shared { { draw_share(one.clone()) } }
            </li>
        }
    };

    let undo = removed.as_ref().map(|lesson| {
        let restore = clone!([removed, lesson], move |page: &PageHandle| {
            page.store::<CustomLessonLibrary>().update(|library| library.insert(lesson.clone()));
            removed.set(None);
        });
        let button = page_button(&page, "own-undo", say!("own-undo"), "small", restore);
        html! { <p role="status">{ say!("own-removed", title = lesson.title.as_str()) }{ " " }{ button }</p> }
    });

    html! {
        <section class="chapter own-lessons">
            if !lessons.is_empty() { <h3>{ say!("own-opened").into_html() }</h3> }
            { for undo }
            <ul class="plain">{ for lessons.iter().map(row) }</ul>
            <details>
                <summary data-do="for-teachers">{ say!("own-title").into_html() }</summary>
                <p>{ say!("own-about").into_html() }</p>
                <p class="manual-links">{ manual_link("first-lesson") }{ manual_link("first-course") }</p>
                <p class="group">
                    <label class="button small">{ say!("own-open") }<input type="file" class="unseen" multiple=true accept=".md,.markdown,.txt,text/markdown,text/plain" data-opens="" /></label>
                    { page_button(&page, "studio", say!("own-record"), "small", |page| page.dispatch(PageStateChange::Record(true))) }
                    { page_button(&page, "grades", say!("grade-title"), "small", |page| page.show(ScreenRoute::Teach)) }
                    { page_button(&page, "paste-logs", say!("sheet-begin"), "small", |page| page.dispatch(PageStateChange::Drawer(DrawerTab::Cluster.group("state")))) }
                </p>
            </details>
        </section>
    }
}

fn draw_share(lesson: CustomLesson) -> Html {
    html! { <LessonShare title={lesson.title} text={lesson.text} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct LessonShareProps {
    title: String,
    text: String,
}

/// Offers a lesson as a download, and as a link if it is short enough.
#[component]
fn LessonShare(props: &LessonShareProps) -> Html {
    let page = use_page();
    let is_for_students = use_state(|| false);
    let text =
        use_memo((props.text.clone(), *is_for_students), |(text, is_for_students)| match is_for_students {
            true => without_solutions(text).map_err(|errors| errors[0].to_string()),
            false => Ok(text.clone()),
        });
    let onchange = move |_: Event| is_for_students.set(!*is_for_students);

    let make_link = clone!([text], async move {
        match async { link_compression::lesson_link(text.as_deref()?).await }.await {
            Ok(link) => {
                ShareLinkStatus::Link(address_bar::with_query(&format!("?lesson={SHARED}#{link}")).into())
            }
            Err(why) => ShareLinkStatus::Error(why.into()),
        }
    });
    let made = use_async(text.clone(), make_link);

    let title = props.title.clone();
    let save = clone!([text], move |_| text
        .iter()
        .for_each(|text| custom_lesson_library::download(&page, &title, text)));
    html! {
        <div class="own-share">
            <label><input type="checkbox" name="no-solutions" {onchange} />{ " " }{ say!("own-no-solutions").into_html() }</label>
            <ShareLinkField made={(*made).clone()} />
            <button type="button" class="button small" data-do="own-save" disabled={text.is_err()} onclick={save}>{ say!("learn-save").into_html() }</button>
        </div>
    }
}
