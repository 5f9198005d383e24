//! Says where a text was refused, in the user's own spelling. The reader itself works on tidied rows.

use super::super::{ServerPattern, write_terms};
use super::line_account::PastedTextError;
use super::normalization::{normalize_letter, trim};
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_base::spelling::shortened;
use wavetank_raft::{RoleName, Term};

/// The most characters that are shown before, in and after a marked place.
const SHOWN_MAX: usize = 36;

/// Why a typed state was refused, and how to go on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StateRefusal {
    /// A clause that names the cause.
    pub why: String,
    /// The user's line before, at and after the fault.
    pub place: Option<[String; 3]>,
    /// A row for each server that was found, with `?` for a log that was not understood.
    pub understood: Vec<String>,
}

impl From<String> for StateRefusal {
    fn from(why: String) -> StateRefusal {
        StateRefusal { why, place: None, understood: Vec::new() }
    }
}

impl StateRefusal {
    /// Whether several rows have entries, so that the text is surely meant as a state.
    #[must_use]
    pub fn has_logs(&self) -> bool {
        self.understood.iter().filter(|row| !row.ends_with(['?', '-'])).count() > 1
    }

    pub(super) fn of(
        error: PastedTextError,
        lines: &[(usize, &str)],
        servers: &[ServerPattern],
    ) -> StateRefusal {
        let understood = servers.iter().map(write_row).collect();
        let fault = find_argument(&error.why, "text");
        let Some((number, line)) = find_line(&error, fault, lines) else {
            return StateRefusal { why: shortened(error.why.into()), place: None, understood };
        };

        let row = locate(&error.words, line).unwrap_or(0..line.len());
        let fault = fault.and_then(|it| locate(it, &line[row.clone()]));
        let fault = fault.map(|it| row.start + it.start..row.start + it.end);

        let mut why = LocalizedText::new(error.why.name());
        for (name, argument) in error.why.args() {
            let typed = match *name {
                "part" => Some(row.clone()),
                "text" => fault.clone(),
                _ => None,
            };
            why.set(name, typed.map_or_else(|| argument.clone(), |it| line[it].into()));
        }
        let why = if lines.len() > 1 { say!("error-state-line", line = number, why) } else { why };
        StateRefusal {
            why: shortened(why.into()),
            place: Some(cut_around(line, fault.unwrap_or(row))),
            understood,
        }
    }
}

fn find_argument<'a>(why: &'a LocalizedText, name: &str) -> Option<&'a str> {
    match why.args().iter().find(|(own, _)| *own == name)? {
        (_, LocalizedTextArgument::Name(text)) => Some(text),
        _ => None,
    }
}

/// Returns the line at fault. A server may take several lines, and the error names the first.
fn find_line<'a>(
    error: &PastedTextError,
    fault: Option<&str>,
    lines: &[(usize, &'a str)],
) -> Option<(usize, &'a str)> {
    let mut own = lines.iter().filter(|(number, _)| error.lines.contains(number));
    let first = own.clone().next();
    let (number, line) = own.find(|(_, line)| fault.and_then(|it| locate(it, line)).is_some()).or(first)?;
    Some((*number, trim(line)))
}

/// Finds the last place of tidied words in a typed line, whatever the case and the signs between them.
fn locate(words: &str, line: &str) -> Option<Range<usize>> {
    let list_letters = |text: &str, keeps: fn(char) -> bool| -> (Vec<Range<usize>>, Vec<char>) {
        let letters = text.char_indices().map(|(at, it)| (at..at + it.len_utf8(), normalize_letter(it)));
        letters.filter(|(_, it)| keeps(*it)).map(|(place, it)| (place, it.to_ascii_lowercase())).unzip()
    };
    let find = |keeps: fn(char) -> bool| {
        let wanted = String::from_iter(list_letters(words, keeps).1);
        let (places, letters) = list_letters(line, keeps);
        let typed = String::from_iter(letters);
        let first = typed[..typed.rfind(&wanted).filter(|_| !wanted.is_empty())?].chars().count();
        Some(places[first].start..places[first + wanted.chars().count() - 1].end)
    };
    find(|_| true).or_else(|| find(char::is_alphanumeric))
}

fn cut_around(line: &str, place: Range<usize>) -> [String; 3] {
    let before = &line[..place.start];
    let before = match before.char_indices().nth_back(SHOWN_MAX) {
        Some((at, _)) if at > 0 => format!("…{}", &before[at..]),
        _ => before.into(),
    };
    let cut = |text: &str| match text.char_indices().nth(SHOWN_MAX) {
        Some((at, _)) => format!("{}…", &text[..at]),
        None => text.into(),
    };
    [before, cut(&line[place.clone()]), cut(&line[place.end..])]
}

/// Writes a server in the plainest spelling that the reader takes.
fn write_row(server: &ServerPattern) -> String {
    let role = match server.role {
        Some(RoleName::Leader) => Some("leader"),
        Some(RoleName::Candidate) => Some("candidate"),
        Some(RoleName::Follower | RoleName::PreCandidate) => None,
        None => Some("crashed"),
    };
    let facts = [
        role.map(String::from),
        server.term.map(|term| format!("term {term}")),
        server.commit.map(|commit| format!("commitIndex {commit}")),
        server.last_entry.map(|(term, index)| format!("last term {term}, last index {index}")),
    ];
    let facts = Vec::from_iter(facts.into_iter().flatten()).join(", ");
    let facts = if facts.is_empty() { facts } else { format!(" ({facts})") };

    let log = match server.entries.as_deref() {
        None => "?".into(),
        Some([]) => "-".into(),
        Some(one @ [_]) => write_terms(one),
        Some(terms) => Vec::from_iter(terms.iter().map(Term::to_string)).join(" "),
    };
    // A pre-candidate has no spelling in words.
    let letter = if server.role == Some(RoleName::PreCandidate) { "P " } else { "" };
    let vote = server.vote.map(|vote| format!(" v{}", vote.number())).unwrap_or_default();
    format!("{}{facts}: {letter}{log}{vote}", server.label())
}
