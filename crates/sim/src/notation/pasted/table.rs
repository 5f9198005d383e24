//! Turns tables into rows of text, with a mark for each empty cell.

use super::super::read_number;
use super::super::shorthand_parser::ANY;
use super::index_header::is_header_word;
use super::line_splitting::first_word;
use super::prose::{self, split_words};
use super::server_field_parser;

/// The placeholder for an empty cell.
pub(super) const GAP: &str = "_";

/// A line outside a table, or a table's row or column as `name: cell cell`.
pub(super) struct FlatLine {
    pub(super) text: String,
    /// The numbers of the lines that it is made of, its own first.
    pub(super) sources: Vec<usize>,
}

impl FlatLine {
    fn new(text: &str, sources: Vec<usize>) -> FlatLine {
        FlatLine { text: text.replace('\t', " ").replace('"', ""), sources }
    }

    pub(super) fn number(&self) -> usize {
        self.sources[0]
    }
}

/// The cells of a table's row, and the numbers of the lines that hold them.
#[derive(Clone)]
struct PastedTableRow<'a> {
    cells: Vec<&'a str>,
    sources: Vec<usize>,
}

/// Flattens the tables among numbered lines.
pub(super) fn flatten(lines: &[(usize, String)]) -> Vec<FlatLine> {
    let mut table = Vec::new();
    let mut flat = Vec::new();
    let mut delimiter = None;
    for (number, line) in lines {
        delimiter = delimiter.filter(|sign| is_csv_row(line, *sign)).or_else(|| find_csv_delimiter(line));
        let cells = delimiter.map(|sign| split_csv(line, sign)).or_else(|| cells(line));
        // A spreadsheet pads a title above the table with empty cells.
        let is_title = |cells: &[&str]| table.is_empty() && cells[1..].iter().all(|cell| cell.is_empty());
        match cells.filter(|cells| !is_title(cells)) {
            Some(cells) => table.push(PastedTableRow { cells, sources: vec![*number] }),
            None => {
                flat.extend(flatten_table(&std::mem::take(&mut table)));
                flat.push(FlatLine::new(line, vec![*number]));
            }
        }
    }
    flat.extend(flatten_table(&table));
    flat
}

/// Returns the delimiter of a line that begins a CSV table: a header such as `Server,1,2`, or a row such as `S1;1;2`.
fn find_csv_delimiter(line: &str) -> Option<char> {
    [',', ';', '\t'].into_iter().find(|sign| {
        let cells = split_csv(line, *sign);
        let is_header =
            cells.len() > 1 && split_words(cells[0]).all(is_header_word) && !cells[0].contains(':');
        let is_number = |cell: &&str| cell.is_empty() || read_number(cell).is_some();
        is_csv_row(line, *sign)
            && (is_header || *sign == ';' && !cells[1].is_empty() && cells[1..].iter().all(is_number))
    })
}

fn is_csv_row(line: &str, delimiter: char) -> bool {
    let cells = split_csv(line, delimiter);
    cells.len() > 1
        && !cells[0].trim_end_matches(':').contains([':', '[', '|'])
        && !prose::is_sentence(cells[0].split('(').next().unwrap_or_default())
        && !prose::is_question(line.trim_end_matches([delimiter, '"', ' ']))
}

/// Splits a line at each delimiter outside quotes and brackets.
fn split_csv(line: &str, delimiter: char) -> Vec<&str> {
    let mut is_quoted = false;
    let mut open = 0_usize;
    let cells = line.split(|sign| {
        match sign {
            '"' => is_quoted = !is_quoted,
            '(' | '[' | '{' => open += 1,
            ')' | ']' | '}' => open = open.saturating_sub(1),
            _ => {}
        }
        sign == delimiter && !is_quoted && open == 0
    });
    cells.map(|cell| cell.trim().trim_matches('"').trim()).collect()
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

fn flatten_table(table: &[PastedTableRow]) -> Vec<FlatLine> {
    let Some((head, body)) = table.split_first() else { return Vec::new() };
    let is_number = |cell: &&str| read_number(cell).is_some();
    let indexed = body.iter().take_while(|row| is_number(&row.cells[0])).count();
    let corner = head.cells[0].to_lowercase();
    let says_index = ["ind", "idx", "索引"].iter().any(|word| corner.contains(word));
    if indexed > 0 && says_index && !head.cells[1..].iter().any(is_number) {
        let (columns, rest) = table.split_at(1 + indexed);
        return transpose(columns).iter().chain(rest).map(flatten_row).collect();
    }
    let has_fields = head.cells[1..].iter().any(|cell| is_field(cell));
    let is_name = |cell: &&str| cell.contains(char::is_alphabetic);
    if !has_fields
        && !body.is_empty()
        && head.cells[1..].iter().all(is_name)
        && body.iter().all(|row| is_field(row.cells[0]))
    {
        return flatten_fields(&transpose(table));
    }
    let is_heading =
        |cell: &&str| prose::has_long_word(cell) && !cell.contains(|it: char| it.is_ascii_digit());
    // A single column holds the logs, unless it has only single digits.
    let has_fields_only =
        head.cells.len() > 2 || body.iter().all(|row| row.cells.get(1).is_some_and(|it| it.len() == 1));
    let has_headings = !body.is_empty() && has_fields_only && head.cells[1..].iter().all(is_heading);
    if !has_fields && !has_headings {
        return table.iter().map(flatten_row).collect();
    }
    flatten_fields(table)
}

/// Flattens a table whose first row says what each column holds.
fn flatten_fields(table: &[PastedTableRow]) -> Vec<FlatLine> {
    let Some((head, body)) = table.split_first() else { return Vec::new() };
    let indexes = Vec::from_iter(head.cells[1..].iter().copied().filter(|cell| read_number(cell).is_some()));
    let header = FlatLine::new(&format!("index: {}", indexes.join(" ")), head.sources.clone());
    let rows = body.iter().map(|row| {
        FlatLine::new(&with_fields(&head.cells, &row.cells), [&row.sources[..], &head.sources].concat())
    });
    (!indexes.is_empty()).then_some(header).into_iter().chain(rows).collect()
}

/// Turns a table with a column for each server into one with a row for each.
fn transpose<'a>(table: &[PastedTableRow<'a>]) -> Vec<PastedTableRow<'a>> {
    let sources: Vec<usize> = table.iter().map(|row| row.sources[0]).collect();
    let width = table.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let column = |at: usize| PastedTableRow {
        cells: table.iter().map(|row| row.cells.get(at).copied().unwrap_or_default()).collect(),
        sources: sources.clone(),
    };
    (0..width).map(column).filter(|column| column.cells.iter().any(|cell| !cell.is_empty())).collect()
}

fn flatten_row(row: &PastedTableRow) -> FlatLine {
    let name = row.cells[0];
    let filled = row.cells.iter().rposition(|cell| !cell.is_empty()).unwrap_or(0);
    let cells: Vec<&str> =
        row.cells[1..=filled].iter().map(|cell| if cell.is_empty() { GAP } else { cell }).collect();
    // Boxes around the entries have the name beside them or on a line of its own.
    let colon =
        if name.contains(':') || read_number(name).is_some() && row.cells.len() > 1 { "" } else { ":" };
    FlatLine::new(format!("{name}{colon} {}", cells.join(" ")).trim_start_matches(':'), row.sources.clone())
}

/// Whether a column heading names a server's field, such as its term or log.
fn is_field(heading: &str) -> bool {
    let word = first_word(heading);
    !heading.contains(|it: char| it.is_ascii_digit())
        && (server_field_parser::is_field(word)
            // Below “Last term” or “Last index”, numbers are no entries.
            || ["last", "length", "最后"].iter().any(|part| heading.to_lowercase().contains(part))
            || ["log", "logs", "entries", "日志"].contains(&word.to_lowercase().as_str()))
}

/// Whether a column holds entries. "Log length" and "Votes for S1?" do not.
fn is_log(heading: &str) -> bool {
    let heading = heading.split('(').next().unwrap_or_default().trim().to_lowercase();
    let is_index = heading.contains(|it: char| it.is_ascii_digit())
        && split_words(&heading).count() < 3
        && !heading.ends_with('?');
    let is_one_number = split_words(&heading).count() < 3
        && ["term", "index", "length", "len", "size", "索引", "长度"].iter().any(|it| heading.ends_with(it));
    is_index
        || !is_one_number && ["log", "entr", "terms", "日志"].iter().any(|word| heading.starts_with(word))
}

/// Flattens a row of a table that has columns for the role, the term or the commitIndex.
fn with_fields(head: &[&str], row: &[&str]) -> String {
    let mut fields = Vec::new();
    let mut log = Vec::new();
    // Cells beyond the header belong to its last column, as the entries of a log without quotes do.
    let headings = head.iter().chain(head.last().into_iter().cycle());
    for (heading, cell) in headings.zip(row).skip(1) {
        if is_log(heading) {
            log.push(if cell.is_empty() { GAP } else { cell });
        } else if !cell.is_empty() {
            fields.push(format!("{heading} {cell}"));
        }
    }

    let fields = if fields.is_empty() { String::new() } else { format!(" ({})", fields.join(", ")) };
    while log.last() == Some(&GAP) {
        log.pop();
    }
    if !head[1..].iter().any(|heading| is_log(heading)) {
        log.push(ANY[0]);
    }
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
