//! The text console: parses typed commands, applies them to a run, and formats the output.
//!
//! **A line never panics and is never half executed**: it parses as a command, or yields one error sentence.
//! Users' input stays plain text, and is never treated as markup. Like every other caller, the console changes
//! the world only through actions.

pub(crate) mod command;
mod command_interpreter;
mod completion;
mod dialect;
mod doubts;
mod executor;
mod expectation;
mod force_election;
mod help;
pub(crate) mod manual_commands;
mod membership;
mod option_commands;
mod output;
mod parse;
pub(crate) mod rounds;
mod site_commands;
mod tables;
mod tokenizer;
mod write_field;

pub use command::{ConsoleCommand, OptionAssignment, RequestedServerRole};
pub use command_interpreter::ConsoleShell;
pub use completion::complete;
pub(crate) use dialect::Dialect;
pub use doubts::other_meaning;
pub(crate) use doubts::{compare_with_file, find_doubt};
pub(crate) use executor::apply;
pub(crate) use expectation::check_goal;
pub(crate) use help::{COMMAND_EXAMPLES, is_tool_word};
pub use help::{COMMANDS, CommandHelp};
pub use option_commands::changed as changed_options;
pub(crate) use option_commands::format_time;
pub use output::ConsoleOutput;
pub(crate) use parse::{
    EVENTS_MAX, SCRIPT_COMMANDS, WAIT_US_MAX, goal_error, parse_seed, parse_server_count, read, read_command,
    strip_comment,
};
pub use parse::{LINE_MAX, ParsedClientRequest, parse, request};
pub(crate) use site_commands::SiteCommand;
pub use write_field::FieldLine;
