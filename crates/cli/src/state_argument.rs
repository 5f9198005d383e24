//! Reads a STATE argument: the state itself, a file that holds it, or `-` for standard input.

use crate::exit::CliError;
use crate::formatting::mark_fault;
use crate::input_file::InputFile;
use crate::output_file::OutputFile;
use crate::overwrite_check::check_outputs;
use wavetank_base::i18n::say;
use wavetank_sim::notation::StateRefusal;

/// The longest state in a file, in bytes.
const STATE_MAX: u64 = 100_000;

/// Returns the text of the state. Fails if `output` would overwrite its file.
pub fn read_state(argument: &str, output: Option<&OutputFile>) -> Result<String, CliError> {
    let input = InputFile::new(argument);
    // No state looks like `logs.txt`, so that is reported as a missing file.
    let extension = input.extension().and_then(|extension| extension.to_str());
    let is_file_name = !argument.contains([' ', ':', '\n'])
        && extension.is_some_and(|extension| extension.starts_with(char::is_alphabetic));
    if !input.is_stdin() && !input.exists() && !is_file_name {
        return Ok(argument.into());
    }

    check_outputs(output, [&input])?;
    input.read_text(STATE_MAX)
}

/// Says why a state was refused, marks the place, and lists the rows that were understood.
pub fn refuse_state(argument: &str, refusal: StateRefusal) -> CliError {
    let mut text = format!("{argument}: {}.", refusal.why);
    if let Some([before, fault, after]) = refusal.place {
        text += &format!("\n{}", mark_fault([&before, &fault, &after]));
    }
    if !refusal.understood.is_empty() {
        text += &format!("\n{}\n  {}", say!("state-understood"), refusal.understood.join("\n  "));
    }
    CliError::Message(text)
}
