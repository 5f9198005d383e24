//! Imports the logs of real Raft systems into one data model, and checks them against Raft's properties.
//!
//! **A reader never guesses.** It reports what it skipped and why, and the position of anything that it can't
//! read.
//!
//! This module does no I/O. The pipeline is:
//!
//! 1. [`Intake`] reads the bytes of one file in chunks.
//! 2. [`together`] merges the files into one [`Account`] per cluster.
//! 3. [`judge`] checks the properties, [`story`] lists the key events, and [`View`] prepares both for
//! display.

pub mod account;
mod causes;
mod checksums;
mod clock;
pub mod diagram;
mod draft;
mod goal;
pub mod history;
mod input;
mod intake;
mod judge;
mod leaders;
mod order;
mod proto;
mod read;
mod replay;
mod rollbacks;
mod story;
mod tla;
mod together;
pub mod view;

pub use account::{Account, Fact, Server, System, What};
#[doc(hidden)]
pub use checksums::crc32;
pub use goal::{Sought, seek};
pub use input::{PREVIEW, preview, text};
pub use intake::{Intake, Reading, is_read, other_log};
pub use judge::{Judgement, Question, Verdict, judge};
pub use replay::{Field, Standing, standings};
pub use story::{Line, notes, nothing_read, story, story_ends};
pub use together::together;
pub use view::View;

#[doc(hidden)]
pub use crate::spelling::printable;
