//! Turns tables into rows of text, with a mark for each empty cell.

use super::super::read_number;
use super::server_field_parser;

/// The placeholder for an empty cell.
pub(super) const GAP: &str = "_";

pub(super) fn first_word(text: &str) -> &str {
    text.trim_start().split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default()
}

/// The lines, with each row of a table as `name: cell cell`.
pub(super) fn flatten(lines: Vec<&str>) -> Vec<String> {
    let mut table: Vec<Vec<&str>> = Vec::new();
    let mut flat = Vec::new();
    for line in lines {
        match cells(line) {
            Some(cells) => table.push(cells),
            None => {
                flat.extend(rows(std::mem::take(&mut table)));
                flat.push(line.replace('\t', " "));
            }
        }
    }
    flat.extend(rows(table));
    flat
}

/// The cells of a line, if it is a row of a table. A bar may also stand between two servers, and a tab for a space.
fn cells(line: &str) -> Option<Vec<&str>> {
    let trimmed = line.trim_matches(' ');
    if let Some((_, second)) = trimmed.split_once('|') {
        let inner = trimmed.strip_prefix('|').unwrap_or(trimmed);
        let cells: Vec<&str> = inner.strip_suffix('|').unwrap_or(inner).split('|').map(str::trim).collect();
        let word = first_word(second.trim_start().trim_start_matches('('));
        let has_servers = word.starts_with(char::is_alphabetic)
            && !server_field_parser::continues_row(word, second)
            && !word.eq_ignore_ascii_case("index");
        return (trimmed.starts_with('|') || !has_servers).then_some(cells);
    }

    let indented = line.trim_start().starts_with(char::is_alphabetic);
    let cells: Vec<&str> =
        if indented { line.trim_start() } else { line }.split('\t').map(str::trim).collect();
    (cells.len() > 2 && !cells[0].contains(':') && !cells[0].ends_with(' ')).then_some(cells)
}

fn rows(mut table: Vec<Vec<&str>>) -> Vec<String> {
    let Some(head) = table.first().cloned() else { return Vec::new() };
    let is_number = |cell: &&str| read_number(cell).is_some();
    if table.len() > 1
        && !head[1..].iter().any(is_number)
        && table[1..].iter().all(|row| is_number(&row[0]))
        && head[0].to_lowercase().contains("ind")
    {
        // The table has a column for each server: transpose it.
        let column = |at: usize| table.iter().map(|row| row.get(at).copied().unwrap_or_default()).collect();
        table = (0..head.len()).map(column).collect();
    } else if head[1..].iter().any(|cell| is_field(cell)) {
        return table[1..].iter().map(|row| with_fields(&head, row)).collect();
    }

    let cell = |cell: &&str| if cell.is_empty() { GAP.to_owned() } else { (*cell).to_owned() };
    let row = |row: &Vec<&str>| {
        let cells: Vec<String> = row[1..].iter().map(cell).collect();
        // Boxes around the entries have the name beside them or on a line of its own.
        let colon = if row[0].contains(':') || is_number(&row[0]) && row.len() > 1 { "" } else { ":" };
        format!("{}{colon} {}", row[0], cells.join(" ")).trim_start_matches(':').to_owned()
    };
    table.iter().map(row).collect()
}

/// Whether a column heading names a server's field, such as its term or log.
fn is_field(heading: &str) -> bool {
    let word = first_word(heading);
    !heading.contains(|it: char| it.is_ascii_digit())
        && (server_field_parser::is_field(word)
            || ["log", "logs", "entries", "日志"].contains(&word.to_lowercase().as_str()))
}

/// Flattens a row of a table that has columns for the role, the term or the commitIndex.
fn with_fields(head: &[&str], row: &[&str]) -> String {
    let (mut fields, mut log) = (Vec::new(), Vec::new());
    for (heading, cell) in head.iter().zip(row).skip(1) {
        let is_log = ["log", "entr", "日志"].iter().any(|word| heading.to_lowercase().starts_with(word));
        if is_log || heading.contains(|it: char| it.is_ascii_digit()) {
            log.push(if cell.is_empty() { GAP } else { cell });
        } else if !cell.is_empty() {
            fields.push(format!("{heading} {cell}"));
        }
    }

    let fields = if fields.is_empty() { String::new() } else { format!(" ({})", fields.join(", ")) };
    format!("{}{fields}: {}", row[0].trim_end_matches(':'), log.join(" "))
}

/// Inserts `_` under each index that the line skips, if its numbers are aligned with the heading's.
pub(super) fn mark_gaps(line: &str, heading: &str) -> String {
    let ends = |text: &str| -> Vec<usize> {
        let letters: Vec<char> = text.chars().chain([' ']).collect();
        (0..letters.len() - 1).filter(|at| letters[*at].is_ascii_digit() && letters[at + 1] == ' ').collect()
    };

    let columns = ends(heading);
    let own: Vec<usize> = ends(line).into_iter().filter(|at| Some(at) >= columns.first()).collect();
    let is_aligned = own.iter().all(|at| columns.contains(at));
    let is_gap = |at: usize| columns.contains(&at) && own.first() < Some(&at) && Some(&at) < own.last();
    let mark = |(at, letter)| if is_aligned && letter == ' ' && is_gap(at) { '_' } else { letter };
    line.chars().enumerate().map(mark).collect()
}
