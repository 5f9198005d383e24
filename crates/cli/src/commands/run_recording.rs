//! `wavetank run`: replays a run, tells its story, and reports leaders, commits and violations.

mod source;

use crate::exit::{CliOutcome, CliResult, file_error, write_error};
use crate::formatting::{explain_source, format_table, json_line};
use crate::interrupt;
use crate::output_file::{OutputFile, print_beside};
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::recording_files::{
    RecordingReplayOptions, SaveRecordingArgs, describe_recording_error,
};
use crate::terminal::{StyledTerminalText, print_diagnostic};
use clap::Args;
use source::{ClusterArgs, RunSource};
use std::fmt::Write as _;
use std::io;
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_check::Violation;
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_interop::export::trace::TraceExporter;
use wavetank_interop::export::{
    EventReplayError, ReplayFinalState, ReplayListener, ReplayedEvent, replay_into,
};
use wavetank_scripts::run_report::{self, RunResultJson, ScriptFailure, Story};
use wavetank_scripts::what_if::tell_verdict;
use wavetank_sim::options::presets::describe_model;
use wavetank_sim::{Event, World};
use wavetank_timeline::{Recording, Run};

#[derive(Args)]
#[command(mut_arg("file", |file| file.help(FILE_HELP)))]
pub struct RunArgs {
    #[command(flatten)]
    source: RecordingReplayOptions,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Tell the story of a saved run too, as for an example or commands
    #[arg(long)]
    story: bool,
    /// Save the run to this file, which the page opens
    #[arg(long, short, value_name = "FILE")]
    out: Option<OutputFile>,
    /// Write the trace to this file, one line of JSON per event
    #[arg(long, value_name = "FILE")]
    trace: Option<OutputFile>,
    /// Print the run's digest, which is the same for equal runs
    #[arg(long)]
    digest: bool,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

const FILE_HELP: &str =
    "An example's name, a file of console commands, a saved run, or a link; `-` is standard input";

pub fn run(arguments: &RunArgs) -> CliResult {
    let file = &arguments.source.file;
    let outputs = || arguments.trace.iter().chain(&arguments.out);
    let tell_until = |failure: &ScriptFailure| {
        // A program that asks for JSON gets a whole result or none.
        if !arguments.json
            && let Some(story) = failure.format_story(|rows| format_table(rows, []))
        {
            // The line's error decides the exit code, even if nobody reads the story.
            let _ = print_beside(&StyledTerminalText::plain(story), outputs());
        }
    };
    let RunSource { recording, is_recorded, script } =
        source::read(&arguments.source, &arguments.cluster, tell_until)?;
    arguments.source.warn_of_unused_rules(&recording);
    check_outputs(outputs(), [file])?;
    for warning in script.iter().flat_map(|script| &script.warnings) {
        print_diagnostic(&format!("{}: {}", file.display(), run_report::format_warning(warning)));
    }
    let mut sink = arguments.trace.as_ref().map(OutputFile::create).transpose()?;

    let witness = ViolationCauseCollector {
        end_us: recording.end.at_us,
        cause_sentences: Vec::new(),
        progress: ProgressLine::new(),
    };
    let mut listeners = (sink.as_mut().map(TraceExporter::new), witness);
    let summary = replay_into(&recording, &mut listeners);
    let ViolationCauseCollector { cause_sentences: seen, .. } = listeners.1;
    let summary = summary.map_err(|why| match (why, &sink) {
        (EventReplayError::Recording(why), _) => file_error(file, describe_recording_error(&why)),
        (EventReplayError::Listener(why), Some(sink)) => sink.write_error(&why),
        (EventReplayError::Listener(why), None) => write_error(file, &why),
    })?;
    if let Some(sink) = sink {
        sink.finish()?;
    }

    if let Some(out) = &arguments.out {
        SaveRecordingArgs::default().save(&recording, out)?;
    }

    let told =
        (arguments.story || !is_recorded).then(|| Run::replay_keeping(&recording, run_report::EVENTS_MAX));
    let told = told.transpose().map_err(|why| file_error(file, describe_recording_error(&why)))?;
    let story = told.as_ref().map(|run| Story { run, script: script.as_ref() });
    let unmet = script.as_ref().and_then(|script| script.unmet.as_ref());
    let verdict = story.map(tell_verdict).unwrap_or_default();
    let words = if arguments.json {
        let ReplayFinalState { world, checker, digest, .. } = &summary;
        StyledTerminalText::plain(json_line(&RunResultJson::new(world, checker, *digest, story, verdict)))
    } else {
        let mut words = StyledTerminalText::plain(
            story.map(|it| it.format(|rows| format_table(rows, []))).unwrap_or_default(),
        );
        words.append(format_text(&recording, &summary, &seen, arguments.digest));
        if let Some(caveat) = arguments.cluster.preset.as_deref().and_then(describe_model) {
            let _ = writeln!(words, "{caveat}");
        }
        for sentence in verdict {
            let _ = writeln!(words, "{sentence}");
        }
        if let Some(unmet) = unmet {
            words.push_verdict(CliOutcome::Negative, &run_report::format_unmet(unmet));
        }
        words
    };
    print_beside(&words, outputs())?;
    let is_good = summary.checker.violations().is_empty() && unmet.is_none();
    Ok(if is_good { CliOutcome::Success } else { CliOutcome::Negative })
}

/// Describes the events behind each violation during a replay, while they are still in the trace.
struct ViolationCauseCollector {
    end_us: u64,
    /// For each violation, one sentence for each event that caused it.
    cause_sentences: Vec<Vec<String>>,
    progress: ProgressLine,
}

impl ReplayListener for ViolationCauseCollector {
    fn remembers(&self) -> usize {
        2000
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        while self.cause_sentences.len() < moment.checker.violations().len() {
            let violation = &moment.checker.violations()[self.cause_sentences.len()];
            self.cause_sentences.push(describe_causes(violation, moment));
        }
        let (now, end) = (moment.event.at_us, self.end_us);
        self.progress
            .show(|| format!("{} of {}", LocalizedTextArgument::Time(now), LocalizedTextArgument::Time(end)));
        interrupt::fail_if_interrupted()
    }
}

/// Describes the events that caused a violation, oldest first. Events that have left the trace are skipped.
fn describe_causes(violation: &Violation, moment: ReplayedEvent) -> Vec<String> {
    let scene = EventDescriptionContext { servers: moment.world.servers().len() as u8, trace: moment.trace };
    let events = violation.events.iter().filter_map(|&id| scene.event(id));
    let line = |event: &Event| {
        format!(
            "event {} at {}: {}",
            event.id.0,
            LocalizedTextArgument::Moment(event.at_us),
            sentence(event, scene)
        )
    };
    events.map(line).collect()
}

/// Replays a recording, and returns each violation with descriptions of the events that caused it.
pub fn collect_violations(recording: &Recording) -> Vec<(Violation, Vec<String>)> {
    let mut witness = ViolationCauseCollector {
        end_us: recording.end.at_us,
        cause_sentences: Vec::new(),
        progress: ProgressLine::new(),
    };
    // Callers pass a recording that was just made. Should it fail to replay, the list is empty.
    let summary = replay_into(recording, &mut witness);
    let violations = summary.map_or_else(|_| Vec::new(), |summary| summary.checker.violations().to_vec());
    violations.into_iter().zip(std::mem::take(&mut witness.cause_sentences)).collect()
}

/// Formats the result of a replay as text.
fn format_text(
    recording: &Recording,
    summary: &ReplayFinalState,
    seen: &[Vec<String>],
    digest: bool,
) -> StyledTerminalText {
    let ReplayFinalState { world, checker, .. } = summary;
    let mut text = StyledTerminalText::plain(run_report::format_totals(recording, world, checker));
    if digest {
        let _ = writeln!(text, "Digest {}.", summary.digest);
    }

    if checker.violations().is_empty() {
        text.push_verdict(CliOutcome::Success, run_report::describe_success(world));
    }
    for (number, violation) in checker.violations().iter().enumerate() {
        text.push_verdict(
            CliOutcome::Negative,
            &format_violation(violation, seen.get(number).map_or(&[], Vec::as_slice)),
        );
    }
    text
}

/// Formats a violation, with the values and events that caused it.
pub fn format_violation(violation: &Violation, events: &[String]) -> String {
    let property = violation.property;
    let mut text = run_report::describe_violation(violation);
    for event in events {
        let _ = writeln!(text, "  - {event}");
    }
    let _ = writeln!(text, "  {property} means: {}", property.sentence());
    text.extend(explain_source(&text));
    text
}
