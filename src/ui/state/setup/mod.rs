//! The state that URLs and setup forms describe: the open screen, and a run's setup and options. Needs no
//! browser.

pub mod options;
pub mod screen;
pub mod url;
