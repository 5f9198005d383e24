//! `wavetank search`: finds the shortest run that reaches a goal.

use crate::exit::{CliError, CliResult, file_error};
use crate::formatting::{explain_source, json_line, pluralise};
use crate::input_file::InputFile;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::search_start::TypedSearchStart;
use crate::shared_arguments::recording_files::{SaveRecordingArgs, describe_recording_error, read_recording};
use crate::shared_arguments::search_limits::{
    SearchLimitArgs, TERM_AND_LOG_MAX, describe_bounds, describe_explored, describe_unsearched, format_size,
    search_outcome, search_with_progress, stop_reason_name, suggest_flags,
};
use crate::shared_arguments::value_parsers::parse_goal;
use crate::state_argument::{read_state, refuse_state};
use crate::terminal::{StyledTerminalText, print_diagnostic};
use crate::unreachable_state::warn_if_unreachable;
use clap::Args;
use serde::Serialize;
use std::fmt::Write as _;
use wavetank_check::goal::Goal;
use wavetank_scripts::run_report::{ViolationJson, violations_to_json};
use wavetank_search::{
    ModelState, SearchBounds, SearchConfig, SearchResult, SearchStep, SearchStepGranularity,
    SearchStopReason, bring_to_rest, new_manual_run, replay_as_text,
};
use wavetank_sim::Setup;
use wavetank_sim::notation::{self, ClusterStatePattern, ServerShorthand};
use wavetank_timeline::{Recording, Run, StartState};

#[derive(Args)]
pub struct SearchArgs {
    /// The goal, such as "leaders >= 2" or "violated(ElectionSafety)"; see `wavetank help goals`
    #[arg(long, value_name = "GOAL", value_parser = parse_goal)]
    goal: Goal,
    /// Number of servers, 1 to 9, in a fresh cluster
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=9))]
    servers: u8,
    /// Start from this state instead, such as "S1:L2 112 c1 / S2 11 / S3:x 1", or from a file with it
    #[arg(long, value_name = "STATE", conflicts_with_all = ["servers", "from"])]
    state: Option<String>,
    /// Start from the end of this recording instead
    #[arg(long, value_name = "FILE", conflicts_with_all = ["servers", "off"])]
    from: Option<InputFile>,
    #[command(flatten)]
    limits: SearchLimitArgs,
    /// Write the run to this file, as a recording
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    #[command(flatten)]
    saving: SaveRecordingArgs,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

pub fn search_for(arguments: &SearchArgs) -> CliResult {
    check_outputs(&arguments.out, &arguments.from)?;
    let (start, typed) = load_start(arguments)?;
    let within = configure_search(arguments, &start)?;
    let typed = typed
        .as_ref()
        .zip(start.start().shorthand())
        .map(|(typed, start)| TypedSearchStart::of(typed, start))
        .transpose()?;
    if let Some(warning) = typed.as_ref().and_then(TypedSearchStart::warning) {
        print_diagnostic(&format!("--state: {warning}"));
    }

    let found = search_with_progress(&within);
    let (mut words, run) = match &found.run {
        None => (describe_not_found(&within, &found), None),
        Some(steps) => {
            let mut text = match steps.len() {
                0 => "The goal holds at the start.\n".into(),
                steps => {
                    format!("Found in {} ({}).\n", pluralise(steps as u64, "move"), describe_explored(&found))
                }
            };
            let run = replay_and_describe(start, &[], within.grain, steps, &mut text)?;
            (text, Some(run))
        }
    };
    words.extend(typed.as_ref().map(TypedSearchStart::describe));

    let recording = run.as_ref().map(Run::recording);
    let line = SearchResultJson {
        format: "wavetank-search",
        version: 1,
        found: run.is_some(),
        ended: stop_reason_name(found.ended),
        states: found.progress.states,
        steps: found.run.iter().flatten().map(ToString::to_string).collect(),
        violations: run.as_ref().map_or_else(Vec::new, |run| violations_to_json(run.violations())),
        recording: recording.as_ref(),
        start: typed,
    };
    let words = if arguments.json {
        StyledTerminalText::plain(json_line(&line))
    } else {
        StyledTerminalText::verdict(search_outcome(found.ended), &words)
    };
    let out = if run.is_some() { arguments.out.as_ref() } else { None };
    arguments.saving.print_and_save(&words, recording.as_ref(), out)?;
    Ok(search_outcome(found.ended))
}

/// The output of `search --json`.
#[derive(Serialize)]
struct SearchResultJson<'a> {
    format: &'static str,
    version: u32,
    found: bool,
    ended: &'static str,
    states: u64,
    steps: Vec<String>,
    violations: Vec<ViolationJson>,
    recording: Option<&'a Recording>,
    start: Option<TypedSearchStart>,
}

/// Returns the run that the search starts from: that of `--from` or `--state`, or a fresh cluster. For
/// `--state`, also returns what was typed.
fn load_start(arguments: &SearchArgs) -> Result<(Run, Option<ClusterStatePattern>), CliError> {
    let off = arguments.limits.rules();
    match (&arguments.from, &arguments.state) {
        (Some(path), _) => {
            let run = Run::replay(&read_recording(path)?)
                .map_err(|why| file_error(path, describe_recording_error(&why)))?;
            warn_if_unreachable(&path.display().to_string(), run.start());
            Ok((bring_to_rest(&run).map_err(|why| file_error(path, why))?, None))
        }
        (None, Some(state)) => {
            let state = &read_state(state, arguments.out.as_ref())?;
            let typed = ClusterStatePattern::read(state).map_err(|it| refuse_state("--state", it))?;
            let setup = Setup { rules_off: off, ..Setup::new(1, 1) };
            let run = Run::from_start(&setup, StartState::State(notation::start_text(state)));
            let run =
                run.map_err(|why| CliError::Message(format!("--state: {}", describe_recording_error(&why))))?;
            Ok((bring_to_rest(&run).map_err(CliError::Message)?, Some(typed)))
        }
        (None, None) => new_manual_run(arguments.servers, off)
            .map(|run| (run, None))
            .map_err(|why| CliError::Message(describe_recording_error(&why))),
    }
}

/// Builds the search's configuration from the arguments and the start state.
fn configure_search(arguments: &SearchArgs, start: &Run) -> Result<SearchConfig, CliError> {
    let granularity = arguments.limits.granularity();
    let servers = start.world().servers();
    let leaders = start.checker().leaders().map(|(term, _)| term.0);
    let term = servers.iter().map(|server| server.node.term().0).chain(leaders).max().unwrap_or(0);
    let log = servers.iter().map(|server| server.node.log().last_index().0).max().unwrap_or(0);
    if term.max(log) > TERM_AND_LOG_MAX - 2 {
        return Err(CliError::Message(format!(
            "the start has term {term} and logs of {log} entries; a search can handle at most {}. Start earlier.",
            TERM_AND_LOG_MAX - 2
        )));
    }

    // Raise the default bounds, so that they leave room beyond the start state.
    let usual = SearchBounds::of(granularity);
    let later = |at_start: u64, usual: u64| if at_start > 0 { usual.max(at_start + 2) } else { usual };
    let bounds =
        SearchBounds { term_max: later(term, usual.term_max), log_max: later(log, usual.log_max), ..usual };

    let count = servers.len() as u8;
    let fits = arguments.goal.fits(count).and_then(|()| arguments.goal.fits_search());
    fits.map_err(|why| CliError::Message(format!("--goal: {why}.")))?;
    Ok(arguments.limits.override_limits(SearchConfig {
        from: ModelState::of(start.world(), start.checker()),
        rules: start.world().rules(),
        bounds,
        ..SearchConfig::new(count, granularity, arguments.goal.clone())
    }))
}

/// Replays a search's steps in the simulator, and appends a description of each to `text`. Servers that are
/// down in `states` crash at the end.
pub fn replay_and_describe(
    start: Run,
    states: &[ServerShorthand],
    granularity: SearchStepGranularity,
    steps: &[SearchStep],
    text: &mut String,
) -> Result<Run, CliError> {
    let (run, told) = replay_as_text(start, states, granularity, steps).map_err(|why| {
        CliError::Message(format!(
            "the run that was found can't be replayed ({why}). This is a bug in wavetank."
        ))
    })?;

    text.push_str(&told);
    text.extend(explain_source(text));
    for violation in run.violations() {
        let _ = writeln!(text, "{} was violated: {}", violation.property, violation.sentence);
    }
    text.extend(
        run.violations().first().and_then(|it| run.recording().blame_start(it)).map(|it| format!("{it}\n")),
    );
    Ok(run)
}

fn describe_not_found(within: &SearchConfig, found: &SearchResult) -> String {
    let steps = pluralise(u64::from(found.progress.depth), "move");
    let (looked, bounds) = (describe_explored(found), describe_bounds(within));
    let ending = match found.ended {
        SearchStopReason::Exhausted => match suggest_flags(within, found) {
            Some(looser) => format!(
                "Not found: no run within these limits reaches the goal ({bounds}; {looked}).\nTo search further, \
                 use {looser}.\n"
            ),
            None => format!("Not found: no run reaches the goal, whatever the limits ({looked}).\n"),
        },
        SearchStopReason::Steps => format!(
            "Not found within {steps} ({bounds}; {looked}).\nA longer run may reach the goal; raise --max.\n"
        ),
        SearchStopReason::Cancelled => {
            format!("Stopped by Ctrl-C. Not found within {steps} ({bounds}; {looked}).\n")
        }
        _ => {
            let memory = format_size(within.bytes_max);
            let tighter = suggest_flags(within, found).map_or(String::new(), |tighter| {
                format!("Tighter limits leave fewer states, so the search gets deeper; try {tighter}.\n")
            });
            format!(
                "Not found within {steps} ({bounds}; {looked}). The search used all of its memory ({memory}); raise \
                 --memory.\n{tighter}"
            )
        }
    };
    ending + &describe_unsearched(within)
}
