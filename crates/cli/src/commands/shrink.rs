//! `wavetank shrink`: reduces a recording to a small one with the same violation or goal.

use crate::commands::run_recording::{collect_violations, format_violation};
use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::formatting::{json_line, pluralise};
use crate::input_file::InputFile;
use crate::interrupt;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::recording_files::{SaveRecordingArgs, describe_recording_error, read_recording};
use crate::shared_arguments::value_parsers::parse_goal;
use crate::terminal::{StyledTerminalText, print_diagnostic, print_report};
use clap::Args;
use serde::Serialize;
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_check::Property;
use wavetank_check::goal::Goal;
use wavetank_fuzz::{ShrinkError, SoughtViolationOrGoal, shrink};
use wavetank_scripts::run_report::{ViolationJson, violations_to_json};
use wavetank_timeline::Recording;

#[derive(Args)]
pub struct ShrinkArgs {
    /// The recording; `-` is standard input
    #[arg(value_name = "FILE")]
    file: InputFile,
    /// The property that must still be violated, such as ElectionSafety [default: the first one violated]
    #[arg(long, value_name = "PROPERTY", value_parser = parse_property)]
    property: Option<Property>,
    /// A goal that must still be reached, instead of a violation; see `wavetank help goals`
    #[arg(long, value_name = "GOAL", value_parser = parse_goal, conflicts_with = "property")]
    goal: Option<Goal>,
    /// Maximum number of recordings to try
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    replays: u32,
    /// Write the small recording to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    out: Option<OutputFile>,
    #[command(flatten)]
    saving: SaveRecordingArgs,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

/// Parses a property's name, ignoring case, spaces and hyphens.
fn parse_property(text: &str) -> Result<Property, String> {
    let plain =
        |name: &str| name.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_lowercase();
    let found = Property::ALL.into_iter().find(|property| plain(&property.word()) == plain(text));
    found.ok_or_else(|| {
        let all = Property::ALL.map(|property| format!("{property:?}"));
        format!("there is no such property; the properties are {}", all.join(", "))
    })
}

pub fn shrink_file(arguments: &ShrinkArgs) -> CliResult {
    let file = &arguments.file;
    let large = read_recording(file)?;
    check_outputs(&arguments.out, [file])?;
    let target = match (&arguments.goal, arguments.property) {
        (Some(goal), _) => {
            goal.fits_guests(large.start.has_guests()).map_err(|why| file_error(file, format!("{why}.")))?;
            SoughtViolationOrGoal::Goal(goal.clone())
        }
        (None, Some(property)) => SoughtViolationOrGoal::Property(property),
        (None, None) => SoughtViolationOrGoal::Any,
    };

    interrupt::enable_graceful_stop();
    let mut progress = ProgressLine::new();
    let shrunk = shrink(&large, &target, arguments.replays, |small, tried| {
        progress.show(|| format!("{tried} recordings tried; the smallest has {}", describe_size(small)));
        !interrupt::is_requested()
    });
    drop(progress);

    let shrunk = match shrunk {
        Ok(shrunk) => shrunk,
        Err(ShrinkError::Recording(why)) => return Err(file_error(file, describe_recording_error(&why))),
        Err(ShrinkError::CalledOff) => {
            return Err(CliError::Interrupted(
                "stopped by Ctrl-C in the first replay. Nothing was written.".into(),
            ));
        }
        Err(why @ ShrinkError::NotThere(_)) => {
            print_report(&if arguments.json {
                format_json(&large, None, 1, CliOutcome::Negative)
            } else {
                format!("{why}\n")
            })?;
            return Ok(CliOutcome::Negative);
        }
    };

    let small = shrunk.recording;
    let end = match shrunk.complete {
        true => CliOutcome::Success,
        false if shrunk.replays < arguments.replays => CliOutcome::Interrupted,
        false => CliOutcome::LimitReached,
    };
    if arguments.json {
        arguments.saving.print_and_save(
            &StyledTerminalText::plain(format_json(&large, Some(&small), shrunk.replays, end)),
            Some(&small),
            arguments.out.as_ref(),
        )?;
        return Ok(end);
    }

    let early = match end {
        CliOutcome::Interrupted => {
            format!("Stopped by Ctrl-C after {}.\n", pluralise(shrunk.replays.into(), "replay"))
        }
        CliOutcome::LimitReached => {
            "The limit of replays was reached. A higher --replays may give a smaller recording.\n".into()
        }
        _ => String::new(),
    };
    let Some(out) = &arguments.out else {
        // Without `--out`, the recording goes to standard output in place of a report.
        if !early.is_empty() {
            print_diagnostic(early.trim_end());
        }
        return arguments.saving.save(&small, &OutputFile::new("-")).map(|()| end);
    };

    let mut text = StyledTerminalText::plain(format!(
        "Shrunk from {} to {}.\n{early}",
        describe_size(&large),
        describe_size(&small)
    ));
    for (violation, events) in collect_violations(&small) {
        text.push_verdict(CliOutcome::Negative, &format_violation(&violation, &events));
    }
    arguments.saving.print_and_save(&text, Some(&small), Some(out))?;
    Ok(end)
}

/// Formats the output of `shrink --json`.
fn format_json(large: &Recording, small: Option<&Recording>, replays: u32, end: CliOutcome) -> String {
    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct ShrinkResultJson<'a> {
        format: &'static str,
        version: u32,
        ended: &'static str,
        replays: u32,
        actions_before: usize,
        violations: Vec<ViolationJson>,
        recording: Option<&'a Recording>,
    }
    let ended = match end {
        CliOutcome::Success => "complete",
        CliOutcome::Negative => "notThere",
        CliOutcome::LimitReached => "replays",
        CliOutcome::Interrupted => "interrupted",
    };
    let seen = small.map(collect_violations).unwrap_or_default();
    let violations = violations_to_json(seen.iter().map(|(violation, _)| violation));
    let actions_before = large.actions.len();
    json_line(&ShrinkResultJson {
        format: "wavetank-shrink",
        version: 1,
        ended,
        replays,
        actions_before,
        violations,
        recording: small,
    })
}

fn describe_size(recording: &Recording) -> String {
    let actions = pluralise(recording.actions.len() as u64, "action");
    let servers = pluralise(u64::from(recording.setup.servers), "server");
    format!("{actions} on {servers} in {}", LocalizedTextArgument::Time(recording.end.at_us))
}
