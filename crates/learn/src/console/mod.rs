//! The text console: parses typed commands, applies them to a run, and formats the output.
//!
//! **A line never panics and is never half executed**: it parses as a command, or yields one error sentence.
//! Users' input stays plain text, and is never treated as markup.

mod command;
mod completion;
mod executor;
mod force_election;
mod membership;
mod options;
mod output;
mod parse;
mod shell;
mod tables;
mod tokenizer;

pub use command::{COMMANDS, CommandHelp, ConsoleCommand, TargetRole};
pub use completion::complete;
pub use options::OptionAssignment;
#[doc(hidden)]
pub use options::changed as changed_options;
pub(crate) use options::{format_time, parse_time};
pub use output::ConsoleOutput;
pub use parse::{LINE_MAX, ParsedClientRequest, other_meaning, parse, request};
pub use shell::ConsoleShell;

#[doc(hidden)]
pub use crate::compat::console::*;
