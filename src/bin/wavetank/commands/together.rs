//! `wavetank together`: searches for violations that occur only when several rules are off at once.

use crate::arguments::values::{output_folder, threads};
use crate::exit::{CliError, CliOutcome, CliResult, file_error, read_error};
use crate::formatting::{count, json_line};
use crate::input_file::InputFile;
use crate::interrupt::heeded;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::terminal::complain;
use clap::Args;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use wavetank::explore::together::{Fact, Row, SERVERS, extents, look, rows, run_of, sets, worth};
use wavetank::explore::{Grain, Search, fresh, replay};
use wavetank::learn::together::document;
use wavetank::raft::Rules;

#[derive(Args)]
pub struct TogetherArgs {
    /// File of facts, one line of JSON each; missing ones are computed and added, which takes hours from scratch. With `-`, all facts are printed at the end
    #[arg(value_name = "FACTS")]
    facts: InputFile,
    /// Write the table to this file, as Markdown
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    /// Write a recording of each row to this folder
    #[arg(long, value_name = "DIR", value_parser = output_folder())]
    recordings: Option<PathBuf>,
    /// Examine at most this many missing sets of rules [default: all]
    #[arg(long, value_name = "N", default_value_t = usize::MAX, hide_default_value = true)]
    sets: usize,
    /// Stop a search when it uses this much memory
    #[arg(long, value_name = "SIZE", default_value = "4GiB", value_parser = crate::arguments::values::bytes)]
    memory: u64,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

pub fn together(arguments: &TogetherArgs) -> CliResult {
    let facts_file = OutputFile::new(&*arguments.facts);
    check_outputs(&arguments.out, [&arguments.facts])?;
    check_outputs(arguments.out.iter().chain([&facts_file]), [])?;

    let goal = "violated"
        .parse()
        .map_err(|why: wavetank::check::goal::GoalError| CliError::Message(why.to_string()))?;
    let search = Search {
        threads: threads(arguments.threads),
        bytes_max: arguments.memory,
        stop: heeded(),
        ..Search::new(SERVERS, Grain::Gesture, goal)
    };

    let mut facts = read(&arguments.facts)?;
    let end = gather(arguments, &search, &mut facts)?;
    if facts_file.is_stdout() {
        write_facts(&facts_file, &facts)?;
    }

    let rows = rows(&facts);
    if let Some(folder) = &arguments.recordings {
        for row in &rows {
            record(folder, row, &facts, &search)?;
        }
    }
    if let Some(path) = &arguments.out {
        path.write_text(&document(&facts))?;
    }
    Ok(end)
}

fn write_facts(file: &OutputFile, facts: &[Fact]) -> Result<(), CliError> {
    file.write_text(&facts.iter().map(|fact| json_line(&fact)).collect::<String>())
}

fn read(path: &InputFile) -> Result<Vec<Fact>, CliError> {
    let bytes = match path.read_bytes(u64::MAX) {
        Err(why) if why.kind() == std::io::ErrorKind::NotFound => return Ok(Vec::new()),
        bytes => bytes.map_err(|why| read_error(path, &why))?,
    };
    let text = String::from_utf8_lossy(&bytes);
    let fact = |(number, line): (usize, &str)| {
        serde_json::from_str(line).map_err(|why| file_error(path, format!("line {}: {why}.", number + 1)))
    };
    text.lines().enumerate().map(fact).collect()
}

/// Searches the sets of rules that `facts` lacks. Each result is saved at once, so the work can be stopped at
/// any time.
fn gather(arguments: &TogetherArgs, search: &Search, facts: &mut Vec<Fact>) -> CliResult {
    let known: BTreeSet<_> = facts.iter().map(|fact| (fact.off.clone(), fact.within)).collect();
    let mut looked = 0;
    // Which pairs come first depends on what each rule does alone.
    for alone in [true, false] {
        for set in sets(facts).into_iter().filter(|set| (set.len() == 1) == alone) {
            if extents(facts, &set).into_iter().all(|within| known.contains(&(set.clone(), within))) {
                continue;
            }
            if looked == arguments.sets {
                return Ok(CliOutcome::LimitReached);
            }

            let Some((wanted, steps)) = worth(facts, &set) else { continue };
            looked += 1;
            for within in extents(facts, &set) {
                if known.contains(&(set.clone(), within)) {
                    continue;
                }

                let mut progress = ProgressLine::new();
                let names = set.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
                let fact = look(&set, within, (&wanted, steps), search, |at| {
                    progress.show(|| format!("{names}: {}", count(at.states, "state")));
                    true
                });
                let Some(fact) = fact else { return Ok(CliOutcome::Interrupted) };
                facts.push(fact);
                if !arguments.facts.is_stdin() {
                    write_facts(&OutputFile::new(&*arguments.facts), facts)?;
                }
            }
        }
    }
    Ok(CliOutcome::Success)
}

/// Replays the run of a table row in the simulator, and writes its recording.
fn record(folder: &Path, row: &Row, facts: &[Fact], search: &Search) -> Result<(), CliError> {
    let name = row.name();
    let mistake = |what: &str| CliError::Message(format!("{name}: {what}. This is a bug in wavetank."));
    let gestures = run_of(row, facts, search).ok_or_else(|| mistake("its run was not found again"))?;
    let start = fresh(SERVERS, Rules::without(&row.off)).map_err(|why| mistake(&why.to_string()))?;
    let run = replay(start, Grain::Gesture, &gestures, |_| {}).map_err(|why| mistake(&why.to_string()))?;
    if !run.violations().iter().any(|violation| violation.property == row.property) {
        return Err(mistake("its replay violates nothing"));
    }

    let path = folder.join(format!("{name}.json"));
    std::fs::create_dir_all(folder).map_err(|why| file_error(folder, why))?;
    OutputFile::new(&path).write_text(&run.recording().to_json())?;
    complain(&format!("{}: {} in {}", path.display(), row.property, count(row.gestures.into(), "gesture")));
    Ok(())
}
