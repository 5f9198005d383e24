//! A teacher's notes in Markdown, as a page of text.

use crate::browser::hooks::use_async;
use crate::screens::learn::loading::lesson_loading::load_text;
use crate::screens::learn::state::course_index::{self, CourseIndexEntry};
use crate::screens::learn::state::open_lesson_state::is_address;
use crate::screens::learn::text::prose::{draw_blocks, to_plain_text};
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageDisplayMode;
use crate::state::setup::screen_route::{LessonLink, ScreenRoute};
use crate::widgets::button::page_button;
use crate::widgets::notices::Notices;
use crate::widgets::retry::draw_retry;
use wavetank_base::i18n::say;
use wavetank_lessons::markdown::{Block, parse_blocks};
use yew::prelude::*;

async fn find_row(page: &PageHandle, path: &str) -> Result<CourseIndexEntry, String> {
    let rows = course_index::rows(page).await?;
    let row = rows.iter().find(|row| row.lesson == path && row.is_reading());
    row.cloned().ok_or_else(|| say!("course-reading-missing").into())
}

/// A link to any Markdown file asks for a lesson. Returns whether that is a reading, which is then opened.
pub async fn open_if_listed(page: &PageHandle, link: &LessonLink) -> bool {
    let may_be_reading = is_address(&link.name) && page.layout != PageDisplayMode::Embed;
    if !may_be_reading || find_row(page, &link.name).await.is_err() {
        return false;
    }
    if page.latest().navigations == page.navigations {
        let screen = ScreenRoute::Reading(link.name.clone());
        // Otherwise Back would return to the link, and so to the reading.
        if matches!(page.addressed_screen(), ScreenRoute::Lesson(it) if it.is_same_lesson(link)) {
            page.set_address(&screen, false);
        }
        page.show(screen);
    }
    true
}

/// Returns the title and the text. Notes without a heading at their top take the title from the map.
async fn load(page: PageHandle, path: String) -> Result<(String, Vec<Block>), String> {
    let row = find_row(&page, &path).await?;
    let blocks = parse_blocks(&load_text(&page, &path).await?).blocks;
    Ok(match &blocks[..] {
        [Block::Heading(title), rest @ ..] => (to_plain_text(title), rest.to_vec()),
        _ => (row.title, blocks),
    })
}

#[derive(PartialEq, Properties)]
pub struct ReadingScreenProps {
    /// The reading's path in the site, without a language.
    pub path: String,
}

#[component]
pub fn ReadingScreen(ReadingScreenProps { path }: &ReadingScreenProps) -> Html {
    let page = use_page();
    let attempts = use_state(|| 0_usize);
    let loading = load(page.clone(), path.clone());
    let loaded = use_async(*attempts, async { Some(loading.await) });

    let content = match &*loaded {
        Some(Ok((title, blocks))) => {
            let folder = path.trim_end_matches(|letter| letter != '/');
            html! { <article><h2>{ title }</h2>{ draw_blocks(blocks, folder) }</article> }
        }
        Some(Err(why)) => draw_retry(why, Callback::from(move |()| attempts.set(*attempts + 1))),
        None => Html::default(),
    };
    let back = page_button(&page, "reading-back", say!("course-reading-back"), "", |page| {
        page.show(ScreenRoute::Course)
    });
    html! {
        <main class="course-screen" id="main">
            <div class="course-reading">{ content }if loaded.is_some() { <p>{ back }</p> }</div>
            <Notices />
        </main>
    }
}
