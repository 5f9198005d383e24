//! Lessons: the map of the course, and the card of the open one. Each is a file beside the page (`crate::learn::lesson`), fetched
//! when it is opened.

mod button;
mod course;
mod current;
mod desk;
mod distance;
mod goals;
mod grades;
mod hand_in;
mod history;
mod laboratory;
mod list;
mod load;
mod open;
mod own;
mod pairs;
mod paper;
mod player;
mod prediction;
mod progress;
mod prose;
mod reason;
mod replay;
mod sheet;
mod shelf;
mod sorter;
mod source;
mod studio;
mod study;
mod texts;
mod toolbox;
mod tracking;

pub use course::course_title;
pub use current::open_step;
pub use desk::{close, continue_course};
pub use grades::{GradesDialog, is_grading, take_class};
pub use history::link;
pub use list::Lessons;
pub use own::{Flaws, has_flaws, take_file};
pub use paper::Paper;
pub use player::{Player, Scenery, scenery, turn};
pub use progress::has_begun;
pub use replay::shows_prediction;
pub use sheet::Sheet;
pub use studio::{Studio, is_recording};
