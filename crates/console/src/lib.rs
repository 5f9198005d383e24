//! The text console: parses typed commands, applies them to a run, and formats the output.
//!
//! **A line never panics and is never half executed**: it parses as a command, or yields one error sentence.
//! Users' input stays plain text, and is never treated as markup. Like every other caller, the console changes
//! the world only through actions.
//!
//! ```
//! use wavetank_console::ConsoleShell;
//! use wavetank_sim::Setup;
//! use wavetank_timeline::Run;
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! ConsoleShell::new().execute("crash S2", &mut run);
//! assert_eq!(run.world().servers().iter().filter(|server| server.up).count(), 2);
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod client_request;
mod command;
mod command_interpreter;
mod completion;
mod doubts;
mod executor;
mod expectation;
mod force_election;
mod help;
mod manual_commands;
mod membership;
mod option_commands;
mod output;
mod parse;
pub mod rounds;
mod server_ref;
mod site_commands;
mod tables;
mod tokenizer;
mod write_field;

pub use client_request::ClientRequest;
pub use command::{Command, DiskBehaviourChange, RequestedServerRole};
pub use command_interpreter::ConsoleShell;
pub use completion::complete;
pub use doubts::find_doubt;
pub use doubts::other_meaning;
pub use executor::apply;
pub use expectation::check_goal;
pub use help::{COMMAND_EXAMPLES, is_tool_word};
pub use help::{COMMANDS, CommandHelp};
pub use manual_commands::InFlightMessageAction;
pub use membership::MembershipChange;
pub use option_commands::RunOptionValue;
pub use option_commands::changed as changed_options;
pub use option_commands::format_time;
pub use output::ConsoleOutput;
pub use parse::{
    EVENTS_MAX, Place, SCRIPT_COMMANDS, WAIT_US_MAX, goal_error, parse_in, parse_seed, parse_server_count,
    read_command,
};
pub use parse::{LINE_MAX, parse};
pub use server_ref::Resolver;
pub use server_ref::{EndpointRef, ServerRef};
pub use site_commands::SiteCommand;
pub use tokenizer::{before_comment, quote, split_at_semicolons};
pub use write_field::{FieldLine, ParsedClientRequest};
