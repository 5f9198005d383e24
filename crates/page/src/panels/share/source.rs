//! Captures the run for the share dialog.

use crate::runs::{address_bar, examples};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::RunView;
use crate::state::setup::screen_route::{LessonLink, ScreenRoute};
use wavetank_lessons::custom_lesson_ids::OWN;
use wavetank_timeline::RunDocument;

/// The point of the run at which a shared link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareStartPoint {
    /// The current step of a lesson or built-in recording, which a short link can name.
    Step,
    Here,
    End,
    Start,
}

/// The run as it was when the share dialog opened.
pub struct ShareableRun {
    /// The run with all its branches.
    pub document: RunDocument,
    /// A short link to the current step, for a lesson or a built-in recording.
    pub step: Option<String>,
    /// A short link to the beginning of the same.
    pub beginning: Option<String>,
    /// The query of a link to the whole run.
    pub query: String,
    /// The script that plays the run.
    pub script: Option<String>,
    /// The number of events up to the point being shown.
    pub events: u64,
    /// The simulated time being shown.
    pub now_us: u64,
}

impl ShareableRun {
    /// Returns the short link to this point, if it has one.
    pub fn find_short_link(&self, at: ShareStartPoint) -> Option<&String> {
        match at {
            ShareStartPoint::Start => self.beginning.as_ref(),
            ShareStartPoint::Step => self.step.as_ref(),
            ShareStartPoint::Here | ShareStartPoint::End => None,
        }
    }
}

/// Captures the current run and position.
pub fn shareable_run(page: &PageHandle) -> ShareableRun {
    let run_store = page.run_store();
    let (events, now_us) = run_store.with_run(|run| (run.world().events(), run.world().now_us()));
    let script = run_store.scripts().script().map(|script| script.played.transcript.text());
    ShareableRun {
        script,
        document: run_store.document(),
        step: short_link(page),
        beginning: link_beginning(page),
        query: ask_for_view(page, '?'),
        events,
        now_us,
    }
}

/// The address of this step, if a lesson or one of the page's own recordings is shown.
pub fn short_link(page: &PageHandle) -> Option<String> {
    match &page.screen {
        ScreenRoute::Lesson(link) => link_lesson(page, link.clone()),
        _ => Some(address_bar::with_query(&(examples::find_address(page)? + &ask_for_view(page, '&')))),
    }
}

fn link_beginning(page: &PageHandle) -> Option<String> {
    match &page.screen {
        ScreenRoute::Lesson(link) => link_lesson(page, LessonLink { step: 1, ..link.clone() }),
        screen => examples::find_address(page)
            .map(|_| address_bar::with_query(&(screen.address(false) + &ask_for_view(page, '&')))),
    }
}

fn link_lesson(page: &PageHandle, link: LessonLink) -> Option<String> {
    // A lesson from a file exists only in this browser.
    (!link.name.starts_with(OWN)).then(|| {
        let address = ScreenRoute::Lesson(link).address(false);
        let (query, hash) = address.split_at(address.find('#').unwrap_or(address.len()));
        address_bar::with_query(&format!("{query}{}{hash}", ask_for_view(page, '&')))
    })
}

/// Returns the parameter that opens the view on the screen, after `separator`, unless that view is the usual one.
pub fn ask_for_view(page: &PageHandle, separator: char) -> String {
    let view = page.view.filter(|view| *view != RunView::Logs);
    view.map(|view| format!("{separator}do=view-{}", view.name())).unwrap_or_default()
}
