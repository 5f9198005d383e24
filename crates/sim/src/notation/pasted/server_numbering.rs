//! Finds the servers that a text names, where names count up as S1, S2 or Node A, Node B do.

use super::super::read_number;
use super::prose;
use super::server_row::PastedServerRow;
use std::ops::Range;
use wavetank_raft::MAX_SERVERS;

/// Stems that stand for each other: "Server 4" is S4.
const COMMON_STEMS: [&str; 4] = ["s", "n", "server", "node"];
const RANGE_SIGNS: [&str; 10] = ["-", "–", "—", "~", "..", "...", "…", "to", "through", "到"];
const LIST_SIGNS: [&str; 4] = [",", "and", ", and", "&"];

/// How a text counts its servers. A server's *counter* is its number, or the place of its letter from 1.
pub(super) struct ServerNumbering {
    /// A label without its counter, in two parts.
    prefix: String,
    suffix: &'static str,
    /// `A` or `a`, if the names count in letters.
    first_letter: Option<u8>,
    /// The counters of the servers that have a row.
    rows: Vec<u64>,
}

impl ServerNumbering {
    /// Takes the rows of one series of names.
    pub(super) fn of<'a>(rows: impl Iterator<Item = &'a PastedServerRow>) -> Option<ServerNumbering> {
        let mut rows = rows.peekable();
        let first = rows.peek()?;
        let suffix = if first.label.ends_with(')') { ")" } else { "" };
        let label = first.label.trim_end_matches(')');
        let first_letter = match label.bytes().next_back()? {
            b'0'..=b'9' => None,
            b'A'..=b'Z' => Some(b'A'),
            b'a'..=b'z' => Some(b'a'),
            _ => return None,
        };

        let mut numbering = ServerNumbering { prefix: String::new(), suffix, first_letter, rows: Vec::new() };
        numbering.prefix = label[..numbering.find_counters(label).pop()?.1.start].into();
        numbering.rows = rows.filter_map(|row| Some(numbering.find_counters(row.name()).pop()?.0)).collect();
        Some(numbering)
    }

    pub(super) fn write_label(&self, counter: u64) -> String {
        let letter = self.first_letter.map(|first| char::from(first + ((counter - 1) % 26) as u8));
        format!("{}{}{}", self.prefix, letter.map_or(counter.to_string(), String::from), self.suffix)
    }

    pub(super) fn highest(&self) -> u64 {
        self.rows.iter().copied().max().unwrap_or(0)
    }

    /// Returns the counters of the servers that a text names, but that have no row.
    pub(super) fn list_missing(&self, text: &str) -> Vec<u64> {
        let mut named = self.list_named(text);
        named.retain(|counter| !self.rows.contains(counter));
        named
    }

    /// Returns the counters of the servers that a text names, also in a range such as `S3-S5`.
    pub(super) fn list_named(&self, text: &str) -> Vec<u64> {
        // Far from the rows, a name is something else, such as the word "I".
        let lowest = self.rows.iter().copied().min().unwrap_or(1);
        let reach = u64::from(MAX_SERVERS) - u64::from(self.first_letter.is_some());
        let is_near = |counter: u64| counter < lowest + reach && counter + reach > self.highest();

        let mut named: Vec<u64> = Vec::new();
        let mut end = 0;
        let mut is_plural = false;
        for (counter, place) in self.find_counters(text).into_iter().filter(|(counter, _)| is_near(*counter))
        {
            let before = &text[end..place.start];
            let without_stem = self.strip_stem(before).filter(|_| !self.is_other_letter(text, &place));
            let sign = without_stem.unwrap_or(before);
            // In `S3 - 4 5` and `S3,4,5`, the numbers are a log. In "servers 3, 4" and `S3,4,5:`, they are names.
            let link = sign.trim();
            let is_name = || match link {
                _ if without_stem.is_some() || link.contains(char::is_alphabetic) => true,
                "," => is_plural || text[place.end..].trim_start_matches(is_in_list).starts_with(':'),
                _ => link == sign,
            };
            match named.last().copied().filter(|last| *last < counter) {
                Some(last) if RANGE_SIGNS.contains(&link) && is_name() => named.extend(last + 1..=counter),
                Some(_) if LIST_SIGNS.contains(&link) && is_name() => named.push(counter),
                _ if without_stem.is_some() => named.push(counter),
                _ => continue,
            }
            is_plural |= before.ends_with("s ");
            end = place.end;
        }
        named
    }

    /// Returns the numbers or letters that end a word, each with its place.
    fn find_counters(&self, text: &str) -> Vec<(u64, Range<usize>)> {
        let bytes = text.as_bytes();
        let ends = (1..=bytes.len()).filter(|end| !bytes.get(*end).is_some_and(u8::is_ascii_alphanumeric));
        let read = |end: usize| match self.first_letter {
            Some(first) => {
                let counter = bytes[end - 1].checked_sub(first).filter(|place| *place < 26)? + 1;
                Some((counter.into(), end - 1..end))
            }
            None => {
                let start = end - bytes[..end].iter().rev().take_while(|it| it.is_ascii_digit()).count();
                Some((read_number(text.get(start..end)?)?, start..end))
            }
        };
        ends.filter_map(read).collect()
    }

    /// Returns what precedes a name, given the text before its counter.
    fn strip_stem<'a>(&self, before: &'a str) -> Option<&'a str> {
        const JOINERS: [char; 4] = [' ', '-', '_', '#'];
        let own = self.prefix.trim_end_matches(JOINERS).to_ascii_lowercase();
        if self.first_letter.is_none() && !own.contains(char::is_alphabetic) {
            return None;
        }

        let strip = |stem: &str| {
            // The `s` of "S1's 3 entries" is no stem.
            let is_word = stem.len() > 1;
            let before = if is_word { before.trim_end_matches(JOINERS) } else { before };
            let before =
                before.strip_suffix('s').filter(|_| is_word && !stem.ends_with('s')).unwrap_or(before);
            let (rest, last) = before.split_at_checked(before.len().checked_sub(stem.len())?)?;
            let is_apart =
                !stem.is_ascii() || !rest.ends_with(|it: char| it.is_ascii_alphanumeric() || it == '\'');
            (last.eq_ignore_ascii_case(stem) && is_apart).then_some(rest)
        };
        match COMMON_STEMS.contains(&own.as_str()) && self.first_letter.is_none() {
            true => {
                strip(&own).or_else(|| COMMON_STEMS.into_iter().filter(|it| it.len() > 1).find_map(strip))
            }
            false => strip(&own),
        }
    }

    /// Whether a bare letter is an article, a role after a colon, or counts questions, as in "D." and "Part D".
    fn is_other_letter(&self, text: &str, place: &Range<usize>) -> bool {
        let (before, after) = (text[..place.start].trim_end(), &text[place.end..]);
        let is_first = matches!(before, "" | "(");
        let next = prose::split_words(after).next().unwrap_or_default();
        let is_article = text[place.clone()].eq_ignore_ascii_case("a")
            && after.starts_with(' ')
            && !["is", "has", "and", "to"].contains(&next);
        !self.prefix.contains(char::is_alphabetic)
            && (is_first && after.starts_with(['.', ')'])
                || is_article
                || before.ends_with(':')
                || before.rsplit(' ').next().is_some_and(prose::has_heading_word))
    }
}

fn is_in_list(letter: char) -> bool {
    letter.is_ascii_digit() || ", ".contains(letter)
}
