//! Lessons: the list of them behind its tab, and the open one in the rail. Each is a file beside the page
//! (`crate::learn::lesson`), fetched when it is opened.

mod desk;
mod distance;
mod list;
mod load;
mod open;
mod own;
mod pairs;
mod progress;
mod prose;
mod reason;
mod sheet;
mod shelf;
mod sorter;
mod source;
mod studio;
mod study;
mod texts;

pub use desk::{close, open_step};
pub use list::{Lessons, continue_course};
pub use own::{Flaws, has_flaws, take_file};
pub use progress::has_begun;
pub use sheet::{Sheet, shows_prediction};
pub use studio::{Studio, is_recording};

use crate::ui::tank::Tank;

/// Opens the lesson that an address names, at a step: one of the page's own, or the one that stands in the address.
pub fn open(tank: &Tank, name: &str, step: usize) {
    if name == own::SHARED { own::take_link(tank, step) } else { desk::open_at(tank, name, step) }
}
