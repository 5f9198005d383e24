//! Finds the pattern that the servers' rows share, and tells whether a row fits it.

use super::super::read_terms;
use super::super::shorthand_parser::{ANY, EMPTY};
use super::left_aside::is_group;
use super::line_splitting::{first_word, signs_outside_brackets};
use super::prose::{self, split_numbers, split_words};
use super::server_field_parser;
use super::server_row::{self, LogEvidence, PastedServerRow};
use super::statement::split_at_name;

/// What the names of a series share: `Node 1` and `node-2` have the stem `node`, and count in numbers.
#[derive(Clone, PartialEq, Eq)]
struct NameSeries {
    stem: String,
    is_numbered: bool,
    /// `t = 500` is not in the series of A and B.
    has_small_letters: bool,
}

impl NameSeries {
    fn of(row: &PastedServerRow) -> Option<NameSeries> {
        let name = row.name();
        let before_number = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let is_numbered = before_number.len() < name.len();
        let stem = if is_numbered { before_number } else { strip_counting_letter(name)? };

        let bracket = if row.label.ends_with(')') { "(" } else { "" };
        let stem = format!("{bracket}{}", stem.trim_end_matches([' ', '-', '_', '#']).to_lowercase());
        let has_small_letters = name.ends_with(char::is_lowercase);
        Some(NameSeries { stem, is_numbered, has_small_letters })
    }
}

/// Returns what precedes the counting letter of `A`, `Node A`, `nodeA` or `节点A`.
fn strip_counting_letter(name: &str) -> Option<&str> {
    let (at, last) = name.char_indices().next_back()?;
    let stem = &name[..at];
    let is_apart = stem.chars().next_back().is_none_or(|before| {
        !before.is_alphanumeric() || last.is_ascii_uppercase() && !before.is_ascii_uppercase()
    });
    is_apart.then_some(stem)
}

/// How the servers' rows in a text are written.
pub(super) struct ServerRowPattern {
    /// `None` if the servers have free names, such as Alpha and Beta.
    series: Option<NameSeries>,
    /// Whether rows with free names have a sign between name and log.
    is_marked: bool,
    /// The words that begin names of two words, as in `Server 1`.
    shared_words: Vec<String>,
    /// The rows that fit, and are not just words.
    rows: Vec<PastedServerRow>,
}

impl ServerRowPattern {
    /// Finds the pattern with the most evidence among all parts of a text.
    pub(super) fn find(parts: &[&str]) -> ServerRowPattern {
        let shared_words = server_row::find_shared_words(parts);
        let mut pattern = ServerRowPattern { series: None, is_marked: false, shared_words, rows: Vec::new() };
        let (rows, wordy): (Vec<_>, Vec<_>) =
            parts.iter().map(|part| pattern.parse(part)).partition(may_be_server);
        // If no log can be read, the names still show which rows to offer.
        if rows.is_empty() {
            let named = Vec::from_iter(wordy.iter().filter(|row| has_name(row)).filter_map(NameSeries::of));
            pattern.series = named.windows(2).find(|pair| pair[0] == pair[1]).map(|pair| pair[0].clone());
            return pattern;
        }

        let series: Vec<Option<NameSeries>> = rows.iter().map(NameSeries::of).collect();
        let weigh = |counts: &dyn Fn(usize) -> bool| -> usize {
            (0..rows.len()).filter(|at| counts(*at)).map(|at| rows[at].evidence().weight()).sum()
        };

        // One name makes no series, unless it is one of ours.
        let is_series = |one: &&NameSeries| {
            one.stem == "s" || series.iter().flatten().filter(|other| other == one).count() > 1
        };
        let weigh_series = |one: &NameSeries| weigh(&|at| series[at].as_ref() == Some(one));
        let best = series.iter().flatten().filter(is_series).max_by_key(|one| weigh_series(one));

        // Headings have free names too, so those need twice the evidence.
        let weigh_others = |is_marked| {
            weigh(&|at| rows[at].is_marked() == is_marked && (best.is_none() || series[at].as_ref() != best))
        };
        let others = weigh_others(true).max(weigh_others(false));
        pattern.is_marked = weigh_others(true) == others;
        pattern.series = best.filter(|one| 2 * weigh_series(one) >= others).cloned();
        pattern.rows = rows.into_iter().filter(|row| pattern.fits(row)).collect();
        pattern
    }

    /// Parses a text by itself, to judge whether it is a server.
    pub(super) fn parse(&self, text: &str) -> PastedServerRow {
        server_row::read_alone(text, &self.shared_words)
    }

    pub(super) fn shared_words(&self) -> &[String] {
        &self.shared_words
    }

    /// Whether a row is written like the others. Its log may still be wrong.
    pub(super) fn fits(&self, row: &PastedServerRow) -> bool {
        if row.evidence() == LogEvidence::Words {
            return self.is_server_without_log(row);
        }
        let has_place = match &self.series {
            // L leads F1 and F2.
            Some(series) => self.is_in_series(row) || series.stem == "f" && row.name() == "L",
            None => row.is_marked() == self.is_marked && (row.has_colon || !prose::is_question(&row.text)),
        };
        may_be_server(row) && (has_place || is_named_by_role(row))
    }

    pub(super) fn is_in_series(&self, row: &PastedServerRow) -> bool {
        self.series.is_some() && NameSeries::of(row) == self.series
    }

    /// Whether a name with only words after it is a server that would be lost, and not the subject of a sentence.
    fn is_server_without_log(&self, row: &PastedServerRow) -> bool {
        let is_numbered = self.series.as_ref().is_some_and(|series| series.is_numbered);
        let is_short = split_words(&row.text).count() < 3 && !prose::is_sentence(&row.text);
        self.is_in_series(row)
            && has_name(row)
            && !self.rows.iter().any(|other| other.name().eq_ignore_ascii_case(row.name()))
            && !prose::is_question(&row.text)
            && (is_numbered || row.has_colon || is_short)
    }

    /// Whether a row that does not fit may still be meant as a server, so that skipping it would be a guess.
    pub(super) fn resembles(&self, row: &PastedServerRow) -> bool {
        let has_sign = row.is_marked() && [&EMPTY[..], &ANY, &["[]"]].concat().contains(&row.log.as_str());
        may_be_server(row)
            && (row.evidence() == LogEvidence::Entries || has_sign || self.begins_like_another(row))
    }

    /// Whether a row has a free name like the servers', but words in place of a log.
    pub(super) fn has_only_name_in_common(&self, row: &PastedServerRow) -> bool {
        self.series.is_none() && row.has_colon && has_name(row) && prose::has_long_word(first_word(&row.log))
    }

    /// Whether a row that fits may as well be a heading: neither its name nor its log shows that it is a server.
    /// Of the rows with free names or letters, only the outermost are in doubt.
    pub(super) fn is_doubtful(&self, row: &PastedServerRow, is_outermost: bool) -> bool {
        let numbers = |row: &PastedServerRow| -> Vec<u64> {
            split_numbers(&row.log).filter_map(|digits| digits.parse().ok()).collect()
        };
        let is_blank = row.evidence() == LogEvidence::Blank;
        let is_digit = row.log.len() == 1 && numbers(row).len() == 1;
        // `Round: 1` looks just like `Gamma: 1`, but not like `Gamma: [1]` or `Gamma (term 2): 1`.
        let is_bare_number =
            row.log.parse::<u64>().is_ok() && row.facts.is_empty() && !row.text.contains('[');
        if let Some(series) = &self.series {
            if self.is_in_series(row) {
                return is_outermost && is_bare_number && !series.is_numbered && !self.has_neighbour(row);
            }
            // `Leader: 2` beside S1 and S2 may name one of them.
            let may_name_server = is_digit && series.is_numbered && series.stem != "follower";
            return NameSeries::of(row).is_none() && (is_blank || may_name_server);
        }
        if !is_outermost || is_named_by_role(row) || is_group(row) {
            return false;
        }

        let lists = self.rows.iter().filter(|other| other.evidence() == LogEvidence::Entries);
        let highest = lists.flat_map(numbers).max();
        let is_far = |term: u64| highest.is_some_and(|highest| term > highest + 1);
        match numbers(row)[..] {
            [] => is_blank,
            [_] => is_bare_number || !row.text.contains('[') && !self.begins_like_another(row),
            // A date ends in a number far above all terms.
            [.., last] => row.evidence() != LogEvidence::Entries && is_far(last),
        }
    }

    /// Whether another row has the letter before or after this one's, which `Q` doesn't have beside A and B.
    fn has_neighbour(&self, row: &PastedServerRow) -> bool {
        let letter = |row: &PastedServerRow| row.name().chars().next_back().map_or(0, u32::from);
        let is_next = |other| letter(other).abs_diff(letter(row)) == 1;
        !row.name().ends_with(|it: char| it.is_ascii_alphabetic()) || self.rows.iter().any(is_next)
    }

    fn begins_like_another(&self, row: &PastedServerRow) -> bool {
        let first_term =
            |row: &PastedServerRow| read_terms(split_numbers(&row.log).next()?)?.first().copied();
        let own = first_term(row);
        own.is_some() && self.rows.iter().any(|other| other.label != row.label && first_term(other) == own)
    }

    /// The names of the servers that have a log in a row other than `text`.
    pub(super) fn list_names_outside<'a>(&'a self, text: &'a str) -> impl Iterator<Item = &'a str> {
        let has_log = |row: &PastedServerRow| row.has_colon || row.evidence() > LogEvidence::Status;
        self.rows
            .iter()
            .filter(move |row| has_log(row) && !text.contains(&row.text))
            .map(|row| row.label.as_str())
    }

    /// Whether a sentence tells of a server that has a row of its own, and so brings no new one.
    pub(super) fn is_story(&self, sentence: &str) -> bool {
        let is_row = self.is_in_series(&self.parse(sentence));
        let is_subject = |row: &PastedServerRow| {
            let before = split_at_name(sentence, &row.label).map(|(before, _)| before);
            before.is_some_and(|it| it.is_empty() || !is_row && split_numbers(it).next().is_none())
        };
        let has_colon = signs_outside_brackets(sentence).any(|(_, sign)| sign == ':');
        // "A" and "leader" are words, too.
        let mut named =
            self.rows.iter().filter(|row| row.has_colon && row.label != "A" && !is_named_by_role(row));
        prose::count_words(sentence) > 1 && !has_colon && named.any(is_subject)
    }

    /// The name of a server that fits, for messages.
    pub(super) fn example_name(&self) -> &str {
        self.rows.first().map_or("S1", |row| &row.label)
    }
}

/// Whether a row has a name, and more than words after it.
pub(super) fn may_be_server(row: &PastedServerRow) -> bool {
    has_name(row) && row.evidence() != LogEvidence::Words
}

fn has_name(row: &PastedServerRow) -> bool {
    let name = row.name();
    let is_spelled_as_name = name.starts_with(char::is_alphanumeric)
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_ #".contains(letter));
    let is_bare_number = !name.contains(char::is_alphabetic) && !row.has_colon && !row.label.starts_with('(');
    let last_word = split_words(name).last().unwrap_or_default();
    let is_label = server_field_parser::begins_with_unused_field(name)
        || server_field_parser::is_field(name.split(' ').next().unwrap_or_default())
        || server_field_parser::is_keyword(last_word);
    let is_heading = prose::has_heading_word(name);
    is_spelled_as_name && !is_bare_number && (is_named_by_role(row) || !is_label && !is_heading)
}

/// Whether a name is a role, as in `leader`, `old leader` or `Follower 2`. Such names stand beside any others.
fn is_named_by_role(row: &PastedServerRow) -> bool {
    let name = row.name().trim_end_matches(|letter: char| letter.is_ascii_digit());
    let last_word = split_words(name).filter(|word| word.len() > 1).last().unwrap_or_default();
    server_field_parser::parse_role(last_word).is_some()
}
