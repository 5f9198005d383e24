//! The `wavetank` program: parses the command line, runs one command, and returns its exit code.

mod arguments;
mod builtin_lessons;
mod campaign;
mod commands;
mod exit;
mod formatting;
mod input_file;
mod interrupt;
mod output_file;
mod overwrite_check;
mod progress;
mod terminal;
mod unreachable_state;

use crate::exit::CliError;
use crate::terminal::{complain, report};
use clap::{Parser, Subcommand};
use commands::{
    check_history, export, fuzz, grade, lesson, measure, merge, new, open, power, reach, rules, run, search,
    sheet, shrink, test, together,
};
use std::process::ExitCode;

/// Simulate Raft clusters: replay recorded runs, find violated properties, export runs to other programs
#[derive(Parser)]
#[command(name = "wavetank", version, after_help = AFTER, max_term_width = 100)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

const AFTER: &str = "\
Exit codes:
  0    success: all properties held, or what you asked for was found or done
  1    a property was violated, or nothing was found
  2    wrong usage, or a file that can't be read or written
  3    a limit such as --memory or --max was reached
  130  stopped by Ctrl-C

FILE can be `-` for standard input or output.

`wavetank help TOPIC` prints a part of the manual: command-line, goals, states, lessons, teaching, formats, foreign-files,
campaigns, experiments, write-your-own, go-lab or protocol.";

#[derive(Subcommand)]
enum Command {
    /// Replay a recording and report what happened
    Run(run::RunArgs),
    /// Look for violated properties under random faults, one run per seed
    Fuzz(fuzz::FuzzArgs),
    /// Add up the shards of a fuzzing campaign, and shrink what was found
    Merge(merge::MergeArgs),
    /// Compare settings over many runs: time to a new leader, time to commit, or availability
    Measure(measure::MeasureArgs),
    /// Find the shortest run that reaches a goal
    Search(search::SearchArgs),
    /// Find a run that leads to a state, or explain why none does
    Reach(reach::ReachArgs),
    /// Answer what exams ask about a state: who can win, which entries are safe, how logs are repaired
    Sheet(sheet::SheetArgs),
    /// Write a starter for a Raft server of your own, in Python or JavaScript
    New(new::NewArgs),
    /// Test your own Raft server, in any language, against Figure 2
    Test(test::TestArgs),
    /// Reduce a recording to a small one with the same violation
    Shrink(shrink::ShrinkArgs),
    /// Export a recorded run for other programs
    Export(export::ExportArgs),
    /// Check whether a history of client operations is linearizable
    CheckHistory(check_history::CheckHistoryArgs),
    /// Read what real Raft systems wrote (OVSDB, etcd, NATS and others), tell what happened, and check it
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
}

/// The part of the manual that `wavetank help TOPIC` asks for. The help of commands is clap's.
fn asked_topic() -> Option<&'static str> {
    let words: Vec<_> = std::env::args_os().skip(1).collect();
    let [help, topic] = &words[..] else { return None };
    builtin_lessons::topic(topic.to_str()?).filter(|_| help == "help")
}

fn main() -> ExitCode {
    interrupt::listen();
    // By itself, anstream colours a dumb terminal if CI or CLICOLOR is set.
    if terminal::is_dumb() {
        anstream::ColorChoice::Never.write_global();
    }

    if let Some(topic) = asked_topic() {
        return ExitCode::from(if report(topic).is_ok() { 0 } else { 2 });
    }
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(why) => {
            // A reader that is gone needs no help.
            let _ = why.print();
            return ExitCode::from(if why.use_stderr() { 2 } else { 0 });
        }
    };
    let result = match cli.command {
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
    };
    match result {
        Ok(end) => ExitCode::from(end.code()),
        // Whoever reads has had enough: that is no mistake.
        Err(CliError::PipeClosed) => ExitCode::SUCCESS,
        Err(CliError::Interrupted(sentence)) => {
            complain(&sentence);
            ExitCode::from(interrupt::CODE)
        }
        Err(CliError::Message(sentence)) => {
            complain(&sentence);
            ExitCode::from(2)
        }
    }
}
