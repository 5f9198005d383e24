//! `wavetank together`: searches for violations that occur only when several rules are off at once.

use crate::exit::{CliError, CliOutcome, CliResult, file_error, read_error};
use crate::formatting::{json_line, pluralise};
use crate::input_file::InputFile;
use crate::interrupt::enable_graceful_stop;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::{output_folder, thread_count};
use crate::terminal::print_diagnostic;
use clap::Args;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use wavetank_examples::rule_pairs_report::document;
use wavetank_raft::Rules;
use wavetank_search::rule_pair_interactions::{
    InterdependentRulePair, RulePairSearchResult, SERVERS, extents, plan_search, rows, rule_sets, run_of,
    search_without,
};
use wavetank_search::{SearchConfig, SearchStepGranularity, new_manual_run, replay};

#[derive(Args)]
pub struct RulePairsArgs {
    /// File of search results, one line of JSON each; missing ones are computed and added, which takes hours from scratch. With `-`, all results are printed at the end
    #[arg(value_name = "FILE")]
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
    #[arg(long, value_name = "SIZE", default_value = "4GiB", value_parser = crate::shared_arguments::value_parsers::parse_size)]
    memory: u64,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

pub fn search_rule_pairs(arguments: &RulePairsArgs) -> CliResult {
    let facts_file = OutputFile::new(&*arguments.facts);
    check_outputs(&arguments.out, [&arguments.facts])?;
    check_outputs(arguments.out.iter().chain([&facts_file]), [])?;

    let goal = "violated"
        .parse()
        .map_err(|why: wavetank_check::goal::GoalParseError| CliError::Message(why.to_string()))?;
    let search = SearchConfig {
        threads: thread_count(arguments.threads),
        bytes_max: arguments.memory,
        stop: enable_graceful_stop(),
        ..SearchConfig::new(SERVERS, SearchStepGranularity::Gesture, goal)
    };

    let mut facts = read_facts(&arguments.facts)?;
    let end = search_missing_sets(arguments, &search, &mut facts)?;
    if facts_file.is_stdout() {
        write_facts(&facts_file, &facts)?;
    }

    let rows = rows(&facts);
    if let Some(folder) = &arguments.recordings {
        for row in &rows {
            save_recording(folder, row, &facts, &search)?;
        }
    }
    if let Some(path) = &arguments.out {
        path.write_text(&document(&facts))?;
    }
    Ok(end)
}

fn write_facts(file: &OutputFile, facts: &[RulePairSearchResult]) -> Result<(), CliError> {
    file.write_text(&facts.iter().map(|fact| json_line(&fact)).collect::<String>())
}

fn read_facts(path: &InputFile) -> Result<Vec<RulePairSearchResult>, CliError> {
    let bytes = match path.read_bytes(u64::MAX) {
        Err(why) if why.kind() == std::io::ErrorKind::NotFound => return Ok(Vec::new()),
        bytes => bytes.map_err(|why| read_error(path, &why))?,
    };
    let text = wavetank_interop::import::text(&bytes, usize::MAX).map_err(|why| file_error(path, why))?;
    let fact = |(number, line): (usize, &str)| {
        serde_json::from_str(line).map_err(|why| file_error(path, format!("line {}: {why}.", number + 1)))
    };
    text.lines().enumerate().map(fact).collect()
}

/// Searches the sets of rules that `facts` lacks. Each result is saved at once, so the work can be stopped at
/// any time.
fn search_missing_sets(
    arguments: &RulePairsArgs,
    search: &SearchConfig,
    facts: &mut Vec<RulePairSearchResult>,
) -> CliResult {
    let known: BTreeSet<_> = facts.iter().map(|fact| (fact.off.clone(), fact.within)).collect();
    let mut looked = 0;
    // Which pairs come first depends on what each rule does alone.
    for alone in [true, false] {
        for set in rule_sets(facts).into_iter().filter(|set| (set.len() == 1) == alone) {
            if extents(facts, &set).into_iter().all(|within| known.contains(&(set.clone(), within))) {
                continue;
            }
            if looked == arguments.sets {
                return Ok(CliOutcome::LimitReached);
            }

            let Some((wanted, steps)) = plan_search(facts, &set) else { continue };
            looked += 1;
            for within in extents(facts, &set) {
                if known.contains(&(set.clone(), within)) {
                    continue;
                }

                let mut progress = ProgressLine::new();
                let names = set.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
                let fact = search_without(&set, within, (&wanted, steps), search, |at| {
                    progress.show(|| format!("{names}: {}", pluralise(at.states, "state")));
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
fn save_recording(
    folder: &Path,
    row: &InterdependentRulePair,
    facts: &[RulePairSearchResult],
    search: &SearchConfig,
) -> Result<(), CliError> {
    let name = row.name();
    let mistake = |what: &str| CliError::Message(format!("{name}: {what}. This is a bug in wavetank."));
    let steps = run_of(row, facts, search).ok_or_else(|| mistake("its run was not found again"))?;
    let start = new_manual_run(SERVERS, Rules::without(&row.off)).map_err(|why| mistake(&why.to_string()))?;
    let run = replay(start, SearchStepGranularity::Gesture, &steps, |_| {})
        .map_err(|why| mistake(&why.to_string()))?;
    if !run.violations().iter().any(|violation| violation.property == row.property) {
        return Err(mistake("its replay violates nothing"));
    }

    let path = folder.join(format!("{name}.json"));
    std::fs::create_dir_all(folder).map_err(|why| file_error(folder, why))?;
    OutputFile::new(&path).write_text(&run.recording().to_json())?;
    print_diagnostic(&format!(
        "{}: {} in {}",
        path.display(),
        row.property,
        pluralise(row.gestures.into(), "move")
    ));
    Ok(())
}
