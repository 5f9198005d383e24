//! The text console: parses typed commands, applies them to a run, and formats the output.
//!
//! **A line never panics and is never half executed**: it parses as a command, or yields one error sentence.
//! Users' input stays plain text, and is never treated as markup.

mod command;
mod command_interpreter;
mod completion;
mod executor;
mod force_election;
pub(crate) mod manual_commands;
mod membership;
mod option_commands;
mod output;
mod parse;
mod site_commands;
mod tables;
mod tokenizer;
mod write_field;

pub(crate) use command::{COMMAND_EXAMPLES, is_tool_word};
pub use command::{COMMANDS, CommandHelp, ConsoleCommand, RequestedServerRole};
pub use command_interpreter::ConsoleShell;
pub use completion::complete;
pub use option_commands::OptionAssignment;
#[doc(hidden)]
pub use option_commands::changed as changed_options;
pub(crate) use option_commands::{AssignmentKind, format_time, parse_time};
pub use output::ConsoleOutput;
pub use parse::{LINE_MAX, ParsedClientRequest, other_meaning, parse, request};
pub(crate) use tokenizer::unknown_name_error;
#[doc(hidden)]
pub use write_field::translate_field_line;

#[doc(hidden)]
pub use crate::compat::console::*;
