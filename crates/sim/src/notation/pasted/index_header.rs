//! Recognises the row of log indexes above the servers.

use super::super::read_number;
use super::prose::split_words;

/// The words that may label a header row of log indexes.
const INDEX_WORDS: [&str; 24] = [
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
    "服务器",
    "name",
];

/// Whether a word may stand in the first cell of a table's header.
pub(super) fn is_header_word(word: &str) -> bool {
    INDEX_WORDS.contains(&word.to_lowercase().as_str())
}

/// Returns the first number of a header row of indexes. A line is one if its numbers count up, and it is
/// labelled "index" or `is_above` all servers.
pub(super) fn read_first_index(line: &str, is_above: bool) -> Option<u64> {
    let (numbers, names): (Vec<&str>, Vec<&str>) =
        split_words(line).partition(|word| read_number(word).is_some());
    let names: Vec<String> = names.iter().map(|name| name.to_lowercase()).collect();

    let says_index = names.iter().any(|name| name.contains("ind") || name == "idx" || name.contains("索引"));
    // "Server 1: 2 3" is a server, and "Server | 1 | 2" a heading.
    let is_named =
        line.split_once(':').is_some_and(|(name, _)| name.contains(|it: char| it.is_ascii_digit()));
    let is_server = !line.contains(':')
        && names.iter().any(|name| ["server", "node", "服务器", "节点"].contains(&name.as_str()));
    let is_heading =
        names.iter().all(|name| is_header_word(name)) && (says_index || is_above && !is_named && !is_server);
    // "2.3", "2/3" and "2-3" number a section or a page, and "-1" is no index.
    let is_joined = line.split(['.', '/', '-', '−']).skip(1).any(|rest| {
        let rest = if says_index || !line.contains('/') { rest } else { rest.trim_start() };
        rest.starts_with(|first: char| first.is_ascii_digit())
    });

    // With an empty cell, it is not clear where the indexes begin.
    let has_gap = line.contains(" _ ");

    let numbers: Vec<u64> = match numbers[..] {
        [digits] if "123456789".starts_with(digits) && (says_index || digits.len() > 2) => vec![1],
        // A single number is more likely that of a question or a page.
        [_] if !(says_index && is_above) => return None,
        _ => numbers.into_iter().filter_map(read_number).collect(),
    };
    let counts_up = numbers.windows(2).all(|pair| pair[0] + 1 == pair[1]);
    numbers.first().copied().filter(|_| is_heading && counts_up && !is_joined && !has_gap)
}
