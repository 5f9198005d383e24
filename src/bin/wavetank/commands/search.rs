//! `wavetank search`: finds the shortest run that reaches a goal.

use crate::arguments::recording::{Saving, describe_recording_error, recording};
use crate::arguments::search_limits::{HIGHEST, Limits, bounds, end, explored, flags, look, name, size};
use crate::commands::run::{Broken, violations};
use crate::exit::{CliError, CliResult, file_error};
use crate::formatting::{count, json_line};
use crate::input_file::{InputFile, read_state};
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::terminal::StyledText;
use crate::unreachable_state::warn;
use clap::Args;
use serde::Serialize;
use std::fmt::Write as _;
use wavetank::check::goal::Goal;
use wavetank::explain::{Kind, Scene, sentence};
use wavetank::explore::{Bounds, Ended, Found, Gesture, Grain, Model, Search, arrive, at_rest, fresh};
use wavetank::sim::Setup;
use wavetank::sim::notation::Shorthand;
use wavetank::timeline::{Recording, Run, Start};

#[derive(Args)]
pub struct SearchArgs {
    /// The goal, such as 'leaders >= 2' or 'violated(ElectionSafety)'; see `wavetank help goals`
    #[arg(long, value_name = "EXPR")]
    goal: Goal,
    /// Number of servers, 1 to 9, in a fresh cluster
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=9))]
    servers: u8,
    /// Start from this state instead: 'S1:L2 112 c1 / S2 11 / S3:x 1'
    #[arg(long, value_name = "STATE", conflicts_with_all = ["servers", "from"])]
    state: Option<String>,
    /// Start from the end of this recording instead
    #[arg(long, value_name = "FILE", conflicts_with_all = ["servers", "off"])]
    from: Option<InputFile>,
    #[command(flatten)]
    limits: Limits,
    /// Write the run to this file, as a recording
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    #[command(flatten)]
    saving: Saving,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

pub fn search_for(arguments: &SearchArgs) -> CliResult {
    check_outputs(&arguments.out, &arguments.from)?;
    let start = start(arguments)?;
    let within = within(arguments, &start)?;
    let found = look(&within);
    let (words, run) = match &found.run {
        None => (not_found(&within, &found), None),
        Some(steps) => {
            let mut text = match steps.len() {
                0 => "The goal holds at the start.\n".into(),
                steps => format!("Found in {} ({}).\n", count(steps as u64, "step"), explored(&found)),
            };
            let run = tell(start, &[], within.grain, steps, &mut text)?;
            (text, Some(run))
        }
    };

    let recording = run.as_ref().map(Run::recording);
    let line = Line {
        format: "wavetank-search",
        version: 1,
        found: run.is_some(),
        ended: name(found.ended),
        states: found.progress.states,
        steps: found.run.iter().flatten().map(ToString::to_string).collect(),
        violations: run.as_ref().map_or_else(Vec::new, |run| violations(run.violations())),
        recording: recording.as_ref(),
    };
    let words = if arguments.json {
        StyledText::plain(json_line(&line))
    } else {
        StyledText::verdict(end(found.ended), &words)
    };
    let out = if run.is_some() { arguments.out.as_ref() } else { None };
    arguments.saving.deliver(&words, recording.as_ref(), out)?;
    Ok(end(found.ended))
}

/// The output of `search --json`.
#[derive(Serialize)]
struct Line<'a> {
    format: &'static str,
    version: u32,
    found: bool,
    ended: &'static str,
    states: u64,
    steps: Vec<String>,
    violations: Vec<Broken>,
    recording: Option<&'a Recording>,
}

/// Returns the run that the search starts from: that of `--from` or `--state`, or a fresh cluster.
fn start(arguments: &SearchArgs) -> Result<Run, CliError> {
    let off = arguments.limits.rules();
    match (&arguments.from, &arguments.state) {
        (Some(path), _) => {
            let run = Run::replay(&recording(path)?)
                .map_err(|why| file_error(path, describe_recording_error(&why)))?;
            warn(&path.display().to_string(), run.start());
            at_rest(&run).map_err(|why| file_error(path, why))
        }
        (None, Some(state)) => {
            if state == "-" {
                check_outputs(&arguments.out, [&InputFile::new("-")])?;
            }
            let state = &read_state(state)?;
            let setup = Setup { rules_off: off, ..Setup::new(1, 1) };
            let run = Run::from_start(&setup, Start::State(wavetank::sim::notation::start_text(state)));
            let run =
                run.map_err(|why| CliError::Message(format!("--state: {}", describe_recording_error(&why))))?;
            warn("--state", run.start());
            at_rest(&run).map_err(CliError::Message)
        }
        (None, None) => {
            fresh(arguments.servers, off).map_err(|why| CliError::Message(describe_recording_error(&why)))
        }
    }
}

/// Builds the search's configuration from the arguments and the start state.
fn within(arguments: &SearchArgs, start: &Run) -> Result<Search, CliError> {
    let grain = arguments.limits.grain();
    let servers = start.world().servers();
    let leaders = start.checker().leaders().map(|(term, _)| term.0);
    let term = servers.iter().map(|server| server.node.term().0).chain(leaders).max().unwrap_or(0);
    let log = servers.iter().map(|server| server.node.log().last_index().0).max().unwrap_or(0);
    if term.max(log) > HIGHEST - 2 {
        return Err(CliError::Message(format!(
            "the start has term {term} and logs of {log} entries; a search can handle at most {}. Start earlier.",
            HIGHEST - 2
        )));
    }

    // Raise the default bounds, so that they leave room beyond the start state.
    let usual = Bounds::of(grain);
    let later = |at_start: u64, usual: u64| if at_start > 0 { usual.max(at_start + 2) } else { usual };
    let bounds =
        Bounds { term_max: later(term, usual.term_max), log_max: later(log, usual.log_max), ..usual };

    let count = servers.len() as u8;
    let fits = arguments.goal.fits(count).and_then(|()| arguments.goal.fits_search());
    fits.map_err(|why| CliError::Message(format!("--goal: {why}.")))?;
    Ok(arguments.limits.apply(Search {
        from: Model::of(start.world(), start.checker()),
        rules: start.world().rules(),
        bounds,
        ..Search::new(count, grain, arguments.goal.clone())
    }))
}

/// Replays a search's steps in the simulator, and appends a description of each to `text`. Servers that are
/// down in `states` crash at the end.
pub fn tell(
    start: Run,
    states: &[Shorthand],
    grain: Grain,
    steps: &[Gesture],
    text: &mut String,
) -> Result<Run, CliError> {
    let mut told = start.world().events();
    let mut number = 0;
    let again = arrive(start, states, grain, steps, |run, step| {
        number += 1;
        let _ = writeln!(text, "{number:>3}. {step}.");
        let scene = Scene::of(run);
        for event in run.events().iter().filter(|event| event.id.0 >= told) {
            let line = sentence(event, scene);
            if !matches!(line.kind, Kind::Network | Kind::Action | Kind::Disk) {
                let _ = writeln!(text, "     {line}");
            }
        }
        told = run.world().events();
    });
    let run = again.map_err(|why| {
        CliError::Message(format!(
            "the run that was found can't be replayed ({why}). This is a bug in wavetank."
        ))
    })?;

    for violation in run.violations() {
        let _ = writeln!(text, "{} was violated: {}", violation.property, violation.sentence);
    }
    Ok(run)
}

fn not_found(within: &Search, found: &Found) -> String {
    let steps = count(u64::from(found.progress.depth), "step");
    let (looked, bounds) = (explored(found), bounds(within));
    match found.ended {
        Ended::Exhausted => match flags(within, found) {
            Some(looser) => format!(
                "Not found: no run within these limits reaches the goal ({bounds}; {looked}).\nTo search further, \
                 use {looser}.\n"
            ),
            None => format!("Not found: no run reaches the goal, whatever the limits ({looked}).\n"),
        },
        Ended::Steps => format!(
            "Not found within {steps} ({bounds}; {looked}).\nA longer run may reach the goal; raise --max.\n"
        ),
        Ended::Cancelled => format!("Stopped by Ctrl-C. Not found within {steps} ({bounds}; {looked}).\n"),
        _ => {
            let memory = size(within.bytes_max);
            let tighter = flags(within, found).map_or(String::new(), |tighter| {
                format!("Tighter limits leave fewer states, so the search gets deeper; try {tighter}.\n")
            });
            format!(
                "Not found within {steps} ({bounds}; {looked}). The search used all of its memory ({memory}); raise \
                 --memory.\n{tighter}"
            )
        }
    }
}
