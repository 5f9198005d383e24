//! `wavetank rules`: the rules that can be switched off.

use crate::exit::{CliOutcome, CliResult};
use crate::formatting::format_table;
use crate::terminal::print_report;
use wavetank::raft::Rule;

pub fn rules() -> CliResult {
    let rows = Rule::ALL
        .iter()
        .map(|rule| [rule.name().to_string(), rule.section().to_string(), rule.title().to_string()]);
    print_report(&format_table(rows, []))?;
    Ok(CliOutcome::Success)
}
