//! `wavetank sheet`: answers typical exam questions about a cluster's logs.

use crate::exit::{CliError, CliOutcome, CliResult};
use crate::formatting::json_line;
use crate::state_argument::{read_state, refuse_state};
use crate::terminal::print_report;
use clap::Args;
use serde::Serialize;
use std::fmt::Write as _;
use wavetank_search::exam_questions::AnswerSheet;
use wavetank_sim::notation::ClusterStatePattern;

#[derive(Args)]
pub struct AnswerSheetArgs {
    /// The logs, such as "S1:L4 1122224 / S2 1113 / S3 11222" (`wavetank help states`), or a file with them; `-` is standard input
    #[arg(value_name = "STATE")]
    state: String,
    /// The size of the cluster; servers that were not typed may have any log [default: as typed, or larger if only that works]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
    servers: Option<u8>,
    /// Print the answers as one line of JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct AnswerSheetJson<'a> {
    format: &'static str,
    version: u32,
    state: &'a str,
    #[serde(flatten)]
    sheet: &'a AnswerSheet,
}

pub fn sheet(arguments: &AnswerSheetArgs) -> CliResult {
    let wrong = |why: String| CliError::Message(format!("the state: {why}."));
    let state = read_state(&arguments.state, None)?;
    let mut pattern =
        ClusterStatePattern::read_lenient(&state).map_err(|it| refuse_state("the state", it))?;
    if let Some(size) = arguments.servers {
        pattern = pattern
            .of_size(size)
            .ok_or_else(|| wrong(format!("it has more servers than --servers {size}")))?;
    }

    let sheet = &AnswerSheet::of(&pattern);
    let line = AnswerSheetJson { format: "wavetank-sheet", version: 1, state: &state, sheet };
    print_report(&if arguments.json { json_line(&line) } else { format_text(sheet) })?;
    Ok(CliOutcome::Success)
}

fn format_text(sheet: &AnswerSheet) -> String {
    let mut words = String::new();
    // Writing to a string never fails.
    for section in [sheet.reading()].into_iter().chain(sheet.sections()) {
        let _ = writeln!(words, "{}\n  {}\n", section.question, section.answers.join("\n  "));
    }
    let _ = writeln!(words, "{}", sheet.assumptions());
    if !sheet.steps.is_empty() {
        words += "`wavetank reach` prints the run that leads here.\n";
    }
    words
}
