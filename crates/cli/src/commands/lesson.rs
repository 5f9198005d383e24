//! `wavetank lesson`: checks, lists and exports lessons, and finds the fewest moves that solve a challenge.

use crate::builtin_lessons::{list_lessons, read_lesson};
use crate::commands::search::replay_and_describe;
use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::formatting::format_table;
use crate::input_file::InputFile;
use crate::progress::ProgressLine;
use crate::shared_arguments::search_limits::{SearchLimitArgs, search_outcome, search_with_progress};
use crate::terminal::{StyledTerminalText, print_diagnostic, print_report};
use clap::{Args, Subcommand};
use wavetank_lessons::{
    LessonCheck, LessonError, check_lesson, describe_shortest_known, describe_slow_check, describe_states,
    parse, without_solutions,
};

#[derive(Args)]
pub struct LessonArgs {
    #[command(subcommand)]
    what: LessonSubcommand,
}

#[derive(Subcommand)]
enum LessonSubcommand {
    /// Play lessons in the simulator: print the right answers, and name every mistake
    Check {
        /// Lesson files (`wavetank help lessons` describes them), or names of built-in lessons
        #[arg(value_name = "FILE", required = true)]
        files: Vec<InputFile>,
        /// Print the cluster's state in each step: as it opens, after the predicted event, and after each solution
        #[arg(long)]
        states: bool,
    },
    /// Find the par of a challenge: the shortest run that reaches its goals
    Par {
        /// Lesson file, or the name of a built-in lesson
        #[arg(value_name = "FILE")]
        file: InputFile,
        #[command(flatten)]
        limits: SearchLimitArgs,
    },
    /// List the built-in lessons
    List,
    /// Print a lesson, to adapt it or to hand it out
    Export {
        /// Lesson file, or the name of a built-in lesson
        #[arg(value_name = "FILE")]
        file: InputFile,
        /// Print the students' copy, without right answers, reasons, endings and solutions
        #[arg(long)]
        no_solutions: bool,
    },
}

pub fn lesson(arguments: &LessonArgs) -> CliResult {
    match &arguments.what {
        LessonSubcommand::Check { files, states } => check(files, *states),
        LessonSubcommand::Par { file, limits } => print_fewest_moves(file, limits),
        LessonSubcommand::List => {
            let rows = list_lessons().into_iter().map(|(name, title)| [name, title]);
            print_report(&format_table(rows, [])).map(|()| CliOutcome::Success)
        }
        LessonSubcommand::Export { file, no_solutions } => export(file, *no_solutions),
    }
}

fn export(file: &InputFile, no_solutions: bool) -> CliResult {
    let mut text = read_lesson(file)?;
    if no_solutions {
        text = without_solutions(&text).map_err(|errors| file_error(file, &errors[0]))?;
    }
    print_report(&text).map(|()| CliOutcome::Success)
}

fn print_fewest_moves(file: &InputFile, limits: &SearchLimitArgs) -> CliResult {
    let text = read_lesson(file)?;
    let lesson = parse(&text).map_err(|errors| file_error(file, errors[0].to_string()))?;
    if lesson.par.is_some_and(|par| !par.proven) {
        let shortest = describe_shortest_known(&lesson, &text).map_err(|error| file_error(file, error))?;
        return print_report(&shortest).map(|()| CliOutcome::Success);
    }

    let (start, config) = lesson.solution_search().map_err(|error| file_error(file, error.to_string()))?;
    let found = search_with_progress(&limits.override_limits(config));
    let Some(steps) = &found.run else {
        print_report("Not found within these limits.\n")?;
        return Ok(search_outcome(found.ended));
    };

    let mut output = format!("par: {}\n", steps.len());
    replay_and_describe(start, &[], limits.granularity(), steps, &mut output)?;
    print_report(&output)?;
    Ok(CliOutcome::Success)
}

fn check(files: &[InputFile], states: bool) -> CliResult {
    let mut output = StyledTerminalText::default();
    let mut good = true;
    let mut unreadable = Vec::new();
    for path in files {
        let text = match read_lesson(path) {
            Ok(text) => text,
            Err(CliError::Message(why)) => {
                unreadable.push(why);
                continue;
            }
            Err(other) => return Err(other),
        };
        let LessonCheck { errors, warnings, key, .. } = check_with_progress(path, &text);
        good &= errors.is_empty();

        let name = path.display();
        output.push_str(&key);
        if states {
            output.push_str(&describe_states(&text));
        }
        for LessonError { line, what } in &warnings {
            output.push_str(&format!("{name}:{line}: warning: {what}\n"));
        }
        for LessonError { line, what } in &errors {
            output.push_verdict(CliOutcome::Negative, &format!("{name}:{line}: {what}\n"));
        }
        if errors.is_empty() {
            output.push_verdict(CliOutcome::Success, &format!("{name}: good\n"));
        }
    }

    output.print()?;
    if !unreadable.is_empty() {
        return Err(CliError::Message(unreadable.join("\n")));
    }
    Ok(if good { CliOutcome::Success } else { CliOutcome::Negative })
}

fn check_with_progress(path: &InputFile, text: &str) -> LessonCheck {
    let mut progress = ProgressLine::with_bar();
    let mut report = |percent: u32| {
        if percent == 0 {
            print_diagnostic(&format!("{}: {}", path.display(), describe_slow_check()));
        }
        progress.show_fraction(|| (f64::from(percent) / 100.0, format!("{percent}%")));
    };
    check_lesson(text, false, &mut report)
}
