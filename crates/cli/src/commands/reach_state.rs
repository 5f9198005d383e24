//! `wavetank reach`: is there a run that leads to this state?

use crate::commands::search::replay_and_describe;
use crate::exit::{CliError, CliOutcome, CliResult};
use crate::formatting::{json_line, pluralise};
use crate::output_file::OutputFile;
use crate::shared_arguments::recording_files::SaveRecordingArgs;
use crate::shared_arguments::search_limits::{
    SearchLimitArgs, TERM_AND_LOG_MAX, describe_bounds, describe_explored, describe_unsearched, format_size,
    search_outcome, search_with_progress, stop_reason_name, suggest_flags,
};
use crate::state_argument::{read_state, refuse_state};
use crate::terminal::{StyledTerminalText, print_diagnostic};
use clap::Args;
use serde::Serialize;
use wavetank_raft::Rules;
use wavetank_scripts::run_report::format_objections;
use wavetank_search::{
    ReachabilityAnswer, SearchConfig, SearchResult, SearchStep, SearchStepGranularity, SearchStopReason,
    crashed, extent, new_manual_run, search_for,
};
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand};
use wavetank_timeline::Recording;

#[derive(Args)]
pub struct ReachStateArgs {
    /// The state, such as "S1:L2 112 c1 / S2:F2 11 / S3:x1 1" or "S1: 5 6 7 / S2: 5 8 / S3: *", or a file with it; what is left out is chosen. `-` is standard input
    #[arg(value_name = "STATE")]
    state: String,
    /// The size of the cluster; servers that were not typed may have any log [default: as typed, or larger if only that works]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
    servers: Option<u8>,
    /// Search for a shortest run [default: construct one without a search, where possible]
    #[arg(long)]
    shortest: bool,
    #[command(flatten)]
    limits: SearchLimitArgs,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
    /// Write the run to this file, as a recording
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    #[command(flatten)]
    saving: SaveRecordingArgs,
}

pub fn reach(mut arguments: ReachStateArgs) -> CliResult {
    arguments.state = read_state(&arguments.state, arguments.out.as_ref())?;
    let arguments = &arguments;

    let wrong = |why: String| CliError::Message(format!("the state: {why}."));
    let mut pattern =
        ClusterStatePattern::read(&arguments.state).map_err(|it| refuse_state("the state", it))?;
    let rules = arguments.limits.rules();
    if let Some(size) = arguments.servers {
        pattern = pattern
            .of_size(size)
            .ok_or_else(|| wrong(format!("it has more servers than --servers {size}")))?;
    }
    // A rule that is off may make up for the missing servers.
    pattern.may_be_part &= rules == Rules::ALL_ON;

    let known = wavetank_search::check_reachability(&pattern);
    if !known.objections.is_empty() && rules == Rules::ALL_ON {
        print_result(
            arguments,
            &known,
            &format!("Unreachable: {}\n", format_objections(&known.objections)),
            None,
            None,
        )?;
        return Ok(CliOutcome::Negative);
    }
    if !known.objections.is_empty() && !arguments.json {
        print_diagnostic(&format_objections(&known.objections));
    }

    let crashes = crashed(&known.state).count();
    let may_construct = !arguments.shortest
        && rules == Rules::ALL_ON
        && arguments.limits.granularity() == SearchStepGranularity::Gesture;
    if let Some(steps) = known.steps.as_ref().filter(|_| may_construct) {
        let output = match steps.len() + crashes {
            0 => "This is the state of servers that have never run.\n".into(),
            all => format!(
                "Reached in {}. There may be a shorter run (--shortest).\n",
                pluralise(all as u64, "move")
            ),
        };
        return report_run(arguments, &known, (SearchStepGranularity::Gesture, steps, None), output);
    }

    let within = configure_search(arguments, &known.state).map_err(wrong)?;
    if may_construct && !arguments.json {
        print_diagnostic(
            "no run could be constructed, so one is searched for. That can take minutes; Ctrl-C stops it.",
        );
    }

    let looked = search_with_progress(&within);
    let Some(steps) = &looked.run else {
        print_result(arguments, &known, &describe_not_found(&within, &looked), None, Some(looked.ended))?;
        return Ok(search_outcome(looked.ended));
    };
    let output = format!(
        "Found in {} ({}).\n",
        pluralise((steps.len() + crashes) as u64, "move"),
        describe_explored(&looked)
    );
    report_run(arguments, &known, (within.grain, steps, Some(looked.ended)), output)
}

/// Configures the search for the state. Fails if the state itself exceeds the limits.
fn configure_search(arguments: &ReachStateArgs, states: &[ServerShorthand]) -> Result<SearchConfig, String> {
    let (term, log) = extent(states);
    if term.max(log) > TERM_AND_LOG_MAX {
        return Err(format!(
            "it has term {term} and logs of {log} entries; a search can handle at most {TERM_AND_LOG_MAX}"
        ));
    }

    let limits = &arguments.limits;
    let search = limits
        .override_limits(SearchConfig { rules: limits.rules(), ..search_for(states, limits.granularity())? });
    let bounds = search.bounds;
    if bounds.term_max < term || bounds.log_max < log {
        return Err(format!(
            "it has term {term} and a log of {}, which is beyond the limits; use --terms {term} --logs {log} or \
             more, or leave them out",
            if log == 1 { "1 entry".into() } else { format!("{log} entries") }
        ));
    }
    Ok(search)
}

/// Replays the steps that were found, prints them, and writes the recording to `--out`.
fn report_run(
    arguments: &ReachStateArgs,
    known: &ReachabilityAnswer,
    (granularity, steps, ended): (SearchStepGranularity, &[SearchStep], Option<SearchStopReason>),
    mut output: String,
) -> CliResult {
    let states = &known.state;
    let start = new_manual_run(states.len() as u8, arguments.limits.rules());
    let start = start.map_err(|why| CliError::Message(why.to_string()))?;
    let recording = replay_and_describe(start, states, granularity, steps, &mut output)?.recording();
    print_result(arguments, known, &output, Some(&recording), ended)?;
    Ok(CliOutcome::Success)
}

/// The output of `reach --json`.
#[derive(Serialize)]
struct ReachStateResultJson<'a> {
    format: &'static str,
    version: u32,
    state: &'a str,
    found: bool,
    /// The state, with omitted values filled in.
    chosen: String,
    objections: Vec<String>,
    /// Why the search stopped; `None` if no search was needed.
    ended: Option<&'static str>,
    words: &'a str,
    recording: Option<&'a Recording>,
}

/// Prints the result as text or JSON, and writes the recording to `--out`.
fn print_result(
    arguments: &ReachStateArgs,
    known: &ReachabilityAnswer,
    words: &str,
    recording: Option<&Recording>,
    ended: Option<SearchStopReason>,
) -> Result<(), CliError> {
    let found = recording.is_some();
    // The values chosen for omitted fields go between the verdict's line and the steps.
    let (verdict, steps) =
        words.split_at(if found { words.find('\n').map_or(0, |end| end + 1) } else { words.len() });
    let choices: String = known.choices.iter().map(|choice| format!("{choice}\n")).collect();
    let words = &[verdict, &choices, steps].concat();

    let line = ReachStateResultJson {
        format: "wavetank-reach",
        version: 1,
        state: &arguments.state,
        found,
        chosen: known.state.iter().map(ServerShorthand::to_string).collect::<Vec<_>>().join(" / "),
        objections: known.objections.iter().map(ToString::to_string).collect(),
        ended: ended.map(stop_reason_name),
        words,
        recording,
    };
    let outcome =
        if found { CliOutcome::Success } else { ended.map_or(CliOutcome::Negative, search_outcome) };
    let words = if arguments.json {
        StyledTerminalText::plain(json_line(&line))
    } else {
        StyledTerminalText::verdict(outcome, words)
    };
    arguments.saving.print_and_save(&words, recording, arguments.out.as_ref())
}

/// Describes how far an unsuccessful search went, and which limits to change.
fn describe_not_found(within: &SearchConfig, found: &SearchResult) -> String {
    let steps = pluralise(u64::from(found.progress.depth), "move");
    let (looked, bounds) = (describe_explored(found), describe_bounds(within));
    let ending = match found.ended {
        SearchStopReason::Exhausted => {
            let looser = suggest_flags(within, found).map_or(String::new(), |flags| flags + ", or ");
            format!(
                "Not found: nothing rules this state out, but no run within these limits leads to it ({bounds}; \
                 {looked}).\nTo search further, use {looser}--grain message.\n"
            )
        }
        SearchStopReason::Cancelled => {
            format!("Stopped by Ctrl-C. Not found within {steps} ({bounds}; {looked}).\n")
        }
        SearchStopReason::Steps => format!(
            "Not found within {steps} ({bounds}; {looked}).\nA longer run may lead to it; raise --max.\n"
        ),
        _ => {
            let tighter = suggest_flags(within, found)
                .map_or(String::new(), |flags| format!(", or tighten the limits: {flags}"));
            format!(
                "Not found within {steps} ({bounds}; {looked}). The search used all of its memory ({}).\nTo \
                 search further, raise --memory{tighter}.\n",
                format_size(within.bytes_max)
            )
        }
    };
    ending + &describe_unsearched(within)
}
