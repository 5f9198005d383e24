//! The text console: parses typed commands, applies them to a run, and formats the output.
//!
//! **A line never panics and is never half executed**: it parses as a command, or yields one error sentence.
//! Users' input stays plain text, and is never treated as markup.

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
