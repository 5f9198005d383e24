//! The `wavetank` program: parses the command line, runs one command, and returns its exit code.

mod arguments;
mod builtin_lessons;
mod campaign;
mod commands;
mod exit;
mod formatting;
mod help;
mod input_file;
mod interrupt;
mod output_file;
mod overwrite_check;
mod progress;
mod terminal;
mod unreachable_state;

use crate::exit::{CliError, CliOutcome, CliResult};
use crate::terminal::{complain, report};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use commands::{
    check_history, export, fuzz, grade, lesson, measure, merge, new, open, power, reach, rules, run, search,
    sheet, shrink, test, together,
};
use std::process::ExitCode;

/// Simulate Raft clusters, test your own server, and check the logs of real ones
#[derive(Parser)]
#[command(name = "wavetank", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Replay a recording and report what happened
    Run(run::RunArgs),
    /// Look for violations under random faults, one run per seed
    Fuzz(fuzz::FuzzArgs),
    /// Add up a fuzzing campaign's shards, and shrink its findings
    Merge(merge::MergeArgs),
    /// Compare settings by failover time, commit time or availability
    Measure(measure::MeasureArgs),
    /// Find the shortest run that reaches a goal
    Search(search::SearchArgs),
    /// Find a run that leads to a state, or explain why none does
    Reach(reach::ReachArgs),
    /// Answer exam questions about logs: elections, safety, repairs
    Sheet(sheet::SheetArgs),
    /// Write starter code for a Raft server in Python or JavaScript
    New(new::NewArgs),
    /// Test your own Raft server, in any language, against Figure 2
    Test(test::TestArgs),
    /// Reduce a recording to a small one with the same violation
    Shrink(shrink::ShrinkArgs),
    /// Export a recorded run for other programs
    Export(export::ExportArgs),
    /// Check whether a history of client operations is linearizable
    CheckHistory(check_history::CheckHistoryArgs),
    /// Summarise and check the logs of etcd, OVSDB, NATS and others
    Open(open::OpenArgs),
    /// Check, list and export lessons for the page
    Lesson(lesson::LessonArgs),
    /// Grade what learners have saved of a lesson
    Grade(grade::GradeArgs),
    /// List the rules that can be turned off
    Rules,
    /// Measure how soon random faults show that a rule is off
    Power(power::PowerArgs),
    /// Find violations that need several rules off
    Together(together::TogetherArgs),
    /// Print a completion script for a shell
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
}

fn main() -> ExitCode {
    interrupt::listen();
    // By itself, anstream colours a dumb terminal if CI or CLICOLOR is set.
    if terminal::is_dumb() {
        anstream::ColorChoice::Never.write_global();
    }

    match run_command_line() {
        Ok(outcome) => ExitCode::from(outcome.code()),
        Err(CliError::PipeClosed) => ExitCode::SUCCESS,
        Err(CliError::Interrupted(message)) => {
            complain(&message);
            ExitCode::from(interrupt::CODE)
        }
        Err(CliError::Message(message)) => {
            complain(&message);
            ExitCode::from(2)
        }
    }
}

fn run_command_line() -> CliResult {
    let words: Vec<_> = std::env::args_os().skip(1).collect();
    if let [first, topic] = &words[..]
        && first == "help"
        && let Some(page) = help::manual::render_topic(&topic.to_string_lossy())
    {
        return help::manual::print_paged(&page).map(|()| CliOutcome::Success);
    }
    if let Some(name @ ("serve" | "course")) = words.first().and_then(|word| word.to_str()) {
        return Err(CliError::Message(format!(
            "`{name}` belongs to the npm package, which contains the page. Use `npx wavetank {name}`."
        )));
    }

    let matches = help::extend(Cli::command()).get_matches();
    let cli = Cli::from_arg_matches(&matches).unwrap_or_else(|why| why.exit());
    match cli.command {
        Command::Run(arguments) => run::run(&arguments),
        Command::Fuzz(arguments) => fuzz::fuzz(&arguments),
        Command::Merge(arguments) => merge::merge(&arguments),
        Command::Measure(arguments) => measure::measure(&arguments),
        Command::Search(arguments) => search::search_for(&arguments),
        Command::Reach(arguments) => reach::reach(arguments),
        Command::Sheet(arguments) => sheet::sheet(&arguments),
        Command::New(arguments) => new::new(&arguments),
        Command::Test(arguments) => test::test(&arguments),
        Command::Shrink(arguments) => shrink::shrink_file(&arguments),
        Command::Export(arguments) => export::export(&arguments),
        Command::CheckHistory(arguments) => check_history::check_history(&arguments),
        Command::Open(arguments) => open::open(&arguments),
        Command::Lesson(arguments) => lesson::lesson(&arguments),
        Command::Grade(arguments) => grade::grade(&arguments),
        Command::Rules => rules::rules(),
        Command::Power(arguments) => power::power(&arguments),
        Command::Together(arguments) => together::together(&arguments),
        Command::Completions { shell } => {
            // The generator panics if a write fails, so it gets a buffer instead of a pipe.
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Cli::command(), "wavetank", &mut script);
            report(&String::from_utf8_lossy(&script)).map(|()| CliOutcome::Success)
        }
    }
}
