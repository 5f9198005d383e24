//! `wavetank export`: replays a run, and writes it in another program's format.

use crate::arguments::recording::{Source, describe_recording_error};
use crate::arguments::values::time;
use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::terminal::complain;
use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use std::io;
use wavetank::export::{Form, Listener, Moment, TellError, tell};
use wavetank::i18n::Arg;
use wavetank::sim::World;
use wavetank::timeline::Recording;

#[derive(Args)]
pub struct ExportArgs {
    #[command(flatten)]
    source: Source,
    /// Output format
    #[arg(long, value_parser = form(), value_name = "FORMAT")]
    to: Form,
    /// Begin at this time, such as 10s or 1500ms: only for Mermaid and PlantUML
    #[arg(long, value_name = "TIME", value_parser = time)]
    from: Option<u64>,
    /// Write to this file
    #[arg(short, long, value_name = "FILE", default_value = "-")]
    out: OutputFile,
}

/// Reads the name of a format, and lists them all in the help.
fn form() -> impl TypedValueParser<Value = Form> {
    let value = |form: Form| PossibleValue::new(form.file().0).help(form.about().to_string());
    let named = |name: String| Form::ALL.into_iter().find(|form| form.file().0 == name);
    PossibleValuesParser::new(Form::ALL.map(value)).try_map(move |name| named(name).ok_or("no such format"))
}

pub fn export(arguments: &ExportArgs) -> CliResult {
    let file = &arguments.source.file;
    let recording = arguments.source.recording()?;
    let form = match (arguments.to, arguments.from) {
        (form, None) => form,
        (Form::Sequence { dialect, .. }, Some(from_us)) => Form::Sequence { dialect, from_us },
        (_, Some(_)) => {
            let why = "--from is only for --to mermaid and --to plantuml. Remove it.";
            return Err(CliError::Message(why.into()));
        }
    };
    if let Some(why) = form.objection(&recording) {
        return Err(file_error(file, why));
    }

    check_outputs([&arguments.out], [file])?;
    let mut sink = arguments.out.create()?;
    let done = {
        let (mut out, remark) = (&mut sink, |remark| complain(&String::from(remark)));
        let watch = Watch { end_us: recording.end.at_us, progress: ProgressLine::new() };
        tell(&recording, &mut (form.writer(&mut out, &remark), watch)).map(drop)
    };
    match done {
        Ok(()) => sink.finish().map(|()| CliOutcome::Success),
        Err(TellError::Recording(why)) => Err(file_error(file, describe_recording_error(&why))),
        Err(TellError::Listener(why)) => Err(sink.trouble(&why)),
    }
}

/// Shows the progress of an export, and stops it on Ctrl-C.
struct Watch {
    end_us: u64,
    progress: ProgressLine,
}

impl Listener for Watch {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: Moment) -> io::Result<()> {
        let (now, end) = (moment.event.at_us, self.end_us);
        self.progress.show(|| format!("{} of {}", Arg::Time(now), Arg::Time(end)));
        interrupt::go_on()
    }
}
