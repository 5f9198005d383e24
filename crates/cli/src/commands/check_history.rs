//! `wavetank check-history`: is a history of clients linearizable?

use crate::exit::{CliOutcome, CliResult, file_error};
use crate::formatting::{json_line, pluralise};
use crate::input_file::InputFile;
use crate::interrupt;
use crate::output_file::{OutputFile, print_beside};
use crate::overwrite_check::check_outputs;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::parse_size;
use crate::terminal::StyledTerminalText;
use clap::Args;
use serde::Serialize;
use wavetank_base::i18n::say;
use wavetank_check::linearizability::{
    LinearizabilityFailure, LinearizabilityLimits, LinearizabilityReport, LinearizabilityStopReason,
    LinearizabilityVerdict, judge,
};
use wavetank_explain::layout::history::HistoryChart;
use wavetank_interop::import::history::{ImportedHistory, read_from};
use wavetank_interop::import::printable;

#[derive(Args)]
pub struct CheckHistoryArgs {
    /// The history: Wavetank's, Jepsen's or Porcupine's; `-` is standard input
    #[arg(value_name = "FILE")]
    file: InputFile,
    /// The value that every key holds at the start, such as 0 [default: none]
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// Give up on a key after this many search steps [default: no limit]
    #[arg(long, value_name = "N")]
    steps: Option<u64>,
    /// Memory limit of the search, not counting the history itself
    #[arg(long, value_name = "SIZE", default_value = "256MB", value_parser = parse_size)]
    memory: u64,
    /// Print the result as one line of JSON, with the order that was found
    #[arg(long)]
    json: bool,
    /// Draw the operations with the order that was found, or the one that fits nowhere
    #[arg(long, value_name = "FILE")]
    svg: Option<OutputFile>,
}

/// The longest history, in bytes.
const BYTES_MAX: u64 = 256 << 20;
/// How many operations of an order are printed. The JSON has all of them.
const PRINTED_MAX: usize = 5;

pub fn check_history(arguments: &CheckHistoryArgs) -> CliResult {
    let history = {
        let text = arguments.file.read_text(BYTES_MAX)?;
        read_from(&text, arguments.initial.as_deref())
            .map_err(|why| file_error(&arguments.file, printable(&with_full_stop(&why))))?
    };
    check_outputs(&arguments.svg, [&arguments.file])?;

    let bounds =
        LinearizabilityLimits { steps: arguments.steps.unwrap_or(u64::MAX), bytes: arguments.memory };
    interrupt::enable_graceful_stop();
    let mut progress = ProgressLine::new();
    let judgement = judge(&history.history, bounds, |at| {
        progress.show(|| {
            let mib = at.bytes >> 20;
            let (keys, steps) = (pluralise(at.keys as u64, "key"), pluralise(at.steps, "step"));
            format!("{} of {keys} checked, {steps}, {mib} MiB", at.judged)
        });
        !interrupt::is_requested()
    });
    drop(progress);

    let stopped = judgement.keys.iter().any(|key| key.bound == Some(LinearizabilityStopReason::Stopped));
    let outcome = match judgement.verdict {
        LinearizabilityVerdict::Yes => CliOutcome::Success,
        LinearizabilityVerdict::No(_) => CliOutcome::Negative,
        LinearizabilityVerdict::Undecided if stopped => CliOutcome::Interrupted,
        LinearizabilityVerdict::Undecided => CliOutcome::LimitReached,
    };
    let words = if arguments.json {
        StyledTerminalText::plain(format_json(&history, &judgement, arguments))
    } else {
        StyledTerminalText::verdict(outcome, &format_text(&history, &judgement, arguments))
    };
    print_beside(&words, &arguments.svg)?;
    if let Some(path) = &arguments.svg {
        path.write_text(&HistoryChart::of_file(&history, &judgement).to_svg())?;
    }

    Ok(outcome)
}

/// Formats the verdict and the remarks as text.
fn format_text(
    history: &ImportedHistory,
    judgement: &LinearizabilityReport,
    arguments: &CheckHistoryArgs,
) -> String {
    let count = pluralise(history.places.len() as u64, "operation");
    let verdict = match &judgement.verdict {
        LinearizabilityVerdict::Yes => format!("{count}: linearizable.\n"),
        LinearizabilityVerdict::No(failure) => {
            format!("{count}: not linearizable.\n{}", describe_failure(history, failure))
        }
        LinearizabilityVerdict::Undecided => {
            format!("{count}: undecided.\n{}", describe_limits(judgement, arguments))
        }
    };
    remarks(history, judgement, arguments)
        .iter()
        .fold(verdict, |text, remark| text + &printable(remark) + "\n")
}

/// Returns notes on how the file was read, and on the initial values that a negative verdict assumes.
fn remarks(
    history: &ImportedHistory,
    judgement: &LinearizabilityReport,
    arguments: &CheckHistoryArgs,
) -> Vec<String> {
    let is_assumed =
        matches!(judgement.verdict, LinearizabilityVerdict::No(_)) && arguments.initial.is_none();
    let assumed =
        is_assumed.then(|| format!("{} If not, use --initial VALUE.", say!("history-assumed-empty")));
    history.remarks.iter().map(ToString::to_string).chain(assumed).collect()
}

fn describe_failure(history: &ImportedHistory, failure: &LinearizabilityFailure) -> String {
    let LinearizabilityFailure { key, of_key, order, nowhere, .. } = failure;
    let lines = |places: &[usize]| -> String {
        places.iter().map(|place| format!("  {}\n", history.describe(&history.history.0[*place]))).collect()
    };
    let mut text = format!("{}\n", history.sentence(failure));
    if let Some(from) = order.len().checked_sub(1).map(|last| (last + 1).saturating_sub(PRINTED_MAX)) {
        let last = if from > 0 { ", ending with" } else { "" };
        let (many, key) = (order.len(), printable(key));
        text += &format!(
            "The longest valid order found has {many} of the {of_key} operations on ‘{key}’{last}:\n"
        );
        text += &lines(&order[from..]);
    }

    if let [_, others @ ..] = &nowhere[..]
        && !others.is_empty()
    {
        text += "None of these operations fits next either:\n";
        text += &lines(&others[..others.len().min(PRINTED_MAX)]);
        if others.len() > PRINTED_MAX {
            text += &format!("  and {} more\n", others.len() - PRINTED_MAX);
        }
    }
    text
}

fn describe_limits(judgement: &LinearizabilityReport, arguments: &CheckHistoryArgs) -> String {
    let reached = |bound| {
        let keys: Vec<&str> = judgement
            .keys
            .iter()
            .filter(|key| key.bound == Some(bound))
            .map(|key| key.key.as_str())
            .collect();
        let more = keys.len().saturating_sub(PRINTED_MAX);
        let names: Vec<String> =
            keys.iter().take(PRINTED_MAX).map(|key| format!("‘{}’", printable(key))).collect();
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        (!keys.is_empty()).then(|| names.join(", ") + &more)
    };

    let steps = reached(LinearizabilityStopReason::Steps).map(|keys| {
        let steps = arguments.steps.unwrap_or(u64::MAX);
        let were = if steps == 1 { "step was" } else { "steps were" };
        format!("{steps} {were} not enough for {keys}. Raise --steps, or leave it out.\n")
    });
    let memory = reached(LinearizabilityStopReason::Memory).map(|keys| {
        let mb = arguments.memory / 1_000_000;
        format!("{mb} MB of memory was not enough for {keys}. Raise --memory.\n")
    });
    let stopped = reached(LinearizabilityStopReason::Stopped)
        .map(|keys| format!("Stopped before the search for {keys} was finished.\n"));

    let progress = judgement.progress;
    let judged = format!(
        "Linearizable so far: {} of {}, after {}.\n",
        progress.judged,
        pluralise(progress.keys as u64, "key"),
        pluralise(progress.steps, "step")
    );
    [steps, memory, stopped, Some(judged)].into_iter().flatten().collect()
}

/// The output of `check-history --json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct LinearizabilityResultJson<'a> {
    format: &'static str,
    version: u32,
    operations: usize,
    verdict: &'static str,
    sentence: Option<String>,
    keys: Vec<KeyLinearizabilityJson<'a>>,
    keys_judged: usize,
    steps: u64,
    remarks: Vec<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct KeyLinearizabilityJson<'a> {
    key: &'a str,
    order: Vec<usize>,
    fits_nowhere: Vec<usize>,
    bound: Option<&'static str>,
}

fn format_json(
    history: &ImportedHistory,
    judgement: &LinearizabilityReport,
    arguments: &CheckHistoryArgs,
) -> String {
    let in_file =
        |places: &[usize]| places.iter().filter_map(|at| history.places.get(*at).copied()).collect();
    let found = judgement.keys.iter().map(|of_key| KeyLinearizabilityJson {
        key: &of_key.key,
        order: in_file(&of_key.order),
        fits_nowhere: Vec::new(),
        bound: of_key.bound.map(|bound| match bound {
            LinearizabilityStopReason::Steps => "steps",
            LinearizabilityStopReason::Memory => "memory",
            LinearizabilityStopReason::Stopped => "interrupt",
        }),
    });
    let mut keys: Vec<KeyLinearizabilityJson> = found.collect();
    let (verdict, sentence) = match &judgement.verdict {
        LinearizabilityVerdict::Yes => ("linearizable", None),
        LinearizabilityVerdict::Undecided => ("undecided", None),
        LinearizabilityVerdict::No(failure) => {
            let LinearizabilityFailure { key, order, nowhere, .. } = failure;
            keys.push(KeyLinearizabilityJson {
                key,
                order: in_file(order),
                fits_nowhere: in_file(nowhere),
                bound: None,
            });
            ("notLinearizable", Some(history.sentence(failure)))
        }
    };

    let line = LinearizabilityResultJson {
        format: "wavetank-check-history",
        version: 1,
        operations: history.places.len(),
        verdict,
        sentence,
        keys,
        keys_judged: judgement.progress.judged,
        steps: judgement.progress.steps,
        remarks: remarks(history, judgement, arguments),
    };
    json_line(&line)
}

/// Adds a full stop to a sentence that lacks one.
fn with_full_stop(why: &str) -> String {
    if why.ends_with(['.', '?']) { why.into() } else { format!("{why}.") }
}
