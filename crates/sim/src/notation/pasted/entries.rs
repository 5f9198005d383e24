//! Rewrites each pasted log as a plain list of terms, which the shorthand parser can read.

use super::super::shorthand_parser::EMPTY;
use super::super::{read_number, read_terms, write_terms};
use super::line_account::PastedTextError;
use super::server_row::PastedServerRow;
use super::table::GAP;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Term;

/// What tables and slides put into a cell without an entry.
const GAPS: [&str; 7] = [GAP, "__", "-", "–", "—", ".", "∅"];

/// Rewrites the log of each row, and returns the index of the first entry. `heading` is the first number in
/// the header row of indexes, if there is one.
pub(super) fn rewrite_logs_as_terms(
    rows: &mut [PastedServerRow],
    heading: Option<u64>,
    notes: &mut Vec<LocalizedText>,
) -> Result<u64, PastedTextError> {
    let (logs, leftovers): (Vec<_>, Vec<_>) = rows.iter().map(|row| split_entries(&row.log)).unzip();
    let has_fields = |log: &Vec<PastedEntryFields>| {
        log.iter().any(|entry| entry.term.is_some())
            || log.iter().filter(|entry| entry.is_compound).count() > 1
    };
    if logs.iter().any(has_fields) {
        for ((row, log), leftover) in rows.iter().zip(&logs).zip(leftovers) {
            if let Some(text) = leftover.filter(|_| !log.is_empty()) {
                return Err(row.refuse(say!("error-state-mixed", part = row.text.as_str(), text)));
            }
        }
        return rewrite_fields(rows, &logs, heading, notes);
    }

    let lists: Vec<Vec<String>> = rows.iter().map(|row| plain_list_words(&row.log)).collect();
    let numbers = |list: &Vec<String>| list.iter().filter_map(|word| read_number(word)).collect::<Vec<_>>();
    let spaced: Vec<u64> = lists.iter().map(numbers).filter(|log| log.len() > 1).flatten().collect();
    // The shorthand writes a snapshot after a role, and never writes `[]`.
    let are_lists = rows.iter().any(|row| row.log.ends_with("[]"))
        || rows.iter().all(|row| row.log.starts_with('[') || !row.log.contains(is_digit));

    for (row, mut list) in rows.iter_mut().zip(lists) {
        // In `1(1) 1(2)`, the brackets may hold indexes or terms.
        let is_pair = |(at, _): (usize, &str)| row.log[..at].ends_with(|last: char| last.is_ascii_digit());
        if row.log.match_indices('(').any(is_pair) {
            return Err(row.refuse(say!("error-state-pairs", text = row.log.as_str())));
        }

        let is_gap = |word: &String| GAPS.contains(&word.as_str());
        while list.last().is_some_and(is_gap) {
            list.pop();
        }
        if let Some(at) = list
            .iter()
            .position(is_gap)
            .filter(|at| list[*at..].iter().any(|word| read_number(word).is_some()))
        {
            let index = heading.unwrap_or(1) + at as u64;
            return Err(row.refuse(say!("error-state-gap", server = row.label.as_str(), index)));
        }

        let is_single = numbers(&list).len() == 1;
        if let Some(word) =
            list.iter_mut().find(|word| is_single && word.len() > 1 && read_number(word).is_some())
        {
            disambiguate(word, &spaced, &row.label, notes);
        }

        // Brackets around one number are a snapshot, unless the logs are lists. Even then, `[12]` is unclear.
        let is_one_entry = are_lists && numbers(&list).iter().all(|term| *term < 10);
        let is_snapshot = row.log.contains('[')
            && (spaced.is_empty() && is_single && !is_one_entry
                || !row.log.contains(['|', ',', ' ']) && !row.log.trim_end_matches('.').ends_with(']')
                || row
                    .log
                    .split_once(']')
                    .is_some_and(|(_, after)| after.starts_with(|it: char| it.is_ascii_digit())));
        if !is_snapshot {
            row.log = list.join(" ");
        }
    }
    Ok(heading.unwrap_or(1))
}

/// The words of a plain list, without brackets, arrows and a final full stop.
fn plain_list_words(log: &str) -> Vec<String> {
    let cells = log.replace(", ", ",").replace(",,", &format!(",{GAP},"));
    let spaced = cells.replace("->", " ").replace(|sign| ",[](){}<>|→".contains(sign), " ");
    let mut words: Vec<String> = spaced.split_whitespace().map(String::from).collect();
    if let [word] = &words[..]
        && word.split('-').all(|term| read_number(term).is_some())
    {
        words = word.split('-').map(String::from).collect();
    }
    let is_list = words.iter().filter(|word| word.starts_with(|it: char| it.is_ascii_digit())).count() > 1;
    if let Some(last) = words.last_mut().filter(|last| is_list && last.len() > 1 && !last.ends_with("..")) {
        last.truncate(last.strip_suffix('.').unwrap_or(last).len());
    }
    words
}

/// Decides whether a lone `12` is one entry or two, when other logs have spaces between their terms. It is
/// one entry if that term is near the other logs' terms.
fn disambiguate(word: &mut String, spaced: &[u64], server: &str, notes: &mut Vec<LocalizedText>) {
    let (Some(number), Some(highest)) = (read_number(word), spaced.iter().max()) else { return };
    let is_log = read_terms(word).is_some_and(|terms| terms.is_sorted());
    let is_one = spaced.contains(&number) || number < highest + 10 && (*highest > 9 || !is_log);
    if is_log && !spaced.contains(&number) {
        let digits = word.chars().map(String::from).collect::<Vec<_>>().join(" ");
        notes.push(say!("state-ambiguous", server, word = word.as_str(), digits, is_one));
    }
    if is_one {
        word.push('.');
    }
}

/// An entry that is written with more than its term: `[2,1]`, `t1`, `1:x=3`.
struct PastedEntryFields {
    /// The number labelled as the term, as in `t2`.
    term: Option<u64>,
    index: Option<u64>,
    /// The numbers without a label.
    numbers: Vec<u64>,
    is_compound: bool,
    text: String,
}

/// Splits a log into entries: its innermost bracket groups if no number is outside them, and otherwise its
/// words. Also returns a piece that belongs to no entry and is no command, if there is one.
fn split_entries(log: &str) -> (Vec<PastedEntryFields>, Option<String>) {
    let mut log = log.to_lowercase().replace("<-", "=").replace("->", " ");
    // Keep the sign of a labelled term apart from a hyphen, as in `term-1`.
    for label in ["term: -", "term = -", "term:-", "term=-", "term -"] {
        log = log.replace(label, "t:-");
    }
    for (long, short) in [("term", "t"), ("index", "i"), ("idx", "i")] {
        for sign in [": ", " = ", ":", "=", " ", ""] {
            log = log.replace(&format!("{long}{sign}"), short);
        }
    }

    let log = with_indexes_in_brackets(&log);
    let mut groups = Vec::new();
    let mut outside = String::new();
    // A group that looks like an entry, and not like the arguments of a command.
    let mut entry_group = None;
    for piece in log.split_inclusive([')', ']', '}', '>']) {
        let open = piece.rfind(['(', '[', '{', '<']).filter(|_| piece.ends_with([')', ']', '}', '>']));
        outside.push_str(&piece[..open.unwrap_or(piece.len())]);
        outside.push(' ');
        if let Some(at) = open {
            let group = &piece[at + 1..piece.len() - 1];
            let is_entry = !group.trim_start_matches('t').contains(char::is_alphabetic)
                && group.contains(is_digit)
                && !piece[..at].ends_with(char::is_alphabetic);
            entry_group = entry_group.or(is_entry.then_some(&piece[at..]));
            groups.push(group);
        }
    }

    let is_one_list = matches!(groups[..], [one] if one.matches(':').count() > 1 || one.matches('.').count() > 1
        || one.split([',', ' ']).filter(|word| super::server_field_parser::is_entry_term(word)).count() > 1);
    let text = if is_one_list { groups[0] } else { &outside };
    let sign = find_unread_sign(&outside).or_else(|| find_unread_sign(text));
    if !is_one_list && !outside.contains(is_digit) {
        let entries = groups.into_iter().filter(|group| !group.trim().is_empty());
        return (entries.map(|it| fields(it, true)).collect(), sign.map(String::from));
    }

    let other_entry = if is_one_list {
        outside.split_whitespace().find(|word| word.contains(is_digit))
    } else {
        entry_group
    };
    let words = text.split([' ', ',', '[', ']']).filter(|word| word.contains(is_digit));
    // A command in brackets after each term makes the entries compound, too.
    let has_commands = groups.iter().filter(|group| group.contains(char::is_alphabetic)).count() > 1;
    (words.map(|word| fields(word, has_commands)).collect(), other_entry.or(sign).map(String::from))
}

fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

/// Finds a role letter before the entries, or a sign for a missing or unknown entry among them.
fn find_unread_sign(text: &str) -> Option<&str> {
    let words = || text.split([' ', ',', '[', ']']).filter(|word| !word.is_empty());
    let role = words().next().filter(|word| ["l", "c", "p", "x"].contains(word));
    role.or_else(|| {
        words().find(|word| *word == GAP || word.contains(['?', '*', '…']) || word.contains(".."))
    })
}

/// Turns `e3(t2)` into `(i3,t2)`.
fn with_indexes_in_brackets(log: &str) -> String {
    let rewrite = |piece: &str| {
        let before = piece.strip_suffix("(t")?;
        let (rest, index) = before.split_at(before.trim_end_matches(|it: char| it.is_ascii_digit()).len());
        (!index.is_empty()).then(|| format!("{}(i{index},t", rest.trim_end_matches(['e', 'i'])))
    };
    log.split_inclusive('t').map(|piece| rewrite(piece).unwrap_or_else(|| piece.into())).collect()
}

fn fields(text: &str, is_group: bool) -> PastedEntryFields {
    let is_spaced = !text.contains([',', ':', ';']) && !text.contains(char::is_alphabetic)
        || text.starts_with(['t', 'i']);
    let parts = text.split(|sign| ",:;.@-/".contains(sign) || is_spaced && sign == ' ').map(str::trim);
    let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
    let named = |letter| parts.iter().find_map(|part| read_number(part.strip_prefix(letter)?));
    PastedEntryFields {
        term: named('t').or_else(|| read_number(text.strip_prefix('i')?.split_once('t')?.1)),
        index: named('i'),
        numbers: parts.iter().filter_map(|part| read_number(part)).collect(),
        is_compound: is_group || parts.len() > 1,
        text: text.into(),
    }
}

fn rewrite_fields(
    rows: &mut [PastedServerRow],
    logs: &[Vec<PastedEntryFields>],
    heading: Option<u64>,
    notes: &mut Vec<LocalizedText>,
) -> Result<u64, PastedTextError> {
    // Finds the first value of a column that counts up in every log, and so may hold the indexes.
    let start_of = |column: &dyn Fn(&PastedEntryFields) -> Option<u64>| {
        let first = column(logs.iter().flatten().next()?)?;
        let counts_up =
            |log: &Vec<PastedEntryFields>| (first..).zip(log).all(|(index, it)| column(it) == Some(index));
        logs.iter().all(counts_up).then_some(first)
    };

    let [left, right] = [0, 1].map(|at| start_of(&|entry| entry.numbers.get(at).copied()));
    let is_pair = |entry: &&PastedEntryFields| entry.term.is_none() && entry.numbers.len() > 1;
    let pair = logs.iter().enumerate().find_map(|(at, log)| Some((at, log.iter().find(is_pair)?)));
    let (column, first_index) = match (pair, left, right) {
        (None, ..) => {
            let beside_term = |entry: &PastedEntryFields| entry.term.and(entry.numbers.first().copied());
            (0, start_of(&|entry| entry.index.or(beside_term(entry))))
        }
        (Some(_), Some(left), Some(right)) if left == right => (0, Some(left)),
        (Some(_), Some(first), None) => (1, Some(first)),
        (Some(_), None, Some(first)) => (0, Some(first)),
        (Some((at, pair)), ..) => {
            return Err(rows[at].refuse(say!("error-state-pairs", text = pair.text.as_str())));
        }
    };
    if pair.is_some() && left != right {
        notes.push(say!("state-pairs", index_first = column == 1));
    }

    for (row, log) in rows.iter_mut().zip(logs) {
        let indexes = (first_index.or(heading).unwrap_or(1)..).zip(log);
        if let Some((index, _)) =
            indexes.clone().find(|(index, entry)| entry.index.is_some_and(|own| own != *index))
        {
            return Err(row.refuse(say!("error-state-gap", server = row.label.as_str(), index)));
        }

        let term = |entry: &PastedEntryFields| {
            // `numbers` holds no signs, so check the fields for index and term. A later value may be negative.
            let fields = entry.text.split([',', ':', ';']).map(str::trim);
            let is_negative = fields.take(2).any(super::server_field_parser::starts_negative);
            let unlabelled = if is_negative { None } else { entry.numbers.get(column).copied() };
            let term = entry.term.or(unlabelled).filter(|term| *term > 0);
            term.map(Term)
                .ok_or_else(|| say!("error-state-log", part = row.text.as_str(), text = entry.text.as_str()))
        };
        let terms: Vec<Term> =
            log.iter().map(term).collect::<Result<_, _>>().map_err(|why| row.refuse(why))?;
        let bare = row.log.trim_matches(|sign| "[](){} ".contains(sign));
        if !terms.is_empty() || bare.is_empty() || EMPTY.contains(&bare) {
            row.log = write_terms(&terms);
        }
    }
    Ok(first_index.or(heading).unwrap_or(1))
}
