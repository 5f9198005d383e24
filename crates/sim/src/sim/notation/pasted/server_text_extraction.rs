//! Finds the text of each server among headings, bullets, remarks and prose.

use super::super::read_number;
use super::server_field_parser;
use super::table::{self, first_word};

/// The words that may label a header row of log indexes.
const INDEX_WORDS: [&str; 22] = [
    "index",
    "indexes",
    "indices",
    "idx",
    "logindex",
    "log",
    "logs",
    "entry",
    "entries",
    "slot",
    "position",
    "pos",
    "no",
    "number",
    "server",
    "servers",
    "node",
    "nodes",
    "索引",
    "日志",
    "日志索引",
    "节点",
];
/// The symbols that introduce a trailing remark.
const REMARK_SIGNS: [&str; 12] = ["<-", "<=", "←", "⬅", " //", " #", " -- ", "—", " - ", " – ", "->", "→"];

/// A pasted text, split into one row for each server.
pub(super) struct PastedClusterRows {
    /// The text of each server, and the remark after it.
    pub(super) rows: Vec<(String, String)>,
    /// The first number in the header row of indexes, if there is one.
    pub(super) first_index: Option<u64>,
    pub(super) ignored: Vec<String>,
}

pub(super) fn split(text: &str) -> PastedClusterRows {
    let plain = normalize_punctuation(text);
    let lines = table::flatten(plain.lines().filter(|line| !is_decoration(line)).collect());

    let mut layout = PastedClusterRows { rows: Vec::new(), first_index: None, ignored: Vec::new() };
    let mut heading = "";
    for (number, line) in lines.iter().enumerate() {
        let filled = table::mark_gaps(line, heading);
        let (text, remark) = split_remark(without_bullet(filled.trim()));
        let is_last = number + 1 == lines.len();
        if text.is_empty() || text.starts_with("# ") || text.starts_with("//") || is_prose(text) {
            layout.ignored.push(line.trim().into());
        } else if let Some(first) = first_index(text, &layout, is_last) {
            (layout.first_index, heading) = (Some(first), line);
        } else if let Some((row, _)) = layout.rows.last_mut()
            && let Some(more) = continuation(text, row)
        {
            *row = format!("{row}{} {more}", if row.contains(':') { "" } else { ":" });
        } else {
            for part in split_servers(text) {
                match first_index(part, &layout, false).filter(|_| part != text) {
                    Some(first) => layout.first_index = Some(first),
                    None => layout.rows.push((part.into(), String::new())),
                }
            }
            if let Some((_, last)) = layout.rows.last_mut() {
                *last = remark.into();
            }
        }
    }
    layout
}

/// Converts the punctuation of word processors and Chinese keyboards to ASCII, and strips Markdown.
fn normalize_punctuation(text: &str) -> String {
    let ascii = |letter: char| match letter {
        '\r' => '\n',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        '⟨' | '〈' => '<',
        '⟩' | '〉' => '>',
        '│' | '┃' | '║' => '|',
        '’' => '\'',
        '₀'..='₉' => char::from(b'0' + (u32::from(letter) - u32::from('₀')) as u8),
        '！'..='～' => char::from(b'!' + (u32::from(letter) - u32::from('！')) as u8),
        '\n' | '\t' => letter,
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    };

    let lines = text.split_inclusive('\n').filter(|line| !line.trim_start().starts_with("```"));
    let letters = lines.flat_map(str::chars).filter(|letter| !"\u{feff}\u{200b}`$\"“”".contains(*letter));
    letters.map(ascii).collect::<String>().replace("**", "")
}

/// Whether a line is empty or only a table border.
fn is_decoration(line: &str) -> bool {
    !line.contains(char::is_alphanumeric)
}

fn without_bullet(line: &str) -> &str {
    let Some((first, rest)) = line.split_once([' ', '\t']) else { return line };
    let is_numbered = first.strip_suffix(['.', ')']).and_then(read_number).is_some()
        && rest.trim_start().starts_with(char::is_alphabetic);
    let is_sign = first.chars().count() == 1 && "•·◦▪‣●○■-–*+>".contains(first);
    if is_numbered || is_sign { rest.trim_start() } else { line.trim_start_matches('•') }
}

/// Splits off a trailing remark, which begins with a symbol and a word. Before a number, an arrow or a dash
/// only separates entries.
fn split_remark(line: &str) -> (&str, &str) {
    let after = |at: usize| line[at..].trim_start_matches(|sign: char| " <=-←⬅/#—–>→".contains(sign));
    let is_remark = |at: &usize| {
        bracket_depth(&line[..*at]) == 0
            && line[..*at].ends_with(|last: char| !last.is_alphabetic())
            && after(*at).starts_with(|first: char| first.is_alphabetic() || first == '(')
            && !after(*at).contains(['/', ';'])
            && !server_field_parser::is_entry_term(first_word(after(*at)))
    };

    let signs = REMARK_SIGNS.iter().flat_map(|sign| line.match_indices(sign).map(|(at, _)| at));
    // A few words after a wide gap are a remark too.
    let is_words =
        |at: &usize| !line[*at..].contains([':', '[']) && line[*at..].split_whitespace().count() > 2;
    let gap = line.find("]   ").map(|at| at + 1).filter(is_words);
    signs.chain(gap).filter(is_remark).min().map_or((line, ""), |at| (line[..at].trim_end(), after(at)))
}

/// How many brackets are open at the end of a text.
pub(super) fn bracket_depth(text: &str) -> usize {
    text.matches(['(', '[', '{']).count().saturating_sub(text.matches([')', ']', '}']).count())
}

/// Whether a line is a sentence or a title, and so holds no log.
fn is_prose(line: &str) -> bool {
    let words: Vec<&str> = line.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let is_number = |word: &str| read_number(word).is_some();
    let is_title = |word: &&str| ["log", "logs", "state", "日志"].contains(&word.to_lowercase().as_str());
    let is_commands =
        ["cmd", "command", "commands", "op"].contains(&first_word(line).to_lowercase().as_str());
    let is_sentence = words.iter().filter(|word| word.chars().all(char::is_alphabetic)).count() >= 4
        && !words.iter().take(2).any(|word| word.contains(|it: char| it.is_ascii_digit()) && word.len() <= 3)
        && !words.windows(2).any(|pair| is_number(pair[0]) && is_number(pair[1]))
        && !line.trim_end_matches(':').contains([':', '[', '/']);
    is_commands || is_sentence || words.iter().all(is_title) && line.ends_with(':')
}

/// Returns the first number of a header row of indexes. A line is one if its numbers count up, and it is
/// labelled "index" or precedes all servers.
fn first_index(line: &str, layout: &PastedClusterRows, is_last: bool) -> Option<u64> {
    let words = line.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let (numbers, names): (Vec<&str>, Vec<&str>) = words.partition(|word| read_number(word).is_some());
    let names: Vec<String> = names.iter().map(|name| name.to_lowercase()).collect();

    let says_index = names.iter().any(|name| name.contains("ind") || name == "idx" || name.contains("索引"));
    let is_above = layout.rows.is_empty() && !is_last;
    // "Server 1: 2 3" is a server, and "Server | 1 | 2" a heading.
    let is_named =
        line.split_once(':').is_some_and(|(name, _)| name.contains(|it: char| it.is_ascii_digit()));
    let is_server =
        names.iter().any(|name| ["server", "node"].contains(&name.as_str())) && !line.contains(':');
    let is_heading = names.iter().all(|name| INDEX_WORDS.contains(&name.as_str()))
        && (says_index || is_above && !is_named && !is_server);

    let numbers: Vec<u64> = match numbers[..] {
        [digits] if "123456789".starts_with(digits) => vec![1],
        _ => numbers.into_iter().filter_map(read_number).collect(),
    };
    let counts_up = numbers.windows(2).all(|pair| pair[0] + 1 == pair[1]);
    numbers.first().copied().filter(|_| is_heading && counts_up)
}

/// Returns the text that `line` adds to the previous server, or `None` if it begins a new server.
fn continuation<'a>(line: &'a str, above: &str) -> Option<&'a str> {
    let word = first_word(line);
    let rest = line.trim_start()[word.len()..].trim_start_matches([':', '=', ' ']);
    let is_list = rest.split([' ', ',']).filter(|it| read_number(it).is_some()).count() > 1;
    let is_log = line.starts_with('[') && !line[1..].starts_with(char::is_alphabetic)
        || read_number(word).is_some() && !line.contains(':') && above.ends_with(':');

    match word.to_lowercase().as_str() {
        "term" | "terms" if is_list => Some(rest),
        "log" | "logs" | "entries" if !rest.starts_with(char::is_alphabetic) => Some(rest),
        _ => (is_log || server_field_parser::is_field(word)).then_some(line),
    }
}

/// Splits a line into servers. A comma separates servers only if a name follows it.
fn split_servers(line: &str) -> Vec<&str> {
    let is_name = |rest: &str| {
        let (rest, word) = (rest.trim_start(), first_word(rest));
        let is_bracketed = rest.starts_with('(') && rest[1..].starts_with(char::is_alphabetic);
        let word = if is_bracketed { first_word(&rest[1..]) } else { word };
        word.starts_with(char::is_alphabetic) && !server_field_parser::continues_row(word, rest)
    };

    let mut open = 0_usize;
    let mut parts = Vec::new();
    let mut start = 0;
    for (at, sign) in line.char_indices() {
        match sign {
            '(' | '[' | '{' => open += 1,
            ')' | ']' | '}' => open = open.saturating_sub(1),
            '/' | ';' | '|' | ',' if open == 0 && (sign != ',' || is_name(&line[at + 1..])) => {
                parts.push(&line[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }

    parts.push(&line[start..]);
    parts.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}
