//! `wavetank export`: replays a run, and writes it in another program's format.

use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::recording_files::{RecordingReplayOptions, describe_recording_error};
use crate::shared_arguments::value_parsers::parse_time_us;
use crate::terminal::print_diagnostic;
use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use std::io;
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_interop::export::{EventReplayError, ExportFormat, ReplayListener, ReplayedEvent, replay_into};
use wavetank_sim::World;
use wavetank_timeline::Recording;

#[derive(Args)]
pub struct ExportArgs {
    #[command(flatten)]
    source: RecordingReplayOptions,
    /// Output format
    #[arg(long, visible_alias = "format", value_parser = format_parser(), value_name = "FORMAT")]
    to: ExportFormat,
    /// Begin at this time, such as 10s or 1500ms: only for Mermaid and PlantUML
    #[arg(long, value_name = "TIME", value_parser = parse_time_us)]
    from: Option<u64>,
    /// Write to this file
    #[arg(short, long, value_name = "FILE", default_value = "-")]
    out: OutputFile,
}

/// Reads the name of a format, and lists them all in the help.
fn format_parser() -> impl TypedValueParser<Value = ExportFormat> {
    let value = |form: ExportFormat| PossibleValue::new(form.file().0).help(form.description().to_string());
    let named = |name: String| ExportFormat::ALL.into_iter().find(|form| form.file().0 == name);
    PossibleValuesParser::new(ExportFormat::ALL.map(value))
        .try_map(move |name| named(name).ok_or("no such format"))
}

pub fn export(arguments: &ExportArgs) -> CliResult {
    let file = &arguments.source.file;
    let recording = arguments.source.read_recording()?;
    let form = match (arguments.to, arguments.from) {
        (form, None) => form,
        (ExportFormat::Sequence { dialect, .. }, Some(from_us)) => {
            ExportFormat::Sequence { dialect, from_us }
        }
        (_, Some(_)) => {
            let why = "--from is only for --to mermaid and --to plantuml. Remove it.";
            return Err(CliError::Message(why.into()));
        }
    };
    if let Some(why) = form.unsupported_reason(&recording) {
        return Err(file_error(file, why));
    }

    check_outputs([&arguments.out], [file])?;
    let mut sink = arguments.out.create()?;
    let done = {
        let (mut out, remark) = (&mut sink, |remark| print_diagnostic(&String::from(remark)));
        let watch = ExportProgressListener { end_us: recording.end.at_us, progress: ProgressLine::new() };
        replay_into(&recording, &mut (form.writer(&mut out, &remark), watch)).map(drop)
    };
    match done {
        Ok(()) => sink.finish().map(|()| CliOutcome::Success),
        Err(EventReplayError::Recording(why)) => Err(file_error(file, describe_recording_error(&why))),
        Err(EventReplayError::Listener(why)) => Err(sink.write_error(&why)),
    }
}

/// Shows the progress of an export, and stops it on Ctrl-C.
struct ExportProgressListener {
    end_us: u64,
    progress: ProgressLine,
}

impl ReplayListener for ExportProgressListener {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let (now, end) = (moment.event.at_us, self.end_us);
        self.progress
            .show(|| format!("{} of {}", LocalizedTextArgument::Time(now), LocalizedTextArgument::Time(end)));
        interrupt::fail_if_interrupted()
    }
}
