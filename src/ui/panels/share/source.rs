//! Captures the run for the share dialog.

use crate::learn::own::OWN;
use crate::timeline::Document;
use crate::ui::runs::address;
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::Screen;

/// The run as it was when the share dialog opened.
pub struct Shared {
    /// The run with all its branches.
    pub document: Document,
    /// A short link to the current step, for a lesson or a built-in recording.
    pub step: Option<String>,
    /// The number of events up to the point being shown.
    pub events: u64,
    /// The simulated time being shown.
    pub now_us: u64,
}

/// Captures the current run and position.
pub fn shared(page: &Page) -> Shared {
    let tank = page.tank();
    let (events, now_us) = tank.with(|run| (run.world().events(), run.world().now_us()));
    Shared { document: tank.document(), step: short_link(page), events, now_us }
}

/// The address of this step, if a lesson or one of the page's own recordings is shown.
pub fn short_link(page: &Page) -> Option<String> {
    if let Screen::Lesson(link) = &page.screen {
        // A lesson from a file exists only in this browser.
        return (!link.name.starts_with(OWN)).then(|| address::with_query(&page.screen.address(false)));
    }
    let view = page.tank().playback()?;
    Some(address::with_query(&format!("?show={}&step={}", view.example?, view.done)))
}
