//! The title of the browser's tab, which also names each entry of its history.

use crate::runs::examples;
use crate::screens::learn::course_title;
use crate::screens::learn::state::lesson_progress_store;
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::state::setup::screen_route::ScreenRoute;
use wavetank_base::i18n::say;
use yew::prelude::*;

/// Returns the title of the open screen. A teacher's course stands in the place of our name.
fn find_title(page: &PageHandle, course: Option<String>) -> String {
    let screen = match (&page.screen, &course) {
        (ScreenRoute::Explore, None) => return say!("page-title").into(),
        (ScreenRoute::Course | ScreenRoute::Reading(_), Some(course)) => return course.clone(),
        (ScreenRoute::Explore, _) => say!("page-explore").into(),
        (ScreenRoute::Course | ScreenRoute::Reading(_), _) => say!("page-learn").into(),
        (ScreenRoute::Example(name), _) => examples::title(name).into(),
        (ScreenRoute::Lesson(_), _) => {
            lesson_progress_store::lesson(page).map(|open| open.lesson.title.clone()).unwrap_or_default()
        }
        (ScreenRoute::Summary, _) => say!("learn-destination", kind = "summary").into(),
        (ScreenRoute::Game(_), _) => say!("game-title").into(),
        (ScreenRoute::Write(_), _) => say!("page-write", is_short = false).into(),
        (ScreenRoute::Measure(_), _) => say!("measure-heading").into(),
        (ScreenRoute::Teach, _) => say!("page-title-grading").into(),
        (ScreenRoute::Import, _) => String::from(say!("page-title-import")),
    };
    format!("{screen} · {}", course.as_deref().unwrap_or("Wavetank"))
}

#[component]
pub fn PageTitle() -> Html {
    let page = use_page();
    use_effect_with(find_title(&page, course_title()), |title| gloo_utils::document().set_title(title));
    Html::default()
}
