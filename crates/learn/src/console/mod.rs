//! Typed commands: what small Raft programs taught people to type, as actions on a run and as answers.
//!
//! **A line never panics and never half-happens**: it is a command, or one sentence that says why it is
//! none. Text from people stays text; nothing here knows markup.

mod answers;
mod command;
mod complete;
mod elect;
mod hands;
mod line;
mod members;
mod options;
mod parse;
mod shell;
mod words;

pub use command::{COMMANDS, Command, Help, Target};
pub use complete::complete;
pub use line::Line;
pub use options::Setting;
#[doc(hidden)]
pub use options::changed as changed_options;
pub(crate) use options::{amount, time};
pub use parse::{LINE_MAX, Request, other_meaning, parse, request};
pub use shell::Shell;
