//! Formats counts, durations, tables, JSON and shell words for reports.

use comfy_table::{CellAlignment, Row, Table, presets};
use serde::Serialize;
use std::path::is_separator;
use std::time::Duration;
use textwrap::core::display_width;
pub use wavetank_scripts::run_report::pluralise;

/// Returns a line that explains the first source such as `(D6.4)` in a text, if it has one.
pub fn explain_source(text: &str) -> Option<String> {
    let brackets = text.split('(').skip(1).filter_map(|rest| Some(rest.split_once(')')?.0));
    let mut sections = brackets.flat_map(|it| it.split([' ', ','])).filter_map(|it| it.strip_prefix('D'));
    let section =
        sections.find(|it| it.contains('.') && it.split('.').all(|part| part.parse::<u8>().is_ok()))?;
    Some(format!("  D{section} is section {section} of Ongaro's dissertation on Raft.\n"))
}

/// Formats a line of the user's, with carets below its middle part.
pub fn mark_fault(parts: [&str; 3]) -> String {
    // Tabs and line breaks would move the text away from the carets.
    let [before, fault, after] = parts.map(|part| part.replace(char::is_control, " "));
    let (indent, carets) = (" ".repeat(display_width(&before)), "^".repeat(display_width(&fault).max(1)));
    format!("  {before}{fault}{after}\n  {indent}{carets}")
}

/// Formats a duration in at most two units, such as `3 min 05 s`.
pub fn format_duration(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..60 => format!("{seconds} s"),
        seconds @ 60..3600 => format!("{} min {:02} s", seconds / 60, seconds % 60),
        seconds => format!("{} h {:02} min", seconds / 3600, seconds / 60 % 60),
    }
}

/// Serialises a result as one line of JSON.
pub fn json_line(result: &impl Serialize) -> String {
    serde_json::to_string(result).map_or_else(|why| why.to_string(), |line| line + "\n")
}

/// The command that starts Python. On Windows, `python3` is usually missing, or only opens the Store.
pub const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };

/// Quotes a word for the user's shell. It prefers double quotes, which all shells have.
pub fn quote_for_shell(word: &str) -> String {
    let is_plain =
        |letter: char| letter.is_alphanumeric() || is_separator(letter) || "-_.=:+@".contains(letter);
    if !word.is_empty() && word.chars().all(is_plain) {
        word.into()
    } else if cfg!(windows) {
        quote_for_windows(word)
    } else if word.contains(['"', '$', '`', '\\', '!']) {
        // Only a NUL can't be quoted, and no argument contains one.
        shlex::try_quote(word).unwrap_or_default().into_owned()
    } else {
        format!("\"{word}\"")
    }
}

/// On Windows, backslashes are escapes only before a quote, so only those are doubled.
fn quote_for_windows(word: &str) -> String {
    let double_last_backslashes = |part: &str| [part, &part[part.trim_end_matches('\\').len()..]].concat();
    let parts: Vec<String> = word.split('"').map(double_last_backslashes).collect();
    format!("\"{}\"", parts.join("\\\""))
}

/// Formats rows as columns without borders. `right_aligned` lists columns, counted from 0.
pub fn format_table(
    rows: impl IntoIterator<Item: Into<Row>>,
    right_aligned: impl IntoIterator<Item = usize>,
) -> String {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).add_rows(rows);
    for column in table.column_iter_mut() {
        column.set_padding((0, 2));
    }
    for index in right_aligned {
        if let Some(column) = table.column_mut(index) {
            column.set_cell_alignment(CellAlignment::Right);
        }
    }
    table.trim_fmt() + "\n"
}

/// The number of columns at which help and the manual are wrapped.
pub const HELP_WIDTH: usize = 80;
